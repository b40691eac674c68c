//! Validates `app.commit`.

use config::application::COMMIT;
use config::pipeline::TRANSACTIONAL_ID_PREFIX;
use protocol::error::InputError;
use protocol::spec::ConsumerSpec;

use super::pipeline::invalid;
use crate::consumer::settings::MemberConfig;

/// When an application commits the offsets of a poll, relative to processing its records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommitOrder {
    Before,
    After,
}

impl CommitOrder {
    pub(super) fn new(spec: &ConsumerSpec, member: &MemberConfig, path: &str) -> Result<Option<Self>, InputError> {
        let text = match spec.configs.get(COMMIT).map(|order| order.trim()) {
            None => return Ok(None),
            _ if member.group.is_none() => "The application commits offsets, so its consumer needs a group.id.",
            _ if member.auto_commit.is_some() => {
                "The application commits offsets, so enable.auto.commit must be false."
            }
            Some("before") if spec.configs.contains_key(TRANSACTIONAL_ID_PREFIX) => {
                "A transaction commits the offsets together with its output, so they cannot be committed earlier."
            }
            Some("before") => return Ok(Some(CommitOrder::Before)),
            Some("after") => return Ok(Some(CommitOrder::After)),
            Some(_) => "app.commit must be \"before\" or \"after\".",
        };
        Err(invalid(path, COMMIT, text))
    }
}
