//! Finds the extra hot spares that pending jobs need.
//!
//! One spare for each failed node isn't always enough. The spare may be in another rack or partition, or have other GPUs, and
//! the node that a job needs may itself have become a spare after its repair.

use std::cell::LazyCell;
use std::sync::Arc;

use switchyard_model::{GpuSet, NodeId, SparePool};

use crate::place::{Layout, Need, offers};
use crate::request::parts_on;
use crate::{Cluster, Pending, Scheduler, domains};

impl Scheduler {
    /// Activates and returns the spares without which one of `jobs` couldn't start even on an idle cluster.
    ///
    /// A job that didn't fit on the nodes that were in service at the start gets none. `is_in_service` says which nodes
    /// take jobs, or are about to.
    pub fn activate_spares(
        &self,
        cluster: &Cluster,
        jobs: &mut dyn Iterator<Item = &Pending>,
        pool: &mut SparePool,
        is_in_service: &dyn Fn(NodeId) -> bool,
    ) -> Vec<NodeId> {
        let layout = LazyCell::new(|| {
            self.policy().placement.topology(cluster.fleet()).map(|topology| Layout::new(&topology, cluster))
        });
        let (mut activated, mut checked) = (Vec::new(), Vec::<&Pending>::new());
        for job in jobs {
            if pool.standby().len() == 0 {
                break;
            } else if checked.iter().any(|other| needs_same_nodes(job, other)) {
                continue;
            }
            checked.push(job);
            let layout = if job.request.parts() > 1 { layout.as_ref() } else { None };
            let fits = |broken: &dyn Fn(NodeId) -> Option<GpuSet>| {
                job.alternatives().iter().any(|job| fits_when_idle(cluster, layout, job, broken))
            };
            let mut fits_with = |extra: &[NodeId]| {
                let is_usable = |node| {
                    is_in_service(node) || activated.contains(&node) || extra.binary_search(&node).is_ok()
                };
                fits(&|node| is_usable(node).then(|| cluster.broken(node)))
            };
            if !fits_with(&[]) && fits(&|node| pool.is_regular(node).then(GpuSet::default)) {
                let needed = pool.activate_until(&mut fits_with);
                activated.extend(needed);
            }
        }
        activated
    }
}

fn needs_same_nodes(one: &Pending, other: &Pending) -> bool {
    let key =
        |job: &Pending| (job.request.shape, job.options().segments, job.wants_one_domain(), job.max_nodes());
    Arc::ptr_eq(&one.machines, &other.machines) && key(one) == key(other) && other.alternatives().len() == 1
}

/// Whether a job fits on the idle cluster. `broken` gives each node's broken GPUs, or `None` if it takes no jobs.
fn fits_when_idle(
    cluster: &Cluster,
    layout: Option<&Layout>,
    job: &Pending,
    broken: &dyn Fn(NodeId) -> Option<GpuSet>,
) -> bool {
    let usable = |node| {
        let broken = broken(node).filter(|_| job.machines.contains(node))?;
        job.named().usable_if_idle(cluster.fleet(), node, broken)
    };
    let parts = u64::from(job.request.parts());
    if job.wants_one_domain() {
        return domains::count(cluster.fleet(), &job.request.shape, usable).parts >= parts;
    }
    if let Some(layout) = layout.map(|layout| layout.of(job)).filter(|layout| layout.restricts()) {
        let offers = offers(job, cluster.nodes().len(), |node| Some(usable(node)?.0));
        if layout.is_in_the_way(&Need::of(job), &offers) {
            return false;
        }
    }
    let mut room = 0;
    cluster.fleet().nodes().iter().filter_map(|node| usable(node.id)).any(|(free, _)| {
        room += u64::from(parts_on(&job.request.shape, &free));
        room >= parts
    })
}
