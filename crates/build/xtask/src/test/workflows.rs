//! Tests that the hosted workflows ask `cargo xtask test` for the right stages.

use std::collections::BTreeSet;

use super::{Options, chosen_jobs, stages};
use crate::{files, workspace};

/// The options of each job in a workflow, read from the `arguments` that it passes to the `test` action.
fn jobs(workflow: &str) -> Vec<Options> {
    let text = files::read_text(&workspace::root().join(".github/workflows").join(workflow)).unwrap();
    let lines = text.lines().filter_map(|line| line.trim().strip_prefix("arguments: "));
    lines.map(|line| Options::parse(&words(line), &stages::ALL.map(|stage| stage.name)).unwrap()).collect()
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
