//! The backfill chart: pending jobs on top, and below them nodes against time, with the gap outlined.

use std::ops::Range;

use egui::{
    Align2, CursorIcon, Id, Key, Painter, Rangef, Rect, Sense, Shape, Stroke, StrokeKind, Ui, WidgetInfo,
    pos2, vec2,
};
use switchyard_actions::words::counted;
use switchyard_view::diagram::gap::{Block, BlockKind, Candidate, GapView, LIMIT_STEP, adjacent, clock};

use super::label;
use crate::access;
use crate::control::{Control, Look, take_bottom, take_left, take_top};
use crate::focus::{is_pressed, slider_key};
use crate::outbox::Outbox;
use crate::ui_colours::{UiColours, ink_on};
use crate::widgets::{paint_dashed_rect, paint_hatch};

struct Chart<'a> {
    painter: &'a Painter,
    colors: &'static UiColours,
    view: &'a GapView,
    plot: Rect,
    /// The lower edge of each node's lane, and last the top of the plot.
    edges: Vec<f32>,
    text_size: f32,
}

pub(super) fn gap_ui(ui: &Ui, mut rect: Rect, view: &GapView, out: &mut Outbox) {
    let is_wide = rect.width() >= 600.0;
    let axis = take_bottom(&mut rect, 18.0);
    let mut names = take_left(&mut rect, if is_wide { 62.0 } else { 26.0 });
    let queue_height = (rect.height() * 0.34).clamp(if view.resize.is_some() { 66.0 } else { 0.0 }, 160.0);
    let queue = take_top(&mut rect, queue_height);
    let queue = queue.with_max_y(queue.bottom() - 6.0);
    let (painter, colors) = (ui.painter(), UiColours::of(ui));
    let chart = Chart {
        painter,
        colors,
        view,
        plot: rect,
        edges: lanes(view, rect),
        text_size: if is_wide { 15.0 } else { 12.0 },
    };
    if is_wide {
        label(painter, take_top(&mut names, 24.0), Align2::LEFT_CENTER, &["Queue"], 14.0, colors.muted);
    }
    chart.node_names(names.x_range());
    chart.nodes();
    chart.time_axis(axis, queue.top());
    match &view.resize {
        Some((job, nodes)) => chart.resize_ui(ui, queue, job, nodes, out),
        None => chart.queue(queue),
    }
}

/// The nodes that the large job needs are drawn to scale. The others are squeezed, and their blocks say so.
fn lanes(view: &GapView, plot: Rect) -> Vec<f32> {
    let weight = |node| if view.reserved.contains(&node) { 1.0 } else { 0.2 };
    let total: f32 = (0..view.node_names.len()).map(weight).sum();
    let mut edges = vec![plot.bottom()];
    for node in 0..view.node_names.len() {
        edges.push(edges[node] - plot.height() * weight(node) / total);
    }
    edges
}

impl Chart<'_> {
    fn x(&self, minutes: f32) -> f32 {
        self.plot.left() + self.plot.width() * (minutes / self.view.span).clamp(0.0, 1.0)
    }

    fn area(&self, nodes: &Range<usize>, minutes: &Range<f32>) -> Rect {
        Rect::from_x_y_ranges(
            self.x(minutes.start)..=self.x(minutes.end),
            self.edges[nodes.end]..=self.edges[nodes.start],
        )
    }

    /// Names the nodes at which the lanes change their scale.
    fn node_names(&self, column: Rangef) {
        let (view, mut ceiling) = (self.view, f32::INFINITY);
        let kind = |node: usize| (view.gap.contains(&node), view.reserved.contains(&node));
        for (node, name) in view.node_names.iter().enumerate() {
            let is_top = node + 1 == view.node_names.len();
            let bottom = if is_top { self.plot.top() + 14.0 } else { self.edges[node] };
            if (node == 0 || is_top || kind(node) != kind(node - 1)) && bottom <= ceiling {
                ceiling = bottom - 14.0;
                let room = Rect::from_x_y_ranges(column.min..=column.max - 4.0, ceiling..=bottom);
                label(self.painter, room, Align2::RIGHT_CENTER, &[name], 12.0, self.colors.muted);
            }
        }
    }

    fn nodes(&self) {
        let (view, colors) = (self.view, self.colors);
        self.painter.rect_filled(self.plot, 3.0, colors.panel);
        let before = 0.0..view.deadline.unwrap_or(0.0);
        let gaps: Vec<Rect> = adjacent(&view.gap).map(|nodes| self.area(&nodes, &before)).collect();
        gaps.iter().for_each(|gap| _ = self.painter.rect_filled(*gap, 3.0, colors.backdrop));
        view.blocks.iter().for_each(|block| self.block(block));
        for gap in &gaps {
            self.painter.rect_stroke(*gap, 3.0, Stroke::new(2.0, colors.text), StrokeKind::Middle);
        }
        // The label goes to the right of whatever has filled the gap so far.
        let (Some(gap), Some(size)) = (gaps.last(), view.gap_size()) else { return };
        let blocks = view.blocks.iter().map(|block| self.area(&block.nodes, &block.minutes));
        let filled = blocks.filter(|block| block.intersects(gap.shrink(3.0))).map(|block| block.right());
        let mut room = gap.with_min_x(filled.fold(gap.left(), f32::max)).shrink(3.0);
        if let Some((_, nodes)) = &view.resize {
            room.min.y = nodes.first().map_or(room.top(), |node| self.edges[*node]);
        }
        self.titled(room, &["The gap", "Gap"], &size, colors.text);
    }

    /// A centered title with a line below it, as far as they fit.
    fn titled(&self, room: Rect, titles: &[&str], detail: &str, color: egui::Color32) {
        if room.height() < 40.0 {
            label(self.painter, room, Align2::CENTER_CENTER, titles, self.text_size, color);
            return;
        }
        let (upper, lower) = room.split_top_bottom_at_y(room.center().y + 2.0);
        label(self.painter, upper, Align2::CENTER_BOTTOM, titles, self.text_size + 4.0, color);
        label(self.painter, lower, Align2::CENTER_TOP, &[detail], self.text_size, self.colors.muted);
    }

    fn block(&self, block: &Block) {
        let rect = self.area(&block.nodes, &block.minutes).shrink(1.0);
        if !rect.is_positive() {
            return;
        }
        let (view, color) = (self.view, self.colors.account(block.color));
        let is_in_gap = view.gap.contains(&block.nodes.start) && view.ends_in_time(block.minutes.start + 1.0);
        let strength = match block.kind {
            BlockKind::Running if is_in_gap || block.job == view.before => 1.0,
            BlockKind::Planned => 0.45,
            _ => 0.28,
        };
        let fill = self.colors.backdrop.lerp_to_gamma(color, strength);
        self.painter.rect_filled(rect, 3.0, fill);
        let name = format!("Job {}", block.job);
        if block.kind == BlockKind::TimedOut {
            self.painter.rect_filled(rect, 3.0, self.colors.bad);
            let texts = [&*format!("{name} timed out"), "Timed out", "Killed", &block.job.to_string()];
            label(self.painter, rect, Align2::CENTER_CENTER, &texts, self.text_size, ink_on(self.colors.bad));
            return;
        }
        if block.kind == BlockKind::Reserved {
            self.painter.rect_stroke(rect, 3.0, Stroke::new(1.5, color), StrokeKind::Inside);
            let title = if view.has_backfill {
                format!("Reserved for job {}", block.job)
            } else {
                format!("{name} starts here")
            };
            let detail = format!("Needs {}", counted(view.reserved.len() as u64, "node"));
            // The dragged job reaches across the lower part.
            let room = if view.resize.is_some() {
                rect.with_max_y(rect.center().y - rect.height() * 0.1)
            } else {
                rect
            };
            return self.titled(room.shrink(4.0), &[&title, &name], &detail, self.colors.text);
        }
        let long = match block.kind {
            _ if !view.reserved.is_empty() && !view.reserved.contains(&block.nodes.start) => {
                format!("{name} ({}, not to scale)", counted(block.nodes.len() as u64, "node"))
            }
            BlockKind::Ended => format!("{name} ended"),
            BlockKind::Planned => format!("{name} goes first"),
            _ => name.clone(),
        };
        let room = rect.shrink2(vec2((rect.width() * 0.08).min(8.0), 0.0));
        label(
            self.painter,
            room,
            Align2::LEFT_CENTER,
            &[&long, &name, &block.job.to_string()],
            self.text_size,
            ink_on(fill),
        );
    }

    fn time_axis(&self, axis: Rect, top: f32) {
        let (view, colors) = (self.view, self.colors);
        let mut ticks = Vec::new();
        if view.now <= view.span {
            self.painter.vline(
                self.x(view.now),
                self.plot.top()..=axis.top() + 3.0,
                Stroke::new(1.5, colors.accent),
            );
            ticks.push((view.now, format!("now {}", clock(view.now)), colors.leader_text));
        }
        if let Some(deadline) = view.deadline.filter(|deadline| *deadline <= view.span) {
            let ends = [pos2(self.x(deadline), top), pos2(self.x(deadline), self.plot.top())];
            self.painter.extend(Shape::dashed_line(&ends, Stroke::new(1.5, colors.muted), 4.0, 3.0));
            ticks.push((deadline, clock(deadline), colors.text));
        }
        let step = 30.0 * (view.span / 120.0).ceil();
        let regular = (0..=(view.span / step) as u8).map(|tick| f32::from(tick) * step);
        ticks.extend(regular.map(|at| (at, clock(at), colors.muted)));
        let mut taken: Vec<f32> = Vec::new();
        for (at, text, color) in ticks {
            let x = self.x(at).min(axis.right() - 26.0);
            if taken.iter().all(|other| (other - x).abs() > 50.0) {
                taken.push(x);
                let room = Rect::from_center_size(pos2(x, axis.center().y + 3.0), vec2(80.0, 16.0));
                label(self.painter, room, Align2::CENTER_CENTER, &[&text], 12.0, color);
            }
        }
    }

    /// A pending job's bar, which is hatched where it would be in the large job's way. Returns the whole bar.
    fn bar(&self, job: &Candidate, limit: f32, row: Rangef) -> Rect {
        let (end, color) = (job.start + limit, self.colors.account(job.color));
        let bar = Rect::from_x_y_ranges(self.x(job.start)..=self.x(end), row);
        let deadline =
            self.view.deadline.filter(|deadline| job.start < *deadline && !self.view.ends_in_time(end));
        let (inside, beyond) = bar.split_left_right_at_x(deadline.map_or(bar.right(), |at| self.x(at)));
        self.painter.rect_filled(inside, 2.0, color);
        if beyond.is_positive() {
            paint_hatch(self.painter, beyond, Stroke::new(1.3, self.colors.bad));
            self.painter.rect_stroke(beyond, 0.0, Stroke::new(1.0, self.colors.bad), StrokeKind::Inside);
        }
        let name = format!("Job {}", job.job);
        let long = format!("{name}: {limit:.0} min limit");
        let texts = [long.as_str(), &name, &job.job.to_string()];
        label(
            self.painter,
            inside.shrink2(vec2(4.0, 0.0)),
            Align2::LEFT_CENTER,
            &texts,
            self.text_size.min(row.span() - 4.0).max(12.0),
            ink_on(color),
        );
        bar
    }

    fn queue(&self, room: Rect) {
        let jobs = &self.view.queue;
        if self.view.now >= self.view.span {
            return;
        }
        // Each bar's height is in proportion to its nodes, and the smallest still has room for its label.
        let nodes = jobs.iter().map(|job| job.nodes as f32);
        let (total, least) = (nodes.clone().sum::<f32>(), nodes.fold(f32::MAX, f32::min).max(1.0));
        let in_plot = self.edges.windows(2).map(|lane| lane[0] - lane[1]).fold(0.0, f32::max);
        let unit = (room.height() / total.max(1.0)).min(in_plot).max(13.0 / least);
        let (mut rest, mut shown) = (room, 0);
        for job in jobs {
            let height = unit * job.nodes as f32;
            if height + if unit * total > room.height() + 0.5 { 13.0 } else { -0.5 } > rest.height() {
                break;
            }
            shown += 1;
            let row = take_top(&mut rest, height).shrink2(vec2(0.0, 0.5));
            let bar = self.bar(job, job.limit, row.y_range());
            let size = counted(job.nodes as u64, "node");
            label(
                self.painter,
                row.with_max_x(bar.left() - 5.0),
                Align2::RIGHT_CENTER,
                &[&size],
                12.0,
                self.colors.muted,
            );
        }
        if shown < jobs.len() {
            let more = format!("and {} more", jobs.len() - shown);
            label(
                self.painter,
                rest.with_min_x(self.x(self.view.now)),
                Align2::LEFT_CENTER,
                &[&more],
                12.0,
                self.colors.muted,
            );
        }
    }

    /// The job's bar as a slider, where it would land, and the button that tries the new limit.
    fn resize_ui(&self, ui: &Ui, room: Rect, job: &Candidate, nodes: &[usize], out: &mut Outbox) {
        let height = (room.height() / 2.0).min(44.0);
        let mut rest = room.with_min_y(room.center().y - height);
        let (header, row) =
            (take_top(&mut rest, height), take_top(&mut rest, height).shrink2(vec2(0.0, 2.0)));
        // Each attempt starts from the job's own limit.
        let (id, pass) = (Id::new("dragged limit"), ui.ctx().cumulative_pass_nr());
        let kept = ui.data(|data| data.get_temp::<(u64, f32)>(id)).filter(|(drawn, _)| drawn + 1 >= pass);
        let before = kept.map_or(job.limit, |(_, limit)| limit);
        let response = ui.interact(row.with_min_x(self.x(job.start)), id, Sense::click_and_drag());
        let response = response.on_hover_and_drag_cursor(CursorIcon::ResizeHorizontal);
        let name = format!("Time limit of job {}", job.job);
        response.widget_info(|| WidgetInfo::slider(true, f64::from(before / LIMIT_STEP), &name));
        let longest = job.limit.max(self.view.span - job.start).max(LIMIT_STEP);
        let spoken = format!("{before:.0} minutes. {}", self.view.verdict(job.start + before));
        let steps = 1.0..=f64::from((longest / LIMIT_STEP).round());
        let set = access::slider(&response, f64::from(before / LIMIT_STEP), steps, || spoken);
        let mut limit = set.map_or(before, |steps| steps as f32 * LIMIT_STEP);
        if let Some(pointer) = response.interact_pointer_pos() {
            limit = (pointer.x - self.plot.left()) / self.plot.width() * self.view.span - job.start;
        }
        let key = slider_key(ui, &response);
        if key == Some(Key::ArrowLeft) {
            // The first press brings a bar that runs off the chart into view.
            limit = (limit - LIMIT_STEP).min(self.view.span - job.start - LIMIT_STEP);
        } else if key == Some(Key::ArrowRight) {
            limit += LIMIT_STEP;
        }
        let limit = ((limit / LIMIT_STEP).round() * LIMIT_STEP).clamp(LIMIT_STEP, longest);
        ui.data_mut(|data| data.insert_temp(id, (pass, limit)));

        let (end, colors) = (job.start + limit, self.colors);
        let tone = if self.view.ends_in_time(end) { colors.ok } else { colors.bad };
        let bar = self.bar(job, limit, row.y_range());
        let handle = Rect::from_center_size(bar.right_center(), vec2(14.0, bar.height() + 4.0));
        self.painter.rect_filled(handle, 4.0, colors.text);
        for offset in [-2.0, 2.0] {
            self.painter.vline(
                handle.center().x + offset,
                handle.y_range().shrink(8.0),
                Stroke::new(1.5, colors.backdrop),
            );
        }
        for nodes in adjacent(nodes) {
            let target = self.area(&nodes, &(job.start..end)).shrink(1.5);
            self.painter.rect_filled(target, 2.0, tone.gamma_multiply(0.25));
            paint_dashed_rect(self.painter, target, Stroke::new(1.5, tone), 4.0, 3.0);
        }
        let verdict = self.view.verdict(end);
        let short = if self.view.ends_in_time(end) { "Fits" } else { "Too long" };
        label(
            self.painter,
            header.with_min_x(bar.left()),
            Align2::LEFT_CENTER,
            &[&verdict, short],
            self.text_size,
            tone,
        );
        let button = row.with_max_x(bar.left() - 8.0);
        let button = button.with_min_x((button.right() - 120.0).max(room.left() - 24.0));
        let text = format!("Try {limit:.0} min");
        let look = if (limit - job.limit).abs() < 1.0 { Look::Raised } else { Look::Gold };
        let button = Control::new(&text, look).show(ui, id.with("try"), button);
        if button.clicked() || response.has_focus() && is_pressed(ui, Key::Enter) {
            out.push(job.set_limit(limit));
        }
    }
}
