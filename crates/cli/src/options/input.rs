//! Options that choose the workload and the cluster.

use std::path::PathBuf;

use clap::{ArgGroup, ValueEnum};
use switchyard_experiment::form::Form;
use switchyard_scheduler::Overrun;
use switchyard_workload::{LimitModel, Recipe};

use crate::failure::Failure;
use crate::options::conditions::ConditionArgs;
use crate::options::formats::{ChangeArgs, FormatArgs};
use crate::options::queues::QueueArgs;
use crate::pod_input::PodArgs;

#[derive(Debug, clap::Args)]
#[command(group = ArgGroup::new("workload").required(true).args(["trace", "generate"]))]
pub(crate) struct InputArgs {
    /// Job trace (sacct, SWF, CSV or JSON) or kubectl dump, or `-` for standard input
    ///
    /// Accepts the output of `sacct --parsable2`, the Standard Workload Format, CSV, Batsim JSON, and the output of
    /// `kubectl get nodes,pods -A -o json`. Files can be compressed with gzip. Pods and nodes can be in several files,
    /// such as daily dumps or the openb pod and node lists.
    pub(crate) trace: Vec<PathBuf>,

    /// Use a synthetic workload, such as yard:500:1
    ///
    /// SPEC is NAME:JOBS:SEED[:GAP]. NAME is yard (the GPU jobs shown on the web page), seed-lab, seed-lab-v01,
    /// k8s-lab, k8s-lab-light, poisson, lublin, lublin-batch, lublin-interactive or lublin-typeless.
    ///
    /// GAP is the mean time between submissions in seconds (default: 90 for seed-lab and seed-lab-v01, 12 for k8s-lab,
    /// 45 for k8s-lab-light). For poisson, give a load instead, as in poisson:1000000:1:95% (default: 75%). The poisson
    /// and lublin generators size their jobs for the cluster's CPUs, or for 4096 and 128 CPUs if no cluster is given.
    #[arg(long, value_name = "SPEC", help_heading = "Workload")]
    pub(crate) generate: Option<Recipe>,

    /// How to set time limits
    ///
    /// MODEL is as-given, exact, padded:F (F times the runtime), synthetic:SEED (random, about 3 times the runtime) or
    /// f:F:SEED (random, up to F + 1 times the runtime).
    #[arg(long, value_name = "MODEL", default_value = "as-given", help_heading = "Workload")]
    pub(crate) limits: LimitModel,

    /// What to do with a job that exceeds its time limit
    #[arg(long, value_enum, default_value = "kill", help_heading = "Workload")]
    pub(crate) overrun: OverrunArg,

    /// Scale job requests by the size of the cluster relative to the one in the trace
    #[arg(long, help_heading = "Workload")]
    pub(crate) scale: bool,

    #[command(flatten)]
    pub(crate) change: ChangeArgs,

    #[command(flatten)]
    pub(crate) pods: PodArgs,

    #[command(flatten)]
    pub(crate) format: FormatArgs,
}

impl InputArgs {
    /// Refuses the options that don't apply to this kind of input.
    pub(crate) fn check_options(&self, has_pods: bool) -> Result<(), Failure> {
        let problem = if has_pods && self.scale {
            "--scale can't resize pods; use a cluster that they fit on"
        } else if !has_pods && (self.pods.demand.is_some() || self.pods.last_days.is_some()) {
            "--demand and --last-days only apply to pods; for jobs, use --load and --slice"
        } else {
            return Ok(());
        };
        Err(Failure::Question(problem.to_owned()))
    }

    pub(crate) fn form(&self) -> Form {
        Form { load: self.change.load, shake: self.change.shake, scale: self.scale, limits: self.limits }
    }
}

/// The fleet. Without any of these it is that of --slurm-conf, else derived from the workload. Which of them go together is
/// checked where the fleet is made: a sweep may give some of them in `--vary`.
#[derive(Clone, Debug, clap::Args)]
#[command(next_help_heading = "Cluster")]
pub(crate) struct MachineArgs {
    /// Simulate P nodes with one CPU each
    #[arg(long, value_name = "P", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) procs: Option<u32>,

    /// Number of identical nodes (requires --cpus or --hardware)
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) nodes: Option<u32>,

    /// CPUs per node
    #[arg(long, value_name = "C", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) cpus: Option<u32>,

    /// GPUs per node [default: 0]
    #[arg(long, value_name = "G")]
    pub(crate) gpus: Option<u32>,

    /// Built-in cluster (yard, seed-lab, k8s-lab, k8s-lab-homogeneous) or a cluster description file
    ///
    /// The file is either JSON, like the `fleet` key of a scenario, or YAML in the format of k8s-gpu-scheduler-lab.
    #[arg(long, value_name = "NAME|FILE")]
    pub(crate) fleet: Option<PathBuf>,

    #[command(flatten)]
    pub(crate) slurm: SlurmArgs,

    /// Read partitions, QOS, associations, licenses and reservations from this file, overriding --slurm-conf
    #[arg(long, value_name = "FILE.json")]
    pub(crate) site: Option<PathBuf>,

    #[command(flatten)]
    pub(crate) conditions: ConditionArgs,

    #[command(flatten)]
    pub(crate) queues: QueueArgs,
}

/// The configuration of a Slurm cluster.
#[derive(Clone, Debug, Default, clap::Args)]
pub(crate) struct SlurmArgs {
    /// Read the cluster and scheduler settings from a slurm.conf
    ///
    /// A gres.conf and a topology.conf or topology.yaml in the same directory are read too.
    #[arg(long, value_name = "FILE")]
    pub(crate) slurm_conf: Option<PathBuf>,

    /// Use this topology.conf or topology.yaml instead of the one next to slurm.conf
    #[arg(long, value_name = "FILE", requires = "slurm_conf")]
    pub(crate) topology_conf: Option<PathBuf>,

    /// Use this gres.conf instead of the one next to slurm.conf
    #[arg(long, value_name = "FILE", requires = "slurm_conf")]
    pub(crate) gres_conf: Option<PathBuf>,
}

impl SlurmArgs {
    /// The files that are named.
    pub(crate) fn files(&self) -> impl Iterator<Item = &PathBuf> {
        [&self.slurm_conf, &self.topology_conf, &self.gres_conf].into_iter().flatten()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum OverrunArg {
    /// Kill the job at its time limit
    Kill,
    /// Let the job finish, and raise its time limit to its runtime
    Extend,
    /// Match pyss: plan with the longer of the runtime and the time limit, kill the job at its limit, and round a runtime of 0 up to 1 s
    Both,
}

impl OverrunArg {
    pub(crate) const fn rule(self) -> Overrun {
        match self {
            OverrunArg::Kill => Overrun::Kill,
            OverrunArg::Extend => Overrun::Extend,
            OverrunArg::Both => Overrun::Both,
        }
    }

    pub(crate) const fn name(self) -> &'static str {
        match self {
            OverrunArg::Kill => "kill",
            OverrunArg::Extend => "extend",
            OverrunArg::Both => "both",
        }
    }
}
