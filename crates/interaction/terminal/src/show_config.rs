//! `scontrol show config`: the current policy as `slurm.conf` settings.

use switchyard_model::PreemptMode;
use switchyard_scheduler::{
    Discipline, FairShare, Multifactor, Order, PreemptBy, SizeRule, SlurmParams, UsageReset,
};

use super::context::Context;
use super::job::MIN_JOB_AGE;
use super::scontrol::ping;
use super::sprio::tres_weights;
use super::times::{elapsed_in_full, seconds};
use super::{Printed, refuse};

pub(super) const fn preempt_mode(mode: Option<PreemptMode>) -> &'static str {
    match mode {
        Some(PreemptMode::Cancel) => "CANCEL",
        Some(PreemptMode::Requeue) => "REQUEUE",
        Some(PreemptMode::Off) | None => "OFF",
    }
}

fn flags(all: &[(bool, &str)]) -> String {
    all.iter().filter(|(set, _)| *set).map(|(_, word)| *word).collect::<Vec<_>>().join(",")
}

fn priorities(rules: &Multifactor) -> String {
    let weights = rules.weights;
    format!(
        "PriorityDecayHalfLife={}\nPriorityCalcPeriod={}\nPriorityFavorSmall={}\nPriorityFlags={}\nPriorityMaxAge={}\n\
         PriorityUsageResetPeriod={}\nPriorityType=priority/multifactor\nPriorityWeightAge={}\nPriorityWeightFairShare={}\n\
         PriorityWeightJobSize={}\nPriorityWeightPartition={}\nPriorityWeightQOS={}\nPriorityWeightTRES={}",
        elapsed_in_full(seconds(rules.half_life)),
        elapsed_in_full(seconds(rules.calc_period)),
        if rules.favour_small { "Yes" } else { "No" },
        flags(&[
            (rules.size == SizeRule::RelativeToTime, "SMALL_RELATIVE_TO_TIME"),
            (rules.fair_share == FairShare::Classic, "NO_FAIR_TREE")
        ]),
        elapsed_in_full(seconds(rules.max_age)),
        match rules.usage_reset {
            UsageReset::None => "NONE",
            UsageReset::Now => "NOW",
            UsageReset::Daily => "DAILY",
            UsageReset::Weekly => "WEEKLY",
        },
        weights.age,
        weights.fairshare,
        weights.job_size,
        weights.partition,
        weights.qos,
        tres_weights(weights.tres),
    )
}

fn parameters(of: &SlurmParams) -> String {
    let mut out = format!("sched_interval={},bf_interval={}", of.sched_interval, of.bf_interval);
    for (key, value) in [
        ("default_queue_depth", of.default_queue_depth),
        ("partition_job_depth", of.partition_job_depth),
        ("bf_window", of.bf_window),
        ("bf_resolution", of.bf_resolution),
        ("bf_max_job_test", of.bf_max_job_test),
        ("bf_max_job_start", of.bf_max_job_start),
        ("bf_max_job_user", of.bf_max_job_user),
        ("bf_max_job_part", of.bf_max_job_part),
        ("bf_max_job_user_part", of.bf_max_job_user_part),
        ("bf_max_job_assoc", of.bf_max_job_assoc),
        ("bf_min_prio_reserve", of.bf_min_prio_reserve),
    ] {
        if value > 0 {
            out += &format!(",{key}={value}");
        }
    }
    out + if of.bf_licenses { ",bf_licenses" } else { "" }
}

pub(super) fn config(context: &Context<'_>, name: Option<&str>) -> Printed {
    if let Some(name) = name {
        return refuse!("too many arguments for keyword:show\nTry: scontrol show config | grep -i {name}");
    }
    context.controller("slurm_load_ctl_conf error")?;
    context.note_reported_priorities();
    let (world, policy) = (context.world, context.world.policy());
    let foreign = format!("(set by the {} policy, which has no Slurm equivalent)", policy.name);
    let licences: Vec<String> =
        world.site().licences.iter().map(|(name, count)| format!("{name}:{count}")).collect();
    let preempt = policy.preempt.as_ref();
    let (parameters, scheduler) = match &policy.discipline.slurm_params() {
        Some(of) => (parameters(of), if of.bf_interval < 0 { "sched/builtin" } else { "sched/backfill" }),
        None if policy.discipline == Discipline::Strict => (String::new(), "sched/builtin"),
        None => (String::new(), &*foreign),
    };
    let settings = format!(
        "ClusterName={}\nLicenses={}\nMinJobAge={MIN_JOB_AGE} sec\nPreemptMode={}\nPreemptType=preempt/{}\nPreemptExemptTime={}\n{}\n\
         SchedulerParameters={parameters}\nSchedulerType={scheduler}",
        world.fleet().name(),
        licences.join(","),
        flags(&[
            (true, preempt_mode(preempt.map(|rules| rules.mode))),
            (preempt.is_some_and(|rules| rules.within), "WITHIN"),
            (preempt.is_some_and(|rules| rules.priority), "PRIORITY"),
        ]),
        preempt.map_or("none", |rules| if rules.by == PreemptBy::Qos { "qos" } else { "partition_prio" }),
        elapsed_in_full(preempt.map_or(0, |rules| seconds(rules.exempt))),
        match policy.order.multifactor() {
            Some(rules) => priorities(rules),
            None if policy.order == Order::Fifo => "PriorityType=priority/basic".to_owned(),
            None => format!("PriorityType={foreign}"),
        },
    );
    let mut out = format!("Configuration data as of {}\n", context.calendar.moment(context.now));
    for (key, value) in settings.lines().filter_map(|line| line.split_once('=')) {
        out += &format!("{key:23} = {}\n", if value.is_empty() { "(null)" } else { value });
    }
    Ok(out + "\n" + &ping(world))
}
