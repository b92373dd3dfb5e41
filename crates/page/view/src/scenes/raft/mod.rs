//! Raft by hand. Its diagram covers the cluster, which stands still behind it.

mod card;
mod controls;
mod diagram;
mod routes;

use std::sync::Arc;

use switchyard_actions::mark::Mark;
use switchyard_actions::words::counted;
use switchyard_controls::intent::{Intent, RaftIntent};
use switchyard_controls::scenes::Scene;
use switchyard_exercises::raft_by_hand::{Group, Logs, Member, Move, Outcome, RULES, Selection, Session};
use switchyard_raft::Rule;

pub use self::card::Card;
pub use self::diagram::{Places, Target};
use super::{Clicker, Cover, Run, SceneModel, SceneView};
use crate::captions::{Caption, LabLink, Offer, Topic};
use crate::scenes::own_caption::ending;
use crate::situation::Situation;
use crate::timeline::{TimelineMark, TimelineView};

/// How many of the latest steps Details lists.
const LISTED_STEPS: usize = 60;

const SHORTCUTS: [(&str, &str); 9] = [
    ("M", "Next message, timer or step"),
    ("Space", "Play or pause"),
    ("U, Ctrl + Z", "Undo"),
    ("Tab, Enter", "Select a replica or a message, and use its buttons"),
    ("K, X", "Kill the leader, or kill or restart the selected replica"),
    ("P, H", "Partition or heal the network"),
    ("D", "List the steps and their reasons"),
    ("R", "Start over"),
    ("Z", "Start or stop presenting"),
];

/// The replicas at one step.
#[derive(Debug)]
pub struct RaftStage {
    pub group: Group,
    pub selection: Option<Selection>,
    /// The group after the selected message.
    preview: Option<Group>,
    pub step: usize,
    /// Whether no move can follow, so that the logs can take the room for messages.
    pub is_still: bool,
    /// The latest steps, newest first.
    pub history: Vec<Outcome>,
    /// The text that the dialog for typing logs starts with, while that is open.
    pub editor: Option<String>,
    /// The reasons why Raft's guarantees may not hold here.
    pub warnings: Vec<String>,
}

/// The stage, and what the selected message would do.
pub fn stage(session: &Session) -> (RaftStage, Option<Outcome>) {
    let (group, (preview, predicted)) = (session.group(), session.preview().unzip());
    let stage = RaftStage {
        group: group.clone(),
        selection: session.selection,
        preview,
        is_still: false,
        step: session.script().position,
        history: session.outcomes().iter().rev().take(LISTED_STEPS).cloned().collect(),
        editor: session
            .is_editing
            .then(|| Logs::typed(&group.members.iter().map(Member::terms).collect::<Vec<_>>(), &group.names)),
        warnings: warnings(session),
    };
    (stage, predicted)
}

fn warnings(session: &Session) -> Vec<String> {
    let [_pre_vote, _check_quorum, safety @ ..] = &RULES;
    let broken = safety.iter().filter(|switch| !session.group().enforces(switch.rule));
    let logs = session.script().logs.warning().map(|_| "Impossible starting logs".to_owned());
    broken.map(|switch| format!("{} is off", switch.name)).chain(logs).collect()
}

#[derive(Debug)]
struct Raft;

pub(super) fn model() -> impl SceneModel {
    Raft
}

impl SceneModel for Raft {
    fn view(&self, run: Run<'_>, _: &Situation, _: Option<&Caption>) -> SceneView {
        let Some(session) = run.session::<Session>() else { return SceneView::default() };
        let (stage, predicted) = stage(session);
        let stage = Arc::new(stage);
        SceneView {
            name: run.heading(),
            caption: Some(caption(session, predicted.as_ref())),
            controls: controls::controls(session),
            size: Some(controls::size(session.group())),
            clicker: Some(Clicker {
                back: Intent::Raft(RaftIntent::Back),
                next: Intent::Raft(RaftIntent::Next),
            }),
            slide: Some(stage.clone()),
            cover: Some(Cover {
                clock: format!("Step {}", stage.step),
                timeline: timeline(session),
                shortcuts: &SHORTCUTS,
            }),
            replicas: Some(stage),
            hides_scheduler: true,
            ..SceneView::default()
        }
    }
}

fn caption(session: &Session, predicted: Option<&Outcome>) -> Caption {
    let mut caption = match (predicted, session.chapter(), session.outcomes().last()) {
        (None, Some(chapter), _) => Caption::new(Topic::RaftStep, chapter.title, chapter.body),
        (Some(outcome), ..) | (.., Some(outcome)) => Caption {
            goal_met: outcome.is_violation.then_some(false),
            ..Caption::new(Topic::RaftStep, &outcome.title, &outcome.body)
        },
        _ => Caption::new(
            Topic::RaftStep,
            "There is no leader yet. Which replica should time out first?",
            session
                .script()
                .logs
                .warning()
                .as_deref()
                .unwrap_or("Nothing happens until you make it happen. Each ring is an election timer."),
        ),
    };
    caption.offers.extend(session.can_undo().then(|| Offer::new("Undo", Intent::Undo)));
    if predicted.is_none() && session.has_finished_example() {
        caption.offers.extend(ending(Scene::Jobs));
    }
    caption
}

fn timeline(session: &Session) -> TimelineView {
    let script = session.script();
    let end = (script.moves.len() + 1).next_multiple_of(50) as f32;
    let marks =
        script.moves.iter().zip(session.outcomes()).zip(1..).filter_map(|((step, outcome), number)| {
            let mark = match step {
                _ if outcome.is_violation => Mark::Broken,
                Move::Kill(_) => Mark::Cross,
                _ => return None,
            };
            Some(TimelineMark { at: number as f32 / end, mark, words: outcome.title.clone() })
        });
    TimelineView {
        counts_steps: true,
        end_secs: end.into(),
        reached: script.moves.len() as f32 / end,
        shown: script.position as f32 / end,
        live: script.position == script.moves.len(),
        marks: marks.collect(),
        ..TimelineView::default()
    }
}

impl RaftStage {
    pub const LAB: LabLink = LabLink {
        name: "minority",
        title: "A leader in the minority",
        question: "Why does it take a majority?",
    };

    /// What the next entry is waiting for.
    pub fn next_commit(&self) -> String {
        let (group, committed) = (&self.group, self.group.checker.committed() as usize);
        let Some(id) = group.leader() else { return "Only a leader can commit entries.".to_owned() };
        let leader = group.member(id);
        let Some(entry) = leader.disk.entries.get(committed) else {
            return format!("Send a job to {} to add one.", self.group.name(id));
        };
        let copies = group.members.iter().filter(|member| member.shared_with(leader) > committed).count();
        let obstacle = if entry.term < leader.term() && group.enforces(Rule::OwnTermCommits) {
            format!(
                "It is from term {}, so it waits for an entry of term {} to commit.",
                entry.term,
                leader.term()
            )
        } else if copies < group.majority() {
            format!("It needs {} of the {}.", group.majority(), group.members.len())
        } else {
            format!("{} is waiting for replies.", self.group.name(id))
        };
        format!("Entry {} is on {}. {obstacle}", entry.index, counted(copies as u64, "replica"))
    }

    /// The leader's name, and each follower's name, next index and match index.
    pub fn leader_table(&self) -> Option<(String, Vec<[String; 3]>)> {
        let status = self.group.member(self.group.leader()?).node.as_ref()?.status();
        let rows = status.peers.iter().map(|peer| {
            [self.group.name(peer.id), peer.next_index.to_string(), peer.match_index.to_string()]
        });
        Some((self.group.name(status.id), rows.collect()))
    }
}
