//! Collects the shapes of a drawing, and leaves out any label that would overlap another.

use crate::shape::{Anchor, Geometry, Span};
use crate::{Color, Point, Rect, Shape, point, text_width};

/// The default font size of tick labels. No text is smaller.
pub(crate) const SMALL_TEXT: f64 = 12.0;
/// How much wider bold text is.
const BOLD: f64 = 1.06;
/// Drawings narrower than this use their phone layout.
const NARROW: f64 = 550.0;

/// A line of text that has yet to find room.
#[derive(Clone, Debug)]
pub struct Label {
    at: Point,
    anchor: Anchor,
    size: f64,
    spans: Vec<Span>,
    within: Option<Rect>,
    has_halo: bool,
    is_nudged: bool,
    may_shrink: bool,
    tags: String,
}

impl Label {
    const fn new(x: f64, y: f64, anchor: Anchor) -> Label {
        Label {
            at: point(x, y),
            anchor,
            size: SMALL_TEXT,
            spans: Vec::new(),
            within: None,
            has_halo: false,
            is_nudged: false,
            may_shrink: false,
            tags: String::new(),
        }
    }

    /// An empty label that starts at `x`. `y` is the middle of its height.
    pub const fn start(x: f64, y: f64) -> Label {
        Label::new(x, y, Anchor::Start)
    }

    /// An empty label that is centered on `x`.
    pub const fn middle(x: f64, y: f64) -> Label {
        Label::new(x, y, Anchor::Middle)
    }

    /// An empty label that ends at `x`.
    pub const fn end(x: f64, y: f64) -> Label {
        Label::new(x, y, Anchor::End)
    }

    /// Sets the font size.
    pub const fn size(mut self, size: f64) -> Label {
        self.size = size;
        self
    }

    /// Appends text.
    pub fn plain(mut self, text: &str, color: Color) -> Label {
        self.spans.push(Span { text: text.to_owned(), color, is_bold: false });
        self
    }

    /// Appends bold text.
    pub fn bold(mut self, text: &str, color: Color) -> Label {
        self.spans.push(Span { text: text.to_owned(), color, is_bold: true });
        self
    }

    /// Leaves the label out unless it is inside `rect`.
    pub const fn within(mut self, rect: Rect) -> Label {
        self.within = Some(rect);
        self
    }

    /// Moves the label sideways if it would stick out of the canvas.
    pub const fn nudged(mut self) -> Label {
        self.is_nudged = true;
        self
    }

    /// Falls back to the smallest font size if the label has no room.
    pub const fn shrinking(mut self) -> Label {
        self.may_shrink = true;
        self
    }

    /// Outlines the text in the background color, so that lines behind it don't cross it.
    pub const fn halo(mut self) -> Label {
        self.has_halo = true;
        self
    }

    /// See [`Shape::tag`].
    pub fn tag(mut self, tags: &str) -> Label {
        tags.clone_into(&mut self.tags);
        self
    }
}

/// Returns the width of a text, given its font size and whether it is bold.
type Measure = Box<dyn Fn(&str, f64, bool) -> f64>;

/// A drawing in progress. Later shapes cover earlier ones, and labels cover all shapes.
pub struct Canvas {
    /// The room for the drawing.
    pub bounds: Rect,
    /// How far labels may stick out to the left and right. They may stick out half as far at the top and bottom.
    pub overhang: f64,
    /// The font size of labels other than ticks.
    pub font: f64,
    /// The font size of tick labels.
    pub tick_font: f64,
    /// Measures labels. A painter that has the real fonts replaces the estimate.
    pub measure: Measure,
    shapes: Vec<Shape>,
    labels: Vec<Shape>,
    taken: Vec<Rect>,
}

impl Canvas {
    /// An empty canvas that estimates the width of text. `stretch` is how much wider the font is than Helvetica.
    pub fn new(bounds: Rect, stretch: f64) -> Canvas {
        Canvas {
            bounds,
            overhang: 0.0,
            font: if bounds.width < NARROW { SMALL_TEXT } else { 13.0 },
            tick_font: SMALL_TEXT,
            measure: Box::new(move |text, size, is_bold| {
                text_width(text, size) * stretch * if is_bold { BOLD } else { 1.0 }
            }),
            shapes: Vec::new(),
            labels: Vec::new(),
            taken: Vec::new(),
        }
    }

    /// Whether drawings should use their phone layout.
    pub const fn is_narrow(&self) -> bool {
        self.bounds.width < NARROW
    }

    /// The width of `text` at this font size.
    pub fn text_width(&self, text: &str, size: f64, is_bold: bool) -> f64 {
        (self.measure)(text, size, is_bold)
    }

    /// `text`, cut off with an ellipsis if it is wider than `width`.
    pub fn shortened(&self, text: &str, size: f64, is_bold: bool, width: f64) -> String {
        if self.text_width(text, size, is_bold) <= width {
            return text.to_owned();
        }
        let cut = |end: &usize| format!("{}…", &text[..*end]);
        let ends: Vec<usize> = text.char_indices().map(|(end, _)| end).collect();
        let fitting = ends.partition_point(|end| self.text_width(&cut(end), size, is_bold) <= width);
        ends[..fitting].last().map(cut).unwrap_or_default()
    }

    /// The shapes, from back to front.
    pub fn finish(mut self) -> Vec<Shape> {
        self.shapes.append(&mut self.labels);
        self.shapes
    }

    pub(crate) fn add(&mut self, key: &str, geometry: Geometry) -> &mut Shape {
        let index = self.shapes.len();
        self.shapes.push(Shape::new(key.to_owned(), geometry));
        &mut self.shapes[index]
    }

    /// A rectangle with rounded corners. Like every shape, it is invisible until it gets a fill or a stroke.
    pub fn rect(&mut self, key: &str, rect: Rect, radius: f64) -> &mut Shape {
        self.add(key, Geometry::Rect(rect, radius.min(rect.height / 2.0)))
    }

    /// A rectangle that glides to its new position in a live figure.
    pub fn tile(&mut self, key: &str, rect: Rect, radius: f64) -> &mut Shape {
        self.add(key, Geometry::Tile(rect, radius))
    }

    /// A circle around `at`.
    pub fn circle(&mut self, key: &str, at: Point, radius: f64) -> &mut Shape {
        self.add(key, Geometry::Circle(at, radius))
    }

    /// Straight lines through the points.
    pub fn line(&mut self, key: &str, points: &[Point]) -> &mut Shape {
        self.add(key, Geometry::Lines(vec![points.to_vec()]))
    }

    /// An X that marks a failure.
    pub fn cross(&mut self, key: &str, at: Point, arm: f64) -> &mut Shape {
        let stroke =
            |slope: f64| vec![point(at.x - arm, at.y - slope * arm), point(at.x + arm, at.y + slope * arm)];
        let width = (arm / 3.5).max(2.0);
        self.add(key, Geometry::Lines(vec![stroke(1.0), stroke(-1.0)]))
            .stroke(Color::Failed, width, 1.0)
            .tag("failed")
    }

    /// A small triangle that points up at `tip`.
    pub fn wedge(&mut self, key: &str, tip: Point) {
        self.line(key, &[tip, point(tip.x + 4.0, tip.y + 6.0), point(tip.x - 4.0, tip.y + 6.0)])
            .fill(Color::Ink, 1.0);
    }

    /// A straight arrow whose tip is at `to`.
    pub fn arrow(&mut self, key: &str, from: Point, to: Point, color: Color) {
        let length = libm::hypot(to.x - from.x, to.y - from.y).max(1.0);
        let (x, y) = ((to.x - from.x) / length, (to.y - from.y) / length);
        let behind = |back: f64, side: f64| point(to.x - back * x + side * y, to.y - back * y - side * x);
        self.line(key, &[from, behind(5.0, 0.0)]).stroke(color, 2.0, 1.0);
        self.line(&format!("{key}.head"), &[to, behind(8.0, -4.5), behind(8.0, 4.5)]).fill(color, 1.0);
    }

    /// An outlined box. `tint` is the opacity of its inside.
    pub fn card(&mut self, key: &str, rect: Rect, color: Color, tint: f64) {
        let radius = (rect.width.min(rect.height) / 5.0).min(7.0);
        self.rect(key, rect.inset(0.75, 0.75), radius).fill(color, tint).stroke(color, 1.5, 1.0);
    }

    /// Diagonal lines that fill `rect`.
    pub fn hatch(&mut self, key: &str, rect: Rect, pitch: f64) -> &mut Shape {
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
    pub fn reserve(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    /// Adds the label if there is room for it, and returns its bounds. Earlier labels win.
    pub fn label(&mut self, key: &str, label: Label) -> Option<Rect> {
        let smaller = (label.may_shrink && label.size > SMALL_TEXT).then_some(SMALL_TEXT);
        let (size, (at, bounds)) = [label.size]
            .into_iter()
            .chain(smaller)
            .find_map(|size| Some((size, self.place(&label, size)?)))?;
        let Label { anchor, spans, has_halo, tags, .. } = label;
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
    pub fn first_label(&mut self, key: &str, choices: Vec<Label>) -> Option<Rect> {
        choices.into_iter().find_map(|label| self.label(key, label))
    }

    /// Labels a point on the closest side that has room, at least `gap` away.
    pub fn label_near(&mut self, at: Point, gap: f64, text: &str, color: Color) -> Option<Rect> {
        let size = self.font + 1.0;
        let half = self.text_width(text, size, true) / 2.0;
        let sides = [(1, 0), (-1, 0), (0, -1), (0, 1), (1, -1), (1, 1), (-1, -1), (-1, 1)];
        [gap, gap + 12.0, gap + 24.0].into_iter().find_map(|away| {
            sides.into_iter().find_map(|(right, down)| {
                let (x, y) = (f64::from(right) * (away + half), f64::from(down) * (away + size / 2.0));
                self.label(
                    text,
                    Label::middle(at.x + x, at.y + y).size(size).bold(text, color).halo().nudged(),
                )
            })
        })
    }

    /// Whether `rect` has no label, and no part of it is reserved.
    pub(crate) fn is_free(&self, rect: &Rect) -> bool {
        !self.taken.iter().any(|other| other.overlaps(rect))
    }

    /// Writes a bold title from `at`, shortened so that it leaves the same margin on the right.
    pub fn title(&mut self, at: Point, size: f64, text: &str) {
        let text = self.shortened(text, size, true, self.bounds.width - 2.0 * (at.x - self.bounds.left));
        self.label("title", Label::start(at.x, at.y).size(size).bold(&text, Color::Ink));
    }

    /// The position and bounds of a label at this font size, unless it is empty or has no room.
    fn place(&self, label: &Label, size: f64) -> Option<(Point, Rect)> {
        let width: f64 = label.spans.iter().map(|span| self.text_width(&span.text, size, span.is_bold)).sum();
        let offset = match label.anchor {
            Anchor::Start => 0.0,
            Anchor::Middle => width / 2.0,
            Anchor::End => width,
        };
        let (limit, mut at) = (self.bounds.inset(-self.overhang, -self.overhang / 2.0), label.at);
        if label.is_nudged {
            at.x = at.x.min(limit.right() - width + offset).max(limit.left + offset);
        }
        let bounds = Rect::new(at.x - offset, at.y - size / 2.0 - 0.5, width, size + 1.0);
        let fits =
            width > 0.0 && limit.contains(&bounds) && label.within.is_none_or(|rect| rect.contains(&bounds));
        let padded = bounds.inset(-3.0, 0.0);
        (fits && self.is_free(&padded)).then_some((at, bounds))
    }
}
