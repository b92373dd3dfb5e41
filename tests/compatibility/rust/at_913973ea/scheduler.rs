//! The public names of `switchyard-scheduler` at commit 913973ea that the earlier lists don't have.

use switchyard_scheduler::*;

use switchyard_scheduler::custom::with_script_notes as _;

types! {
    Cluster: items(add_attained set_saved set_names);
    ClusterView: items(now_minutes nodes_of fits_on start_on preempt suspend wake_in);
    CustomError: fields(printed) items(with_output);
    Discipline: items(saves_in_grace_period);
    JobView: fields(submit_minutes is_running running_minutes attained_minutes attained_gpu_minutes qos
        partition columns) items(unknown_field);
    Policy: items(with_input_table);
    Scheduler: items(suspends);
    Script: items(PREEMPTIVE_EXAMPLES compile_strictly);
    SlurmOptions: fields(bf_preempt);
    StepwiseReplay<'_>: items(takes_turns);
    metrics::CompletionTimes: fields(unfinished mean_secs p95_secs p99_secs) items(of) traits(Copy Debug
        PartialEq);
    queues::QueueScheduler: items(last_steps);
    queues::kueue::JobOptions: fields(holds_quota_while_terminating);
}
