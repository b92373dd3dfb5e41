//! Divides the scene between two clusters, and shows the chooser and the counts of each.

use egui::{Context, LayerId, Rangef, Rect, Stroke, pos2};
use switchyard_actions::words::grouped;
use switchyard_controls::scenes::side_by_side::{LEFT, Pair};
use switchyard_view::scenes::side_by_side::{SideOption, SidesView};
use switchyard_view::staging::Pane;

use crate::control::{Control, Look};
use crate::html::{self, Element, Menu, MenuId, Region, Slot, group, menu_choice, room, text, unseen};
use crate::icons::Icon;
use crate::ui_colors::UiColors;

/// From this width on, a side has a bracket below its queue.
const WIDE: f32 = 380.0;
/// More racks than this leave no room for the controls beside them.
const MOST_RACKS_BESIDE: usize = 4;

const TITLES: [&str; 2] = ["Left side", "Right side"];

/// Where one side is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SidePlaces {
    /// Everything on its side of the divider.
    pub half: Rect,
    pub scene: Rect,
    pub pane: Pane,
}

/// Where a side's pending jobs and its scheduler are, from left to right.
#[derive(Clone, Copy, Debug, Default)]
pub struct QueuePlace {
    pub jobs: Option<Rangef>,
    pub scheduler: Option<f32>,
}

pub struct SidesUi<'a> {
    pub view: &'a SidesView,
    /// Lists a side's options once its chooser is open. Without it, the sides only have names.
    pub options: Option<&'a dyn Fn(usize) -> Vec<Vec<SideOption>>>,
    /// Whether Details is open, so that it matters which side it describes.
    pub has_details: bool,
    /// Whether the camera is so close that the racks reach behind the counts.
    pub is_zoomed: bool,
}

impl SidesUi<'_> {
    /// The lower edge of the sides and their results, which is just above the timeline.
    pub fn bottom(ctx: &Context) -> f32 {
        room(ctx, "actions").map_or(ctx.content_rect().bottom(), |bar| bar.top() - 8.0)
    }

    /// Returns the left and the right side, or the upper and the lower one. `racks` is the size of the larger cluster.
    pub fn both(&self, ctx: &Context, free: Rect, racks: usize, queues: [QueuePlace; 2]) -> [SidePlaces; 2] {
        let is_stacked = free.width() < 1.35 * free.height() && free.height() >= 260.0;
        let pane =
            if is_stacked && racks <= MOST_RACKS_BESIDE { Pane::BesideControls } else { Pane::Centered };
        let (page, middle) = (ctx.content_rect(), free.center().round());
        let halves: [Rect; 2] = if is_stacked {
            page.split_top_bottom_at_y(middle.y)
        } else {
            page.split_left_right_at_x(middle.x)
        }
        .into();
        let places = [0, 1].map(|index| {
            let scene = room(ctx, TITLES[index]).unwrap_or(halves[index].intersect(free));
            SidePlaces { half: halves[index], scene, pane }
        });
        let sides = [0, 1].map(|index| {
            let queue =
                (pane == Pane::Centered && places[index].scene.width() >= WIDE).then_some(queues[index]);
            self.side(ctx, index, None, queue).set("data-beside", pane == Pane::BesideControls)
        });
        self.show(ctx, group("div.sides", sides).set("data-stacked", is_stacked));
        places
    }

    /// Shows only the main side, with a button that switches to the other. Returns the room for the cluster.
    pub fn one(&self, ctx: &Context, free: Rect) -> Rect {
        let (main, other) = (self.view.main, 1 - self.view.main);
        let switch = self.options.map(|_| {
            Control::new("Show the other side", Look::Raised)
                .button(&Pair::choose_main_side(other), &self.view.sides[other].name.full)
        });
        self.show(ctx, group("div.sides.single", [self.side(ctx, main, switch, None)]));
        room(ctx, TITLES[main]).unwrap_or(free)
    }

    fn show(&self, ctx: &Context, sides: Element) {
        Region::SeeThrough.show(ctx, "sides", Slot::Scene, |ui| {
            html::show(ui, "sides", sides.set("data-zoomed", self.is_zoomed));
        });
    }

    /// With a `queue`, the count of pending jobs stays below its head.
    fn side(
        &self,
        ctx: &Context,
        index: usize,
        switch: Option<Element>,
        queue: Option<QueuePlace>,
    ) -> Element {
        let side = &self.view.sides[index];
        let (idle, mut pending) = match side.counts {
            Some(counts) => (
                count(counts.idle, "idle", self.view.unit, &side.name.phrase),
                group("div.pending", [count(counts.pending, "pending", "job", &side.name.phrase)]),
            ),
            None => (text("p.side-count", ""), group("div.pending", [text("p.side-count", "Catching up…")])),
        };
        if let Some((queue, scene)) = queue.filter(|_| side.counts.is_some()).zip(room(ctx, TITLES[index])) {
            let (painter, top) = (ctx.layer_painter(LayerId::background()), scene.bottom());
            let stroke = Stroke::new(1.2, UiColors::of_context(ctx).line_strong);
            if let Some(at) = queue.scheduler.filter(|at| (scene.center().x..scene.right()).contains(at)) {
                painter.vline(at, top..=top + 7.0, stroke);
                pending = pending
                    .with([text("p.next-in-line", "Next in line")])
                    .length("--scheduler", scene.right() - at);
            }
            if let Some(Rangef { min, max }) = queue.jobs {
                painter.line(
                    vec![pos2(min, top), pos2(min, top + 4.0), pos2(max, top + 4.0), pos2(max, top)],
                    stroke,
                );
            }
        }
        let cluster = text("div.cluster", "").reported_as(TITLES[index]);
        let parts = [group("div.chooser", [self.chooser(ctx, index)]).with(switch), idle, cluster, pending];
        group("div.one-side", [group("div", parts)])
    }

    fn chooser(&self, ctx: &Context, index: usize) -> Element {
        let (name, title) = (&self.view.sides[index].name, TITLES[index]);
        let icon = if index == LEFT { Icon::Ring } else { Icon::Dot };
        let is_wide = room(ctx, title).is_some_and(|scene| scene.width() >= 1.25 * WIDE);
        let label = if is_wide { &name.full } else { &name.short };
        let Some(options) = self.options else {
            return group("p.side-name", [icon.html(), unseen(format!("{title}: ")), text("span", label)]);
        };
        let spoken = format!("{title}: {label}");
        let mut control = Control::new(&spoken, Look::Raised).label(label).icon(Some(icon)).with_menu();
        if self.has_details && index == self.view.main {
            control = control.selected(true);
        }
        let items = || {
            let mut items = Vec::new();
            for group in options(index) {
                items.extend((!items.is_empty()).then(|| text("hr", "")));
                items.extend(
                    group.iter().map(|option| menu_choice(&option.label, option.is_chosen, &option.intents)),
                );
            }
            items
        };
        Menu::new(MenuId::Side(index), title).opened_by(ctx, control.html(), items)
    }
}

/// A large number with its label.
fn count(count: u64, state: &str, noun: &str, side: &str) -> Element {
    let label = text("span", format!("{state} {noun}{}", if count == 1 { "" } else { "s" }));
    group("p.side-count", [text("b", grouped(count)), unseen(" "), label, unseen(format!(" {side}"))])
}
