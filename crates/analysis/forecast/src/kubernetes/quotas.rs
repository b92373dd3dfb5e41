//! Holds back the pods that don't exist yet until their ResourceQuotas have room for them.

use switchyard_site::kubernetes::{ClusterState, PodState, Quota};

/// What is in use of each quota during a run.
pub(super) struct Quotas(Vec<Quota>);

impl Quotas {
    pub(super) fn new(state: &ClusterState) -> Self {
        Quotas(state.quotas.clone())
    }

    /// Charges a new pod to its quotas if all of them have room, and returns whether they did.
    pub(super) fn admit(&mut self, pod: &PodState) -> bool {
        let charges = &pod.diagnosis.quota_charges;
        let has_room =
            |&(index, amount): &(usize, u64)| amount <= self.0[index].hard.saturating_sub(self.0[index].used);
        let fits = charges.iter().all(has_room);
        if fits {
            charges.iter().for_each(|&(index, amount)| self.0[index].used += amount);
        }
        fits
    }

    /// Releases a pod's quota. Returns whether the pod used any quota.
    pub(super) fn release(&mut self, pod: &PodState) -> bool {
        for &(index, amount) in &pod.diagnosis.quota_charges {
            self.0[index].used = self.0[index].used.saturating_sub(amount);
        }
        !pod.diagnosis.quota_charges.is_empty()
    }
}
