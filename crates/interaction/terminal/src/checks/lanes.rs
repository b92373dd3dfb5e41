//! Draws the results of the checks over time, with one lane for each check.

use switchyard_actions::operations::{Check, Failure};
use switchyard_actions::words::{counted, minute, moment};
use switchyard_drawing::{Canvas, Color, Label, Point, Rect, point, time_step};
use switchyard_model::SimTime;
use switchyard_scheduler::metrics::Window;
use switchyard_sim::faults::Phase;
use switchyard_sim::operations::reaper::Verdict;

use super::Outcome;

const TEXT: f64 = 14.0;
/// The height of a lane that only just holds its text.
const LOWEST_LANE: f64 = 15.1;

#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    pub check: Check,
    /// For a lane from another run, whether that run has the rule for absent evidence turned on.
    pub other_rule: Option<bool>,
    /// Each outcome, and when it was first seen.
    pub changes: Vec<(SimTime, Outcome)>,
}

impl Lane {
    /// Its name in full and shortened, and what it checks.
    pub const fn names(&self) -> [&'static str; 3] {
        match (self.other_rule, self.check) {
            (Some(true), _) => ["With the rule on", "Rule on", ""],
            (Some(false), _) => ["With the rule off", "Rule off", ""],
            (_, Check::Sinfo) => ["sinfo", "sinfo", "Lists nodes"],
            (_, Check::Sbatch) => ["sbatch", "sbatch", "Submits a job"],
            (_, Check::TestJob) => ["Test job", "Test job", "Runs on a node"],
            (_, Check::Sacct) => ["sacct", "sacct", "Reports on jobs"],
            (_, Check::Metrics) => ["GPU metrics", "Metrics", ""],
            (_, Check::Reaper) => ["Reaper", "Reaper", ""],
            (_, Check::HealthyJobs) => ["Healthy jobs", "Jobs", ""],
        }
    }

    /// An outcome's color, and its text in full and shortened.
    fn describe(&self, outcome: Outcome) -> (Color, String, &'static str) {
        let (color, full, short) = match (outcome, self.check) {
            (Outcome::Reaped(verdict, jobs), _) => {
                let jobs = counted(jobs as u64, "job");
                return match verdict {
                    Verdict::Healthy | Verdict::Alert => (Color::Warning, format!("Flags {jobs}"), "Flags"),
                    Verdict::Drain => (Color::Warning, format!("Drains the nodes of {jobs}"), "Drains"),
                    Verdict::Cancel => (Color::Failed, format!("Cancels {jobs}"), "Cancels"),
                };
            }
            _ if self.other_rule == Some(true) => {
                (Color::Good, "The reaper leaves every job alone", "No action")
            }
            (Outcome::Passes, Check::Sinfo) => (Color::Good, "Shows every node as responding", "Passes"),
            (Outcome::Passes, Check::Sbatch) => (Color::Good, "Accepts every job", "Accepts"),
            (Outcome::Passes, Check::TestJob) => (Color::Good, "Starts", ""),
            (Outcome::Passes, Check::Sacct) => (Color::Good, "Answers", ""),
            (Outcome::Passes, Check::Metrics) => (Color::Good, "Reported", ""),
            (Outcome::Passes, Check::Reaper) => (Color::Muted, "Watches", ""),
            (Outcome::Passes, Check::HealthyJobs) => (Color::Good, "None canceled", ""),
            (Outcome::Late, _) => (Color::Good, "Still starts, up to 30 s late", "Starts late"),
            (Outcome::Pending, _) => (Color::Muted, "Hasn't started after 30 s", "Waits"),
            (Outcome::Rejected, _) => (Color::Failed, "Rejected", ""),
            (Outcome::SilentNodes, _) => (Color::Failed, "Shows unresponsive nodes", "Notices"),
            (Outcome::Hangs, _) => (Color::Warning, "Hangs, with no error", "Hangs"),
            (Outcome::Fails, Check::TestJob) => (Color::Failed, "Can't start", "Fails"),
            (Outcome::Fails, Check::Metrics) => (Color::Failed, "No data", ""),
            (Outcome::Fails, Check::HealthyJobs) => (Color::Failed, "Work lost", "Lost"),
            (Outcome::Fails, _) => (Color::Failed, "Fails at once, with an error", "Fails"),
        };
        (color, full.to_owned(), short)
    }

    /// `room` is where the text may go, which for the newest bar includes the empty future.
    fn draw_bar(&self, canvas: &mut Canvas, key: &str, outcome: Outcome, bar: Rect, room: Rect) {
        let (meaning, full, short) = self.describe(outcome);
        let color = if self.other_rule.is_some() { Color::Baseline } else { meaning };
        let is_solid = matches!(outcome, Outcome::Hangs | Outcome::Fails | Outcome::Rejected)
            && self.check != Check::Metrics;
        let shape = canvas.rect(key, bar, 3.0).fill(color, if is_solid { 1.0 } else { 0.16 });
        if self.other_rule.is_some() {
            shape.stroke(color, 1.0, 1.0);
        }
        let (ink, y) = (if is_solid { color.contrasting() } else { color }, bar.center().y);
        let has_icon =
            bar.width >= 22.0 && meaning != Color::Muted && !matches!(outcome, Outcome::Reaped(..));
        if has_icon {
            draw_icon(canvas, key, point(bar.left + 12.0, y), meaning, ink);
        }
        let inside = (bar.left + if has_icon { 24.0 } else { 7.0 }, bar, ink);
        let labels = [inside, (bar.right() + 8.0, room, color)].into_iter().flat_map(|(x, within, ink)| {
            [&*full, short]
                .map(|text| Label::start(x, y).size(TEXT).within(within.inset(2.0, -4.0)).plain(text, ink))
        });
        canvas.first_label(key, labels.collect());
    }
}

/// A check mark, a pause sign or a cross, so that no state is shown by color alone.
pub fn draw_icon(canvas: &mut Canvas, key: &str, at: Point, meaning: Color, ink: Color) {
    let strokes = match meaning {
        Color::Good => [[-5.0, 0.0, -1.5, 4.0], [-1.5, 4.0, 5.0, -4.0]],
        Color::Warning => [[-2.5, -4.5, -2.5, 4.5], [2.5, -4.5, 2.5, 4.5]],
        _ => [[-4.0, -4.0, 4.0, 4.0], [-4.0, 4.0, 4.0, -4.0]],
    };
    for (index, [x0, y0, x1, y1]) in strokes.into_iter().enumerate() {
        let ends = [point(at.x + x0, at.y + y0), point(at.x + x1, at.y + y1)];
        canvas.line(&format!("{key}.icon{index}"), &ends).stroke(ink, 1.7, 1.0);
    }
}

#[derive(Clone, Debug)]
pub struct Lanes {
    pub period: Window,
    pub now: SimTime,
    /// Earlier than `now` while the checks are still catching up.
    pub known_until: SimTime,
    pub lanes: Vec<Lane>,
    /// The failures and repairs in the period, newest first.
    pub actions: Vec<(SimTime, (Failure, Phase))>,
}

impl Lanes {
    const TITLE: &str = "What an operator sees";

    /// Fills the canvas. Returns the area of the time axis, and each lane's row with its name.
    pub fn draw(&self, canvas: &mut Canvas) -> (Rect, Vec<Rect>) {
        self.draw_with_clock(canvas, &|at| minute(at, self.now))
    }

    /// Like [`Lanes::draw`], with other labels on the time axis.
    pub fn draw_with_clock(
        &self,
        canvas: &mut Canvas,
        clock: &dyn Fn(SimTime) -> String,
    ) -> (Rect, Vec<Rect>) {
        let (mut rows, is_narrow) = (canvas.bounds, canvas.is_narrow());
        // When room is short, the axis goes first and then the header, so that each lane keeps its text.
        let spare = rows.height - LOWEST_LANE * self.lanes.len() as f64;
        let header = rows.take_top(match spare {
            68.0.. => 27.0,
            17.0.. => spare.min(21.0),
            _ => 0.0,
        });
        let axis = rows.take_bottom(if spare >= 37.0 { 16.0 } else { 0.0 });
        let mut plot = rows;
        let names = plot.take_left(if is_narrow { 68.0 } else { 184.0 });
        let title = Label::start(header.left, header.top + 9.0).size(16.0).bold(Self::TITLE, Color::Ink);
        canvas.label("title", title.within(Rect { width: names.width, ..header }));
        let mut places = Vec::new();
        for (index, lane) in self.lanes.iter().enumerate() {
            let row = rows.take_top(plot.height / self.lanes.len() as f64);
            let ([full, short, about], key) = (lane.names(), format!("lane{index}"));
            let label = |indent| Label::start(names.left + indent, row.center().y).size(TEXT).within(names);
            let color = if lane.other_rule.is_some() { Color::Baseline } else { Color::Ink };
            canvas.label(&key, label(0.0).bold(if is_narrow { short } else { full }, color));
            canvas.label(&format!("{key}.about"), label(70.0).plain(about, Color::Muted));
            let track = row.inset(0.0, (0.2 * row.height - 3.0).clamp(0.5, 2.5));
            for (number, &(from, outcome)) in lane.changes.iter().enumerate() {
                let (left, end) = (self.x(plot, from), lane.changes.get(number + 1).map(|next| next.0));
                let until = |at| {
                    Rect::between(left, track.top, (self.x(plot, at) - 2.0).max(left + 1.0), track.bottom())
                };
                let (bar, room) =
                    (until(end.unwrap_or(self.known_until)), until(end.unwrap_or(self.period.to)));
                lane.draw_bar(canvas, &format!("{key}.{number}"), outcome, bar, room);
            }
            places.push(row);
        }
        self.draw_events(canvas, plot, header);
        self.draw_axis(canvas, plot, axis, clock);
        (plot, places)
    }

    fn x(&self, plot: Rect, at: SimTime) -> f64 {
        plot.left + plot.width * at.since(self.period.from).as_secs_f64() / self.period.length().as_secs_f64()
    }

    /// The actions, followed by their delayed effects.
    fn events(&self) -> Vec<(SimTime, &'static str, Color)> {
        let mut events = Vec::from_iter(self.actions.iter().map(|&(at, action)| match action {
            (_, Phase::End) => (at, "Repaired", Color::Good),
            (Failure::Storage, _) => (at, "Storage stalls", Color::Failed),
            (Failure::StateDirectory, _) => (at, "Read-only", Color::Failed),
            (Failure::Key, _) => (at, "Key rotated", Color::Failed),
            (Failure::Metrics, _) => (at, "Metrics lost", Color::Failed),
        }));
        events.dedup_by_key(|event| event.0);
        for lane in &self.lanes {
            events.extend(lane.changes.iter().skip(1).filter_map(|&(at, outcome)| {
                match (lane.check, outcome) {
                    (Check::Sacct, Outcome::Hangs) => {
                        Some((at, "The stall reaches accounting", Color::Warning))
                    }
                    (Check::Sinfo, Outcome::SilentNodes) => {
                        Some((at, "The controller notices", Color::Warning))
                    }
                    (Check::HealthyJobs, Outcome::Fails) => Some((at, "Jobs canceled", Color::Failed)),
                    _ => None,
                }
            }));
        }
        events
    }

    fn draw_events(&self, canvas: &mut Canvas, plot: Rect, header: Rect) {
        let (y, tip) = (header.top + header.height / 2.0 - 4.0, plot.top + 1.0);
        let y = y.max(header.top + 7.5);
        let events = if header.height > 0.0 { self.events() } else { Vec::new() };
        for (index, (at, text, color)) in events.into_iter().enumerate() {
            let (x, key) = (self.x(plot, at), format!("event{index}"));
            canvas
                .line(&key, &[point(x - 4.0, tip - 5.0), point(x + 4.0, tip - 5.0), point(x, tip)])
                .fill(color, 1.0);
            let sides = [Label::end(x + 8.0, y), Label::middle(x, y), Label::start(x - 8.0, y)];
            canvas.first_label(&key, sides.map(|label| label.size(TEXT).bold(text, color)).into());
        }
        let x = self.x(plot, self.now);
        canvas.line("now", &[point(x, plot.top - 3.0), point(x, plot.bottom())]).stroke(Color::Now, 2.0, 1.0);
        canvas.label(
            "now",
            Label::middle(x, y)
                .size(TEXT)
                .nudged()
                .within(header.inset(-8.0, 0.0))
                .bold("Now", Color::Leader),
        );
    }

    fn draw_axis(&self, canvas: &mut Canvas, plot: Rect, row: Rect, clock: &dyn Fn(SimTime) -> String) {
        let step =
            time_step((self.period.length().as_secs_f64() * 56.0 / plot.width.max(56.0)).max(60.0)) as u64;
        let [first, last] = [self.period.from, self.period.to].map(|at| at.as_micros() / 1_000_000);
        for tick in first.div_ceil(step)..=last / step {
            let at = SimTime::from_secs(tick * step);
            let label = Label::middle(self.x(plot, at), row.center().y + 0.5).size(TEXT).nudged().within(row);
            canvas.label(&format!("tick{tick}"), label.plain(&clock(at), Color::Muted));
        }
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let mut text = format!("{}.", Self::TITLE);
        for lane in &self.lanes {
            if let Some(&(since, outcome)) = lane.changes.last() {
                // The first outcome began before the chart does.
                let onset = if lane.changes.len() > 1 {
                    format!(", since {}", moment(since, self.now))
                } else {
                    String::new()
                };
                text += &format!(" {}: {}{onset}.", lane.names()[0], lane.describe(outcome).1);
            }
        }
        text
    }
}
