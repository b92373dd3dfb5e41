//! The table of metrics. To add one, add a row.
//!
//! A row has the metric's ID, name, unit and better direction, then the [places](Place) where it appears, its definition, and how
//! to read it from a replay. `[Export 3]` makes it the third exported column. Programs rely on that order, so a new metric
//! takes the next free position in each place.
//!
//! Add any data that a new metric needs to `crates/analysis/engine/src/trial/mod.rs`, and read it from a live cluster in
//! `crates/analysis/engine/src/metric/live.rs`. To make it the subject of a What if question, name it in
//! `crates/analysis/engine/src/what_if/conclusion.rs`. The statistics of `--metrics` are in
//! `crates/scheduling/scheduler/src/metrics/definition.rs` instead. Then regenerate the manual's tables.

use serde::{Deserialize, Serialize};
use switchyard_scheduler::metrics::Better::{self, Higher, Lower};

use super::MetricUnit::{self, Counted, Ratio, Seconds, Share};
use super::Place;
use crate::trial::Trial;

macro_rules! metrics {
    ($($variant:ident: $id:literal, $name:literal, $unit:expr, $better:expr, [$($place:ident $position:literal),*],
        $definition:literal, $read:expr;)*) => {
        /// A result with one fixed definition. In JSON, it is written as its [ID](Self::id).
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum Metric {
            $(#[doc = $definition] #[serde(rename = $id)] $variant,)*
        }

        impl Metric {
            /// All metrics, in the order in which reports list them.
            pub const ALL: &[Metric] = &[$(Metric::$variant),*];

            /// The metric's key in JSON and CSV.
            pub const fn id(self) -> &'static str {
                match self { $(Metric::$variant => $id,)* }
            }

            /// The metric's name within a sentence.
            pub const fn name(self) -> &'static str {
                match self { $(Metric::$variant => $name,)* }
            }

            pub const fn unit(self) -> MetricUnit {
                match self { $(Metric::$variant => $unit,)* }
            }

            pub const fn better(self) -> Better {
                match self { $(Metric::$variant => $better,)* }
            }

            /// Where it appears, with its position in each place.
            pub(super) const fn places(self) -> &'static [(Place, usize)] {
                match self { $(Metric::$variant => &[$((Place::$place, $position)),*],)* }
            }

            /// The metric's definition, in one or two sentences.
            pub const fn definition(self) -> &'static str {
                match self { $(Metric::$variant => $definition,)* }
            }

            /// Its value in a replay, or `None` if it doesn't apply to that replay.
            pub fn of(self, trial: &Trial) -> Option<f64> {
                let read: fn(&Trial) -> Option<f64> = match self { $(Metric::$variant => $read,)* };
                read(trial)
            }
        }
    };
}

/// For metrics that only a [live cluster](super::live) has.
const fn only_live(_: &Trial) -> Option<f64> {
    None
}

metrics! {
    MeanWait: "mean_pending_s", "mean wait", Seconds, Lower, [Export 5, WhatIf 3],
        "The mean of the total time that a job is pending, before its first start and after each interruption. A job that is pending when the run is stopped counts with its time so far.",
        |trial| Some(trial.pending()?.mean_wait_secs);
    MeanToLastStart: "mean_to_last_start_s", "mean time to the last start", Seconds, Lower, [Export 1, Sweep 5],
        "The mean time from a job's submission to its last start, for the jobs that started.",
        |trial| Some(trial.started()?.mean_wait_secs);
    MedianWait: "median_pending_s", "median wait", Seconds, Lower, [Export 6],
        "The median of the total time that a job is pending.",
        |trial| Some(trial.pending()?.median_wait_secs);
    MedianToLastStart: "median_to_last_start_s", "median time to the last start", Seconds, Lower, [Export 2],
        "The median time from a job's submission to its last start.",
        |trial| Some(trial.started()?.median_wait_secs);
    P95Wait: "p95_pending_s", "95th percentile wait", Seconds, Lower, [Export 7, WhatIf 4],
        "For 95% of the jobs, the total time pending is this long or less.",
        |trial| Some(trial.pending()?.p95_wait_secs);
    P95ToLastStart: "p95_to_last_start_s", "95th percentile time to the last start", Seconds, Lower, [Export 3],
        "For 95% of the jobs that started, the time from submission to the last start is this long or less.",
        |trial| Some(trial.started()?.p95_wait_secs);
    MaxWait: "max_pending_s", "maximum wait", Seconds, Lower, [Export 8, WhatIf 5],
        "The longest total time that a job is pending.",
        |trial| Some(trial.pending()?.max_wait_secs);
    MaxToLastStart: "max_to_last_start_s", "maximum time to the last start", Seconds, Lower, [Export 4],
        "The longest time from a job's submission to its last start.",
        |trial| Some(trial.started()?.max_wait_secs);
    MeanWaitPerStart: "mean_wait_per_start_s", "mean wait per start", Seconds, Lower, [],
        "The mean time pending before a start, over all starts so far. A requeued job counts once for each start, but one that a custom scheduler preempts counts once, with all of its time pending. The page shows it.",
        only_live;
    MeanTimeToStart: "mean_to_start_s", "mean time to start", Seconds, Lower, [],
        "The mean time from a job's submission to its latest start, to its end if it never started, or until now if it is pending. Labs show it.",
        only_live;
    PendingJobs: "pending_jobs", "pending jobs", Counted("jobs"), Lower, [],
        "Jobs that are waiting to start. This includes those that the control plane hasn't accepted yet.",
        only_live;
    Working: "working_share", "live utilization", Share, Higher, [],
        "The share of all GPUs that are doing useful work, or of CPUs on a cluster without GPUs. Any that are held by stuck or restarting jobs don't count.",
        only_live;
    MeanCompletion: "mean_completion_s", "mean completion time", Seconds, Lower, [Export 16, ReplayTable 4, Comparison 8, Sweep 1, MuchWorse 1],
        "The mean time from a job's submission to the end of its last attempt (JCT), for the jobs that finished.",
        |trial| Some(trial.completion?.mean_secs);
    P95Completion: "p95_completion_s", "95th percentile completion time", Seconds, Lower, [Export 17, ReplayTable 5, Comparison 9, Sweep 2, MuchWorse 2],
        "For 95% of the jobs that finished, the time from submission to the last end is this long or less.",
        |trial| Some(trial.completion?.p95_secs);
    P99Completion: "p99_completion_s", "99th percentile completion time", Seconds, Lower, [Export 18, ReplayTable 6, Comparison 10, Sweep 3],
        "For 99% of the jobs that finished, the time from submission to the last end is this long or less.",
        |trial| Some(trial.completion?.p99_secs);
    MeanResponse: "mean_response_s", "mean response time", Seconds, Lower, [Export 19, ReplayTable 7, Comparison 11, Sweep 4],
        "The mean time from a job's submission to its first start, for the jobs that started.",
        |trial| trial.mean_response_secs;
    Slowdown: "slowdown_all_attempts", "bounded slowdown", Ratio, Lower, [Export 10],
        "The mean of a job's time from submission to end, divided by the total runtime of all its attempts or by the slowdown threshold, whichever is longer.",
        |trial| Some(trial.summary.mean_bounded_slowdown).filter(|slowdown| *slowdown > 0.0);
    LastAttemptSlowdown: "slowdown_last_attempt", "bounded slowdown of the last attempt", Ratio, Lower, [Export 9, Sweep 6],
        "The mean of a finished job's time from submission to end, divided by the runtime of its last attempt or by the slowdown threshold, whichever is longer.",
        |trial| Some(trial.last_attempts.mean_bounded_slowdown).filter(|slowdown| *slowdown > 0.0);
    Utilization: "allocated_share", "utilization", Share, Higher, [WhatIf 8],
        "GPU utilization, or CPU utilization on a cluster without GPUs. It includes work that was later lost.",
        |trial| Some(trial.utilization);
    CpuUtilization: "cpu_allocated_share", "CPU utilization", Share, Higher, [Export 11],
        "The share of CPU time that is allocated to jobs, from the first submission to the last end. It includes work that was later lost.",
        |trial| Some(trial.allocated.cpus);
    GpuUtilization: "gpu_allocated_share", "GPU utilization", Share, Higher, [Export 12],
        "The share of GPU time that is allocated to jobs, from the first submission to the last end. It includes work that was later lost.",
        |trial| trial.allocated.gpus;
    EffectiveCpuUtilization: "cpu_effective_share", "effective CPU utilization", Share, Higher, [Export 13, ReplayTable 1, Comparison 1, Sweep 7],
        "CPU utilization without the attempts that were preempted or lost a node, even if they had written checkpoints.",
        |trial| Some(trial.effective.cpus);
    EffectiveGpuUtilization: "gpu_effective_share", "effective GPU utilization", Share, Higher, [Export 14, ReplayTable 2, Comparison 2, Sweep 8],
        "GPU utilization without the attempts that were preempted or lost a node, even if they had written checkpoints.",
        |trial| trial.effective.gpus;
    Fragmentation: "gpu_fragmented_share", "fragmentation", Share, Lower, [Export 15, ReplayTable 3, Comparison 3],
        "The share of all GPUs that are free on partly used nodes, where no whole-node job can use them.",
        |trial| trial.fragmentation;
    FragmentationA: "fragmentation_a", "fragmentation A", Share, Lower, [Comparison 12],
        "The share of free GPU time on nodes with too few free GPUs for any pending pod.",
        |trial| Some(trial.packing?.fragmentation_a);
    FragmentationB: "fragmentation_b", "fragmentation B", Share, Lower, [Comparison 13],
        "The share of free GPU time on nodes with too few free GPUs for the workload's largest pod.",
        |trial| Some(trial.packing?.fragmentation_b);
    NodeFragmentation: "fragmentation_c_node", "fragmentation C of nodes", Share, Lower, [Comparison 14],
        "The share of free GPU time on nodes with at least one GPU in use.",
        |trial| Some(trial.packing?.fragmentation_c[0]);
    RackFragmentation: "fragmentation_c_rack", "fragmentation C of racks", Share, Lower, [Comparison 15],
        "The share of free GPU time in racks with at least one GPU in use.",
        |trial| Some(trial.packing?.fragmentation_c[1]);
    SwitchFragmentation: "fragmentation_c_switch", "fragmentation C of switches", Share, Lower, [Comparison 16],
        "The share of free GPU time under switches with at least one GPU in use.",
        |trial| Some(trial.packing?.fragmentation_c[2]);
    Starvation: "starvation", "starvation", Ratio, Lower, [Comparison 17],
        "The mean wait of jobs that need at least as many GPUs as the largest node has, divided by that of single-GPU jobs. It is missing if those wait less than 30 s.",
        |trial| trial.packing?.starvation;
    // Neither direction is better, so comparisons ignore `Lower`.
    SizeWaitCorrelation: "size_wait_rho", "correlation of size with wait", Ratio, Lower, [Comparison 18],
        "Spearman's rank correlation between a job's GPUs and its wait. Neither direction is better in itself.",
        |trial| trial.packing?.size_wait_rho;
    Makespan: "makespan_s", "makespan", Seconds, Lower, [MuchWorse 3],
        "The time from the first submission to the last end.",
        |trial| Some(trial.summary.makespan_secs);
    Stranded: "stranded_gang_gpu_h", "stranded", Counted("GPU-h"), Lower, [],
        "GPU-hours held by pods before the last pod of their job was bound.",
        |trial| Some(trial.pod_hours.stranded);
    Interrupted: "interrupted_gpu_h", "interrupted work", Counted("GPU-h"), Lower, [],
        "GPU-hours that attempts had used when they were preempted or lost a node, including work that checkpoints saved.",
        |trial| Some(trial.pod_hours.lost);
    Ettr: "ettr", "ETTR", Share, Higher, [],
        "Productive time divided by running time, which includes checkpoint writes, restarts and lost work. Time pending doesn't count.",
        |trial| trial.goodput.as_ref()?.ettr;
    Goodput: "goodput", "goodput", Share, Higher, [],
        "Useful work as a share of the cluster's capacity.",
        |trial| Some(trial.goodput.as_ref()?.goodput);
    Interruptions: "interruptions", "interruptions", Counted("attempts"), Lower, [],
        "The number of attempts that a failure ended.",
        |trial| Some(trial.goodput.as_ref()?.interruptions() as f64);
    LostWork: "lost_gpu_hours", "lost work", Counted("GPU-h"), Lower, [],
        "Work that had not been checkpointed when its attempt was interrupted.",
        |trial| Some(trial.goodput.as_ref()?.time().lost.as_hours_f64());
    Wasted: "wasted_gpu_h", "wasted GPU-hours", Counted("GPU-h"), Lower, [WhatIf 6],
        "GPU-hours spent on work that was lost, on restarts, and on writing checkpoints.",
        |trial| Some(trial.goodput.as_ref()?.time().overhead().as_hours_f64());
    Restarts: "restart_gpu_h", "restarts", Counted("GPU-h"), Lower, [],
        "GPU-hours that interrupted jobs hold before they resume work.",
        |trial| Some(trial.goodput.as_ref()?.time().restarting.as_hours_f64());
    CheckpointWrites: "checkpoint_write_gpu_h", "checkpoint writes", Counted("GPU-h"), Lower, [],
        "GPU-hours that jobs hold while they write checkpoints.",
        |trial| Some(trial.goodput.as_ref()?.time().writing.as_hours_f64());
    DownTime: "down_gpu_h", "down time", Counted("GPU-h"), Lower, [],
        "GPU-hours on nodes that are under repair or held as spares.",
        |trial| Some(trial.down_hours);
    Down: "down_share", "share of capacity out of service", Share, Lower, [WhatIf 7],
        "The share of the cluster's capacity that is under repair or held as spares.",
        |trial| Some(trial.down_share);
    PlacementSlowdown: "placement_slowdown", "placement slowdown", Ratio, Lower, [],
        "The actual runtime divided by the runtime with the best placement, no competing jobs and no faults.",
        |trial| trial.goodput.as_ref().and_then(|run| run.energy_kwh.and(run.time().slowdown_factor()));
    Energy: "energy_kwh_estimate", "estimated energy", Counted("kWh"), Lower, [],
        "An estimate from the hardware's idle and peak power draw, excluding networking and cooling.",
        |trial| trial.goodput.as_ref()?.energy_kwh;
    Served: "served_share", "demand served", Share, Higher, [Services 1, Comparison 4, WhatIf 1],
        "The share of the services' demand for which a model replica was ready. Each service is weighted by its GPUs.",
        |trial| Metric::Served.of_serving(trial.serving.as_ref()?);
    MinutesShort: "short_min", "time short", Counted("min"), Lower, [Services 2, Comparison 5],
        "The minutes in which at least one service had fewer model replicas ready than it needed.",
        |trial| Metric::MinutesShort.of_serving(trial.serving.as_ref()?);
    ServingTime: "serving_gpu_h", "serving requests", Counted("GPU-h"), Lower, [Services 3],
        "GPU-hours held by model replicas that are ready, whether or not they are needed.",
        |trial| Metric::ServingTime.of_serving(trial.serving.as_ref()?);
    LoadingTime: "loading_gpu_h", "loading the model", Counted("GPU-h"), Lower, [Services 4],
        "GPU-hours held by model replicas that are loading the model.",
        |trial| Metric::LoadingTime.of_serving(trial.serving.as_ref()?);
    GainedByTraining: "training_gained_gpu_h", "gained by training", Counted("GPU-h"), Higher, [Services 5, Comparison 6],
        "GPU-hours that training held beyond what a fixed split would leave it, where each service always keeps its maximum.",
        |trial| Metric::GainedByTraining.of_serving(trial.serving.as_ref()?);
    LostByTraining: "training_evicted_gpu_h", "lost by training", Counted("GPU-h"), Lower, [Services 6, Comparison 7],
        "Work that training jobs had not saved when they were evicted for a model replica.",
        |trial| Metric::LostByTraining.of_serving(trial.serving.as_ref()?);
    ServiceEvictions: "service_evictions", "evictions for services", Counted("attempts"), Lower, [Services 7],
        "The number of times that a training job was evicted for a model replica.",
        |trial| Metric::ServiceEvictions.of_serving(trial.serving.as_ref()?);
    TrainingTime: "training_time_s", "training time", Seconds, Lower, [WhatIf 2],
        "The time from submitting the training run until it ends.",
        |trial| Some(trial.training?.secs);
    TrainingEfficiency: "training_efficiency", "training efficiency", Share, Higher, [],
        "The training run's length without any overhead, divided by its actual length. Unlike ETTR, it counts time pending.",
        |trial| trial.training.map(|run| if run.is_finished { run.useful / run.secs } else { 0.0 });
    TrainingCompute: "training_compute_s", "training run's useful work", Seconds, Lower, [],
        "The training run's length at full speed, without any overhead.",
        |trial| Some(trial.training?.useful);
    TrainingSlowdown: "training_slowdown_s", "training run's slowdown", Seconds, Lower, [],
        "The time that the training run's placement and neighbors add to the work that it keeps.",
        |trial| Some(trial.training?.slowdown);
    TrainingWrites: "training_checkpoint_write_s", "training run's checkpoint writes", Seconds, Lower, [],
        "The time that the training run spends writing checkpoints.",
        |trial| Some(trial.training?.writing);
    TrainingLost: "training_lost_s", "training run's lost work", Seconds, Lower, [],
        "The time that the training run spends on work that an interruption then loses.",
        |trial| Some(trial.training?.lost);
    TrainingRestarts: "training_restart_s", "training run's restarts", Seconds, Lower, [],
        "The time that the training run holds its nodes before it resumes work.",
        |trial| Some(trial.training?.restarting);
    TrainingPending: "training_pending_s", "training run's time pending", Seconds, Lower, [],
        "The time that the training run waits for nodes, before its first start and after each interruption.",
        |trial| Some(trial.training?.pending);
}
