//! What the table knows about each setting.

use std::fmt;

use switchyard_queues::Queues;
use switchyard_scheduler::Conditions;

use super::{RunSpec, Usage, policy, table};
use crate::Defaults;
use crate::job_changes::JobChanges;

/// A place where users enter settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FrontEnd {
    /// The flags of `replay`, `explain`, `compare` and `sweep`.
    Replay,
    /// The flags of `run`, which override a scenario.
    Run,
    /// `sweep --vary`.
    Vary,
    /// `compare --what-if`, and the questions on the web page.
    WhatIf,
    /// The New cluster form, and the links and kept runs that store it.
    Page,
}

impl FrontEnd {
    pub const ALL: [FrontEnd; 5] =
        [FrontEnd::Replay, FrontEnd::Run, FrontEnd::Vary, FrontEnd::WhatIf, FrontEnd::Page];

    const fn title(self) -> &'static str {
        match self {
            FrontEnd::Replay => "a replay",
            FrontEnd::Run => "`switchyard run`",
            FrontEnd::Vary => "--vary",
            FrontEnd::WhatIf => "a what-if",
            FrontEnd::Page => "the form or a link",
        }
    }
}

/// The section of the help that lists a setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    Cluster,
    Policy,
    Workload,
    Failures,
    Queues,
    Inference,
}

impl Group {
    pub const fn heading(self) -> &'static str {
        match self {
            Group::Cluster => "Cluster",
            Group::Policy => "Policy",
            Group::Workload => "Workload",
            Group::Failures => "Failures and checkpoints",
            Group::Queues => "Queues (Kueue, Volcano and KAI)",
            Group::Inference => "Inference",
        }
    }
}

/// Whether a value refers to a file. The table never opens one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    Text,
    /// If the value names a file, the command parses that file's contents instead.
    TextOrFile,
    /// The value is a path, which the command opens when it builds the run.
    Path,
    /// The value is the text of a file. The command takes the file's path, and reads it.
    Contents,
}

/// Reads and writes one field of a [`RunSpec`].
pub(super) struct Field {
    pub(super) parse: fn(&mut RunSpec, &str) -> Result<(), String>,
    pub(super) print: fn(&RunSpec) -> Option<String>,
    pub(super) is_set: fn(&RunSpec) -> bool,
    pub(super) copy: fn(&mut RunSpec, &RunSpec),
    pub(super) clear: fn(&mut RunSpec),
}

/// What a setting does to a run. Effects of one kind apply in the order of the table.
#[derive(Clone, Copy, Debug)]
pub enum Effect {
    /// It describes the nodes, together with the other settings of this kind.
    Nodes,
    /// It chooses something that the run starts from, such as a file, the base policy or the seed.
    Input,
    /// It changes the hardware model, the failures, the checkpoints or the services.
    Conditions(fn(&RunSpec, &mut Conditions)),
    /// It changes the jobs before they run.
    Jobs(fn(&RunSpec, &mut JobChanges)),
    /// It changes the queues, and fails if it names a team that they don't have.
    Queues(fn(&RunSpec, &mut Queues) -> Result<(), String>),
    /// It works like the policy modifier `+KEY=VALUE`.
    Policy(PolicyStep),
}

/// When a policy modifier applies. A parameter needs the part that it belongs to, so parts come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PolicyStep {
    Part,
    Preemption,
    Parameter,
    Weight,
    Backfill,
}

impl PolicyStep {
    pub const ALL: [PolicyStep; 5] =
        [Self::Part, Self::Preemption, Self::Parameter, Self::Weight, Self::Backfill];
}

/// One row of the [`table`].
pub struct Setting {
    /// The flag without its dashes. Keys are case-insensitive, and `_` can stand for `-`.
    pub key: &'static str,
    pub aliases: &'static [&'static str],
    pub group: Group,
    /// The placeholder for the value in the help.
    pub value_name: &'static str,
    /// A one-line summary, optionally followed by a blank line and details.
    pub help: &'static str,
    /// The names that the value is chosen from, if there is a list.
    pub choices: fn() -> Vec<&'static str>,
    /// A valid value, as [`RunSpec::get`] prints it.
    pub example: &'static str,
    /// Its value in each set of defaults that has its own, in the order of [`Defaults`].
    pub defaults: &'static [(Defaults, &'static str)],
    pub effect: Effect,
    pub source: Source,
    /// Separates the items of a list. Such a setting's flag can be repeated.
    pub separator: Option<char>,
    /// The front ends that don't support it, each with the reason or an alternative.
    pub exceptions: &'static [(FrontEnd, &'static str)],
    pub(super) field: Field,
    /// Why the setting has no effect on a run, if it has none.
    pub(super) ignored: fn(&Usage<'_>) -> Option<&'static str>,
}

impl Setting {
    pub fn all() -> impl Iterator<Item = &'static Setting> + Clone {
        table::ALL.iter().copied()
    }

    /// The setting with this key or alias.
    pub fn named(key: &str) -> Option<&'static Setting> {
        let key = key.trim().to_ascii_lowercase().replace('_', "-");
        Setting::all().find(|setting| setting.key == key || setting.aliases.contains(&key.as_str()))
    }

    /// The setting that a key changes, and the list item if the key names one: the team in `quota:TEAM`, the
    /// service and field in `service:NAME:FIELD`, or a policy parameter.
    ///
    /// # Errors
    /// When there is no such setting or parameter.
    pub fn resolve(key: &str) -> Result<(&'static Setting, Option<&str>), String> {
        let key = key.trim();
        let of_team = || {
            let (name, team) = key.split_once(':')?;
            let setting = Setting::named(name)?;
            [&table::QUOTA, &table::BORROW, &table::SERVICE]
                .contains(&setting)
                .then_some((setting, Some(team)))
        };
        let parameter = || policy::is_parameter(key).then_some((&table::PARAM, Some(key)));
        Setting::named(key).map(|setting| (setting, None)).or_else(of_team).or_else(parameter).ok_or_else(
            || {
                let keys: Vec<_> = Setting::all().map(|setting| setting.key).collect();
                format!(
                    "unknown parameter \"{key}\"; use a name from slurm.conf(5), or one of {}",
                    keys.join(", ")
                )
            },
        )
    }

    /// # Errors
    /// Says why the front end doesn't support this setting.
    pub fn check_support(&self, front_end: FrontEnd) -> Result<(), String> {
        match self.exceptions.iter().find(|(other, _)| *other == front_end) {
            Some((_, reason)) => Err(format!("{self} can't be used in {}: {reason}", front_end.title())),
            None => Ok(()),
        }
    }

    pub fn supports(&self, front_end: FrontEnd) -> bool {
        self.exceptions.iter().all(|(other, _)| *other != front_end)
    }

    /// The first line of the help.
    pub fn summary(&self) -> &'static str {
        self.help.lines().next().unwrap_or_default()
    }
}

impl PartialEq for Setting {
    fn eq(&self, other: &Setting) -> bool {
        self.key == other.key
    }
}

impl Eq for Setting {}

impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.key)
    }
}

impl fmt::Debug for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.key)
    }
}
