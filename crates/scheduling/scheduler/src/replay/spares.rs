//! Moves hot spares into and out of service during a replay.

use switchyard_model::NodeId;

use super::driver::Driver;

impl Driver {
    /// Replaces a node that is down or has lost a GPU. After its repair, the node becomes a spare unless it is still needed.
    pub(super) fn update_spares(&mut self, node: NodeId) {
        let Some(environment) = &mut self.environment else { return };
        let is_healthy = !environment.down.contains(&node) && self.cluster.broken(node).is_empty();
        let spares = &mut environment.spares;
        if !is_healthy && !spares.has_failed(node) {
            if let Some(spare) = spares.fail(node) {
                self.set_in_service(spare, true);
            }
        } else if is_healthy && spares.has_failed(node) {
            // A node that lost only some of its GPUs may be running jobs on the others.
            if !spares.repair(node)
                && self.cluster.running().any(|job| job.placement.share_of(node).is_some())
            {
                spares.activate(node);
            }
            let is_needed = !spares.is_standby(node);
            self.set_in_service(node, is_needed);
        }
    }

    /// Activates and returns the extra spares that pending jobs need. Unless the hardware has just changed, only the jobs that were
    /// submitted from index `first_new` on can need any.
    pub(super) fn activate_spares(&mut self, first_new: usize) -> Vec<NodeId> {
        let Some(environment) = self.environment.as_mut().filter(|own| own.reliability.spares > 0) else {
            return Vec::new();
        };
        let cluster = &self.cluster;
        let new = self.jobs.get(first_new..self.submitted).unwrap_or_default();
        let jobs: &mut dyn Iterator<Item = _> = if environment.changed_at == self.now {
            &mut cluster.pending()
        } else {
            &mut new.iter().filter_map(|job| cluster.pending_job(job.spec.id))
        };
        self.scheduler
            .activate_spares(cluster, jobs, &mut environment.spares, &|node| cluster.is_in_service(node))
    }
}
