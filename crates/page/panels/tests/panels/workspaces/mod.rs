//! The dialogs that fill the page, as HTML. The browser tests check their layout.

mod cluster_builder;
mod replay_check;

use egui::{Context, RawInput};
use switchyard_panels::Outbox;
use switchyard_panels::html::{Element, set_value, take_blocks};

type Draw<'a> = &'a dyn Fn(&Context, &mut Outbox);

/// All elements and intents of a frame in which the browser has reported these values.
fn frame(draw: Draw<'_>, values: &[(&str, &str)]) -> (Vec<Element>, Outbox) {
    let (ctx, mut out) = (Context::default(), Outbox::default());
    values.iter().for_each(|(name, value)| set_value(&ctx, (*name).to_owned(), (*value).to_owned()));
    let mut output = ctx.run_ui(RawInput::default(), |ui| {
        out.clear();
        draw(ui.ctx(), &mut out);
    });
    output.textures_delta.clear();
    let (mut all, mut rest) = (Vec::new(), vec![take_blocks(&ctx).remove(0).content]);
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
    for size in ["270 100", "1100 600"] {
        let sizes: Vec<_> =
            unmeasured.iter().filter_map(|one| Some((attribute(one, "data-measures")?, size))).collect();
        let (elements, intents) = frame(draw, &sizes);
        assert!(intents.is_empty(), "{intents:?}");
        for element in &elements {
            let has = |name: &str| attribute(element, name).is_some();
            let acts = ["data-intents", "data-sets", "data-focuses", "aria-disabled"].into_iter().any(has);
            assert!(acts || !element.tag.starts_with("button"), "{element:?}");
            assert!(!has("data-measures") || !element.children.is_empty(), "{element:?}");
            assert!(element.attributes.iter().all(|(_, value)| !value.contains("NaN")), "{element:?}");
        }
    }
}
