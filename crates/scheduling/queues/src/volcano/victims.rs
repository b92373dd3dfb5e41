//! Which of a node's pods the plugins name as possible victims.

use std::collections::BTreeMap;

use switchyard_model::JobId;

use super::config::{Plugin, Tiers};
use super::heap::Heap;
use super::resources::{GPUS, REQUESTABLE, Resources};
use super::session::{Session, Tally};
use crate::cluster::JobEntry;
use crate::tree::QueueId;
use crate::{PodKey, Usage};

/// Dominant shares that differ by less than this are equal to the drf plugin.
const SHARE_TOLERANCE: f64 = 1e-6;

/// The answer of the tier that decided.
#[derive(Default)]
pub(super) struct Verdict {
    pub(super) victims: Vec<PodKey>,
    /// The plugin that proposed the victims. The tier's other plugins only narrowed its list.
    pub(super) named_by: Option<Plugin>,
    /// The candidates that aren't victims, each with the plugin that left it out.
    pub(super) spared: Vec<(PodKey, Plugin)>,
}

impl Session<'_> {
    /// Asks the tiers which candidates `evictor` may evict. An empty answer isn't a veto: the next tier is asked.
    pub(super) fn verdict(&self, tiers: &Tiers, evictor: PodKey, candidates: &[PodKey]) -> Verdict {
        for tier in tiers {
            let mut verdict = Verdict::default();
            for &plugin in tier {
                let named = self.named_by(plugin, evictor, candidates);
                if named.is_empty() {
                    verdict.victims.clear();
                    break;
                }
                // Volcano can't tell an empty intersection from no answer yet, so the next plugin starts over.
                let is_first = verdict.victims.is_empty();
                if is_first {
                    verdict =
                        Verdict { victims: candidates.to_vec(), named_by: Some(plugin), spared: Vec::new() };
                }
                let spared = verdict.victims.extract_if(.., |pod| !named.contains(pod));
                verdict.spared.extend(spared.map(|pod| (pod, plugin)));
                if is_first {
                    verdict.victims = named;
                }
            }
            if !verdict.victims.is_empty() {
                return verdict;
            }
        }
        Verdict::default()
    }

    /// Whether any tier could name a pod of this job for another job of this priority, whatever else is on its node.
    pub(super) fn could_name(&self, tiers: &Tiers, victim: &JobEntry, priority: i32) -> bool {
        let is_borrowing =
            |request: Usage| self.is_borrowing(victim.queue, self.held(victim.queue), request.into());
        let could = |plugin: &Plugin| match plugin {
            Plugin::Priority => victim.job.priority < priority,
            Plugin::Gang => {
                victim.job.pods.len() > victim.job.min_pods as usize
                    && Tally::of(victim).ready > victim.job.min_pods
            }
            Plugin::Conformance => !victim.job.volcano.is_critical,
            Plugin::Proportion => !self.held(victim.queue).fits_in(self.entitlements[victim.queue].deserved),
            // Only the kinds of resources matter, so the total of identical pods can stand for each of them.
            Plugin::Capacity if victim.job.volcano.is_uniform => is_borrowing(victim.held),
            Plugin::Capacity => victim.job.pods.iter().any(|pod| is_borrowing(pod.spec.requests.into())),
            _ => true,
        };
        // From the third plugin on, an answer can replace the earlier ones.
        tiers.iter().any(|tier| match &tier[..] {
            [] => false,
            [_, _, .., last] => could(last),
            both => both.iter().all(could),
        })
    }

    /// Whether a queue has more than it deserves of a listed resource that a pod uses, or lists none of them.
    fn is_borrowing(&self, queue: QueueId, held: Resources, request: Resources) -> bool {
        let deserved = self.entitlements[queue].deserved;
        // A team has no quota for other resources, so Volcano's rule would count every pod without GPUs as borrowing.
        if self.engine.specs[queue].is_team {
            return request[GPUS] > 0.0 && held[GPUS] > deserved[GPUS];
        }
        let mut listed =
            REQUESTABLE.into_iter().filter(|&resource| request[resource] > 0.0 && deserved[resource] > 0.0);
        listed.clone().next().is_none() || listed.any(|resource| held[resource] > deserved[resource])
    }

    fn named_by(&self, plugin: Plugin, evictor: PodKey, candidates: &[PodKey]) -> Vec<PodKey> {
        let mut named = candidates.to_vec();
        let (own, wanted) = (self.entry(evictor.job), self.request(evictor));
        // What each job would lose with the pods that were visited so far.
        let mut losses: BTreeMap<JobId, Usage> = BTreeMap::new();
        let mut lose = |pod: PodKey| {
            let loss = losses.entry(pod.job).or_default();
            *loss += self.request(pod);
            *loss
        };
        match plugin {
            Plugin::Priority => named.retain(|&pod| {
                if pod.job == evictor.job {
                    self.pod(pod).spec.priority < self.pod(evictor).spec.priority
                } else {
                    self.job(pod.job).priority < own.job.priority
                }
            }),
            Plugin::Gang => named.retain(|&pod| {
                let entry = self.entry(pod.job);
                entry.job.pods.len() > entry.job.min_pods as usize
                    && i64::from(Tally::of(entry).ready) - lose(pod).pods >= entry.job.min_pods.into()
            }),
            Plugin::Drf => {
                let share = |held: Usage| Resources::from(held).dominant_share(self.total);
                let own_share = share(own.held + wanted);
                named.retain(|&pod| {
                    own_share <= share(self.entry(pod.job).held - lose(pod)) + SHARE_TOLERANCE
                });
            }
            Plugin::Proportion | Plugin::Capacity => return self.above_deserved(evictor, named),
            _ => named.retain(|pod| !self.job(pod.job).volcano.is_critical),
        }
        named
    }

    /// The candidates whose queues, without those named before them, still have more than they deserve.
    fn above_deserved(&self, evictor: PodKey, mut candidates: Vec<PodKey>) -> Vec<PodKey> {
        let (queue, wanted) = (self.entry(evictor.job).queue, Resources::from(self.request(evictor)));
        if self.config.uses_capacity() {
            let before = |one, other| self.victim_before(one, other, queue);
            let mut heap = Heap::new(candidates, &before);
            candidates = std::iter::from_fn(|| heap.pop(&before)).collect();
        }
        // What each queue has left. A node's pods belong to only a few queues.
        let mut remaining: Vec<(QueueId, Usage)> = Vec::new();
        candidates.retain(|&pod| {
            let (queue, usage) = (self.entry(pod.job).queue, self.request(pod));
            let place = remaining.iter().position(|(known, _)| *known == queue).unwrap_or_else(|| {
                remaining.push((queue, self.cluster.queues[queue].held));
                remaining.len() - 1
            });
            let left = &mut remaining[place].1;
            let (held, request) = (Resources::from(*left), Resources::from(usage));
            let is_named = if self.config.uses_capacity() {
                REQUESTABLE.iter().any(|&resource| request[resource] > 0.0 && wanted[resource] > 0.0)
                    && self.engine.specs[queue].guarantee.fits_in(held - request)
                    && self.is_borrowing(queue, held, request)
            } else {
                !held.fits_in(self.entitlements[queue].deserved)
            };
            if is_named {
                *left -= usage;
            }
            is_named
        });
        candidates
    }
}
