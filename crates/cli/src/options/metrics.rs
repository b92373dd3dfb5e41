//! Options that choose which metrics are printed and how they are defined.

use clap::ValueEnum;
use switchyard_experiment::figure::usual_slowdown;
use switchyard_experiment::settings::duration;
use switchyard_model::SimDuration;
use switchyard_scheduler::SlowdownRule;
use switchyard_scheduler::metrics::Horizon;
use switchyard_workload::Recipe;

/// Which metrics are printed, and how they are defined.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Metrics")]
pub(crate) struct FigureArgs {
    /// Print all metrics, with units and definitions
    #[arg(long)]
    pub(crate) metrics: bool,

    #[command(flatten)]
    pub(crate) slowdown: SlowdownArgs,

    /// Time window over which --metrics computes shares and totals
    #[arg(long, value_enum, value_name = "WINDOW", default_value = "makespan", requires = "metrics")]
    pub(crate) horizon: HorizonArg,
}

/// Which bounded slowdown.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Metrics")]
pub(crate) struct SlowdownArgs {
    /// Definition of bounded slowdown [default: seed-lab for seed-lab workloads, otherwise classical]
    #[arg(long, value_enum, value_name = "RULE")]
    slowdown: Option<SlowdownArg>,

    /// Minimum runtime used in bounded slowdown [default: 10s for classical, 60s for seed-lab]
    ///
    /// A bare number means seconds.
    #[arg(long, value_name = "DURATION", value_parser = duration::parse, allow_hyphen_values = true)]
    bsld_threshold: Option<SimDuration>,
}

impl SlowdownArgs {
    /// The rule for the workload of this generator, or of a trace.
    pub(crate) fn rule(&self, recipe: Option<&Recipe>) -> SlowdownRule {
        let rule = self.slowdown.map_or(usual_slowdown(recipe), SlowdownArg::rule);
        self.bsld_threshold.map_or(rule, |threshold| rule.with_threshold(threshold))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum SlowdownArg {
    /// max(1, (end - submit) / max(end - start, 10 s))
    Classical,
    /// (end - submit) / max(end - start, 60 s)
    SeedLab,
}

impl SlowdownArg {
    pub(crate) const fn rule(self) -> SlowdownRule {
        match self {
            SlowdownArg::Classical => SlowdownRule::CLASSICAL,
            SlowdownArg::SeedLab => SlowdownRule::SEED_LAB,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum HorizonArg {
    /// From the first submission until the last job ends
    Makespan,
    /// From the first start until the last job ends
    Running,
    /// From the first submission to the last, which excludes the time spent draining the queue
    Submissions,
    /// From time 0 until the last job ends
    FromZero,
}

impl HorizonArg {
    pub(crate) const fn horizon(self) -> Horizon {
        match self {
            HorizonArg::Makespan => Horizon::FirstSubmitToLastEnd,
            HorizonArg::Running => Horizon::FirstStartToLastEnd,
            HorizonArg::Submissions => Horizon::FirstSubmitToLastSubmit,
            HorizonArg::FromZero => Horizon::ZeroToLastEnd,
        }
    }
}
