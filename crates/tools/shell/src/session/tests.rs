//! The shell against recordings of bash, with pasted snippets, with secrets, at its limits, and with damaged input.

mod limits;
mod snippets;

use kafka_tools::Printed;

use super::{NoCluster, Shell};

/// Scripts with the standard output and exit status of `LC_ALL=C bash -c SCRIPT` in an empty directory.
fn recordings() -> Vec<(String, String, i32)> {
    serde_json::from_str(include_str!("tests/bash.json")).expect("the recordings are valid")
}

/// Runs a text in a new shell whose tools do nothing.
fn run(text: &str) -> Printed {
    Shell::default().run_on(&mut NoCluster, text)
}

#[test]
fn scripts_print_what_they_print_in_bash() {
    let mut differences = String::new();
    for (script, stdout, exit) in recordings() {
        let printed = run(&script);
        if (&printed.stdout, printed.exit) != (&stdout, exit) {
            differences.push_str(&format!("{script}\n  bash: {stdout:?} {exit}\n  ours: {printed:?}\n"));
        }
    }
    assert!(differences.is_empty(), "{differences}");
}

#[test]
fn what_is_missing_or_wrong_is_named() {
    for (text, exit, message) in [
        ("jq .", 127, "bash: jq: command not found"),
        ("echo \"a", 2, "bash: unexpected EOF while looking for matching `\"'"),
        ("echo a | | wc", 2, "bash: syntax error near unexpected token `|'"),
        ("kafka-topics.sh --topic <topic name>", 2, "replace the placeholder <topic name> with a value"),
        ("wc < missing", 1, "bash: missing: No such file or directory"),
        ("grep -z a", 2, "grep: the option -z is not supported in this terminal"),
        ("tail -f log", 2, "tail: the option -f is not supported"),
        ("echo a | sed y/a/b/", 2, "sed: the command `y' is not supported"),
        ("awk 'BEGIN { system(\"ls\") }'", 2, "awk: the function system with 1 arguments is not supported"),
        ("exec 3> f", 2, "redirecting file descriptor 3 is not supported"),
        ("echo ${!a}", 2, "${!a}: bad substitution"),
        ("echo $((1 / 0))", 1, "division by 0"),
        ("set -u; echo $A", 1, "A: unbound variable"),
        ("docker compose up -d", 1, "docker: up is not supported in this terminal."),
        ("echo a &", 0, "no background jobs"),
        ("cat <<EOF\na", 0, "ended inside a here-document"),
    ] {
        let printed = run(text);
        assert!(printed.exit == exit && printed.stderr.contains(message), "{text}: {printed:?}");
    }
}

#[test]
fn variables_files_and_history_last_but_options_do_not() {
    let mut shell = Shell::default();
    for text in ["set -e; A=1; f() { echo $A; }; alias g=f", "echo 2 > two", "false", "false"] {
        shell.run_on(&mut NoCluster, text);
    }
    assert_eq!(shell.run_on(&mut NoCluster, "echo $?; false; g; cat two").stdout, "1\n1\n2\n");
    assert_eq!([2, 3, 5].map(|back| shell.recall(back)), [Some("false"), Some("echo 2 > two"), None]);
    assert!(shell.files_mut().rename("two", "a b").is_err());
    assert_eq!(shell.files_mut().rename("two", "./d/three"), Ok("d/three".to_string()));
    assert_eq!(shell.run_on(&mut NoCluster, "cat ~/d/three").stdout, "2\n");
}

#[test]
fn commands_options_and_files_are_completed_anywhere_in_a_line() {
    let mut shell = Shell::default();
    shell.run_on(&mut NoCluster, "touch plan.json");
    for (line, expected) in [
        ("seq 3 | gre", &["grep"][..]),
        ("docker exec -it kafka kafka-to", &["kafka-topics.sh"]),
        ("true && sudo bin/kafka-topics.sh \\\n --cr", &["--create"]),
        ("kafka-reassign-partitions.sh --reassignment-json-file ", &["plan.json"]),
        ("kafka-topics.sh --create --partitions ", &[]),
        ("cat p", &["plan.json"]),
    ] {
        assert_eq!(shell.complete(&engine::Snapshot::default(), line), expected, "{line}");
    }
}
