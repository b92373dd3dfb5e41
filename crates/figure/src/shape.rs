//! What a drawing is made of, and the SVG element for each piece.

use std::fmt::Write as _;

use crate::geometry::{Point, Rect};

/// A color by its role. The host page or the theme chooses the value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "docs/reference/figures.md lists the roles")]
#[non_exhaustive]
pub enum Color {
    Ink,
    Muted,
    Surface,
    Yours,
    Running,
    Reserved,
    Backfilled,
    Failed,
    Baseline,
    Now,
    Leader,
}

impl Color {
    /// Every color, with its default values on a light and a dark page.
    pub const ALL: [(Color, &str, &str); 11] = [
        (Color::Ink, "#1a2230", "#e9eef6"),
        (Color::Muted, "#565f6e", "#a2afc4"),
        (Color::Surface, "#ffffff", "#121a28"),
        (Color::Yours, "#c2226f", "#f078b8"),
        (Color::Running, "#3567c2", "#4fa3f0"),
        (Color::Reserved, "#7a3fc4", "#b39bf5"),
        (Color::Backfilled, "#17785f", "#3db89a"),
        (Color::Failed, "#be2f1a", "#ff7a66"),
        (Color::Baseline, "#1f5fbf", "#8ec3ff"),
        (Color::Now, "#e0a310", "#f4c550"),
        (Color::Leader, "#8a5f00", "#f4c550"),
    ];

    /// Its name in CSS classes and variables.
    pub const fn name(self) -> &'static str {
        match self {
            Color::Ink => "ink",
            Color::Muted => "muted",
            Color::Surface => "surface",
            Color::Yours => "yours",
            Color::Running => "running",
            Color::Reserved => "reserved",
            Color::Backfilled => "backfilled",
            Color::Failed => "failed",
            Color::Baseline => "baseline",
            Color::Now => "now",
            Color::Leader => "leader",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Anchor {
    Start,
    Middle,
    End,
}

/// A run of text in one style.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Span {
    pub(crate) text: String,
    pub(crate) color: Color,
    pub(crate) is_bold: bool,
}

impl Span {
    pub(crate) fn class(&self) -> String {
        format!("fill-{}{}", self.color.name(), if self.is_bold { " bold" } else { "" })
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Geometry {
    Rect(Rect, f64),
    /// A rectangle that glides when its position changes.
    Tile(Rect, f64),
    Circle(Point, f64),
    /// Each list of points is one polyline.
    Lines(Vec<Vec<Point>>),
    /// A quadratic Bézier curve.
    Curve([Point; 3]),
    /// `at` is at the middle of the text's height.
    Text {
        at: Point,
        anchor: Anchor,
        size: f64,
        spans: Vec<Span>,
        bounds: Rect,
    },
}

/// One element of a drawing.
#[derive(Clone, Debug, PartialEq)]
pub struct Shape {
    /// Identifies the shape from one frame to the next.
    pub key: String,
    pub(crate) geometry: Geometry,
    fill: Option<(Color, f64)>,
    stroke: Option<(Color, f64, f64)>,
    dashes: &'static str,
    /// The words that highlight it, separated by spaces.
    tags: String,
}

impl Shape {
    pub(crate) const fn new(key: String, geometry: Geometry) -> Shape {
        Shape { key, geometry, fill: None, stroke: None, dashes: "", tags: String::new() }
    }

    pub(crate) const fn fill(&mut self, color: Color, opacity: f64) -> &mut Shape {
        self.fill = Some((color, opacity));
        self
    }

    pub(crate) const fn stroke(&mut self, color: Color, width: f64, opacity: f64) -> &mut Shape {
        self.stroke = Some((color, width, opacity));
        self
    }

    pub(crate) const fn dashed(&mut self) -> &mut Shape {
        self.dashes = "4 4";
        self
    }

    pub(crate) const fn dotted(&mut self) -> &mut Shape {
        self.dashes = "1 4";
        self
    }

    pub(crate) fn tag(&mut self, tags: &str) -> &mut Shape {
        tags.clone_into(&mut self.tags);
        self
    }

    /// The text and its estimated bounds, if the shape is a label.
    pub fn label(&self) -> Option<(String, Rect)> {
        let Geometry::Text { spans, bounds, .. } = &self.geometry else { return None };
        Some((spans.iter().map(|span| span.text.as_str()).collect(), *bounds))
    }

    /// Whether a word with this `data-highlight` value highlights it.
    pub fn has_tag(&self, tag: &str) -> bool {
        self.tags.split(' ').any(|own| own == tag)
    }

    pub(crate) fn spans(&self) -> &[Span] {
        if let Geometry::Text { spans, .. } = &self.geometry { spans } else { &[] }
    }

    /// The name and attributes of its SVG element. No text from a scenario gets into them.
    pub(crate) fn element(&self) -> (&'static str, Vec<(&'static str, String)>) {
        let numbers = |pairs: &[(&'static str, f64)]| -> Vec<_> {
            pairs.iter().map(|(name, value)| (*name, number(*value))).collect()
        };
        let size =
            |rect: &Rect, radius| numbers(&[("width", rect.width), ("height", rect.height), ("rx", radius)]);
        let (name, mut attributes) = match &self.geometry {
            Geometry::Rect(rect, radius) => {
                ("rect", [numbers(&[("x", rect.left), ("y", rect.top)]), size(rect, *radius)].concat())
            }
            Geometry::Tile(rect, radius) => {
                let place = format!("translate({},{})", number(rect.left), number(rect.top));
                ("rect", [vec![("transform", place)], size(rect, *radius)].concat())
            }
            Geometry::Circle(at, radius) => {
                ("circle", numbers(&[("cx", at.x), ("cy", at.y), ("r", *radius)]))
            }
            Geometry::Lines(lines) => {
                ("path", vec![("d", lines.iter().map(|line| path(line, 'L')).collect())])
            }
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
        if let Some((color, opacity)) = self.fill {
            classes.push(format!("fill-{}", color.name()));
            attributes.extend((opacity < 1.0).then(|| ("fill-opacity", number(opacity))));
        }
        if let Some((color, width, opacity)) = self.stroke {
            classes.push(format!("stroke-{}", color.name()));
            attributes.push(("stroke-width", number(width)));
            attributes.extend((opacity < 1.0).then(|| ("stroke-opacity", number(opacity))));
        }
        let optional = [
            ("class", classes.join(" ")),
            ("stroke-dasharray", self.dashes.to_owned()),
            ("data-tags", self.tags.clone()),
        ];
        attributes.extend(optional.into_iter().filter(|(_, value)| !value.is_empty()));
        (name, attributes)
    }
}

/// Two decimals are finer than any screen.
pub(crate) fn number(value: f64) -> String {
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
