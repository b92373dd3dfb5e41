//! The strip of Side by side: whether a pair's difference holds and which jobs pay, or else the ranking of the levers.

use std::cmp::Ordering;

use switchyard_controls::findings::{Findings, Waits};
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::side_by_side::{Pair, RIGHT, SideName};
use switchyard_drawing::{Align, Canvas, Color, Rect, point, signed_percent};
use switchyard_format::{capital, uncapitalized};

use super::bars::{draw_sizes, durations};
use crate::scenes::side_by_side::Answer;
use crate::scenes::{StripButton, StripChart, StripPlaces};

/// From this width on, the job sizes have a chart instead of a sentence.
const WIDE: f64 = 820.0;
/// A slide has more room than the charts can use.
const MOST_HEIGHT: f64 = 400.0;
const LINE: f64 = 18.0;

#[derive(Debug)]
pub(super) struct ResultStrip {
    pub(super) answer: Option<Answer>,
    pub(super) pair: Pair,
    pub(super) names: [SideName; 2],
    /// A credit or a caution below the charts. It may be empty.
    pub(super) note: (String, Color),
}

impl ResultStrip {
    /// The findings, or the sentence that takes their place.
    fn findings(&self) -> Result<&Findings, String> {
        match &self.answer {
            Some(Ok(findings)) => Ok(findings),
            Some(Err(problem)) => Err(format!("The comparison stopped: {problem}.")),
            None => Err("Replaying all jobs on both sides…".to_owned()),
        }
    }

    fn playing(&self) -> Option<&Waits> {
        let row = self.findings().ok()?.rows.first().filter(|_| !self.pair.shows_levers)?;
        row.workloads.get(self.pair.workload as usize)
    }

    /// The height is needed before there is a canvas to measure the text with.
    fn note_height(&self, width: f64) -> f64 {
        LINE * (6.4 * self.note.0.len() as f64 / width.max(1.0)).ceil().min(3.0)
    }

    fn draw_levers(&self, canvas: &mut Canvas, room: Rect, findings: &Findings) -> Vec<StripButton> {
        let selected = findings.row_of(&self.pair.sides);
        let mut chart = findings.lever_chart(selected, Some(self.pair.workload as usize), Color::Good);
        if canvas.is_narrow() {
            "Mean wait".clone_into(&mut chart.title);
        }
        let rows = chart.draw(canvas, room).into_iter().zip(&findings.rows).enumerate();
        rows.map(|(index, (rect, row))| StripButton {
            rect,
            name: match row.effect() {
                Some(effect) => format!("{}: {}. {}", row.name, signed_percent(effect), row.tally),
                None => format!("{}. {}", row.name, row.tally),
            },
            is_selected: selected == Some(index),
            intent: Intent::SideBySide(row.sides[0].as_str().into(), row.sides[1].as_str().into()),
        })
        .collect()
    }

    fn draw_pairs(&self, canvas: &mut Canvas, mut room: Rect, findings: &Findings) -> Vec<StripButton> {
        let Some(row) = findings.rows.first() else { return Vec::new() };
        if room.width >= WIDE {
            let sizes = room.take_right(room.width / 2.0 - 20.0);
            let x = room.take_right(40.0).center().x;
            canvas.line("divider", &[point(x, room.top + 6.0), point(x, room.bottom() - 6.0)]).stroke(
                Color::Divider,
                1.0,
                1.0,
            );
            self.playing().into_iter().for_each(|waits| draw_sizes(canvas, sizes, waits));
        } else {
            let sentence = self.playing().map(|waits| format!("{}.", waits.who_pays)).unwrap_or_default();
            canvas.paragraph(room.take_bottom(LINE), Align::Left, &sentence, 14.0, Color::Muted);
        }
        let mut chart = findings.paired_chart(row, Some(self.pair.workload as usize), Color::Good);
        let (side, size) =
            (capital(&self.names[RIGHT].phrase), if room.height >= 120.0 { 17.0 } else { 15.0 });
        let unit = if findings.is_sliced { "slices" } else { "workloads" };
        let named = [
            format!("{side}, {}", uncapitalized(&chart.title)),
            format!("{side}: {} {unit}", uncapitalized(&row.tally)),
        ];
        if row.is_clear()
            && let Some(title) =
                named.iter().find(|title| canvas.text_width(title, size, true) + 100.0 <= room.width)
        {
            chart.title.clone_from(title);
        }
        let (mut columns, playing) = (chart.draw(canvas, room), self.pair.workload as usize);
        if let Some((name, _)) = chart.pairs.get(playing) {
            widen(&mut columns, playing, canvas.text_width(name, 14.0, true));
        }
        let columns = (0..).zip(columns).zip(&row.workloads);
        columns
            .map(|((index, rect), waits)| {
                let ([before, after], [left, right]) = (durations(waits.secs, 1), &self.names);
                let workload = match (findings.is_sliced, index) {
                    (true, 0) => "All jobs".to_owned(),
                    (true, _) => format!("Slice {index}"),
                    (false, _) => format!("Workload {index}"),
                };
                StripButton {
                    rect,
                    name: format!("{workload}: {before} {}, {after} {}", left.phrase, right.phrase),
                    is_selected: index == self.pair.workload,
                    intent: Pair::play_workload(index),
                }
            })
            .collect()
    }
}

/// Makes a column at least as wide as its name, at the expense of its neighbors.
fn widen(columns: &mut [Rect], index: usize, width: f64) {
    let Some(own) = columns.get(index) else { return };
    let wide = own.inset((own.width - width).min(0.0).max(-own.width) / 2.0, 0.0);
    for (other, column) in columns.iter_mut().enumerate() {
        let (left, right) = match other.cmp(&index) {
            Ordering::Less => (column.left, column.right().min(wide.left)),
            Ordering::Equal => (wide.left, wide.right()),
            Ordering::Greater => (column.left.max(wide.right()), column.right()),
        };
        *column = Rect::between(left, column.top, right, column.bottom());
    }
}

impl StripChart for ResultStrip {
    fn height(&self, width: f32, offered: f32) -> f32 {
        let chart = match self.pair.shows_levers {
            true => offered.max(142.0),
            false if width < 440.0 => offered.clamp(104.0, 124.0),
            false => offered.max(104.0),
        };
        chart + self.note_height(f64::from(width) - 36.0) as f32
    }

    fn draw(&self, canvas: &mut Canvas) -> StripPlaces {
        let mut room = canvas.bounds.limit_height(MOST_HEIGHT);
        let note = room.take_bottom(self.note_height(room.width));
        canvas.paragraph(note, Align::Left, &self.note.0, 14.0, self.note.1);
        room.take_bottom(note.height.min(4.0));
        let buttons = match self.findings() {
            Ok(findings) if self.pair.shows_levers => self.draw_levers(canvas, room, findings),
            Ok(findings) => self.draw_pairs(canvas, room, findings),
            Err(status) => {
                canvas.paragraph(room, Align::Center, &status, 15.0, Color::Muted);
                Vec::new()
            }
        };
        StripPlaces { buttons, ..StripPlaces::default() }
    }

    fn description(&self) -> String {
        let mut text = match self.findings() {
            Ok(findings) if self.pair.shows_levers => {
                format!("Change in the mean wait. {}", findings.headline)
            }
            Ok(findings) => findings.rows.iter().map(|row| row.conclusion.clone() + ".").collect(),
            Err(status) => status,
        };
        if let Some(waits) = self.playing() {
            text += &format!(" {}.", waits.who_pays);
            for size in &waits.sizes {
                let [before, after] = durations(size.secs, 0);
                text += &format!(
                    " {}: from {before} to {after}, and {} of {} wait longer.",
                    size.name, size.longer, size.jobs
                );
            }
        }
        format!("{text} {}", self.note.0).trim_end().to_owned()
    }
}
