//! Labeled boxes on a grid, each in the state that the lab's conditions give it.

use std::ops::Range;

use switchyard_lessons::lab::{BoxItem, BoxState, Boxes};
use switchyard_sim::World;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BoxView {
    pub columns: Range<u8>,
    pub rows: Range<u8>,
    pub name: String,
    pub text: String,
    pub state: Option<BoxState>,
    pub has_arrow: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BoxesView {
    pub headings: Vec<String>,
    pub boxes: Vec<BoxView>,
}

impl BoxesView {
    pub(super) fn of(boxes: &Boxes, world: &World) -> Self {
        let fill = |item: &BoxItem| {
            let state = item.states.iter().find(|(condition, ..)| condition.holds_in(world));
            BoxView {
                columns: item.at.0..item.end().0,
                rows: item.at.1..item.end().1,
                name: item.name.clone(),
                text: state.map_or(&item.text, |(.., text)| text).fill_in(world),
                state: state.map(|(_, state, _)| *state),
                has_arrow: item.arrow,
            }
        };
        BoxesView { headings: boxes.headings.clone(), boxes: boxes.items.iter().map(fill).collect() }
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let describe = |item: &BoxView| {
            let is_next = |other: &&BoxView| {
                item.has_arrow
                    && other.columns.start == item.columns.end
                    && other.rows.contains(&item.rows.start)
            };
            let next = self.boxes.iter().find(is_next).map(|next| format!(" It leads to {}.", next.name));
            format!("{}: {}.{}", item.name, item.text, next.unwrap_or_default())
        };
        self.boxes.iter().map(describe).collect::<Vec<_>>().join(" ")
    }
}
