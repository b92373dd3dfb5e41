//! The JSON that `web/figure/` draws from. Most frames change only a few shapes, so only those are sent.

use switchyard_drawing::{Plot, Shape, point, svg};

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use crate::description::ControlStyle;
use crate::frame::{Frame, Target};
use crate::interactive::Interactive;

/// Remembers the frame that is on the screen.
#[derive(Debug, Default)]
pub struct Changes {
    shown: Frame,
}

impl Changes {
    /// The frame that was passed to [`update`](Self::update) last.
    pub const fn shown(&self) -> &Frame {
        &self.shown
    }

    /// How `frame` differs from the previous one. `order` and `targets` are null unless they have changed.
    pub fn update(&mut self, frame: Frame) -> String {
        let old = &self.shown;
        let is_same_order =
            old.shapes.iter().map(|shape| &shape.key).eq(frame.shapes.iter().map(|shape| &shape.key));
        let shapes: Vec<Value> = if is_same_order {
            frame
                .shapes
                .iter()
                .zip(&old.shapes)
                .filter(|(new, old)| new != old)
                .map(|(new, _)| shape(new))
                .collect()
        } else {
            let mut known = BTreeMap::new();
            known.extend(old.shapes.iter().map(|shape| (shape.key.as_str(), shape)));
            frame.shapes.iter().filter(|new| known.get(new.key.as_str()) != Some(new)).map(shape).collect()
        };
        let order = || frame.shapes.iter().map(|shape| Value::from(shape.key.as_str())).collect::<Value>();
        let changes = json!({
            "headline": frame.sentence.headline,
            "detail": frame.sentence.detail,
            "alt": frame.alt,
            "clock": frame.clock,
            "plot": frame.plot.as_ref().map(plot),
            "killable": frame.killable,
            "button": frame.button.as_ref().map(|action| &action.label),
            "secondButton": frame.second_button.as_ref().map(|action| &action.label),
            "shapes": shapes,
            "order": (!is_same_order).then(order),
            "targets": (frame.targets != old.targets).then(|| frame.targets.iter().map(target).collect::<Value>()),
        });
        self.shown = frame;
        changes.to_string()
    }
}

fn shape(shape: &Shape) -> Value {
    let (name, pairs) = svg::element(shape);
    let mut attributes = Map::new();
    for (name, value) in pairs {
        attributes.insert(name.to_owned(), value.into());
    }
    let spans: Value = svg::spans(shape).iter().map(|(class, text)| json!([class, text])).collect();
    json!({ "key": shape.key, "name": name, "attributes": attributes, "spans": spans })
}

fn plot(plot: &Plot) -> Value {
    let area = plot.area;
    let [from, until] = [area.left, area.right()].map(|x| plot.values(point(x, area.top)).0);
    json!({ "left": area.left, "width": area.width, "bottom": area.bottom(), "from": from, "until": until })
}

fn target(Target { rect, state, action }: &Target) -> Value {
    json!({ "rect": [rect.left, rect.top, rect.width, rect.height], "state": state, "action": action.label })
}

impl dyn Interactive {
    /// The times in seconds and the controls, as JSON. They change only with the reader's input.
    pub fn outline(&self) -> String {
        let control = |(index, control): (usize, &crate::Control)| {
            let style = match control.style {
                ControlStyle::Switch => "switch",
                ControlStyle::Choice => "choice",
                ControlStyle::Slider => "slider",
            };
            let fits = self.fitting_options(index).map(|fits| [*fits.start(), *fits.end()]);
            json!({ "label": control.label, "style": style, "options": control.options, "chosen": self.chosen(index), "fits": fits })
        };
        let playback = self.playback();
        let outline = json!({
            "from": playback.from.as_secs_f64(),
            "until": playback.until.as_secs_f64(),
            "pictured": playback.pictured.as_secs_f64(),
            "speed": playback.speed,
            "settle": playback.settling_time.as_secs_f64(),
            "controls": self.controls().iter().enumerate().map(control).collect::<Value>(),
        });
        outline.to_string()
    }
}
