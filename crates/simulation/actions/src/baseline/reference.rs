//! The two runs that the page can compare with, and their names.

use serde::{Deserialize, Serialize};
use switchyard_model::Fleet;
use switchyard_sim::{Command, Intervention};

use super::{act_name, split_last_act};
use crate::switch::UsualLoad;

/// Which of the visitor's changes the other run leaves out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Reference {
    LastChange,
    #[default]
    AllChanges,
}

impl Reference {
    pub const ALL: [Reference; 2] = [Reference::LastChange, Reference::AllChanges];

    /// The names of the visitor's run and of the other one, such as "without backfill" and "with backfill".
    pub fn names(self, fleet: &Fleet, acts: &[Intervention], load: UsualLoad) -> [String; 2] {
        let (earlier, last) = split_last_act(acts);
        let rate = |one: &Intervention| match one.command {
            Command::SetArrivalRate(rate) => Some(rate),
            _ => None,
        };
        let leaves_out_all = self == Reference::AllChanges || earlier.is_empty();
        match last {
            _ if leaves_out_all && acts.len() > 1 => {
                // In an embed, they may be the author's.
                ["with the changes", "without the changes"].map(str::to_owned)
            }
            [only] if let Some(new) = rate(only) => [new, earlier.iter().rev().find_map(rate).unwrap_or(100)]
                .map(|rate| format!("at {}% load", load.at(rate))),
            _ => act_name(fleet, last),
        }
    }
}
