//! Captions over the scene: bubbles with lines to what they speak of, the phases of an election, and the tag at the pointer.

mod bubble;
mod phases;
mod tag;

use egui::{Area, Context, Id, Order, Pos2, Rect, Sense, pos2};
use glam::Vec2;
use switchyard_view::captions::placement::{Bubble, Room, place};
use switchyard_view::captions::{Anchor, Caption, Phases, Topic};
use switchyard_view::panel_layout;
use switchyard_view::scene_state::Thing;

use self::bubble::{BubbleText, paint_line};
pub use self::tag::{HoverTag, hover_tag_ui};
use crate::access::Accessible;
pub use crate::labels::more_position;
use crate::legend::painted_legend;
use crate::page::plain;
use crate::ui_colours::UiColours;

/// Better places are looked for this often, in seconds.
const IMPROVE_SECS: f64 = 0.5;

/// A scene that is narrower than this has floor above and below the yard, and none beside it.
const UPRIGHT: f32 = 560.0;

/// What is to be drawn, in egui's points.
pub struct CaptionsView<'a> {
    /// The part of the page in which the camera centres the yard.
    pub free: Rect,
    /// The captions, the most important first, each with where its anchor is seen.
    pub captions: Vec<(&'a Caption, Vec2)>,
    pub phases: Option<&'a Phases>,
    /// What had better stay in sight, with weights.
    pub scene: Vec<(panel_layout::Rect, f32)>,
}

#[derive(Clone, Debug)]
pub struct DrawnBubble {
    topic: Topic,
    pub text: String,
    pub rect: Rect,
    pub anchor: Pos2,
}

/// What was drawn last; bubbles keep their places from one drawing to the next.
#[derive(Debug, Default)]
pub struct DrawnCaptions {
    pub bubbles: Vec<DrawnBubble>,
    /// What they kept off.
    pub panels: Vec<Rect>,
    improved_at: f64,
}

impl DrawnCaptions {
    fn corner_of(&self, caption: &Caption) -> Option<Vec2> {
        let is_same = |old: &&DrawnBubble| {
            old.topic == caption.topic && (old.topic > Topic::Pointer || old.text == caption.text())
        };
        self.bubbles.iter().find(is_same).map(|old| Vec2::new(old.rect.left(), old.rect.top()))
    }
}

/// Whether the scene is so small that captions must be few and small. Beside a card there is more floor for them.
fn is_tight(free: Rect) -> bool {
    free.width() < UPRIGHT
        || free.height() < 340.0
        || (free.width() < 760.0 && free.height() < 450.0 && free.left() < 1.0)
}

/// How many captions a scene of this size can bear.
pub fn room_for(free: Rect) -> usize {
    match is_tight(free) {
        true if free.width() < UPRIGHT => 1,
        true => 2,
        false => 3,
    }
}

/// Everything that floats over the scene.
fn panels(ctx: &Context) -> Vec<Rect> {
    let mut panels: Vec<Rect> = ctx.memory(|memory| {
        let layers =
            memory.layer_ids().filter(|layer| matches!(layer.order, Order::Middle | Order::Foreground));
        layers
            .filter(|layer| memory.areas().is_visible(layer))
            .filter_map(|layer| memory.area_rect(layer.id))
            .collect()
    });
    panels.extend(painted_legend(ctx));
    panels
}

/// Draws under the panels, and takes no input.
pub fn captions_ui(ctx: &Context, view: CaptionsView<'_>, drawn: &mut DrawnCaptions) {
    let CaptionsView { free, captions, phases, scene } = view;
    let within = Rect::from_x_y_ranges(ctx.content_rect().x_range(), free.y_range());
    let colours = UiColours::of_context(ctx);
    let area = Area::new(Id::new("captions")).order(Order::Background).fixed_pos(Pos2::ZERO);
    area.interactable(false).fade_in(false).show(ctx, |ui| {
        let painter = ctx.layer_painter(ui.layer_id());
        let mut panels = panels(ctx);
        panels.extend(phases.and_then(|phases| phases::paint(&painter, phases, free, &panels, colours)));
        let texts: Vec<BubbleText<'_>> =
            captions.iter().map(|(caption, _)| BubbleText::new(&painter, caption, free, colours)).collect();
        let bubble = |((caption, anchor), text): (&(&Caption, Vec2), &BubbleText<'_>)| Bubble {
            anchor: *anchor,
            size: Vec2::new(text.size.x, text.size.y),
            from_above: matches!(caption.anchor, Anchor::Thing(Thing::Replica(_))),
            before: drawn.corner_of(caption),
        };
        let bubbles: Vec<Bubble> = captions.iter().zip(&texts).map(bubble).collect();
        let now = ctx.input(|input| input.time);
        let improve = now - drawn.improved_at >= IMPROVE_SECS;
        let room = Room { within: plain(within), panels: panels.iter().copied().map(plain).collect(), scene };
        *drawn = DrawnCaptions {
            bubbles: Vec::new(),
            panels,
            improved_at: if improve { now } else { drawn.improved_at },
        };
        let mut placed = Vec::new();
        for ((found, text), (caption, anchor)) in
            place(&room, &bubbles, improve).into_iter().zip(&texts).zip(&captions)
        {
            let Some(found) = found else { continue };
            let (rect, anchor) =
                (Rect::from_min_size(pos2(found.left, found.top), text.size), pos2(anchor.x, anchor.y));
            paint_line(&painter, caption, rect, anchor, colours);
            ui.interact(rect, ui.id().with(placed.len()), Sense::hover()).reads(|| caption.text());
            drawn.bubbles.push(DrawnBubble { topic: caption.topic, text: caption.text(), rect, anchor });
            placed.push((text, rect));
        }
        for (text, rect) in placed {
            text.paint(&painter, rect, colours);
        }
    });
}
