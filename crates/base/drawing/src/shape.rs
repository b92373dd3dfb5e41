//! The shapes that a drawing is made of.

use crate::{Color, Point, Rect};

/// The pattern of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Dash {
    Solid,
    Dashed,
    Dotted,
}

/// Which part of a text is at its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Anchor {
    Start,
    Middle,
    End,
}

/// A run of text in one style.
#[derive(Clone, Debug, PartialEq)]
#[allow(missing_docs, reason = "the names say it")]
pub struct Span {
    pub text: String,
    pub color: Color,
    pub is_bold: bool,
}

/// The form of a shape. A number next to a rectangle or a point is a radius.
#[derive(Clone, Debug, PartialEq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum Geometry {
    Rect(Rect, f64),
    /// A rectangle that glides when its position changes.
    Tile(Rect, f64),
    Circle(Point, f64),
    /// Each list of points is one polyline.
    Lines(Vec<Vec<Point>>),
    /// The area between two lines, as pairs of an upper and a lower point from left to right.
    Band(Vec<[Point; 2]>),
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
    /// Identifies the shape from one frame to the next. It only has to be unique in a live figure.
    pub key: String,
    /// Its form and position.
    pub geometry: Geometry,
    /// The color and opacity of its inside.
    pub fill: Option<(Color, f64)>,
    /// The color, width and opacity of its outline.
    pub stroke: Option<(Color, f64, f64)>,
    /// The pattern of its outline.
    pub dash: Dash,
    pub(crate) tags: String,
}

impl Shape {
    pub(crate) const fn new(key: String, geometry: Geometry) -> Shape {
        Shape { key, geometry, fill: None, stroke: None, dash: Dash::Solid, tags: String::new() }
    }

    /// Fills the shape. A filled line must be convex; use an [`Area`](crate::Area) otherwise.
    pub const fn fill(&mut self, color: Color, opacity: f64) -> &mut Shape {
        self.fill = Some((color, opacity));
        self
    }

    /// Outlines the shape.
    pub const fn stroke(&mut self, color: Color, width: f64, opacity: f64) -> &mut Shape {
        self.stroke = Some((color, width, opacity));
        self
    }

    /// Sets the pattern of the outline.
    pub const fn dash(&mut self, dash: Dash) -> &mut Shape {
        self.dash = dash;
        self
    }

    /// Sets the words that highlight the shape in an article, separated by spaces.
    pub fn tag(&mut self, tags: &str) -> &mut Shape {
        tags.clone_into(&mut self.tags);
        self
    }

    /// The text and its bounds, if the shape is a label.
    pub fn label(&self) -> Option<(String, Rect)> {
        let Geometry::Text { spans, bounds, .. } = &self.geometry else { return None };
        Some((spans.iter().map(|span| span.text.as_str()).collect(), *bounds))
    }
}

/// The closed outline of a [`Geometry::Band`].
pub fn outline(pairs: &[[Point; 2]]) -> Vec<Point> {
    let upper = pairs.iter().map(|[upper, _]| *upper);
    upper.clone().chain(pairs.iter().rev().map(|[_, lower]| *lower)).chain(upper.take(1)).collect()
}
