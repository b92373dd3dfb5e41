//! Parses `SchedulerParameters` leniently, as Slurm does, and reports anything that isn't applied as written.

use thiserror::Error;

use super::SlurmParams;

/// The reason that a parameter wasn't applied as written. None of these stops Slurm, which continues with the default.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum ParamProblem {
    /// The value isn't a number, or is out of range.
    #[error("{key}={value} is {}, so the default of {default} applies; use a number from {least} to {most}{or_off}", if lenient(.value).is_some() { "out of range" } else { "not a number" }, or_off = if *.off { ", or -1 to disable it" } else { "" })]
    OutOfRange {
        /// The parameter.
        key: &'static str,
        /// The value that was given.
        value: String,
        /// The minimum.
        least: i64,
        /// The maximum.
        most: i64,
        /// Whether -1 is also accepted, to disable the timer.
        off: bool,
        /// The default, which is used instead.
        default: i64,
    },
    /// The number is followed by other characters.
    #[error("{key}={value} is not an integer; Slurm reads it as {read}")]
    Trailing {
        /// The parameter.
        key: &'static str,
        /// The value that was given.
        value: String,
        /// The number that is used.
        read: i64,
    },
    /// The parameter has no value.
    #[error("{key} has no value, so the default of {default} applies; write {key}=NUMBER")]
    NoValue {
        /// The parameter.
        key: &'static str,
        /// The default, which is used instead.
        default: i64,
    },
    /// A valid Slurm parameter that may affect the schedule, but isn't modeled.
    #[error("{key} is a Slurm parameter that is not modeled; the real schedule may differ")]
    NotModelled {
        /// The parameter.
        key: String,
    },
    /// An unknown parameter.
    #[error("unknown scheduler parameter \"{key}\"; check its spelling in slurm.conf(5)")]
    Unknown {
        /// The key that was given.
        key: String,
    },
    /// The parameter appears more than once.
    #[error("{key} is set more than once; the first value is used")]
    Repeated {
        /// The parameter.
        key: String,
    },
    /// `bf_max_job_user` and `bf_max_job_assoc` are both set, but are mutually exclusive.
    #[error("bf_max_job_user and bf_max_job_assoc are both set; bf_max_job_user is ignored")]
    UserAndAssoc,
}

/// The `SchedulerParameters` that are recognized but not modeled: the rest of Slurm 22.05's, plus some from other releases.
const NOT_MODELLED: &[&str] = &[
    "allow_zero_lic",
    "assoc_limit_continue",
    "assoc_limit_stop",
    "batch_sched_delay",
    "bb_array_stage_cnt",
    "bf_allow_magnetic_slot",
    "bf_busy_nodes",
    "bf_continue",
    "bf_hetjob_immediate",
    "bf_hetjob_prio",
    "bf_ignore_newly_avail_nodes",
    "bf_job_part_count_reserve",
    "bf_max_time",
    "bf_min_age_reserve",
    "bf_node_space_size",
    "bf_one_resv_per_job",
    "bf_running_job_reserve",
    "bf_topopt_enable",
    "bf_topopt_iterations",
    "bf_window_linear",
    "bf_yield_interval",
    "bf_yield_rpc_cnt",
    "bf_yield_sleep",
    "build_queue_timeout",
    "correspond_after_task_cnt",
    "default_gbytes",
    "defer",
    "defer_batch",
    "delay_boot",
    "disable_hetero_steps",
    "disable_hetjob_steps",
    "disable_job_shrink",
    "disable_user_top",
    "enable_hetero_steps",
    "enable_hetjob_steps",
    "enable_job_state_cache",
    "enable_user_top",
    "extra_constraints",
    "extra_node_constraints",
    "ignore_constraint_validation",
    "ignore_numa",
    "ignore_prefer_validation",
    "interval",
    "jobs_per_user_per_hour",
    "kill_invalid_depend",
    "max_array_tasks",
    "max_depend_depth",
    "max_rpc_cnt",
    "max_rpc_count",
    "max_sched_time",
    "max_script_size",
    "max_submit_line_size",
    "no_backup_scheduling",
    "no_env_cache",
    "nohold_on_prolog_fail",
    "pack_serial_at_end",
    "permit_job_expansion",
    "preempt_send_user_signal",
    "reduce_completing_frag",
    "requeue_setup_env_fail",
    "salloc_wait_nodes",
    "sbatch_wait_nodes",
    "sched_max_job_start",
    "sched_min_interval",
    "spec_cores_first",
    "step_retry_count",
    "step_retry_time",
    "time_min_as_soft_limit",
    "whole_hetjob",
    "whole_pack",
];
/// Parameters of preemption; see [`Preempt::set`](crate::Preempt::set).
const OF_PREEMPTION: [&str; 5] = [
    "preempt_reorder_count",
    "preempt_strict_order",
    "preempt_youngest_first",
    "requeue_delay",
    "min_exempt_priority",
];

/// A numeric parameter: its name, its range, and the field that stores it.
pub(crate) struct Number<T> {
    key: &'static str,
    least: i64,
    most: i64,
    /// Whether -1 is accepted, to disable the timer.
    off: bool,
    get: fn(&T) -> i64,
    put: fn(&mut T, i64),
}

/// Defines a numeric parameter and its field. With `off`, it is a timer in seconds that -1 disables.
macro_rules! number {
    ($field:ident, $least:expr, $most:expr) => {
        number!($field, $least, $most, off: false)
    };
    ($field:ident, $least:expr, $most:expr, off: $off:expr) => {
        Number {
            key: stringify!($field),
            least: $least,
            most: $most,
            off: $off,
            get: |params| params.$field.into(),
            put: |params, value| params.$field = value.try_into().unwrap_or(params.$field),
        }
    };
}

const INT_MAX: i64 = i32::MAX as i64;

const NUMBERS: [Number<SlurmParams>; 16] = [
    number!(default_queue_depth, 0, INT_MAX),
    number!(sched_interval, 0, INT_MAX, off: true),
    number!(partition_job_depth, 0, INT_MAX),
    number!(bf_interval, 1, 10_800, off: true),
    number!(bf_window, 1, 43_200),
    number!(bf_resolution, 1, 3_600),
    number!(bf_max_job_test, 1, 1_000_000),
    number!(bf_max_job_start, 0, 10_000),
    number!(bf_max_job_user, 0, INT_MAX),
    number!(bf_max_job_part, 0, INT_MAX),
    number!(bf_max_job_user_part, 0, INT_MAX),
    number!(bf_max_job_assoc, 0, INT_MAX),
    number!(bf_min_prio_reserve, 0, u32::MAX as i64),
    number!(bf_max_job_array_resv, 0, 1_000),
    number!(max_switch_wait, 0, INT_MAX),
    number!(bf_preempt, 0, 1),
];

/// The old and current names of a renamed parameter. The current name wins if both are given.
const RENAMED: (&str, &str) = ("max_job_bf", "bf_max_job_test");

impl SlurmParams {
    /// The names that [`set`](Self::set) takes.
    pub fn keys() -> impl Iterator<Item = &'static str> {
        NUMBERS.iter().map(|number| number.key).chain(["bf_licenses"])
    }

    /// Sets one parameter, as `key=value` does in `SchedulerParameters`. Case is ignored, and a number ends at the
    /// first character that isn't a digit.
    ///
    /// # Errors
    /// When the parameter can't be applied as written. A value that isn't a number or is out of range sets the default.
    pub fn set(&mut self, key: &str, value: &str) -> Result<(), ParamProblem> {
        self.set_one(key, Some(value))
    }

    /// Parses `SchedulerParameters`, a comma-separated list of `key=value` pairs and flags. It never fails, and returns
    /// a problem for anything that isn't applied as written.
    pub fn parse(text: &str) -> (SlurmParams, Vec<ParamProblem>) {
        let mut params = SlurmParams::default();
        let mut problems = Vec::new();
        let mut seen: Vec<String> = Vec::new();
        for item in text.split(',').map(str::trim).filter(|item| !item.is_empty()) {
            let (key, value) = match item.split_once('=') {
                Some((key, value)) => (key.trim(), Some(value.trim())),
                None => (item, None),
            };
            let lower = key.to_ascii_lowercase();
            let superseded = lower == RENAMED.0 && seen.iter().any(|key| key == RENAMED.1);
            let lower = if superseded { RENAMED.1.to_owned() } else { lower };
            if seen.contains(&lower) {
                problems.push(ParamProblem::Repeated { key: lower });
                continue;
            }
            problems.extend(params.set_one(&lower, value).err());
            seen.push(lower);
        }
        if params.bf_max_job_assoc > 0 && params.bf_max_job_user > 0 {
            problems.push(ParamProblem::UserAndAssoc);
        }
        (params, problems)
    }

    fn set_one(&mut self, key: &str, value: Option<&str>) -> Result<(), ParamProblem> {
        let key = key.trim().to_ascii_lowercase();
        if key == "bf_licenses" {
            // The flag is on with any value except an explicit no.
            self.bf_licenses = value.is_none_or(|value| !matches!(value.trim(), "0" | "no" | "false"));
            return Ok(());
        }
        let name = if key == RENAMED.0 { RENAMED.1 } else { &key };
        if let Some(number) = NUMBERS.iter().find(|number| number.key == name) {
            return number.set(self, value);
        }
        // Preemption parameters are handled elsewhere.
        Err(match NOT_MODELLED.contains(&name) || OF_PREEMPTION.contains(&name) {
            true => ParamProblem::NotModelled { key },
            false => ParamProblem::Unknown { key },
        })
    }
}

impl<T: Default> Number<T> {
    /// Defines a parameter that accepts 0 to `INT_MAX`, and can't be disabled with -1.
    pub(crate) const fn count(key: &'static str, get: fn(&T) -> i64, put: fn(&mut T, i64)) -> Self {
        Number { key, least: 0, most: INT_MAX, off: false, get, put }
    }

    pub(crate) fn set(&self, target: &mut T, value: Option<&str>) -> Result<(), ParamProblem> {
        let Number { key, least, most, off, get, put } = *self;
        let default = get(&T::default());
        put(target, default);
        let value = value.ok_or(ParamProblem::NoValue { key, default })?;
        match lenient(value) {
            Some(n) if (least..=most).contains(&n) || (off && n == -1) => {
                put(target, n);
                whole(key, value, n)
            }
            _ => Err(ParamProblem::OutOfRange { key, value: value.to_owned(), least, most, off, default }),
        }
    }
}

/// Reports trailing text after the number that was read.
fn whole(key: &'static str, value: &str, read: i64) -> Result<(), ParamProblem> {
    match value.trim().parse::<i64>() {
        Ok(_) => Ok(()),
        Err(_) => Err(ParamProblem::Trailing { key, value: value.to_owned(), read }),
    }
}

/// The number at the beginning of `text`, as C's `atoi` finds it; `None` if there is none. Too large numbers saturate.
fn lenient(text: &str) -> Option<i64> {
    let text = text.trim_start();
    let (negative, digits) = match text.strip_prefix('-') {
        Some(rest) => (true, rest),
        None => (false, text.strip_prefix('+').unwrap_or(text)),
    };
    let mut value = None;
    for digit in digits.chars().map_while(|c| c.to_digit(10)) {
        let so_far: i64 = value.unwrap_or(0);
        value = Some(so_far.saturating_mul(10).saturating_add(digit.into()));
    }
    value.map(|value| if negative { -value } else { value })
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use super::*;

    #[test]
    fn parameters_are_parsed_leniently_and_problems_are_reported() {
        let (params, problems) = SlurmParams::parse(
            "bf_interval=60s, BF_WINDOW=2.5,bf_resolution=0,bf_max_job_test=+50,,defer,bf_wndow=7,sched_interval=-1,bf_window=9",
        );
        let expected = SlurmParams {
            bf_interval: 60,
            bf_window: 2,
            bf_max_job_test: 50,
            sched_interval: -1,
            ..SlurmParams::default()
        };
        assert_eq!(params, expected);
        let said: Vec<String> = problems.iter().map(ToString::to_string).collect();
        assert_eq!(
            said,
            [
                "bf_interval=60s is not an integer; Slurm reads it as 60",
                "bf_window=2.5 is not an integer; Slurm reads it as 2",
                "bf_resolution=0 is out of range, so the default of 60 applies; use a number from 1 to 3600",
                "defer is a Slurm parameter that is not modeled; the real schedule may differ",
                "unknown scheduler parameter \"bf_wndow\"; check its spelling in slurm.conf(5)",
                "bf_window is set more than once; the first value is used",
            ]
        );
    }

    #[test]
    fn each_number_has_a_range_and_falls_back_to_its_default() {
        let cases = [
            ("bf_interval", ["1", "10800", "-1"], ["0", "10801", "-2"]),
            ("bf_window", ["1", "43200", "60"], ["0", "43201", "-1"]),
            ("bf_resolution", ["1", "3600", "30"], ["0", "3601", "-1"]),
            ("bf_max_job_test", ["1", "1000000", "7"], ["0", "1000001", "-1"]),
            ("bf_max_job_start", ["0", "10000", "7"], ["x", "10001", "-1"]),
            ("bf_max_job_user", ["0", "1", "7"], ["", "-1", "99999999999999999999"]),
            ("sched_interval", ["0", "-1", "120"], ["-2", "-", "abc"]),
            ("default_queue_depth", ["0", "1", "1000"], ["-1", "-7", "--1"]),
            ("partition_job_depth", ["0", "1", "1000"], ["-1", "-5", "."]),
        ];
        for (key, good, bad) in cases {
            let Some(number) = NUMBERS.iter().find(|number| number.key == key) else { unreachable!() };
            let mut params = SlurmParams::default();
            for value in good {
                assert_eq!(params.set(key, value), Ok(()), "{key}={value}");
                assert_eq!(Some((number.get)(&params)), lenient(value), "{key}={value}");
            }
            for value in bad {
                let refused = params.set(key, value);
                assert_matches!(refused, Err(ParamProblem::OutOfRange { .. }), "{key}={value}");
                assert_eq!((number.get)(&params), (number.get)(&SlurmParams::default()));
            }
        }
    }

    #[test]
    fn rare_and_former_names_are_known() {
        let (params, problems) =
            SlurmParams::parse("bf_yield_rpc_cnt=5,whole_hetjob,no_env_cache,Ignore_NUMA,max_job_bf=7");
        assert_eq!((params.bf_max_job_test, problems.len()), (7, 4));
        assert!(problems.iter().all(|problem| matches!(problem, ParamProblem::NotModelled { .. })));
        for both in ["max_job_bf=7,bf_max_job_test=9", "bf_max_job_test=9,max_job_bf=7"] {
            assert_eq!(SlurmParams::parse(both).0.bf_max_job_test, 9);
        }
    }

    #[test]
    fn conflicting_parameters_are_detected() {
        let (params, problems) =
            SlurmParams::parse("bf_max_job_user=3,bf_max_job_assoc=2,bf_licenses,bf_window");
        assert!(params.bf_licenses);
        let none = ParamProblem::NoValue { key: "bf_window", default: 1440 };
        assert_eq!(problems, [none, ParamProblem::UserAndAssoc]);
        let off = SlurmParams::parse("bf_interval=x").1;
        assert_eq!(
            off.iter().map(ToString::to_string).collect::<Vec<_>>(),
            [
                "bf_interval=x is not a number, so the default of 30 applies; use a number from 1 to 10800, or -1 to disable it"
            ]
        );
        assert!(SlurmParams::keys().all(|key| !NOT_MODELLED.contains(&key)));
    }
}
