//! Figures that each test one published finding, on the same runs as the app's scenes.
//!
//! They need the comparison engine, the terminal or the incidents, so only the full WebAssembly module calls [`open`].

mod chain;
mod guesses;
mod levers;
mod operations;

use switchyard_drawing::{Canvas, Color, Geometry, Rect, Shape};

use crate::description::{Attributes, FigureError, fields, text};
use crate::frame::{Action, Effect, Target};
use crate::interactive::Interactive;

/// The font size of labels.
const TEXT: f64 = 14.0;
/// The attributes that describe a run, which these figures already have.
const DESCRIBING: [&str; 14] = [
    "plot", "nodes", "gpus", "replicas", "jobs", "events", "controls", "from", "until", "t", "seed",
    "policy", "state", "lab",
];

/// The figure that these attributes describe, or `None` if it is of another kind.
///
/// # Errors
/// Names the attribute that is invalid.
pub fn open(attributes: &Attributes) -> Result<Option<Box<dyn Interactive>>, FigureError> {
    let kind = text(attributes, "figure");
    let (figure, allowed): (Box<dyn Interactive>, _) = match kind {
        "levers" => (Box::new(levers::Levers::new(attributes)?), Some("controls")),
        "operations" => (Box::new(operations::Operations::new(attributes)?), Some("t")),
        "guesses" => (Box::new(guesses::Guesses::new(attributes)?), None),
        _ => return Ok(None),
    };
    match DESCRIBING.into_iter().find(|name| Some(*name) != allowed && !text(attributes, name).is_empty()) {
        Some(name) => Err(FigureError::new(name, &format!("figure=\"{kind}\" doesn't use this attribute"))),
        None => Ok(Some(figure)),
    }
}

/// The value of each of these keys in an attribute, which must have no others.
fn values<const N: usize>(
    attributes: &Attributes,
    name: &str,
    keys: [&str; N],
) -> Result<[Option<String>; N], FigureError> {
    let mut values = [const { None }; N];
    for field in fields::lines(name, text(attributes, name))?.concat() {
        let refuse = |problem: &str| FigureError::new(&format!("{name}, {:.40}", field.key), &problem);
        let Some(index) = keys.iter().position(|key| *key == field.key) else {
            return Err(refuse(&format!("unknown key; use {}", keys.join(" or "))));
        };
        if values[index].replace(field.value).is_some() {
            return Err(refuse("this key is repeated"));
        }
    }
    Ok(values)
}

/// One of several things in a drawing that the reader can select.
fn choice(rect: Rect, name: &str, value: &str, index: usize, is_selected: bool) -> Target {
    let state = format!("{value}{}", if is_selected { " Selected." } else { "" });
    Target { rect, state, action: Action { label: name.to_owned(), effect: Effect::Select(index) } }
}

/// The shapes of a drawing, tagged by their colors so that an article's words can highlight them.
fn tagged(canvas: Canvas) -> Vec<Shape> {
    let mut shapes = canvas.finish();
    for shape in &mut shapes {
        let color = match &shape.geometry {
            Geometry::Text { spans, .. } => spans.first().map(|span| span.color),
            _ => shape.fill.map(|fill| fill.0).or(shape.stroke.map(|stroke| stroke.0)),
        };
        if let Some(color @ (Color::Good | Color::Warning | Color::Failed | Color::Running)) = color {
            shape.tag(color.name());
        }
    }
    shapes
}

/// Divides `rect` into `count` equal cells.
fn grid(rect: Rect, columns: usize, count: usize) -> impl Iterator<Item = Rect> {
    let (width, height) = (rect.width / columns as f64, rect.height / count.div_ceil(columns) as f64);
    (0..count).map(move |index| {
        let (left, top) = (width * (index % columns) as f64, height * (index / columns) as f64);
        Rect::new(rect.left + left, rect.top + top, width, height)
    })
}
