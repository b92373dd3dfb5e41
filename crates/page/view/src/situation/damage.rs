//! The jobs that faults have interrupted, how far each has recovered, and what all of that has cost.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use switchyard_actions::words::units_of;
use switchyard_model::{JobId, NodeId, SharedSort, SimDuration, SimTime};
use switchyard_sim::{Interruption, JobState, ResourceTime, StretchKind, World};

use super::{NEWS_LASTS, Nodes};

#[derive(Clone, Debug, Default)]
pub(crate) struct Damage {
    /// The jobs whose latest interruption is recent enough to report, the largest first.
    pub victims: Vec<Victim>,
    /// How many jobs were interrupted in the whole run.
    pub jobs: usize,
    /// For each interruption of the run, its unsaved work and time stuck.
    pub lost: Vec<Waste>,
    pub restarts: Vec<Waste>,
}

/// GPU time that did no lasting work.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Waste {
    pub units: u32,
    pub hours: f64,
    pub until: SimTime,
}

#[derive(Clone, Debug)]
pub(crate) struct Victim {
    pub job: JobId,
    pub stage: Stage,
    /// When the job reached its current stage of recovery. For a stuck job, that is now.
    pub since: SimTime,
    /// The nodes that it ran on, and one on which it lost a process.
    pub nodes: Vec<NodeId>,
    pub lost_node: NodeId,
    /// GPUs, or CPUs on a cluster without GPUs.
    pub units: u32,
    pub requeued: Option<SimTime>,
    /// Its time in the queue, and when it is back at work. Both are known once it has been placed again.
    pub waited: SimDuration,
    pub resumes: SimTime,
    /// What this interruption has cost, including the restart.
    pub lost_hours: f64,
    /// Whether the job had already lost an attempt before this one.
    pub is_repeat: bool,
}

/// The stages of a recovery, the most urgent first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Stage {
    Stuck,
    Reloading,
    Requeued,
    Resumed,
    /// The job ended without running again.
    Ended,
}

impl Damage {
    pub(super) fn of(world: &World, nodes: &Nodes) -> Self {
        let (mut damage, mut latest, now) = (Damage::default(), BTreeMap::new(), world.now());
        // A model replica has no work to lose.
        for mut one in world.interruptions().filter(|one| !world.is_model_replica(one.job)) {
            let (units, mut hours) =
                (units_of(world.fleet(), &one.placement.total()), one.lost.as_hours_f64());
            damage.lost.push(Waste { units, hours, until: one.ended.unwrap_or(now) });
            if let Some(restart) = one.restart.as_ref().filter(|restart| !restart.is_empty()) {
                let until = restart.end.min(now);
                let reloading = ResourceTime::of(units.into(), until.since(restart.start)).as_hours_f64();
                damage.restarts.push(Waste { units, hours: reloading, until });
                hours += reloading;
            }
            // Just before a requeue, the healthy nodes have stopped their processes too.
            let among = |silent: &BTreeSet<NodeId>| one.placement.nodes().find(|node| silent.contains(node));
            if one.ended.is_none() {
                one.node = among(&nodes.down).or_else(|| among(&nodes.cut_off)).unwrap_or(one.node);
            }
            latest.insert(one.job, (one, units, hours));
        }
        damage.jobs = latest.len();
        damage
            .victims
            .extend(latest.values().filter_map(|(one, units, hours)| Victim::of(world, one, *units, *hours)));
        damage.victims.shared_sort_by_key(|victim| Reverse(victim.units));
        damage
    }

    /// The GPU-hours that had been wasted by `at`.
    pub(crate) fn hours_by(&self, at: SimTime) -> f64 {
        let later = |waste: &Waste| f64::from(waste.units) * waste.until.since(at).as_secs_f64() / 3_600.0;
        self.lost.iter().chain(&self.restarts).map(|waste| (waste.hours - later(waste)).max(0.0)).sum()
    }
}

impl Waste {
    pub(crate) fn length(&self) -> SimDuration {
        SimDuration::from_secs_f64(self.hours * 3_600.0 / f64::from(self.units.max(1))).unwrap_or_default()
    }
}

impl Victim {
    /// Whether it had saved any work before this interruption.
    pub(crate) fn had_checkpoint(&self, world: &World) -> bool {
        let mut stretches = world.progress_strip(self.job).into_iter().flat_map(|strip| strip.stretches);
        stretches.any(|one| one.kind == StretchKind::Saved && one.from < self.requeued.unwrap_or(self.since))
    }

    fn of(world: &World, one: &Interruption<'_>, units: u32, lost_hours: f64) -> Option<Self> {
        let (now, record) = (world.now(), world.cluster_state().job(one.job)?);
        let (stage, since) = match (one.ended, &one.restart) {
            (None, _) => (Stage::Stuck, now),
            (Some(at), None) if record.state == JobState::Pending => (Stage::Requeued, at),
            (Some(at), None) => (Stage::Ended, at),
            (_, Some(restart)) if now < restart.end => (Stage::Reloading, restart.start),
            (_, Some(restart)) => (Stage::Resumed, restart.end),
        };
        let restart = one.restart.clone().unwrap_or(since..since);
        (stage == Stage::Reloading || now.since(since) < NEWS_LASTS).then(|| Victim {
            job: one.job,
            stage,
            since,
            nodes: one.placement.nodes().collect(),
            lost_node: one.node,
            units,
            requeued: one.ended,
            waited: restart.start.since(one.ended.unwrap_or(now)),
            resumes: restart.end,
            lost_hours,
            is_repeat: one.attempt > 1,
        })
    }
}
