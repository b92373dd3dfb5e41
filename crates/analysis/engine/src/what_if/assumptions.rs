//! What a study assumes where the usual defaults would give a misleading answer. Both sides of a question get the same assumptions.
//!
//! # Tensor-parallel groups
//!
//! On GB200 NVL72, a group of eight GPUs takes two nodes, and a job that restarts on whichever nodes are free would
//! have groups that straddle racks. What if runs such jobs as an operator would, with `topology/block` and
//! `--segment`. Other jobs can still use any free nodes. This is off if either side sets `placement`, or has a
//! Kubernetes policy or a policy that is named for its placement.

use std::sync::Arc;

use switchyard_inputs::Error;
use switchyard_model::{Job, Parallelism, Reliability, Repair, Shape, SimDuration};
use switchyard_runs::cluster::Cluster;
use switchyard_runs::question::Question;
use switchyard_runs::resolve::needs_every_node;
use switchyard_scheduler::{PlacementRule, Policy};
use switchyard_workload::Workload;

use super::Study;

impl Study {
    /// The study that answers a question, and a note for each assumption that it adds.
    pub(super) fn assuming(&self, question: &Question) -> Result<(Study, Vec<String>), Error> {
        let (mut cluster, mut notes) = (self.cluster.baseline_for(question), Vec::new());
        if cluster.conditions.reliability != self.cluster.conditions.reliability {
            let rate = Reliability::RSC1_RATE;
            notes.push(format!(
                "No failure rate is set, so this assumes {rate} per 1,000 node-days, as in Meta's RSC-1."
            ));
        }
        let changed = match question {
            Question::Change(change) => cluster.changed(change)?,
            _ => cluster.clone(),
        };
        if [&cluster, &changed].iter().any(|side| side.conditions.reliability.has_failures()) {
            cluster.keeps_groups = allows_segments(&cluster.policy) && allows_segments(&changed.policy);
            if cluster.has_default_repair && needs_every_node(&cluster.build()?, &self.workload(&cluster, 0)?)
            {
                cluster.conditions.reliability.repair = Repair::Fixed(SimDuration::ZERO);
                notes.push(
                    "The job needs every node, so failed nodes are assumed to be replaced immediately. Set a repair time, such as \
                     median:20h, to wait for repairs."
                        .to_owned(),
                );
            }
        }
        Ok((Study { cluster, ..self.clone() }, notes))
    }
}

/// Whether the policy places jobs by blocks already, or has a default rule that nobody chose for its placements.
fn allows_segments(policy: &Policy) -> bool {
    let is_default = matches!(policy.placement, PlacementRule::FirstFit | PlacementRule::Consecutive)
        && !policy.name.contains("placement=");
    let starts_whole_jobs = !policy.discipline.binds_pods() && policy.discipline.queue_kind().is_none();
    starts_whole_jobs && (is_default || policy.placement == PlacementRule::Block)
}

/// Keeps each tensor-parallel group in one NVLink domain, as an operator would with Slurm's `topology/block` and `--segment`.
/// Otherwise, a job that restarts on whichever nodes are free has groups that straddle racks. Returns whether any job has such groups.
pub(super) fn keep_groups(cluster: &mut Cluster, workload: &mut Workload) -> bool {
    let per_domain = cluster.conditions.hardware.as_ref().map_or(1, |hardware| hardware.interconnect.nodes);
    let had_blocks = cluster.policy.placement == PlacementRule::Block;
    if per_domain <= 1 || !had_blocks && !cluster.fleet.topology.units.is_empty() {
        return false;
    }
    let in_service = cluster.nodes().saturating_sub(cluster.conditions.reliability.spares);
    let group_nodes = |job: &Job| {
        let profile = cluster.conditions.profiles.of(job)?;
        let Shape::Nodes { nodes, per_node } = job.spec.shape else { return None };
        let group = cluster.conditions.hardware.as_ref()?.group_size(&profile, job.spec.shape.total().gpus);
        let size = group.checked_div(per_node.gpus).filter(|size| *size > 1)?;
        let groups = in_service / per_domain * (per_domain / size) + in_service % per_domain / size;
        let fits = group.is_multiple_of(per_node.gpus) && nodes <= groups * size;
        (profile.parallelism() == Parallelism::Tensor && fits).then_some(size)
    };
    if workload.jobs.iter().all(|job| group_nodes(job).is_none()) {
        return false;
    }
    for job in &mut workload.jobs {
        // With segments of one node, the other jobs can still start on any free nodes.
        let segment = group_nodes(job).or((!had_blocks).then_some(1));
        if job.spec.terms.options.segment.is_none() {
            Arc::make_mut(&mut job.spec).terms.options.segment = segment;
        }
    }
    cluster.policy.placement = PlacementRule::Block;
    true
}
