//! Maps jobs to the indexes of their Slurm partitions.

use switchyard_model::{JobSpec, NodeId, Partition, Site};

/// A site's partitions, by index. A site that defines none has an implicit partition 0 with all nodes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Partitions<'a>(pub(crate) &'a [Partition]);

impl<'a> Partitions<'a> {
    pub(crate) fn of_site(site: &'a Site) -> Self {
        Partitions(&site.partitions)
    }

    /// The number of partitions, at least one.
    pub(crate) const fn len(self) -> usize {
        if self.0.is_empty() { 1 } else { self.0.len() }
    }

    /// The index of a job's partition, or of the default partition if the job names none or an unknown one.
    pub(crate) fn of(self, spec: &JobSpec) -> usize {
        let named = spec.terms.partition.as_ref();
        let named = named.and_then(|name| self.0.iter().position(|partition| partition.name == *name));
        named.or_else(|| self.0.iter().position(|partition| partition.default)).unwrap_or(0)
    }

    /// The job's partition, or `None` if the site defines no partitions.
    pub(crate) fn get(self, spec: &JobSpec) -> Option<&'a Partition> {
        self.0.get(self.of(spec))
    }

    /// The nodes of a partition; `None` means all.
    pub(crate) fn nodes(self, partition: usize) -> Option<&'a [NodeId]> {
        self.0.get(partition)?.nodes.as_deref()
    }
}
