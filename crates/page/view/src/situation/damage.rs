//! The jobs that faults have interrupted, how far each has recovered, and what all of that has cost.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use switchyard_actions::words::units_of;
use switchyard_model::{JobId, NodeId, SharedSort, SimDuration, SimTime};
use switchyard_sim::{Event, Interruption, JobState, ResourceTime, StretchKind, World};

use super::{Disruption, NEWS_LASTS, Nodes};

#[derive(Clone, Debug, Default)]
pub(crate) struct Damage {
    /// The jobs whose latest interruption is recent enough to report, the largest first.
    pub victims: Vec<Victim>,
    /// How many jobs were interrupted in the whole run.
    pub jobs: usize,
    /// For each interruption of the run, its unsaved work and time stuck.
    pub lost: Vec<Waste>,
    pub restarts: Vec<Waste>,
    pub disruptions: Vec<Disruption>,
    /// By the index of the visitor's command that caused it.
    pub by_action: BTreeMap<usize, Loss>,
}

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Loss {
    pub hours: f64,
    /// Whether a job is still stuck, or has yet to pay for its restart.
    pub is_growing: bool,
}

/// GPU time that did no lasting work.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Waste {
    pub units: u32,
    pub hours: f64,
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
    /// The time of the visitor's action that interrupted it.
    pub failed_at: Option<SimTime>,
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
    pub(super) fn of(world: &World, nodes: &Nodes, disruptions: Vec<Disruption>) -> Self {
        let (mut damage, mut latest, mut jobs) = (Damage::default(), BTreeMap::new(), BTreeSet::new());
        let (now, has_restarts) = (world.now(), world.reliability().is_some_and(|it| !it.restart.is_zero()));
        // A model replica has no work to lose.
        for mut one in world.interruptions().filter(|one| !world.is_model_replica(one.job)) {
            let (units, mut hours) = (units_of(world.fleet(), &one.placement.total()), 0.0);
            if is_doomed(world, &one) {
                hours = one.lost.as_hours_f64();
                damage.lost.push(Waste { units, hours });
                jobs.insert(one.job);
            }
            if let Some(restart) = one.restart.as_ref().filter(|restart| !restart.is_empty()) {
                let reloading = ResourceTime::of(units.into(), restart.end.min(now).since(restart.start));
                damage.restarts.push(Waste { units, hours: reloading.as_hours_f64() });
                hours += reloading.as_hours_f64();
            }
            let (end, length) =
                (one.ended.unwrap_or(now), Waste { units, hours: one.lost.as_hours_f64() }.length());
            let start = SimTime::from_micros(end.as_micros().saturating_sub(length.as_micros()));
            let culprit = Disruption::behind(&disruptions, one.placement, &(start..end));
            if let Some(culprit) = culprit {
                let is_pending =
                    || world.cluster_state().job(one.job).is_some_and(|job| job.state == JobState::Pending);
                let awaits_restart =
                    one.restart.as_ref().map_or_else(is_pending, |restart| now < restart.end);
                let loss = damage.by_action.entry(culprit.action).or_default();
                loss.hours += hours;
                loss.is_growing |= one.ended.is_none() || has_restarts && awaits_restart;
            }
            // Just before a requeue, the healthy nodes have stopped their processes too.
            let among = |silent: &BTreeSet<NodeId>| one.placement.nodes().find(|node| silent.contains(node));
            if one.ended.is_none() {
                one.node = among(&nodes.down).or_else(|| among(&nodes.cut_off)).unwrap_or(one.node);
            }
            latest.insert(one.job, (one, units, hours, culprit.map(|culprit| culprit.at)));
        }
        let victims = latest.values().filter_map(|(one, units, hours, failed_at)| {
            Some(Victim { failed_at: *failed_at, ..Victim::of(world, one, *units, *hours)? })
        });
        damage.victims.extend(victims);
        damage.victims.shared_sort_by_key(|victim| Reverse(victim.units));
        Damage { jobs: jobs.len(), disruptions, ..damage }
    }
}

/// Whether the attempt can't continue. One whose launch order is only held up by a partition starts late if that heals in time.
fn is_doomed(world: &World, one: &Interruption<'_>) -> bool {
    let Some(record) = world.cluster_state().job(one.job).filter(|_| one.ended.is_none()) else {
        return true;
    };
    let mut agents = one.placement.nodes().filter_map(|node| world.agents().get(node.index()));
    let mut events = world.events().iter().rev().take_while(|event| event.at >= record.started_at);
    agents.any(|agent| !agent.is_up() || agent.is_fenced() || agent.booted_at() > record.started_at)
        || events.any(|record| {
            matches!(record.event, Event::NodeFencedItself { node, .. } if one.placement.share_of(node).is_some())
        })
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
            failed_at: None,
            requeued: one.ended,
            waited: restart.start.since(one.ended.unwrap_or(now)),
            resumes: restart.end,
            lost_hours,
            is_repeat: one.attempt > 1,
        })
    }
}
