//! Tests that the result does not depend on clocks, names, or how the lines are spread over files.

use std::collections::BTreeSet;

use super::corpus::{Files, Recording, explain, read, recordings};

fn merged(files: &Files) -> Files {
    vec![("all".into(), files.iter().map(|(_, text)| text.as_str()).collect())]
}

/// Gives every client the id `app`.
fn share_client_id(recording: &mut Recording) {
    let clients: Vec<_> = recording.files.iter().map(|(name, _)| name.replace(".log", "")).collect();
    let texts = recording.files.iter_mut().map(|(_, text)| text);
    for text in texts.chain(recording.truth.owners.values_mut()).chain(&mut recording.truth.member) {
        for client in clients.iter().filter(|client| *client != "broker") {
            *text = text.replace(client, "app");
        }
    }
}

#[test]
fn a_shifted_clock_is_aligned_with_a_notice() {
    for recording in recordings() {
        let original = read(&recording.files);
        for (file, (name, _)) in recording.files.iter().enumerate().filter(|(_, (_, text))| !text.is_empty()) {
            for shift_ms in [-8 * 3_600_000, -47_000, -4_000, -200, 200, 4_000, 421_000, 19_800_000_i64] {
                let mut logs = original.clone();
                let observations = logs.sources.iter_mut().flat_map(|source| &mut source.observations);
                for observation in observations.filter(|observation| observation.file == file) {
                    observation.time_ms = observation.time_ms.map(|time| time + shift_ms);
                }
                let explanation = client_logs::explain(&logs);
                let variant = format!("{name} shifted by {shift_ms} ms");
                recording.assert_true(&explanation.incidents, &variant);
                let is_noticed = explanation.notices.iter().any(|notice| notice.contains("ordered by generation"));
                assert_eq!(is_noticed, shift_ms.abs() > 1_000, "{}, {variant}", recording.name);
            }
        }
    }
}

#[test]
fn renamed_merged_and_overlapping_files_give_the_same_answer() {
    for recording in recordings() {
        let files = &recording.files;
        let renamed = files.iter().zip(files.iter().rev()).map(|((name, _), (_, text))| (name.clone(), text.clone()));
        let overlapping = files.iter().flat_map(|(name, text)| {
            let lines: Vec<_> = text.lines().collect();
            [&lines[lines.len() / 2..], &lines[..lines.len() * 9 / 10]].map(|part| (name.clone(), part.join("\n")))
        });
        for (variant, files) in
            [("renamed", renamed.collect()), ("merged", merged(files)), ("overlapping", overlapping.collect())]
        {
            recording.assert_true(&explain(&files).incidents, variant);
        }
    }
}

#[test]
fn pods_that_share_a_client_id_stay_apart() {
    for mut recording in recordings() {
        let members = recording.incident().members.len();
        share_client_id(&mut recording);
        let incidents = explain(&recording.files).incidents;
        recording.assert_true(&incidents, "one client id");
        assert_eq!(
            BTreeSet::from_iter(incidents[0].members.iter().map(|member| &member.name)).len(),
            members,
            "{}",
            recording.name
        );
    }
}

#[test]
fn pods_that_share_a_client_id_and_a_file_give_the_true_cause() {
    for mut recording in recordings() {
        share_client_id(&mut recording);
        recording.assert_true(&explain(&merged(&recording.files)).incidents, "one client id and file");
    }
}
