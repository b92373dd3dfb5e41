//! Converts points and rectangles to and from those of egui, which `emath` defines.

use emath::{Pos2, pos2, vec2};

use crate::{Point, Rect, point};

impl From<Point> for Pos2 {
    fn from(at: Point) -> Pos2 {
        pos2(at.x as f32, at.y as f32)
    }
}

impl From<Pos2> for Point {
    fn from(at: Pos2) -> Point {
        point(at.x.into(), at.y.into())
    }
}

impl From<Rect> for emath::Rect {
    fn from(rect: Rect) -> emath::Rect {
        emath::Rect::from_min_size(
            point(rect.left, rect.top).into(),
            vec2(rect.width as f32, rect.height as f32),
        )
    }
}

impl From<emath::Rect> for Rect {
    fn from(rect: emath::Rect) -> Rect {
        Rect::new(rect.left().into(), rect.top().into(), rect.width().into(), rect.height().into())
    }
}
