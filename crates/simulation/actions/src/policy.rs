//! The active and requested scheduling policies, and their descriptions.

use std::sync::Arc;

use switchyard_model::{Names, SimTime};
use switchyard_scheduler::{Charge, NamedPolicy, Order, Policy, Reason};
use switchyard_sim::{Command, World};

use crate::kubernetes;
use crate::queue::Why;
use crate::switch::on_its_way;
use crate::words::{moment, relative, start_time};

/// A note for policies that charge usage differently here than in a replay.
const CHARGED_AT_THE_END: &str =
    "On this page, teams are charged when a job ends, because its runtime is unknown when it starts.";

/// Explains the expected start time.
pub const EXPECTED: &str = "The start time if every job runs to its time limit and no new jobs arrive. Most jobs finish \
                            early, so the actual start is usually sooner.";

/// Describes EASY backfill. It doesn't claim that the first job "isn't delayed": jobs end before their
/// limits, so that job might have started earlier without backfill.
pub const EASY: &str =
    "Later jobs may start early as long as they don't delay the reservation of the first job in the queue.";

/// A policy's display title. The terminal and the command line use its exact name.
pub fn policy_title(name: &str) -> String {
    if name.contains("+script=") {
        return "Your scheduler".to_owned();
    }
    match catalog_entry(name).and_then(|(entry, parameters)| Some((entry.title()?, parameters))) {
        Some((title, "")) => title.to_owned(),
        Some((title, parameters)) => format!("{title} ({})", parameters.replace('+', ", ")),
        None => name.to_owned(),
    }
}

/// A policy's catalog entry, and the parameters in its name. Only a textbook policy may have any, as in `rr+quantum=2s`.
fn catalog_entry(name: &str) -> Option<(&'static NamedPolicy, &str)> {
    let (base, parameters) = name.split_once('+').unwrap_or((name, ""));
    let entry = NamedPolicy::find(base)?;
    (parameters.is_empty() || entry.policy().textbook().is_some()).then_some((entry, parameters))
}

/// An option for setting the time limits of all pending and future jobs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LimitChoice {
    /// The model, in `--limits` syntax.
    pub model: &'static str,
    pub title: &'static str,
    pub meaning: &'static str,
}

impl LimitChoice {
    pub const ALL: [LimitChoice; 3] = [
        LimitChoice {
            model: "as-given",
            title: "As requested",
            meaning: "The time limits that users requested.",
        },
        LimitChoice {
            model: "exact",
            title: "Exact",
            meaning: "The actual runtime, rounded up to the next minute.",
        },
        LimitChoice { model: "padded:3", title: "3 × runtime", meaning: "Three times the actual runtime." },
    ];

    pub fn command(&self) -> Command {
        Command::SetLimits(self.model.into())
    }
}

/// A policy that can be chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PolicyChoice {
    pub name: Arc<str>,
    /// A description of what the policy does.
    pub meaning: String,
    pub in_force: bool,
}

/// One of the [`SCHEDULERS`](kubernetes::SCHEDULERS).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SystemChoice {
    pub title: &'static str,
    pub meaning: &'static str,
    /// Whether this scheduler is active or requested.
    pub is_chosen: bool,
    /// The policy that a click chooses.
    pub policy: Arc<str>,
}

/// The active policy and the alternatives.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PolicyView {
    /// The name of the committed policy.
    pub name: Arc<str>,
    /// A description of what the active policy does.
    pub meaning: String,
    /// The requested policy and what must happen before it takes effect, if a change is pending.
    pub asked: Option<(Arc<str>, &'static str)>,
    /// The available policies.
    pub choices: Vec<PolicyChoice>,
    /// The available schedulers.
    pub systems: [SystemChoice; kubernetes::SCHEDULERS.len()],
    /// The model of the workload's time limits.
    pub limits: String,
}

impl PolicyView {
    pub fn of(world: &World) -> Self {
        let policy = world.policy();
        let asked = policy_wanted(world);
        let choice = |name: &str| {
            let name: Arc<str> = name.into();
            let meaning =
                world.policies().get(&name).map_or_else(|no| no.to_string(), |policy| meaning(&policy));
            PolicyChoice { meaning, in_force: name == policy.name, name }
        };
        let wanted = kubernetes::scheduler_wanted(world);
        let system = |(title, _, meaning)| SystemChoice {
            title,
            meaning,
            is_chosen: title == wanted,
            policy: kubernetes::last_policy(world, title),
        };
        PolicyView {
            systems: kubernetes::SCHEDULERS.map(system),
            meaning: meaning(&policy),
            asked: (asked != policy.name).then(|| (asked, on_its_way(world))),
            choices: world.policies().names().map(choice).collect(),
            name: policy.name,
            limits: world.limits().to_string(),
        }
    }

    /// A short status that names the active policy and any pending change.
    pub fn state(&self) -> String {
        match &self.asked {
            None => policy_title(&self.name),
            Some((asked, _)) => format!("{}, switching to {}", policy_title(&self.name), policy_title(asked)),
        }
    }

    /// Explains the active policy or the pending change.
    pub fn words(&self) -> String {
        match &self.asked {
            None => format!("{}: {}", policy_title(&self.name), self.meaning),
            Some((asked, still)) => format!("Switching to {}. {still}", policy_title(asked)),
        }
    }
}

/// The name of the policy that will be active once pending requests are committed.
pub fn policy_wanted(world: &World) -> Arc<str> {
    policy_asked(world).name
}

/// The policy that will be active once pending requests are committed.
pub fn policy_asked(world: &World) -> Policy {
    world.policies().in_force(&world.asked_setting())
}

fn meaning(policy: &Policy) -> String {
    let published = NamedPolicy::find(&policy.name)
        .map_or_else(|| own_meaning(policy), |entry| entry.summary().to_owned());
    match policy.charge() {
        Some(Charge::AtDispatch) => format!("{published} {CHARGED_AT_THE_END}"),
        _ => published,
    }
}

/// Describes a custom policy.
fn own_meaning(policy: &Policy) -> String {
    let order = policy.order.name();
    match policy.has_backfill() {
        _ if policy.script().is_some() => "Your script, from Write a scheduler.".to_owned(),
        _ if policy.textbook().is_some() => format!("Defined by this scenario: {order} order."),
        _ if policy.discipline.queue_kind().is_some() => {
            format!("Defined by this scenario: {}.", kubernetes::scheduler_name(policy))
        }
        _ if policy.discipline.is_kubernetes() => {
            "Defined by this scenario: kube-scheduler with a custom profile.".to_owned()
        }
        true => format!("Defined by this scenario: {order} order, with backfill."),
        false => format!("Defined by this scenario: {order} order, without backfill."),
    }
}

/// Whether reservations can move. Priorities can put another job first, site rules can hold a job back, and
/// Slurm replans in every cycle.
pub fn reservations_may_move(world: &World) -> bool {
    let Some(leader) = world.leader().and_then(|(leader, _)| leader.controller()) else { return false };
    let policy = leader.policy();
    policy.order != Order::Fifo || policy.discipline.slurm_params().is_some() || !world.site().is_plain()
}

/// Whether a world started from a snapshot of a real cluster, so that it has a forecast with sampled runtimes too.
pub fn is_snapshot(world: &World) -> bool {
    world.names().clock.is_some()
}

/// The label for the start times of pending jobs. They aren't "expected", because most jobs end before their limits.
pub const fn start_label(is_guaranteed: bool) -> &'static str {
    if is_guaranteed { "Starts by" } else { "Start if jobs use full limits" }
}

/// A job's expected start time, or the reason it is unknown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expected {
    /// The start time found by simulating the leader's policy.
    At(SimTime),
    /// The start time is unknown for this reason.
    Unknown(&'static str),
}

impl Expected {
    /// The expected start of a pending job, according to the leader's plan.
    pub fn of(planned: Option<SimTime>, why: &Why) -> Self {
        match (planned, why) {
            (_, Why::Starting) => Expected::Unknown("It is starting now."),
            (_, Why::Gone) => Expected::Unknown("It was canceled."),
            (_, Why::NoLeader) => Expected::Unknown("There is no forecast without a leader."),
            (_, Why::LeaderCatchesUp) => Expected::Unknown("The new leader has not run the scheduler yet."),
            (_, Why::NotSeenYet) => Expected::Unknown("The scheduler has not considered it yet."),
            (Some(at), Why::Reason(_)) => Expected::At(at),
            (None, Why::Reason(Reason::NeverFits { .. })) => {
                Expected::Unknown("It can never fit on this cluster.")
            }
            (None, Why::Reason(_)) => Expected::Unknown(
                "Either it cannot start under current conditions, or its forecast has not been computed yet. Pause to forecast all jobs.",
            ),
        }
    }

    /// The time to the minute, as captions give it, or a dash if it is unknown.
    pub fn short(&self, names: &Names, now: SimTime) -> String {
        match self {
            Expected::At(at) => start_time(names, *at, now),
            Expected::Unknown(_) => "-".to_owned(),
        }
    }

    /// The expected start time and how long it is until then.
    pub fn long(&self, names: &Names, now: SimTime) -> String {
        match self {
            Expected::At(at) if *at > now && names.clock.is_some() => {
                format!("{}, {}", self.short(names, now), relative(now, *at))
            }
            Expected::At(at) if *at > now => format!("{}, {}", moment(*at, now), relative(now, *at)),
            Expected::At(_) => "any moment now".to_owned(),
            Expected::Unknown(_) => "unknown".to_owned(),
        }
    }

    /// Explains the expected start time, or why it is unknown.
    pub const fn about(&self) -> &'static str {
        match self {
            Expected::At(_) => EXPECTED,
            Expected::Unknown(why) => why,
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::testing::{pass, world};

    #[test]
    fn every_policy_says_what_it_means_and_what_is_different_here() {
        let view = PolicyView::of(&world(2, vec![], 30));
        let names: Vec<&str> = view.choices.iter().map(|choice| &*choice.name).collect();
        assert_eq!(names, Policy::all_names().chain(["kube-scheduler"]).collect::<Vec<_>>());
        assert!(view.choices.iter().any(|choice| choice.meaning == EASY));
        assert!(view.choices.iter().all(|choice| choice.meaning.ends_with('.')));
        assert!(view.choices.iter().all(|choice| choice.in_force == (&*choice.name == "easy-machine")));
        let of = |name: &str| &view.choices.iter().find(|choice| &*choice.name == name).unwrap().meaning;
        assert!(of("seed-lab-v01").ends_with(CHARGED_AT_THE_END), "{}", of("seed-lab-v01"));
        assert!(!of("easy").contains("charged"));
    }

    #[test]
    fn a_policy_has_one_title_under_all_its_names() {
        assert_eq!(["multifactor-easy", "seed-lab-easy"].map(policy_title), ["Multifactor (EASY)"; 2]);
        assert_eq!(["rr", "round-robin"].map(policy_title), ["Round robin"; 2]);
    }

    #[test]
    fn round_robin_is_not_presented_as_a_script() {
        assert_eq!(policy_title("rr+quantum=2s"), "Round robin (quantum=2s)");
        let mut world = world(1, vec![], 30);
        world.apply(Command::SetPolicy("rr".into())).unwrap();
        pass(&mut world, 1);
        let view = PolicyView::of(&world);
        assert_eq!(view.state(), "Round robin");
        assert!(view.systems.iter().any(|system| system.is_chosen));
    }

    #[test]
    fn a_requested_policy_is_pending_until_it_is_committed() {
        let mut world = world(2, vec![], 30);
        world.apply(Command::SetPolicy("easy".into())).unwrap();
        let view = PolicyView::of(&world);
        assert_eq!(
            (&*view.name, &*view.state()),
            ("easy-machine", "EASY backfill, switching to EASY (aggregate)")
        );
        assert!(
            view.words()
                .starts_with("Switching to EASY (aggregate). The change takes effect once a majority"),
            "{}",
            view.words()
        );
        pass(&mut world, 1);
        let view = PolicyView::of(&world);
        assert_eq!((&*view.state(), view.asked), ("EASY (aggregate)", None));
        world.apply(Command::SetBackfill(false)).unwrap();
        pass(&mut world, 1);
        assert_eq!(PolicyView::of(&world).state(), "FCFS", "backfill off is a policy with a name");
    }
}
