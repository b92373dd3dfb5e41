//! Stands in for the browser's layout, so that the painted parts of the page get rooms of about their real size.
//!
//! The app's tests use this too. `tests/browser/` checks the real layout.

use egui::{Rect, Vec2, vec2};

/// The rooms of a page of this size. `has` says whether the page has the region with a name.
pub(crate) fn rooms(page: Vec2, has: &dyn Fn(&str) -> bool) -> Vec<(String, Rect)> {
    let (is_narrow, is_low) = (page.x < 600.0, page.y < 560.0);
    let is_compact = is_low || !has("navigation");
    let is_beside = page.x >= 1_100.0 || is_low && !is_narrow;
    let (mut rest, mut rooms) = (Rect::from_min_size(egui::Pos2::ZERO, page), Vec::new());
    if has("caption") {
        let caption;
        (caption, rest) = rest.split_top_bottom_at_y(if is_narrow {
            140.0
        } else if has("navigation") {
            96.0
        } else {
            78.0
        });
        rooms.push(("caption", caption));
    }
    // Each of these takes a width from the right, or a height from the bottom.
    let parts = [
        (
            "actions",
            vec2(
                0.0,
                if is_narrow {
                    144.0
                } else if is_compact {
                    54.0
                } else {
                    72.0
                },
            ),
        ),
        ("details", if is_beside { vec2((0.54 * page.x).min(580.0), 0.0) } else { vec2(0.0, 0.36 * page.y) }),
        ("worksheet", if is_beside { vec2(0.25 * page.x, 0.0) } else { vec2(0.0, 0.1 * page.y) }),
        (
            "metrics",
            if is_beside && !has("details") {
                vec2((0.25 * page.x).min(260.0), 0.0)
            } else {
                vec2(0.0, if is_beside { 78.0 } else { 60.0 })
            },
        ),
        ("strip", vec2(0.0, (0.2 * page.y).clamp(112.0, 190.0))),
    ];
    for (name, size) in parts.into_iter().filter(|(name, _)| has(name)) {
        let (edge, room) = ((rest.max - size).round(), rest);
        if edge.y - rest.top() >= 60.0 {
            rest.max = edge;
            rooms.push((name, if size.x > 0.0 { room.with_min_x(edge.x) } else { room.with_min_y(edge.y) }));
        }
    }
    rooms.extend(["scene", "diagram", "diagram picture"].map(|name| (name, rest)));
    for (outer, inner, inset) in [("details", "details card", 0.0), ("strip", "strip chart", 12.0)] {
        let room = rooms.iter().find(|(name, _)| *name == outer).map(|(_, room)| room.shrink(inset));
        rooms.extend(room.map(|room| (inner, room)));
    }
    rooms.into_iter().map(|(name, room)| (name.to_owned(), room)).collect()
}
