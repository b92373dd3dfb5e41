//! One entry of a Raft log. It is filled once it is committed, and only outlined until then.

use crate::canvas::SMALL_TEXT;
use crate::{Canvas, Color, Dash, Label, Rect, point};

/// How safe an entry is on a replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Safety {
    /// It is only in memory, so a crash loses it.
    Volatile,
    /// It is on the disk.
    Durable,
    /// The replica knows that it is committed.
    Committed,
}

/// A replica's copy of a log entry.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The entry's color, usually its term's color.
    pub color: Color,
    /// Its term, as a large number in front of its label.
    pub term: Option<u64>,
    /// Whether it is the reader's job, which stands out.
    pub is_yours: bool,
    /// Whether the entry is volatile, durable or committed. With `None`, it is grayed out.
    pub safety: Option<Safety>,
    /// Its label, from the longest wording to the shortest.
    pub texts: Vec<String>,
    /// Facts that are added as far as there is room, such as its term.
    pub details: Vec<String>,
    /// The entry that this one has overwritten, which is struck out next to it.
    pub replaces: Option<String>,
}

impl Entry {
    /// An entry without details.
    pub const fn new(color: Color, safety: Option<Safety>, texts: Vec<String>) -> Entry {
        Entry { color, term: None, is_yours: false, safety, texts, details: Vec::new(), replaces: None }
    }

    /// Draws it into `rect`.
    pub fn draw(&self, canvas: &mut Canvas, key: &str, mut rect: Rect) {
        if let Some(text) = &self.replaces {
            let (key, old) =
                (format!("{key}.old"), Rect::new(rect.left, rect.top, 0.34 * rect.width, rect.height));
            canvas.rect(&key, old, 3.0).stroke(Color::Failed, 1.5, 1.0).dash(Dash::Dashed);
            canvas
                .line(&format!("{key}.strike"), &[point(old.left, old.bottom()), point(old.right(), old.top)])
                .stroke(Color::Failed, 1.5, 1.0);
            let label = Label::middle(old.center().x, old.center().y).size(SMALL_TEXT).within(old);
            canvas.label(&format!("{key}.text"), label.plain(text, Color::Failed));
            rect = Rect::between(old.right() + 3.0, rect.top, rect.right(), rect.bottom());
        }
        let (color, is_yours, is_term) = (self.color, self.is_yours, matches!(self.color, Color::Term(_)));
        let state = if self.safety == Some(Safety::Committed) { "committed" } else { "uncommitted" };
        let tags = format!("{} {state}", if is_yours { "yours" } else { "entry" });
        let shape = canvas.rect(key, rect, 3.0).tag(&tags);
        let (fill, opacity, ink) = match self.safety {
            None if is_term => {
                shape.stroke(color, 2.0, 0.55);
                (color, 0.06, Color::Muted)
            }
            Some(Safety::Committed) if is_term => (color, 1.0, Color::OnTerm),
            Some(Safety::Durable) if is_term => {
                shape.stroke(color, (rect.height.min(rect.width) / 15.0).clamp(1.5, 3.0), 1.0);
                (color, 0.1, Color::Ink)
            }
            None => (Color::Muted, 0.12, Color::Muted),
            Some(Safety::Committed) if is_yours => (color, 1.0, color.contrasting()),
            Some(Safety::Committed) => (color, 0.4, Color::Ink),
            Some(Safety::Durable) => {
                shape
                    .stroke(color, if is_yours { (rect.height / 12.0).clamp(1.5, 3.5) } else { 1.5 }, 1.0)
                    .dash(Dash::Dashed);
                (color, 0.12, if is_yours { color.readable() } else { Color::Ink })
            }
            Some(Safety::Volatile) => {
                shape.stroke(color, 1.25, 1.0).dash(Dash::Dotted);
                (color, 0.04, if is_yours { color.readable() } else { Color::Muted })
            }
        };
        shape.fill(fill, opacity);
        if let Some(term) = self.term {
            let whole = rect;
            let place = if self.texts.is_empty() {
                whole
            } else if whole.width < 90.0 && whole.height >= 32.0 {
                rect = Rect::between(whole.left, whole.center().y, whole.right(), whole.bottom());
                Rect { height: whole.height / 2.0, ..whole }
            } else {
                let width = whole.height.min(whole.width / 3.0);
                rect = Rect::between(whole.left + width, whole.top, whole.right(), whole.bottom());
                Rect { width, ..whole }
            };
            draw_term(canvas, term, place, ink);
        }
        let size = if rect.height >= 40.0 { canvas.font } else { SMALL_TEXT };
        let lines = self.lines(canvas, rect, size);
        let top = rect.center().y - (size + 2.0) * (lines.len() as f64 - 1.0) / 2.0;
        for (index, choices) in lines.iter().enumerate() {
            let label = |text: &String| {
                let label = Label::middle(rect.center().x, top + (size + 2.0) * index as f64);
                let label = label.size(size).shrinking().within(rect.inset(-1.0, -1.0)).tag(&tags);
                if index == 0 && (is_yours || lines.len() > 1) {
                    label.bold(text, ink)
                } else {
                    label.plain(text, ink)
                }
            };
            canvas.first_label(&format!("{key}.{index}"), choices.iter().map(label).collect());
        }
    }

    /// The possible wordings for each line of text.
    fn lines(&self, canvas: &Canvas, rect: Rect, size: f64) -> Vec<Vec<String>> {
        let mut lines = vec![self.texts.clone()];
        let Some((text, detail)) = self.texts.first().zip(self.details.first()) else { return lines };
        let (room, joined) = ((rect.height / (size + 2.0)) as usize, self.details.join(", "));
        if room < 2 {
            let alone = (!self.is_yours && self.term.is_none()).then(|| detail.clone());
            lines[0].splice(..0, [format!("{text}, {detail}")].into_iter().chain(alone));
        } else if canvas.text_width(&joined, size, false) + 4.0 <= rect.width {
            lines.push(vec![joined]);
        } else {
            lines.extend(self.details.iter().take(room - 1).map(|detail| vec![detail.clone()]));
        }
        lines
    }
}

fn draw_term(canvas: &mut Canvas, term: u64, rect: Rect, ink: Color) {
    let (mut at, mut height) = (rect.center(), rect.height);
    if rect.height >= 36.0 && rect.width >= 33.0 {
        canvas.label("word", Label::middle(at.x, rect.top + 0.23 * height).plain("term", ink));
        (at.y, height) = (at.y + 0.19 * height, 0.72 * height);
    }
    let size = libm::floor(0.7 * height.min(rect.width)).max(SMALL_TEXT);
    canvas.label("term", Label::middle(at.x, at.y).size(size).shrinking().bold(&term.to_string(), ink));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn details_are_added_as_far_as_there_is_room() {
        let labels = |width, height| -> Vec<String> {
            let rect = Rect::new(0.0, 0.0, width, height);
            let (mut canvas, details) = (Canvas::new(rect, 1.0), vec!["term 2".into(), "on disk".into()]);
            Entry { details, is_yours: true, ..Entry::new(Color::Yours, None, vec!["Your job".into()]) }
                .draw(&mut canvas, "entry", rect);
            canvas.finish().iter().filter_map(|shape| Some(shape.label()?.0)).collect()
        };
        assert_eq!(labels(60.0, 16.0), ["Your job"]);
        assert_eq!(labels(150.0, 16.0), ["Your job, term 2"]);
        assert_eq!(labels(150.0, 50.0), ["Your job", "term 2, on disk"]);
        assert_eq!(labels(60.0, 50.0), ["Your job", "term 2", "on disk"]);
    }
}
