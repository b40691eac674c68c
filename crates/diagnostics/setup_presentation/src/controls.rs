//! Chooses the label and the input control for each value on the "Check your setup" page.

use engine::client::libraries::{LIBRARIES, Library};
use import::hosts::HOSTS;
use setup_check::{Setup, Value, names};

/// The options of a control, as pairs of a value and its label.
pub type Choices = Vec<(String, String)>;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Control {
    Segments(Choices),
    Menu(Choices),
    /// A stepper for a count of at least 1.
    Stepper,
    Text,
}

pub(crate) fn label(name: &str) -> &str {
    match name {
        names::LIBRARY => "Library",
        names::LIBRARY_VERSION => "Library version",
        names::IDEMPOTENCE => "Idempotence",
        names::RETRIES => "Retries",
        names::HOST => "Host",
        names::PRODUCTION => "Production cluster",
        names::REPUBLISHES => "Republishes records",
        names::REPLICATION_FACTOR => "Replicas",
        names::MIN_ISR => "Min ISR",
        names::UNCLEAN => "Unclean election",
        names::STORAGE => "Storage",
        names::AWAY => "Longest downtime",
        names::COMMIT_STYLE => "Commit style",
        names::PROCESSING => "Time per record",
        names::TOPIC => "Topic",
        names::BROKERS => "Brokers",
        names::PARTITIONS => "Partitions",
        config => config,
    }
}

pub(crate) fn control(setup: &Setup, value: &Value) -> Control {
    let menu = |choices| Control::Menu(with_current(choices, value.value.as_deref()));
    match value.name.as_str() {
        names::ACKS => Control::Segments(literal(&["0", "1", "all"])),
        names::IDEMPOTENCE | names::UNCLEAN | names::AUTO_COMMIT | names::AUTO_STORE => {
            Control::Segments(labelled(&[("false", "Off"), ("true", "On")]))
        }
        names::PRODUCTION | names::REPUBLISHES => Control::Segments(labelled(&[("false", "No"), ("true", "Yes")])),
        names::REPLICATION_FACTOR | names::MIN_ISR | names::BROKERS | names::PARTITIONS => Control::Stepper,
        names::LIBRARY => menu(LIBRARIES.iter().map(|library| (library.id.into(), library_label(library))).collect()),
        names::HOST => menu(HOSTS.iter().map(|host| (host.id.into(), host.name.into())).collect()),
        names::STORAGE => menu(labelled(&[("persistent", "Persistent"), ("ephemeral", "Ephemeral")])),
        names::COMMIT_STYLE => menu(commit_styles(setup.value(&value.owner, names::COMMIT_INTERVAL))),
        names::RESET => menu(literal(&["earliest", "latest", "none"])),
        "isolation.level" => menu(literal(&["read_uncommitted", "read_committed"])),
        _ => Control::Text,
    }
}

/// Adds the current value to the choices if it is missing. Otherwise the menu would show its first choice.
fn with_current(mut choices: Choices, current: Option<&str>) -> Choices {
    if !choices.iter().any(|(value, _)| Some(value.as_str()) == current) {
        choices.insert(0, (current.unwrap_or_default().into(), current.unwrap_or("Choose…").into()));
    }
    choices
}

fn library_label(library: &Library) -> String {
    let has_namesake = LIBRARIES.iter().any(|other| other.name == library.name && other.id != library.id);
    let major = library.version.split('.').next().unwrap_or_default();
    if has_namesake { format!("{} {major}.x", library.name) } else { library.name.to_owned() }
}

fn commit_styles(interval: Option<&Value>) -> Choices {
    let auto = match interval.and_then(|interval| interval.value.as_ref()?.parse::<u32>().ok()) {
        Some(millis @ 1..) => format!("Auto, every {}", units::duration(u64::from(millis) * 1_000)),
        _ => "Auto".to_owned(),
    };
    labelled(&[
        ("auto", &auto),
        ("store", "Store after work"),
        ("after", "After processing"),
        ("before", "Before processing"),
        ("transaction", "In a transaction"),
    ])
}

fn literal(values: &[&str]) -> Choices {
    values.iter().map(|&value| (value.into(), value.into())).collect()
}

fn labelled(choices: &[(&str, &str)]) -> Choices {
    choices.iter().map(|&(value, label)| (value.into(), label.into())).collect()
}
