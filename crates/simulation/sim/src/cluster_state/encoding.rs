//! Serializes the cluster state, for Raft snapshots and for the run's digest.

use std::sync::Arc;

use switchyard_model::RunDigest;

use super::ClusterState;

impl ClusterState {
    /// Serializes the state for a snapshot. It includes sessions, so that retries are still deduplicated.
    pub(crate) fn encode(&self) -> Option<Arc<[u8]>> {
        let mut image = postcard::to_vec(self).ok()?;
        let mut optional = Vec::from(self.optional_parts());
        optional.push((self.scheduler.is_empty(), postcard::to_vec(&self.scheduler).ok()));
        // Empty parts at the end are left out, so that runs without them keep their digests.
        let count = optional.iter().rposition(|(is_empty, _)| !is_empty).map_or(0, |last| last + 1);
        for (_, bytes) in optional.into_iter().take(count) {
            image.extend(bytes?);
        }
        Some(image.into())
    }

    /// Deserializes a snapshot.
    pub(crate) fn decode(image: &[u8]) -> Option<ClusterState> {
        let (mut cluster_state, mut rest): (ClusterState, &[u8]) = postcard::take_from_bytes(image).ok()?;
        if !rest.is_empty() {
            (cluster_state.gpus, rest) = postcard::take_from_bytes(rest).ok()?;
        }
        if !rest.is_empty() {
            (cluster_state.extras, rest) = postcard::take_from_bytes(rest).ok()?;
        }
        if !rest.is_empty() {
            (cluster_state.pods, rest) = postcard::take_from_bytes(rest).ok()?;
        }
        if !rest.is_empty() {
            (cluster_state.reservations, rest) = postcard::take_from_bytes(rest).ok()?;
        }
        if !rest.is_empty() {
            (cluster_state.quotas, rest) = postcard::take_from_bytes(rest).ok()?;
        }
        if !rest.is_empty() {
            cluster_state.scheduler = postcard::from_bytes(rest).ok()?;
        }
        Some(cluster_state)
    }

    /// Adds this state to `digest`.
    pub fn add_to(&self, digest: &mut RunDigest) {
        let ClusterState { jobs, nodes, sessions, setting, roster, .. } = self;
        match postcard::to_vec(&(jobs, nodes, sessions, setting)) {
            Ok(bytes) => digest.absorb(&bytes),
            Err(error) => digest.absorb(error.to_string().as_bytes()),
        }
        if let (false, Ok(bytes)) = (roster.has_initial_members(), postcard::to_vec(roster)) {
            digest.absorb(&bytes);
        }
        for part in self.optional_parts() {
            if let (false, Some(bytes)) = part {
                digest.absorb(&bytes);
            }
        }
    }

    /// The parts that follow the rest in a snapshot, each with whether it is empty.
    fn optional_parts(&self) -> [(bool, Option<Vec<u8>>); 5] {
        [
            (self.gpus.is_empty(), postcard::to_vec(&self.gpus).ok()),
            (self.extras.is_empty(), postcard::to_vec(&self.extras).ok()),
            (self.pods.is_empty(), postcard::to_vec(&self.pods).ok()),
            (self.reservations.is_empty(), postcard::to_vec(&self.reservations).ok()),
            (self.quotas.is_empty(), postcard::to_vec(&self.quotas).ok()),
        ]
    }
}
