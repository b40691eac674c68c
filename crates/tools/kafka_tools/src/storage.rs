//! kafka-storage.sh and kafka-server-start.sh: formatting and starting a node.
//!
//! There are no disks. A scenario's nodes count as formatted unless nothing has happened on the timeline yet. In that
//! case, formatting and starting a node only print the usual output. A node that the cluster does not have is
//! unformatted, and joins when it is started.

use engine::rng::Stream;
use engine::snapshot::BrokerState;
use engine::{Command, Observer, Timeline};

use crate::Printed;
use crate::client::{API_TIMEOUT, ask};
use crate::options::unabbreviated;
use crate::place::{log_dir, log_stamp};

/// What may come after kafka-storage.sh, for completion.
pub(crate) const COMMANDS: [&str; 2] = ["random-uuid", "format"];

const METADATA_VERSION: &str = "4.3-IV0";

/// Runs kafka-storage.sh.
pub(crate) fn run<O: Observer>(timeline: &mut Timeline<O>, words: &[String]) -> Printed {
    let mut printed = Printed::default();
    let command = words.first().map(|word| unabbreviated(word, &COMMANDS).unwrap_or(word));
    let done = match command {
        Some("random-uuid") if words.len() == 1 => {
            printed.stdout.push_str(&format!("{}\n", random_uuid(timeline)));
            Ok(())
        }
        Some("format") => format_directory(timeline, &words[1..], &mut printed),
        Some("info") => Err("info is not simulated. Use format or random-uuid.".to_string()),
        Some("random-uuid") => Err(format!("unrecognized arguments: '{}'", words[1])),
        Some(other) => Err(format!("invalid choice: '{other}' (choose from 'format', 'random-uuid')")),
        None => Err("too few arguments".to_string()),
    };
    if let Err(text) = done {
        printed.exit = 1;
        printed.stderr.push_str(&format!("{text}\n"));
    }
    printed
}

/// 16 random bytes as Kafka writes them: 22 characters of URL-safe base64 that do not begin with a dash.
fn random_uuid<O: Observer>(timeline: &Timeline<O>) -> String {
    const DIGITS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    let owner = format!("{}", timeline.moment().sequence);
    let mut stream = Stream::new(timeline.scenario().seed, "storage uuid", &owner);
    loop {
        // The last character stands for two bits only.
        let bounds = (0..22).map(|place| if place == 21 { 4 } else { 64 });
        let digits: Vec<u8> = bounds.map(|bound| DIGITS[(stream.below(bound) * (64 / bound)) as usize]).collect();
        let uuid = String::from_utf8(digits).expect("base64 is ASCII");
        if !uuid.starts_with('-') {
            return uuid;
        }
    }
}

fn format_directory<O: Observer>(
    timeline: &mut Timeline<O>,
    words: &[String],
    printed: &mut Printed,
) -> Result<(), String> {
    let mut cluster_id = None;
    let mut config = None;
    let mut is_standalone = false;
    let mut ignores_formatted = false;
    let mut rest = words.iter();
    while let Some(word) = rest.next() {
        let (name, inline) = word.split_once('=').map_or((word.as_str(), None), |(name, value)| (name, Some(value)));
        let mut argument = || {
            let value = inline.map(str::to_string).or_else(|| rest.next().cloned());
            value.ok_or(format!("argument {word}: expected one argument"))
        };
        match unabbreviated(name, &["--cluster-id", "--config", "--standalone", "--ignore-formatted"])? {
            "--cluster-id" | "-t" => cluster_id = Some(argument()?),
            "--config" | "-c" => config = Some(argument()?),
            "--standalone" | "-s" => is_standalone = true,
            "--ignore-formatted" | "-g" => ignores_formatted = true,
            _ => return Err(format!("unrecognized arguments: '{word}'")),
        }
    }
    let config = config.ok_or("argument --config/-c is required")?;
    let cluster_id = cluster_id.ok_or("argument --cluster-id/-t is required")?;
    if cluster_id.len() != 22 || !cluster_id.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte)) {
        return Err(format!(
            "Cluster ID string {cluster_id} does not appear to be a valid UUID: it is not 22 characters of base64."
        ));
    }
    if !is_standalone {
        return Err("Because controller.quorum.voters is not set on this controller, you must specify one of the following: --standalone, --initial-controllers, or --no-initial-controllers.".to_string());
    }
    let node = node(timeline, &config);
    let directory = log_dir(node.id);
    if is_blank(timeline) || node.state.is_none() {
        printed.stdout.push_str(&format!(
            "Formatting dynamic metadata voter directory {directory} with metadata.version {METADATA_VERSION}.\n"
        ));
        Ok(())
    } else if ignores_formatted {
        printed.stdout.push_str("All of the log directories are already formatted.\n");
        Ok(())
    } else {
        Err(format!(
            "Log directory {directory} is already formatted. Use --ignore-formatted to ignore this directory and format the others."
        ))
    }
}

/// Runs kafka-server-start.sh.
pub(crate) fn start_server<O: Observer>(timeline: &mut Timeline<O>, words: &[String]) -> Printed {
    let mut printed = Printed::default();
    let file = words.iter().find(|word| *word != "-daemon" && !word.starts_with("--"));
    let Some(file) = file else {
        printed.exit = 1;
        printed
            .stderr
            .push_str("USAGE: kafka-server-start.sh [-daemon] server.properties [--override property=value]*\n");
        return printed;
    };
    // A property override may name the node.
    let named = words.iter().find_map(|word| word.strip_prefix("node.id="));
    let node = node(timeline, named.unwrap_or(file));
    match start(timeline, &node) {
        Ok(id) => {
            let stamp = log_stamp(timeline.now());
            printed.stdout.push_str(&format!(
                "{stamp} INFO [KafkaRaftServer nodeId={id}] Kafka Server started (kafka.server.KafkaRaftServer)\n"
            ));
        }
        Err(text) => {
            printed.exit = 1;
            printed.stderr.push_str(&format!("{text}\n"));
        }
    }
    printed
}

fn start<O: Observer>(timeline: &mut Timeline<O>, node: &Node) -> Result<u32, String> {
    if is_blank(timeline) && node.state == Some(BrokerState::Running) {
        // The run itself begins with the start of its nodes.
        timeline.advance_to(engine::Time::ZERO);
        return Ok(node.id);
    }
    if node.state.is_some_and(|state| state != BrokerState::Stopped) {
        return Err(format!(
            "Failed to acquire lock on file .lock in {}. A Kafka instance in another process or thread is using this directory.",
            log_dir(node.id)
        ));
    }
    match ask(timeline, Command::StartBroker { broker: node.id }, API_TIMEOUT) {
        Ok(_) if node.state.is_none() => {
            // The next tool must find the new broker registered.
            let delay = timeline.scenario().network.delay;
            timeline.advance_to(timeline.now() + engine::Duration(2 * delay.0).min(API_TIMEOUT));
            Ok(node.id)
        }
        Ok(_) => Ok(node.id),
        Err(crate::stop::Stop::Refused(error)) => Err(error.to_string()),
        Err(_) => Err("The node did not start.".to_string()),
    }
}

/// Nothing was created and nothing was done.
fn is_blank<O: Observer>(timeline: &Timeline<O>) -> bool {
    let snapshot = timeline.snapshot(0);
    timeline.commands().is_empty() && snapshot.topics.is_empty()
}

struct Node {
    id: u32,
    /// `None` if it is not in the cluster yet.
    state: Option<BrokerState>,
}

/// The node that a properties file is for: the number in its name, or the first one.
fn node<O: Observer>(timeline: &Timeline<O>, path: &str) -> Node {
    let brokers = timeline.snapshot(0).brokers;
    let number = |text: &str| text.chars().filter(char::is_ascii_digit).collect::<String>().parse::<u32>().ok();
    let state = |id: u32| brokers.iter().find(|broker| broker.id == id).map(|broker| broker.state);
    // A directory may name an existing node, but a version in it must not add one.
    let existing = number(path).filter(|id| state(*id).is_some());
    let id = existing.or_else(|| number(path.rsplit('/').next()?)).unwrap_or(brokers[0].id);
    Node { id, state: state(id) }
}

#[cfg(test)]
mod tests {
    use engine::{Scenario, Timeline};

    use crate::harness::run;

    #[test]
    fn a_node_is_formatted_once_and_started() {
        let mut timeline = Timeline::new(Scenario::empty(1), ()).expect("an empty scenario is good");
        let uuid = run(&mut timeline, "kafka-storage.sh random-uuid").stdout;
        assert_eq!((uuid.len(), uuid.ends_with('\n')), (23, true));
        let format = format!("kafka-storage.sh format --standalone -t {} -c config/server.properties", uuid.trim());
        assert_eq!(
            run(&mut timeline, &format).stdout,
            "Formatting dynamic metadata voter directory /var/lib/kafka/data-1 with metadata.version 4.3-IV0.\n"
        );
        assert_eq!(
            run(&mut timeline, "bin/kafka-server-start.sh config/server.properties").stdout,
            "[2026-01-01 00:00:00,000] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)\n"
        );
        run(&mut timeline, "kafka-topics.sh --bootstrap-server b --create --topic a");
        let again = run(&mut timeline, &format);
        assert_eq!(
            (again.exit, again.stderr.starts_with("Log directory /var/lib/kafka/data-1 is already formatted.")),
            (1, true)
        );
        let again = run(&mut timeline, "kafka-server-start.sh config/server.properties");
        assert_eq!((again.exit, again.stderr.starts_with("Failed to acquire lock on file .lock")), (1, true));
    }

    #[test]
    fn lines_that_make_no_sense_are_refused() {
        let mut timeline = Timeline::new(Scenario::empty(1), ()).expect("an empty scenario is good");
        let mut check = |line: &str, first: &str| {
            let printed = run(&mut timeline, line);
            assert_eq!((printed.exit, printed.stderr.lines().next()), (1, Some(first)), "{line}");
        };
        check("kafka-storage.sh", "too few arguments");
        check("kafka-storage.sh format -c a", "argument --cluster-id/-t is required");
        check("kafka-storage.sh format -t", "argument -t: expected one argument");
        check(
            "kafka-server-start.sh config/server-3000000000.properties",
            "A broker id must be at most 2147483647. (broker)",
        );
        check(
            "kafka-server-start.sh",
            "USAGE: kafka-server-start.sh [-daemon] server.properties [--override property=value]*",
        );
    }
}
