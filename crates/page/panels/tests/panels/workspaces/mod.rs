//! The dialogs that fill the page, as HTML. The browser tests check their layout.

mod cluster_builder;
mod replay_check;

use egui::{Context, RawInput};
use switchyard_panels::Outbox;
use switchyard_panels::html::{Element, receive_value, set_rooms, take_html};

type Draw<'a> = &'a dyn Fn(&Context, &mut Outbox);

/// All elements and intents of a frame in which the browser has reported these values.
fn frame(draw: Draw<'_>, values: &[(&str, &str)]) -> (Vec<Element>, Outbox) {
    frame_in(&Context::default(), draw, values)
}

fn frame_in(ctx: &Context, draw: Draw<'_>, values: &[(&str, &str)]) -> (Vec<Element>, Outbox) {
    let mut out = Outbox::default();
    values.iter().for_each(|(name, value)| receive_value(ctx, (*name).to_owned(), (*value).to_owned()));
    let mut output = ctx.run_ui(RawInput::default(), |ui| {
        out.clear();
        draw(ui.ctx(), &mut out);
    });
    output.textures_delta.clear();
    let (mut all, mut rest) = (Vec::new(), vec![take_html(ctx).blocks.remove(0).content]);
    while let Some(element) = rest.pop() {
        rest.extend(element.children.iter().cloned());
        all.push(element);
    }
    (all, out)
}

fn attribute<'a>(element: &'a Element, name: &str) -> Option<&'a str> {
    element.attributes.iter().rfind(|(key, _)| *key == name).map(|(_, value)| value.as_str())
}

/// Asserts that each button does something, and that each chart is drawn once it has been measured.
fn assert_complete(draw: Draw<'_>) {
    let (unmeasured, _) = frame(draw, &[]);
    for size in [egui::vec2(270.0, 100.0), egui::vec2(1_100.0, 600.0)] {
        let (ctx, room) = (Context::default(), egui::Rect::from_min_size(egui::Pos2::ZERO, size));
        set_rooms(
            &ctx,
            unmeasured
                .iter()
                .filter_map(|one| Some((attribute(one, "data-room")?.to_owned(), room)))
                .collect(),
        );
        let (elements, intents) = frame_in(&ctx, draw, &[]);
        assert!(intents.is_empty(), "{intents:?}");
        for element in &elements {
            let has = |name: &str| attribute(element, name).is_some();
            let acts = ["data-intents", "data-sets", "data-focuses", "aria-disabled"].into_iter().any(has);
            assert!(acts || !element.tag.starts_with("button"), "{element:?}");
            assert!(!has("data-room") || !element.children.is_empty(), "{element:?}");
            assert!(element.attributes.iter().all(|(_, value)| !value.contains("NaN")), "{element:?}");
        }
    }
}
