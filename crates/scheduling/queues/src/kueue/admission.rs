//! Granting quota to a job and taking it back.

use std::cmp::Reverse;
use std::sync::Arc;

use switchyard_model::{JobId, SimDuration, SimTime};

use super::admitted::{Holder, Seat, VictimOrder};
use super::claim::{Assignment, Claim, FlavorId};
use super::demand::{Demand, live_pods, set_of};
use super::engine::Kueue;
use super::notes::{job_name, node_names, note, unbound_pods};
use super::plan::Plan;
use crate::cluster::{Cluster, JobEntry};
use crate::decision::{Log, about};
use crate::tree::QueueId;
use crate::{Action, Admission, Cause, Job, Pod, PodKey, StepKind};
use switchyard_format::counted;

/// About how long the controller of an evicted job takes to report that it has no active pods. Terminating pods don't count.
const SUSPENSION_DELAY: SimDuration = SimDuration::from_secs(1);

impl Kueue {
    /// Puts a job without quota in its queue, once its backoff is over.
    pub(super) fn enqueue(&mut self, JobEntry { job, queue, .. }: &JobEntry, now: SimTime) {
        if job.kueue.is_deactivated {
            return;
        }
        if let Some(end) = job.kueue.requeue_at.filter(|&end| end > now) {
            self.timers.backoffs.set(job.id, end);
            return;
        }
        let keeps_position = self.rules.settings.pods_ready.is_none_or(|ready| ready.keeps_position);
        let since = job.kueue.timed_out_at.filter(|_| !keeps_position).unwrap_or(job.created);
        self.pending.insert(job, *queue, since);
        self.status_changed(*queue, now);
    }

    pub(super) fn admit(&mut self, mut plan: Plan, cluster: &mut Cluster, now: SimTime, log: &mut Log) {
        let id = plan.id();
        let assigned: Vec<u32> = plan.seats.iter().filter_map(|seat| seat.node).collect();
        plan.notes.add(StepKind::Start, id, &|| {
            let detail = match &*assigned {
                [] => "Kueue only counts quota, so kube-scheduler still has to find nodes.".to_owned(),
                nodes => {
                    format!(
                        "Kueue assigns its {} to {}.",
                        counted(nodes.len(), "pod"),
                        node_names(cluster, nodes)
                    )
                }
            };
            (format!("Admit {}.", job_name(cluster, id)), detail)
        });
        plan.notes.flush(id, None, log);
        self.pending.remove(id);
        let Some(entry) = cluster.jobs.get_mut(&id) else {
            debug_assert!(false, "a job that is removed takes its plan with it");
            return;
        };
        let mut placed = plan.seats.iter().peekable();
        let seat = |(key, pod): (PodKey, &Pod)| {
            Seat::new(key, pod, placed.next_if(|seat| seat.index == key.index).and_then(|seat| seat.node))
        };
        let seats: Vec<Seat> = live_pods(&entry.job).take(plan.pods as usize).map(seat).collect();
        // An admission lists pods by index, so one that has ended or has no topology needs a stand-in.
        let count = seats.last().map_or(0, |seat| seat.index + 1);
        let mut nodes = assigned.first().map_or_else(Vec::new, |&first| vec![first; count as usize]);
        for (seat, &node) in plan.seats.iter().zip(&assigned) {
            nodes[seat.index as usize] = node;
        }
        let name = |flavor: FlavorId| Arc::clone(&self.rules.flavors[flavor].name);
        let main = plan.flavors.0.first().map_or_else(Arc::default, |&(_, flavor)| name(flavor));
        let mut admission = Admission { nodes, ..Admission::new(&main, count, now) };
        if plan.flavors.0.len() > 1 || entry.job.pod_sets.len() > 1 {
            let sets = 0..entry.job.pod_sets.len().max(1);
            admission.flavors = sets.map(|set| plan.flavors.of_set(set).map(name).collect()).collect();
        }
        self.admissions += 1;
        let status = &mut entry.job.kueue;
        (status.admission_number, status.timed_out_at, status.requeue_at) = (self.admissions, None, None);
        entry.job.admission = Some(admission.clone());
        log.decide(id, Action::Admit(admission));
        self.start(entry, plan.flavors, seats, now);
    }

    /// Takes in a job that already holds quota, or that has bound pods without it.
    pub(super) fn adopt(&mut self, id: JobId, cluster: &mut Cluster, now: SimTime) {
        let Some(JobEntry { job, queue, .. }) = cluster.jobs.get(&id) else { return };
        let flavors = self.flavors_held(job, *queue, cluster);
        let mut admission = job.admission.clone().unwrap_or_else(|| {
            let since = job.bound_since().unwrap_or(now);
            let last_bound =
                job.pods.iter().rposition(|pod| pod.bound.is_some()).map_or(0, |index| index + 1);
            Admission::new("", job.min_pods.max(last_bound as u32), since)
        });
        if let Some(&(_, flavor)) = flavors.0.first().filter(|_| admission.flavors.is_empty()) {
            admission.flavor = Arc::clone(&self.rules.flavors[flavor].name);
        }
        let seats = seats_of(job, &admission, &|pod| {
            self.rules.topology_flavor(&flavors, set_of(job, pod)).is_some()
        });
        self.admissions = self.admissions.max(job.kueue.admission_number);
        if let Some(entry) = cluster.jobs.get_mut(&id) {
            let had_quota = entry.job.admission.replace(admission).is_some();
            self.start(entry, flavors, seats, now);
            if !had_quota && self.timers.releases.get(id).is_some() {
                self.start_draining(entry, now);
            }
        }
    }

    /// The flavors that a job's admission names, or else those that its pods run on. In a queue without flavors it has none,
    /// and counts against nothing.
    fn flavors_held(&self, job: &Job, queue: QueueId, cluster: &Cluster) -> Assignment {
        let (all, mut held) = (&self.rules.flavors, Assignment::default());
        let Some(demand) = Demand::of(job, u32::MAX) else { return held };
        for (set, charge) in demand.sets.iter().zip(self.rules.charges(queue, &demand)) {
            let listed = job.admission.as_ref().and_then(|admission| admission.flavors.get(set.index));
            let main = job.admission.as_ref().map(|admission| std::slice::from_ref(&admission.flavor));
            let names = listed.map(Vec::as_slice).or(main).unwrap_or_default();
            let is_named = |&flavor: &FlavorId| names.contains(&all[flavor].name);
            // A flavor that was taken out of the queue keeps its jobs, which count against no other.
            let is_retired = |flavor: &FlavorId| {
                listed.is_some() && is_named(flavor) && !self.rules.queues[queue].has_flavor(*flavor)
            };
            let has_pods = |&flavor: &FlavorId| {
                let pods = job.pods.iter().skip(set.first as usize).take(set.pods as usize);
                let mut bindings = pods.filter_map(|pod| pod.bound.as_ref());
                bindings.all(|binding| all[flavor].includes(&cluster.nodes[binding.node as usize].node))
            };
            for part in &charge.parts {
                let mut choices = self.rules.choices(queue, part).iter().copied();
                let flavor = choices.clone().find(is_named).or_else(|| (0..all.len()).find(is_retired));
                let flavor = flavor.or_else(|| choices.clone().find(has_pods)).or_else(|| choices.next());
                held.0.extend(flavor.map(|flavor| (set.index, flavor)));
            }
        }
        held
    }

    fn claim_of(&self, job: &Job, queue: QueueId, flavors: &Assignment, seats: &[Seat]) -> Claim {
        let demand = Demand::of_pods(job, &mut seats.iter().map(|seat| seat.index));
        demand.map_or_else(Claim::default, |demand| self.rules.claim(queue, flavors, &demand))
    }

    /// Counts an admitted job's quota, and hands its pods to kube-scheduler.
    fn start(
        &mut self,
        JobEntry { job, queue, .. }: &JobEntry,
        flavors: Assignment,
        seats: Vec<Seat>,
        now: SimTime,
    ) {
        let since = job.admission.as_ref().map_or(now, |admission| admission.since);
        let is_evicted =
            job.pods.iter().any(|pod| pod.is_terminating) && !job.pods.iter().any(Pod::is_running);
        let admitted = Reverse((since, job.kueue.admission_number, job.id));
        let order = VictimOrder { is_staying: !is_evicted, priority: job.priority, admitted };
        let claim = self.claim_of(job, *queue, &flavors, &seats);
        let is_protected = job.admission.as_ref().is_some_and(|admission| admission.is_protected);
        let holder = Holder {
            id: job.id,
            queue: *queue,
            order,
            created: job.created,
            flavors,
            is_protected,
            claim,
            seats,
        };
        for seat in &holder.seats {
            self.sync_pod(job, seat.index, &holder, now);
        }
        if let Some(ready) =
            self.rules.settings.pods_ready.filter(|_| !holder.is_ready(job) && job.stalled.is_none())
        {
            self.timers.deadlines.set(job.id, if is_evicted { SimTime::MAX } else { since + ready.timeout });
        }
        holder.book(&mut self.ledger, &mut self.topologies, 1);
        self.admitted.insert(holder);
        if is_evicted {
            self.schedule_release(job, now);
        }
        self.status_changed(*queue, now);
    }

    /// Evicts a plan's victims, and returns whether any weren't being evicted already.
    pub(super) fn preempt(
        &mut self,
        mut plan: Plan,
        cluster: &mut Cluster,
        now: SimTime,
        log: &mut Log,
    ) -> bool {
        let id = plan.id();
        plan.note_waiting_for_victims(cluster);
        plan.victims
            .retain(|(victim, _)| self.admitted.get(*victim).is_some_and(|holder| !holder.is_evicted()));
        for (position, &(victim, cause)) in plan.victims.iter().enumerate() {
            plan.notes.flush(id, (position + 1 < plan.victims.len()).then_some(victim), log);
            log.decide(id, Action::Evict(self.evict(victim, cluster, now), cause));
        }
        !plan.victims.is_empty()
    }

    /// Evicts a job whose pods didn't all start in time.
    pub(super) fn time_out(&mut self, id: JobId, cluster: &mut Cluster, now: SimTime, log: &mut Log) {
        let (Some(ready), Some(holder), Some(JobEntry { job, .. })) =
            (self.rules.settings.pods_ready, self.admitted.get(id), cluster.jobs.get_mut(&id))
        else {
            debug_assert!(false, "only admitted jobs have a deadline");
            return;
        };
        let status = &mut job.kueue;
        // An earlier scheduler may have counted this timeout without getting to evict the job.
        if status.timed_out_at.is_none() {
            status.timeouts = status.timeouts.saturating_add(1);
            status.is_deactivated = status.timeouts > ready.max_requeues;
            (status.timed_out_at, status.requeue_at) =
                (Some(now), Some(now + ready.backoff(status.timeouts)));
        }
        let backoff = ready.backoff(status.timeouts);
        log.truncate(id, 0);
        note(log, StepKind::Check, id, &|| {
            let detail = format!(
                "After {}, {} still hadn't been scheduled.",
                ready.timeout,
                unbound_pods(job, holder)
            );
            (about(job.title(), "wasn't ready in time."), detail)
        });
        note(log, StepKind::Evict, id, &|| match job.kueue.is_deactivated {
            true => (format!("Deactivate {}.", job.name), "It has used up its retries.".to_owned()),
            false => (
                format!("Evict {}.", job.name),
                format!("It gives up its quota, and may try again in {backoff}."),
            ),
        });
        log.decide(id, Action::Evict(self.evict(id, cluster, now), Cause::Timeout));
    }

    /// Returns the pods that are now terminating.
    fn evict(&mut self, id: JobId, cluster: &mut Cluster, now: SimTime) -> Vec<PodKey> {
        let Some(mut holder) = self.admitted.remove(id) else { return Vec::new() };
        holder.order.is_staying = false;
        let keys: Vec<PodKey> =
            holder.seats.iter().map(|seat| PodKey { job: id, index: seat.index }).collect();
        for &key in &keys {
            cluster.update_pod(key, |pod| pod.is_terminating = true);
            self.placer.stop(key, now);
        }
        if self.timers.deadlines.get(id).is_some() {
            self.timers.deadlines.set(id, SimTime::MAX);
        }
        self.admitted.insert(holder);
        cluster.jobs.get(&id).into_iter().for_each(|entry| self.schedule_release(&entry.job, now));
        keys
    }

    fn schedule_release(&mut self, evicted: &Job, now: SimTime) {
        if !evicted.kueue.holds_quota_while_terminating {
            self.timers.releases.set(evicted.id, now + SUSPENSION_DELAY);
        }
    }

    /// Frees the quota of an evicted job. Its pods keep their nodes until they are gone.
    pub(super) fn start_draining(&mut self, entry: &mut JobEntry, now: SimTime) {
        let Some(holder) = self.admitted.remove(entry.job.id) else { return };
        self.release_quota(&holder, now);
        entry.job.admission = None;
        self.draining.insert(holder.id);
    }

    /// Returns a draining job to its queue once its last pod is gone.
    pub(super) fn draining_pod_changed(&mut self, key: PodKey, entry: &JobEntry, now: SimTime) {
        if entry.job.pods[key.index as usize].bound.is_none() {
            self.remove_pod(key, now);
        }
        if are_pods_gone(&entry.job) {
            self.draining.remove(&key.job);
            self.enqueue(entry, now);
        }
    }

    /// Reacts to a pod of an admitted job that has ended, started terminating or been replaced.
    pub(super) fn pod_changed(&mut self, key: PodKey, entry: &mut JobEntry, now: SimTime) {
        let Some(mut holder) = self.admitted.remove(key.job) else { return };
        let job = &entry.job;
        self.sync_pod(job, key.index, &holder, now);
        if job.pods[key.index as usize].has_ended && holder.seat(key.index).is_some() {
            holder.book(&mut self.ledger, &mut self.topologies, -1);
            holder.seats.retain(|seat| seat.index != key.index);
            holder.claim = self.claim_of(job, holder.queue, &holder.flavors, &holder.seats);
            holder.book(&mut self.ledger, &mut self.topologies, 1);
            self.wake_soon(holder.queue, now);
        }
        if holder.is_evicted() && are_pods_gone(job) {
            self.release(&holder, now);
            entry.job.admission = None;
            self.enqueue(entry, now);
        } else {
            if holder.is_ready(job) {
                self.timers.deadlines.remove(key.job);
            }
            self.admitted.insert(holder);
        }
    }

    /// Frees the quota and the nodes of a job that has been taken out of `admitted`.
    pub(super) fn release(&mut self, holder: &Holder, now: SimTime) {
        for seat in &holder.seats {
            self.remove_pod(PodKey { job: holder.id, index: seat.index }, now);
        }
        self.release_quota(holder, now);
    }

    fn release_quota(&mut self, holder: &Holder, now: SimTime) {
        holder.book(&mut self.ledger, &mut self.topologies, -1);
        self.timers.deadlines.remove(holder.id);
        self.timers.releases.remove(holder.id);
        self.wake_soon(holder.queue, now);
    }
}

fn are_pods_gone(job: &Job) -> bool {
    job.pods.iter().all(|pod| pod.bound.is_none() && !pod.is_terminating)
}

/// The pods that an existing admission covers. Bound pods always count, on the node where they are.
fn seats_of(job: &Job, admission: &Admission, has_topology: &dyn Fn(u32) -> bool) -> Vec<Seat> {
    let is_bound = |pod: &Pod| pod.bound.is_some();
    let bound_beyond = job.pods.iter().skip(admission.pods as usize).filter(|pod| is_bound(pod)).count();
    let unbound = live_pods(job).filter(|(key, pod)| key.index < admission.pods && !is_bound(pod)).count();
    let mut places_left = unbound.saturating_sub(bound_beyond);
    let mut seats = Vec::new();
    for (key, pod) in live_pods(job) {
        if is_bound(pod) || places_left > 0 {
            places_left -= usize::from(!is_bound(pod));
            let bound = pod.bound.as_ref().map(|binding| binding.node);
            let node = bound.or(admission.nodes.get(key.index as usize).copied());
            seats.push(Seat::new(key, pod, node.filter(|_| has_topology(key.index))));
        }
    }
    seats
}
