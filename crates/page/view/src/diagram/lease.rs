//! Both sides of a node's lease: the clock on which each counts it down, and what each has done with a job.

use switchyard_actions::accounts::Accounts;
use switchyard_actions::quorum::are_connected;
use switchyard_actions::words::{node_names, rack_name, span};
use switchyard_lessons::lab::LeaseSide;
use switchyard_model::{JobId, NodeId, SimTime};
use switchyard_sim::{Endpoint, JobState, World};

#[derive(Clone, Debug, PartialEq)]
pub struct Countdown {
    /// How much of the lease is left, from 0 to 1.
    pub left: f32,
    /// The remaining time, such as `4 min 20 s`.
    pub text: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Party {
    pub name: String,
    /// `None` if this side has no deadline.
    pub clock: Option<Countdown>,
    /// What this side does when the lease expires.
    pub rule: String,
    pub status: String,
    /// Whether a copy of the job is running on this side.
    pub is_running: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LeaseView {
    /// The node's rack, and then the leader.
    pub sides: [Party; 2],
    pub is_partitioned: bool,
    /// The job's color in the scene.
    pub color: u8,
    /// How many copies of the job are running.
    pub copies: String,
}

impl LeaseView {
    pub(super) fn of(
        node: NodeId,
        job: JobId,
        clocks: &[LeaseSide],
        world: &World,
        accounts: &Accounts,
    ) -> Self {
        let (fleet, leader) = (world.fleet(), world.leader().map(|(leader, _)| leader));
        let countdown = |side: LeaseSide, until: Option<SimTime>| {
            let left = until.unwrap_or(SimTime::ZERO).since(world.now());
            clocks.contains(&side).then(|| Countdown {
                left: (left.as_secs_f64() / world.timing().lease().as_secs_f64()).min(1.0) as f32,
                text: if left.is_zero() { "Expired".to_owned() } else { span(left) },
            })
        };
        let bound = match world.skips_heartbeats(node) {
            true => world.lease_until(node),
            false => leader.and_then(|leader| leader.controller()?.lease_bound(node)),
        };
        let attempt_on = |node: NodeId| {
            Some(world.agents().get(node.index())?.running().find(|part| part.job == job)?.attempt)
        };
        let (own, rack) = (attempt_on(node), fleet.node(node).map(|node| node.rack));
        let others = fleet.nodes().iter().filter(|other| Some(other.rack) != rack).map(|other| other.id);
        let elsewhere: Vec<NodeId> =
            others.filter(|other| attempt_on(*other).is_some_and(|attempt| Some(attempt) != own)).collect();
        let is_partitioned = !leader
            .is_some_and(|leader| are_connected(world, Endpoint::Node(node), Endpoint::Replica(leader.id())));
        let name = rack.map(rack_name).unwrap_or_default();
        let status = match world.cluster_state().job(job).map(|job| job.state) {
            _ if !elsewhere.is_empty() => format!("Restarted job {job} on {}", node_names(fleet, &elsewhere)),
            Some(JobState::Pending) => format!("Has put job {job} back in the queue"),
            _ if is_partitioned => format!("Hears nothing from {name}"),
            _ => format!("Hears {name}'s heartbeats"),
        };
        let rule = |side, action: &str| match clocks.contains(&side) {
            true => format!("{action} job {job} when this runs out"),
            false => String::new(),
        };
        let copies = match usize::from(own.is_some()) + usize::from(!elsewhere.is_empty()) {
            0 => format!("Job {job} isn't running anywhere."),
            1 => format!("One copy of job {job} is running."),
            _ => format!("Two copies of job {job} are running."),
        };
        let sides = [
            Party {
                name: format!("Rack {name}"),
                clock: countdown(LeaseSide::Node, world.lease_until(node)),
                rule: rule(LeaseSide::Node, "Stops"),
                status: if own.is_some() {
                    format!("Is running job {job}")
                } else {
                    format!("Has stopped job {job}")
                },
                is_running: own.is_some(),
            },
            Party {
                name: "Leader".to_owned(),
                clock: countdown(LeaseSide::Leader, bound),
                rule: rule(LeaseSide::Leader, "Restarts"),
                status,
                is_running: !elsewhere.is_empty(),
            },
        ];
        LeaseView {
            sides,
            is_partitioned,
            copies,
            color: world.job(job).map_or(0, |job| accounts.color_of(&job.spec)),
        }
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let sides = self.sides.iter().map(|side| {
            let clock = side.clock.as_ref().map_or("none", |clock| &clock.text);
            format!("{}: {}. Deadline: {clock}. ", side.name, side.status)
        });
        sides.collect::<String>() + &self.copies
    }
}
