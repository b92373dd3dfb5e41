//! What each GPU of a node shows: a job at work or stuck, a fault, or that it is idle.

use switchyard_actions::accounts::INFERENCE;
use switchyard_actions::kubernetes::held_on;
use switchyard_actions::slots::Slots;
use switchyard_model::{JobId, NodeId};
use switchyard_sim::World;

use super::SceneBuilder;
use crate::queries::stalls_on;
use crate::scene_state::{LOADING_STEPS, Phase, Run, Slot};

impl SceneBuilder {
    /// A node's slots. `last` caches the previous node's job, since large jobs span adjacent nodes.
    pub(super) fn slots(&self, world: &World, id: NodeId, last: &mut Option<Run>) -> Vec<Slot> {
        let Some(node) = world.fleet().node(id) else { return Vec::new() };
        let gpus = node.capacity.gpus > 0;
        let map = Slots::of(world, id);
        let mut slots = vec![Slot::default(); map.count()];
        let Some(agent) = world.agents().get(id.index()) else { return slots };
        let shown = slots.len();
        let place = |unit: u32| usize::from(map.of_unit(unit));
        for (unit, fault) in agent.gpus().iter() {
            if let Some(slot) = slots.get_mut(place(unit)) {
                slot.fault = slot.fault.or(Some(fault));
            }
        }
        let mut next_cpu = 0;
        for part in agent.running() {
            let known = last.filter(|run| run.job == part.job);
            let look = || {
                let by_record = || self.job_colors.of_job(world, part.job);
                let color = self.job_colors.known(part.job).or_else(by_record)?;
                let is_stuck = self
                    .stalls
                    .binary_search_by_key(&(part.job, part.attempt), |stall| (stall.job, stall.attempt))
                    .is_ok();
                let phase = if is_stuck { Phase::Stuck } else { phase(world, part.job, part.attempt) };
                let communicates = world.fabric().is_some_and(|fabric| fabric.profile(part.job).is_some());
                Some(Run { job: part.job, color, phase, communicates })
            };
            let Some(run) = known.or_else(look) else { continue };
            *last = Some(run);
            let mut put = |unit: u32| {
                if let Some(slot) = slots.get_mut(place(unit)) {
                    slot.run = Some(run);
                }
            };
            if gpus {
                part.share.gpus.slots().for_each(&mut put);
            } else {
                (next_cpu..next_cpu + part.share.cpus).for_each(&mut put);
                next_cpu += part.share.cpus;
            }
        }
        // A part that has ended or was stopped still holds its GPUs, for as long as the rest of its job is stuck.
        for (stall, share) in stalls_on(world, &self.stalls, id).filter(|_| agent.is_up()) {
            let Some(color) = self.job_colors.of_job(world, stall.job) else { continue };
            let has_part = agent.running().any(|part| (part.job, part.attempt) == (stall.job, stall.attempt));
            let cpus = if gpus || has_part { 0..0 } else { next_cpu..next_cpu + share.cpus };
            next_cpu += cpus.len() as u32;
            for unit in share.gpus.slots().chain(cpus) {
                if let Some(slot) = slots.get_mut(place(unit)) {
                    slot.run.get_or_insert(Run { phase: Phase::Stuck, ..Run::new(stall.job, color) });
                }
            }
        }
        for (job, pod) in held_on(world, id).filter(|_| agent.is_up()) {
            let run =
                world.cluster_state().job(job).map(|record| Run::new(job, self.color_of(world, record)));
            let cpus = if gpus { 0..0 } else { next_cpu..next_cpu + pod.cpus };
            next_cpu = cpus.end;
            for unit in pod.gpus.slots().chain(cpus) {
                if let Some(slot) = slots.get_mut(place(unit)).filter(|slot| slot.run.is_none()) {
                    slot.held = run;
                }
            }
        }
        let busy = slots.iter().filter(|slot| slot.run.is_some()).count();
        if let Some(color) = self.job_colors.of_fill(busy, shown) {
            let runs = slots.iter_mut().filter_map(|slot| slot.run.as_mut());
            runs.filter(|run| run.color != INFERENCE).for_each(|run| run.color = color);
        }
        slots
    }

    /// Marks the GPUs that sit idle without backfill.
    pub(super) fn mark_idle(&self, id: NodeId, slots: &mut [Slot]) {
        let Some(idle) = self.gap.as_ref().filter(|gap| !gap.is_filled).map(|gap| &gap.idle) else { return };
        let count = idle.binary_search_by_key(&id, |(node, _)| *node).map_or(0, |index| idle[index].1);
        let free =
            slots.iter_mut().filter(|slot| slot.run.is_none() && slot.held.is_none() && slot.fault.is_none());
        free.take(count as usize).for_each(|slot| slot.is_wasted = true);
    }
}

fn phase(world: &World, job: JobId, attempt: u32) -> Phase {
    let (state, now) = (world.cluster_state(), world.now());
    if state.preemption(job, attempt).is_some_and(|terms| now < terms.until) {
        return Phase::Evicting;
    }
    let loading = || {
        let load = world.services()?.service_of(job)?.load;
        // An older attempt may still be serving on a node that is cut off.
        state.job(job).filter(|record| record.attempt == attempt)?;
        let left = world.replica_ready_at(job).filter(|ready| *ready > now)?.since(now);
        let steps = ((load - left).as_micros() * u64::from(LOADING_STEPS)).checked_div(load.as_micros())?;
        Some(Phase::Loading(steps as u8))
    };
    loading().unwrap_or(Phase::Working)
}
