//! The jobs, nodes and events of a live cluster as tables.

use serde_json::Value;
use switchyard_actions::events::sentence;
use switchyard_actions::queue::Waiters;
use switchyard_model::{CompactPlacement, Node};
use switchyard_runs::scenario::event_kind;
use switchyard_sim::{JobRecord, JobState, NodeRecord, NodeState};

use super::Cluster;
use crate::Table;
use crate::replay::state;

impl Cluster {
    /// One row for each job that has been accepted, as the control plane sees it. A pending job has a `reason`.
    pub fn jobs(&self) -> Table {
        let jobs: Vec<&JobRecord> = self.world.cluster_state().jobs().values().collect();
        let waiters = Waiters::of(&self.world);
        let has_started = |job: &JobRecord| job.state != JobState::Pending && !job.placement.0.is_empty();
        let mut table = Table::default();
        let mut add = |name, value: &dyn Fn(&&JobRecord) -> Value| table.add(name, &jobs, value);
        add("job_id", &|job| job.spec.id.0.into());
        add("attempt", &|job| job.attempt.into());
        add("user", &|job| (*job.spec.user).into());
        add("account", &|job| (*job.spec.account).into());
        add("gpus", &|job| job.spec.shape.total().gpus.into());
        add("cpus", &|job| job.spec.shape.total().cpus.into());
        add("limit_s", &|job| job.spec.limit.as_secs_f64().into());
        add("submit_s", &|job| job.spec.submit.as_secs_f64().into());
        add("start_s", &|job| has_started(job).then(|| job.started_at.as_secs_f64()).into());
        add("end_s", &|job| {
            matches!(job.state, JobState::Finished(_)).then(|| job.ended_at.as_secs_f64()).into()
        });
        add("backfilled", &|job| (has_started(job) && job.backfilled).into());
        add("state", &|job| match job.state {
            JobState::Pending => "pending".into(),
            JobState::Running => "running".into(),
            JobState::Finished(outcome) => state(outcome).into(),
        });
        add("node_list", &|job| {
            has_started(job).then(|| CompactPlacement::from(&job.placement).to_string()).into()
        });
        add("reason", &|job| {
            let waiter = waiters.place_of(job.spec.id).and_then(|place| waiters.get(place));
            waiter.map(|waiter| waiter.reason()).into()
        });
        self.origin.add_keys(&mut table, &jobs, &|job| job.spec.id);
        self.origin.add_dates(&mut table, "submitted_at", &jobs, &|job| Some(job.spec.submit));
        self.origin
            .add_dates(&mut table, "started_at", &jobs, &|job| has_started(job).then_some(job.started_at));
        self.origin.add_dates(&mut table, "ended_at", &jobs, &|job| {
            matches!(job.state, JobState::Finished(_)).then_some(job.ended_at)
        });
        table
    }

    /// One row for each node, as the control plane sees it. The `node` column has the name that [`inject`](Self::inject) takes.
    pub fn nodes(&self) -> Table {
        let nodes: Vec<_> =
            self.world.fleet().nodes().iter().zip(self.world.cluster_state().nodes()).collect();
        let mut table = Table::default();
        let mut add = |name, value: &dyn Fn(&(&Node, &NodeRecord)) -> Value| table.add(name, &nodes, value);
        add("node", &|(node, _)| (*node.name).into());
        add("name", &|(node, _)| (*node.name).into());
        add("rack", &|(node, _)| node.rack.0.into());
        add("gpus", &|(node, _)| node.capacity.gpus.into());
        add("cpus", &|(node, _)| node.capacity.cpus.into());
        add("state", &|(_, record)| match record.state {
            NodeState::Joining => "joining".into(),
            NodeState::Up => "up".into(),
            NodeState::Suspect => "suspect".into(),
            NodeState::Down => "down".into(),
        });
        add("drained", &|(_, record)| record.drained.into());
        table
    }

    /// One row for each event, with the keys of `switchyard run --events --json`. A long run keeps only the latest ones.
    pub fn events(&self) -> Table {
        let records: Vec<_> = self.world.events().iter().collect();
        let mut table = Table::default();
        table.add("at_s", &records, &|record| record.at.as_secs_f64().into());
        table.add("kind", &records, &|record| event_kind(&record.event).into());
        table.add("text", &records, &|record| sentence(&self.world, &record.event).into());
        table
    }
}
