//! The eviction of gangs that have stayed below their minimum for too long.

use std::collections::BTreeMap;

use switchyard_model::{JobId, SimTime};

use super::session::Session;
use super::trial::Victim;
use crate::{Action, Cause, PodKey};

impl Session<'_> {
    /// `stale_since` remembers between cycles when each gang was first seen below its minimum.
    pub(super) fn evict_stale_gangs(&mut self, stale_since: &mut BTreeMap<JobId, SimTime>) {
        for (id, since) in std::mem::take(stale_since) {
            if self.roster.below_minimum.contains(&id) {
                stale_since.insert(id, since);
            }
        }
        for id in self.roster.below_minimum.clone() {
            let since = *stale_since.entry(id).or_insert(self.now);
            let job = &self.entry(id).job;
            let grace = job.kai.staleness_grace_period.unwrap_or(self.rules.config.staleness_grace_period);
            let victims = job.keyed_pods().filter_map(Victim::new).filter(|victim| !victim.was_evicted);
            let (pods, nodes): (Vec<PodKey>, Vec<u32>) =
                victims.map(|victim| (victim.key, victim.binding.node)).unzip();
            if pods.is_empty() || self.is_before(since + grace) {
                continue;
            }
            self.note(id, &|session| session.stale_step(id, since));
            let start = self.checkpoint();
            for &pod in &pods {
                self.transaction.evict(pod);
                self.roster.withdrawn.insert(pod);
            }
            self.keep(start, &nodes);
            self.outlook.is_unsettled = true;
            self.log.decide(id, Action::Evict(pods, Cause::Timeout));
        }
    }
}
