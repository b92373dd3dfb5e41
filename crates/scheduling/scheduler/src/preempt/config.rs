//! Builds and validates preemption rules from a site's configuration.

use std::sync::Arc;

use switchyard_model::{PreemptMode, Qos, SimDuration};
use thiserror::Error;

use super::{Preempt, PreemptBy, PreemptSetting};
use crate::queue::{Number, ParamProblem};

const REORDER_COUNT: Number<Preempt> = Number::count(
    "preempt_reorder_count",
    |rules| rules.reorder_count.into(),
    |rules, count| rules.reorder_count = count as u32,
);

const REQUEUE_DELAY: Number<Preempt> = Number::count(
    "requeue_delay",
    |rules| (rules.requeue_delay.as_micros() / 1_000_000) as i64,
    |rules, secs| rules.requeue_delay = SimDuration::from_secs(secs.unsigned_abs()),
);

/// The reason that preemption settings are invalid.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum PreemptError {
    /// `PreemptMode` is set, but `PreemptType` allows no preemption.
    #[error("PreemptType=preempt/none requires PreemptMode=OFF; set another type, or remove the mode")]
    ModeWithoutType,
    /// `PreemptType` allows preemption, but `PreemptMode` is off.
    #[error("{type_name} needs a PreemptMode other than OFF; set REQUEUE or CANCEL")]
    TypeWithoutMode {
        /// The value of `PreemptType`.
        type_name: &'static str,
    },
    /// An unknown `PreemptType`.
    #[error("unknown PreemptType \"{text}\"; choose preempt/none, preempt/qos or preempt/partition_prio")]
    UnknownType {
        /// The value that was given.
        text: String,
    },
    /// Jobs would preempt each other in turn without end.
    #[error("the QOS preempt lists form a loop: {}; remove one of the entries", chain.join(" preempts "))]
    Loop {
        /// The names in the loop. The first is repeated at the end.
        chain: Vec<String>,
    },
}

impl Preempt {
    /// The rules for a `PreemptType` and `PreemptMode`, or `None` if preemption is disabled.
    ///
    /// # Errors
    /// When the type and mode conflict, or the type is unknown.
    pub fn configured(type_name: &str, mode: &PreemptSetting) -> Result<Option<Preempt>, PreemptError> {
        let (by, type_name) = match type_name.trim().to_ascii_lowercase().as_str() {
            "" | "none" | "preempt/none" => {
                let quiet = mode.base.is_none() && !mode.within && !mode.priority;
                return if quiet { Ok(None) } else { Err(PreemptError::ModeWithoutType) };
            }
            "qos" | "preempt/qos" => (PreemptBy::Qos, "preempt/qos"),
            "partition_prio" | "preempt/partition_prio" => {
                (PreemptBy::PartitionPriority, "preempt/partition_prio")
            }
            _ => return Err(PreemptError::UnknownType { text: type_name.to_owned() }),
        };
        let Some(base) = mode.base.filter(|base| *base != PreemptMode::Off) else {
            return Err(PreemptError::TypeWithoutMode { type_name });
        };
        let PreemptSetting { within, priority, .. } = *mode;
        Ok(Some(Preempt { by, mode: base, within, priority, ..Preempt::default() }))
    }

    /// Sets one preemption parameter: `preempt_youngest_first`, `preempt_strict_order`, `preempt_reorder_count` or
    /// `requeue_delay`. These appear in `SchedulerParameters` or, without their first word, in `PreemptParameters`.
    ///
    /// # Errors
    /// When the parameter can't be applied as written. A value that is out of range sets the default.
    pub fn set(&mut self, key: &str, value: &str) -> Result<(), ParamProblem> {
        let lower = key.trim().to_ascii_lowercase();
        let name = lower.strip_prefix("preempt_").unwrap_or(&lower);
        match name {
            "youngest_first" => self.youngest_first = true,
            "strict_order" => self.strict_order = true,
            "reorder_count" => return REORDER_COUNT.set(self, Some(value)),
            "requeue_delay" => return REQUEUE_DELAY.set(self, Some(value)),
            "send_user_signal" | "min_exempt_priority" | "suspend_grace_time" | "reclaim_licenses" => {
                return Err(ParamProblem::NotModelled { key: lower });
            }
            _ => return Err(ParamProblem::Unknown { key: lower }),
        }
        Ok(())
    }

    /// Validates the lists of which QOS may preempt which.
    ///
    /// # Errors
    /// When the lists form a loop, which Slurm's database also rejects.
    pub fn check(qos: &[Qos]) -> Result<(), PreemptError> {
        // Repeatedly remove each QOS that can't preempt any remaining one.
        let mut left: Vec<&Qos> = qos.iter().collect();
        loop {
            let names: Vec<Arc<str>> = left.iter().map(|qos| Arc::clone(&qos.name)).collect();
            let before = left.len();
            left.retain(|qos| qos.preempt.iter().any(|name| names.contains(name)));
            if left.len() == before {
                break;
            }
        }
        // Each remaining QOS can preempt another, so following those edges leads to a cycle.
        let mut chain: Vec<&str> = Vec::new();
        let mut next = left.first().map(|qos| &*qos.name);
        while let Some(name) = next {
            if let Some(start) = chain.iter().position(|known| *known == name) {
                let chain = chain.iter().skip(start).chain([&name]).map(|&name| name.to_owned()).collect();
                return Err(PreemptError::Loop { chain });
            }
            chain.push(name);
            let of = left.iter().find(|qos| &*qos.name == name);
            let is_left = |name: &&Arc<str>| left.iter().any(|qos| qos.name == **name);
            next = of.and_then(|qos| qos.preempt.iter().find(is_left)).map(|name| &**name);
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::assert_matches;

    use super::*;

    fn configured(type_name: &str, mode: &str) -> Result<Option<Preempt>, String> {
        Preempt::configured(type_name, &mode.parse().unwrap()).map_err(|error| error.to_string())
    }

    #[test]
    fn type_and_mode_have_to_go_together() {
        assert_eq!(configured("preempt/none", "OFF"), Ok(None));
        assert_eq!(configured("", "GANG"), Ok(None));
        let rules = configured("preempt/qos", "requeue,within").unwrap().unwrap();
        assert_eq!((rules.by, rules.mode, rules.within), (PreemptBy::Qos, PreemptMode::Requeue, true));
        let rules = configured("PREEMPT/partition_prio", "CANCEL,PRIORITY").unwrap().unwrap();
        assert_eq!((rules.by, rules.mode), (PreemptBy::PartitionPriority, PreemptMode::Cancel));
        assert!(rules.priority && !rules.within);
        for mode in ["REQUEUE", "WITHIN", "PRIORITY"] {
            let said = configured("preempt/none", mode).unwrap_err();
            assert!(said.starts_with("PreemptType=preempt/none requires PreemptMode=OFF"), "{said}");
        }
        insta::assert_snapshot!(configured("preempt/qos", "WITHIN").unwrap_err(), @"preempt/qos needs a PreemptMode other than OFF; set REQUEUE or CANCEL");
        assert_eq!(
            configured("fifo", "CANCEL").unwrap_err(),
            "unknown PreemptType \"fifo\"; choose preempt/none, preempt/qos or preempt/partition_prio"
        );
    }

    #[test]
    fn lists_that_form_a_loop_are_refused() {
        let qos = |rows: &[(&str, &[&str])]| -> Vec<Qos> {
            let row = |(name, preempt): &(&str, &[&str])| Qos {
                name: (*name).into(),
                preempt: preempt.iter().map(|&name| name.into()).collect(),
                ..Qos::default()
            };
            rows.iter().map(row).collect()
        };
        let check = |rows: &[(&str, &[&str])]| Preempt::check(&qos(rows)).map_err(|error| error.to_string());
        assert_eq!(check(&[("a", &["b", "c"]), ("b", &["c"]), ("c", &[])]), Ok(()));
        assert_eq!(check(&[("a", &["nobody"])]), Ok(()));
        insta::assert_snapshot!(check(&[("a", &["b"]), ("b", &["c", "d"]), ("c", &[]), ("d", &["b"])]).unwrap_err(), @"the QOS preempt lists form a loop: b preempts d preempts b; remove one of the entries");
        insta::assert_snapshot!(check(&[("a", &["a"])]).unwrap_err(), @"the QOS preempt lists form a loop: a preempts a; remove one of the entries");
    }

    #[test]
    fn parameters_are_set_by_either_name() {
        let mut rules = Preempt::default();
        rules.set("preempt_youngest_first", "").unwrap();
        rules.set("strict_order", "1").unwrap();
        rules.set("reorder_count", "3").unwrap();
        // Slurm reads the number and ignores the rest. We do the same, but report it.
        assert_matches!(rules.set("requeue_delay", "7s"), Err(ParamProblem::Trailing { read: 7, .. }));
        assert!(rules.youngest_first && rules.strict_order);
        assert_eq!((rules.reorder_count, rules.requeue_delay), (3, SimDuration::from_secs(7)));
        assert!(rules.set("preempt_reorder_count", "-1").is_err());
        assert_eq!(rules.reorder_count, 1);
        assert_matches!(rules.set("eldest_first", "1"), Err(ParamProblem::Unknown { .. }));
        assert_matches!(rules.set("min_exempt_priority", "1"), Err(ParamProblem::NotModelled { .. }));
    }
}
