//! The settings for the queues of Kueue, Volcano and KAI.

use switchyard_model::SimDuration;

use super::{FILES_ARE_DROPPED, setting};
use crate::Group::Queues;
use crate::quotas::{set_borrowing, set_quota, set_teams};
use crate::{JobOrigin, Setting, Source, Usage, duration, values};

pub static QUEUES: Setting = Setting {
    help: "Read queues from manifests, a kubectl dump or the scheduler's ConfigMap\n\n\
           Repeat the option for more files. Each job goes to the queue named after its account. Queues that were written for one \
           scheduler are read by the others as teams with the same GPU quotas. Without queues or teams, one queue holds the whole \
           cluster.",
    example: "queues.json",
    source: Source::Path,
    separator: Some('\n'),
    exceptions: &[FILES_ARE_DROPPED],
    ignored: without_queues_or_mix,
    ..setting(
        Queues,
        "queues",
        "FILE",
        field!(queues, |text| text.split('\n').map(values::path).collect(), |paths| paths.join("\n")),
    )
};

pub static TEAM: Setting = Setting {
    aliases: &["teams"],
    help: "Give an account its own queue with a GPU quota, as in research=64 or research=64+16\n\n\
           The team can borrow up to BORROW idle GPUs, or any number if BORROW is omitted. Repeat the option or use commas for \
           more teams. If --queues has a queue with this name, that queue is changed instead.",
    example: "a=16+0",
    effect: effect!(Queues, |teams, queues| set_teams(queues, teams)),
    separator: Some(','),
    ignored: without_queues_or_mix,
    ..setting(
        Queues,
        "team",
        "NAME=QUOTA[+BORROW]",
        field!(teams, values::teams, |teams| values::joined(teams, ",", ToString::to_string)),
    )
};

pub static QUOTA: Setting = Setting {
    help: "Change the GPU quota of a team or queue (can be repeated)",
    example: "a=24",
    effect: effect!(Queues, |quotas, queues| {
        quotas.iter().try_for_each(|(team, gpus)| set_quota(queues, team, *gpus))
    }),
    separator: Some(','),
    ignored: without_queues,
    ..setting(
        Queues,
        "quota",
        "TEAM=GPUS",
        field!(quotas, |text| values::per_team(text, values::quota), |all| values::joined(
            all,
            ",",
            print_quota
        )),
    )
};

pub static BORROW: Setting = Setting {
    help: "Change how many GPUs a team or queue can borrow, or use any for no limit (can be repeated)",
    example: "a=0",
    effect: effect!(Queues, |borrowing, queues| {
        borrowing.iter().try_for_each(|(team, limit)| set_borrowing(queues, team, *limit))
    }),
    separator: Some(','),
    ignored: without_queues,
    ..setting(
        Queues,
        "borrow",
        "TEAM=GPUS",
        field!(borrowing, |text| values::per_team(text, values::borrowing_limit), |all| values::joined(
            all,
            ",",
            print_borrowing_limit
        )),
    )
};

pub static RECLAIM: Setting = Setting {
    help: "Whether a team evicts borrowers to get its quota back [default: from --queues, otherwise on for KAI and off for the others]",
    example: "on",
    effect: effect!(Queues, |reclaim, queues| {
        queues.reclaim = Some(*reclaim);
        Ok(())
    }),
    ignored: without_queues,
    ..setting(Queues, "reclaim", "on|off", field!(reclaim, values::switch, |on| values::print_switch(*on)))
};

pub static GRACE: Setting = Setting {
    help: "How long a job keeps its GPUs after it is evicted, or preempted by a script [default: 0]\n\n\
           With --checkpoint, the job saves its work in that time if the write fits. For Slurm, use --param GraceTime=SECONDS.",
    example: "20min",
    effect: effect!(Queues, |grace, queues| {
        queues.grace_secs = Some(grace.as_secs_f64() as u32);
        Ok(())
    }),
    ignored: |run| without_queues(run).filter(|_| !run.policy.hooks().schedule),
    ..setting(Queues, "grace", "DURATION", field!(grace, grace_period, |grace| duration::print(*grace)))
};

fn grace_period(text: &str) -> Result<SimDuration, String> {
    let grace = duration::whole_seconds(duration::parse(text)?);
    if grace > SimDuration::from_secs(86_400) { Err("it can be at most 1 day".to_owned()) } else { Ok(grace) }
}

fn print_quota((team, gpus): &(String, u32)) -> String {
    format!("{team}={gpus}")
}

fn print_borrowing_limit((team, limit): &(String, Option<u32>)) -> String {
    limit.map_or_else(|| format!("{team}=any"), |gpus| format!("{team}={gpus}"))
}

fn without_queues(run: &Usage<'_>) -> Option<&'static str> {
    (!run.has_queues()).then_some("only the policies kueue, volcano, volcano-binpack and kai have queues")
}

/// A mix names its jobs' accounts after the queues, whatever the policy is.
fn without_queues_or_mix(run: &Usage<'_>) -> Option<&'static str> {
    without_queues(run).filter(|_| run.jobs != JobOrigin::Mix)
}
