//! Slurm's trackable resources by name, and what a job is billed for them (`assoc_mgr_tres_weighted` in `assoc_mgr.c`).

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Destination, Fleet, JobSpec, LicenceAsk, Node, Placement, Resources, Site};

use super::options::{Flag, PriorityOptions};
use crate::Policy;

/// The trackable resources (TRES) of a job or a partition.
#[derive(Clone, Debug, Default)]
pub(crate) struct Amounts {
    pub(super) total: Resources,
    nodes: u32,
    gpus_by_model: BTreeMap<Arc<str>, u32>,
    licenses: Vec<LicenceAsk>,
}

impl Amounts {
    /// The amounts of a job whose nodes are unknown. Its GPUs only have a model if it requests exactly one.
    pub(super) fn of_job(job: &JobSpec, total: Resources, nodes: u32) -> Amounts {
        let mut amounts =
            Amounts { total, nodes, licenses: job.terms.licences.clone(), ..Amounts::default() };
        if let [model] = job.terms.gpu_models.as_slice() {
            amounts.gpus_by_model.insert(Arc::clone(model), total.gpus);
        }
        amounts
    }

    /// The site's licenses without any nodes, as the starting point for a partition's totals.
    pub(super) fn of_site(site: &Site) -> Amounts {
        let licenses =
            site.licences.iter().map(|(name, &count)| LicenceAsk { name: Arc::clone(name), count });
        Amounts { licenses: licenses.collect(), ..Amounts::default() }
    }

    /// Adds `amount` of one node.
    pub(super) fn add(&mut self, node: &Node, amount: Resources) {
        self.total = self.total.plus(&amount);
        self.nodes += 1;
        if let Some(model) = &node.gpu_model {
            *self.gpus_by_model.entry(Arc::clone(model)).or_default() += amount.gpus;
        }
    }

    /// The amount of the TRES with this lowercase name, or `None` if that TRES isn't modeled.
    pub(crate) fn get(&self, name: &str) -> Option<u64> {
        if let Some(model) = name.strip_prefix("gres/gpu:") {
            let same = self.gpus_by_model.iter().filter(|(own, _)| own.eq_ignore_ascii_case(model));
            return Some(same.map(|(_, gpus)| u64::from(*gpus)).sum());
        }
        if let Some(licence) = name.strip_prefix("license/") {
            let same = self.licenses.iter().filter(|own| own.name.eq_ignore_ascii_case(licence));
            return Some(same.map(|own| u64::from(own.count)).sum());
        }
        match name {
            "cpu" => Some(self.total.cpus.into()),
            "mem" => Some(self.total.memory_mib),
            "node" => Some(self.nodes.into()),
            "gres/gpu" => Some(self.total.gpus.into()),
            _ => None,
        }
    }
}

impl PriorityOptions {
    pub(super) fn billing_on(&self, job: &JobSpec, site: &Site, fleet: &Fleet, placement: &Placement) -> f64 {
        if self.billing.is_empty() {
            return placement.total().cpus.into();
        }
        let mut held = Amounts::of_job(job, Resources::default(), 0);
        for share in &placement.0 {
            if let Some(node) = fleet.node(share.node) {
                held.add(node, share.resources());
            }
        }
        // An exclusive job is given all CPUs and GPUs of its nodes, but only the memory that it asks for (`sbatch(1)`).
        held.total.memory_mib = job.shape.total().memory_mib;
        self.billing_of(job, site, &held)
    }

    fn billing_of(&self, job: &JobSpec, site: &Site, held: &Amounts) -> f64 {
        let partition = match site.destination(&job.terms) {
            Destination::Partition(place) => site.partitions.get(place).map(|partition| &*partition.name),
            Destination::Anywhere | Destination::Unknown => job.terms.partition.as_deref(),
        };
        let weights = partition.and_then(|name| self.billing.get(name)).or_else(|| self.billing.get(""));
        let Some(weights) = weights else { return held.total.cpus.into() };
        let (mut largest, mut sum) = (0.0_f64, 0.0);
        for (name, weight) in weights {
            let cost = weight * held.get(name).unwrap_or(0) as f64;
            let competes = match name.split('/').next() {
                Some("license") => false,
                Some("gres") => self.has(Flag::MaxTres) && !self.has(Flag::MaxTresGres),
                _ => self.has(Flag::MaxTres) || self.has(Flag::MaxTresGres),
            };
            if competes {
                largest = largest.max(cost);
            } else {
                sum += cost;
            }
        }
        (largest + sum).max(0.0)
    }
}

impl Policy {
    /// The [usage](crate::Scheduler::charge) charged for each second that the job runs on `placement`. This is its CPU
    /// count, or its resources weighted by the partition's `TRESBillingWeights`.
    pub fn billing_on(&self, job: &JobSpec, site: &Site, fleet: &Fleet, placement: &Placement) -> f64 {
        self.order.options().billing_on(job, site, fleet, placement)
    }

    /// The usage charged per second for a job that held `total` on `nodes` nodes, when its exact placement is unknown.
    pub fn billing(&self, job: &JobSpec, site: &Site, total: Resources, nodes: u32) -> f64 {
        self.order.options().billing_of(job, site, &Amounts::of_job(job, total, nodes))
    }
}
