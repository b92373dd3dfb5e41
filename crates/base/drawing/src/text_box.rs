//! Text that is fitted into a rectangle, for diagrams that are laid out in rows and columns.

use crate::canvas::SMALL_TEXT;
use crate::{Canvas, Color, Label, Rect};

/// The distance between the lines of a paragraph, relative to the font size.
const LEADING: f64 = 1.25;

/// Where text goes in its rectangle. It is centered in any direction that the name leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Align {
    Left,
    Center,
    Right,
    TopLeft,
    Top,
}

impl Align {
    /// An empty label for one of `count` lines.
    fn label(self, room: Rect, size: f64, line: usize, count: usize) -> Label {
        let pitch = LEADING * size;
        let top = match self {
            Align::TopLeft | Align::Top => room.top,
            Align::Left | Align::Center | Align::Right => room.center().y - pitch * count as f64 / 2.0,
        };
        let y = top + pitch * (line as f64 + 0.5);
        let label = match self {
            Align::Left | Align::TopLeft => Label::start(room.left, y),
            Align::Center | Align::Top => Label::middle(room.center().x, y),
            Align::Right => Label::end(room.right(), y),
        };
        label.size(size)
    }
}

impl Canvas {
    /// The font size of a diagram's ordinary text, which is a little larger than a chart's labels.
    pub const fn text_size(&self) -> f64 {
        self.font + 1.0
    }

    /// The height of a row that holds one line of ordinary text.
    pub const fn line_height(&self) -> f64 {
        self.text_size() + 6.0
    }

    /// Writes the first of `texts` that fits into `room`, at this font size or else the smallest, and returns its bounds.
    pub fn fit_text(
        &mut self,
        room: Rect,
        align: Align,
        texts: &[&str],
        size: f64,
        color: Color,
    ) -> Option<Rect> {
        texts.iter().find_map(|text| {
            [size.max(SMALL_TEXT), SMALL_TEXT].into_iter().find_map(|size| {
                let label = align.label(room, size, 0, 1).within(room.inset(0.0, -0.5));
                self.label("text", label.plain(text, color))
            })
        })
    }

    /// Writes a line of ordinary text if it fits, and returns its bounds.
    pub fn text(&mut self, room: Rect, align: Align, text: &str, color: Color) -> Option<Rect> {
        self.fit_text(room, align, &[text], self.text_size(), color)
    }

    /// Writes a line of smaller, secondary text if it fits.
    pub fn note(&mut self, room: Rect, align: Align, text: &str) {
        self.fit_text(room, align, &[text], self.font - 1.0, Color::Muted);
    }

    /// Writes text that wraps. If it is too long, it gets the smallest font size, and then an ellipsis.
    pub fn paragraph(&mut self, room: Rect, align: Align, text: &str, mut size: f64, color: Color) {
        let (mut lines, mut rest) = self.wrap(text, size, room);
        if !rest.is_empty() {
            size = SMALL_TEXT;
            (lines, rest) = self.wrap(text, size, room);
        }
        if let Some(last) = lines.last_mut().filter(|_| !rest.is_empty()) {
            *last = self.shortened(&format!("{last}…"), size, false, room.width);
        }
        for (index, line) in lines.iter().enumerate() {
            self.label("text", align.label(room, size, index, lines.len()).plain(line, color));
        }
    }

    /// The lines that fit into `room`, and the text that is left over.
    fn wrap<'a>(&self, text: &'a str, size: f64, room: Rect) -> (Vec<String>, &'a str) {
        let (mut lines, mut rest) = (Vec::new(), text.trim());
        while !rest.is_empty() && size * (1.0 + LEADING * lines.len() as f64) <= room.height {
            let (line, after) = rest.split_at(self.line_break(rest, size, room.width));
            lines.push(line.trim_end().to_owned());
            rest = after.trim_start();
        }
        (lines, rest)
    }

    /// Where the first line ends. Text without spaces, such as Chinese, breaks between any two characters.
    fn line_break(&self, text: &str, size: f64, width: f64) -> usize {
        let line = text.lines().next().unwrap_or_default();
        let fits = |end: usize| self.text_width(&line[..end], size, false) <= width;
        if fits(line.len()) {
            return line.len();
        }
        let mut breaks: Vec<(usize, char)> = line.char_indices().collect();
        breaks.truncate(breaks.partition_point(|(end, _)| fits(*end)));
        breaks.iter().rfind(|(_, next)| *next == ' ').or(breaks.last()).map_or(0, |(end, _)| *end)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The lines of a paragraph, in a font whose characters are square.
    fn lines(text: &str, width: f64, height: f64) -> Vec<String> {
        let mut canvas = Canvas::new(Rect::new(0.0, 0.0, width, height), 1.0);
        canvas.measure = Box::new(|text, size, _| text.chars().count() as f64 * size);
        canvas.paragraph(canvas.bounds, Align::Center, text, 20.0, Color::Ink);
        canvas.finish().iter().filter_map(|shape| Some(shape.label()?.0)).collect()
    }

    #[test]
    fn a_paragraph_wraps_then_shrinks_and_then_is_cut_off() {
        assert_eq!(lines("one two three", 100.0, 80.0), ["one", "two", "three"]);
        assert_eq!(lines("one two three", 100.0, 30.0), ["one two", "three"]);
        assert_eq!(lines("one two three", 100.0, 15.0), ["one two…"]);
        assert_eq!(lines("会发生什么\n猜", 60.0, 80.0), ["会发生", "什么", "猜"]);
        assert!(lines("one", 5.0, 80.0).is_empty());
    }
}
