//! The Gantt chart of the Backfill demonstration. Its text grows with the room, so that a class can read it.

use std::ops::Range;

use switchyard_drawing::{Align, Axis, Bar, BarStyle, Canvas, Color, Gantt, Label, Row};

use super::{Placed, Schedule};

/// The time axis has a label this often, in minutes. Grid lines are twice as close.
const TICK: u32 = 20;

struct Block<'a> {
    nodes: &'a Range<u32>,
    minutes: &'a Range<u32>,
    color: Color,
    style: BarStyle,
    text: String,
}

impl Schedule {
    /// The gap and the jobs, from back to front.
    fn blocks(&self) -> impl Iterator<Item = Block<'_>> {
        let gap = self.gap.iter().map(|(nodes, minutes)| {
            let text = format!("{} nodes idle for {} min", nodes.len(), minutes.len());
            Block { nodes, minutes, color: Color::Ink, style: BarStyle::Planned, text }
        });
        gap.chain(self.jobs.iter().zip(0..).filter_map(|(job, index)| {
            let (name, own) = (job.name, Color::Account(index));
            let (color, style, text) = match job.state {
                Placed::Pending => return None,
                Placed::Reserved => (own, BarStyle::Reserved, format!("Reserved for {name}")),
                Placed::Rejected => (Color::Failed, BarStyle::Outlined, format!("{name} would overlap")),
                Placed::TimedOut => (Color::Failed, BarStyle::Outlined, format!("{name} killed")),
                Placed::Started => (own, BarStyle::Solid, name.to_string()),
            };
            Some(Block { nodes: &job.nodes, minutes: &job.minutes, color, style, text })
        }))
    }

    pub fn draw(&self, canvas: &mut Canvas) {
        let mut area = canvas.bounds.inset(0.0, 2.0);
        let size = (area.width / 56.0).min(area.height / 16.0).clamp(12.0, 24.0);
        area.take_left(1.2 * size + 8.0);
        area.take_right(size);
        canvas.fit_text(area.take_bottom(size + 4.0), Align::Center, &["Minutes"], size, Color::Muted);
        area.take_bottom(size + 10.0);
        let time =
            Axis::stepped(0.0, Self::MINUTES.into(), TICK.into(), &|minute| (minute as u32).to_string());
        let rows = (0..Self::NODES).map(|node| Row::named(&format!("n{node}")));
        let gantt = Gantt::new(area, time, rows.collect(), size);
        gantt.draw(canvas);
        for minute in (0..=Self::MINUTES).step_by(TICK as usize / 2) {
            gantt.plot.rule(canvas, "grid", minute.into()).stroke(Color::Muted, 1.0, 0.14);
        }
        let values = |range: &Range<u32>| f64::from(range.start)..f64::from(range.end);
        for Block { nodes, minutes, color, style, text } in self.blocks() {
            let bar = Bar::new(gantt.rect(values(nodes), values(minutes)), color, style);
            bar.draw(canvas, "block");
            let (center, size) = (bar.rect.center(), 1.15 * size);
            if style == BarStyle::Solid {
                canvas.label("job", Label::middle(center.x, center.y).size(size).bold(&text, bar.ink()));
            } else {
                // On a phone, "Reserved" can be a little wider than its block.
                let room = bar.rect.inset(if style == BarStyle::Reserved { -5.0 } else { 1.0 }, 0.0);
                canvas.paragraph(room, Align::Center, &text, size, Color::Ink);
            }
        }
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let sentences = self.blocks().map(|Block { minutes, text, .. }| {
            format!(" {text}: minute {} to {}.", minutes.start, minutes.end)
        });
        format!("The schedule.{}", sentences.collect::<String>())
    }
}
