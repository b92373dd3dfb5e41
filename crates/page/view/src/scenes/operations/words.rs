//! The caption and the leading number for each failure.

use switchyard_actions::operations::{Check, Failure, RULE, Reaping, rejected_since, started_since};
use switchyard_actions::words::{counted, grouped, listed, span};
use switchyard_controls::intent::{Intent, Tab};
use switchyard_controls::scenes::Scene;
use switchyard_model::{Outcome as JobOutcome, SimDuration, SimTime};
use switchyard_sim::operations::reaper::Verdict;
use switchyard_sim::operations::{Daemon, Mode};
use switchyard_sim::{JobState, NodeState, World};
use switchyard_terminal::checks::{self, Outcome};

use crate::captions::{Caption, LabLink, Lifetime, Offer, Tone, Topic, hours, hours_unit};
use crate::cost::Cost;
use crate::scenes::{Lead, Prediction, ending};

pub(super) const ABOUT: &str = "These failures follow published reports, with some timings assumed. In the key incident, a restart script skipped the nodes. In real Slurm, locked-out nodes may keep running their jobs, and a long enough stall loses records.";

/// Screen readers hear each `stage` once.
fn stage(stage: u8, title: &str, body: &str) -> Caption {
    Caption::new(Topic::Operations(stage), title, body)
}

pub(super) fn caption(world: &World, leading: Option<Failure>) -> Caption {
    let mut caption = match leading {
        None => stage(
            0,
            "Which failure stops jobs from starting?",
            "The controller starts every job. Break something around it, and see which checks notice.",
        ),
        Some(failure) if !failure.is_active(world) => repaired(world, failure),
        Some(Failure::Storage) => storage(world),
        Some(Failure::StateDirectory) => stage(
            0,
            "The controller is rejecting new jobs.",
            "It can't save them to disk. Jobs it already accepted still start.",
        ),
        Some(Failure::Key) => key(world),
        Some(Failure::Metrics) => metrics(world),
    };
    let others = Vec::from_iter(Failure::active(world).skip(1).map(|failure| {
        String::from(match failure {
            Failure::Storage => "storage",
            Failure::StateDirectory => "state directory",
            Failure::Key => "key",
            Failure::Metrics => "metrics",
        })
    }));
    // A control that appeared in the bar would push the other buttons out from under the pointer.
    if Failure::Metrics.is_active(world) {
        let offer = match world.operations().acts_on_absent_evidence() {
            true => {
                Offer { is_main: leading == Some(Failure::Metrics), ..Offer::new(RULE, Intent::ReplayOutage) }
            }
            false => Offer::new("Turn the rule off", Intent::ReplayOutage),
        };
        caption.offers.insert(0, offer);
    }
    if !others.is_empty() {
        caption.body = format!("{} Also broken: the {}.", caption.body, listed(&others));
    }
    caption
}

fn storage(world: &World) -> Caption {
    if !world.operations().accounting_is_stalled(world.now()) {
        let caption = stage(
            0,
            "The storage has stalled. How far will that spread?",
            "It holds the accounting database, which records who ran what.",
        );
        return caption.lasting(Lifetime::For(SimDuration::from_secs(60)));
    }
    let title = "Accounting is stuck, but jobs keep starting.";
    stage(1, title, "The controller queues its records instead of waiting for the database.")
}

fn key(world: &World) -> Caption {
    let body = "The controller has a new secret key. The nodes can't talk to it with the old one.";
    let state = world.cluster_state();
    if state.nodes().iter().all(|node| node.state == NodeState::Down) && world.counts().running == 0 {
        stage(2, "The controller gave up on the nodes and requeued their jobs.", body)
    } else if checks::run(Check::Sinfo, world) == Outcome::Passes {
        stage(0, "The nodes look healthy, but no job can start.", body)
    } else {
        let wait = world.timing().lease() - SimDuration::from_micros(world.timing().suspect_micros);
        stage(1, "Now the nodes look dead, but they're only locked out.", body).lasting(Lifetime::For(wait))
    }
}

fn metrics(world: &World) -> Caption {
    let operations = world.operations();
    if !Reaping::of(world).healthy_jobs(Verdict::Cancel).is_empty() {
        stage(3, "The reaper threw away useful work.", "It mistook missing data for zero activity.")
    } else if operations.mode(Daemon::Reaper) == Mode::Off {
        stage(
            0,
            "The metrics are gone, and the reaper is off.",
            "You can turn it on in the cluster's settings.",
        )
    } else if operations.acts_on_absent_evidence() {
        stage(
            0,
            "The metrics are gone, so every GPU looks idle.",
            "The reaper, a cleanup tool, can cancel jobs that look idle for four hours.",
        )
    } else {
        let mut caption = stage(
            4,
            "Without data, the reaper leaves every job alone.",
            "Missing data means unknown, not idle.",
        );
        caption.offers.push(Offer::new("Try the other daemons", Intent::OpenTab(Tab::Policy)));
        caption
    }
}

fn repaired(world: &World, failure: Failure) -> Caption {
    let (title, body) = match failure {
        Failure::Storage => ("The storage is back.", "A short stall delays records without losing them."),
        Failure::StateDirectory => {
            ("The controller accepts jobs again.", "Any job that it rejected has to be submitted again.")
        }
        Failure::Key => ("The keys match again.", "Of these checks, only the test job contacts a node."),
        Failure::Metrics => ("The metrics are back.", "The reaper can tell busy GPUs from idle ones again."),
    };
    let mut caption = stage(5, title, body);
    if Failure::ALL.into_iter().all(|failure| failure.since(world).is_some()) {
        caption.offers.extend(ending(Scene::Raft));
    }
    caption
}

/// `other_loss` is the work that would have been lost with the other rule for absent evidence.
pub(super) fn lead(world: &World, leading: Option<Failure>, other_loss: Option<f64>) -> Lead {
    let since = leading.and_then(|failure| failure.since(world)).unwrap_or(SimTime::ZERO);
    match leading {
        Some(Failure::Metrics) => lost_work(world, other_loss),
        Some(Failure::StateDirectory) => {
            let about = "Submissions that failed since the state directory became read-only.";
            let number = number(
                "Jobs rejected",
                grouped(rejected_since(world, since)),
                "Each one got an error.".to_owned(),
                about,
                Tone::Bad,
            );
            Lead::new(
                number,
                LabLink {
                    name: "accounting-down",
                    title: "Accounting outages",
                    question: "Which outage stops jobs?",
                },
            )
        }
        Some(Failure::Storage) => starts(world, Some(since)),
        Some(Failure::Key) => usable_nodes(world),
        None => starts(world, None),
    }
}

const fn number(label: &'static str, value: String, detail: String, about: &'static str, tone: Tone) -> Cost {
    Cost { label, value, unit: String::new(), detail, about, tone }
}

fn starts(world: &World, stall: Option<SimTime>) -> Lead {
    let since = stall.unwrap_or(SimTime::ZERO);
    let (started, jobs) = (started_since(world, since), world.cluster_state().jobs().values());
    let failed = jobs
        .filter(|job| job.state == JobState::Finished(JobOutcome::Failed) && job.ended_at >= since)
        .count();
    let detail = match (failed, rejected_since(world, since)) {
        (0, 0) => "None failed or were rejected.".to_owned(),
        (failed, rejected) => format!("{failed} failed, {rejected} rejected"),
    };
    let label = if stall.is_some() { "Started since the stall" } else { "Started so far" };
    let about = "Jobs that the controller has started. The model assumes that a stall delays each start by up to 30 seconds.";
    let unit = if started == 1 { "job" } else { "jobs" }.to_owned();
    let number = Cost { unit, ..number(label, grouped(started), detail, about, Tone::Good) };
    let prediction = stall.map(|_| Prediction {
        text: "A read-only state directory would reject every new job.".to_owned(),
        drawback: String::new(),
        intent: Intent::ToggleFailure(Failure::StateDirectory),
    });
    let lab =
        LabLink { name: "broken-storage", title: "Storage stalls", question: "Is the database to blame?" };
    Lead { prediction, ..Lead::new(number, lab) }
}

fn usable_nodes(world: &World) -> Lead {
    let rotated = Failure::Key.since(world).filter(|_| Failure::Key.is_active(world));
    let nodes = world.cluster_state().nodes().iter().zip(world.agents());
    let listed = nodes.filter(|(node, _)| node.state == NodeState::Up && !node.drained);
    let usable =
        listed.clone().filter(|(_, agent)| rotated.is_none() && agent.is_up() && !agent.is_fenced()).count();
    let about = "Nodes that are in service, and that accept the controller's orders.";
    let (detail, tone) = (
        format!("The controller reports {}.", listed.count()),
        if usable == 0 { Tone::Bad } else { Tone::Good },
    );
    let unit = format!("of {}", world.agents().len());
    let number = Cost { unit, ..number("Usable nodes", usable.to_string(), detail, about, tone) };
    let lab = LabLink { name: "key-rotation", title: "Key rotation", question: "What does a check prove?" };
    Lead { prediction: rotated.and_then(|at| deadlines(world, at)), ..Lead::new(number, lab) }
}

/// Both timeouts count from a node's last heartbeat, which was before the rotation.
fn deadlines(world: &World, rotated: SimTime) -> Option<Prediction> {
    let noticed = rotated + SimDuration::from_micros(world.timing().suspect_micros);
    let (at, event) = if world.now() < noticed && checks::run(Check::Sinfo, world) == Outcome::Passes {
        (noticed, "sinfo will notice")
    } else {
        (rotated + world.timing().lease(), "the controller will give up on the nodes")
    };
    let left = SimDuration::from_micros(at.since(world.now()).as_micros().next_multiple_of(10_000_000));
    (!left.is_zero() && world.agents().iter().any(|agent| agent.running().next().is_some())).then(|| {
        Prediction {
            text: format!("Within {}, {event}.", span(left)),
            drawback: String::new(),
            intent: Intent::GoTo { secs: at.as_secs_f64() + 5.0 },
        }
    })
}

fn lost_work(world: &World, other_loss: Option<f64>) -> Lead {
    let reaping = Reaping::of(world);
    let (lost, jobs) = (reaping.lost_hours(world), reaping.healthy_jobs(Verdict::Cancel).len() as u64);
    let amount = |lost: f64| if lost > 0.0 { hours(lost) } else { "0".to_owned() };
    let about = "The GPU time that healthy jobs had used when the reaper canceled them. It skips short jobs, and jobs that share a node.";
    let (detail, tone) =
        (format!("{} canceled", counted(jobs, "healthy job")), if jobs > 0 { Tone::Bad } else { Tone::Good });
    let number = Cost {
        unit: hours_unit(world, lost),
        ..number("Useful work lost", amount(lost), detail, about, tone)
    };
    let other = if world.operations().acts_on_absent_evidence() { "on" } else { "off" };
    let prediction = other_loss.filter(|other| other + lost > 0.0).map(|loss| Prediction {
        text: format!("With “{RULE}” {other}, it would be {}.", amount(loss)),
        drawback: String::new(),
        intent: Intent::ReplayOutage,
    });
    let lab = LabLink {
        name: "absent-evidence",
        title: "Missing telemetry",
        question: "What should automation do?",
    };
    Lead { prediction, ..Lead::new(number, lab) }
}
