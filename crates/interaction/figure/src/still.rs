//! A figure as a self-contained SVG file, for feeds, slides and readers without JavaScript.

use switchyard_drawing::svg::{self, STRETCH, Theme};
use switchyard_drawing::{Canvas, Color, Label, Rect, point};
use switchyard_model::SimTime;

use crate::frame::{Sentence, Size};
use crate::interactive::Interactive;

const BAR: f64 = 44.0;

/// The figure at the time `at` as an SVG document that is `width` pixels wide.
pub fn still(figure: &mut dyn Interactive, at: SimTime, width: u32, theme: Theme) -> String {
    let width = f64::from(width);
    let (padding, header, drawing) = if width < 600.0 { (14.0, 80.0, 268.0) } else { (24.0, 52.0, 254.0) };
    let drawing = drawing + if figure.is_tall() { 100.0 } else { 0.0 };
    let (inner, height) = (width - 2.0 * padding, header + drawing + 10.0 + BAR);
    let frame = figure.frame(at, Size::new(inner, drawing, STRETCH));

    let mut card = svg::canvas(width, height);
    let outline = Rect::new(0.0, 0.0, width, height).inset(0.5, 0.5);
    card.rect("card", outline, 12.0).fill(Color::Surface, 1.0).stroke(Color::Muted, 1.0, 0.3);
    card.line("bar", &[point(0.0, height - BAR), point(width, height - BAR)]).stroke(Color::Muted, 1.0, 0.2);
    write_sentence(&mut card, &frame.sentence, Rect::new(padding, 4.0, inner, header - 4.0));
    let mut bar = Label::start(padding, height - BAR / 2.0).size(card.font).plain(&frame.clock, Color::Muted);
    let mut choices = vec![bar.clone()];
    for (index, control) in figure.controls().iter().enumerate() {
        let value = control.options.get(figure.chosen(index)).map_or("", String::as_str);
        let separator = if index == 0 && frame.clock.is_empty() { "" } else { " · " };
        bar = bar.plain(&format!("{separator}{}: ", control.label), Color::Muted).bold(value, Color::Ink);
        choices.insert(0, bar.clone());
    }
    card.first_label("bar", choices);

    let (bounds, card, drawing) = (card.bounds, svg::markup(&card.finish()), svg::markup(&frame.shapes));
    let body = format!("{card}<g transform=\"translate({padding},{header})\">\n{drawing}</g>\n");
    svg::document(&frame.sentence.to_string(), &frame.alt, bounds, theme, &body)
}

/// Wraps the sentence, and centers it vertically in `area`.
fn write_sentence(canvas: &mut Canvas, sentence: &Sentence, area: Rect) {
    let size = canvas.font + 2.0;
    let mut lines = vec![[String::new(), String::new()]];
    let mut used = 0.0;
    for (part, text) in [&sentence.headline, &sentence.detail].into_iter().enumerate() {
        for word in text.split_whitespace().map(|word| format!("{word} ")) {
            let width = canvas.text_width(&word, size, part == 0);
            if used + width > area.width && used > 0.0 {
                lines.push(Default::default());
                used = 0.0;
            }
            used += width;
            if let Some(line) = lines.last_mut() {
                line[part].push_str(&word);
            }
        }
    }
    let pitch = size + 4.0;
    lines.truncate((area.height / pitch) as usize);
    let top = area.center().y - pitch * (lines.len() as f64 - 1.0) / 2.0;
    for (index, [headline, detail]) in lines.iter().enumerate() {
        let line = Label::start(area.left, top + pitch * index as f64).size(size);
        canvas.label("sentence", line.bold(headline, Color::Ink).plain(detail, Color::Muted));
    }
}
