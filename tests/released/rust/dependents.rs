//! Another project can depend on the released crates: by their folders, and by their package names in a git repository.
//!
//! Cargo only resolves these projects, and needs no network for that.

use std::fs;
use std::path::Path;
use std::process::Command;

use cargo_metadata::Metadata;

const CRATES: [&str; 3] = ["partitioner", "assignor", "engine"];

#[track_caller]
fn run(command: &mut Command) -> Vec<u8> {
    let output = command.output().expect("the program starts");
    assert!(output.status.success(), "{command:?}\n{}", String::from_utf8_lossy(&output.stderr));
    output.stdout
}

fn cargo(project: &Path) -> Command {
    let mut command = Command::new(env!("CARGO"));
    command.current_dir(project);
    command
}

fn write_project(folder: &Path, source: impl Fn(&str) -> String) {
    let dependencies = CRATES.map(|name| format!("{name} = {{ {} }}\n", source(name))).concat();
    let manifest =
        format!("[workspace]\n[package]\nname = 'dependent'\nedition = '2024'\n[dependencies]\n{dependencies}");
    fs::create_dir_all(folder.join("src")).expect("a new folder");
    fs::write(folder.join("src/lib.rs"), "").expect("a new file");
    fs::write(folder.join("Cargo.toml"), manifest).expect("a new file");
}

/// Commits what Cargo reads of the working tree to a new repository, so that uncommitted changes count.
fn commit_manifests(root: &Path, repository: &Path) {
    run(Command::new("git").args(["init", "--bare"]).arg(repository));
    let git = |arguments: &[&str]| {
        let mut git = Command::new("git");
        git.current_dir(root).env("GIT_DIR", repository).env("GIT_WORK_TREE", root).env_remove("GIT_INDEX_FILE");
        run(git.args(["-c", "user.name=test", "-c", "user.email=test@example.invalid"]).args(arguments));
    };
    git(&["add", "*Cargo.toml", "*/lib.rs", "*/main.rs", "*/src/bin/*"]);
    git(&["commit", "--no-gpg-sign", "--no-verify", "--message=Manifests"]);
}

#[track_caller]
fn assert_resolves(cargo: &mut Command) {
    let json = run(cargo.args(["metadata", "--format-version=1"]));
    let metadata: Metadata = serde_json::from_slice(&json).expect("Cargo's metadata");
    let resolve = metadata.resolve.expect("resolved dependencies");
    let project = resolve.nodes.iter().find(|node| Some(&node.id) == resolve.root.as_ref()).expect("the project");
    for name in CRATES {
        assert!(project.deps.iter().any(|library| library.name.as_str() == name), "there is no library {name}");
    }
}

#[test]
fn the_released_crates_resolve_by_path_and_by_git() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap();
    let scratch = Path::new(env!("CARGO_TARGET_TMPDIR")).join("dependents");
    if scratch.exists() {
        fs::remove_dir_all(&scratch).unwrap();
    }

    let by_path = scratch.join("by-path");
    write_project(&by_path, |name| format!("path = {:?}", root.join("crates").join(name)));
    // These versions were downloaded to build this test.
    fs::copy(root.join("Cargo.lock"), by_path.join("Cargo.lock")).unwrap();
    assert_resolves(cargo(&by_path).arg("--offline"));

    // Offline, Cargo refuses even a local repository. So this project gets a folder in place of the registry.
    let vendor = scratch.join("vendor");
    run(cargo(&by_path).args(["vendor", "--offline", "--respect-source-config"]).arg(&vendor));
    let repository = scratch.join("repository");
    commit_manifests(root, &repository);
    let by_git = scratch.join("by-git");
    let url = format!("file://{}", repository.display());
    write_project(&by_git, |_| format!("git = {url:?}"));
    assert_resolves(
        cargo(&by_git)
            .env("CARGO_HOME", scratch.join("home"))
            .env("CARGO_NET_OFFLINE", "false")
            .args(["--config", "source.crates-io.replace-with='vendor'"])
            .args(["--config", &format!("source.vendor.directory={vendor:?}")]),
    );
}
