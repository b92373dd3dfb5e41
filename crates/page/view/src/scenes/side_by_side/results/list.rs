//! The strip of Side by side: the baseline, and a row for each change that has been tried.

use switchyard_controls::findings::{Findings, Row, Verdict, Waits};
use switchyard_controls::scenes::side_by_side::{Pair, Proposal, Side};
use switchyard_drawing::{Align, Canvas, ChangeList, ChangeRow, Color};

use super::bars::duration;
use crate::scenes::{Run, StripButton, StripChart, StripPlaces};

/// What the list answers, here and in What if.
pub const LIST_TITLE: &str = "What would shorten the wait?";
const LINE: f64 = 18.0;
/// The least and the greatest height of a row.
const PITCH: [f64; 2] = [20.0, 28.0];
/// Below this width, as on a phone, more changes than these would leave no room for the clusters.
const NARROW: (f64, usize) = (480.0, 4);

#[derive(Clone, Debug)]
pub(super) struct ListStrip {
    list: ChangeList,
    /// The right side of each row after the first.
    sides: Vec<Side>,
    /// A credit or a caution below the rows. It may be empty.
    note: (String, Color),
}

impl ListStrip {
    pub(super) fn of(run: Run<'_>, pair: &Pair, note: (String, Color)) -> ListStrip {
        let ([left, right], sides, workload) = (&pair.sides, pair.rows(run.source), pair.workload as usize);
        let answers: Vec<_> = sides.iter().map(|side| run.surveys?.row(left, side)).collect();
        let known = || answers.iter().flatten().flatten();
        let baseline = known().find_map(|(_, row)| Some(row.workloads.get(workload)?.secs[0]));
        let value = |secs: f64| {
            let decimals = u8::from(duration(secs, baseline.unwrap_or(secs), 0).find(' ') == Some(1));
            (secs, duration(secs, baseline.unwrap_or(secs), decimals))
        };
        let name = left.name_beside(left, run.source).full;
        let first = ChangeRow {
            name: format!("Baseline: {name}"),
            value: baseline.map(value),
            ..ChangeRow::default()
        };
        let rows = sides.iter().zip(&answers).map(|(side, answer)| {
            let named = || side.name_beside(left, run.source).short;
            let name = Proposal::between(left, side).map_or_else(named, Proposal::title);
            match answer {
                Some(Ok((findings, row))) if workload < row.workloads.len() => {
                    let mut measured = ChangeRow { name, ..measured(findings, row, workload, &value) };
                    // Calibration doesn't apply to every pair of policies.
                    let own = value(row.workloads[workload].secs[0]).1;
                    if baseline.is_some_and(|secs| value(secs).1 != own) {
                        measured.fact.insert_str(0, &format!("Its baseline is {own}. "));
                        measured.is_clear = false;
                    }
                    measured
                }
                Some(Err(problem)) => ChangeRow {
                    name,
                    fact: format!("The comparison stopped: {problem}."),
                    ..ChangeRow::default()
                },
                _ => ChangeRow { name, fact: "Replaying all jobs…".to_owned(), ..ChangeRow::default() },
            }
        });
        let sample =
            known().find(|(findings, _)| findings.workloads > 1).map(|(findings, _)| findings.sample());
        let scale = sample
            .map_or("Mean wait".to_owned(), |sample| format!("Mean wait, with the range over {sample}"));
        let list = ChangeList {
            title: LIST_TITLE.to_owned(),
            scale: [scale, "Mean wait".to_owned()],
            rows: [first].into_iter().chain(rows).collect(),
            selected: sides.iter().position(|side| side == right).map(|index| index + 1),
        };
        ListStrip { list, sides, note }
    }

    /// A narrow list leaves out the changes with the longest waits, but never the one that is playing.
    fn fitted(&self, width: f64) -> ListStrip {
        let mut fitted = self.clone();
        let list = &mut fitted.list;
        while width < NARROW.0 && fitted.sides.len() > NARROW.1 {
            let wait = |row: &usize| list.rows[*row].value.as_ref().map_or(f64::MAX, |value| value.0);
            let others = (1..list.rows.len()).filter(|row| list.selected != Some(*row));
            let Some(longest) = others.max_by(|one, other| wait(one).total_cmp(&wait(other))) else { break };
            list.rows.remove(longest);
            fitted.sides.remove(longest - 1);
            list.selected = list.selected.map(|row| row - usize::from(row > longest));
            list.title = format!("{} of {} changes", NARROW.1, self.sides.len());
        }
        fitted
    }

    /// The height is needed before there is a canvas to measure the text with.
    fn note_height(&self, width: f64) -> f64 {
        LINE * (6.4 * self.note.0.len() as f64 / width.max(1.0)).ceil().min(3.0)
    }
}

/// The value is that of the workload that is playing. The range scales its baseline by what the change did to each workload.
fn measured(
    findings: &Findings,
    row: &Row,
    workload: usize,
    value: &dyn Fn(f64) -> (f64, String),
) -> ChangeRow {
    let waits = &row.workloads[workload];
    let changes = || row.workloads.iter().skip(findings.is_sliced.into()).filter_map(Waits::change);
    let range = changes().reduce(f64::min).zip(changes().reduce(f64::max)).filter(|_| waits.is_comparable);
    let fact = match row.verdict {
        Some(Verdict::NotComparable(mismatch)) => format!("No verdict, because {}.", mismatch.reason()),
        Some(Verdict::NoClearDifference | Verdict::Uneven) => format!("No clear difference. {}", waits.fact),
        _ => waits.fact.clone(),
    };
    ChangeRow {
        name: String::new(),
        value: Some(value(waits.secs[1])),
        range: range.map(|ends| <[f64; 2]>::from(ends).map(|change| (1.0 + change) * waits.secs[0])),
        // The playing workload may be one of the few that go the other way.
        is_clear: row.is_clear() && (row.verdict == Some(Verdict::Better)) == (waits.secs[1] < waits.secs[0]),
        fact,
    }
}

impl StripChart for ListStrip {
    fn height(&self, width: f32, offered: f32) -> f32 {
        let width = f64::from(width) - 36.0;
        let list = self.fitted(width).list;
        let [least, most] = PITCH.map(|pitch| list.height(width, pitch) + 20.0);
        (f64::from(offered).clamp(least, most) + self.note_height(width)) as f32
    }

    fn draw(&self, canvas: &mut Canvas) -> StripPlaces {
        let ListStrip { list, sides, .. } = self.fitted(canvas.bounds.width);
        // A slide has more room than the rows can use.
        let most = list.height(canvas.bounds.width, 1.5 * PITCH[1]) + self.note_height(canvas.bounds.width);
        let mut room = canvas.bounds.limit_height(most);
        let note = room.take_bottom(self.note_height(room.width));
        canvas.paragraph(note.inset(8.0, 0.0), Align::Left, &self.note.0, 14.0, self.note.1);
        let rows = list.draw(canvas, room).into_iter().zip(&list.rows).enumerate().skip(1);
        let buttons = rows.zip(&sides).map(|((index, (rect, row)), side)| StripButton {
            rect,
            name: row.sentence(),
            is_selected: list.selected == Some(index),
            intent: Pair::watch(side),
        });
        StripPlaces { buttons: buttons.collect(), ..StripPlaces::default() }
    }

    fn description(&self) -> String {
        let rows: Vec<String> = self.list.rows.iter().map(ChangeRow::sentence).collect();
        format!("{}. {} {}", self.list.scale[0], rows.join(" "), self.note.0).trim_end().to_owned()
    }
}
