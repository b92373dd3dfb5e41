//! The components that an answer can blame, and the actions that it can propose.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "&str", try_from = "String")]
pub enum Component {
    SharedStorage,
    StateDirectory,
    Database,
    Slurmdbd,
    Slurmctld,
    Scheduler,
    Slurmd,
    Configuration,
    GpuDevice,
    GpuDriver,
    Fabric,
    Network,
    /// The evidence doesn't identify a component.
    Unknown,
}
use Component::*;

/// Each component's key in files and its display name, in variant order.
const ROWS: [(Component, &str, &str); 13] = [
    (SharedStorage, "storage.shared_fs", "the shared storage"),
    (StateDirectory, "storage.state_save", "the state directory"),
    (Database, "db.mysql", "the database"),
    (Slurmdbd, "slurm.slurmdbd", "slurmdbd"),
    (Slurmctld, "slurm.slurmctld", "slurmctld"),
    (Scheduler, "slurm.scheduler", "the scheduler"),
    (Slurmd, "slurm.slurmd", "slurmd"),
    (Configuration, "slurm.config", "the configuration"),
    (GpuDevice, "gpu.device", "a GPU"),
    (GpuDriver, "gpu.driver", "the GPU driver"),
    (Fabric, "fabric.interconnect", "the fabric"),
    (Network, "network.control_plane", "the control network"),
    (Unknown, "unknown", "unknown"),
];

impl Component {
    pub fn all() -> [Component; 13] {
        ROWS.map(|row| row.0)
    }

    pub const fn word(self) -> &'static str {
        ROWS[self as usize].1
    }

    /// Its display name, for use in a sentence.
    pub const fn name(self) -> &'static str {
        ROWS[self as usize].2
    }
}

impl FromStr for Component {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        let all = || ROWS.map(|row| row.1).join(", ");
        ROWS.iter()
            .find(|row| row.1 == word)
            .map(|row| row.0)
            .ok_or_else(|| format!("unknown component \"{word}\"; choose one of {}", all()))
    }
}

impl TryFrom<String> for Component {
    type Error = String;

    fn try_from(word: String) -> Result<Self, String> {
        word.parse()
    }
}

impl From<Component> for &str {
    fn from(component: Component) -> Self {
        component.word()
    }
}

const VERBS: [&str; 6] = ["restart", "drain", "resume", "repair", "reset", "investigate"];

/// A proposal, written `repair:db.mysql`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct Action {
    /// An index into `VERBS`.
    verb: usize,
    component: Component,
}

impl TryFrom<String> for Action {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        let known = text
            .split_once(':')
            .and_then(|(verb, rest)| Some((VERBS.iter().position(|one| *one == verb)?, rest)));
        let (verb, rest) = known.ok_or_else(|| {
            format!(
                "invalid action \"{text}\"; expected VERB:COMPONENT, where VERB is one of {}",
                VERBS.join(", ")
            )
        })?;
        Ok(Action { verb, component: rest.parse()? })
    }
}

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", VERBS[self.verb], self.component.word())
    }
}

impl From<Action> for String {
    fn from(action: Action) -> Self {
        action.to_string()
    }
}
