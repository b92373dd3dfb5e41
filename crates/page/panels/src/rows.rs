//! Arrow key navigation for popup lists.

use egui::{Align, EventFilter, Key, Response, Ui};

use crate::focus::is_pressed;

/// Moves the focus into and through the list with Up and Down. By default, egui would also focus widgets behind it.
pub(crate) fn follow_arrows(ui: &Ui, rows: &[Response]) {
    let (down, up) = (is_pressed(ui, Key::ArrowDown), is_pressed(ui, Key::ArrowUp));
    let Some(place) = rows.iter().position(Response::has_focus) else {
        return rows.first().into_iter().filter(|_| down).for_each(focus);
    };
    // Left and Right would also move the focus to a widget behind the list.
    let filter = EventFilter { vertical_arrows: true, horizontal_arrows: true, ..EventFilter::default() };
    if let Some(row) = rows.get(place) {
        ui.memory_mut(|memory| memory.set_focus_lock_filter(row.id, filter));
    }
    let next = match (down, up) {
        (true, false) => rows.get(place + 1),
        (false, true) => place.checked_sub(1).and_then(|place| rows.get(place)),
        _ => None,
    };
    next.into_iter().for_each(focus);
}

/// Focuses a row and scrolls it into view.
pub(crate) fn focus(row: &Response) {
    row.request_focus();
    row.scroll_to_me(Some(Align::Center));
}
