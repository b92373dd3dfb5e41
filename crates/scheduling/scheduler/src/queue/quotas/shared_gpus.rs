//! Puts the GPU fractions of running jobs on shared GPUs when KAI is rebuilt.
//!
//! A job that KAI started returns to the GPUs that it had. Other policies only count a node's shards, so each of their
//! jobs goes to the first GPU with room, or is split over several if there is none.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_kube::{Amounts, PodSpec};
use switchyard_model::{Fleet, JobId, NodeId};
use switchyard_queues::kai::Portion;
use switchyard_queues::{Binding, Job, Kind, Pod, QueueScheduler};

/// A whole GPU, in thousandths.
const WHOLE: u32 = 1_000;

/// The bindings of the scheduler's jobs that are on shared GPUs.
pub(super) fn bindings(scheduler: &QueueScheduler) -> impl Iterator<Item = (JobId, Vec<Binding>)> {
    let jobs = (scheduler.kind() == Kind::Kai).then(|| scheduler.served_jobs());
    jobs.into_iter()
        .flatten()
        .filter(|job| is_on_shared_gpus(job))
        .map(|job| (job.id, job.bindings().cloned().collect()))
}

fn is_on_shared_gpus(job: &Job) -> bool {
    job.bindings().any(|binding| !binding.shared_gpus.is_empty())
}

/// Gives shared GPUs to the running jobs that need them. `known` has the [`bindings`] of the previous scheduler.
pub(super) fn assign(
    jobs: &mut [Job],
    known: &[(JobId, Vec<Binding>)],
    scheduler: &QueueScheduler,
    fleet: &Fleet,
) {
    if jobs.iter().all(|job| job.kai.shared_gpus.is_none()) {
        return;
    }
    let mut nodes = vec![NodeUse::default(); fleet.nodes().len()];
    for job in jobs.iter_mut() {
        if let (false, Ok(index)) =
            (is_on_shared_gpus(job), known.binary_search_by_key(&job.id, |(job, _)| *job))
        {
            known[index].1.iter().for_each(|binding| bind(job, binding.clone()));
        }
        for (pod, binding) in job.pods.iter().filter_map(|pod| Some((pod, pod.bound.as_ref()?))) {
            nodes.get_mut(binding.node as usize).into_iter().for_each(|node| node.count(pod, binding));
        }
    }
    for job in jobs.iter_mut().filter(|job| !is_on_shared_gpus(job)) {
        let Some(Portion::Fraction(fraction)) = job.kai.shared_gpus.map(|shared| shared.portion) else {
            continue;
        };
        let milli = (fraction * f64::from(WHOLE)) as u32;
        for Binding { node: index, since, .. } in job.bindings().cloned().collect::<Vec<_>>() {
            let Some((node, machine)) = scheduler.node(index).zip(fleet.node(NodeId(index))) else {
                continue;
            };
            for (gpu, part) in nodes[index as usize].take(milli, machine.capacity.gpus) {
                let mut binding = job.kai.binding(index, node, since, vec![gpu]);
                if part < milli {
                    binding.shared_gpu_mib = (binding.shared_gpu_mib.saturating_mul(part) / milli).max(1);
                    binding.shared_gpu_milli = part;
                }
                bind(job, binding);
            }
        }
    }
}

/// Gives `binding` to a pod on its node that has no shared GPU yet. If they all have one, this is the rest of a split
/// fraction, which gets a pod that requests nothing else.
fn bind(job: &mut Job, binding: Binding) {
    let is_on_node = |pod: &Pod| pod.bound.as_ref().is_some_and(|own| own.node == binding.node);
    let is_free = |pod: &Pod| pod.bound.as_ref().is_some_and(|own| own.shared_gpus.is_empty());
    if let Some(pod) = job.pods.iter_mut().find(|pod| is_on_node(pod) && is_free(pod)) {
        pod.bound = Some(binding);
    } else if let Some(first) = job.pods.iter().find(|pod| is_on_node(pod)) {
        let mut pod =
            Pod::new(Arc::new(PodSpec { requests: Amounts::default(), ..PodSpec::clone(&first.spec) }));
        pod.bound = Some(binding);
        job.pods.push(pod);
        job.min_pods += 1;
    }
}

/// The GPUs of one node that running pods hold.
#[derive(Clone, Default)]
struct NodeUse {
    whole: u64,
    /// The thousandths in use, by the number of the shared GPU.
    shared: BTreeMap<u32, u32>,
}

impl NodeUse {
    fn count(&mut self, pod: &Pod, binding: &Binding) {
        self.whole += pod.spec.requests.gpus;
        for gpu in &binding.shared_gpus {
            let used = self.shared.entry(*gpu).or_default();
            *used = used.saturating_add(binding.shared_gpu_milli / binding.shared_gpus.len() as u32);
        }
    }

    /// Takes `milli` thousandths of a GPU on a node that has `gpus`, and returns the part on each GPU.
    fn take(&mut self, milli: u32, gpus: u32) -> Vec<(u32, u32)> {
        let with_room =
            self.shared.iter().find(|(_, used)| used.saturating_add(milli) <= WHOLE).map(|(gpu, _)| *gpu);
        let has_unused = self.whole + (self.shared.len() as u64) < u64::from(gpus);
        let unused = self.shared.last_key_value().map_or(0, |(last, _)| last.saturating_add(1));
        if let Some(gpu) = with_room.or(has_unused.then_some(unused)) {
            *self.shared.entry(gpu).or_default() += milli;
            return vec![(gpu, milli)];
        }
        let (mut parts, mut left) = (Vec::new(), milli);
        for (&gpu, used) in &mut self.shared {
            let part = left.min(WHOLE.saturating_sub(*used));
            if part > 0 {
                *used += part;
                left -= part;
                parts.push((gpu, part));
            }
        }
        parts
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fraction_is_only_split_if_no_gpu_has_room() {
        let mut node = NodeUse { whole: 1, ..NodeUse::default() };
        assert_eq!(node.take(700, 3), [(0, 700)]);
        assert_eq!(node.take(600, 3), [(1, 600)]);
        assert_eq!(node.take(100, 3), [(0, 100)]);
        assert_eq!(node.take(500, 3), [(0, 200), (1, 300)]);
    }
}
