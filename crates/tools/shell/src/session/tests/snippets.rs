//! What reaches Kafka's tools from snippets as tutorials print them.

use engine::Time;
use kafka_tools::{Invocation, Printed};

use crate::session::Cluster;
use crate::session::{Awaited, Shell, without_secrets};

/// Writes down each call as its tool, its arguments, `<` and its input, and `=` and the content of each file.
#[derive(Default)]
struct Recorder {
    calls: Vec<String>,
    now: Time,
}

impl Cluster for Recorder {
    fn invoke(&mut self, Invocation { tool, arguments, input }: &Invocation) -> Printed {
        let lines = input.lines.iter().map(|line| format!("<{line}"));
        let files = input.files.values().map(|content| format!("={content}"));
        let words: Vec<String> = arguments.iter().cloned().chain(lines).chain(files).collect();
        self.calls.push(format!("{tool:?} {}", words.join(" ")));
        Printed::default()
    }

    fn now(&self) -> Time {
        self.now
    }

    fn advance_to(&mut self, time: Time) {
        self.now = time;
    }

    fn is_full(&self) -> bool {
        false
    }
}

#[track_caller]
fn check(text: &str, calls: &[&str]) -> Printed {
    let mut recorder = Recorder::default();
    let printed = Shell::default().run_on(&mut recorder, text);
    assert_eq!(recorder.calls, calls, "{text}: {printed:?}");
    assert_eq!(printed.exit, 0, "{text}: {printed:?}");
    printed
}

#[test]
fn prompts_are_skipped() {
    let prompts = "$ |% |> |# |❯ |➜  kafka |➜  kafka git:(trunk) ✗ |me@host:~/kafka$ |root@3f2a:/# |[appuser@broker ~]$ \
        |me@Mac kafka % |me@host ~/kafka> |bash-5.1$ |sh-4.4# |/ # |/opt/kafka $ |~$ |3f2a:/opt/kafka$ |Mac:kafka me$ \
        |(venv) me@host:~$ |I have no name!@kafka-0:/$ |PS C:\\kafka> |C:\\kafka>|C:\\Program Files\\kafka>|kafka> |  $ ";
    for prompt in prompts.split('|') {
        let printed = check(&format!("{prompt}bin/kafka-topics.sh --list > out\n{prompt}cat out"), &["Topics --list"]);
        assert_eq!(printed.stderr, "", "{prompt}");
    }
}

#[test]
fn a_tool_is_found_behind_any_path_and_wrapper() {
    for start in [
        "kafka-topics",
        "${KAFKA_HOME}/bin/kafka-topics.sh",
        "~/kafka/bin/kafka-topics.sh",
        "bin\\windows\\kafka-topics.bat",
        "%KAFKA_HOME%\\bin\\windows\\kafka-topics.bat ^\r\n",
        "PS C:\\k> .\\kafka-topics.bat `\n",
        "\"C:\\Program Files\\kafka\\kafka-topics.bat\"",
        "sudo -u kafka env A=1 nohup kafka-topics.sh",
        "time timeout -s INT 10s sh kafka-topics.sh \\ \n",
        "docker exec -itu root -e A=1 --workdir=/opt broker kafka-topics",
        "sudo docker container exec --interactive --tty broker kafka-topics",
        "docker compose -f kafka.yml exec -T broker kafka-topics",
        "docker-compose exec broker kafka-topics",
        "podman run --rm -it --network host apache/kafka:4.0.0 /opt/kafka/bin/kafka-topics.sh",
        "kubectl -n kafka exec kafka-0 -c kafka -it -- kafka-topics.sh",
        "kubectl run client -ti --image=kafka --rm=true --restart=Never -- bin/kafka-topics.sh",
        "ssh -i key me@host kafka-topics.sh",
        "docker exec -it broker bash\nexit\nkafka-topics.sh",
        "K='docker exec broker kafka-topics'; $K",
        "alias kt=kafka-topics.sh\nkt",
        "true | bin\\windows\\kafka-topics.bat",
        "```sh\nkafka-topics.sh\u{a0}",
    ] {
        assert_eq!(check(&format!("{start} --list"), &["Topics --list"]).stderr, "", "{start}");
    }
    check(
        "docker exec broker bash -lc 'kafka-topics --list && kafka-topics --help'",
        &["Topics --list", "Topics --help"],
    );
    check("docker exec -i broker bash <<EOF\nkafka-topics --list\nEOF", &["Topics --list"]);
    assert!(check("kafka-topics.sh –topic “a”", &["Topics --topic a"]).stderr.starts_with("Typographic"));
}

#[test]
fn a_copied_session_runs_without_its_old_output() {
    let printed = check(
        "$ kafka-topics.sh \\\n> --list\ntest\norders\n\n$ kafka-topics.sh --help",
        &["Topics --list", "Topics --help"],
    );
    assert!(printed.stderr.starts_with("Skipped 2 lines"), "{printed:?}");
    let session = "$ cat > f <<EOF\n> a\n> EOF\n$ for t in $(cat f); do\n> kafka-topics.sh $t\n> done";
    check(session, &["Topics a"]);
    check("# kafka-topics.sh --delete\nkafka-topics.sh \\\n  > out", &["Topics "]);
}

#[test]
fn the_lines_after_a_producer_are_its_records() {
    let producer = "kafka-console-producer.sh --topic a";
    let records = "ConsoleProducer --topic a <k:'v | $x <";
    check(&format!("{producer}\nk:'v | $x\n\n"), &[records]);
    check(&format!("$ {producer}\n>k:'v | $x\n>\n>^C\n$ kafka-topics.sh --list"), &[records, "Topics --list"]);
    check(
        &format!("{producer}\nv\n\n# Now list.\nkafka-topics.sh --list"),
        &["ConsoleProducer --topic a <v", "Topics --list"],
    );
    check(&format!("echo v | docker exec -i b {producer}\necho done"), &["ConsoleProducer --topic a <v"]);
}

#[test]
fn a_shell_command_and_its_comment_end_a_producers_input() {
    for (producer, call) in
        [("kafka-console-producer.sh", "ConsoleProducer "), ("kcat -b b -P -t a", "Kcat -b b -P -t a ")]
    {
        let records = format!("{call}<cat food <#kafka");
        for command in ["cd kafka", "\n# Next:\nexport A=1", "t=a\necho $t", "\necho done", "```\n```sh", "$ ls"] {
            let text = format!("{producer}\ncat food\n#kafka\n{command}\nkafka-topics.sh --list");
            check(&text, &[&records, "Topics --list"]);
        }
        check(&format!("{producer}\ncd kafka\n^C"), &[&format!("{call}<cd kafka")]);
        let text = format!("{producer}\nv\nexport DB_PASSWORD=hunter2\n^C");
        assert!(check(&text, &[&format!("{call}<v")]).stderr.contains("dropped: DB_PASSWORD"));
        assert!(!without_secrets(&text).contains("hunter2"));
    }
    check("$ kafka-console-producer.sh\ncd kafka\n$ cd kafka", &["ConsoleProducer <cd kafka"]);
    assert_eq!(check("cat > f\nexport A=1\n^D\ncat f", &[]).stdout, "export A=1\n");
}

#[test]
fn a_line_with_a_credential_is_no_record_even_between_prompts() {
    for line in ["export SIGNING_KEY=hunter2", "# password: hunter2", "ssl.key.password = hunter2"] {
        for (prompt, end) in [("", ""), ("$ ", ""), ("$ ", "^C")] {
            let text = format!("{prompt}kafka-console-producer.sh\nv\n{line}\n{end}\necho done");
            assert!(!check(&text, &["ConsoleProducer <v"]).stderr.contains("hunter2"), "{text}");
        }
    }
}

#[test]
fn a_tool_gets_the_files_that_it_names() {
    check("echo 1 > a; echo 2 > b; kafka-configs.sh --file=./a", &["Configs --file=./a =1\n"]);
    check("echo 1 > a; docker cp a b:/tmp/c; docker exec b kafka-configs /tmp/c", &["Configs /tmp/c =1\n"]);
    check("echo 1 > a; docker exec b kafka-configs /mnt/a", &["Configs /mnt/a =1\n"]);
    check("echo 1 | kafka-configs /dev/stdin <(echo 2)", &["Configs /dev/stdin /dev/fd/63 =2\n =1\n"]);
}

#[test]
fn sleep_lets_simulated_time_pass() {
    let printed = check("sleep 1m 1.5; date '+%F %T.%3N %s'; date", &[]);
    assert_eq!(printed.stdout, "2026-01-01 00:01:01.500 1767225661\nThu Jan  1 00:01:01 UTC 2026\n");
}

#[test]
fn a_terminal_waits_for_the_rest_of_a_command_and_for_input() {
    let producer = "kafka-console-producer.sh --bootstrap-server b:1 --topic a";
    let awaits = |text: &str| Shell::default().awaits(text);
    for text in ["echo 'a", "echo a \\", "for i in 1; do", "cat <<EOF", "cat <<EOF\na", "echo a |"] {
        assert_eq!(awaits(text), Awaited::Syntax, "{text}");
    }
    for text in ["kcat -b b -P -t a", "P='kcat -b b -P -t a'\ndocker exec -it b $P", "cat > f"] {
        assert_eq!(awaits(text), Awaited::Input, "{text}");
    }
    for text in [
        "",
        "fi",
        producer,
        &format!("{producer}\nv"),
        &format!("seq 3 | {producer}"),
        "kafka-console-producer.sh --help",
    ] {
        assert_eq!(awaits(text), Awaited::Nothing, "{text}");
    }
}

#[test]
fn secrets_reach_no_tool_no_output_and_no_history() {
    for start in [
        "export KAFKA_PASSWORD=hunter2; echo $KAFKA_PASSWORD > f",
        "O='--x sasl.password=hunter2'; echo $O > f",
        "API_KEY='a\nhunter2'; echo $API_KEY > f",
        "echo ssl.key.password=hunter2 > f",
        "cat > f <<EOF\nsasl.jaas.config=a.PlainLoginModule required \\\n  user_a=\"hunter2\";\nEOF",
        "cat > f <<EOF\nKafkaClient {\n  a.PlainLoginModule required\n  user_a=\"hunter2\";\n};\nEOF",
        "cat > f <<EOF\n-----BEGIN PRIVATE KEY-----\nhunter2\n-----END PRIVATE KEY-----\nEOF",
        "cat > f <<< 'password: hunter2'",
        "echo PASSWORD=hunter2 > f; source f; echo $PASSWORD > f",
    ] {
        let text = format!("{start}\ncat f; env; kafka-console-producer.sh f \"$(cat f)\" < f\necho end");
        let mut recorder = Recorder::default();
        let printed = Shell::default().run_on(&mut recorder, &text);
        let all = format!("{:?} {printed:?} {}", recorder.calls, without_secrets(&text));
        assert!(
            !all.contains("hunter2") && printed.stderr.contains(" dropped: ") && all.ends_with("echo end"),
            "{all}"
        );
    }
    check(
        "kafka-console-producer.sh <<EOF\ntoken:1\n{\"password\": 1}\nEOF",
        &["ConsoleProducer <token:1 <{\"password\": 1}"],
    );
}

#[test]
fn a_snippet_fails_where_the_run_reaches_its_memory_limit() {
    let workload = serde_json::json!({ "topic": "t", "every": "1 ms", "burst": 100 });
    let producer = serde_json::json!({ "name": "p", "client": "java", "workload": workload });
    let scenario = serde_json::json!({ "name": "x", "cluster": { "brokers": 1 }, "topic": [{ "name": "t" }], "producer": [producer] });
    let mut timeline = engine::Timeline::new(inputs::scenario_from_value(scenario).unwrap(), ()).unwrap();
    let mut cluster = crate::session::Limited { timeline: &mut timeline, bytes_max: 4 << 20 };
    let printed = Shell::default().run_on(&mut cluster, "echo before; sleep 3600; echo after");
    let message = format!("The simulation stopped at {} because it reached its memory limit.\n", timeline.now());
    assert_eq!((printed.exit, printed.stdout.as_str(), printed.stderr), (1, "before\n", message));
    assert!(timeline.now() < Time::from_millis(10_000));
}
