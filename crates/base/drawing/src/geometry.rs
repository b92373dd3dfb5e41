//! Points, rectangles and the size of text, in CSS pixels from the top left corner.

/// A position.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// The distance from the left edge.
    pub x: f64,
    /// The distance from the top edge.
    pub y: f64,
}

impl Point {
    /// The point at this fraction of the way to `to`.
    pub const fn lerp(self, to: Point, fraction: f64) -> Point {
        point(self.x + fraction * (to.x - self.x), self.y + fraction * (to.y - self.y))
    }

    /// An arc around this point that runs clockwise from the top, for this fraction of a turn.
    pub fn arc(self, radius: f64, fraction: f64) -> Vec<Point> {
        let angles = (0..=36).map(|step| std::f64::consts::TAU * fraction * f64::from(step) / 36.0);
        angles
            .map(|angle| point(self.x + radius * libm::sin(angle), self.y - radius * libm::cos(angle)))
            .collect()
    }
}

/// Shorthand for a [`Point`].
pub const fn point(x: f64, y: f64) -> Point {
    Point { x, y }
}

/// A rectangle.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[allow(missing_docs, reason = "the names say it")]
pub struct Rect {
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    /// Creates a rectangle. A negative size becomes zero.
    pub const fn new(left: f64, top: f64, width: f64, height: f64) -> Rect {
        Rect { left, top, width: width.max(0.0), height: height.max(0.0) }
    }

    /// The rectangle with these edges.
    pub const fn between(left: f64, top: f64, right: f64, bottom: f64) -> Rect {
        Rect::new(left, top, right - left, bottom - top)
    }

    /// The right edge.
    pub const fn right(&self) -> f64 {
        self.left + self.width
    }

    /// The bottom edge.
    pub const fn bottom(&self) -> f64 {
        self.top + self.height
    }

    /// The center.
    pub const fn center(&self) -> Point {
        point(self.left + self.width / 2.0, self.top + self.height / 2.0)
    }

    /// Moves the left and right edges inward by `x`, and the other two by `y`.
    pub const fn inset(&self, x: f64, y: f64) -> Rect {
        Rect::new(self.left + x, self.top + y, self.width - 2.0 * x, self.height - 2.0 * y)
    }

    /// The middle part that is at most this wide.
    pub const fn limit_width(&self, width: f64) -> Rect {
        self.inset((self.width - width).max(0.0) / 2.0, 0.0)
    }

    /// The middle part that is at most this high.
    pub const fn limit_height(&self, height: f64) -> Rect {
        self.inset(0.0, (self.height - height).max(0.0) / 2.0)
    }

    /// Removes a column from the left side, and returns it.
    pub const fn take_left(&mut self, width: f64) -> Rect {
        let column = Rect::new(self.left, self.top, width.min(self.width), self.height);
        self.left += column.width;
        self.width -= column.width;
        column
    }

    /// Removes a column from the right side, and returns it.
    pub const fn take_right(&mut self, width: f64) -> Rect {
        let rest = self.take_left(self.width - width);
        std::mem::replace(self, rest)
    }

    /// Removes a row from the top, and returns it.
    pub const fn take_top(&mut self, height: f64) -> Rect {
        let row = Rect::new(self.left, self.top, self.width, height.min(self.height));
        self.top += row.height;
        self.height -= row.height;
        row
    }

    /// Removes a row from the bottom, and returns it.
    pub const fn take_bottom(&mut self, height: f64) -> Rect {
        let rest = self.take_top(self.height - height);
        std::mem::replace(self, rest)
    }

    /// The square that reaches this far from `at` on each side.
    pub const fn around(at: Point, reach: f64) -> Rect {
        Rect::new(at.x - reach, at.y - reach, 2.0 * reach, 2.0 * reach)
    }

    /// The point of the rectangle that is closest to `to`.
    pub const fn nearest(&self, to: Point) -> Point {
        point(to.x.max(self.left).min(self.right()), to.y.max(self.top).min(self.bottom()))
    }

    /// Whether the two share more than an edge.
    pub const fn overlaps(&self, other: &Rect) -> bool {
        self.left < other.right()
            && other.left < self.right()
            && self.top < other.bottom()
            && other.top < self.bottom()
    }

    /// Whether `other` is inside, allowing for rounding.
    pub const fn contains(&self, other: &Rect) -> bool {
        let outer = self.inset(-0.01, -0.01);
        outer.left <= other.left
            && other.right() <= outer.right()
            && outer.top <= other.top
            && other.bottom() <= outer.bottom()
    }
}

/// The approximate width of `text` in Helvetica or Arial at this font size.
pub fn text_width(text: &str, size: f64) -> f64 {
    let ems = |letter: char| match letter {
        'i' | 'j' | 'l' | '\'' | '’' => 0.24,
        ' ' | '.' | ',' | ':' | ';' | 'f' | 't' | 'I' | '!' => 0.29,
        'r' | '-' | '(' | ')' => 0.35,
        'm' | 'w' | 'M' | '%' => 0.85,
        'W' | '@' => 1.0,
        'J' => 0.5,
        'A'..='Z' => 0.7,
        '\0'..='\u{24f}' => 0.56,
        '\u{250}'..='\u{1fff}' => 0.7,
        // Ideographs and emoji are square or wider.
        _ => 1.2,
    };
    text.chars().map(ems).sum::<f64>() * size
}
