//! The command-line options.

use std::path::PathBuf;
use std::time::{SystemTime, UNIX_EPOCH};

use clap::builder::RangedU64ValueParser;

use crate::install;
use crate::kinds::{self, Client, Kind};

/// Compares the simulator with a real Kafka on random sequences
#[derive(clap::Parser)]
#[command(bin_name = "cargo xtask differential")]
pub struct Options {
    /// The client that runs the sequences
    #[arg(long, value_name = "NAME", default_value = "java")]
    pub client: Client,
    /// Run only this kind of sequence, or record with its recorder
    #[arg(long, value_name = "NAME", value_parser = kinds::named)]
    pub kind: Option<&'static Kind>,
    /// How many sequences to run
    #[arg(long, value_name = "N", default_value_t = 100, value_parser = clap::value_parser!(u64).range(1..))]
    pub sequences: u64,
    /// The seed of the first sequence. The others count up from it, and the default comes from the clock
    #[arg(long, value_name = "N", default_value_t = seed_from_clock(), hide_default_value = true)]
    pub seed: u64,
    /// How often to rerun a sequence that differs, to see whether it is a race
    #[arg(long, value_name = "N", default_value_t = 2)]
    pub reruns: u64,
    /// Report differences without shrinking them
    #[arg(long)]
    pub no_shrink: bool,
    /// How many sequences share the cluster, if their kind allows it
    #[arg(long, value_name = "N", value_parser = RangedU64ValueParser::<usize>::new().range(1..))]
    pub at_once: Option<usize>,
    /// Where recordings and logs go
    #[arg(long, value_name = "DIR", default_value_os_t = install::shared_folder())]
    pub folder: PathBuf,
    /// Record the client libraries again instead, or only the recordings with ID in their name
    #[arg(long, value_name = "ID", num_args = 0..=1, default_missing_value = "", conflicts_with = "record")]
    pub libraries: Option<String>,
    /// Run the steps in each FILE instead, and write what Kafka did into it. With -, read lines of file names from
    /// standard input, and keep the cluster between them
    #[arg(long, value_name = "FILE", num_args = 1..)]
    pub record: Vec<PathBuf>,
}

/// Runs that start a second apart use different seeds for up to 1,000 sequences.
fn seed_from_clock() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs() * 1_000
}

#[cfg(test)]
mod tests {
    use clap::Parser;

    use super::{Options, PathBuf};

    fn parse(line: &str) -> Result<Options, clap::Error> {
        Options::try_parse_from(format!("differential {line}").split(' '))
    }

    #[test]
    fn libraries_take_an_optional_name_and_record_takes_several_files() {
        assert_eq!(parse("--libraries --no-shrink").unwrap().libraries.unwrap(), "");
        assert_eq!(parse("--libraries sarama").unwrap().libraries.unwrap(), "sarama");
        assert_eq!(parse("--record a - --client share").unwrap().record, ["a", "-"].map(PathBuf::from));
        for line in ["--libraries --record a", "--sequences 0", "--at-once 0", "--kind none"] {
            assert!(parse(line).is_err(), "{line}");
        }
    }
}
