//! The table of settings, with one file for each section of the help.

/// The [`Field`](super::setting::Field) for one field of a `RunSpec`. The printer defaults to `to_string`.
macro_rules! field {
    ($name:ident, $parse:expr) => {
        field!($name, $parse, |value| value.to_string())
    };
    ($name:ident, $parse:expr, |$value:ident| $print:expr) => {
        $crate::setting::Field {
            parse: |spec, text| {
                let parse: fn(&str) -> Result<_, String> = $parse;
                spec.$name = Some(parse(text)?);
                Ok(())
            },
            print: |spec| {
                let $value = spec.$name.as_ref()?;
                Some($print)
            },
            is_set: |spec| spec.$name.is_some(),
            copy: |spec, other| spec.$name.clone_from(&other.$name),
            clear: |spec| spec.$name = None,
        }
    };
}

/// An [`Effect`] that is given the value of one field, if that is set.
macro_rules! effect {
    (Queues, |$name:ident, $queues:ident| $apply:expr) => {
        $crate::Effect::Queues(|spec, $queues| spec.$name.as_ref().map_or(Ok(()), |$name| $apply))
    };
    ($kind:ident, |$name:ident, $target:ident| $apply:expr) => {
        $crate::Effect::$kind(|spec, $target| {
            if let Some($name) = &spec.$name {
                $apply;
            }
        })
    };
}

mod cluster;
mod failures;
mod inference;
mod policy;
mod queues;
mod workload;

pub use cluster::*;
pub use failures::*;
pub use inference::*;
pub use policy::*;
pub use queues::*;
pub use workload::*;

use super::setting::{Effect, Field, FrontEnd, Group, Setting, Source};

/// Every setting. Links list their keys in this order, so existing entries must not be reordered.
pub(super) static ALL: &[&Setting] = &[
    &HARDWARE,
    &PROFILES,
    &SPEEDUP,
    &NODES,
    &CPUS,
    &GPUS,
    &PROCS,
    &FLEET,
    &SITE,
    &POLICY,
    &ORDER,
    &DISCIPLINE,
    &PLACEMENT,
    &BACKFILL,
    &PREEMPT,
    &PARAM,
    &WEIGHT_AGE,
    &WEIGHT_FAIRSHARE,
    &WEIGHT_SIZE,
    &MIX,
    &LOAD,
    &RUN_NODES,
    &RUN_DAYS,
    &LIMITS,
    &SHAKE,
    &FAILURE_RATE,
    &FAULT_TRACE,
    &CHECKPOINT,
    &CHECKPOINT_WRITE,
    &RESTART,
    &REPAIR,
    &LEMONS,
    &SPARES,
    &FAILURE_SEED,
    &STOP_AFTER,
    &SEED,
    &QUEUES,
    &TEAM,
    &QUOTA,
    &BORROW,
    &RECLAIM,
    &NIC_FAILOVER,
    &SCRIPT,
    &PRICE,
    &GRACE,
    &SERVICE,
];

/// An entry that every front end supports and that always has an effect. Entries override what differs.
const fn setting(group: Group, key: &'static str, value_name: &'static str, field: Field) -> Setting {
    Setting {
        key,
        aliases: &[],
        group,
        value_name,
        help: "",
        choices: Vec::new,
        example: "",
        defaults: &[],
        effect: Effect::Input,
        source: Source::Text,
        separator: None,
        exceptions: &[],
        field,
        ignored: |_| None,
    }
}

// The exceptions that several settings share.
const SCENARIO_HAS_CLUSTER: (FrontEnd, &str) =
    (FrontEnd::Run, "the scenario describes the cluster; edit it, or use --hardware and --nodes");
const SCENARIO_HAS_JOBS: (FrontEnd, &str) =
    (FrontEnd::Run, "the scenario describes the jobs; edit it, or use `switchyard replay`");
const FILES_ARE_DROPPED: (FrontEnd, &str) =
    (FrontEnd::Page, "it names a file; drop the file on the page instead");
