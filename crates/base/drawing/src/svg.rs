//! Paints a drawing as SVG. Colors are CSS classes, such as `fill-running`. No font is needed, so it also works in a web worker.

use std::fmt::Write as _;

use crate::shape::{Anchor, Geometry, Span, outline};
use crate::{Canvas, Color, Dash, Point, Rect, Shape};

/// The reader's sans-serif font is unknown, so labels get a little more room than Helvetica needs.
pub const STRETCH: f64 = 1.05;

/// The colors of a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// For a light page.
    Light,
    /// For a dark page.
    Dark,
    /// Follows the reader's color scheme, and is light where that is unknown.
    Auto,
}

/// An empty canvas for a document of this size.
pub fn canvas(width: f64, height: f64) -> Canvas {
    Canvas::new(Rect::new(0.0, 0.0, width, height), STRETCH)
}

/// The canvas as a self-contained document with an opaque background.
pub fn picture(title: &str, canvas: Canvas, theme: Theme) -> String {
    let background = "<rect width=\"100%\" height=\"100%\" class=\"fill-surface\"/>\n".to_owned();
    document(title, "", canvas.bounds, theme, &(background + &markup(&canvas.finish())))
}

const DOCUMENT_ATTRIBUTES: &str = "role=\"img\" fill=\"none\" stroke-linecap=\"round\" stroke-linejoin=\"round\" \
    font-family=\"Helvetica, Arial, sans-serif\"";

/// Whether a file that starts with `head` came from [`document`].
pub fn is_document(head: &str) -> bool {
    head.lines().next().is_some_and(|tag| tag.starts_with("<svg ") && tag.contains(DOCUMENT_ATTRIBUTES))
}

/// A self-contained document around `body`, which comes from [`markup`]. The title and description are for screen readers.
pub fn document(title: &str, description: &str, bounds: Rect, theme: Theme, body: &str) -> String {
    let Rect { width, height, .. } = bounds;
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         {DOCUMENT_ATTRIBUTES}>\n<title>{}</title>\n<desc>{}</desc>\n<style>{}</style>\n{body}</svg>\n",
        escaped(title),
        escaped(description),
        style_sheet(theme, body),
    )
}

/// The canvas as an element for someone else's page, such as a notebook. It has no background, IDs or style sheet. Its text takes
/// the page's color, and its other colors work on both light and dark pages.
pub fn inline(title: &str, canvas: Canvas) -> String {
    let paint = |property: &str, color: Color| match color {
        Color::Ink | Color::Muted => format!(" {property}=\"currentColor\""),
        // The page's background is unknown, so text can't have a halo.
        Color::Surface if property == "stroke" => String::new(),
        Color::Surface => format!(" {property}=\"#fff\""),
        _ => format!(" {property}=\"{}\"", color.midtone()),
    };
    let span = |span: &Span| {
        let opacity = if span.color == Color::Muted { " opacity=\".75\"" } else { "" };
        let weight = if span.is_bold { " font-weight=\"600\"" } else { "" };
        format!("<tspan{}{opacity}{weight}>{}</tspan>", paint("fill", span.color), escaped(&span.text))
    };
    let line = |shape: &Shape| {
        let (name, attributes) = element(shape);
        let attributes = attributes.iter().filter(|(name, _)| !["class", "data-tags"].contains(name));
        let mut attributes: String = attributes.map(|(name, value)| format!(" {name}=\"{value}\"")).collect();
        attributes.extend(shape.fill.map(|(color, _)| paint("fill", color)));
        attributes.extend(shape.stroke.map(|(color, ..)| paint("stroke", color)));
        match &shape.geometry {
            Geometry::Text { spans, .. } => {
                format!("<{name}{attributes}>{}</{name}>", spans.iter().map(span).collect::<String>())
            }
            _ => format!("<{name}{attributes}/>"),
        }
    };
    let Rect { width, height, .. } = canvas.bounds;
    format!(
        "<svg viewBox=\"0 0 {width} {height}\" role=\"img\" aria-label=\"{}\" fill=\"none\" stroke-linecap=\"round\" \
         stroke-linejoin=\"round\" font-family=\"Helvetica, Arial, sans-serif\" \
         style=\"display:block;width:100%;max-width:{width}px;height:auto;margin:0\">{}</svg>",
        escaped(title).replace('"', "&quot;"),
        canvas.finish().iter().map(line).collect::<String>()
    )
}

/// The shapes as SVG elements, one on each line.
pub fn markup(shapes: &[Shape]) -> String {
    let line = |shape: &Shape| {
        let (name, attributes) = element(shape);
        let attributes = attributes.iter().filter(|(name, _)| *name != "data-tags");
        let attributes: String = attributes.map(|(name, value)| format!(" {name}=\"{value}\"")).collect();
        let spans = spans(shape).into_iter().filter(|(_, text)| !text.is_empty());
        let spans: String = spans
            .map(|(class, text)| format!("<tspan class=\"{class}\">{}</tspan>", escaped(text)))
            .collect();
        if spans.is_empty() {
            format!("<{name}{attributes}/>\n")
        } else {
            format!("<{name}{attributes}>{spans}</{name}>\n")
        }
    };
    shapes.iter().map(line).collect()
}

/// The class and the unescaped text of each part of a label.
pub fn spans(shape: &Shape) -> Vec<(String, &str)> {
    let Geometry::Text { spans, .. } = &shape.geometry else { return Vec::new() };
    let class =
        |span: &Span| format!("fill-{}{}", span.color.name(), if span.is_bold { " bold" } else { "" });
    spans.iter().map(|span| (class(span), span.text.as_str())).collect()
}

/// The name and attributes of a shape's SVG element. No text from a scenario gets into them.
pub fn element(shape: &Shape) -> (&'static str, Vec<(&'static str, String)>) {
    let numbers = |pairs: &[(&'static str, f64)]| -> Vec<_> {
        pairs.iter().map(|(name, value)| (*name, number(*value))).collect()
    };
    let size =
        |rect: &Rect, radius| numbers(&[("width", rect.width), ("height", rect.height), ("rx", radius)]);
    let (name, mut attributes) = match &shape.geometry {
        Geometry::Rect(rect, radius) => {
            ("rect", [numbers(&[("x", rect.left), ("y", rect.top)]), size(rect, *radius)].concat())
        }
        Geometry::Tile(rect, radius) => {
            let place = format!("translate({},{})", number(rect.left), number(rect.top));
            ("rect", [vec![("transform", place)], size(rect, *radius)].concat())
        }
        Geometry::Circle(at, radius) => ("circle", numbers(&[("cx", at.x), ("cy", at.y), ("r", *radius)])),
        Geometry::Lines(lines) => ("path", vec![("d", lines.iter().map(|line| path(line, 'L')).collect())]),
        Geometry::Band(pairs) => ("path", vec![("d", path(&outline(pairs), 'L'))]),
        Geometry::Curve(points) => ("path", vec![("d", path(points, 'Q'))]),
        Geometry::Text { at, anchor, size, .. } => {
            let mut attributes = numbers(&[("x", at.x), ("y", at.y + 0.35 * size), ("font-size", *size)]);
            match anchor {
                Anchor::Start => {}
                Anchor::Middle => attributes.push(("text-anchor", "middle".to_owned())),
                Anchor::End => attributes.push(("text-anchor", "end".to_owned())),
            }
            ("text", attributes)
        }
    };
    let mut classes = Vec::new();
    if let Some((color, opacity)) = shape.fill {
        classes.push(format!("fill-{}", color.name()));
        attributes.extend((opacity < 1.0).then(|| ("fill-opacity", number(opacity))));
    }
    if let Some((color, width, opacity)) = shape.stroke {
        classes.push(format!("stroke-{}", color.name()));
        attributes.push(("stroke-width", number(width)));
        attributes.extend((opacity < 1.0).then(|| ("stroke-opacity", number(opacity))));
    }
    let dashes = match shape.dash {
        Dash::Solid => "",
        Dash::Dashed => "4 4",
        Dash::Dotted => "1 4",
    };
    let optional = [
        ("class", classes.join(" ")),
        ("stroke-dasharray", dashes.to_owned()),
        ("data-tags", shape.tags.clone()),
    ];
    attributes.extend(optional.into_iter().filter(|(_, value)| !value.is_empty()));
    (name, attributes)
}

/// The rules for the classes that `body` uses.
fn style_sheet(theme: Theme, body: &str) -> String {
    let colors = Color::IN_FIGURES.into_iter().chain((0..Color::SERIES).map(Color::Series));
    let colors = colors.chain((1..=Color::TERMS).map(Color::Term)).chain([Color::OnTerm]);
    let colors = colors.chain((0..crate::palette::ACCOUNTS.len() as u8).map(Color::Account));
    let colors = colors.chain([Color::Backdrop, Color::Divider, Color::Border, Color::Faint]);
    let classes = colors.flat_map(|color| [("fill", color), ("stroke", color)]);
    let used: Vec<_> =
        classes.filter(|(property, color)| body.contains(&format!("{property}-{}", color.name()))).collect();
    let rules = |is_dark: bool| -> String {
        let rule = |(property, color): &(&str, Color)| {
            format!(".{property}-{}{{{property}:{}}}", color.name(), color.hex(is_dark))
        };
        used.iter().map(rule).collect()
    };
    let colors = match theme {
        Theme::Light => rules(false),
        Theme::Dark => rules(true),
        Theme::Auto => format!("{}@media(prefers-color-scheme:dark){{{}}}", rules(false), rules(true)),
    };
    format!(".bold{{font-weight:600}}text{{paint-order:stroke}}{colors}")
}

/// Formats a coordinate with up to two decimals, which is finer than any screen.
fn number(value: f64) -> String {
    (libm::round(value * 100.0) / 100.0 + 0.0).to_string()
}

fn path(points: &[Point], command: char) -> String {
    let mut data = String::new();
    for (index, at) in points.iter().enumerate() {
        let lead = ['M', command].get(index).copied().unwrap_or(' ');
        // Writing to a string doesn't fail.
        let _ = write!(data, "{lead}{},{}", number(at.x), number(at.y));
    }
    data
}

/// Escapes text for XML. Names come from files, so they may contain markup, or characters that XML forbids.
fn escaped(text: &str) -> String {
    let is_forbidden = |letter: char| letter.is_control() || matches!(letter, '\u{fffe}' | '\u{ffff}');
    html_escape::encode_text(text).replace(is_forbidden, " ")
}
