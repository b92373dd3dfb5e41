//! An answer or its result as plain data: bars on time axes, and goals.

use std::ops::Range;

use switchyard_actions::words::counted;
use switchyard_model::SimTime;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Picture {
    /// The nodes that the problem is about.
    pub nodes: Vec<NodeGroup>,
    /// Whether the scheduler stands between the two groups of nodes, and has lost its link to the first.
    pub has_cut_link: bool,
    pub score: Score,
    pub strips: Vec<Strip>,
    pub goals: Vec<Goal>,
    /// For each kind of bar: its name, and its long-run share with this answer and with the best one.
    pub averages: Vec<(BarKind, [String; 3])>,
    /// A headline that says what happened, and a sentence that leads toward the rule.
    pub(super) verdict: (String, &'static str),
}

impl Picture {
    /// `score` is the label and the unit of the number that a run measures.
    pub(super) fn new(
        nodes: Vec<NodeGroup>,
        strips: Vec<Strip>,
        score: [&'static str; 2],
        goals: &[&str],
    ) -> Self {
        let goals = goals.iter().map(|text| Goal { text: (*text).to_owned(), result: None }).collect();
        let score = Score { label: score[0], unit: score[1], result: None };
        Picture { nodes, strips, score, goals, ..Picture::default() }
    }

    pub(super) fn measure(&mut self, is_good: bool, value: &dyn ToString) {
        self.score.result = Some((is_good, value.to_string()));
    }

    pub(super) fn judge(&mut self, goal: usize, is_met: bool, detail: &str) {
        self.goals[goal].result = Some((is_met, detail.to_owned()));
    }

    /// Removes whatever a handle could be lined up with, so that the answer has to be worked out.
    pub(super) fn hide_guides(&mut self) {
        for strip in &mut self.strips {
            (strip.guides, strip.deadline) = (Vec::new(), None);
            for lane in strip.lanes.iter_mut().filter(|lane| lane.is_guide) {
                *lane = Lane::hidden(&lane.name, lane.weight);
            }
        }
    }

    /// Empties a lane, so that a result can replace its plan.
    pub(super) fn redraw(&mut self, strip: usize, lane: usize) -> &mut Lane {
        let lane = &mut self.strips[strip].lanes[lane];
        lane.bars.clear();
        lane
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeGroup {
    pub kind: BarKind,
    pub count: u32,
    pub name: &'static str,
    pub note: String,
}

impl NodeGroup {
    pub(super) fn new(kind: BarKind, count: u32, name: &'static str) -> Self {
        NodeGroup { kind, count, name, note: counted(count.into(), "node") }
    }

    pub(super) fn noting(self, note: &str) -> Self {
        NodeGroup { note: note.to_owned(), ..self }
    }
}

/// The leading number.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Score {
    pub label: &'static str,
    pub unit: &'static str,
    /// After a run, whether it is good and its value.
    pub result: Option<(bool, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    pub text: String,
    /// After a run, whether it was met and what was measured.
    pub result: Option<(bool, String)>,
}

/// Lanes that share an axis from 0 to `span`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Strip {
    pub axis: &'static str,
    pub span: u32,
    pub ticks: Vec<(u32, String)>,
    pub lanes: Vec<Lane>,
    /// Lines across all lanes.
    pub guides: Vec<u32>,
    /// The time by which a goal has to be met.
    pub deadline: Option<u32>,
}

impl Strip {
    pub(super) fn new(
        axis: &'static str,
        span: u32,
        step: usize,
        label: fn(u32) -> String,
        lanes: Vec<Lane>,
    ) -> Self {
        let ticks = (0..span).step_by(step).map(|at| (at, label(at))).collect();
        Strip { axis, span, ticks, lanes, guides: Vec::new(), deadline: None }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    pub name: String,
    /// Its height, relative to the other lanes.
    pub weight: u32,
    /// Later bars cover earlier ones.
    pub bars: Vec<Bar>,
    /// The times of failures.
    pub failures: Vec<u32>,
    /// A handle's index, and where on the axis its value is 0.
    pub handle: Option<(usize, u32)>,
    /// Whether that value grows toward the left.
    pub is_reversed: bool,
    pub plot: Option<Plot>,
    /// Whether its bars give away the answer.
    pub(super) is_guide: bool,
}

/// How well each value of a handle does. A point has its place on the axis, and its height in thousandths of the lane's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plot {
    /// The student's tries in order, each with whether it won and its score.
    pub tries: Vec<([u32; 2], bool, String)>,
    /// Empty while it would give away the answer.
    pub curve: Vec<[u32; 2]>,
}

impl Lane {
    pub(super) fn new(name: &str, weight: u32) -> Self {
        Lane {
            name: name.to_owned(),
            weight,
            bars: Vec::new(),
            failures: Vec::new(),
            handle: None,
            is_reversed: false,
            plot: None,
            is_guide: false,
        }
    }

    /// A lane that only a run fills in.
    pub(super) fn hidden(name: &str, weight: u32) -> Self {
        Lane::new(name, weight).with(BarKind::Hidden, 0..u32::MAX, "Run it to find out")
    }

    pub(super) fn add(&mut self, kind: BarKind, range: Range<u32>, label: &str) {
        if !range.is_empty() {
            self.bars.push(Bar { kind, range, label: label.to_owned() });
        }
    }

    pub(super) fn with(mut self, kind: BarKind, range: Range<u32>, label: &str) -> Self {
        self.add(kind, range, label);
        self
    }

    pub(super) const fn with_handle(mut self, index: usize, origin: u32) -> Self {
        self.handle = Some((index, origin));
        self
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    pub kind: BarKind,
    /// It may reach beyond the axis.
    pub range: Range<u32>,
    pub label: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BarKind {
    /// The student's job or service at work.
    Yours,
    Planned,
    /// Someone else's job.
    Other,
    /// A period that the problem states.
    Given,
    Waiting,
    Overhead,
    Checkpoint,
    Bad,
    Hidden,
}

/// Rounds away the control plane's latency.
pub(super) const fn minutes(at: SimTime) -> u32 {
    ((at.as_micros() + 30_000_000) / 60_000_000) as u32
}

pub(super) fn clock(minutes: u32) -> String {
    format!("{:02}:{:02}", minutes / 60, minutes % 60)
}

pub(super) fn in_minutes(minutes: u32) -> String {
    format!("{minutes} min")
}
