//! Says why each job that isn't running is waiting.

use switchyard_model::{JobId, SimTime};

use super::admitted::Holder;
use super::claim::Assignment;
use super::demand::{Demand, set_of};
use super::engine::Kueue;
use super::notes::{Notes, job_name, job_title, note, unbound_pods};
use super::pending::Entry;
use super::plan::{Outcome, Plan};
use crate::cluster::Cluster;
use crate::decision::{Log, about};
use crate::{Job, Step, StepKind};
use switchyard_format::counted;

impl Kueue {
    /// Logs why each pending job is pending. This runs on a copy of the scheduler.
    pub(super) fn explain(&mut self, cluster: &mut Cluster, now: SimTime, log: &mut Log) {
        for job in cluster.waiting.iter().filter_map(|id| Some(&cluster.jobs.get(id)?.job)) {
            if let Some(holder) = self.admitted.get(job.id) {
                self.explain_admitted(job, holder, cluster, now, log);
            } else if self.draining.contains(&job.id) {
                note(log, StepKind::Wait, job.id, &|| {
                    let detail = "It has given up its quota, and its pods are terminating.";
                    (about(job.title(), "is being evicted."), detail.to_owned())
                });
            } else if let Some(mut plan) = self.plan_through_flavors(job.id, cluster) {
                if let Some(entry) = self.pending.get(job.id).filter(|_| plan.is_viable()) {
                    self.explain_delay(entry, &mut plan, cluster);
                    let sets = Demand::of(job, plan.pods).map(|demand| demand.sets).unwrap_or_default();
                    if let Some(why) =
                        sets.iter().find_map(|set| self.why_no_node(job, &plan.flavors, set.first, cluster))
                    {
                        let text = || about(job.title(), "would get quota, but no node can run it.");
                        plan.notes.add(StepKind::NoRoom, job.id, &|| (text(), why.clone()));
                    }
                }
                plan.notes.flush(job.id, None, log);
            } else {
                explain_absent(job, now, log);
            }
        }
        // Only a cycle shows which heads lose out to other heads.
        if self.blocked.is_empty() {
            let mut trial = Log::of_pending();
            self.run_cycle(cluster, now, &mut trial);
            let has_lost = |steps: &[Step]| steps.last().is_some_and(|step| step.kind == StepKind::Wait);
            log.steps.extend(trial.steps.into_iter().filter(|(_, steps)| has_lost(steps)));
        }
    }

    /// A search that stops at a flavor without room goes on with the next flavor in the next cycle. This follows all of them.
    fn plan_through_flavors(&mut self, id: JobId, cluster: &Cluster) -> Option<Plan> {
        self.pending.set_next_flavor(id, 0);
        let mut plan = self.plan(id, None, cluster, true)?;
        while !plan.is_viable() && plan.next_flavor > 0 {
            self.pending.set_next_flavor(id, plan.next_flavor);
            let later = self.plan(id, None, cluster, true)?;
            // A flavor that only lacks room now says more than one that can't be used.
            if later.outcome == Outcome::NoFlavor && plan.outcome == Outcome::NoVictims {
                break;
            }
            plan.notes.continue_with(later.notes);
            plan = Plan { notes: plan.notes, ..later };
        }
        Some(plan)
    }

    /// Why a pod with these flavors wouldn't fit even on an empty cluster, or `None` if it would.
    fn why_no_node(&self, job: &Job, flavors: &Assignment, pod: u32, cluster: &Cluster) -> Option<String> {
        let own = || flavors.of_set(set_of(job, pod)).map(|flavor| &self.rules.flavors[flavor]);
        let why = cluster.why_no_node(&self.confined(job, flavors, pod, None))?;
        own().find_map(|flavor| flavor.why_no_node(cluster)).or(Some(why))
    }

    /// Why a job waits although it fits, or has victims.
    fn explain_delay(&self, entry: &Entry, plan: &mut Plan, cluster: &Cluster) {
        let (id, queue) = (plan.id(), self.rules.name(entry.queue));
        let title = job_title(cluster, id);
        let head = self.pending.head(entry.queue).map(|head| head.rank.id).filter(|&head| head != id);
        let blocker =
            self.blocking_job().filter(|_| plan.outcome == Outcome::Fits || !self.blocked.is_empty());
        let words = if let Some(blocker) = blocker {
            let detail =
                format!("blockAdmission waits for all pods of {} to start.", job_name(cluster, blocker));
            ("Kueue has stopped admitting jobs.".to_owned().into(), detail)
        } else if self.pending.is_parked(entry) {
            let detail = match self.timers.wake_ups.contains_key(&self.rules.roots[entry.queue]) {
                true => "Kueue will retry it within a second.",
                false => "It didn't fit earlier, and Kueue only retries when quota is freed.",
            };
            (about(title, "was set aside as inadmissible."), detail.to_owned())
        } else if let Some(head) = head {
            let detail = match self.rules.queues[entry.queue].is_strict {
                true => format!("With StrictFIFO, only the first job in {queue} can be admitted."),
                false => format!("Kueue takes one job from {queue} at a time."),
            };
            (about(title, &format!("is behind {}.", job_name(cluster, head))), detail)
        } else if plan.outcome == Outcome::Preempts {
            return plan.note_waiting_for_victims(cluster);
        } else {
            (about(title, "goes next."), "Kueue will admit it in the next cycle.".to_owned())
        };
        plan.notes.drop_evictions();
        plan.notes.add(StepKind::Wait, id, &|| words.clone());
    }

    fn explain_admitted(&self, job: &Job, holder: &Holder, cluster: &Cluster, now: SimTime, log: &mut Log) {
        let (title, mut notes) = (job.title(), Notes::new(true));
        let all = counted(holder.seats.len(), "pod");
        if holder.is_evicted() {
            let detail = match job.kueue.holds_quota_while_terminating {
                true => "It keeps its quota until all its pods are gone.",
                false => "It gives up its quota as soon as its pods are terminating.",
            };
            notes.add(StepKind::Wait, job.id, &|| (about(title, "is being evicted."), detail.to_owned()));
        } else if let Some(seat) = holder.unbound(job).next() {
            notes.add(StepKind::Check, job.id, &|| {
                let detail = match self.timers.deadlines.get(job.id) {
                    Some(at) if at <= now => {
                        "Its pods haven't all started in time, so Kueue may evict it.".to_owned()
                    }
                    Some(at) => {
                        format!("Kueue will evict it in {} unless all its pods have started.", at.since(now))
                    }
                    None => "It keeps the quota no matter how long its pods are pending.".to_owned(),
                };
                (about(title, "has quota."), detail)
            });
            let text = format!("No node has room for {}.", unbound_pods(job, holder));
            match self.placer.kube.why_not(&self.confined(job, &holder.flavors, seat.index, seat.node)) {
                Some(message) => notes.add(StepKind::NoRoom, job.id, &|| {
                    let terminating = || {
                        let evicted = job_name(cluster, *self.draining.first()?);
                        Some(format!("The evicted pods of {evicted} are still terminating."))
                    };
                    let why =
                        self.why_no_node(job, &holder.flavors, seat.index, cluster).or_else(terminating);
                    (text.clone(), why.map_or_else(|| message.clone(), |why| format!("{message} {why}")))
                }),
                None => notes.add(StepKind::Wait, job.id, &|| {
                    (about(title, "starts next."), "kube-scheduler hasn't tried its pods yet.".to_owned())
                }),
            }
        } else {
            let detail = || "A partially admitted job never scales up.".to_owned();
            notes.add(StepKind::Wait, job.id, &|| {
                (about(title, &format!("is running with only {all}.")), detail())
            });
        }
        notes.flush(job.id, None, log);
    }
}

/// Why a job is neither admitted nor in its queue.
fn explain_absent(job: &Job, now: SimTime, log: &mut Log) {
    note(log, StepKind::Wait, job.id, &|| {
        let (title, status) = (job.title(), &job.kueue);
        if !status.is_deactivated {
            let delay = status.requeue_at.unwrap_or(now).since(now);
            let detail = format!("Its pods didn't all start in time. It returns to its queue in {delay}.");
            (about(title, "timed out and must wait to try again."), detail)
        } else if status.timeouts > 0 {
            (
                about(title, "was deactivated."),
                "It timed out more times than backoffLimitCount allows.".to_owned(),
            )
        } else {
            (about(title, "is deactivated."), "Its Workload has spec.active set to false.".to_owned())
        }
    });
}
