//! Collects the shapes of a drawing, and leaves out any label that would overlap another.

use crate::frame::Size;
use crate::geometry::{Point, Rect, point, text_width};
use crate::plot::{Plot, TICK_SIZE};
use crate::shape::{Anchor, Color, Geometry, Shape, Span};

/// How much wider bold text is.
const BOLD: f64 = 1.06;
/// Drawings narrower than this use their phone layout.
const NARROW: f64 = 550.0;

/// A line of text that has yet to find room.
#[derive(Clone, Debug)]
pub(crate) struct Label {
    at: Point,
    anchor: Anchor,
    size: f64,
    spans: Vec<Span>,
    within: Option<Rect>,
    has_halo: bool,
    tags: String,
}

impl Label {
    const fn new(x: f64, y: f64, anchor: Anchor) -> Label {
        Label {
            at: point(x, y),
            anchor,
            size: TICK_SIZE,
            spans: Vec::new(),
            within: None,
            has_halo: false,
            tags: String::new(),
        }
    }

    pub(crate) const fn start(x: f64, y: f64) -> Label {
        Label::new(x, y, Anchor::Start)
    }

    pub(crate) const fn middle(x: f64, y: f64) -> Label {
        Label::new(x, y, Anchor::Middle)
    }

    pub(crate) const fn end(x: f64, y: f64) -> Label {
        Label::new(x, y, Anchor::End)
    }

    pub(crate) const fn size(mut self, size: f64) -> Label {
        self.size = size;
        self
    }

    pub(crate) fn plain(mut self, text: &str, color: Color) -> Label {
        self.spans.push(Span { text: text.to_owned(), color, is_bold: false });
        self
    }

    pub(crate) fn bold(mut self, text: &str, color: Color) -> Label {
        self.spans.push(Span { text: text.to_owned(), color, is_bold: true });
        self
    }

    pub(crate) const fn within(mut self, rect: Rect) -> Label {
        self.within = Some(rect);
        self
    }

    /// Outlines the text in the background color, so that lines behind it don't cross it.
    pub(crate) const fn halo(mut self) -> Label {
        self.has_halo = true;
        self
    }

    pub(crate) fn tag(mut self, tags: &str) -> Label {
        tags.clone_into(&mut self.tags);
        self
    }
}

#[derive(Debug)]
pub(crate) struct Canvas {
    pub(crate) bounds: Rect,
    pub(crate) stretch: f64,
    shapes: Vec<Shape>,
    /// Labels go on top of everything else.
    labels: Vec<Shape>,
    taken: Vec<Rect>,
}

impl Canvas {
    pub(crate) const fn new(size: Size) -> Canvas {
        let bounds = Rect::new(0.0, 0.0, size.width, size.height);
        Canvas { bounds, stretch: size.stretch, shapes: Vec::new(), labels: Vec::new(), taken: Vec::new() }
    }

    pub(crate) const fn is_narrow(&self) -> bool {
        self.bounds.width < NARROW
    }

    /// The font size of labels other than ticks.
    pub(crate) const fn font(&self) -> f64 {
        if self.is_narrow() { 12.0 } else { 13.0 }
    }

    pub(crate) fn finish(mut self) -> Vec<Shape> {
        self.shapes.append(&mut self.labels);
        self.shapes
    }

    pub(crate) fn add(&mut self, key: &str, geometry: Geometry) -> &mut Shape {
        let index = self.shapes.len();
        self.shapes.push(Shape::new(key.to_owned(), geometry));
        &mut self.shapes[index]
    }

    pub(crate) fn rect(&mut self, key: &str, rect: Rect, radius: f64) -> &mut Shape {
        self.add(key, Geometry::Rect(rect, radius.min(rect.height / 2.0)))
    }

    pub(crate) fn circle(&mut self, key: &str, at: Point, radius: f64) -> &mut Shape {
        self.add(key, Geometry::Circle(at, radius))
    }

    pub(crate) fn line(&mut self, key: &str, points: &[Point]) -> &mut Shape {
        self.add(key, Geometry::Lines(vec![points.to_vec()]))
    }

    /// An X that marks a failure.
    pub(crate) fn cross(&mut self, key: &str, at: Point, arm: f64) -> &mut Shape {
        let stroke =
            |slope: f64| vec![point(at.x - arm, at.y - slope * arm), point(at.x + arm, at.y + slope * arm)];
        let width = (arm / 3.5).max(2.0);
        self.add(key, Geometry::Lines(vec![stroke(1.0), stroke(-1.0)]))
            .stroke(Color::Failed, width, 1.0)
            .tag("failed")
    }

    /// Diagonal lines that fill `rect`.
    pub(crate) fn hatch(&mut self, key: &str, rect: Rect, pitch: f64) -> &mut Shape {
        let stroke = |index: u32| {
            let reach = f64::from(index) * pitch;
            let (down, across) = (reach.min(rect.height), reach.min(rect.width));
            vec![
                point(rect.left + reach - down, rect.top + down),
                point(rect.left + across, rect.top + reach - across),
            ]
        };
        let count = ((rect.width + rect.height) / pitch) as u32;
        self.add(key, Geometry::Lines((1..=count).map(stroke).collect()))
    }

    /// Keeps later labels out of `rect`.
    pub(crate) fn reserve(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    /// Adds the label if there is room for it, and returns its bounds. Earlier labels win.
    pub(crate) fn label(&mut self, key: &str, label: Label) -> Option<Rect> {
        let Label { at, anchor, size, spans, within, has_halo, tags } = label;
        let width = |span: &Span| text_width(&span.text, size) * if span.is_bold { BOLD } else { 1.0 };
        let width = spans.iter().map(width).sum::<f64>() * self.stretch;
        let left = match anchor {
            Anchor::Start => at.x,
            Anchor::Middle => at.x - width / 2.0,
            Anchor::End => at.x - width,
        };
        let bounds = Rect::new(left, at.y - size / 2.0 - 0.5, width, size + 1.0);
        // A label may hang a little into the figure's padding.
        let fits = self.bounds.inset(-8.0, -4.0).contains(&bounds)
            && within.is_none_or(|rect| rect.contains(&bounds));
        let padded = bounds.inset(-3.0, 0.0);
        if !fits || self.taken.iter().any(|other| other.overlaps(&padded)) {
            return None;
        }
        self.taken.push(bounds);
        let mut shape =
            Shape::new(format!("{key}.label"), Geometry::Text { at, anchor, size, spans, bounds });
        shape.tag(&tags);
        if has_halo {
            shape.stroke(Color::Surface, 4.0, 0.85);
        }
        self.labels.push(shape);
        Some(bounds)
    }

    /// Adds the first of these labels that has room.
    pub(crate) fn first_label(&mut self, key: &str, choices: Vec<Label>) -> Option<Rect> {
        choices.into_iter().find_map(|label| self.label(key, label))
    }

    /// The tick labels of both axes, and a grid line for each tick of the y axis.
    pub(crate) fn axes(&mut self, plot: &Plot) {
        let area = plot.area;
        for (index, tick) in plot.y_ticks.iter().enumerate() {
            let (key, opacity) = (format!("y{index}"), if index == 0 { 0.35 } else { 0.08 });
            self.line(&key, &[point(area.left, tick.at), point(area.right(), tick.at)]).stroke(
                Color::Ink,
                1.0,
                opacity,
            );
            self.label(&key, Label::end(area.left - 8.0, tick.at).plain(&tick.label, Color::Muted));
        }
        for (index, tick) in plot.x_ticks.iter().enumerate() {
            let (key, bottom) = (format!("x{index}"), area.bottom());
            self.line(&key, &[point(tick.at, bottom + 1.0), point(tick.at, bottom + 4.0)]).stroke(
                Color::Ink,
                1.0,
                0.35,
            );
            self.label(&key, Label::middle(tick.at, bottom + 14.0).plain(&tick.label, Color::Muted));
        }
    }

    /// The label above the line that marks the present.
    pub(crate) fn now_label(&mut self, x: f64, area: Rect) {
        let x = x.min(self.bounds.right() - 10.0);
        self.label("now", Label::middle(x, area.top - 15.0).bold("now", Color::Leader));
    }

    pub(crate) fn now_line(&mut self, x: f64, area: Rect) {
        self.line("now", &[point(x, area.top - 5.0), point(x, area.bottom() + 3.0)]).stroke(
            Color::Now,
            2.0,
            1.0,
        );
    }
}
