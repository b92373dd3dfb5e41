//! The mix of current job shapes, and how many of a node's free GPUs they can't use: F(n) in fragmentation
//! gradient descent.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{JobId, JobSpec, Resources, SharedSort};

/// The most frequent shapes are counted until they cover this percentage of all requested nodes and tasks.
const TYPICAL_PERCENT: u64 = 95;
/// The maximum number of shapes counted, which bounds the cost of a varied queue.
const TYPICAL_MAX: usize = 64;

/// The GPUs, CPUs and GPU models that one node or task of a job requests. The fragmentation measure ignores memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Want {
    gpus: u32,
    cpus: u32,
    /// The acceptable GPU models. Empty means any.
    models: Vec<Arc<str>>,
}

/// How often each per-node or per-task request occurs among the pending and running jobs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Mix {
    live: BTreeMap<JobId, (Want, u64)>,
    counts: BTreeMap<Want, u64>,
    /// The most frequent requests, each with the number of nodes or tasks that make it.
    typical: Vec<(Want, u64)>,
    stale: bool,
}

impl Mix {
    /// Adds or updates a job, or removes it if `spec` is `None`.
    pub(crate) fn set(&mut self, job: JobId, spec: Option<&JobSpec>) {
        let now = spec.map(|spec| {
            let (parts, each) = spec.shape.parts();
            let models = spec.terms.gpu_models.clone();
            (Want { gpus: each.gpus, cpus: each.cpus, models }, u64::from(parts))
        });
        let before = match &now {
            Some(now) => self.live.insert(job, now.clone()),
            None => self.live.remove(&job),
        };
        if before == now {
            return;
        }
        self.stale = true;
        if let Some((want, parts)) = before
            && let Some(count) = self.counts.get_mut(&want)
        {
            *count = count.saturating_sub(parts);
            if *count == 0 {
                self.counts.remove(&want);
            }
        }
        if let Some((want, parts)) = now {
            *self.counts.entry(want).or_default() += parts;
        }
    }

    /// Recomputes the typical shapes if the jobs changed.
    pub(crate) fn refresh(&mut self) {
        if !std::mem::take(&mut self.stale) {
            return;
        }
        let all: u64 = self.counts.values().sum();
        let mut shapes: Vec<(&Want, u64)> = self.counts.iter().map(|(want, &count)| (want, count)).collect();
        // The sort is stable, so equally frequent shapes stay in shape order.
        shapes.shared_sort_by_key(|(_, count)| Reverse(*count));
        let mut counted = 0;
        let typical = shapes.into_iter().take(TYPICAL_MAX).take_while(|(_, count)| {
            let wanted = u128::from(counted) * 100 < u128::from(all) * u128::from(TYPICAL_PERCENT);
            counted += count;
            wanted
        });
        self.typical = typical.map(|(want, count)| (want.clone(), count)).collect();
    }

    /// A node's unnormalized fragmentation F: its free GPUs times the number of requested nodes or tasks in `typical`
    /// that can't use them.
    pub(crate) fn useless(&self, free: &Resources, model: Option<&Arc<str>>) -> i64 {
        if free.gpus == 0 {
            return 0;
        }
        let of_no_use = |want: &Want| {
            let other_model =
                !want.models.is_empty() && model.is_none_or(|model| !want.models.contains(model));
            want.gpus == 0 || want.gpus > free.gpus || want.cpus > free.cpus || other_model
        };
        let parts: u64 =
            self.typical.iter().filter(|(want, _)| of_no_use(want)).map(|(_, count)| count).sum();
        i64::try_from(parts).unwrap_or(i64::MAX).saturating_mul(free.gpus.into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_model::{Shape, SimDuration, SimTime};

    const fn amount(cpus: u32, gpus: u32) -> Resources {
        Resources { cpus, gpus, memory_mib: 0 }
    }

    fn spec(tasks: u32, cpus: u32, gpus: u32) -> JobSpec {
        let shape = Shape::Tasks { tasks, per_task: amount(cpus, gpus) };
        JobSpec::new(JobId(0), SimTime::ZERO, SimDuration::ZERO, shape)
    }

    /// There are 6 tasks of 1 GPU, 3 of 8 GPUs and 1 without. The last four can't use a node's 4 free GPUs.
    #[test]
    fn free_gpus_are_useless_to_shapes_that_do_not_fit() {
        let mut mix = Mix::default();
        mix.set(JobId(1), Some(&spec(6, 1, 1)));
        mix.set(JobId(2), Some(&spec(3, 4, 8)));
        mix.set(JobId(3), Some(&spec(1, 1, 0)));
        mix.refresh();
        assert_eq!(mix.useless(&amount(2, 4), None), 4 * 4);
        assert_eq!(mix.useless(&amount(0, 4), None), 10 * 4);
        assert_eq!(mix.useless(&amount(3, 8), None), 4 * 8);
        assert_eq!(mix.useless(&amount(4, 8), None), 8);
        assert_eq!(mix.useless(&amount(8, 0), None), 0);
        mix.set(JobId(2), None);
        mix.refresh();
        assert_eq!(mix.useless(&amount(2, 4), None), 4);
    }

    #[test]
    fn rare_shapes_do_not_count() {
        let mut mix = Mix::default();
        mix.set(JobId(1), Some(&spec(95, 1, 1)));
        mix.set(JobId(2), Some(&spec(5, 1, 8)));
        mix.refresh();
        assert_eq!(mix.useless(&amount(9, 1), None), 0);
        mix.set(JobId(3), Some(&spec(1, 1, 8)));
        mix.refresh();
        assert_eq!(mix.useless(&amount(9, 1), None), 6);
    }

    #[test]
    fn gpus_of_another_model_are_useless() {
        let mut mix = Mix::default();
        let mut picky = spec(1, 1, 1);
        picky.terms.gpu_models = vec!["H100".into()];
        mix.set(JobId(1), Some(&picky));
        mix.refresh();
        assert_eq!(mix.useless(&amount(1, 1), Some(&"H100".into())), 0);
        assert_eq!(mix.useless(&amount(1, 1), Some(&"A100".into())), 1);
        assert_eq!(mix.useless(&amount(1, 1), None), 1);
    }
}
