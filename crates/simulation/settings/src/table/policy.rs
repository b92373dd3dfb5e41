//! The settings that choose a scheduling policy and modify it.

use switchyard_scheduler::{Discipline, NamedPolicy, Order, PlacementRule, Script};

use super::setting;
use crate::Group::Policy;
use crate::policy::part_name;
use crate::{Effect, PolicyStep, Setting, Source, Usage, values};

/// The policy of a run that neither a setting nor a file gives one. It isn't among the row's defaults, which would override files.
pub const DEFAULT_POLICY: &str = "easy-machine";
const PREEMPTION_TYPES: [&str; 4] = ["qos", "partition", "none", "never"];

pub static POLICY: Setting = Setting {
    help: "Scheduling policy (see `switchyard policies`)\n\n\
           Append +KEY=VALUE to modify it, as in easy+order=shortest, slurm+bf_window=2880 or easy+limits=exact. The name \
           slurm-conf refers to the settings in --slurm-conf. Without that file or a scenario, the default is easy-machine, or \
           a Kubernetes dump's own scheduler.",
    choices: || NamedPolicy::all().map(|entry| entry.name).collect(),
    example: "easy+order=shortest",
    ..setting(Policy, "policy", "NAME", field!(policy, values::from_str))
};

pub static ORDER: Setting = Setting {
    help: "Override the policy's queue order",
    choices: || Order::NAMES.into_iter().chain(["multifactor"]).collect(),
    example: "shortest",
    effect: Effect::Policy(PolicyStep::Part),
    ignored: |run| run.policy.hooks().priority.then_some("the script's priority function orders the queue"),
    ..setting(Policy, "order", "NAME", field!(order, |name| part_name("order", name)))
};

pub static DISCIPLINE: Setting = Setting {
    help: "Override the policy's backfill rule",
    choices: || Discipline::NAMES.to_vec(),
    example: "strict",
    effect: Effect::Policy(PolicyStep::Part),
    ignored: with_schedule,
    ..setting(Policy, "discipline", "NAME", field!(discipline, |name| part_name("discipline", name)))
};

pub static PLACEMENT: Setting = Setting {
    help: "Override how the policy selects nodes",
    choices: || PlacementRule::all().map(PlacementRule::name).collect(),
    example: "best-fit",
    effect: Effect::Policy(PolicyStep::Part),
    ignored: |run| {
        run.policy.hooks().node_score.then_some("the script's node_score function places the jobs")
    },
    ..setting(Policy, "placement", "NAME", field!(placement, |name| part_name("placement", name)))
};

pub static BACKFILL: Setting = Setting {
    help: "Turn the policy's backfill on or off",
    example: "off",
    effect: Effect::Policy(PolicyStep::Backfill),
    ignored: with_schedule,
    ..setting(Policy, "backfill", "on|off", field!(backfill, values::switch, |on| values::print_switch(*on)))
};

pub static SCRIPT: Setting = Setting {
    help: "Schedule with your own Rhai script\n\n\
           fn priority(job) orders the queue, highest first, and fn node_score(job, node) places jobs. Both keep the policy's \
           backfill rule. fn schedule(cluster) replaces that rule, and starts jobs itself.",
    example: "fn priority(job) { -job.limit_minutes }",
    source: Source::Contents,
    ..setting(Policy, "script", "FILE", field!(script, compile, |script| script.text().to_owned()))
};

pub static PREEMPT: Setting = Setting {
    help: "Preemption type: qos, partition (by priority tier) or none (requires the slurm discipline)\n\n\
           Without --site, a QOS can preempt any QOS with a lower priority. For kube-scheduler, never turns preemption off.",
    example: "qos",
    effect: Effect::Policy(PolicyStep::Preemption),
    ..setting(Policy, "preempt", "TYPE", field!(preempt, preemption_type))
};

pub static PARAM: Setting = Setting {
    help: "Set a policy parameter by its slurm.conf name (can be repeated)\n\n\
           SchedulerParameters options such as bf_window=2880 need the slurm discipline. Priority options such as \
           PriorityWeightAge=1000 need the multifactor order. Preemption options such as PreemptMode=CANCEL or GraceTime=300 \
           need --preempt. kube-scheduler takes gangs=wait, preempt=never, queue=1.32, speed=N and attempt=MS. \
           rr takes quantum=2s, and priority takes first=highest and preemptive=yes.",
    example: "bf_max_job_test=1",
    effect: Effect::Policy(PolicyStep::Parameter),
    separator: Some('+'),
    ..setting(
        Policy,
        "param",
        "KEY=VALUE",
        field!(params, values::parameters, |all| values::joined(all, "+", |(key, value)| format!(
            "{key}={value}"
        ))),
    )
};

pub static WEIGHT_AGE: Setting = Setting {
    help: "Weight of a job's age in multifactor priority (PriorityWeightAge)",
    example: "7",
    effect: Effect::Policy(PolicyStep::Weight),
    ignored: without_multifactor,
    ..setting(Policy, "weight-age", "N", field!(weight_age, weight))
};

pub static WEIGHT_FAIRSHARE: Setting = Setting {
    help: "Weight of fair share in multifactor priority (PriorityWeightFairshare)",
    example: "7",
    effect: Effect::Policy(PolicyStep::Weight),
    ignored: without_multifactor,
    ..setting(Policy, "weight-fairshare", "N", field!(weight_fairshare, weight))
};

pub static WEIGHT_SIZE: Setting = Setting {
    help: "Weight of a job's size in multifactor priority (PriorityWeightJobSize)",
    example: "900000",
    effect: Effect::Policy(PolicyStep::Weight),
    ignored: without_multifactor,
    ..setting(Policy, "weight-size", "N", field!(weight_size, weight))
};

fn compile(text: &str) -> Result<Script, String> {
    Script::compile(text).map_err(|error| error.to_string())
}

fn with_schedule(run: &Usage<'_>) -> Option<&'static str> {
    run.policy.hooks().schedule.then_some("the script's schedule function decides which jobs start")
}

fn preemption_type(text: &str) -> Result<String, String> {
    if !PREEMPTION_TYPES.contains(&text) {
        return Err(format!("unknown preemption type \"{text}\"; use qos, partition or none"));
    }
    Ok(text.to_owned())
}

fn weight(text: &str) -> Result<u32, String> {
    values::whole(text, 0, 1_000_000_000)
}

fn without_multifactor(run: &Usage<'_>) -> Option<&'static str> {
    run.policy
        .order
        .multifactor()
        .is_none()
        .then_some("the policy doesn't use multifactor priority (--order=multifactor)")
}
