//! Tests that the hosted workflows ask `cargo xtask test` for the right stages, on an image that has their packages.

use std::collections::BTreeSet;

use super::{Options, chosen_jobs, stages};
use crate::{files, workspace};

/// The runner image of every job. `ubuntu-latest` would move to a release with other package names.
const IMAGE: &str = "ubuntu-24.04";
/// The packages that workflows install, under their names in that release. Look them up again for another image.
const PACKAGES_OF_IMAGE: [&str; 2] = ["webkit2gtk-driver", "xvfb"];

/// The options of each job in a workflow, read from the `arguments` that it passes to the `test` action.
fn jobs(workflow: &str) -> Vec<Options> {
    let text = files::read_text(&workspace::root().join(".github/workflows").join(workflow)).unwrap();
    let lines = text.lines().filter_map(|line| line.trim().strip_prefix("arguments: "));
    lines.map(|line| Options::parse(words(line).iter().map(String::as_str)).unwrap()).collect()
}

/// Splits at the spaces outside double quotes.
fn words(line: &str) -> Vec<String> {
    let mut words = Vec::new();
    for (index, part) in line.split('"').enumerate() {
        let is_quoted = index % 2 == 1;
        if is_quoted {
            words.push(part.to_owned());
        } else {
            words.extend(part.split_whitespace().map(String::from));
        }
    }
    words
}

fn stage_names(options: &Options) -> BTreeSet<&'static str> {
    chosen_jobs(options).iter().map(|job| job.stage.name).collect()
}

#[test]
fn the_jobs_of_a_pull_request_together_run_the_full_test() {
    let jobs = jobs("pull-request.yml");
    let named: BTreeSet<&str> = jobs.iter().flat_map(stage_names).collect();
    assert_eq!(named, stage_names(&Options::default()));
    for job in &jobs {
        assert_eq!(job, &Options { stages: job.stages.clone(), ..Options::default() }, "a job runs whole stages");
        let names = stage_names(job);
        let needs_site = names.iter().any(|name| *name == "trunk" || stages::ON_THE_SITE.contains(name));
        assert!(names.contains("site") || !needs_site, "{names:?} need the site, and jobs share no files");
    }
}

#[test]
fn the_nightly_workflow_runs_the_rust_tests_with_all_seeds() {
    assert!(jobs("seeds.yml").iter().any(|job| job.all_seeds && stage_names(job).contains("native")));
}

#[test]
fn every_job_runs_on_the_pinned_image_and_installs_only_its_packages() {
    let mut images = BTreeSet::new();
    let mut packages = BTreeSet::new();
    for file in files::below(&workspace::root().join(".github")).unwrap() {
        for line in files::read_text(&file).unwrap().lines() {
            if let Some((_, image)) = line.split_once("runs-on:") {
                images.insert(image.trim().to_owned());
            }
            if let Some((_, arguments)) = line.split_once("apt-get install") {
                packages.extend(words(arguments).into_iter().filter(|word| !word.starts_with('-')));
            }
        }
    }
    assert_eq!(Vec::from_iter(images), [IMAGE]);
    assert_eq!(Vec::from_iter(packages), PACKAGES_OF_IMAGE);
}
