//! The priority of a pending job, with the ways to change it.

use switchyard_actions::requests::{priority_of, set_priority};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::grouped;
use switchyard_controls::intent::Intent;
use switchyard_sim::{JobState, Op, Order, World};

/// The policy that is offered when the one in force has no priorities.
const WITH_PRIORITIES: &str = "multifactor-easy";
/// Waiting adds to the priority of other jobs, so a job is moved well past them.
const MARGIN: i64 = 10_000;

#[derive(Clone, Debug, PartialEq)]
pub struct PriorityView {
    /// The priority, or why there is none.
    pub text: String,
    /// Each button with its tooltip.
    pub buttons: Vec<(&'static str, String, Intent)>,
}

impl PriorityView {
    pub fn of(world: &World, thing: Thing) -> Option<Self> {
        let Thing::Job(job) = thing else { return None };
        let record = world.cluster_state().job(job).filter(|record| record.state == JobState::Pending)?;
        let policy = world.policy();
        if policy.discipline.binds_pods() || world.has_hidden_faults() {
            return None;
        }
        if policy.order.multifactor().is_none() {
            let about =
                format!("Switch the whole cluster to {WITH_PRIORITIES}, which orders the queue by priority");
            let button = ("Use priorities", about, Intent::SetPolicy(WITH_PRIORITIES.into()));
            return Some(PriorityView { text: "not used by this policy".to_owned(), buttons: vec![button] });
        }
        let is_asked = |op: &Op| matches!(op, Op::Order { order: Order::SetNice { job: other, .. }, .. } if *other == job);
        if world.login().asked().any(is_asked) {
            return Some(PriorityView {
                text: "changes once the leader commits it".to_owned(),
                buttons: Vec::new(),
            });
        }
        let own = priority_of(world, job)?;
        let others = world
            .pending_queue()
            .iter()
            .filter(|other| *other != job)
            .filter_map(|other| priority_of(world, other));
        let others: Vec<i64> = others.collect();
        let mut buttons = Vec::new();
        let mut offer = |label, priority: i64| {
            let order = set_priority(world, job, priority)
                .filter(|order| world.cluster_state().order_error(*order).is_none());
            let about = format!("scontrol update JobId={} Priority={priority}", world.job_name(job));
            buttons.extend(order.map(|order| (label, about, Intent::Order(order))));
        };
        if let Some((&least, &most)) = others.iter().min().zip(others.iter().max()) {
            if own <= most {
                offer("Move to front", most.saturating_add(MARGIN));
            }
            if own >= least {
                offer("Move to back", 1);
            }
        }
        if record.spec.terms.nice != 0 {
            buttons.push((
                "Reset",
                format!("scontrol update JobId={} Nice=0", world.job_name(job)),
                Intent::Order(Order::SetNice { job, nice: 0 }),
            ));
        }
        Some(PriorityView { text: grouped(own.max(0) as u64), buttons })
    }
}
