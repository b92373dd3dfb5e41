//! Divides the scene between two clusters, and draws the chooser and the counts of each.

use egui::{Align, Context, FontId, Frame, LayerId, Rangef, Rect, Stroke, pos2, vec2};
use switchyard_actions::words::grouped;
use switchyard_controls::scenes::side_by_side::{LEFT, Pair};
use switchyard_view::layout::labels::NEXT_IN_LINE;
use switchyard_view::scenes::side_by_side::{SideOption, SidesView};
use switchyard_view::staging::Pane;

use crate::control::{
    Control, Look, SMALLEST_TEXT, take_bottom, take_left, take_right, take_top, text_width,
};
use crate::html::{Cells, Menu, group, menu_choice, text, unseen};
use crate::icons::Icon;
use crate::page::{area, layer};
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, strong_font};

/// From this width on, a side has its idle count next to its chooser, and a bracket below its queue.
const WIDE: f32 = 380.0;
/// More racks than this leave no room for the controls beside them.
const MOST_RACKS_BESIDE: usize = 4;

/// The names of each side's areas: its chooser, its idle count and its pending count.
const AREAS: [[&str; 3]; 2] = [
    ["Left side", "Left side idle", "Left side pending"],
    ["Right side", "Right side idle", "Right side pending"],
];

/// The places of one side's parts.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SidePlaces {
    /// Everything on its side of the divider.
    pub half: Rect,
    pub scene: Rect,
    pub pane: Pane,
    chooser: Rect,
    idle: Rect,
    pending: Rect,
}

impl SidePlaces {
    /// The left and the right side, or the upper and the lower one. `racks` is the size of the larger cluster.
    pub fn of_both(page: Rect, free: Rect, racks: usize) -> [SidePlaces; 2] {
        let (middle, is_stacked) =
            (free.center().round(), free.width() < 1.35 * free.height() && free.height() >= 260.0);
        let [halves, rooms] = [page, free].map(|rect| match is_stacked {
            true => rect.split_top_bottom_at_y(middle.y),
            false => rect.split_left_right_at_x(middle.x),
        });
        let place =
            if is_stacked && racks <= MOST_RACKS_BESIDE { Self::beside_racks } else { Self::around_cluster };
        [place(halves.0, rooms.0), place(halves.1, rooms.1)]
    }

    fn beside_racks(half: Rect, room: Rect) -> SidePlaces {
        let scene = room.shrink2(vec2(2.0, 4.0));
        let width = (0.37 * room.width()).min(240.0).round();
        let mut column = Rect::from_min_size(
            pos2(room.left() + 0.61 * room.width(), scene.top() + 2.0).round(),
            vec2(width, 100.0),
        );
        let line = if room.height() < 165.0 { 20.0 } else { 27.0 };
        let chooser = take_top(&mut column, line + 18.0);
        column.min += vec2(4.0, 3.0);
        let (idle, pending) = (take_top(&mut column, line), take_top(&mut column, line));
        SidePlaces { half, scene, pane: Pane::BesideControls, chooser, idle, pending }
    }

    fn around_cluster(half: Rect, room: Rect) -> SidePlaces {
        let (mut scene, is_low) = (room.shrink2(vec2(6.0, 2.0)), room.height() < 250.0);
        let top = take_top(&mut scene, if is_low { 30.0 } else { 38.0 });
        let mut chooser = Rect::from_center_size(top.center(), top.size().min(vec2(410.0, 38.0)));
        let mut pending = take_bottom(&mut scene, if is_low { 26.0 } else { 32.0 });
        let idle = if scene.width() >= WIDE {
            take_right(&mut chooser, 150.0)
        } else {
            take_left(&mut pending, 0.46 * scene.width())
        };
        scene.min.y += 4.0;
        // In a tall pane, the count stays close to the queue.
        let spare = vec2(0.0, (scene.height() - 0.63 * scene.width()).max(0.0).round() / 2.0);
        let inward = |rect: Rect| rect.translate(if rect.top() < scene.top() { spare } else { -spare });
        SidePlaces {
            half,
            scene: scene.shrink2(spare),
            pane: Pane::Centered,
            chooser: inward(chooser),
            idle: inward(idle),
            pending: inward(pending),
        }
    }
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
        let bar = ctx.memory(|memory| memory.area_rect(layer("actions").id));
        bar.map_or(ctx.content_rect().bottom(), |bar| bar.top() - 8.0)
    }

    pub fn both(&self, ctx: &Context, places: &[SidePlaces; 2], queues: [QueuePlace; 2]) {
        let (painter, first) = (ctx.layer_painter(LayerId::background()), &places[0]);
        let stroke = Stroke::new(1.0, UiColors::of_context(ctx).line);
        if first.half.bottom() < places[1].half.bottom() {
            painter.hline(first.scene.x_range().shrink(12.0), first.half.bottom(), stroke);
        } else {
            painter.vline(first.half.right(), first.chooser.top()..=first.pending.bottom(), stroke);
        }
        for (index, (places, queue)) in places.iter().zip(queues).enumerate() {
            self.side(ctx, index, places, queue);
        }
    }

    /// Shows only the main side, with a button that switches to the other. Returns the room for the cluster.
    pub fn one(&self, ctx: &Context, free: Rect) -> Rect {
        // The timeline reaches a little into the scene.
        let mut scene = free.with_max_y(free.bottom() - 8.0);
        let row = |rect: Rect, width: f32| {
            Rect::from_center_size(rect.center(), (rect.size() - vec2(16.0, 4.0)).min(vec2(width, 44.0)))
        };
        let (mut top, mut pending) =
            (row(take_top(&mut scene, 44.0), 520.0), row(take_bottom(&mut scene, 30.0), 370.0));
        let (width, idle_width) = (top.width(), pending.width() / 2.0);
        let switch = self.options.map(|_| take_right(&mut top, 0.45 * width).shrink2(vec2(4.0, 0.0)));
        let idle = take_left(&mut pending, idle_width);
        let places = SidePlaces { half: free, scene, pane: Pane::Centered, chooser: top, idle, pending };
        self.side(ctx, self.view.main, &places, QueuePlace::default());
        if let Some(switch) = switch {
            let other = 1 - self.view.main;
            cell_area(ctx, "other side", switch, Frame::NONE, &mut |cells| {
                let (button, about) =
                    (Control::new("Show the other side", Look::Raised), &self.view.sides[other].name.full);
                cells.button(switch, button, &Pair::choose_main_side(other), about);
            });
        }
        scene
    }

    fn side(&self, ctx: &Context, index: usize, places: &SidePlaces, queue: QueuePlace) {
        let (side, [title, idle, pending]) = (&self.view.sides[index], AREAS[index]);
        cell_area(ctx, title, places.chooser, Frame::NONE, &mut |cells| {
            self.add_chooser(cells, index, title);
        });
        let frame =
            if self.is_zoomed { Frame::new().fill(UiColors::of_context(ctx).backdrop) } else { Frame::NONE };
        let Some(counts) = side.counts else {
            return cell_area(ctx, pending, places.pending, frame, &mut |cells| {
                cells.note(places.pending, Align::Center, "Catching up…");
            });
        };
        let (is_wide, is_beside) = (places.pending.width() >= WIDE, places.pane == Pane::BesideControls);
        cell_area(ctx, idle, places.idle, frame, &mut |cells| {
            let x = if is_beside {
                f32::MIN
            } else if is_wide {
                f32::MAX
            } else {
                places.idle.center().x
            };
            add_count(cells, places.idle, x, counts.idle, ["idle", self.view.unit], &side.name.phrase);
        });
        cell_area(ctx, pending, places.pending, frame, &mut |cells| {
            let (ui, mut rect) = (cells.ui, places.pending);
            let mut x = if is_beside { f32::MIN } else { rect.center().x };
            if is_wide {
                let top = take_top(&mut rect, 5.0).top();
                if let Some(at) = queue.scheduler.filter(|at| (x..rect.right()).contains(at)) {
                    ui.painter().vline(at, top..=top + 7.0, Stroke::new(1.2, UiColors::of(ui).line_strong));
                    rect.max.x = rect.right().min(at + 38.0);
                    let name = take_right(&mut rect, 76.0).with_min_y(rect.top() + baseline_shift(rect));
                    cells.note(name, Align::Center, NEXT_IN_LINE);
                    rect.max.x -= 16.0;
                }
                if let Some(Rangef { min, max }) = queue.jobs {
                    let bracket =
                        vec![pos2(min, top), pos2(min, top + 4.0), pos2(max, top + 4.0), pos2(max, top)];
                    ui.painter().line(bracket, Stroke::new(1.2, UiColors::of(ui).line_strong));
                }
                // The count stays below the head of the queue, instead of jumping around with its length.
                x = f32::MAX;
            }
            add_count(cells, rect, x, counts.pending, ["pending", "job"], &side.name.phrase);
        });
    }

    fn add_chooser(&self, cells: &mut Cells<'_>, index: usize, title: &str) {
        let (name, rect) = (&self.view.sides[index].name, cells.ui.max_rect());
        let icon = if index == LEFT { Icon::Ring } else { Icon::Dot };
        let fits = text_width(cells.ui, &name.full, medium_font(15.0)) + 52.0 <= rect.width();
        let label = if fits { &name.full } else { &name.short };
        let Some(options) = self.options else {
            return cells.add(
                rect,
                group("p.side-name", [icon.html(), unseen(format!("{title}: ")), text("span", label)]),
            );
        };
        let spoken = format!("{title}: {label}");
        let mut control =
            Control::new(&spoken, Look::Raised).label(label).icon(Some(icon)).size(16.0).with_menu();
        if self.has_details && index == self.view.main {
            control = control.selected(true);
        }
        let items = &mut || {
            let mut items = Vec::new();
            for group in options(index) {
                items.extend((!items.is_empty()).then(|| text("hr", "")));
                items.extend(
                    group.iter().map(|option| menu_choice(&option.label, option.is_chosen, &option.intents)),
                );
            }
            items
        };
        cells.menu_button(rect, control, "", Menu { name: title, width: Menu::WIDE, items });
    }
}

/// An area with one block of cells.
fn cell_area(
    ctx: &Context,
    name: &'static str,
    rect: Rect,
    frame: Frame,
    add: &mut dyn FnMut(&mut Cells<'_>),
) {
    area(ctx, name, rect, frame, |ui| {
        let mut cells = Cells::new(ui);
        add(&mut cells);
        cells.show(name);
    });
}

fn number_size(row: Rect) -> f32 {
    if row.height() < 27.0 { 16.0 } else { 22.0 }
}

/// How much lower a label's room starts, so that it shares a baseline with the number in its row.
fn baseline_shift(row: Rect) -> f32 {
    0.7 * (number_size(row) - SMALLEST_TEXT)
}

/// A large number with its label, centered as close to `x` as it fits. The noun is left out if there is no room for it.
fn add_count(cells: &mut Cells<'_>, rect: Rect, x: f32, count: u64, [state, noun]: [&str; 2], side: &str) {
    let (ui, number, size) = (cells.ui, grouped(count), number_size(rect));
    let words = format!("{state} {noun}{}", if count == 1 { "" } else { "s" });
    let indent = text_width(ui, &number, strong_font(size)) + 6.0;
    let width = |label: &str| indent + text_width(ui, label, FontId::proportional(SMALLEST_TEXT)) + 1.0;
    let label = if width(&words) <= rect.width() { &words } else { state };
    // The cell is as wide as it can be, which leaves room for a translation.
    let reach = (x - rect.left()).min(rect.right() - x);
    let (place, align) = if 2.0 * reach >= width(label) {
        (rect.with_min_x(x - reach).with_max_x(x + reach), Align::Center)
    } else {
        (rect, if x < rect.center().x { Align::Min } else { Align::Max })
    };
    let rest = unseen(format!("{} {side}", &words[label.len()..]));
    let line = group("p.side-count", [text("b", number), unseen(" "), text("span", label), rest]);
    cells.add(place, line.length("--size", size).aligned(align));
}
