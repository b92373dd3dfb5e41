//! The timeline below the cluster: a job's range of start times, below the jobs that it is waiting for.

use switchyard_actions::accounts::Accounts;
use switchyard_drawing::{Canvas, Color, Dash, Label, Rect, point};
use switchyard_format::count;
use switchyard_model::SimTime;

use super::words::{start_label, with_remedy};
use crate::forecast::{ForecastView, LiveCluster, Range, Row};

const TEXT: f64 = 14.0;
const MOST_LANES: usize = 5;
const LANE: f64 = 24.0;

#[derive(Debug)]
pub struct StartChart {
    heading: &'static str,
    others: Vec<Lane>,
    /// How many other jobs there are, including those without a lane.
    total: usize,
    own: Option<Lane>,
    /// The job's likely start without the visitor's changes, or else with the best remedy, and the words for that.
    alternative: Option<(SimTime, &'static str)>,
}

#[derive(Debug)]
struct Lane {
    name: String,
    detail: String,
    /// The earliest, likeliest and latest start of a pending job, or the start, end and time limit of one that is in its way.
    times: [SimTime; 3],
    /// The name of the middle time.
    middle: &'static str,
    /// The label of the latest time.
    latest: String,
    /// The team's color, if the job is in the way.
    color: Option<u8>,
}

impl Lane {
    fn pending(live: &LiveCluster, row: &Row) -> Option<Lane> {
        let range: Range = row.beside.first().map_or(row.start, |(range, _)| *range);
        let about = range.about.at()?;
        let (times, latest) = match row.calibrated.filter(|_| row.beside.is_empty()) {
            Some(calibrated) => {
                let [_, latest] = calibrated.ends(live);
                ([calibrated.p10.max(live.initial.at), about, calibrated.p90], latest)
            }
            None => (
                [range.earliest.at().unwrap_or(about), about, range.latest.bound()],
                range.latest_words(live),
            ),
        };
        Some(Lane {
            name: format!("Job {}", live.label(row.job)),
            detail: row.asks.clone(),
            times,
            latest,
            middle: start_label(row),
            color: None,
        })
    }
}

impl StartChart {
    /// `None` if there is no start time to show.
    pub(super) fn of(view: &ForecastView, live: &LiveCluster, accounts: &Accounts) -> Option<StartChart> {
        let answer = view.answer.as_deref()?;
        let Some(row) = view.row() else {
            let others: Vec<_> =
                answer.rows.iter().filter_map(|row| Lane::pending(live, row)).take(MOST_LANES).collect();
            return (!others.is_empty()).then_some(StartChart {
                heading: "Pending",
                others,
                total: answer.found,
                own: None,
                alternative: None,
            });
        };
        let (heading, others, total) = if let Some(blockers) = view.blockers() {
            let lanes = blockers.jobs.iter().rev().take(MOST_LANES).rev().filter_map(|blocker| {
                let spec = &live.jobs.iter().find(|job| job.spec.id == blocker.job)?.spec;
                let limit = blocker.end.max(blocker.start + spec.limit);
                Some(Lane {
                    name: format!("Job {}", live.label(blocker.job)),
                    detail: count(u64::from(blocker.nodes), "node"),
                    times: [blocker.start.max(live.initial.at), blocker.end, limit],
                    latest: live.time(limit),
                    middle: "Could end",
                    color: Some(accounts.color_of(spec)),
                })
            });
            ("In its way", lanes.collect(), blockers.jobs.len())
        } else {
            let ahead = answer
                .rows
                .iter()
                .filter(|other| (row.place.saturating_sub(MOST_LANES)..row.place).contains(&other.place));
            (
                "Ahead of it",
                ahead.filter_map(|other| Lane::pending(live, other)).collect(),
                row.place.saturating_sub(1),
            )
        };
        let alternative = if row.beside.is_empty() {
            answer.remedies.first().and_then(|best| Some((best.start?, with_remedy(best.change.as_ref()?))))
        } else {
            row.start.about.at().map(|at| (at, "without your changes"))
        };
        Some(StartChart { heading, others, total, own: Some(Lane::pending(live, row)?), alternative })
    }

    pub fn description(&self, live: &LiveCluster) -> String {
        let sentences =
            self.own.iter().chain(&self.others).map(|Lane { name, times, latest, color, .. }| match color {
                Some(_) => format!("{name} could be in its way until {}.", live.time(times[1])),
                None => format!(
                    "{name} is likely to start at {}, in a range from {} to {latest}.",
                    live.time(times[1]),
                    live.time(times[0])
                ),
            });
        sentences.collect::<Vec<_>>().join(" ")
    }

    pub fn draw(&self, canvas: &mut Canvas, live: &LiveCluster) {
        let mut rest = canvas.bounds;
        let header = rest.take_top(24.0);
        let own_height = if self.own.is_some() { 52.0 } else { 0.0 };
        let shown = (((rest.height - own_height) / LANE) as usize).min(self.others.len());
        // The last jobs to leave decide when the job starts.
        let others = if self.own.is_some() {
            &self.others[self.others.len() - shown..]
        } else {
            &self.others[..shown]
        };
        // A distant time limit is cut off, so that it doesn't squeeze the range.
        let times = others
            .iter()
            .chain(&self.own)
            .map(|lane| lane.times[if lane.color.is_some() { 1 } else { 2 }])
            .chain(self.own.iter().map(|lane| lane.times[1]))
            .chain(self.alternative.map(|(at, _)| at));
        let last = times.filter(|at| *at < SimTime::MAX).max().unwrap_or(live.initial.at);
        let names = if canvas.is_narrow() { 84.0 } else { 216.0 };
        let plot = Rect::between(rest.left + names, rest.top, rest.right() - 8.0, rest.bottom());
        let axis = TimeAxis { live, plot, secs: last.since(live.initial.at).as_secs_f64().max(600.0) };
        if shown > 0 {
            let part = if shown < self.total && !canvas.is_narrow() {
                format!(" ({shown} of {})", self.total)
            } else {
                String::new()
            };
            canvas.label(
                "heading",
                Label::start(header.left, header.top + 10.0)
                    .size(TEXT)
                    .plain(&format!("{}{part}", self.heading), Color::Muted),
            );
        }
        axis.draw(canvas, header.top + 10.0);

        let pitch = ((rest.height - own_height) / shown.max(1) as f64).min(34.0);
        for lane in others {
            axis.lane(canvas, lane, rest.take_top(pitch).inset(0.0, 2.5), false);
        }
        let decider = others.last().filter(|lane| lane.color.is_some());
        let Some(own) = &self.own else { return };
        // The ring's label goes below the range.
        rest.take_bottom(18.0);
        let row = rest.limit_height(30.0);
        let ring = self
            .alternative
            .filter(|(at, _)| *at != own.times[1])
            .map(|(at, words)| (point(axis.x(at), row.center().y), format!("{} {words}", live.time(at))));
        if let Some((at, _)) = ring {
            canvas.reserve(Rect::around(at, 7.0));
        }
        axis.lane(canvas, own, row, true);
        if decider.is_some() {
            let ends = [row.top - 2.5, row.center().y].map(|y| point(axis.x(own.times[1]), y));
            canvas.line("cause", &ends).stroke(Color::Ink, 1.5, 1.0);
        }
        if let Some((at, text)) = ring {
            canvas.circle("alternative", at, 6.0).stroke(Color::Baseline, 2.0, 1.0);
            let below = Label::middle(at.x, row.bottom() + 10.0).nudged();
            canvas.label("alternative", below.size(TEXT).plain(&text, Color::Baseline));
        }
    }
}

struct TimeAxis<'a> {
    live: &'a LiveCluster,
    plot: Rect,
    /// The time from the snapshot to the right edge.
    secs: f64,
}

impl TimeAxis<'_> {
    fn x(&self, at: SimTime) -> f64 {
        self.plot.left + self.plot.width * (at.since(self.live.initial.at).as_secs_f64() / self.secs).min(1.0)
    }

    fn draw(&self, canvas: &mut Canvas, y: f64) {
        let (plot, now) = (self.plot, self.live.initial.at);
        let text = format!("Snapshot, {}", self.live.time(now));
        let places = [Label::middle(plot.left, y), Label::start(plot.left, y)];
        canvas.first_label("now", places.map(|label| label.size(TEXT).bold(&text, Color::Leader)).into());
        canvas.line("now", &[plot.top - 2.0, plot.bottom()].map(|y| point(plot.left - 1.0, y))).stroke(
            Color::Now,
            2.0,
            1.0,
        );
        let least = self.secs * 130.0 / plot.width.max(260.0);
        let step =
            [300, 900, 1_800, 3_600, 7_200, 21_600, 43_200].into_iter().find(|step| *step as f64 >= least);
        let step: u64 = step.unwrap_or(86_400 * (least / 86_400.0).ceil() as u64);
        let ticks = (now.as_secs_f64() as u64 / step + 1..).map(|index| SimTime::from_secs(index * step));
        for at in ticks.take_while(|at| at.since(now).as_secs_f64() <= self.secs) {
            if canvas
                .label(
                    "tick",
                    Label::middle(self.x(at), y).size(TEXT).plain(&self.live.time(at), Color::Muted),
                )
                .is_some()
            {
                canvas.line("tick", &[plot.top, plot.bottom()].map(|y| point(self.x(at), y))).stroke(
                    Color::Divider,
                    1.0,
                    0.6,
                );
            }
        }
    }

    fn lane(&self, canvas: &mut Canvas, lane: &Lane, row: Rect, is_own: bool) {
        let (y, size) = (row.center().y, if is_own { 16.0 } else { TEXT });
        let name = canvas.shortened(&lane.name, size, true, self.plot.left - row.left - 8.0);
        canvas.label("name", Label::start(row.left, y).size(size).bold(&name, Color::Ink));
        canvas.label(
            "detail",
            Label::end(self.plot.left - 14.0, y).size(TEXT).plain(&lane.detail, Color::Muted),
        );
        let [from, likely, to] = lane.times.map(|at| self.x(at));
        let between = |left: f64, right: f64| Rect::between(left, row.top, right, row.bottom());
        if let Some(color) = lane.color {
            let (bar, rest) = (between(from, likely), between(likely, to));
            canvas
                .rect("limit", between(from, to).inset(0.5, 0.5), 3.0)
                .stroke(Color::Account(color), 1.0, 0.7)
                .dash(Dash::Dashed);
            canvas.rect("run", bar, 3.0).fill(Color::Account(color), 1.0);
            canvas.label(
                "end",
                Label::end(likely - 9.0, y).size(TEXT).bold(lane.middle, Color::OnAccount(color)).within(bar),
            );
            let is_cut_off = lane.times[2].since(self.live.initial.at).as_secs_f64() > self.secs + 60.0;
            let limit = if is_cut_off { "Time limit is later" } else { "Time limit" };
            canvas.label("limit", Label::end(to - 9.0, y).size(TEXT).plain(limit, Color::Muted).within(rest));
            return;
        }
        let (range, ink) = (between(from, to), if is_own { Color::Ink } else { Color::Muted });
        let shape =
            canvas.rect("range", range, range.width.min(range.height) / 2.0).fill(Color::Divider, 1.0);
        if is_own {
            shape.stroke(Color::Ink, 1.5, 1.0);
        }
        canvas.circle("likely", point(likely, y), if is_own { 6.5 } else { 4.0 }).fill(ink, 1.0);
        canvas.reserve(Rect::around(point(likely, y), 7.0));
        // A label goes inside the range or beside it, but never across its outline.
        let [after, before] =
            [Label::start(to.max(likely) + 12.0, y), Label::end(from.min(likely) - 12.0, y)]
                .map(|label| label.within(self.plot));
        let inside = |label: Label| label.within(range.inset(6.0, 0.0));
        let time = self.live.time(lane.times[1]);
        let text = if is_own && !canvas.is_narrow() { format!("{}, {time}", lane.middle) } else { time };
        let places = [
            inside(Label::start(likely + 14.0, y)),
            inside(Label::end(likely - 14.0, y)),
            after.clone(),
            before.clone(),
        ];
        canvas.first_label("likely", places.map(|label| label.size(size).bold(&text, ink)).into());
        if is_own && range.width > 24.0 {
            for (places, text) in [
                ([inside(Label::start(from + 14.0, y)), before], &self.live.time(lane.times[0])),
                ([inside(Label::end(to - 14.0, y)), after], &lane.latest),
            ] {
                canvas.first_label("bound", places.map(|label| label.size(TEXT).bold(text, ink)).into());
            }
        }
    }
}
