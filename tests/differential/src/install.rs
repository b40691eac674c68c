//! Fetches Kafka's jars and the Python packages, and compiles the Java recorders. A recorder runs test steps on real
//! Kafka and saves the results. Files that are up to date are skipped.

use std::ffi::OsString;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

const SOURCES: &str = env!("CARGO_MANIFEST_DIR");

/// Returns the folder for the downloads that all runs share. It is also the default working folder.
pub fn shared_folder() -> PathBuf {
    let workspace = Path::new(SOURCES).ancestors().nth(2).expect("this package is two folders below the workspace");
    workspace.join("target/differential")
}

/// Compiles a Java class and its dependencies into a working folder, and returns the class path.
pub fn java(folder: &Path, class: &str) -> Result<OsString> {
    let sources = Path::new(SOURCES).join("java");
    let (jars, pom) = (shared_folder().join("jars"), sources.join("pom.xml"));
    update(&jars, &|| Ok(fs::read(&pom)?), &|| {
        let mut maven = Command::new("mvn");
        maven.args(["--quiet", "--batch-mode", "dependency:copy-dependencies", "--file"]);
        run(maven.arg(&pom).arg(format!("-DoutputDirectory={}", jars.display())))
    })?;
    let classes = folder.join("classes").join(class);
    let class_path = std::env::join_paths([classes.clone(), jars.join("*")])?;
    update(&classes, &|| compiled_sources(&sources, &classes), &|| {
        let mut javac = Command::new("javac");
        javac.args(["-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-proc:none", "-Xprefer:source"]);
        javac.arg("-sourcepath").arg(&sources).arg("-cp").arg(&class_path).arg("-d").arg(&classes);
        run(javac.args(["Recorder", class].map(|name| sources.join(format!("{name}.java")))))
    })?;
    Ok(class_path)
}

/// Returns the command that runs a Python recorder in a virtual environment that contains the recorder's packages.
pub fn python(program: &str) -> Result<[PathBuf; 3]> {
    let sources = Path::new(SOURCES).join("python");
    let (environment, requirements) = (shared_folder().join("venv"), sources.join("requirements.txt"));
    let python = environment.join("bin/python");
    update(&environment, &|| Ok(fs::read(&requirements)?), &|| {
        if !environment.join("bin/pip").exists() {
            run(Command::new("python3").args(["-m", "venv"]).arg(&environment))?;
        }
        run(Command::new(&python).args(["-m", "pip", "install", "--quiet", "--requirement"]).arg(&requirements))
    })?;
    Ok([python, "-B".into(), sources.join(program)])
}

/// Builds a folder, unless it was last built from the same inputs. Other processes wait until the build has finished.
fn update(folder: &Path, inputs: &dyn Fn() -> Result<Vec<u8>>, build: &dyn Fn() -> Result<()>) -> Result<()> {
    fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    let lock = File::create(folder.join("lock"))?;
    lock.lock()?;
    let stamp = folder.join("inputs");
    if fs::read(&stamp).ok() != Some(inputs()?) {
        build()?;
        fs::write(stamp, inputs()?)?;
    }
    Ok(())
}

/// Returns the contents of the Java source files that have been compiled.
fn compiled_sources(sources: &Path, classes: &Path) -> Result<Vec<u8>> {
    let mut texts = Vec::new();
    for entry in fs::read_dir(sources)? {
        let entry = entry?;
        if classes.join(entry.file_name()).with_extension("class").exists() {
            texts.push(fs::read(entry.path())?);
        }
    }
    texts.sort();
    Ok(texts.concat())
}

fn run(command: &mut Command) -> Result<()> {
    let name = command.get_program().to_string_lossy().into_owned();
    let missing = || format!("cannot start {name}; install Maven, a JDK 17 or newer, and Python 3 for librdkafka");
    let output = command.output().with_context(missing)?;
    let printed = String::from_utf8_lossy(&output.stdout) + String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{name} failed:\n{printed}");
    Ok(())
}
