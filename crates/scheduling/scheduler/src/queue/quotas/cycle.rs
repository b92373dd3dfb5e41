//! Runs the scheduler's cycles, and turns its bindings and evictions into starts and preemptions of whole jobs.

use switchyard_model::{JobId, NodeId, NodeShare, PreemptMode, SimTime};
use switchyard_queues::{Action, Binding, Cause, Decision, Job, Kind, PodKey};

use super::{CYCLE_PERIOD, State, dump, jobs};
use crate::pass::Pass;
use crate::queue::BoundPod;

use crate::{Cluster, Preemption};

/// Kueue needs one cycle for each job in a queue, so a pass may run this many cycles in addition to a few for each pending job.
const SPARE_CYCLES: usize = 1_000;

impl State {
    /// Runs cycles until the scheduler has nothing more to do now, or has to wait for a running job to leave.
    pub(super) fn run_cycles(&mut self, pass: &mut Pass<'_>) {
        let now = pass.now;
        if let Some(until) = self.waits_for_victims_until(pass) {
            self.next_cycle = Some(until);
            return;
        }
        let mut wake = None;
        for _ in 0..SPARE_CYCLES + 8 * pass.cluster.waiting() {
            self.has_news = false;
            let decisions = self.scheduler.cycle(now, &mut self.draws);
            let is_looping = self.apply_decisions(decisions, pass);
            if is_looping {
                // The jobs would evict each other forever, so stop running cycles until the cluster or the queue changes.
                (self.has_news, self.next_cycle) = (false, None);
                return;
            }
            wake = if self.has_news { Some(now) } else { self.scheduler.wake_at(now) };
            if wake.is_none_or(|at| at > now) || !pass.preemptions.is_empty() {
                break;
            }
        }
        self.next_cycle = wake.map(|at| if at > now { at } else { now + CYCLE_PERIOD });
    }

    /// The time until which KAI waits for victims whose grace period is over.
    ///
    /// A live cluster reports their ends milliseconds apart, but the real KAI runs only once per period, so it sees them
    /// leave together. A cycle in between would hand out the first free GPUs, and then evict more jobs.
    fn waits_for_victims_until(&self, pass: &Pass<'_>) -> Option<SimTime> {
        if self.scheduler.kind() != Kind::Kai {
            return None;
        }
        let ends = self.evicted.iter().filter_map(|&job| Some(pass.cluster.running_job(job)?.expected_end));
        let last_due = ends.filter(|&end| end <= pass.now).max()?;
        Some(last_due + CYCLE_PERIOD).filter(|&until| until > pass.now)
    }

    /// Applies the scheduler's bindings and evictions. Returns whether an eviction was refused because it would continue a loop.
    fn apply_decisions(&mut self, decisions: Vec<Decision>, pass: &mut Pass<'_>) -> bool {
        // Each victim with the job that it makes room for, and whether its eviction goes ahead.
        let mut victims: Vec<(JobId, JobId, bool)> = Vec::new();
        for mut decision in decisions {
            match &mut decision.action {
                Action::Bind(pods) => self.bind(decision.job, pods, pass.cluster),
                Action::Evict(pods, cause) => {
                    for victim in pods.iter().map(|pod| pod.job) {
                        if victims.iter().all(|(known, ..)| *known != victim) {
                            // A timeout comes after a delay, so it can't keep a pass from ending.
                            let goes_ahead =
                                *cause == Cause::Timeout || self.loops.allows(victim, decision.job);
                            victims.push((victim, decision.job, goes_ahead));
                        }
                    }
                    pods.retain(|pod| {
                        victims.iter().any(|&(job, _, goes_ahead)| job == pod.job && goes_ahead)
                    });
                    if pods.is_empty() {
                        continue;
                    }
                }
                _ => {}
            }
            self.decisions.push(decision);
        }
        for &(victim, by, goes_ahead) in &victims {
            if goes_ahead {
                self.evict(victim, by, pass);
            } else {
                self.undo_eviction(victim, pass.now);
            }
        }
        victims.iter().any(|(.., goes_ahead)| !goes_ahead)
    }

    /// Records the bindings of a job's pods, and gives each pod the lowest-numbered free GPUs of a model that it accepts.
    pub(super) fn bind(&mut self, id: JobId, bindings: &[(PodKey, Binding)], cluster: &Cluster) {
        let Some(job) = cluster.pending_job(id) else {
            // The cluster can't grow a running job, so only the scheduler knows about these pods.
            debug_assert!(
                dump::contains(cluster, id),
                "only an elastic job from a dump gets pods while it runs"
            );
            return;
        };
        let (sizes, is_dumped) = (jobs::sizes(job, cluster), dump::contains(cluster, id));
        for (key, binding) in bindings {
            let node = NodeId(binding.node);
            let (mut free, mut free_gpus) =
                cluster.node(node).map(|state| (state.free, state.free_gpus)).unwrap_or_default();
            for other in self.bound.values().flatten().filter(|other| other.share.node == node) {
                free = free.minus(&dump::at_most(other.share.resources(), free));
                free_gpus = free_gpus.minus(other.share.gpus);
            }
            let size = sizes[key.index as usize];
            let size = if is_dumped { dump::at_most(size, free) } else { size };
            let accepted =
                free_gpus.intersection(cluster.fleet().gpus_of_models(node, &job.named().gpu_models));
            // A job that doesn't get all its GPUs here is stopped before it starts.
            let gpus = accepted.lowest(size.gpus).unwrap_or_default();
            let share = NodeShare { node, cpus: size.cpus, memory_mib: size.memory_mib, gpus };
            self.bound.entry(id).or_default().push(BoundPod { share, since: binding.since });
        }
    }

    fn evict(&mut self, victim: JobId, by: JobId, pass: &mut Pass<'_>) {
        if pass.cluster.running_job(victim).is_none() {
            // The job hasn't started, so its pods are deleted without a grace period.
            self.recreate_pods(victim, pass.now);
        } else if self.evicted.insert(victim) {
            let pods = self.scheduler.job(victim).into_iter().flat_map(Job::keyed_pods);
            let others: Vec<PodKey> = pods.filter(|(_, pod)| pod.is_running()).map(|(key, _)| key).collect();
            others.into_iter().for_each(|pod| self.scheduler.terminate_pod(pod, pass.now));
            pass.preemptions.push(Preemption {
                victim,
                by,
                mode: PreemptMode::Requeue,
                grace: dump::grace(pass.cluster, victim),
            });
        }
    }

    fn undo_eviction(&mut self, victim: JobId, now: SimTime) {
        let Some(mut job) = self.scheduler.job(victim).cloned() else { return };
        job.pods.iter_mut().for_each(|pod| pod.is_terminating = false);
        let result = self.scheduler.add_job(job, now);
        debug_assert!(result.is_ok(), "the job was there before");
    }
}
