//! Rules that the terminal and the page's forms share when they submit a job, reserve nodes or change a priority.

use switchyard_model::{JobId, NodeId, SharedSort, SimTime};
use switchyard_sim::{JobState, ListedJob, Order, World};

/// The user that owns the jobs and reservations of the page's visitor.
pub const VISITOR: &str = "visitor";

/// Spreads a job's GPUs evenly over as few nodes as possible. If they don't divide evenly, each GPU becomes a task.
pub const fn spread_gpus(job: &mut ListedJob, gpus: u32, gpus_per_node: u32) {
    let nodes = gpus.div_ceil(if gpus_per_node == 0 { 1 } else { gpus_per_node });
    if nodes > 0 && gpus.is_multiple_of(nodes) {
        (job.nodes, job.tasks, job.gpus) = (nodes, 0, Some(gpus / nodes));
    } else {
        (job.nodes, job.tasks, job.gpus) = (0, gpus, Some(1));
    }
}

/// The priority of a pending job, if the policy in force has priorities.
pub fn priority_of(world: &World, job: JobId) -> Option<i64> {
    let breakdown = world.leader()?.0.controller()?.priority_of(job, world.now())?;
    Some(breakdown.priority as i64)
}

/// The order that gives a pending job this priority now. The job keeps gaining priority with age afterward.
pub fn set_priority(world: &World, job: JobId, priority: i64) -> Option<Order> {
    let parts = world.leader()?.0.controller()?.priority_of(job, world.now())?;
    // The priority itself may be clamped, so the factors are added up again.
    let factors = parts.age + parts.fairshare + parts.job_size + parts.partition + parts.qos + parts.tres;
    let nice = (factors as i64).saturating_sub(priority).clamp(i32::MIN.into(), i32::MAX.into());
    Some(Order::SetNice { job, nice: nice as i32 })
}

/// What decides whether a node can be reserved.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Availability {
    /// The nodes in service, each with the time limit of its last running job, earliest first.
    nodes: Vec<(SimTime, NodeId)>,
    /// The start, the end and the nodes of each reservation.
    reserved: Vec<(SimTime, SimTime, Vec<NodeId>)>,
}

impl Availability {
    pub fn of(world: &World) -> Self {
        let state = world.cluster_state();
        let mut busy_until = vec![SimTime::ZERO; state.nodes().len()];
        for job in state.jobs().values().filter(|job| job.state == JobState::Running) {
            for node in job.placement.nodes() {
                if let Some(until) = busy_until.get_mut(node.index()) {
                    *until = (*until).max(job.started_at + job.spec.limit);
                }
            }
        }
        let in_service = world.fleet().nodes().iter().zip(state.nodes()).zip(busy_until).filter_map(
            |((node, record), until)| {
                (!record.drained && record.state == switchyard_sim::NodeState::Up).then_some((until, node.id))
            },
        );
        let mut nodes: Vec<_> = in_service.collect();
        nodes.shared_sort();
        let reservations = world.site().reservations.iter();
        Availability {
            nodes,
            reserved: reservations.map(|one| (one.start, one.end, one.nodes.clone())).collect(),
        }
    }

    /// The nodes that no other reservation has in this period, with the time at which their jobs end at the latest, earliest first.
    pub fn during(&self, start: SimTime, end: SimTime) -> impl Iterator<Item = (SimTime, NodeId)> {
        self.nodes.iter().copied().filter(move |(_, node)| {
            !self.reserved.iter().any(|(from, to, nodes)| *from < end && start < *to && nodes.contains(node))
        })
    }
}
