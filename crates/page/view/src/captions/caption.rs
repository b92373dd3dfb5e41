//! One caption: its words, its buttons, and what it points at.

use glam::Vec3;
use switchyard_actions::thing::Thing;
pub use switchyard_cluster3d::staging::Shot;
use switchyard_controls::intent::{Intent, Tab};
use switchyard_lessons::lab::LabView;
use switchyard_model::{JobId, NodeId, ReplicaId};
use switchyard_sim::{JobState, World};

use super::Lifetime;
use super::nodes::highest;
use crate::cost::Cost;
use crate::inspector::InspectorView;

/// How long a caption points at something that has already happened, in seconds of play.
const FOCUS_SECS: f64 = 12.0;
/// Text with more characters than this is too long for a title.
const LONGEST_TITLE: usize = 90;

/// What a caption is about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Topic {
    #[default]
    Headline,
    /// The reply to something that the visitor asked for, such as the reason for a refusal.
    Notice,
    /// The answer to "what is this?".
    Explanation,
    LabStep,
    Selection,
    Violation,
    Finished,
    Baseline,
    NoQuorum,
    /// The first of an election's three stages, followed by `Voting` and `Elected`.
    Electing,
    Voting,
    Elected,
    /// The network has healed, and the leader is about to replace a stranded log entry.
    Healing,
    Replaced,
    /// A step of Raft by hand.
    RaftStep,
    /// A node is dead or cut off, and the leader is waiting for its lease to expire.
    Waiting,
    Requeued,
    Reloading,
    Restarted,
    Backfilled(JobId),
    YourJob(JobState),
    /// The visitor's job is pending, but a change would start it.
    YourChoice,
    /// The states of the quotas scene: Reclaim is off, it is on, or it has evicted a job.
    Lent,
    Sharing,
    Reclaimed,
    /// The visitor's job in the NVL72 scene.
    Racks(JobState),
    /// The schedule in Jobs by hand.
    JobTable,
    /// A stage of a failure in What really breaks.
    Operations(u8),
    Setting,
    Compared,
    Change,
    /// The last action itself.
    Done,
    /// What the visitor's scheduler script does, or why it failed.
    Script,
    /// How a scene's day is going.
    Today,
    /// A service has fewer model replicas ready than it needs.
    Inference,
}

impl Topic {
    /// Whether the visitor asked for the caption, so that it comes and goes at once.
    pub const fn is_requested(self) -> bool {
        matches!(self, Topic::Notice | Topic::Explanation | Topic::LabStep | Topic::Selection)
    }

    /// Whether the caption is announced to screen readers when it appears. Other topics are announced by the code that causes them.
    pub const fn is_announced(self) -> bool {
        !self.is_requested() && !matches!(self, Topic::Headline | Topic::Done)
    }

    /// Whether the caption follows the run.
    pub const fn follows_run(self) -> bool {
        !self.is_requested() && !matches!(self, Topic::Headline | Topic::Script)
    }
}

/// A place in the scene.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Anchor {
    Thing(Thing),
    Point(Vec3),
    /// The entry at this index of a replica's log.
    Entry(ReplicaId, u64),
}

/// The lab that explains an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LabLink {
    pub name: &'static str,
    pub title: &'static str,
    pub question: &'static str,
}

/// A button in the caption.
#[derive(Clone, Debug, PartialEq)]
pub struct Offer {
    pub label: String,
    pub intent: Intent,
    /// Whether it is the suggested next step, and so drawn in gold.
    pub is_main: bool,
}

impl Offer {
    pub fn new(label: impl Into<String>, intent: Intent) -> Self {
        Offer { label: label.into(), intent, is_main: false }
    }

    /// Whether it repairs or undoes something, and so stays useful under another caption.
    pub const fn reverts(&self) -> bool {
        matches!(
            self.intent,
            Intent::Undo | Intent::Heal | Intent::RepairAll | Intent::Restart(_) | Intent::Do(_)
        )
    }

    pub fn main(label: impl Into<String>, intent: Intent) -> Self {
        Offer { is_main: true, ..Offer::new(label, intent) }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Plain,
    Info,
    Good,
    Bad,
}

/// A short label next to something in the scene.
#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    pub anchor: Anchor,
    pub text: String,
    pub tone: Tone,
    /// The votes that a candidate has, and the votes that it needs.
    pub votes: Option<(usize, usize)>,
    /// Everything that the text is true of. A note that is already at one of these stays there.
    pub group: Vec<Thing>,
}

impl Note {
    pub fn new(anchor: Anchor, tone: Tone, text: impl Into<String>) -> Self {
        Note { anchor, text: text.into(), tone, votes: None, group: Vec::new() }
    }

    pub(crate) fn at(thing: Thing, tone: Tone, text: impl Into<String>) -> Self {
        Note::new(Anchor::Thing(thing), tone, text)
    }

    /// A note about any of these nodes. It starts at the highest, which is closest to the empty space above the racks.
    pub(crate) fn on_nodes(
        world: &World,
        nodes: impl Iterator<Item = NodeId> + Clone,
        text: impl Into<String>,
    ) -> Option<Self> {
        let first = Thing::Node(highest(world, nodes.clone())?);
        Some(Note { group: nodes.map(Thing::Node).collect(), ..Note::at(first, Tone::Plain, text) })
    }
}

/// How the scene points at the subject of a caption.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Focus {
    /// What the caption is about. Labels keep off it, and its nodes are outlined.
    pub subjects: Vec<Thing>,
    pub notes: Vec<Note>,
    /// Borrowed GPUs, each of which gets an outline.
    pub outlined: Vec<Thing>,
    pub arrows: Vec<(Thing, Thing, Tone)>,
    pub shot: Shot,
    /// Whether backfill's gap is the subject.
    pub shows_gap: bool,
    /// Whether the gap's time strip is closed even so.
    pub hides_strip: bool,
    /// A pending job that stays in view, however far back in the queue it is.
    pub pinned_job: Option<JobId>,
    /// A job that flies into its gap slowly, while the other jobs are dimmed.
    pub spotlight: Option<JobId>,
    /// After this many seconds of play the scene returns to normal. Without a value, it lasts as long as the caption.
    pub secs: Option<f64>,
    /// Whether its event is long past, so that a visitor who has only just arrived gets no close-up of it.
    pub is_old: bool,
}

impl Focus {
    pub const fn has_strip(&self) -> bool {
        self.shows_gap && !self.hides_strip
    }

    pub(super) fn briefly(subjects: Vec<Thing>, notes: Vec<Note>) -> Self {
        Focus { subjects, notes, secs: Some(FOCUS_SECS), ..Focus::default() }
    }

    /// The things that a lab points at, each with its label.
    pub fn of_pointers(pointers: &[(Thing, String)], outlines: bool) -> Self {
        Focus {
            subjects: pointers.iter().filter(|_| outlines).map(|(thing, _)| *thing).collect(),
            notes: pointers.iter().map(|(thing, text)| Note::at(*thing, Tone::Plain, text)).collect(),
            ..Focus::default()
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Caption {
    pub topic: Topic,
    /// One short sentence that names the consequence.
    pub title: String,
    /// Whether the goal was met, if the title is a verdict on an attempt.
    pub goal_met: Option<bool>,
    /// The supporting line; may be empty.
    pub body: String,
    /// The caption's buttons, of which the page shows at most three.
    pub offers: Vec<Offer>,
    pub focus: Focus,
    pub cost: Option<Cost>,
    /// Limits how far a number in the caption can be trusted. It follows the supporting line wherever the `cost` can't show it.
    pub caveat: &'static str,
    pub lab: Option<LabLink>,
    /// How long it stays true, if playback should leave time to read it.
    pub lifetime: Option<Lifetime>,
}

impl Caption {
    pub fn new(topic: Topic, title: impl Into<String>, body: impl Into<String>) -> Self {
        Caption { topic, title: title.into(), body: body.into(), ..Caption::default() }
    }

    /// The text becomes the title, unless it is too long for one.
    pub fn of_notice(text: &str) -> Self {
        Self::of_parts(Topic::Notice, text, "")
    }

    pub fn of_lab(lab: &LabView) -> Self {
        let (title, body) = lab.caption();
        Caption { goal_met: lab.goal_met, ..Self::of_parts(Topic::LabStep, title, body) }
    }

    pub(crate) fn of_parts(topic: Topic, title: &str, body: &str) -> Self {
        if title.chars().count() > LONGEST_TITLE {
            return Self::new(topic, "", format!("{title} {body}").trim_end());
        }
        Self::new(topic, title, body)
    }

    /// The caption for the selected object. The first button leads to a closer look. In the `open` node the visitor has one
    /// already, which leaves room for another action.
    pub fn of_selection(view: &InspectorView, open: Option<NodeId>) -> Self {
        let closer = match view.opens {
            // The job stays selected, so closing the node shows its traffic.
            Some(_) if open.is_some() && matches!(view.thing, Thing::Job(_)) => {
                Some(Offer::main("Show whole job", Intent::OpenNode(None)))
            }
            Some(node) if open == Some(node) => None,
            Some(node) => Some(Offer::main("Open node", Intent::OpenNode(Some(node)))),
            None if view.thing.part().is_some() || matches!(view.thing, Thing::Wire(_)) => None,
            None => Some(Offer::new("Zoom in", Intent::Frame)),
        };
        let actions = view.acts.iter().filter(|act| act.intent != Intent::Frame);
        let actions = actions.map(|act| Offer::new(&act.words, act.intent.clone()));
        let mut offers: Vec<Offer> = closer.into_iter().chain(actions).take(2).collect();
        offers.push(Offer::new("More info", Intent::OpenTab(Tab::Selected)));
        Caption { offers, ..Self::new(Topic::Selection, &view.headline, &view.detail) }
    }

    /// Explains a kind of object, and points at one of them.
    pub(super) fn explanation((name, what): (&str, &str), anchor: Anchor) -> Self {
        let subjects = if let Anchor::Thing(thing) = anchor { vec![thing] } else { Vec::new() };
        let notes = vec![Note::new(anchor, Tone::Plain, name)];
        Self::new(Topic::Explanation, name, what).pointing(Focus { subjects, notes, ..Focus::default() })
    }

    pub(super) fn pointing(self, focus: Focus) -> Self {
        Caption { focus, ..self }
    }

    pub(crate) fn lasting(self, lifetime: Lifetime) -> Self {
        Caption { lifetime: Some(lifetime), ..self }
    }

    pub(super) fn costing(self, cost: Option<Cost>) -> Self {
        Caption { cost, ..self }
    }

    /// Its buttons, for a caption in which none is the suggested next step.
    pub(crate) fn minor_offers(&self) -> Vec<Offer> {
        self.offers.iter().map(|offer| Offer { is_main: false, ..offer.clone() }).collect()
    }

    /// The caption's full text.
    pub fn text(&self) -> String {
        format!("{} {}", self.title, self.body).trim().to_owned()
    }

    /// How long it takes to read: a second to notice it, then 240 words a minute.
    pub fn reading_secs(&self) -> f64 {
        1.0 + 0.25 * self.text().split(' ').count() as f64
    }
}

pub(super) fn replicas(ids: &[ReplicaId]) -> Vec<Thing> {
    ids.iter().copied().map(Thing::Replica).collect()
}
