//! The public names that the stable crates gained in 0.7.0. It added no struct literal or exhaustive enum.

use switchyard_kube::{extended_resources as _, job_pod as _};
use switchyard_scheduler::*;

types! {
    Cluster: items(remember_request);
    PastAttempt<'_>: fields(job queued start end rate) items(pending) traits(Clone Copy Debug);
    Policy: items(decides_like);
    Scheduler: items(state restore replay_usage take_usage);
    SchedulerState: items(is_empty change_since apply)
        traits(Clone Debug Default PartialEq Eq Serialize DeserializeOwned);
    StateChange: traits(Clone Debug PartialEq Eq Serialize DeserializeOwned);
    StepwiseReplay<'_>: items(scheduler_state);
}
