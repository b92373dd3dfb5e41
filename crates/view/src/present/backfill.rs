//! The slides of a backfill decision, from the scheduler's own plan.

use switchyard_actions::resolve::is_busy;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, deadline, shape};
use switchyard_model::SimDuration;
use switchyard_scheduler::{Reservation, Start};
use switchyard_sim::World;

use super::{Ahead, Slide, pointing};
use crate::captions::Focus;

/// Long enough for the start to be committed and to reach the nodes.
const LAUNCH: SimDuration = SimDuration::from_secs(2);

/// Runs ahead to the next pass that backfills a job, and returns the first reservation and that job's start.
fn next_decision(world: &World, wants_clear_case: bool) -> Option<(Ahead, Reservation, Start)> {
    let (mut ahead, mut passes) = (Ahead::of(world), world.passes());
    loop {
        let world = ahead.next_instant()?;
        let is_new = std::mem::replace(&mut passes, world.passes()) != passes;
        let Some((plan, reservation)) =
            world.plan().filter(|_| is_new).and_then(|plan| Some((plan, plan.head_reservation()?)))
        else {
            continue;
        };
        // In the clearest case, the job has been seen in the queue, takes idle reserved nodes, and ends before the reservation begins.
        let is_clear = |start: &Start| {
            let spec = world.cluster_state().job(start.job).map(|record| &record.spec);
            start.placement.nodes().all(|node| reservation.nodes.contains(&node) && !is_busy(world, node))
                && spec.is_some_and(|spec| {
                    spec.submit + LAUNCH < world.now() && world.now() + spec.limit <= reservation.at
                })
        };
        if let Some(start) =
            plan.starts.iter().find(|start| start.backfilled && (!wants_clear_case || is_clear(start)))
        {
            let (reservation, start) = (reservation.clone(), start.clone());
            return Some((ahead, reservation, start));
        }
    }
}

pub(super) fn slides(world: &World) -> Option<Vec<Slide>> {
    let (mut ahead, reservation, start) =
        next_decision(world, true).or_else(|| next_decision(world, false))?;
    let world = &ahead.world;
    let (first, small, now) = (reservation.job, start.job, world.now());
    let spec = |job| Some(&world.cluster_state().job(job)?.spec);
    let (due, ends) = (deadline(reservation.at, now), now + spec(small)?.limit);
    let (first_name, small_name) = (world.job_name(first), world.job_name(small));
    let first_label = (Thing::Job(first), format!("Job {first_name} needs {}", shape(&spec(first)?.shape)));
    let small_label = (Thing::Job(small), format!("Job {small_name} needs {}", shape(&spec(small)?.shape)));
    let with_nodes = |label, nodes: Vec<_>, text: String| {
        let mut labels = vec![label];
        labels.extend(nodes.first().map(|node| (Thing::Node(*node), text)));
        let mut focus = pointing(&labels);
        focus.subjects.extend(nodes.into_iter().map(Thing::Node));
        focus
    };
    let reserved = format!("{} reserved", counted(reservation.nodes.len() as u64, "node"));
    let harmless = if ends <= reservation.at {
        format!(
            "Job {small_name} fits now and will end by {}, before the {due} reservation.",
            deadline(ends, now)
        )
    } else {
        format!("Job {small_name} fits now, in space that job {first_name} won't need.")
    };
    let slide = |world: &World, phase, sentence, focus: Focus| {
        Slide::new(world, phase, "Backfill", sentence, Focus { shows_gap: true, ..focus })
    };
    let mut slides = vec![
        slide(
            world,
            "Blocked",
            format!("Job {first_name} is first in the queue, but it doesn't fit yet."),
            pointing(std::slice::from_ref(&first_label)),
        ),
        slide(
            world,
            "Reservation",
            format!("The scheduler reserves room for job {first_name} at {due}."),
            with_nodes(first_label, reservation.nodes.clone(), reserved),
        ),
        slide(
            world,
            "Gap",
            harmless,
            with_nodes(small_label, start.placement.nodes().collect(), format!("Job {small_name} fits here")),
        ),
    ];
    let labels = [
        (Thing::Job(small), format!("Job {small_name} running")),
        (Thing::Job(first), format!("Job {first_name} starts by {due}")),
    ];
    let sentence = format!("Job {small_name} skips ahead, and job {first_name} still starts by {due}.");
    slides.push(slide(ahead.run_until(now + LAUNCH)?, "Backfill", sentence, pointing(&labels)));
    Some(slides)
}
