//! Options for hardware, failures and checkpoints.

use std::path::PathBuf;

use switchyard_experiment::text::seconds_with_units;
use switchyard_model::{Reliability, Repair, SimDuration, slurm_time};

const HEADING: &str = "Failures and checkpoints";

/// What decides how fast jobs run and when they are interrupted.
#[derive(Clone, Debug, clap::Args)]
pub(crate) struct ConditionArgs {
    /// Hardware preset (dgx-a100, dgx-h100, dgx-b200, gb200-nvl72, pcie) or hardware file
    ///
    /// Use --nodes to choose the size of the cluster. Jobs with a profile run at the speed that their placement allows.
    #[arg(long, value_name = "NAME|FILE", help_heading = "Cluster")]
    pub(crate) hardware: Option<PathBuf>,

    /// How jobs communicate: mixed, data-parallel, tensor-parallel, moe, trace, off, a list of rules, or a file
    ///
    /// Requires --hardware. The default, trace, only uses the trace's profile column.
    #[arg(long, value_name = "RULES|FILE", help_heading = "Cluster")]
    pub(crate) profiles: Option<String>,

    /// Node failures per 1,000 node-days, such as 6.5, or llama3 for the rate seen in Llama 3 training (3.79)
    #[arg(long, value_name = "RATE", value_parser = rate, allow_negative_numbers = true, help_heading = HEADING)]
    pub(crate) failure_rate: Option<f64>,

    /// Replay recorded faults instead of random failures
    ///
    /// The file has the columns node, start_day and end_day, and optionally level and class.
    #[arg(long, alias = "faults", value_name = "FILE.csv", help_heading = HEADING)]
    pub(crate) fault_trace: Option<PathBuf>,

    /// How long a failed node is down: typical, a duration such as 0 or 4h, or median:DURATION
    ///
    /// The default, typical, has a median of 20 hours and a long tail; with --fault-trace, it uses the recorded times. 0 replaces
    /// failed nodes immediately, and is the default if the workload is a single job that needs every node.
    #[arg(long, value_name = "TIME", value_parser = repair, help_heading = HEADING)]
    pub(crate) repair: Option<Repair>,

    /// Make a fraction of the nodes fail FACTOR times as often, such as 2% or 2%:5 [default factor: 10]
    #[arg(long, value_name = "SHARE[:FACTOR]", value_parser = lemons, help_heading = HEADING)]
    pub(crate) lemons: Option<Lemons>,

    /// Set aside N of the cluster's nodes as hot spares that replace failed nodes
    #[arg(long, value_name = "N", help_heading = HEADING)]
    pub(crate) spares: Option<u32>,

    /// Checkpoint interval (in compute time), such as 60m, or none
    #[arg(long, value_name = "DURATION", value_parser = interval, help_heading = HEADING)]
    pub(crate) checkpoint: Option<Interval>,

    /// Time that a job is blocked while it writes a checkpoint [default: 0]
    #[arg(long, value_name = "DURATION", value_parser = duration, help_heading = HEADING)]
    pub(crate) checkpoint_write: Option<SimDuration>,

    /// Time that an interrupted job holds its nodes before it resumes work [default: 0]
    #[arg(long, value_name = "DURATION", value_parser = duration, help_heading = HEADING)]
    pub(crate) restart: Option<SimDuration>,

    /// Seed for the failures; the seed of a generated workload or repeat is added to it [default: 0]
    #[arg(long, value_name = "SEED", help_heading = HEADING)]
    pub(crate) failure_seed: Option<u64>,

    /// Stop the run at this simulated time, such as 54d
    #[arg(long, value_name = "DURATION", value_parser = duration, help_heading = HEADING)]
    pub(crate) stop_after: Option<SimDuration>,
}

/// A checkpoint interval, or `None` for no checkpoints.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Interval(pub(crate) Option<SimDuration>);

#[derive(Clone, Copy, Debug)]
pub(crate) struct Lemons {
    pub(crate) share: f64,
    pub(crate) factor: Option<f64>,
}

impl ConditionArgs {
    /// The options that a sweep can vary.
    pub(crate) const VARIED: [&str; 10] = [
        "hardware",
        "profiles",
        "failure-rate",
        "fault-trace",
        "repair",
        "lemons",
        "spares",
        "checkpoint",
        "checkpoint-write",
        "restart",
    ];

    /// Whether the option of this name is given.
    pub(crate) fn has(&self, key: &str) -> bool {
        match key {
            "hardware" => self.hardware.is_some(),
            "profiles" => self.profiles.is_some(),
            "failure-rate" => self.failure_rate.is_some(),
            "fault-trace" => self.fault_trace.is_some(),
            "repair" => self.repair.is_some(),
            "lemons" => self.lemons.is_some(),
            "spares" => self.spares.is_some(),
            "checkpoint" => self.checkpoint.is_some(),
            "checkpoint-write" => self.checkpoint_write.is_some(),
            "restart" => self.restart.is_some(),
            _ => false,
        }
    }

    /// Whether any of these options is given.
    pub(crate) fn is_given(&self) -> bool {
        Self::VARIED.iter().any(|key| self.has(key))
            || self.failure_seed.is_some()
            || self.stop_after.is_some()
    }

    pub(crate) const fn has_failures(&self) -> bool {
        self.failure_rate.is_some() || self.fault_trace.is_some()
    }

    /// Gives the option of this name another value.
    pub(crate) fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
        match key {
            "hardware" => self.hardware = Some(value.into()),
            "profiles" => self.profiles = Some(value.into()),
            "failure-rate" => self.failure_rate = Some(rate(value)?),
            "fault-trace" => self.fault_trace = Some(value.into()),
            "repair" => self.repair = Some(repair(value)?),
            "lemons" => self.lemons = Some(lemons(value)?),
            "spares" => self.spares = Some(value.parse().map_err(|_| "expected a number of nodes")?),
            "checkpoint" => self.checkpoint = Some(interval(value)?),
            "checkpoint-write" => self.checkpoint_write = Some(duration(value)?),
            "restart" => self.restart = Some(duration(value)?),
            _ => {}
        }
        Ok(())
    }

    /// The files that these options name. Hardware and profiles may be names instead.
    pub(crate) fn files(&self) -> impl Iterator<Item = &std::path::Path> {
        let named = [self.hardware.as_deref(), self.profiles.as_ref().map(AsRef::as_ref)];
        named.into_iter().flatten().filter(|path| path.is_file()).chain(self.fault_trace.as_deref())
    }
}

fn rate(text: &str) -> Result<f64, String> {
    if text.eq_ignore_ascii_case("llama3") {
        return Ok(Reliability::LLAMA3_RATE);
    }
    text.trim()
        .parse()
        .map_err(|_| "expected failures per 1,000 node-days, such as 6.5, or llama3".to_owned())
}

fn repair(text: &str) -> Result<Repair, String> {
    let text = text.trim().to_ascii_lowercase();
    let repair = match text.strip_prefix("median:") {
        Some(median) => duration(median).map(Repair::Median),
        None if text == "typical" || text == "recorded" => Ok(Repair::Typical),
        None => duration(&text).map(Repair::Fixed),
    };
    repair
        .map_err(|_| "expected typical, a duration such as 0 or 4h, or a median such as median:4h".to_owned())
}

fn lemons(text: &str) -> Result<Lemons, String> {
    let wrong = || "expected a fraction of the nodes and an optional factor, such as 2% or 2%:5".to_owned();
    let number = |text: &str| text.trim().parse::<f64>().map_err(|_| wrong());
    let (share, factor) = text.split_once(':').map_or((text, None), |(share, factor)| (share, Some(factor)));
    let share = match share.trim().strip_suffix('%') {
        Some(percent) => number(percent)? / 100.0,
        // A bare 1 or 2 could be a number of nodes or a percentage.
        None => Some(number(share)?).filter(|share| *share < 1.0).ok_or_else(wrong)?,
    };
    Ok(Lemons { share, factor: factor.map(number).transpose()? })
}

fn interval(text: &str) -> Result<Interval, String> {
    if ["none", "off", "never"].iter().any(|word| text.trim().eq_ignore_ascii_case(word)) {
        return Ok(Interval(None));
    }
    Ok(Interval(Some(duration(text)?).filter(|interval| !interval.is_zero())))
}

/// `10s`, `15min`, `1.5h`, `1h30m`, `54d`, `01:30:00`, `1-12:00:00`, or a number of seconds.
fn duration(text: &str) -> Result<SimDuration, String> {
    let text = text.trim();
    // Slurm reads `10:00` as ten minutes, but many people mean ten hours.
    let clock = || slurm_time(text).filter(|_| text.matches(':').count() == 2);
    let seconds = text.parse().ok().or_else(|| seconds_with_units(text));
    seconds
        .and_then(SimDuration::from_secs_f64)
        .or_else(clock)
        .ok_or_else(|| "expected a duration such as 10s, 5m, 1.5h, 2d or 01:30:00".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_may_be_typed_in_any_usual_way() {
        for text in ["5400", "5400s", "90m", "90 min", "1.5H", "1h30m", "01:30:00", "0-01:30:00", "0.0625d"] {
            assert_eq!(duration(text), Ok(SimDuration::from_secs(5_400)), "{text}");
        }
        for text in ["", "-5", "-5m", "m", "1h30", "10:00", "5 parsecs", "nan", "1e30"] {
            assert!(duration(text).is_err(), "{text}");
        }
    }
}
