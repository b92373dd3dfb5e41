//! Options that choose which metrics are printed and how they are defined.

use clap::ValueEnum;
use switchyard_inputs::options::SlowdownArgs;
use switchyard_scheduler::metrics::Horizon;

/// Which metrics are printed, and how they are defined.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Metrics")]
pub(crate) struct MetricArgs {
    /// Print all metrics, with units and definitions
    #[arg(long)]
    pub(crate) metrics: bool,

    #[command(flatten)]
    pub(crate) slowdown: SlowdownArgs,

    /// Time window over which --metrics computes shares and totals
    #[arg(long, value_enum, value_name = "WINDOW", default_value = "makespan", requires = "metrics")]
    pub(crate) horizon: HorizonArg,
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
