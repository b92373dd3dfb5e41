//! Gantt rows by node, grouped by rack, with each node's faults.

use egui::{Align2, Color32, Painter, Rect, ScrollArea, Sense, Stroke, StrokeKind, Ui, Vec2, pos2, vec2};
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_view::gantt::{Bar, Kind, NodeLanes};

use super::{Scale, backfilled_mark, block, span_of, told};
use crate::access::Accessible;
use crate::details::column_in;
use crate::focus::KeyboardScroll;
use crate::icons::paint_mark;
use crate::outbox::Outbox;
use crate::tooltip::HasTooltip;
use crate::ui_colors::{UiColors, ink_on};
use crate::widgets::{medium_font, paint_hatch, show_scroll_bars};

/// Width of the rack name column.
pub(super) const NAMES: f32 = 34.0;
/// The height that a label needs.
const LABEL: f32 = 15.0;
/// The chart scrolls rather than make a node's row lower than this.
const MIN_LANE_HEIGHT: f32 = 9.0;
/// A larger cluster is shown whole, because its jobs span many rows.
const MOST_SCROLLED: f32 = 256.0;
/// From this height of a row on, the jobs that share a node get their own bars.
const DIVIDED_LANE: f32 = 48.0;

/// The height that a row with a name gets, while the others make do with `LEAST_LANE_HEIGHT`.
const NOTABLE_LANE: f32 = 20.0;
const LEAST_LANE_HEIGHT: f32 = 4.0;

/// The upper edge of each node's row, followed by the lower edge of the last. The reserved nodes get tall rows first, and then
/// those with idle GPUs, as far as the chart has room for all rows.
fn row_edges(view: &NodeLanes, room: f32) -> Vec<f32> {
    let count = view.nodes as usize;
    let spare = (room - LEAST_LANE_HEIGHT * view.nodes) / (NOTABLE_LANE - LEAST_LANE_HEIGHT);
    let by_rank = [true, false]
        .into_iter()
        .flat_map(|first| view.notable.iter().filter(move |one| one.is_reserved == first));
    let tall: Vec<u32> = by_rank.map(|one| one.node).take(spare as usize).collect();
    let least = if tall.is_empty() && view.nodes <= MOST_SCROLLED { MIN_LANE_HEIGHT } else { 0.0 };
    let even = room / view.nodes.max(1.0);
    let usual =
        ((room - NOTABLE_LANE * tall.len() as f32) / (count - tall.len()).max(1) as f32).min(even).max(least);
    let heights =
        (0..count as u32).map(|node| if tall.contains(&node) { NOTABLE_LANE.max(even) } else { usual });
    [0.0]
        .into_iter()
        .chain(heights)
        .scan(0.0, |edge, height| {
            *edge += height;
            Some(*edge)
        })
        .collect()
}

struct Chart<'a> {
    view: &'a NodeLanes,
    scale: &'a Scale,
    painter: Painter,
    colors: &'static UiColors,
    top: f32,
    edges: Vec<f32>,
    /// The places of the labels and marks so far.
    taken: Vec<Rect>,
}

pub(super) fn lanes_ui(
    ui: &mut Ui,
    view: &NodeLanes,
    scale: &Scale,
    selected: Option<Thing>,
    out: &mut Outbox,
) {
    let edges = row_edges(view, scale.lanes.height() - 1.0);
    let bounds = scale.lanes.with_min_x(scale.lanes.left() - NAMES).with_max_x(scale.lanes.right() + 8.0);
    let ui = &mut column_in(ui, "nodes", bounds);
    ui.shrink_clip_rect(bounds);
    show_scroll_bars(ui);
    ScrollArea::vertical().auto_shrink(false).min_scrolled_height(0.0).show_with_keys(ui, |ui| {
        let (rect, response) =
            ui.allocate_exact_size(vec2(ui.available_width(), edges[edges.len() - 1]), Sense::CLICK);
        let (painter, colors) = (ui.painter_at(scale.lanes), UiColors::of(ui));
        let mut chart = Chart { view, scale, painter, colors, top: rect.top(), edges, taken: Vec::new() };
        chart.paint_names(ui.painter());
        chart.paint(selected);
        let response = response.picture(|| {
            let faults = String::from_iter(view.bands.iter().take(8).map(|band| format!(" {}.", band.label)));
            format!("A chart of the jobs on each node over time.{faults} Choose By job for the jobs as text.")
        });
        let Some(at) = response.hover_pos().or(response.interact_pointer_pos()) else { return };
        let mark = view.marks.iter().find(|(node, mark)| chart.mark_rect(node.0, mark.hours).contains(at));
        let (thing, text) = match (mark, view.at(scale.hours(at.x), chart.lane_at(at.y))) {
            (Some((node, mark)), _) => (Thing::Node(*node), mark.words.clone()),
            (None, Some(bar)) => {
                let (title, what) = (view.names.job_title(bar.job), told(bar.kind, bar.backfilled));
                (Thing::Job(bar.job), format!("{title}\n{what} from {}", span_of(bar.hours)))
            }
            (None, None) => return,
        };
        if response.tooltip(text).clicked() {
            out.push(Intent::Select(Some(thing)));
        }
    });
}

impl Chart<'_> {
    /// The position of a place that is measured in rows.
    fn y(&self, lane: f32) -> f32 {
        let edge = |index: usize| self.edges[index.min(self.edges.len() - 1)];
        self.top + egui::lerp(edge(lane as usize)..=edge(lane as usize + 1), lane.fract())
    }

    fn lane_at(&self, y: f32) -> f32 {
        let row = self.edges.partition_point(|edge| self.top + edge <= y).saturating_sub(1) as f32;
        row + (y - self.y(row)) / (self.y(row + 1.0) - self.y(row)).max(f32::EPSILON)
    }

    /// Stripes the idle GPUs from now until the reservation begins, as the backfill strip does.
    fn paint_idle(&mut self) {
        let (scale, info) = (self.scale, self.colors.info);
        for one in &self.view.notable {
            let Some(text) = &one.idle else { continue };
            let rect = self.rect(
                (scale.now, scale.shadow.unwrap_or(scale.window.1)),
                (one.node as f32, one.node as f32 + 1.0),
            );
            self.painter.rect_filled(rect, 2.0, info.gamma_multiply(0.2));
            paint_hatch(&self.painter, rect, Stroke::new(1.5, info.gamma_multiply(0.7)));
            if rect.height() >= LABEL {
                self.write(
                    rect.with_min_x(rect.left() + 8.0).with_max_x(scale.lanes.right()),
                    text.clone(),
                    info,
                    self.colors.panel,
                );
            }
        }
    }

    fn rect(&self, hours: (f64, f64), lanes: (f32, f32)) -> Rect {
        let (left, [top, bottom]) = (self.scale.x(hours.0), [lanes.0, lanes.1].map(|lane| self.y(lane)));
        let gap = if bottom - top > 5.0 { 1.5 } else { 0.0 };
        Rect::from_min_max(
            pos2(left, top),
            pos2((self.scale.x(hours.1) - gap / 2.0).max(left + 1.0), bottom - gap),
        )
    }

    fn mark_rect(&self, node: u32, hours: f64) -> Rect {
        Rect::from_center_size(pos2(self.scale.x(hours), self.y(node as f32 + 0.5)), Vec2::splat(16.0))
    }

    fn paint(&mut self, selected: Option<Thing>) {
        let (view, colors, is_divided) = (self.view, self.colors, self.y(1.0) - self.top >= DIVIDED_LANE);
        for bar in view.shared.iter().filter(|_| !is_divided) {
            let rect = self.rect(bar.hours, (bar.node as f32, bar.node as f32 + 1.0));
            block(&self.painter, rect, bar.kind, colors.faint, colors);
        }
        let bars = || view.bars.iter().filter(|bar| is_divided || !bar.is_partial());
        for bar in bars() {
            block(
                &self.painter,
                self.rect(bar.hours, bar.lanes),
                bar.kind,
                colors.account(bar.account),
                colors,
            );
        }
        for bar in view.bars.iter().filter(|bar| selected == Some(Thing::Job(bar.job))) {
            let lanes = if is_divided { bar.lanes } else { (bar.lanes.0.floor(), bar.lanes.1.ceil()) };
            self.painter.rect_stroke(
                self.rect(bar.hours, lanes),
                3.0,
                Stroke::new(2.0, colors.text),
                StrokeKind::Middle,
            );
        }
        self.scale.paint_lines(&self.painter, colors);
        self.paint_faults();
        if let Some(bar) = view.bars.iter().find(|bar| bar.kind == Kind::Reserved) {
            // The label is wider than most reservations, so it may begin before its bar.
            let (rect, text) =
                (self.rect(bar.hours, bar.lanes), format!("Reserved for {}", view.names.job_phrase(bar.job)));
            let width =
                self.painter.layout_no_wrap(text.clone(), medium_font(14.0), colors.text).size().x + 4.0;
            let left = (rect.left() + 6.0).min(self.scale.lanes.right() - width);
            self.write(rect.with_min_x(left).with_max_x(left + width), text, colors.text, colors.panel);
        }
        self.paint_idle();
        bars().for_each(|bar| self.label(bar));
    }

    fn paint_faults(&mut self) {
        let (view, colors) = (self.view, self.colors);
        let color = |is_fault| if is_fault { colors.bad } else { colors.info };
        for band in &view.bands {
            let rect = self.rect(band.hours, band.lanes).intersect(self.scale.lanes);
            self.painter.rect_filled(rect, 2.0, color(band.is_fault).gamma_multiply(0.25));
            if rect.height() >= 4.0 {
                paint_hatch(&self.painter, rect, Stroke::new(1.0, color(band.is_fault).gamma_multiply(0.7)));
            }
        }
        for (node, mark) in view.marks.iter().rev() {
            let rect = self.mark_rect(node.0, mark.hours);
            self.painter.circle_filled(rect.center(), 9.0, colors.panel);
            paint_mark(&self.painter, rect.shrink(2.0), mark.mark, colors);
            self.taken.push(rect);
        }
        for band in view.bands.iter().take(16) {
            let rect = self.rect(band.hours, band.lanes);
            let room = rect.with_min_x(rect.left().max(self.scale.x(self.scale.now)) + 16.0);
            self.write(room, band.label.clone(), color(band.is_fault), colors.panel);
        }
    }

    fn label(&mut self, bar: &Bar) {
        let (mut room, names) = (self.rect(bar.hours, bar.lanes), &self.view.names);
        let is_marked = bar.backfilled && matches!(bar.kind, Kind::Ran | Kind::Runs);
        if is_marked {
            backfilled_mark(&self.painter, room, self.colors);
        }
        if bar.kind == Kind::UntilLimit || room.height() < LABEL {
            return;
        }
        room.min.x = room.left().max(self.scale.lanes.left()) + if is_marked { 15.0 } else { 6.0 };
        let ink =
            if bar.kind == Kind::Runs { ink_on(self.colors.account(bar.account)) } else { self.colors.text };
        if !self.write(room, names.job_title(bar.job), ink, Color32::TRANSPARENT) {
            self.write(room, names.job(bar.job), ink, Color32::TRANSPARENT);
        }
    }

    /// Writes at the left of `room`, unless the text is too long or would touch another label. Returns whether it did.
    fn write(&mut self, room: Rect, text: String, ink: Color32, background: Color32) -> bool {
        let (text, lanes) = (self.painter.layout_no_wrap(text, medium_font(14.0), ink), self.scale.lanes);
        let middle = room.center().y.min(self.y(self.view.nodes) - 8.0).max(self.top + 8.0);
        let place = Align2::LEFT_CENTER.anchor_size(pos2(room.left(), middle), text.size());
        let padded = place.expand2(vec2(3.0, -1.5));
        let fits = padded.right() <= room.right().min(lanes.right())
            && self.taken.iter().all(|other| !other.intersects(padded));
        if fits {
            self.painter.rect_filled(padded, 3.0, background);
            self.painter.galley(place.min.round(), text, ink);
            self.taken.push(padded);
        }
        fits
    }

    fn paint_names(&self, painter: &Painter) {
        let nodes = self
            .view
            .notable
            .iter()
            .map(|one| ((one.node as f32, one.node as f32 + 1.0), &one.name, self.colors.text));
        let nodes = nodes.filter(|((top, bottom), ..)| self.y(*bottom) - self.y(*top) >= LABEL);
        let racks = self.view.groups.iter().map(|group| (group.lanes, &group.name, self.colors.muted));
        let mut taken: Vec<f32> = Vec::new();
        for ((top, bottom), name, ink) in nodes.chain(racks) {
            let middle = self.y(top).midpoint(self.y(bottom));
            if middle - LABEL / 2.0 < self.top
                || taken.iter().any(|other| (other - middle).abs() < 1.2 * LABEL)
            {
                continue;
            }
            let name = painter.layout_no_wrap(name.clone(), medium_font(14.0), ink);
            // A host name from the user's files may be too long for the column.
            if name.size().x <= NAMES + 4.0 {
                painter.galley(
                    pos2(self.scale.lanes.left() - NAMES, middle - name.size().y / 2.0).round(),
                    name,
                    ink,
                );
                taken.push(middle);
            }
        }
    }
}
