//! Parameters of preemption from text.

use switchyard_model::{PerMille, PreemptMode, SimDuration, slurm_time};

use super::{SettingError, SettingNote, items};
use crate::{ParamProblem, Preempt, PreemptBy, PreemptError, PreemptSetting};

/// Slurm's defaults for `KillWait` and `MessageTimeout`. Their sum is the minimum time between preemption requests for a job.
const KILL_WAIT: SimDuration = SimDuration::from_secs(30);
const MESSAGE_TIMEOUT: SimDuration = SimDuration::from_secs(10);

/// The top-level keys. All are spelled as in Slurm, except `checkpoint_fraction`, which is our own.
const KEYS: [&str; 8] = [
    "PreemptMode",
    "PreemptExemptTime",
    "PreemptParameters",
    "KillWait",
    "MessageTimeout",
    "GraceTime",
    "checkpoint_fraction",
    "PreemptType",
];

/// Whether `key` is a preemption parameter.
pub(super) fn is_ours(key: &str) -> bool {
    let ours = |problem: Result<(), ParamProblem>| !matches!(problem, Err(ParamProblem::Unknown { .. }));
    KEYS.iter().any(|known| known.eq_ignore_ascii_case(key)) || ours(Preempt::default().set(key, "1"))
}

/// Applies a `PreemptType`, keeping the other rules in `known`. The mode defaults to `REQUEUE`. Returns
/// `None` if preemption is off.
pub(super) fn of_type(value: &str, known: Option<Preempt>) -> Result<Option<Preempt>, SettingError> {
    if matches!(value.trim().to_ascii_lowercase().as_str(), "none" | "preempt/none") {
        return Ok(None);
    }
    let requeue = PreemptSetting { base: Some(PreemptMode::Requeue), ..PreemptSetting::default() };
    let fresh = Preempt::configured(value, &requeue)?;
    Ok(fresh.map(|fresh| Preempt { by: fresh.by, ..known.unwrap_or(fresh) }))
}

/// Sets any preemption parameter other than the type.
pub(super) fn set(rules: &mut Preempt, key: &str, value: &str) -> Result<Vec<SettingNote>, SettingError> {
    let value = value.trim();
    let wrong = |key, expected| SettingError::Value { key, expected, found: value.to_owned() };
    let seconds = |key| {
        let seconds = value.parse::<u32>().map(|seconds| SimDuration::from_secs(seconds.into()));
        seconds.map_err(|_| wrong(key, "a whole number of seconds"))
    };
    match key.to_ascii_lowercase().as_str() {
        "preemptmode" => return set_mode(rules, value),
        "preemptparameters" => return Ok(set_all(rules, items(value))),
        "preemptexempttime" => {
            let expected = "a duration such as 0:30 (minutes and seconds), or -1";
            let time = slurm_time(value).ok_or_else(|| wrong("PreemptExemptTime", expected))?;
            rules.exempt = if time == SimDuration::MAX { SimDuration::ZERO } else { time };
        }
        "gracetime" => rules.grace = seconds("GraceTime")?,
        "killwait" => rules.repeat_after = rules.repeat_after + seconds("KillWait")? - KILL_WAIT,
        "messagetimeout" => {
            rules.repeat_after = rules.repeat_after + seconds("MessageTimeout")? - MESSAGE_TIMEOUT;
        }
        "checkpoint_fraction" => {
            let part = value.parse().ok().filter(|part: &f64| (0.0..=1.0).contains(part));
            let part = part.ok_or_else(|| wrong("checkpoint_fraction", "a number from 0 to 1"))?;
            rules.checkpoint = PerMille((part * 1000.0) as u16);
        }
        _ => return note(key, rules.set(key, value)),
    }
    Ok(Vec::new())
}

fn set_mode(rules: &mut Preempt, value: &str) -> Result<Vec<SettingNote>, SettingError> {
    let setting: PreemptSetting = value.parse()?;
    let by = match rules.by {
        PreemptBy::Qos => "preempt/qos",
        PreemptBy::PartitionPriority => "preempt/partition_prio",
    };
    let Some(fresh) = Preempt::configured(by, &setting)? else {
        return Err(PreemptError::ModeWithoutType.into());
    };
    (rules.mode, rules.within, rules.priority) = (fresh.mode, fresh.within, fresh.priority);
    let gang = || SettingNote::NotModelled { key: "PreemptMode", value: "GANG".to_owned() };
    Ok(setting.gang.then(gang).into_iter().collect())
}

/// Sets each `key=value` of a list.
pub(super) fn set_all<'a>(rules: &mut Preempt, items: impl Iterator<Item = &'a str>) -> Vec<SettingNote> {
    let mut notes = Vec::new();
    for item in items {
        let (key, value) = item.split_once('=').unwrap_or((item, ""));
        let problem = rules.set(key.trim(), value.trim());
        notes.extend(problem.err().map(SettingNote::Scheduler));
    }
    notes
}

/// Turns an unknown key into an error, and any other problem into a note.
pub(super) fn note(key: &str, result: Result<(), ParamProblem>) -> Result<Vec<SettingNote>, SettingError> {
    match result {
        Ok(()) => Ok(Vec::new()),
        Err(ParamProblem::Unknown { .. }) => Err(SettingError::Unknown { key: key.to_owned() }),
        Err(problem) => Ok(vec![SettingNote::Scheduler(problem)]),
    }
}
