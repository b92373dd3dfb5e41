//! A baseline and the changes to it, one in each row: a name, a duration on a shared scale, and a fact.

use crate::{Align, Canvas, Color, Dash, Label, Rect, point};

const TEXT: f64 = 14.0;
const HEADER: f64 = 24.0;
/// From this width on, every row shows its fact. Below it, only the selected one does, under the rows.
const WIDE: f64 = 760.0;
const FACT_LINE: f64 = 18.0;
/// The scale reaches at most this many times the baseline, so that one bad change doesn't squeeze the others.
const MOST_RATIO: f64 = 3.0;

/// One change and its result.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ChangeRow {
    /// The change, in ordinary words.
    pub name: String,
    /// The duration in seconds, and as text. It is `None` until it is known.
    pub value: Option<(f64, String)>,
    /// How far the duration could be from that.
    pub range: Option<[f64; 2]>,
    /// Whether the difference from the baseline is larger than chance. Otherwise, the row is gray.
    pub is_clear: bool,
    /// What was measured, in a sentence or two.
    pub fact: String,
}

/// The rows with their headings.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ChangeList {
    /// The question that the list answers.
    pub title: String,
    /// What the scale shows, from the longest wording to the shortest.
    pub scale: [String; 2],
    /// The first row is the baseline.
    pub rows: Vec<ChangeRow>,
    /// The row that is outlined.
    pub selected: Option<usize>,
}

/// Outlines the selected row of a chart.
pub(crate) fn outline_selection(canvas: &mut Canvas, rect: Rect) {
    canvas.rect("selected", rect.inset(0.75, 0.75), 6.0).fill(Color::Baseline, 0.1).stroke(
        Color::Ink,
        1.5,
        1.0,
    );
}

/// The color of a change in a duration.
pub(crate) fn change_color(change: f64, better: Color) -> Color {
    if change < 0.0 {
        better
    } else if change > 0.0 {
        Color::Failed
    } else {
        Color::Muted
    }
}

impl ChangeRow {
    /// The whole row as text, for a tooltip and for screen readers.
    pub fn sentence(&self) -> String {
        let value = self.value.as_ref().map(|(_, text)| format!(": {text}")).unwrap_or_default();
        format!("{}{value}. {}", self.name, self.fact).trim_end().to_owned()
    }
}

impl ChangeList {
    /// The height that it needs at this width, with rows of `pitch`.
    pub fn height(&self, width: f64, pitch: f64) -> f64 {
        HEADER + pitch * self.rows.len() as f64 + footer_height(width)
    }

    /// Fills `room`, and returns the bounds of each row.
    pub fn draw(&self, canvas: &mut Canvas, mut room: Rect) -> Vec<Rect> {
        let (header, footer) = (room.take_top(HEADER), room.take_bottom(footer_height(room.width)));
        let (pitch, is_wide) = (room.height / self.rows.len().max(1) as f64, room.width >= WIDE);
        let size = if is_wide && pitch >= 22.0 { 15.0 } else { TEXT };

        let mut area = room.inset(8.0, 0.0);
        let widths = self.rows.iter().map(|row| canvas.text_width(&row.name, size, true));
        let widest =
            widths.fold(if is_wide { canvas.text_width(&self.title, 16.0, true) } else { 0.0 }, f64::max);
        let names = area.take_left((widest + 16.0).min(if is_wide { 0.28 } else { 0.54 } * area.width));
        let facts = area.take_right(if is_wide { 0.54 * area.width } else { 0.0 }).inset(12.0, 0.0);
        let (values, plot) = (area.take_right(68.0), area.inset(6.0, 0.0));

        let y = header.center().y;
        let title = Label::start(names.left, y).size(if is_wide { 16.0 } else { TEXT });
        canvas.label("title", title.bold(&self.title, Color::Ink));
        let scale = |text: &String| match is_wide {
            true => Label::start(plot.left, y)
                .size(TEXT)
                .within(Rect { width: facts.left - plot.left, left: plot.left, ..header })
                .plain(text, Color::Muted),
            false => Label::end(values.right(), y).size(TEXT).plain(text, Color::Muted),
        };
        canvas.first_label("scale", self.scale.iter().map(scale).collect());
        if is_wide {
            canvas.label(
                "facts",
                Label::start(facts.left + 12.0, y).size(TEXT).plain("What changes", Color::Muted),
            );
        }

        let baseline = self.rows.first().and_then(|row| Some(row.value.as_ref()?.0)).unwrap_or(0.0);
        let ends = self
            .rows
            .iter()
            .flat_map(|row| row.range.into_iter().flatten().chain(row.value.as_ref().map(|value| value.0)));
        let most =
            ends.fold(1e-6, f64::max).min(if baseline > 0.0 { MOST_RATIO * baseline } else { f64::MAX });
        let x = |secs: f64| plot.left + plot.width * (secs / most).clamp(0.0, 1.0);
        if self.rows.first().is_some_and(|row| row.value.is_some()) {
            let ends = [room.top + 3.0, room.bottom() - 3.0].map(|y| point(x(baseline), y));
            canvas.line("baseline", &ends).stroke(Color::Muted, 1.0, 0.8).dash(Dash::Dashed);
        }

        let mut bounds = Vec::new();
        for (index, row) in self.rows.iter().enumerate() {
            let (rect, is_selected) = (room.take_top(pitch), self.selected == Some(index));
            let (y, key) = (rect.center().y, |part: &str| format!("change{index}.{part}"));
            if is_selected {
                outline_selection(canvas, rect);
            }
            let write = if is_selected { Label::bold } else { Label::plain };
            let name = canvas.shortened(&row.name, size, is_selected, names.width - 8.0);
            canvas.label(&key("name"), write(Label::start(names.left, y).size(size), &name, Color::Ink));
            if let Some((secs, text)) = &row.value {
                let color =
                    if row.is_clear { change_color(secs - baseline, Color::Good) } else { Color::Muted };
                if let Some([low, high]) = row.range {
                    canvas
                        .rect(&key("range"), Rect::between(x(low), y - 3.0, x(high), y + 3.0), 3.0)
                        .fill(color, 0.45);
                }
                canvas.circle(&key("dot"), point(x(*secs), y), 5.0).fill(color, 1.0);
                canvas.label(&key("value"), Label::end(values.right(), y).size(size).bold(text, Color::Ink));
            }
            if is_wide {
                let fact = canvas.shortened(&row.fact, size, false, facts.width - 4.0);
                canvas.label(
                    &key("fact"),
                    Label::start(facts.left + 12.0, y).size(size).plain(&fact, Color::Muted),
                );
            } else if is_selected {
                canvas.paragraph(footer.inset(8.0, 0.0), Align::Left, &row.fact, TEXT, Color::Muted);
            }
            bounds.push(rect);
        }
        bounds
    }
}

fn footer_height(width: f64) -> f64 {
    match width {
        WIDE.. => 0.0,
        520.0.. => FACT_LINE + 2.0,
        _ => 2.0 * FACT_LINE + 2.0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::svg;

    #[test]
    fn every_row_keeps_its_name_and_value_and_only_a_clear_change_is_colored() {
        let row = |(name, secs, is_clear): (&str, f64, bool)| ChangeRow {
            name: name.to_owned(),
            value: Some((secs, format!("{secs} s"))),
            range: Some([secs / 2.0, 9.0 * secs]),
            is_clear,
            fact: "19 of 64 large jobs wait longer.".to_owned(),
        };
        let rows = [
            ("Baseline", 100.0, false),
            ("4 more nodes", 30.0, true),
            ("Older jobs first", 98.0, false),
            ("Exact time limits", 120.0, true),
        ];
        let list = ChangeList { rows: rows.map(row).into(), selected: Some(1), ..ChangeList::default() };
        for (width, facts) in [(1_100.0, 4), (600.0, 0), (300.0, 0)] {
            let mut canvas = svg::canvas(width, list.height(width, 20.0));
            let room = canvas.bounds;
            assert!(list.draw(&mut canvas, room).iter().all(|row| room.contains(row)));
            let shapes = canvas.finish();
            let parts = |part| shapes.iter().filter(move |shape| shape.key.contains(part));
            assert_eq!(
                [".name", ".value", ".fact"].map(|part| parts(part).count()),
                [4, 4, facts],
                "{width}"
            );
            let dots: Vec<_> = parts(".dot").filter_map(|shape| Some(shape.fill?.0)).collect();
            assert_eq!(dots, [Color::Muted, Color::Good, Color::Muted, Color::Failed]);
        }
    }
}
