//! The backfill chart: pending jobs on top, and below them nodes against time, with the gap outlined.

use std::ops::Range;

use egui::{CursorIcon, Id, Key, Rangef, Rect, Sense, WidgetInfo, vec2};
use switchyard_actions::words::counted;
use switchyard_drawing::{Axis, Bar, BarStyle, Canvas, Color, Dash, Gantt, Label, Row, point};
use switchyard_view::diagram::gap::{Block, BlockKind, Candidate, GapView, LIMIT_STEP, adjacent, clock};

use crate::access;
use crate::control::{Control, Look, take_top};
use crate::focus::{is_pressed, slider_key};
use crate::html::Painting;
use crate::outbox::Outbox;

struct Chart<'a> {
    canvas: &'a mut Canvas,
    gantt: Gantt,
    view: &'a GapView,
}

pub(super) fn gap_ui(painting: &mut Painting<'_>, canvas: &mut Canvas, view: &GapView, out: &mut Outbox) {
    let mut rect = Rect::from(canvas.bounds);
    let queue_height = (rect.height() * 0.32).clamp(if view.resize.is_some() { 66.0 } else { 0.0 }, 160.0);
    let queue = take_top(&mut rect, queue_height);
    if !canvas.is_narrow() {
        let label = Label::start(canvas.bounds.left, canvas.bounds.top + 12.0).size(14.0);
        canvas.label("queue", label.plain("Queue", Color::Muted));
        rect.min.x += 30.0;
    }
    let span = f64::from(view.span);
    let time = Axis::stepped(0.0, span, 30.0 * (span / 120.0).ceil(), &|minutes| clock(minutes as f32));
    let gantt = Gantt::fit(canvas, rect.into(), time, rows(view));
    let queue = queue.with_min_x(gantt.plot.area.left as f32).with_max_y(queue.bottom() - 6.0);
    let mut chart = Chart { canvas, gantt, view };
    chart.nodes();
    match &view.resize {
        Some((job, nodes)) => chart.resize_ui(painting, queue, job, nodes, out),
        None => chart.queue(queue),
    }
}

/// The first node is at the bottom. Those that the large job needs are drawn to scale, and the others are squeezed.
/// Only the nodes at which that changes are named.
fn rows(view: &GapView) -> Vec<Row> {
    let kind = |node: usize| (view.gap.contains(&node), view.reserved.contains(&node));
    let row = |(node, name): (usize, &String)| {
        let is_named = node == 0 || node + 1 == view.node_names.len() || kind(node) != kind(node - 1);
        Row {
            name: if is_named { name.clone() } else { String::new() },
            weight: if view.reserved.contains(&node) { 1.0 } else { 0.2 },
            is_down: false,
        }
    };
    view.node_names.iter().enumerate().rev().map(row).collect()
}

impl Chart<'_> {
    fn x(&self, minutes: f32) -> f32 {
        self.gantt.plot.x(minutes.into()) as f32
    }

    fn area(&self, nodes: &Range<usize>, minutes: &Range<f32>) -> Rect {
        let count = self.view.node_names.len();
        self.gantt
            .rect(
                self.gantt.span(count - nodes.end..count - nodes.start),
                minutes.start.into()..minutes.end.into(),
            )
            .into()
    }

    fn nodes(&mut self) {
        let (view, plot) = (self.view, &self.gantt.plot);
        if view.now <= view.span {
            self.canvas.label(
                "now",
                plot.x_label(view.now.into()).bold(&format!("now {}", clock(view.now)), Color::Leader),
            );
        }
        if let Some(deadline) = view.deadline.filter(|deadline| *deadline <= view.span) {
            let ends = [self.canvas.bounds.top, plot.area.top].map(|y| point(plot.x(deadline.into()), y));
            self.canvas.line("deadline", &ends).stroke(Color::Muted, 1.5, 1.0).dash(Dash::Dashed);
            self.canvas.label("deadline", plot.x_label(deadline.into()).plain(&clock(deadline), Color::Ink));
        }
        self.gantt.draw(self.canvas);
        view.blocks.iter().for_each(|block| self.block(block));
        self.gap();
        if view.now <= view.span {
            self.gantt.plot.now_line(self.canvas, view.now.into());
        }
    }

    fn gap(&mut self) {
        let (view, before) = (self.view, 0.0..self.view.deadline.unwrap_or(0.0));
        let gaps: Vec<Rect> =
            adjacent(&view.gap).map(|nodes| self.area(&nodes, &before).expand(1.0)).collect();
        for gap in &gaps {
            self.canvas.rect("gap", (*gap).into(), 3.0).stroke(Color::Ink, 2.0, 1.0);
        }
        // The label goes to the right of whatever has filled the gap so far.
        let (Some(gap), Some(size)) = (gaps.last(), view.gap_size()) else { return };
        let blocks = view.blocks.iter().map(|block| self.area(&block.nodes, &block.minutes));
        let filled = blocks.filter(|block| block.intersects(gap.shrink(3.0))).map(|block| block.right());
        let mut room = gap.with_min_x(filled.fold(gap.left(), f32::max)).shrink(3.0);
        if let Some(&node) = view.resize.as_ref().and_then(|(_, nodes)| nodes.first()) {
            room.min.y = self.area(&(node..node + 1), &before).bottom();
        }
        Bar::new(room.into(), Color::Ink, BarStyle::Planned).caption(
            self.canvas,
            "gap",
            &[("The gap", &size), ("Gap", "")],
        );
    }

    fn block(&mut self, block: &Block) {
        let (view, color) = (self.view, Color::Account(block.color));
        let is_in_gap = view.gap.contains(&block.nodes.start) && view.ends_in_time(block.minutes.start + 1.0);
        let (color, style) = match block.kind {
            BlockKind::Running if is_in_gap || block.job == view.before => (color, BarStyle::Solid),
            BlockKind::Running | BlockKind::Ended => (color, BarStyle::Pale),
            BlockKind::TimedOut => (Color::Failed, BarStyle::Solid),
            BlockKind::Planned => (color, BarStyle::Planned),
            BlockKind::Reserved => (color, BarStyle::Reserved),
        };
        let mut bar = Bar::new(self.area(&block.nodes, &block.minutes).into(), color, style);
        let (canvas, name, number) = (&mut *self.canvas, format!("Job {}", block.job), block.job.to_string());
        bar.draw(canvas, &name);
        let texts: &[&str] = match block.kind {
            BlockKind::Reserved => {
                let title = if view.has_backfill {
                    format!("Reserved for job {number}")
                } else {
                    format!("{name} starts here")
                };
                let needs = format!("Needs {}", counted(view.reserved.len() as u64, "node"));
                if view.resize.is_some() {
                    // The dragged job reaches across the lower part.
                    bar.rect.height *= 0.4;
                }
                return bar.caption(canvas, &name, &[(&title, &needs), (&name, &needs)]);
            }
            BlockKind::TimedOut => &[&format!("{name} timed out"), "Timed out", "Killed"],
            _ if !view.reserved.is_empty() && !view.reserved.contains(&block.nodes.start) => {
                &[&format!("{name} ({}, not to scale)", counted(block.nodes.len() as u64, "node"))]
            }
            BlockKind::Ended => &[&format!("{name} ended")],
            BlockKind::Planned => &[&format!("{name} goes first")],
            BlockKind::Running => &[],
        };
        bar.label(canvas, &name, &[texts, &[&name, &number]].concat());
    }

    /// A pending job's bar, which is hatched where it would be in the large job's way. Returns the whole bar.
    fn bar(&mut self, job: &Candidate, limit: f32, row: Rangef) -> Rect {
        let (end, name) = (job.start + limit, format!("Job {}", job.job));
        let whole = Rect::from_x_y_ranges(self.x(job.start)..=self.x(end), row);
        let deadline =
            self.view.deadline.filter(|deadline| job.start < *deadline && !self.view.ends_in_time(end));
        let (inside, beyond) = whole.split_left_right_at_x(deadline.map_or(whole.right(), |at| self.x(at)));
        Bar::new(beyond.into(), Color::Failed, BarStyle::Hatched).draw(self.canvas, "excess");
        let bar = Bar::new(inside.into(), Color::Account(job.color), BarStyle::Solid);
        bar.draw(self.canvas, &name);
        bar.label(
            self.canvas,
            &name,
            &[&format!("{name}: {limit:.0} min limit"), &name, &job.job.to_string()],
        );
        whole
    }

    fn queue(&mut self, room: Rect) {
        let jobs = &self.view.queue;
        if self.view.now >= self.view.span {
            return;
        }
        // Each bar's height is in proportion to its nodes, and the smallest still has room for its label.
        let nodes = jobs.iter().map(|job| job.nodes as f32);
        let (total, least) = (nodes.clone().sum::<f32>(), nodes.fold(f32::MAX, f32::min).max(1.0));
        let node = self.view.reserved.first().copied().unwrap_or(0);
        let in_plot = self.area(&(node..node + 1), &(0.0..0.0)).height() + 2.0;
        let unit = (room.height() / total.max(1.0)).min(in_plot).max(13.1 / least);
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
            let label = Label::end((bar.left() - 5.0).into(), row.center().y.into());
            self.canvas.label("size", label.plain(&size, Color::Muted));
        }
        if shown < jobs.len() {
            let more = format!("and {} more", jobs.len() - shown);
            let label = Label::start(self.x(self.view.now).into(), rest.center().y.into());
            self.canvas.label("more", label.plain(&more, Color::Muted));
        }
    }

    /// The job's bar as a slider, where it would land, and the button that tries the new limit.
    fn resize_ui(
        &mut self,
        painting: &mut Painting<'_>,
        room: Rect,
        job: &Candidate,
        nodes: &[usize],
        out: &mut Outbox,
    ) {
        let ui = painting.ui;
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
            limit = self.gantt.plot.values(pointer.into()).0 as f32 - job.start;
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

        let end = job.start + limit;
        let (tone, short) =
            if self.view.ends_in_time(end) { (Color::Good, "Fits") } else { (Color::Failed, "Too long") };
        let bar = self.bar(job, limit, row.y_range());
        let handle = Rect::from_center_size(bar.right_center(), vec2(14.0, bar.height() + 4.0));
        self.canvas.rect("handle", handle.into(), 4.0).fill(Color::Ink, 1.0);
        for offset in [-2.0, 2.0] {
            let grip = handle.shrink2(vec2(6.25, 8.0)).translate(vec2(offset, 0.0));
            self.canvas.rect("grip", grip.into(), 0.0).fill(Color::Surface, 1.0);
        }
        for nodes in adjacent(nodes) {
            let target = self.area(&nodes, &(job.start..end)).into();
            self.canvas
                .rect("target", target, 2.0)
                .fill(tone, 0.25)
                .stroke(tone, 1.5, 1.0)
                .dash(Dash::Dashed);
        }
        let label =
            Label::start(bar.left().into(), header.center().y.into()).size(self.canvas.font).shrinking();
        self.canvas.first_label(
            "verdict",
            vec![label.clone().plain(&self.view.verdict(end), tone), label.plain(short, tone)],
        );
        let button = row.with_max_x(bar.left() - 8.0);
        let button = button.with_min_x((button.right() - 120.0).max(room.left() - 24.0));
        let text = format!("Try {limit:.0} min");
        let look = if (limit - job.limit).abs() < 1.0 { Look::Raised } else { Look::Gold };
        let control = Control::new(&text, look).html();
        painting.add(button, control.sends(&job.set_limit(limit)).set("data-key", "try"));
        if response.has_focus() && is_pressed(ui, Key::Enter) {
            out.push(job.set_limit(limit));
        }
    }
}
