//! A figure as a self-contained SVG file, for feeds, slides and readers without JavaScript.

use switchyard_model::SimTime;

use crate::canvas::{Canvas, Label};
use crate::figure::Figure;
use crate::frame::{Sentence, Size};
use crate::geometry::{Rect, point, text_width};
use crate::shape::{Color, Shape, number};

/// The reader's sans-serif font is unknown, so labels get a little more room than Helvetica needs.
const STRETCH: f64 = 1.05;
const BAR: f64 = 44.0;

/// The colors of a still picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// For a light page.
    Light,
    /// For a dark page.
    Dark,
    /// Follows the reader's color scheme, and is light where that is unknown.
    Auto,
}

/// The figure at the time `at` as an SVG document that is `width` pixels wide.
pub fn still(figure: &mut Figure, at: SimTime, width: u32, theme: Theme) -> String {
    let width = f64::from(width);
    let (padding, header, drawing) = if width < 600.0 { (14.0, 80.0, 268.0) } else { (24.0, 52.0, 254.0) };
    let (inner, height) = (width - 2.0 * padding, header + drawing + 10.0 + BAR);
    let frame = figure.frame(at, Size::new(inner, drawing, STRETCH));

    let mut card = Canvas::new(Size::new(width, height, STRETCH));
    let outline = Rect::new(0.0, 0.0, width, height).inset(0.5, 0.5);
    card.rect("card", outline, 12.0).fill(Color::Surface, 1.0).stroke(Color::Muted, 1.0, 0.3);
    card.line("bar", &[point(0.0, height - BAR), point(width, height - BAR)]).stroke(Color::Muted, 1.0, 0.2);
    write_sentence(&mut card, &frame.sentence, Rect::new(padding, 4.0, inner, header - 4.0));
    let mut bar =
        Label::start(padding, height - BAR / 2.0).size(card.font()).plain(&frame.clock, Color::Muted);
    let mut choices = vec![bar.clone()];
    for (index, control) in figure.controls().iter().enumerate() {
        let value = control.options.get(figure.chosen(index)).map_or("", String::as_str);
        bar = bar.plain(&format!(" · {}: ", control.label), Color::Muted).bold(value, Color::Ink);
        choices.insert(0, bar.clone());
    }
    card.first_label("bar", choices);

    let elements = |shapes: &[Shape]| shapes.iter().map(element).collect::<String>();
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         role=\"img\" fill=\"none\" stroke-linecap=\"round\" stroke-linejoin=\"round\" \
         font-family=\"Helvetica, Arial, sans-serif\">\n<title>{}</title>\n<desc>{}</desc>\n<style>{}</style>\n{}\
         <g transform=\"translate({},{})\">\n{}</g>\n</svg>\n",
        escaped(&frame.sentence.to_string()),
        escaped(&frame.alt),
        style_sheet(theme),
        elements(&card.finish()),
        number(padding),
        number(header),
        elements(&frame.shapes),
    )
}

/// Wraps the sentence, and centers it vertically in `area`.
fn write_sentence(canvas: &mut Canvas, sentence: &Sentence, area: Rect) {
    let size = canvas.font() + 2.0;
    let mut lines = vec![[String::new(), String::new()]];
    let mut used = 0.0;
    for (part, text) in [&sentence.headline, &sentence.detail].into_iter().enumerate() {
        for word in text.split_whitespace().map(|word| format!("{word} ")) {
            let width = text_width(&word, size) * STRETCH * if part == 0 { 1.06 } else { 1.0 };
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

fn style_sheet(theme: Theme) -> String {
    let rules = |is_dark: bool| -> String {
        let rule = |(color, light, dark): &(Color, &str, &str)| {
            let (name, value) = (color.name(), if is_dark { dark } else { light });
            format!(".fill-{name}{{fill:{value}}}.stroke-{name}{{stroke:{value}}}")
        };
        Color::ALL.iter().map(rule).collect()
    };
    let colors = match theme {
        Theme::Light => rules(false),
        Theme::Dark => rules(true),
        Theme::Auto => format!("{}@media(prefers-color-scheme:dark){{{}}}", rules(false), rules(true)),
    };
    format!(".bold{{font-weight:600}}text{{paint-order:stroke}}{colors}")
}

fn element(shape: &Shape) -> String {
    let (name, attributes) = shape.element();
    let attributes = attributes.iter().filter(|(name, _)| *name != "data-tags");
    let attributes: String = attributes.map(|(name, value)| format!(" {name}=\"{value}\"")).collect();
    let spans = shape.spans().iter().filter(|span| !span.text.is_empty());
    let spans: String = spans
        .map(|span| format!("<tspan class=\"{}\">{}</tspan>", span.class(), escaped(&span.text)))
        .collect();
    if spans.is_empty() {
        format!("<{name}{attributes}/>\n")
    } else {
        format!("<{name}{attributes}>{spans}</{name}>\n")
    }
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace(char::is_control, " ")
}
