//! Named resources in the `features` of jobs and node classes, stored as `gres/NAME=COUNT`.

use std::sync::Arc;

use super::topology;
use crate::{JobConstraints, JobExtras, NamedResources, NodeClass};

impl NamedResources {
    /// The prefix of a feature or label that stores a named resource.
    pub const STORED_PREFIX: &str = "gres/";

    /// The name and count that a feature stores, or `None` for an ordinary feature.
    pub fn parse_feature(feature: &str) -> Option<(&str, u64)> {
        let (name, count) = feature.strip_prefix(Self::STORED_PREFIX)?.rsplit_once('=')?;
        Some((name, count.parse().ok()?))
    }
}

fn load(features: &[Arc<str>]) -> NamedResources {
    features.iter().filter_map(|feature| NamedResources::parse_feature(feature)).collect()
}

fn store<'a>(entries: impl Iterator<Item = (&'a Arc<str>, u64)>, features: &mut Vec<Arc<str>>) {
    let prefix = NamedResources::STORED_PREFIX;
    features.extend(entries.map(|(name, count)| format!("{prefix}{name}={count}").into()));
}

impl NodeClass {
    /// The named resources of each of its nodes.
    pub fn resources(&self) -> NamedResources {
        load(&self.features)
    }

    /// Gives each of its nodes more named resources. `gpu:MODEL` entries describe GPUs that `node.gpus` already counts.
    pub fn add_resources(&mut self, resources: &NamedResources) {
        store(resources.iter(), &mut self.features);
    }

    /// Its `features`, without the entries that store named resources or the topology.
    pub fn plain_features(&self) -> impl Iterator<Item = &Arc<str>> {
        self.features.iter().filter(|feature| {
            NamedResources::parse_feature(feature).is_none() && !topology::is_stored(feature)
        })
    }
}

impl JobConstraints {
    /// Decodes `features` into node features, named resources and options.
    pub fn extras(&self) -> JobExtras {
        JobExtras {
            features: self.plain_features().cloned().collect(),
            resources: self.resources(),
            options: self.options(),
        }
    }

    /// Whether the job requests any node feature, named resource or option.
    pub const fn has_extras(&self) -> bool {
        !self.features.is_empty()
    }

    /// The named resources that the job holds on each of its nodes (Slurm: `--gres`). Its GPU model is in `gpu_models`.
    pub fn resources(&self) -> NamedResources {
        load(&self.features)
    }

    /// Removes the requests for named resources whose name `keep` rejects.
    pub fn retain_resources(&mut self, mut keep: impl FnMut(&str) -> bool) {
        self.features
            .retain(|feature| NamedResources::parse_feature(feature).is_none_or(|(name, _)| keep(name)));
    }

    pub(crate) fn store_resources<'a>(&mut self, entries: impl Iterator<Item = (&'a Arc<str>, u64)>) {
        store(entries, &mut self.features);
    }

    /// The node features that the job requires: its `features`, without the entries that store named resources or options.
    pub fn plain_features(&self) -> impl Iterator<Item = &Arc<str>> {
        self.features.iter().filter(|feature| Self::is_plain_feature(feature))
    }

    /// Removes the required node features that `keep` rejects. `keep` may also change a feature. Named resources and options stay.
    pub fn retain_features(&mut self, mut keep: impl FnMut(&mut Arc<str>) -> bool) {
        self.features.retain_mut(|feature| !Self::is_plain_feature(feature) || keep(feature));
    }

    /// Constraints that request the same named resources as these, and nothing else.
    #[must_use]
    pub fn only_resources(&self) -> JobConstraints {
        let stored = self.features.iter().filter(|feature| NamedResources::parse_feature(feature).is_some());
        JobConstraints { features: stored.cloned().collect(), ..JobConstraints::default() }
    }

    /// Whether an entry of `features` is a node feature rather than a stored named resource or option.
    pub fn is_plain_feature(feature: &str) -> bool {
        NamedResources::parse_feature(feature).is_none() && !Self::is_option(feature)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{JobOptions, SimDuration};

    fn constraints(features: &[&str]) -> JobConstraints {
        JobConstraints { features: features.iter().map(|&name| name.into()).collect(), ..Default::default() }
    }

    #[test]
    fn every_released_encoding_is_decoded_into_its_field() {
        let extras = constraints(&[
            "option/billing=7",
            "option/consolidate_segments=true",
            "option/exclusive_topology=true",
            "option/exclusive_user=true",
            "option/heterogeneous_job=41",
            "option/magnetic_reservation=night",
            "option/more_partitions=a, b",
            "option/segment=8",
            "option/spread_segments=true",
            "option/switch_wait_s=60000000",
            "option/switches=2",
            "option/time_min_s=90000000",
            "ib|opa",
            "gres/rdma/ib=2",
            "zone=a",
        ])
        .extras();
        assert_eq!(extras.features, ["ib|opa".into(), "zone=a".into()]);
        assert_eq!(extras.resources, [("rdma/ib", 2)].into_iter().collect());
        let options = JobOptions {
            segment: Some(8),
            spread_segments: true,
            consolidate_segments: true,
            switches: Some(2),
            switch_wait: Some(SimDuration::from_secs(60)),
            exclusive_topology: true,
            exclusive_user: true,
            time_min: Some(SimDuration::from_secs(90)),
            heterogeneous_job: Some("41".into()),
            magnetic_reservation: Some("night".into()),
            more_partitions: vec!["a".into(), "b".into()],
            billing: Some(7),
        };
        assert_eq!(extras.options, options);
        assert_eq!(constraints(&[]).extras(), *JobExtras::NONE);
    }

    #[test]
    fn editing_one_kind_of_entry_leaves_the_others_in_order() {
        let mut terms = constraints(&["option/segment=8", "ib", "gres/fpga=1", "avx", "gres/shard=2"]);
        terms.retain_features(|feature| **feature == *"avx");
        assert_eq!(terms, constraints(&["option/segment=8", "gres/fpga=1", "avx", "gres/shard=2"]));
        terms.retain_resources(|name| name == "shard");
        assert_eq!(terms, constraints(&["option/segment=8", "avx", "gres/shard=2"]));
        assert_eq!(terms.only_resources(), constraints(&["gres/shard=2"]));
    }
}
