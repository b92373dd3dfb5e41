//! How much each of Slurm's settings changes the mean wait, as in the scene Side by side.

use std::cmp::Ordering;

use switchyard_actions::words::counted;
use switchyard_controls::findings::{Findings, Question, Row, Survey, Verdict, Waits};
use switchyard_controls::scenes::SceneSession;
use switchyard_controls::scenes::side_by_side::examples::ExampleRun;
use switchyard_controls::scenes::side_by_side::{Pair, Side};
use switchyard_drawing::{Canvas, Color, Label, Rect, point};
use switchyard_format::grouped;
use switchyard_model::{SharedSort, SimTime};

use super::{TEXT, choice, tagged, values};
use crate::description::{Attributes, Control, ControlStyle, FigureError};
use crate::frame::{Action, Effect, Frame, Sentence, Size};
use crate::interactive::{Interactive, no_such_option};

/// The steps of the slider, in percent of the cluster's GPUs.
const LOADS: [u32; 9] = [70, 75, 80, 85, 90, 95, 100, 105, 110];
/// From this width on, the chart has room for a column of utilization.
const WIDE: f64 = 560.0;

pub(super) struct Levers {
    run: ExampleRun,
    survey: Survey,
    /// The rows' names. The survey ranks its rows when it is done, but here they stay in place so that views can be compared.
    order: Vec<String>,
    selected: usize,
    shows_all: bool,
    controls: Vec<Control>,
}

fn survey(run: ExampleRun) -> Result<Survey, FigureError> {
    Survey::new(&run.source(), &Question::Levers(Side::current().to_string()))
        .map_err(|error| FigureError::new("settings", &error))
}

impl Levers {
    pub(super) fn new(attributes: &Attributes) -> Result<Levers, FigureError> {
        let [example, load] = values(attributes, "settings", ["example", "load"])?;
        let run = match example.as_deref().unwrap_or("backfill") {
            name @ ("backfill" | "slurm-lab") => ExampleRun::named(name),
            _ => Err("expected backfill or slurm-lab".to_owned()),
        };
        let mut run = run.map_err(|problem| FigureError::new("settings, example", &problem))?;
        if let Some(load) = load {
            run.set("load", &load).map_err(|problem| FigureError::new("settings, load", &problem))?;
        }
        let [switch, slider] = values(attributes, "controls", ["workloads", "load"])?;
        if switch.iter().chain(&slider).any(|value| !value.is_empty()) {
            return Err(FigureError::new("controls", &"write workloads or load without a value"));
        }
        let (survey, mut controls) = (survey(run)?, Vec::new());
        if switch.is_some() {
            let first = if run.example.credit.is_empty() { "One" } else { "Original" };
            let options = vec![first.to_owned(), format!("All {}", survey.findings().workloads)];
            controls.push(Control::built_in("workloads", ControlStyle::Choice, options));
        }
        if slider.is_some() {
            if !run.load.is_some_and(|load| LOADS.contains(&load)) {
                let problem = "it needs the backfill example, with a load from 70 to 110 in steps of 5";
                return Err(FigureError::new("controls, load", &problem));
            }
            controls.push(Control::built_in(
                "load",
                ControlStyle::Slider,
                LOADS.map(|load| format!("{load}%")).into(),
            ));
        }
        let order = survey.findings().rows.iter().map(|row| row.name.clone()).collect();
        Ok(Levers { run, survey, order, selected: 0, shows_all: switch.is_none(), controls })
    }

    /// The findings on the workloads that the reader has asked for.
    fn shown(&self) -> Findings {
        let mut findings = self.survey.findings().clone();
        findings.rows.shared_sort_by_key(|row| self.order.iter().position(|name| *name == row.name));
        if !self.shows_all {
            for row in &mut findings.rows {
                row.workloads.truncate(1);
                (row.total, row.verdict) = (row.workloads.first().cloned(), Some(Verdict::TooFewRuns));
                row.tally.clear();
            }
        }
        findings
    }

    fn draw_legend(&self, canvas: &mut Canvas, row: Rect, findings: &Findings) {
        let y = row.center().y;
        let label = |x, text: &str| Label::start(x, y).size(TEXT).plain(text, Color::Muted);
        canvas.circle("legend.dot", point(4.0, y), 3.5).fill(Color::Muted, 1.0);
        if let Some(first) = canvas.label("legend.dot", label(14.0, "One workload"))
            && self.shows_all
        {
            let bar = Rect::new(first.right() + 14.0, y - 6.0, 18.0, 12.0);
            canvas.rect("legend.bar", bar, 2.0).fill(Color::Muted, 0.24);
            canvas.label("legend.bar", label(bar.right() + 7.0, &format!("All {}", findings.workloads)));
        }
        canvas.label(
            "assumptions",
            Label::end(row.right(), y)
                .size(TEXT)
                .plain("Weights and limits are tested with backfill on.", Color::Muted),
        );
    }
}

fn sentence(row: &Row) -> Sentence {
    let Some(total) = &row.total else {
        return Sentence::new(format!("Replaying workload {}…", row.workloads.len() + 1), String::new());
    };
    let result = match row.effect().map(|effect| libm::round(100.0 * effect) as i64) {
        _ if !total.is_comparable => "can't be compared".to_owned(),
        _ if !row.is_clear() && row.verdict != Some(Verdict::TooFewRuns) => {
            "shows no clear change".to_owned()
        }
        None => "rises".to_owned(),
        Some(0) => "hardly changes".to_owned(),
        Some(percent) => format!("{} by {}%", if percent < 0 { "falls" } else { "rises" }, percent.abs()),
    };
    let [before, after] = total.secs.map(|secs| {
        let tenths = libm::round(secs / 6.0) as u64;
        format!("{}.{}", grouped(tenths / 10), tenths % 10)
    });
    let mut detail = format!("It goes from {before} to {after} minutes.");
    if row.is_clear() {
        detail += &format!(" {}.", row.tally);
    } else if total.is_comparable && row.workloads.len() > 1 {
        // The mean can move a long way although the workloads disagree.
        let [shorter, longer] = [Ordering::Greater, Ordering::Less].map(|order| {
            row.workloads.iter().filter(|waits| waits.secs[0].total_cmp(&waits.secs[1]) == order).count()
        });
        detail = format!("It is shorter in {} and longer in {longer}.", counted(shorter as u64, "workload"));
    }
    Sentence::new(format!("{}, and the mean wait {result}.", row.name), detail)
}

impl Interactive for Levers {
    fn frame(&mut self, _: SimTime, size: Size) -> Frame {
        let (findings, mut canvas) = (self.shown(), size.canvas());
        let mut chart = findings.lever_chart(Some(self.selected), Color::Good);
        "Mean wait".clone_into(&mut chart.title);
        for (drawn, row) in chart.rows.iter_mut().zip(&findings.rows) {
            // One workload has no interval, so its colors only show the direction.
            drawn.is_clear |= !self.shows_all;
            drawn.note.clear();
            if let Some(total) = row.total.as_ref().filter(|_| canvas.bounds.width >= WIDE) {
                drawn.note = format!("{:.1}% to {:.1}%", total.utilization[0], total.utilization[1]);
                chart.notes_title = format!("{} utilization", total.unit);
            }
        }
        let mut room = canvas.bounds;
        self.draw_legend(&mut canvas, room.take_bottom(22.0), &findings);
        if room.width < WIDE {
            let line = Label::start(0.0, room.take_bottom(22.0).center().y).size(TEXT).shrinking();
            if let Some(total) = &findings.rows[self.selected].total {
                canvas.label("utilization", line.plain(&total.utilization_sentence(), Color::Ink));
            }
        }
        let rows = chart.draw(&mut canvas, room.inset(-8.0, 0.0)).into_iter().zip(&findings.rows).enumerate();
        let targets = rows.map(|(index, (rect, row))| {
            let utilization = row.total.as_ref().map(Waits::utilization_sentence).unwrap_or_default();
            let value = format!("{} {utilization}", sentence(row).detail);
            choice(rect, &row.name, value.trim(), index, index == self.selected)
        });
        Frame {
            sentence: sentence(&findings.rows[self.selected]),
            alt: "A bar for each setting shows how much it changes the mean wait.".to_owned(),
            targets: targets.collect(),
            shapes: tagged(canvas),
            ..Frame::default()
        }
    }

    fn perform(&mut self, _: SimTime, action: &Action) -> bool {
        let Effect::Select(index) = action.effect else { return false };
        self.selected = index.min(self.order.len() - 1);
        true
    }

    fn link(&mut self, _: SimTime) -> Option<String> {
        let [left, right] = self.shown().rows.swap_remove(self.selected).sides;
        let mut pair = Pair::on_open_run([left.parse().ok()?, right.parse().ok()?]);
        (pair.example, pair.lists_all) = (Some(self.run), true);
        let keys = Vec::from_iter(pair.keys().iter().map(|(key, value)| format!("{key}={value}")));
        // The queues need a few hours to build up.
        Some(format!("v=2&scene=compare&{}&t=185min&speed=300", keys.join("&")))
    }

    fn is_tall(&self) -> bool {
        true
    }

    fn controls(&self) -> &[Control] {
        &self.controls
    }

    fn chosen(&self, control: usize) -> usize {
        match self.controls.get(control) {
            Some(control) if control.sets("load") => {
                LOADS.partition_point(|load| Some(*load) < self.run.load)
            }
            _ => usize::from(self.shows_all),
        }
    }

    fn choose(&mut self, control: usize, option: usize) -> Result<(), FigureError> {
        let control = self.controls.get(control).filter(|control| option < control.options.len());
        if control.ok_or_else(no_such_option)?.sets("load") {
            self.run.load = Some(LOADS[option]);
            self.survey = survey(self.run)?;
        } else {
            self.shows_all = option == 1;
        }
        Ok(())
    }

    fn work(&mut self) -> Result<bool, FigureError> {
        let findings = self.survey.findings();
        let wanted = if self.shows_all { findings.workloads } else { 1 };
        if findings.rows[0].workloads.len() >= wanted {
            return Ok(false);
        }
        self.survey.replay_one().map_err(|error| FigureError::new("settings", &error))?;
        Ok(true)
    }
}
