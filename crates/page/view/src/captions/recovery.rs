//! Captions about jobs that a fault has interrupted: stuck, requeued, reloading, and back at work.

use std::collections::BTreeSet;

use switchyard_actions::resolve::is_busy;
use switchyard_actions::thing::{RACKS_PER_POD, Thing};
use switchyard_actions::words::{capitalised, counted, minute, node_name, span, unit};
use switchyard_model::{CollectTree, NodeId};
use switchyard_sim::{JobState, Sabotage, World};

use super::caption::{Caption, Focus, Note, Tone, Topic};
use super::losses::{gpu_hours, has_checkpoints, whole_minutes};
use super::nodes::{Subject, highest, is_broken};
use crate::situation::{Situation, Stage, Trouble, Victim};

/// Interrupted jobs as the subject of a sentence.
pub(super) struct Jobs<'a> {
    world: &'a World,
    all: &'a [Victim],
    largest: &'a Victim,
    /// `job 7`, or `3 jobs`.
    pub name: String,
    /// The lost work, such as `9.1 GPU-hours`.
    pub lost: String,
}

pub(super) fn recovering(
    world: &World,
    now: &Situation,
    victims: &[Victim],
    trouble: Option<Trouble>,
) -> Option<Caption> {
    let jobs = Jobs::of(world, victims)?;
    let nodes = trouble.and_then(|trouble| Subject::of(world, now, trouble));
    let mut caption = match jobs.largest.stage {
        Stage::Stuck => jobs.stuck(now, trouble),
        Stage::Requeued => jobs.requeued(now),
        Stage::Reloading => return jobs.reloading(),
        Stage::Resumed => return jobs.resumed(),
        Stage::Ended => {
            let title = format!("{} ended without running again.", jobs.name);
            Caption::new(Topic::Change, title, format!("That cost {}.", jobs.lost))
        }
    };
    let Some(nodes) = nodes else { return Some(Caption { title: capitalised(&caption.title), ..caption }) };
    let is_sole_cause = victims.iter().all(|victim| nodes.ids.contains(&victim.lost_node))
        && nodes.ids.iter().all(|node| victims.iter().any(|victim| victim.nodes.contains(node)));
    caption.title = match nodes.fenced(now) {
        Some(title) => {
            // The usual supporting lines refer to the jobs in the title, or to a wait that is over.
            caption.body = match now.nodes.connected {
                0 => "No job can start until the leader can reach a node again.",
                _ => "Any work that wasn't saved is lost.",
            }
            .to_owned();
            title
        }
        None if is_sole_cause && jobs.largest.stage != Stage::Stuck => {
            format!("{}, so {}", nodes.state(), caption.title)
        }
        None => format!("{}, and {}", nodes.state(), caption.title),
    };
    caption.focus.subjects.extend(nodes.things());
    // The label names the node where the arrow to the queue begins.
    let origin = (jobs.largest.stage == Stage::Requeued).then_some(jobs.largest.lost_node);
    caption.focus.notes.splice(..0, nodes.note(world, origin));
    Some(caption)
}

/// Explains why an election keeps a job stuck for longer than one lease.
pub(super) fn longer_wait(world: &World, now: &Situation) -> Option<String> {
    let (job, until) =
        now.restarted_lease(world).filter(|_| !is_broken(world, Sabotage::RequeueWaitsForTheLease))?;
    Some(format!(
        "A new leader starts the {} wait again, so {} stays stuck until {}.",
        span(world.timing().lease()),
        world.names().job_phrase(job),
        minute(until, world.now())
    ))
}

impl<'a> Jobs<'a> {
    pub(super) fn of(world: &'a World, all: &'a [Victim]) -> Option<Self> {
        let name = match all {
            [only] => world.names().job_phrase(only.job),
            _ => counted(all.len() as u64, "job"),
        };
        let mut lost = gpu_hours(world, all.iter().map(|victim| victim.lost_hours).sum());
        if all.iter().any(|victim| victim.is_repeat) {
            lost += " this time";
        }
        Some(Jobs { world, all, largest: all.first()?, name, lost })
    }

    const fn agree<'w>(&self, singular: &'w str, plural: &'w str) -> &'w str {
        if self.all.len() == 1 { singular } else { plural }
    }

    fn units(&self) -> u64 {
        self.all.iter().map(|victim| u64::from(victim.units)).sum()
    }

    pub(super) fn things(&self) -> Vec<Thing> {
        self.all.iter().map(|victim| Thing::Job(victim.job)).collect()
    }

    /// Chooses the words for jobs that have saved nothing, for one job with a checkpoint, or for several that may have one.
    fn by_checkpoint<'w>(&self, none: &'w str, one: &'w str, some: &'w str) -> &'w str {
        match self.all {
            [only] if only.had_checkpoint(self.world) => one,
            [_, _, ..] if has_checkpoints(self.world) => some,
            _ => none,
        }
    }

    fn note(&self, thing: Thing, tone: Tone, text: &str) -> Note {
        Note::at(thing, tone, format!("{} {text}", self.world.names().job_title(self.largest.job)))
    }

    /// Whether the job already has a label in the scene. A job that fills a hall has a label of its own.
    fn is_labeled(&self) -> bool {
        let fleet = self.world.fleet();
        fleet.racks().len() > RACKS_PER_POD && 2 * self.largest.nodes.len() > fleet.nodes().len()
    }

    fn stuck(&self, now: &Situation, trouble: Option<Trouble>) -> Caption {
        let Jobs { world, name, .. } = self;
        let title = match self.units() {
            ..=2 => format!("{name} {} stuck.", self.agree("is", "are")),
            units => format!("all {} of {name} are stuck.", counted(units, unit(world.fleet()))),
        };
        let body = match trouble {
            None => "A job can't continue once it has lost a process.".to_owned(),
            Some(_) if is_broken(world, Sabotage::RequeueWaitsForTheLease) => {
                "With leases turned off, the scheduler requeues jobs as soon as a node misses its heartbeats."
                    .to_owned()
            }
            Some(_) if let Some(text) = longer_wait(world, now) => text,
            Some(_) => format!(
                "A silent node might still be running, so the scheduler gives it {} to respond.",
                span(world.timing().lease())
            ),
        };
        let (dead, alive): (Vec<NodeId>, Vec<NodeId>) =
            self.largest.nodes.iter().partition(|node| now.nodes.down.contains(node));
        let awaited = match dead[..] {
            [only] => node_name(world.fleet(), only),
            _ => counted(dead.len() as u64, "node"),
        };
        let survivor = highest(world, alive.into_iter()).filter(|_| !dead.is_empty() && !self.is_labeled());
        let note = survivor
            .map(|node| self.note(Thing::Node(node), Tone::Plain, &format!("is waiting for {awaited}")));
        let subjects = self.all.iter().flat_map(|victim| &victim.nodes).copied().map(Thing::Node).collect();
        Caption::new(Topic::Waiting, title, body).pointing(Focus {
            subjects,
            notes: Vec::from_iter(note),
            ..Focus::default()
        })
    }

    fn requeued(&self, now: &Situation) -> Caption {
        let Jobs { world, name, largest, .. } = self;
        let start_over = self.agree("has to start over", "have to start over");
        let fate = self.by_checkpoint(
            start_over,
            "rolls back to its last checkpoint",
            "have to redo their unsaved work",
        );
        let body = self.by_checkpoint(
            self.agree("The job never saved its progress.", "They never saved their progress."),
            "All work since that checkpoint is lost.",
            "A job keeps only the work that it saved in a checkpoint.",
        );
        let job = Thing::Job(largest.job);
        let requeued =
            self.note(job, Tone::Plain, &format!("requeued at {}", minute(largest.since, world.now())));
        let mut focus = Focus::briefly(self.things(), vec![requeued]);
        focus.arrows.push((Thing::Node(largest.lost_node), job, Tone::Bad));

        // Idle nodes next to a full queue look like a bug, so their label says what they are waiting for.
        let is_usable = |node: &NodeId| !now.nodes.down.contains(node) && !now.nodes.cut_off.contains(node);
        let idle: Vec<NodeId> =
            largest.nodes.iter().copied().filter(|node| is_usable(node) && !is_busy(world, *node)).collect();
        let (name_of_largest, needed) =
            (world.names().job_phrase(largest.job), counted(largest.nodes.len() as u64, "node"));
        let text = match world.plan().and_then(|plan| plan.head_reservation()) {
            Some(first) if first.job == largest.job => {
                format!("Reserved for {name_of_largest},\nwhich needs {needed}")
            }
            _ => format!("Idle, but {name_of_largest}\nneeds {needed}"),
        };
        let note = Note::on_nodes(world, idle.iter().copied(), text);
        focus.notes.extend(note.filter(|_| idle.len() < largest.nodes.len()));
        focus.subjects.extend(idle.into_iter().map(Thing::Node));
        Caption::new(Topic::Requeued, format!("{name} {fate}."), body).pointing(focus)
    }

    fn reloading(&self) -> Option<Caption> {
        let Jobs { world, name, largest, .. } = self;
        let doing = self.by_checkpoint("restarting", "reloading its checkpoint", "restarting");
        let mut title = format!("{name} {} {doing}.", self.agree("is", "are"));
        let mut added: BTreeSet<NodeId> =
            world.cluster_state().job(largest.job)?.placement.nodes().collect_tree();
        let dropped: Vec<NodeId> = largest.nodes.iter().copied().filter(|node| !added.remove(node)).collect();
        let mut focus = Focus::briefly(self.things(), Vec::new());
        if let ([_], [old], Some(new)) = (self.all, &dropped[..], added.first()) {
            let swap =
                format!("{} replaced {}", node_name(world.fleet(), *new), node_name(world.fleet(), *old));
            title = format!("Node {swap}, and {title}");
            focus.notes.push(Note::at(Thing::Node(*new), Tone::Good, swap));
        }
        let until = minute(self.all.iter().map(|victim| victim.resumes).min()?, world.now());
        let body = format!(
            "That keeps {} from working until {until}{}.",
            counted(self.units(), unit(world.fleet())),
            self.agree("", " or later")
        );
        Some(Caption::new(Topic::Reloading, capitalised(&title), body).pointing(focus))
    }

    fn resumed(&self) -> Option<Caption> {
        let Jobs { world, lost, largest, .. } = self;
        let name = capitalised(&self.name);
        let did =
            self.by_checkpoint("restarted from scratch", "resumed from its last checkpoint", "resumed work");
        let (title, body) = if self.all.len() > 1 {
            (format!("{name} {did}."), format!("The {name} lost {lost} in total."))
        } else {
            let wait = format!(" and waited {} in the queue", whole_minutes(largest.waited));
            let wait = if largest.waited.as_secs_f64() < 5.0 { "" } else { &wait };
            let when = largest
                .failed_at
                .map(|at| format!(" {} after the failure", whole_minutes(largest.since.since(at))));
            (format!("{name} {did}{}.", when.unwrap_or_default()), format!("It lost {lost}{wait}."))
        };
        let (job, mut focus) = (Thing::Job(largest.job), Focus { secs: Some(4.0), ..Focus::default() });
        if world.cluster_state().job(largest.job)?.state == JobState::Running {
            focus.subjects.push(job);
            focus.notes.extend((!self.is_labeled()).then(|| self.note(job, Tone::Good, "restarted")));
        }
        Some(Caption::new(Topic::Restarted, title, body).pointing(focus))
    }
}
