//! What Slurm's reasons mean, apart from the limits that `limit_reasons.rs` decodes from their names.
//!
//! Most codes are listed in <https://slurm.schedmd.com/job_reason_codes.html> or in Slurm's `job_state_reason.c`. The phrases
//! are descriptions that Slurm prints in place of a code.

use super::reason_codes::ReasonKind::{self, Access, Hold, Invalid, Other, Partition};

/// A reason's spellings, its kind, its meaning as a clause, and the next step, in which `JOB` stands for the job's ID.
/// The step of a hold leaves out how to release it, which follows from [`RELEASED_BY_OWNER`].
pub(super) type Entry = (&'static [&'static str], ReasonKind, &'static str, &'static str);

/// The holds that Slurm lets a job's owner release, by their first spelling. All others need an operator.
pub(super) const RELEASED_BY_OWNER: [&str; 5] = [
    "JobHeldUser",
    "launch failed requeued held",
    "user env retrieval failed",
    "job requeued in held state",
    "ReservationDeleted",
];

pub(super) const REASONS: &[Entry] = &[
    (
        &["Priority"],
        Partition,
        "other jobs are ahead of it",
        "To see the factors of its priority, run `sprio -j JOB`.",
    ),
    (
        &["Resources"],
        Partition,
        "it is waiting for nodes to become free",
        "`squeue --start -j JOB` shows when Slurm expects it to start.",
    ),
    (
        &[
            "No suitable topology unit found",
            "Insufficient resources in topology unit",
            "Weight-based selection could not satisfy request within topology unit",
            "Exceeded maximum node limit during topology allocation",
            "No available nodes in topology",
        ],
        Partition,
        "it is waiting for enough free nodes that are close together in the network",
        "Wait for other jobs to end, or resubmit with fewer nodes or a smaller --segment.",
    ),
    (
        &["Required nodes do not fit topology", "Required nodes lack available resources"],
        Partition,
        "the nodes that it requested by name are busy or don't fit the network's topology",
        "Wait for those nodes, or resubmit without --nodelist.",
    ),
    (
        &["Dependency"],
        Other,
        "it is waiting for another job",
        "If it doesn't need that job, run `scontrol update job=JOB Dependency=`.",
    ),
    (
        &["DependencyNeverSatisfied"],
        Invalid,
        "a job that it depends on didn't end in the required way",
        "Remove the dependency with `scontrol update job=JOB Dependency=`, or cancel the job with `scancel JOB`.",
    ),
    (
        &["BeginTime"],
        Other,
        "its earliest start time, which --begin or a requeue sets, hasn't come yet",
        "Wait, or remove the delay with `scontrol update job=JOB StartTime=now`.",
    ),
    (
        &["JobArrayTaskLimit"],
        Other,
        "its array is already running as many tasks as its % limit allows",
        "Wait for a task to end, or raise the array's ArrayTaskThrottle with `scontrol update`.",
    ),
    (&["JobHeldUser"], Hold, "its user or an account coordinator has put it on hold", ""),
    (&["JobHeldAdmin"], Hold, "an operator or Slurm itself has put it on hold", "Ask an operator why."),
    (
        &["JobHoldMaxRequeue", "launch failure limit exceeded requeued held"],
        Hold,
        "it was requeued too many times and is now held",
        "Ask an operator to check the slurmd log for why it keeps failing.",
    ),
    (
        &["launch failed requeued held"],
        Hold,
        "it failed to launch on a node, and was requeued and held",
        "Ask an operator to check that node's prolog and slurmd log.",
    ),
    (
        &["user env retrieval failed"],
        Hold,
        "the user's login environment couldn't be loaded on the node, and the job was requeued and held",
        "Check for slow or failing shell startup files, or resubmit without --export and --get-user-env.",
    ),
    (
        &["job requeued in held state", "job requeued in special exit state"],
        Hold,
        "it was requeued and held, by `scontrol requeuehold` or because of its exit code",
        "Check the output of its last run.",
    ),
    (
        &["License request"],
        Hold,
        "it is held because the licenses that it requested are no longer valid",
        "Check `scontrol show licenses`, and correct the request with `scontrol update job=JOB Licenses=NAME`.",
    ),
    (
        &["ReservationDeleted"],
        Invalid,
        "the reservation that it requested no longer exists",
        "Remove the reservation with `scontrol update job=JOB Reservation=`, and then run `scontrol release JOB`.",
    ),
    (
        &["ReservationInvalid"],
        Invalid,
        "it can't use the reservation that it requested",
        "Choose another with `scontrol update job=JOB Reservation=NAME`, or resubmit without --reservation.",
    ),
    (
        &["Reservation"],
        Other,
        "it is waiting for its reservation to become available",
        "Wait for the reservation, or resubmit without --reservation.",
    ),
    (
        &["ReqNodeNotAvail"],
        Partition,
        "a node that it needs is down, drained, reserved or busy",
        "Ask an operator when the nodes will be available, or remove any --nodelist or --constraint that ties the \
         job to them.",
    ),
    (
        &["ReqNodeNotAvail, Reserved for maintenance"],
        Partition,
        "it can't finish before a maintenance reservation takes its nodes",
        "Wait until the maintenance is over, or lower the time limit so that the job ends before it begins.",
    ),
    (
        &["ReqNodeNotAvail, May be reserved for other job"],
        Partition,
        "the nodes that it needs are busy or reserved for another job",
        "`squeue --start -j JOB` shows when Slurm expects it to start.",
    ),
    (
        &["Nodes required for job are DOWN"],
        Partition,
        "the nodes that could run it are out of service or reserved for a higher-priority partition",
        "An operator has to repair and resume any that are out of service. Reserved ones free up in time.",
    ),
    (
        &["NodeDown"],
        Partition,
        "a node that it needs is down",
        "Ask an operator to repair the node, or resubmit with --exclude to avoid it.",
    ),
    (
        &["FrontEndDown"],
        Other,
        "no front-end node is available to run its script",
        "Ask an operator to bring a front-end node back.",
    ),
    (
        &["BadConstraints"],
        Invalid,
        "no set of nodes can satisfy its request",
        "Compare its features, CPUs, memory and GPUs with the nodes of its partition, and resubmit it.",
    ),
    (
        &["Constraints"],
        Partition,
        "its constraints can't be met at the moment",
        "Wait for matching nodes, or resubmit with a looser --constraint.",
    ),
    (
        &["Licenses"],
        Other,
        "it is waiting for a license",
        "Wait for the jobs that hold the license to end, or request fewer licenses.",
    ),
    (
        &["AccountNotAllowed", "Job's account not permitted", "Job's account not known"],
        Access,
        "its partition doesn't accept its account",
        "Choose another account or partition with `scontrol update job=JOB Account=NAME` or `Partition=NAME`.",
    ),
    (
        &["QOSNotAllowed", "Job's QOS not permitted", "Job's QOS not known"],
        Access,
        "its partition or association doesn't allow its QOS",
        "Choose another QOS or partition with `scontrol update job=JOB QOS=NAME` or `Partition=NAME`.",
    ),
    (
        &["uid not in group permitted"],
        Access,
        "its user isn't in any of its partition's AllowGroups",
        "Choose another partition with `scontrol update job=JOB Partition=NAME`, or ask an operator for access.",
    ),
    (
        &["InvalidAccount"],
        Invalid,
        "its account doesn't exist or doesn't include its user",
        "Choose another with `scontrol update job=JOB Account=NAME`, or ask an operator to check the accounting \
         setup.",
    ),
    (
        &["InvalidQOS"],
        Invalid,
        "its QOS doesn't exist or isn't open to its user",
        "Choose another with `scontrol update job=JOB QOS=NAME`.",
    ),
    (
        &["PartitionTimeLimit"],
        Partition,
        "the job's time limit is longer than its partition allows",
        "It needs a time limit within the partition's MaxTime, or another partition.",
    ),
    (
        &["PartitionNodeLimit"],
        Partition,
        "the job requests more or fewer nodes than its partition allows or has in service",
        "It needs another node count or partition, unless an operator can return nodes to service.",
    ),
    (
        &["PartitionDown"],
        Partition,
        "the job's partition is down",
        "Ask an operator when the partition will be up, or use another one.",
    ),
    (
        &["PartitionInactive"],
        Partition,
        "the job's partition is inactive",
        "Ask an operator when the partition will be up, or use another one.",
    ),
    (
        &["PartitionConfig"],
        Partition,
        "the job requests something that its partition doesn't have or allow",
        "Resubmit it with a request that fits the partition's nodes and limits, or use another partition.",
    ),
    (
        &["MaxMemPerLimit"],
        Partition,
        "the job requests more memory than its partition allows",
        "Resubmit it with a lower --mem or --mem-per-cpu, or use another partition.",
    ),
    (
        &["AccountingPolicy"],
        Other,
        "a limit of its account or QOS blocks it",
        "Wait for other jobs under that limit to end, or ask an operator to raise it.",
    ),
    (
        &["AssociationJobLimit"],
        Other,
        "its account or user has reached its job limit",
        "Wait for other jobs under that limit to end, or ask an operator to raise it.",
    ),
    (
        &["AssociationResourceLimit"],
        Other,
        "its account or user has reached a limit on resources",
        "Wait for other jobs under that limit to end, or ask an operator to raise it.",
    ),
    (
        &["AssociationTimeLimit"],
        Other,
        "its account or user has reached a limit on time",
        "Ask an operator to raise the limit, or use another account.",
    ),
    (
        &["QOSJobLimit"],
        Other,
        "its QOS has reached its job limit",
        "Wait for other jobs under that limit to end, or ask an operator to raise it.",
    ),
    (
        &["QOSResourceLimit"],
        Other,
        "its QOS has reached a limit on resources",
        "Wait for other jobs under that limit to end, or ask an operator to raise it.",
    ),
    (
        &["QOSTimeLimit"],
        Other,
        "its QOS has reached a limit on time",
        "Ask an operator to raise the limit, or use another QOS.",
    ),
    (
        &["QOSUsageThreshold"],
        Other,
        "its account's fair share is below the UsageThreshold of its QOS",
        "Wait for past usage to decay, which `sshare` shows, or use another QOS.",
    ),
    (
        &["BurstBufferResources"],
        Other,
        "the burst buffer doesn't have enough free space",
        "Wait, or request less. `scontrol show burst` shows what is in use.",
    ),
    (
        &["BurstBufferStageIn"],
        Other,
        "its files are being copied to the burst buffer",
        "Wait for the copy to finish. `scontrol show burst` shows its state.",
    ),
    (
        &[
            "BurstBufferOperation",
            "burst_buffer/",
            "Burst buffer stage-in timeout",
            "burst buffer stage_in error",
        ],
        Other,
        "a burst buffer operation failed",
        "Check the script's burst buffer directives and paths, and resubmit it.",
    ),
    (
        &["Cleaning"],
        Other,
        "it was requeued, and its last run is still being cleaned up",
        "Wait. If this lasts more than a few minutes, ask an operator to check the epilog.",
    ),
    (
        &["Prolog"],
        Other,
        "its prolog is still running",
        "Wait. If this lasts more than a few minutes, ask an operator to check the prolog.",
    ),
    (
        &["SchedDefer"],
        Other,
        "it asked to start at once, but the cluster defers scheduling (SchedulerParameters=defer)",
        "Wait for the next scheduling pass, or resubmit without --immediate.",
    ),
    (
        &["WaitingForScheduling"],
        Other,
        "the scheduler hasn't examined it yet",
        "Check again after the next scheduling pass.",
    ),
    (
        &["FedJobLock"],
        Other,
        "the federated clusters are deciding which one will run it",
        "Wait. If this lasts, check the clusters with `scontrol show federation`.",
    ),
    (
        &["PowerNotAvail", "PowerReserved"],
        Other,
        "the cluster's power budget has no room for it",
        "Wait for other jobs to end, or ask an operator about the power cap.",
    ),
    (
        &["MaxPoweredUpNodes"],
        Other,
        "it would power up more nodes than the cluster allows",
        "Wait for other jobs to end, or request fewer nodes.",
    ),
    (
        &["MpiPortsBusy"],
        Other,
        "the ports that it needs for MPI are in use",
        "Wait for other jobs to end, or ask an operator for a wider range in MpiParams.",
    ),
    (
        &["NvidiaImexChannels"],
        Other,
        "no NVIDIA IMEX channel is free",
        "Wait for other jobs to end, or ask an operator for more channels.",
    ),
    (
        &["DeadLine"],
        Other,
        "it can't finish by its --deadline",
        "Resubmit it with a later deadline or a shorter time limit.",
    ),
    (
        &["InactiveLimit"],
        Other,
        "its srun or salloc didn't respond for longer than InactiveLimit",
        "Resubmit it with sbatch, which doesn't need an open session.",
    ),
    (
        &["JobLaunchFailure"],
        Other,
        "it couldn't be launched",
        "Check that its program, working directory and output directory exist on the nodes, and resubmit it.",
    ),
    (
        &["NonZeroExitCode"],
        Other,
        "its script exited with an error",
        "Look for the error in its output file.",
    ),
    (
        &["RaisedSignal"],
        Other,
        "a signal ended it",
        "Look for the error in its output file. If there is no such file, check that its directory is writable.",
    ),
    (
        &["OutOfMemory"],
        Other,
        "it ran out of memory",
        "Resubmit it with a higher --mem. `sacct -j JOB -o MaxRSS` shows how much it used.",
    ),
    (
        &["TimeLimit"],
        Other,
        "it reached its time limit",
        "Resubmit it with a longer --time, or have it save checkpoints.",
    ),
    (
        &["SystemFailure"],
        Other,
        "Slurm, a file system or the network failed",
        "Ask an operator to check the slurmctld log, and resubmit the job.",
    ),
];
