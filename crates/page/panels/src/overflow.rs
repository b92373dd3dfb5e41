//! Tracks which lists overflow. In an iframe, only those capture wheel and touch scrolling, and the host page
//! gets the rest.

use egui::scroll_area::ScrollAreaOutput;
use egui::{Context, Id, Ui};

/// Call with each vertical scroll area that was drawn.
pub(crate) fn note_overflow(ui: &Ui, list: &ScrollAreaOutput<()>) {
    let (rect, above) = (list.inner_rect, list.state.offset.y);
    let [above, below] = [above, list.content_size.y - rect.height() - above].map(|hidden| hidden > 1.0);
    if (above || below) && ui.memory(|memory| memory.allows_interaction(ui.layer_id())) {
        let numbers = [rect.left(), rect.top(), rect.right(), rect.bottom(), above.into(), below.into()];
        ui.data_mut(|data| data.get_temp_mut_or_default::<Vec<f32>>(id()).extend(numbers));
    }
}

/// The overflowing lists since the last call. Each is six numbers: four edges, then whether it can scroll up and down.
pub fn take_overflows(ctx: &Context) -> Vec<f32> {
    ctx.data_mut(|data| std::mem::take(data.get_temp_mut_or_default(id())))
}

fn id() -> Id {
    Id::new("overflowing lists")
}
