//! How fast a running job goes on this hardware, and what holds it back.

use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, moment, relative, span};
use switchyard_model::JobId;
use switchyard_sim::{JobState, ProgressStrip, StretchKind, World};

use super::{InspectorView, Tone};
use crate::hardware_words::{bottleneck_sentence, longer, step_time};
use crate::jobs::Stuck;

fn is_shown(world: &World, job: JobId) -> bool {
    !world.has_hidden_faults() && !world.is_model_replica(job)
}

pub(super) fn complete(world: &World, job: JobId, view: &mut InspectorView) {
    if !is_shown(world, job) {
        return;
    }
    progress_facts(world, job, view);
    let Some(traffic) = world.fabric().and_then(|fabric| fabric.traffic(job)) else { return };
    let Some(record) = world.cluster_state().job(job) else { return };
    let at_fault = traffic.bottleneck.as_ref().and_then(|bottleneck| bottleneck.part).map(Thing::of_part);
    view.opens = at_fault.and_then(Thing::node).or_else(|| record.placement.nodes().next());
    view.fact("Profile", traffic.profile.parallelism().title());
    view.fact("Time per step", format!("{} (at best {})", step_time(&traffic.now), step_time(&traffic.best)));
    view.about("A job computes and then exchanges data between its GPUs, over and over. The best case assumes the fewest possible nodes, with no faults or competing jobs.");
    if let Some((bottleneck, thing)) = traffic.bottleneck.as_ref().zip(at_fault) {
        view.link("Bottleneck", &bottleneck.title, thing);
    }
    // A lost node is more urgent than a slow step.
    if Stuck::of_job(world, job).is_some_and(|stuck| stuck != Stuck::Fault) {
        return;
    }
    let size =
        format!("{} on {}", counted(traffic.gpus.into(), "GPU"), counted(traffic.nodes.into(), "node"));
    let (is_stalled, slowdown) = (!traffic.now.total().is_finite(), longer(&traffic.now, &traffic.best));
    view.evidence = format!("{} {}", view.detail, view.evidence);
    match (&traffic.bottleneck, slowdown) {
        (Some(bottleneck), slowdown) if is_stalled || slowdown.is_some() => {
            view.chip(if is_stalled { "stalled" } else { "slowed down" }, Tone::Warn, None);
            let percent = (100.0 * traffic.best.total() / traffic.now.total()).min(99.0);
            view.say(if is_stalled {
                "is stalled".to_owned()
            } else {
                format!("runs at {percent:.0}% of full speed")
            });
            view.detail = bottleneck_sentence(bottleneck);
        }
        _ => {
            view.say("is running at full speed");
            view.detail = format!("It has {size}, with a time limit of {}.", span(record.spec.limit));
        }
    }
}

/// With hardware or failures, the time limit counts work, so a job that is slowed down or writes checkpoints may end after
/// start plus limit. Its progress then gives the end.
pub(crate) fn progress(world: &World, job: JobId) -> Option<ProgressStrip> {
    let counts_work = world.fabric().is_some() || world.reliability().is_some();
    (counts_work && is_shown(world, job)).then(|| world.progress_strip(job))?
}

fn progress_facts(world: &World, job: JobId, view: &mut InspectorView) {
    let (Some(strip), now) = (progress(world, job), world.now()) else { return };
    if world.cluster_state().job(job).is_some_and(|record| record.state == JobState::Running) {
        let end =
            strip.stretches.last().filter(|last| last.kind == StretchKind::Expected).map(|last| last.until);
        view.fact(
            "Expected end",
            end.map_or("unknown while it is stalled".to_owned(), |end| {
                format!("{}, {}", moment(end, now), relative(now, end))
            }),
        );
        view.about("Estimated from the job's current speed. The scheduler doesn't know this and uses the time limit instead.");
    }
    if strip.checkpoints > 0 {
        view.fact("Checkpoints", strip.checkpoints.to_string());
    }
}
