//! The player's calls into `console`, as a table, so that a lesson without commands does not download Kafka's tools.

use std::sync::OnceLock;

use engine::Timeline;
use kafka_tools::Printed;
use run_stats::RunStats;
use shell::{Job, Shell};

static INSTALLED: OnceLock<&Interpreter> = OnceLock::new();

/// The functions of `console` that run commands.
#[derive(Debug)]
pub struct Interpreter {
    pub(super) run: fn(&mut Shell, &mut Timeline<RunStats>, &str) -> Printed,
    pub(super) step: fn(&mut Job, &mut Shell, &mut Timeline<RunStats>),
    pub(super) start: fn(&mut Shell, &str) -> Job,
    pub(super) feed: fn(&mut Job, &mut Timeline<RunStats>, Option<&str>),
    pub(super) cancel: fn(&mut Job, &mut Timeline<RunStats>),
    pub(super) without_secrets: fn(&str) -> String,
    pub(super) remember: fn(&mut Shell, &str),
}

impl Interpreter {
    /// The table.
    pub const CODE: &Interpreter = &Interpreter {
        run: Shell::run,
        step: Job::step,
        start: Job::start,
        feed: Job::feed,
        cancel: Job::cancel,
        without_secrets: shell::without_secrets,
        remember: Shell::remember,
    };

    /// Provides [`Interpreter::CODE`] once it has been loaded. With the feature `split`, a command panics before that.
    pub fn install(&'static self) {
        INSTALLED.get_or_init(|| self);
    }

    /// Whether commands can run.
    pub fn is_installed() -> bool {
        !cfg!(feature = "split") || INSTALLED.get().is_some()
    }

    pub(super) fn get() -> &'static Interpreter {
        if cfg!(feature = "split") {
            INSTALLED.get().expect("the console is loaded before a command runs")
        } else {
            Interpreter::CODE
        }
    }
}
