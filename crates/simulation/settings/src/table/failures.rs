//! The settings for node failures and checkpoints.

use switchyard_model::SimTime;

use super::setting;
use crate::Defaults::{Command, LinkV1};
use crate::Group::Failures;
use crate::{FrontEnd, Setting, Source, duration, values};

const NO_FAILURES: &str = "no node fails (--failure-rate or --fault-trace)";

pub static FAILURE_RATE: Setting = Setting {
    help: "Node failures per 1,000 node-days, such as 6.5, or llama3 for the rate seen in Llama 3 training (3.79)",
    example: "900",
    defaults: &[(Command, "0")],
    effect: effect!(Conditions, |failure_rate, run| {
        run.reliability.failure_rate = *failure_rate;
        run.reliability.fault_trace.clear();
    }),
    ..setting(Failures, "failure-rate", "RATE", field!(failure_rate, values::failure_rate))
};

pub static FAULT_TRACE: Setting = Setting {
    aliases: &["faults"],
    help: "Replay recorded faults instead of random failures\n\n\
           The file has the columns node, start_day and end_day, and optionally level and class.",
    example: "faults.csv",
    source: Source::Path,
    exceptions: &[(FrontEnd::Page, "it names a file; put the faults in a scenario instead")],
    ..setting(Failures, "fault-trace", "FILE.csv", field!(fault_trace, values::path))
};

pub static CHECKPOINT: Setting = Setting {
    help: "Checkpoint interval (in compute time), such as 1h, or off\n\nA bare number means seconds.",
    example: "10min",
    defaults: &[(Command, "off")],
    effect: effect!(Conditions, |checkpoint, run| run.reliability.checkpoint = *checkpoint),
    ..setting(
        Failures,
        "checkpoint",
        "DURATION",
        field!(checkpoint, values::interval, |interval| values::print_interval(*interval)),
    )
};

pub static CHECKPOINT_WRITE: Setting = Setting {
    help: "Time that a job is blocked while it writes a checkpoint [default: 1min]\n\nA bare number means seconds.",
    example: "90s",
    defaults: &[(Command, "1min"), (LinkV1, "1min")],
    effect: effect!(Conditions, |checkpoint_write, run| run.reliability.checkpoint_write = *checkpoint_write),
    ignored: |run| {
        run.conditions.reliability.checkpoint.is_none().then_some("jobs write no checkpoints (--checkpoint)")
    },
    ..setting(
        Failures,
        "checkpoint-write",
        "DURATION",
        field!(checkpoint_write, duration::parse, |time| duration::print(*time)),
    )
};

pub static RESTART: Setting = Setting {
    help: "Time that an interrupted job holds its nodes before it resumes work\n\n\
           The default is 10min with failures, checkpoints or spares, and otherwise 0. A bare number means seconds.",
    example: "5min",
    defaults: &[(Command, "10min"), (LinkV1, "10min")],
    effect: effect!(Conditions, |restart, run| run.reliability.restart = *restart),
    ignored: |run| {
        let can_preempt =
            run.policy.preempt.is_some() || run.policy.discipline.binds_pods() || run.policy.hooks().schedule;
        (!run.has_failures() && !can_preempt).then_some("no node fails and the policy doesn't preempt")
    },
    ..setting(
        Failures,
        "restart",
        "DURATION",
        field!(restart, duration::parse, |time| duration::print(*time)),
    )
};

pub static REPAIR: Setting = Setting {
    help: "How long a failed node is down: typical, a duration such as 0 or 4h, or median:DURATION\n\n\
           The default, typical, has a median of 20 hours and a long tail; with --fault-trace, it uses the recorded times, \
           and can also be written as recorded. 0 \
           replaces failed nodes immediately, and is the default in a replay of a single job that needs every node. A bare number \
           means seconds.",
    example: "median:1h",
    defaults: &[(Command, "typical")],
    effect: effect!(Conditions, |repair, run| run.reliability.repair = *repair),
    ignored: |run| (!run.has_failures()).then_some(NO_FAILURES),
    ..setting(
        Failures,
        "repair",
        "TIME",
        field!(repair, values::repair, |repair| values::print_repair(*repair)),
    )
};

pub static LEMONS: Setting = Setting {
    help: "Make a fraction of the nodes fail FACTOR times as often, such as 2% or 2%:5 [default factor: 10]",
    example: "0.5:5",
    effect: effect!(Conditions, |lemons, run| {
        run.reliability.lemon_share = lemons.share;
        run.reliability.lemon_factor = lemons.factor.unwrap_or(run.reliability.lemon_factor);
    }),
    ignored: |run| {
        (run.conditions.reliability.failure_rate <= 0.0).then_some("no failure rate is set (--failure-rate)")
    },
    ..setting(Failures, "lemons", "SHARE[:FACTOR]", field!(lemons, values::from_str))
};

pub static SPARES: Setting = Setting {
    help: "Set aside N of the cluster's nodes as hot spares that replace failed nodes",
    example: "1",
    defaults: &[(Command, "0")],
    effect: effect!(Conditions, |spares, run| run.reliability.spares = *spares),
    ..setting(Failures, "spares", "N", field!(spares, values::count))
};

pub static FAILURE_SEED: Setting = Setting {
    help: "Seed for the failures; the seed of a generated workload or repeat is added to it [default: 0]",
    example: "7",
    effect: effect!(Conditions, |failure_seed, run| run.seed = *failure_seed),
    exceptions: &[
        (FrontEnd::WhatIf, "both sides need the same failures"),
        (FrontEnd::Page, "use seed, which also seeds the failures"),
    ],
    ignored: |run| (!run.has_failures() && !run.has_queues()).then_some(NO_FAILURES),
    ..setting(Failures, "failure-seed", "SEED", field!(failure_seed, values::seed))
};

pub static STOP_AFTER: Setting = Setting {
    help: "Stop the run at this simulated time, such as 54d\n\nA bare number means seconds.",
    example: "3h",
    effect: effect!(Conditions, |stop_after, run| run.until = Some(SimTime::ZERO + *stop_after)),
    ..setting(
        Failures,
        "stop-after",
        "DURATION",
        field!(stop_after, duration::parse, |time| duration::print(*time)),
    )
};
