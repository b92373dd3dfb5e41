//! A literal implementation of `select/cons_tres`, one job end at a time. Tests compare the optimized one
//! with it.

use switchyard_model::{NodeId, Placement, Resources, SimTime};

use super::bits;
use super::completing::Held;
use super::cons_tres::{BUNCH, OVERDUE, WINDOW, grain_end};
use crate::cluster::Pending;
use crate::pass::Pass;
use crate::place::{Offer, choose_consecutive};
use crate::request::parts_for;

/// When and on which nodes a job starts, if ever.
type Answer = Option<(SimTime, Vec<NodeId>)>;

/// A running job's expected end, with the resources that it releases on each node.
#[derive(Clone, Debug)]
struct JobEnd {
    at: SimTime,
    nodes: Vec<(NodeId, Resources)>,
}

/// The current state of the nodes, and when their jobs end.
#[derive(Clone, Debug, Default)]
pub(super) struct PlainSelector {
    now: SimTime,
    unix_start: Option<u64>,
    /// Each node's currently free resources, or `None` for a node that is out of service.
    free: Vec<Option<Resources>>,
    /// Each node's capacity when it is idle.
    capacity: Vec<Resources>,
    /// Completing jobs, which the plan still treats as running.
    unknown: Vec<JobEnd>,
    /// The expected job ends, in time order.
    jobs: Vec<JobEnd>,
    /// Each node's free resources at the future time being tested.
    then: Vec<Option<Resources>>,
}

impl PlainSelector {
    /// Treats these completing jobs as running in the next cycle.
    pub(super) fn expect(&mut self, held: &[Held]) {
        self.unknown = held.iter().map(|held| job_end(&held.placement, held.limit)).collect();
    }

    pub(super) fn begin(&mut self, pass: &Pass<'_>) {
        self.now = pass.now;
        self.unix_start = pass.cluster.unix_start;
        self.free.clear();
        self.free.extend(pass.room.nodes().iter().map(|state| state.available.then_some(state.free)));
        self.capacity.clear();
        self.capacity
            .extend(pass.cluster.fleet().nodes().iter().map(|node| pass.cluster.capacity_of(node.id)));
        self.jobs.clear();
        self.jobs.append(&mut self.unknown);
        for running in pass.cluster.running() {
            let asked_to_go = pass.preemptions.iter().find(|preemption| preemption.victim == running.spec.id);
            let leaves = asked_to_go.map_or(SimTime::MAX, |preemption| pass.now + preemption.grace);
            self.jobs.push(job_end(&running.placement, running.expected_end.min(leaves)));
        }
        for (job, start) in &pass.starts {
            self.jobs.push(job_end(&start.placement, pass.now + job.spec.limit));
        }
        self.jobs.sort_by_key(|job| job.at);
    }

    /// Records a job that starts now and runs until `until`.
    pub(super) fn hold(&mut self, placement: &Placement, until: SimTime) {
        for share in &placement.0 {
            if let Some(Some(free)) = self.free.get_mut(share.node.index()) {
                *free = free.minus(&share.resources());
            }
        }
        let place = self.jobs.partition_point(|job| job.at <= until);
        self.jobs.insert(place, job_end(placement, until));
    }

    pub(super) fn find(&mut self, job: &Pending, among: &[u64]) -> Answer {
        if let Some(nodes) = fit(job, among, &self.free, &self.capacity) {
            return Some((self.now, nodes));
        }
        self.then.clone_from(&self.free);
        let mut reach = WINDOW;
        let mut base = None;
        let mut coming = self.jobs.iter().peekable();
        loop {
            let mut last = None;
            let mut bunch = 0;
            while let Some(leaves) = coming.next() {
                if !leaves.nodes.iter().any(|(node, _)| bits::contains(among, node.index())) {
                    continue;
                }
                let base = *base.get_or_insert_with(|| grain_end(leaves.at, self.unix_start));
                give_back(&mut self.then, leaves);
                last = Some(leaves.at);
                if coming.peek().is_none_or(|next| next.at > base + reach) {
                    break;
                }
                bunch += 1;
                if bunch > BUNCH {
                    break;
                }
            }
            let last = last?;
            if bunch > BUNCH {
                continue;
            }
            reach = reach.saturating_mul(2);
            while let (Some(next), Some(base)) = (coming.peek(), base)
                && next.at > base + reach
            {
                reach = reach.saturating_mul(2);
            }
            if let Some(nodes) = fit(job, among, &self.then, &self.capacity) {
                return Some((if last <= self.now { self.now + OVERDUE } else { last }, nodes));
            }
        }
    }
}

fn job_end(placement: &Placement, at: SimTime) -> JobEnd {
    JobEnd { at, nodes: placement.0.iter().map(|share| (share.node, share.resources())).collect() }
}

fn give_back(free: &mut [Option<Resources>], leaves: &JobEnd) {
    for (node, amount) in &leaves.nodes {
        if let Some(Some(free)) = free.get_mut(node.index()) {
            *free = free.plus(amount);
        }
    }
}

/// The nodes that the job would get.
fn fit(
    job: &Pending,
    among: &[u64],
    free: &[Option<Resources>],
    capacity: &[Resources],
) -> Option<Vec<NodeId>> {
    let shape = &job.request.shape;
    let mut room: u64 = 0;
    let offer = |node: usize| {
        let free = free.get(node).copied().flatten()?;
        let parts = parts_for(job, &free, capacity.get(node)?);
        let node = NodeId(u32::try_from(node).ok()?);
        (parts > 0).then_some(Offer { node, parts, free })
    };
    let offers: Vec<Offer> =
        bits::iter(among).filter_map(offer).inspect(|offer| room += u64::from(offer.parts)).collect();
    if room < u64::from(job.request.parts()) {
        return None;
    }
    let taken = choose_consecutive(shape, &offers)?;
    let mut nodes: Vec<NodeId> =
        taken.into_iter().filter_map(|(place, _)| Some(offers.get(place)?.node)).collect();
    nodes.sort_unstable();
    Some(nodes)
}
