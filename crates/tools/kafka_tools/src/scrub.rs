//! Hides the values of secrets in a command line, so that no tool can store or print them.
//!
//! The names stay, so a tool parses its arguments as usual. `client::act` then removes the hidden configs, and the
//! values of unknown ones.

use engine::{Command, Moment, Observer, Timeline};
use secrets::{Dropped, HIDDEN, NOT_STORED};

use crate::{Input, Invocation, Tool, properties};

/// What a tool is started with.
pub(crate) struct Scrubbed {
    pub(crate) arguments: Vec<String>,
    pub(crate) input: Input,
    dropped: Dropped,
    start: Moment,
}

impl Scrubbed {
    pub(crate) fn new<O: Observer>(timeline: &Timeline<O>, invocation: &Invocation) -> Scrubbed {
        let mut dropped = Dropped::default();
        let (arguments, mut input) = (scrub_arguments(invocation, &mut dropped), invocation.input.clone());
        // Before a line is split, because the key's separator may be the URL's own colon.
        input.lines.iter_mut().for_each(|line| dropped.scrub_text(line));
        Scrubbed { arguments, input, dropped, start: timeline.moment() }
    }

    /// A line that names what was dropped. Only the commands that the tool has given show which pairs were configs.
    pub(crate) fn notice<O: Observer>(mut self, timeline: &Timeline<O>, exit: i32) -> Option<String> {
        let commands = timeline.commands();
        let given = &commands[commands.partition_point(|given| given.moment <= self.start)..];
        for given in given.iter().take_while(|given| exit == 0 && given.moment <= timeline.moment()) {
            let configs = match &*given.command {
                Command::Producer(producer) => &producer.configs,
                Command::Consumer(consumer) => &consumer.configs,
                Command::AlterConfigs { set, .. } => set,
                _ => continue,
            };
            let unknown = configs.iter().filter(|(_, value)| *value == NOT_STORED);
            unknown.for_each(|(name, _)| self.dropped.add_unknown(name));
        }
        self.dropped.notice().map(|notice| notice + "\n")
    }
}

/// The arguments with the values of secrets hidden. Secrets in the files that they name are reported as well.
pub fn scrub_arguments(invocation: &Invocation, dropped: &mut Dropped) -> Vec<String> {
    let mut clean = Vec::new();
    let mut is_in_login = false;
    for word in &invocation.arguments {
        // The shell splits a JAAS login without quotes into several words.
        is_in_login &= !word.starts_with('-');
        if is_in_login {
            continue;
        }
        let (option, argument) = match word.split_once('=') {
            Some((option, argument)) if option.starts_with('-') && !secrets::is_secret_name(option) => {
                (&word[..=option.len()], argument)
            }
            _ => ("", word.as_str()),
        };
        report_file(&invocation.input, argument, dropped);
        let pairs = if invocation.tool == Tool::Configs { list_items(argument) } else { vec![argument] };
        let pairs: Vec<String> = pairs.into_iter().map(|pair| hide(pair, dropped)).collect();
        let mut hidden = format!("{option}{}", pairs.join(","));
        dropped.scrub_text(&mut hidden);
        is_in_login = hidden != *word && word.ends_with("LoginModule");
        clean.push(hidden);
    }
    clean
}

fn hide(pair: &str, dropped: &mut Dropped) -> String {
    match pair.split_once('=') {
        Some((name, value)) if !name.contains("://") && dropped.catches(name, value) => format!("{name}={HIDDEN}"),
        _ => pair.to_string(),
    }
}

/// The pairs of `a=1,b=[2,3]`. A comma inside brackets or quotes, or one that no `name=` follows, is part of a value.
fn list_items(list: &str) -> Vec<&str> {
    let mut items = Vec::new();
    let (mut start, mut depth, mut is_quoted) = (0, 0_usize, false);
    for (at, letter) in list.char_indices() {
        match letter {
            '"' => is_quoted = !is_quoted,
            '[' => depth += 1,
            ']' => depth = depth.saturating_sub(1),
            ',' if depth == 0
                && !is_quoted
                && list[at + 1..].split(',').next().is_some_and(|next| next.contains('=')) =>
            {
                items.push(&list[start..at]);
                start = at + 1;
            }
            _ => {}
        }
    }
    items.push(&list[start..]);
    items
}

/// `Input::properties` leaves the secrets of a file out; this finds their names.
fn report_file(input: &Input, name: &str, dropped: &mut Dropped) {
    for entry in properties::entries(input.file(name).unwrap_or_default()) {
        if let Some(value) = &entry.value {
            dropped.catches(&entry.name, value);
        }
    }
}
