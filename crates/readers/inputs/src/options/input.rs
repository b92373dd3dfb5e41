//! Options that name the input files, and say how to read them.

use std::path::PathBuf;

use switchyard_scheduler::Overrun;
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::{JobOrigin, RunSpec};
use switchyard_workload::Recipe;

use crate::Error;
use crate::options::{FormatArgs, SelectionArgs};
use crate::pod_input::PodArgs;

#[derive(Clone, Debug, Default)]
#[cfg_attr(feature = "clap", derive(clap::Args))]
#[cfg_attr(feature = "clap", command(group = clap::ArgGroup::new("workload").required(true).args(["trace", "generate", "mix", "scenario"])))]
pub struct InputArgs {
    /// Job trace (sacct, SWF, CSV or JSON) or kubectl dump, or `-` for standard input
    ///
    /// Accepts the output of `sacct --parsable2`, the Standard Workload Format, Batsim JSON, a table (CSV, Parquet,
    /// xlsx, JSON records or JSON Lines), and the output of `kubectl get nodes,pods -A -o json`. Files can be compressed
    /// with gzip or zstd. Pods and nodes can be in several files,
    /// such as daily dumps or the openb pod and node lists. The files of --events and --reservations can be listed
    /// here too.
    pub trace: Vec<PathBuf>,

    /// Use a synthetic workload, such as yard:500:1
    ///
    /// SPEC is NAME:JOBS:SEED[:GAP]. NAME is yard or level (the web page's GPU jobs), seed-lab, seed-lab-v01,
    /// k8s-lab, k8s-lab-light, poisson, lublin, lublin-batch, lublin-interactive or lublin-typeless.
    ///
    /// GAP is the mean time between submissions in seconds (default: 90 for seed-lab and seed-lab-v01, 12 for k8s-lab,
    /// 45 for k8s-lab-light). For poisson, give a load instead, as in poisson:1000000:1:95% (default: 75%). The poisson
    /// and lublin generators size their jobs for the cluster's CPUs, or for 4096 and 128 CPUs if no cluster is given.
    #[cfg_attr(feature = "clap", arg(long, value_name = "SPEC", help_heading = "Workload"))]
    #[allow(rustdoc::broken_intra_doc_links, reason = "the comment is also the help text")]
    pub generate: Option<Recipe>,

    /// Use the cluster, jobs and policies of a scenario file, without its interventions
    #[cfg_attr(feature = "clap", arg(long, value_name = "FILE.json", help_heading = "Workload"))]
    pub scenario: Option<PathBuf>,

    /// What to do with a job that exceeds its time limit
    #[cfg_attr(feature = "clap", arg(long, value_enum, default_value = "kill", help_heading = "Workload"))]
    pub overrun: OverrunArg,

    /// Scale job requests by the size of the cluster relative to the one in the trace
    #[cfg_attr(feature = "clap", arg(long, help_heading = "Workload"))]
    pub scale: bool,

    /// Infer the outages and holds that a trace with recorded waits doesn't list
    ///
    /// Outages become maintenance reservations, and each job is held as long as a similar job was. Every policy and
    /// cluster gets the same ones. They are left out if the replay fits the recorded waits better without them. If it
    /// still fits poorly, no policy or change wins. It is on by default with --slurm-conf or --site.
    #[cfg_attr(feature = "clap", arg(long, value_name = "on|off", num_args = 0..=1, require_equals = true, default_missing_value = "on", value_parser = switchyard_settings::values::switch, help_heading = "Workload"))]
    pub calibrate: Option<bool>,

    #[cfg_attr(feature = "clap", command(flatten))]
    pub selection: SelectionArgs,

    #[cfg_attr(feature = "clap", command(flatten))]
    pub pods: PodArgs,

    #[cfg_attr(feature = "clap", command(flatten))]
    pub format: FormatArgs,

    #[cfg_attr(feature = "clap", command(flatten, next_help_heading = "Cluster"))]
    pub slurm: SlurmArgs,

    /// Resize the cluster from the input files to N nodes
    #[cfg_attr(feature = "clap", arg(long, value_name = "N", help_heading = "Cluster"))]
    pub resize: Option<u32>,

    /// Take nodes out of service as recorded in this output of `sacctmgr show event`
    ///
    /// The default is an events.txt next to the file of --slurm-conf.
    #[cfg_attr(feature = "clap", arg(long, value_name = "FILE", conflicts_with_all = ["generate", "mix"], help_heading = "Cluster"))]
    pub events: Option<PathBuf>,

    /// Reserve nodes as recorded in this output of `sacctmgr show reservation`
    ///
    /// The default is a reservations.txt next to the file of --slurm-conf.
    #[cfg_attr(feature = "clap", arg(long, value_name = "FILE", conflicts_with_all = ["generate", "mix"], help_heading = "Cluster"))]
    pub reservations: Option<PathBuf>,

    /// Define the kube-scheduler-own policy with this KubeSchedulerConfiguration (YAML)
    #[cfg_attr(feature = "clap", arg(long, value_name = "FILE", help_heading = "Policy"))]
    pub scheduler_config: Option<PathBuf>,
}

impl InputArgs {
    /// Refuses the options that don't apply to this kind of input.
    pub fn check_options(&self, spec: &RunSpec, has_pods: bool) -> Result<(), Error> {
        let has_jobs = !self.trace.is_empty() || self.generate.is_some() || self.scenario.is_some();
        let selects = self.selection.slice.is_some() || !self.selection.partitions.is_empty();
        let problem = if has_jobs == spec.mix.is_some() {
            "choose exactly one workload: a trace, --generate or --mix"
        } else if spec.mix.is_some() && (selects || self.scale) {
            "a mix is generated to fit the cluster, so it can't be combined with --slice, --partitions or --scale"
        } else if has_pods && self.resize.is_some() {
            "--resize needs a job trace, not pods"
        } else if has_pods && self.scale {
            "--scale can't resize pods; use a cluster that they fit on"
        } else if has_pods && spec.speedup.is_some() {
            "--speedup needs a job trace, not pods"
        } else if !has_pods && (self.pods.demand.is_some() || self.pods.last_days.is_some()) {
            "--demand and --last-days only apply to pods; for jobs, use --load and --slice"
        } else if self.calibrate == Some(true) && !self.keeps_recorded_jobs(spec) {
            "--calibrate needs the whole trace as it was recorded, so it can't be combined with --load, --speedup, --scale or \
             --stop-after; to ask about more demand, compare with --what-if load=1.3"
        } else {
            return Ok(());
        };
        Err(Error::Usage(problem.to_owned()))
    }

    /// Whether a trace with recorded waits is calibrated. Without the cluster's own configuration, a run is an experiment
    /// on the jobs, and has to reproduce published results.
    pub fn calibrates(&self, spec: &RunSpec) -> bool {
        self.calibrate.unwrap_or_else(|| self.has_own_configuration(spec))
    }

    pub const fn has_own_configuration(&self, spec: &RunSpec) -> bool {
        self.slurm.slurm_conf.is_some() || spec.site.is_some()
    }

    /// Whether a replay can be compared with the recorded waits, because it runs the same work to the end.
    pub fn keeps_recorded_jobs(&self, spec: &RunSpec) -> bool {
        let job_changes = self.job_changes(spec);
        job_changes.load.is_none()
            && job_changes.speedup.is_none()
            && !job_changes.scale
            && spec.stop_after.is_none()
    }

    /// The changes to make to the jobs.
    pub fn job_changes(&self, spec: &RunSpec) -> JobChanges {
        JobChanges { scale: self.scale, ..spec.job_changes() }
    }

    pub const fn origin(&self, spec: &RunSpec) -> JobOrigin {
        if spec.mix.is_some() {
            JobOrigin::Mix
        } else if self.generate.is_some() {
            JobOrigin::Recipe
        } else {
            JobOrigin::File
        }
    }
}

/// The configuration of a Slurm cluster.
#[derive(Clone, Debug, Default)]
#[cfg_attr(feature = "clap", derive(clap::Args))]
pub struct SlurmArgs {
    /// Read the cluster and scheduler settings from a slurm.conf
    ///
    /// A gres.conf and a topology.conf or topology.yaml in the same directory are read too.
    #[cfg_attr(feature = "clap", arg(long, value_name = "FILE"))]
    pub slurm_conf: Option<PathBuf>,

    /// Use this topology.conf or topology.yaml instead of the one next to slurm.conf
    #[cfg_attr(feature = "clap", arg(long, value_name = "FILE", requires = "slurm_conf"))]
    pub topology_conf: Option<PathBuf>,

    /// Use this gres.conf instead of the one next to slurm.conf
    #[cfg_attr(feature = "clap", arg(long, value_name = "FILE", requires = "slurm_conf"))]
    pub gres_conf: Option<PathBuf>,
}

impl SlurmArgs {
    /// The paths given in these options.
    pub fn files(&self) -> impl Iterator<Item = &PathBuf> {
        [&self.slurm_conf, &self.topology_conf, &self.gres_conf].into_iter().flatten()
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
pub enum OverrunArg {
    /// Kill the job at its time limit
    #[default]
    Kill,
    /// Let the job finish, and raise its time limit to its runtime
    Extend,
    /// Match pyss: plan with the longer of the runtime and the time limit, kill the job at its limit, and round a runtime of 0 up to 1 s
    Both,
}

impl OverrunArg {
    pub const fn rule(self) -> Overrun {
        match self {
            OverrunArg::Kill => Overrun::Kill,
            OverrunArg::Extend => Overrun::Extend,
            OverrunArg::Both => Overrun::Both,
        }
    }

    pub const fn name(self) -> &'static str {
        match self {
            OverrunArg::Kill => "kill",
            OverrunArg::Extend => "extend",
            OverrunArg::Both => "both",
        }
    }
}
