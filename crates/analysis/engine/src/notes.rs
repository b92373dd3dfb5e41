//! Sentences that go with a result: which jobs never started, what the numbers leave out, and what would help.

use switchyard_format::{counted, quoted};
use switchyard_inputs::{Session, WarningKind};
use switchyard_model::{Fleet, Names};
use switchyard_runs::load::{Load, OVERHEADS, OVERLOAD};
use switchyard_runs::replay::{Replayed, caveat, reservations_caveat};
use switchyard_runs::resolve::SingleRun;
use switchyard_scheduler::metrics::{CutOff, Resource};
use switchyard_scheduler::{Reason, Run, Stopped};
use switchyard_settings::RunSpec;
use switchyard_workload::LoadScale;

use crate::remedy;
use crate::services::{eviction_advice, size_warning};
use crate::trial::Trial;

/// For `kube-scheduler` outside a replay, where it runs as `kubernetes` does.
pub const WHOLE_JOBS: &str =
    "As in the scene, a job's pods wait for each other here, so the results may differ from those of replay.";

/// Explains why a job never started, and suggests a command-line option if one would help.
pub fn never_started(job: &str, reason: &Reason, is_of_pods: bool) -> String {
    let hint = match reason {
        // The syntax of `--partitions` can't express this partition's name.
        Reason::UnknownPartition { partition }
            if partition.contains(|c: char| matches!(c, ',' | '=') || c.is_control()) =>
        {
            " Use --partitions '*=NAME' to move all jobs to another partition.".to_owned()
        }
        Reason::UnknownPartition { partition } => format!(
            " Use --partitions{}{} to move its jobs to another partition, or --partitions '*=NAME' to move all jobs.",
            if partition.starts_with('-') { '=' } else { ' ' },
            quoted(&format!("{partition}=NAME"))
        ),
        Reason::NeverFits { .. } if !is_of_pods => {
            " Use --scale to shrink jobs to fit a smaller cluster.".to_owned()
        }
        _ => String::new(),
    };
    format!("job {job}: {reason} {}{hint}", reason.evidence())
}

/// Many real traces have jobs that overran by a few seconds. That is not worth a warning.
const WARNING_SHARE: f64 = 0.01;

pub fn unit(fleet: &Fleet) -> &'static str {
    if Resource::main(&fleet.capacity()) == Resource::Gpus { "GPU-hours" } else { "CPU-hours" }
}

pub fn percent(share: f64) -> String {
    format!("{:.1}%", share * 100.0)
}

/// A warning if time limits remove enough work to distort the results.
pub fn cut_off(workload: &str, cut_off: &CutOff, fleet: &Fleet) -> Option<String> {
    (cut_off.share() >= WARNING_SHARE).then(|| {
        format!(
            "{workload}: time limits cut off {} and {} of the {}. The results exclude that work; use --overrun=extend to let every job finish.",
            counted(cut_off.jobs, "job"),
            percent(cut_off.share()),
            unit(fleet)
        )
    })
}

/// Why a run gave up before its jobs had ended.
pub fn given_up(stopped: Option<Stopped>) -> Option<String> {
    let stopped = stopped.filter(|stopped| *stopped != Stopped::Until)?;
    let limit = match stopped {
        Stopped::TooManyFailures { .. } => " Use a lower --failure-rate or a shorter workload.",
        _ => "",
    };
    Some(format!("{stopped} The results only cover the run up to that point.{limit}"))
}

/// Like [`given_up`], for one of many runs. Only a single replay looks for a remedy.
pub fn one_given_up(stopped: Option<Stopped>) -> Option<String> {
    let hint = if may_have_remedy(&stopped?) {
        " Use replay to look for settings with which it finishes."
    } else {
        ""
    };
    Some(given_up(stopped)? + hint)
}

const fn may_have_remedy(stopped: &Stopped) -> bool {
    matches!(stopped, Stopped::NoProgress { .. } | Stopped::TooFewNodes { .. })
}

/// The mildest change of settings with which a run that failures have stopped finishes. Each one is tried in a replay.
fn remedy_for(single: &SingleRun, stopped: Stopped) -> Option<RunSpec> {
    let SingleRun { run, instance, .. } = single;
    let (conditions, nodes) = (single.conditions()?, run.fleet.nodes().len() as u32);
    let awaits_repairs = matches!(stopped, Stopped::TooFewNodes { .. });
    remedy::candidates(&conditions.reliability, &instance.workload.jobs, nodes, awaits_repairs)
        .into_iter()
        .find(|remedy| {
            let mut changed = conditions.clone();
            remedy.apply_to_conditions(&mut changed);
            run.replay_with(instance, Some(&changed), None, None)
                .is_ok_and(|replayed| replayed.stopped.is_none())
        })
}

fn advice(single: &SingleRun, stopped: Option<Stopped>) -> Option<String> {
    let stopped = stopped.filter(may_have_remedy)?;
    Some(remedy_for(single, stopped).map_or(remedy::NONE_HELPS.to_owned(), |remedy| {
        format!("With --{}, the run finishes.", remedy::assignments(&remedy).join(" --"))
    }))
}

/// States the real load if it isn't the one that the settings ask for, or if overheads overload the cluster.
fn real_load(single: &SingleRun, replayed: &Replayed) -> Option<String> {
    let (cluster, jobs) = (&single.run.cluster, &single.instance.workload.jobs);
    let requested = match cluster.job_changes.load {
        Some(LoadScale::GpuPercent(percent)) => Some(percent),
        _ => None,
    };
    if requested.is_none() && cluster.conditions.is_off() {
        return None;
    }
    let load = match single.run.mix(&mut cluster.job_changes.clone()).ok()? {
        Some(mix) => Load::of_mix(&mix, &cluster.pool().ok()?, single.instance.seed, jobs, cluster),
        None => Load::of_trace(jobs, cluster),
    };
    let [offered, effective] = load?.in_replay(jobs, cluster, replayed);
    let [offered_percent, percent] = [offered, effective].map(|share| (100.0 * share).round());
    let is_overloaded = offered < OVERLOAD && effective >= OVERLOAD;
    // Services have a note of their own.
    let differs =
        cluster.conditions.services.is_empty() && requested.is_some_and(|own| (own - percent).abs() > 2.0);
    let mut note = format!("With all settings applied, the load is {offered_percent}%.");
    if percent > offered_percent {
        note += &format!(" Counting {OVERHEADS}, it is {percent}%.");
    }
    if effective >= OVERLOAD {
        note += " The cluster is overloaded, so waits keep growing the longer it runs.";
    }
    (is_overloaded || differs).then_some(note)
}

/// Reports caveats about the policy of a replay.
pub fn before_replay(single: &SingleRun, session: &mut Session) {
    if let Some(note) = caveat(&single.instance.policy)
        .or_else(|| reservations_caveat(&single.instance.policy, &single.instance.site))
    {
        session.say(note);
    }
}

/// Reports caveats about a finished replay.
pub fn after_replay(single: &SingleRun, replayed: &Replayed, session: &mut Session) {
    let (fleet, workload, pods, run) =
        (&single.run.fleet, &single.instance.workload, single.run.pods(), &replayed.run);
    session.say_all(replayed.script_notes.clone());
    if let Some(why) = given_up(replayed.stopped) {
        if let count @ 1.. = run.never_started.len() {
            session
                .warn(WarningKind::NeverStarted, &format!("{} never started. {why}", counted(count, "job")));
        }
        session.say(why);
        session.say_all(advice(single, replayed.stopped));
    } else if replayed.stopped.is_none() {
        say_never_started(run, &single.names, pods.is_some(), session);
        let has_spares = single.run.cluster.conditions.reliability.spares > 0;
        if !run.never_started.is_empty() && has_spares {
            session.say(
                "Hot spares are taken from the cluster's nodes, and count as out of service until they are needed. --scale doesn't allow for them.".to_owned(),
            );
        }
    }
    session.say_all(real_load(single, replayed));
    say_faults_ran_out(single, run, session);
    if let Some(serving) = &replayed.serving {
        let services = single.run.cluster.conditions.services.iter().zip(&serving.services);
        let warnings =
            services.filter_map(|(service, result)| size_warning(service, result, fleet.capacity().gpus));
        warnings.chain(eviction_advice(serving, &single.instance.policy)).for_each(|note| session.say(note));
    }
    if let Some(warning) = cut_off(&workload.name, &replayed.ledger.cut_off, fleet) {
        session.say(warning);
    }
}

/// How a replay treated the queues of Kueue, Volcano or KAI.
pub fn about_queues(single: &SingleRun, trial: &Trial, session: &mut Session) {
    let notes = &trial.queue_notes;
    notes
        .translation(&single.instance.policy.name)
        .into_iter()
        .chain(notes.loops())
        .for_each(|note| session.say(note));
}

/// A run that is much longer than its fault trace looks more reliable than the cluster was.
fn say_faults_ran_out(single: &SingleRun, run: &Run, session: &mut Session) {
    let faults = single.run.cluster.conditions.reliability.fault_trace.iter();
    let (Some(last), Some(end)) =
        (faults.map(|fault| fault.end).max(), run.spans.iter().map(|span| span.end).max())
    else {
        return;
    };
    if end > last {
        session.say(format!(
            "The fault trace ends {} before the run does. No node fails in that time.",
            end.since(last)
        ));
    }
}

fn say_never_started(run: &Run, names: &Names, is_of_pods: bool, session: &mut Session) {
    let Some((job, reason)) = run.never_started.first() else { return };
    let count = run.never_started.len();
    let jobs = if count == 1 {
        "1 job never started:".to_owned()
    } else {
        format!("{count} jobs never started, including")
    };
    let note = format!("{jobs} {}", never_started(&names.job(*job), reason, is_of_pods));
    session.warn(WarningKind::NeverStarted, &note);
    session.say(note);
}
