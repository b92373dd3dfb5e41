//! The strip of the visitor's job: its time limit as a bar, next to the reservation that it has to fit in front of.

use std::ops::Range;

use switchyard_actions::words::{counted, deadline, minute};
use switchyard_actions::your_job::{LIMITS, minutes};
use switchyard_drawing::{Axis, Bar, BarStyle, Canvas, Color, Gantt, Label, Rect, Row};
use switchyard_model::{Outcome, SimDuration, SimTime};

use super::words::gap_minutes;
use super::{GapEnd, Stage, Status};
use crate::job_colors::JobColors;
use crate::scenes::{StripChart, StripPlaces};

/// The height of the row of times.
const AXIS: f64 = 22.0;

#[derive(Debug)]
pub(super) struct JobChart {
    now: SimTime,
    period: Range<SimTime>,
    /// The blocks to draw, from back to front.
    blocks: Vec<Block>,
    /// The times that get a label, the most important first.
    ticks: Vec<SimTime>,
    /// Where the bar of the time limit starts, and that limit in minutes, while it can be changed.
    limit: Option<(SimTime, u32)>,
    gap_end: Option<SimTime>,
}

#[derive(Debug)]
struct Block {
    lane: Lane,
    during: Range<SimTime>,
    color: Color,
    style: BarStyle,
    /// Alternative labels. The first one that fits is shown.
    labels: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Lane {
    Others,
    Yours,
    Both,
}

impl JobChart {
    pub(super) fn of(status: &Status<'_>, colors: &JobColors) -> Self {
        let (now, job) = (status.world.now(), status.job);
        let start = match status.stage {
            Stage::Pending { expected_start, .. } => {
                expected_start.filter(|_| status.gap.is_none()).map_or(now, |at| at.max(now))
            }
            _ => job.started_at,
        };
        let (begin, end) = (start.min(now), start + job.spec.limit);
        let last = end.max(start + status.runtime).max(status.gap.map_or(end, |gap| gap.at));
        let mut chart = JobChart {
            now,
            period: begin..last + SimDuration::from_micros(last.since(begin).as_micros() / 5 * 2),
            blocks: Vec::new(),
            ticks: status.gap.map(|gap| gap.at).into_iter().chain([start, end]).collect(),
            limit: (!matches!(status.stage, Stage::Ended(_))).then(|| (start, status.limit_minutes())),
            gap_end: status.gap.map(|gap| gap.at),
        };
        if let Some(gap) = status.gap {
            chart.add_reservation(status, gap, colors);
        }
        chart.add_job(status, start..end);
        chart
    }

    fn add(&mut self, lane: Lane, during: Range<SimTime>, color: Color, style: BarStyle, labels: &[&str]) {
        if !during.is_empty() {
            self.blocks.push(Block {
                lane,
                during,
                color,
                style,
                labels: labels.iter().map(|text| (*text).to_owned()).collect(),
            });
        }
    }

    fn add_reservation(&mut self, status: &Status<'_>, gap: GapEnd, colors: &JobColors) {
        let (world, names) = (status.world, status.world.names());
        let limit =
            world.cluster_state().job(gap.reserved_for).map_or(SimDuration::ZERO, |job| job.spec.limit);
        let color_of = |job| {
            world.job(job).map_or(Color::Muted, |job| Color::Account(colors.accounts().color_of(&job.spec)))
        };
        let title = format!("Reserved for {}", names.job_phrase(gap.reserved_for));
        self.add(
            Lane::Both,
            gap.at..gap.at + limit,
            color_of(gap.reserved_for),
            BarStyle::Reserved,
            &[&title, "Reserved"],
        );
        let reservation = world
            .plan()
            .and_then(|plan| plan.head_reservation())
            .filter(|first| first.job == gap.reserved_for);
        let others: Vec<_> = reservation
            .iter()
            .flat_map(|first| &first.waits_for)
            .filter(|job| **job != status.job.spec.id)
            .collect();
        let (name, color) = match others[..] {
            [] => ("Other jobs".to_owned(), Color::Muted),
            [only] => (names.job_title(*only), color_of(*only)),
            _ => (counted(others.len() as u64, "other job"), Color::Muted),
        };
        let long = format!("{name} may run until {}", deadline(gap.at, self.now));
        self.add(Lane::Others, self.period.start..gap.at, color, BarStyle::Solid, &[&long, &name]);
    }

    fn add_job(&mut self, status: &Status<'_>, Range { start, end }: Range<SimTime>) {
        let (now, name) = (self.now, &*status.title());
        let if_started = &*format!("{name}, if it started now");
        let mut add =
            |during, color, style, labels: &[&str]| self.add(Lane::Yours, during, color, style, labels);
        match (&status.stage, status.gap) {
            (Stage::Pending { expected_start, .. }, Some(gap)) => {
                if let Some(at) = expected_start.filter(|at| *at > end) {
                    add(
                        at..at + status.job.spec.limit,
                        Color::Muted,
                        BarStyle::Planned,
                        &["Expected start", "Expected"],
                    );
                }
                add(now..gap.at, Color::Ink, BarStyle::Outlined, &[if_started, name]);
                let excess = u64::from(status.limit_minutes()).saturating_sub(gap_minutes(gap.at.since(now)));
                add(
                    gap.at..end,
                    Color::Failed,
                    BarStyle::Hatched,
                    &[&format!("{excess} min too long"), "Too long"],
                );
            }
            (Stage::Pending { expected_start: None, .. }, None) => {
                add(start..end, Color::Ink, BarStyle::Outlined, &[if_started, name]);
            }
            (Stage::Pending { .. }, None) => {
                add(
                    now..start,
                    Color::Muted,
                    BarStyle::Planned,
                    &["Waiting, if every job uses its full limit", "Waiting"],
                );
                add(
                    start..end,
                    Color::Ink,
                    BarStyle::Outlined,
                    &[&format!("{name}, up to its time limit"), name],
                );
            }
            (Stage::Running, _) => {
                add(now..end, Color::Ink, BarStyle::Outlined, &["The rest of its time limit", "Time left"]);
                add(start..now, Color::Ink, BarStyle::Solid, &[name]);
                add(
                    end..start + status.runtime,
                    Color::Failed,
                    BarStyle::Hatched,
                    &["Work that won't fit", "Cut off"],
                );
            }
            (Stage::Ended(outcome), _) => {
                let ended = status.job.ended_at;
                add(start..ended, Color::Ink, BarStyle::Solid, &[name]);
                match outcome {
                    Outcome::TimeLimit => {
                        add(ended..start + status.runtime, Color::Failed, BarStyle::Hatched, &["Unfinished"]);
                    }
                    _ => add(ended..end, Color::Muted, BarStyle::Planned, &["Unused time limit", "Unused"]),
                }
            }
        }
    }
}

impl StripChart for JobChart {
    fn draw(&self, canvas: &mut Canvas) -> StripPlaces {
        let bounds = canvas.bounds;
        let plot =
            Rect::between(bounds.left + 2.0, bounds.top + AXIS, bounds.right() - 2.0, bounds.bottom() - 2.0);
        let secs = |at: SimTime| at.since(self.period.start).as_secs_f64();
        let (length, rows) = (secs(self.period.end), if self.gap_end.is_some() { 2 } else { 1 });
        let time = Axis::linear(0.0, length, Vec::new());
        let gantt = Gantt::new(plot, time, vec![Row::named(""); rows], canvas.font);
        gantt.draw(canvas);
        let place = |lane: Lane, during: &Range<SimTime>| {
            let (rows, margin) = match lane {
                Lane::Others => (0..1, 0.02),
                Lane::Yours if rows > 1 => (1..2, 0.02),
                Lane::Yours => (0..1, 0.2),
                Lane::Both => (0..rows, 0.0),
            };
            gantt
                .rect(gantt.span(rows), secs(during.start)..secs(during.end))
                .inset(0.0, margin * plot.height)
        };
        let size = canvas.font + 1.0;
        for block in &self.blocks {
            let rect = place(block.lane, &block.during);
            Bar::new(rect, block.color, block.style).draw(canvas, "block");
            if block.style == BarStyle::Hatched {
                canvas.rect("edge", rect, 3.0).stroke(block.color, 1.5, 1.0);
            }
            let room = if block.lane == Lane::Both { place(Lane::Others, &block.during) } else { rect };
            let label = |text: &String| {
                let label = Label::middle(room.center().x, room.center().y)
                    .size(size)
                    .shrinking()
                    .within(room.inset(9.0, -2.0));
                match block.style {
                    BarStyle::Solid => label.bold(text, block.color.contrasting()),
                    BarStyle::Hatched => label.bold(text, block.color).halo(),
                    BarStyle::Planned => label.plain(text, block.color),
                    _ => label.bold(text, block.color.readable()),
                }
            };
            canvas.first_label("block", block.labels.iter().map(label).collect());
        }
        let tick = |at| gantt.plot.top_label(secs(at));
        if self.period.contains(&self.now) {
            canvas.label(
                "now",
                tick(self.now).bold(&format!("Now, {}", minute(self.now, self.now)), Color::Leader),
            );
            gantt.plot.now_line(canvas, secs(self.now));
        }
        for &at in &self.ticks {
            let time = if self.gap_end == Some(at) { deadline(at, self.now) } else { minute(at, self.now) };
            canvas.label("tick", tick(at).plain(&time, Color::Muted));
        }
        // The longer limits lie beyond the end of the axis, where the plot would put them all in one place.
        let x = |at: SimTime| plot.left + plot.width * secs(at) / length;
        let handle = self.limit.map(|(start, limit)| {
            let mut limits = LIMITS.to_vec();
            if let Err(index) = limits.binary_search(&limit) {
                limits.insert(index, limit);
            }
            (
                place(Lane::Yours, &self.period),
                limits.into_iter().map(|limit| x(start + minutes(limit))).collect(),
            )
        });
        StripPlaces { plot, handle, buttons: Vec::new() }
    }

    fn description(&self) -> String {
        let sentence = |block: &Block| {
            format!(
                "{}: {} to {}.",
                block.labels[0],
                minute(block.during.start, self.now),
                deadline(block.during.end, self.now)
            )
        };
        self.blocks.iter().map(sentence).collect::<Vec<_>>().join(" ")
    }
}
