//! Nodes as rows and jobs as bars: solid for the time used, and pale for the rest of the time limit.

use switchyard_actions::words::counted;
use switchyard_format::{long_span, short_span};
use switchyard_model::{JobId, NodeId, Outcome, Placement, SimDuration, SimTime};
use switchyard_sim::{Attempt, JobRecord, JobState};

use super::gantt_sentence::sentence;
use super::{Scene, tags};
use crate::canvas::{Canvas, Label};
use crate::description::MOST_NODES;
use crate::frame::Frame;
use crate::geometry::{Rect, point};
use crate::outlook::{attempts, placement, queue};
use crate::plot::{Axis, Plot};
use crate::shape::Color;

/// Room above the rows for the word "now".
const HEADROOM: f64 = 24.0;

/// Consecutive rows. A job on part of a node gets that part of its row.
type Band = (f64, f64);

struct Chart<'a> {
    scene: &'a Scene<'a>,
    canvas: &'a mut Canvas,
    plot: Plot,
    rows: usize,
}

pub(super) fn draw(scene: &Scene<'_>, canvas: &mut Canvas) -> Frame {
    let (world, bounds) = (scene.world, canvas.bounds);
    let all = world.fleet().nodes();
    let rows = all.len().min(MOST_NODES as usize);
    let name = |row: usize| (row as f64 + 0.5, all[row].name.to_string());
    // The axis runs downward, so that the first node is at the top.
    let nodes = Axis::linear(rows as f64, 0.0, (0..rows).map(name).collect());
    let inner =
        Rect::between(0.0, HEADROOM, bounds.width, bounds.height.min(HEADROOM + 22.0 + 56.0 * rows as f64));
    let plot =
        Plot::new(inner, scene.window.axis(if canvas.is_narrow() { 4 } else { 7 }), nodes, canvas.stretch);
    let mut chart = Chart { scene, canvas, plot, rows };
    chart.background();

    let pending = queue(world);
    let yours = scene.yours().filter(|job| job.state == JobState::Pending);
    let reservations = world.plan().map_or(&[][..], |plan| &plan.reservations);
    // The reader's job gets the first pick of room for labels, but is drawn on top, so labels and bars are separate passes.
    let visible =
        || attempts(world).filter(|attempt| attempt.until.is_none_or(|until| until > scene.window.from));
    let mut is_head_drawn = false;
    let mut outlines = Vec::new();
    for reservation in reservations.iter().filter(|reservation| pending.contains(&reservation.job)).take(3) {
        is_head_drawn |= pending.first() == Some(&reservation.job);
        outlines
            .extend(scene.job(reservation.job).map(|job| (job, reservation.at, reservation.nodes.clone())));
    }
    let reserved: Vec<_> =
        outlines.iter().map(|(job, at, nodes)| (*job, chart.reservation(job, *at, nodes))).collect();
    let bars: Vec<_> = visible().filter_map(|attempt| Some((attempt, chart.bar(attempt)?))).collect();

    if let Some(job) = yours.filter(|job| outlines.iter().all(|(other, ..)| other.spec.id != job.spec.id)) {
        chart.expected(job);
    }
    if let Some(job) = scene.yours() {
        chart.too_long(job);
    }
    chart.baseline();
    for (attempt, (solid, whole)) in bars.iter().filter(|(attempt, _)| scene.is_yours(attempt.job)) {
        chart.bar_label(attempt, *solid, *whole);
    }
    for (job, rect) in reserved {
        if let Some(rect) = rect {
            chart.reservation_label(job, rect);
        }
    }
    for (attempt, (solid, whole)) in bars.iter().filter(|(attempt, _)| !scene.is_yours(attempt.job)) {
        chart.bar_label(attempt, *solid, *whole);
    }
    if let Some(job) =
        pending.first().filter(|job| !is_head_drawn && !scene.is_yours(**job)).and_then(|job| scene.job(*job))
    {
        chart.expected(job);
    }
    let (now, area) = (chart.x(world.now()), chart.plot.area);
    chart.canvas.now_line(now, area);

    let cut = if rows < all.len() { format!("the first {rows} of ") } else { String::new() };
    let alt = format!(
        "A Gantt chart of the jobs on {cut}{}. {}",
        counted(all.len() as u64, "node"),
        scene.counts()
    );
    Frame { sentence: sentence(scene, &pending), alt, ..Frame::default() }
}

impl Chart<'_> {
    fn x(&self, at: SimTime) -> f64 {
        self.plot.x(at.as_secs_f64())
    }

    fn rect(&self, (top, bottom): Band, from: SimTime, until: SimTime) -> Rect {
        let rect = Rect::between(self.x(from), self.plot.y(top), self.x(until), self.plot.y(bottom));
        rect.inset((rect.width / 4.0).min(0.75), (rect.height / 8.0).min(1.0))
    }

    fn bands(&self, placement: &Placement) -> Vec<Band> {
        let mut bands = Vec::new();
        for share in placement.0.iter().filter(|share| share.node.index() < self.rows) {
            let gpus = self.scene.world.fleet().node(share.node).map_or(1, |node| node.capacity.gpus.max(1));
            let edge = |slot: u32| f64::from(share.node.0) + f64::from(slot) / f64::from(gpus);
            share.gpus.slots().for_each(|slot| extend(&mut bands, (edge(slot), edge(slot + 1))));
        }
        bands
    }

    fn color(&self, job: JobId, is_backfilled: bool) -> Color {
        match is_backfilled {
            _ if self.scene.is_yours(job) => Color::Yours,
            true => Color::Backfilled,
            // In a large run, most jobs are overtaken at some point, and the color would mean nothing.
            false
                if self.scene.outlook.overtaken.contains(&job) && self.scene.outlook.overtaken.len() <= 2 =>
            {
                Color::Reserved
            }
            false => Color::Running,
        }
    }

    fn background(&mut self) {
        let (area, window) = (self.plot.area, self.scene.window);
        self.canvas.now_label(self.x(self.scene.world.now()), area);
        for row in 0..self.rows {
            let (rect, is_down) = (
                self.rect((row as f64, row as f64 + 1.0), window.from, window.until),
                self.scene.is_down(NodeId(row as u32)),
            );
            let (color, opacity, tag) =
                if is_down { (Color::Failed, 0.18, "failed") } else { (Color::Muted, 0.07, "idle") };
            self.canvas.rect(&format!("row{row}"), rect, 2.0).fill(color, opacity).tag(tag);
        }
        let mut columns = self.plot.clone();
        for (index, tick) in std::mem::take(&mut columns.y_ticks).iter().enumerate() {
            self.canvas.label(
                &format!("row{index}"),
                Label::end(area.left - 8.0, tick.at).plain(&tick.label, Color::Muted),
            );
        }
        self.canvas.axes(&columns);
    }

    /// Draws an attempt, and returns the solid part and the whole of its tallest bar.
    fn bar(&mut self, attempt: &Attempt) -> Option<(Rect, Rect)> {
        let (world, record) = (self.scene.world, self.scene.job(attempt.job)?);
        let color = self.color(attempt.job, attempt.backfilled);
        let (used, limit) =
            (attempt.until.unwrap_or(world.now()), attempt.until.unwrap_or(attempt.from + record.spec.limit));
        let has_failed = attempt.lost.is_some()
            || matches!(record.state, JobState::Finished(outcome) if outcome != Outcome::Completed);
        let tags = tags(color, attempt.job);
        let mut tallest: Option<(Rect, Rect)> = None;
        for (index, band) in self.bands(placement(world, attempt)?).into_iter().enumerate() {
            let key = format!("job{}.{}.{index}", attempt.job.0, attempt.number);
            let (solid, whole) =
                (self.rect(band, attempt.from, used), self.rect(band, attempt.from, limit.max(used)));
            if attempt.until.is_none() {
                let pale = self.canvas.rect(&format!("{key}.limit"), whole, 3.0).fill(color, 0.18).tag(&tags);
                if color == Color::Yours {
                    pale.stroke(color, 1.5, 1.0);
                }
            }
            self.canvas.rect(&key, solid, 3.0).fill(color, 1.0).tag(&tags);
            if has_failed {
                let arm = (solid.height / 2.0).min(4.0);
                self.canvas.cross(
                    &format!("{key}.end"),
                    point(solid.right() + arm + 3.0, solid.center().y),
                    arm,
                );
            }
            if tallest.is_none_or(|(_, other)| whole.height > other.height) {
                tallest = Some((solid, whole));
            }
        }
        tallest
    }

    fn bar_label(&mut self, attempt: &Attempt, solid: Rect, whole: Rect) {
        if whole.height < 13.0 {
            return;
        }
        let (name, color) =
            (self.scene.names.title(attempt.job), self.color(attempt.job, attempt.backfilled));
        let pale = Rect::between(solid.right(), whole.top, whole.right(), whole.bottom());
        let (size, tags) = (self.canvas.font(), tags(color, attempt.job));
        let inside = |rect: Rect, text: &str, color| {
            let label = Label::start(rect.left + (rect.width / 8.0).min(8.0), rect.center().y).size(size);
            label.bold(text, color).within(rect.inset(1.0, -1.0)).tag(&tags)
        };
        let number = attempt.job.0.to_string();
        let short = if self.scene.is_yours(attempt.job) { "You" } else { &number };
        let choices = [name.as_str(), short]
            .map(|text| [inside(solid, text, Color::Surface), inside(pale, text, color)]);
        self.canvas.first_label(&format!("job{}.{}", attempt.job.0, attempt.number), choices.concat());
    }

    /// Draws a reservation, and returns its tallest part.
    fn reservation(&mut self, job: &JobRecord, at: SimTime, nodes: &[NodeId]) -> Option<Rect> {
        let (mut bands, id) = (Vec::new(), job.spec.id);
        for row in (0..self.rows as u32).filter(|row| nodes.contains(&NodeId(*row))) {
            extend(&mut bands, (row.into(), f64::from(row) + 1.0));
        }
        let color = if self.scene.is_yours(id) { Color::Yours } else { Color::Reserved };
        let tags = format!("{} reservation", tags(color, id));
        let rects: Vec<Rect> =
            bands.into_iter().map(|band| self.rect(band, at, at + job.spec.limit)).collect();
        for (index, rect) in rects.iter().enumerate().filter(|(_, rect)| rect.width > 0.0) {
            let key = format!("reservation{}.{index}", id.0);
            self.canvas.rect(&format!("{key}.back"), *rect, 4.0).fill(Color::Surface, 0.8);
            self.canvas.rect(&key, *rect, 4.0).fill(color, 0.05).stroke(color, 1.5, 1.0).tag(&tags);
            self.canvas
                .hatch(&format!("{key}.hatch"), rect.inset(1.5, 1.5), 10.0)
                .stroke(color, 1.0, 0.18)
                .tag(&tags);
        }
        rects.into_iter().max_by(|one, other| one.height.total_cmp(&other.height))
    }

    fn reservation_label(&mut self, job: &JobRecord, rect: Rect) {
        let (id, nodes) = (job.spec.id, job.spec.shape.parts().0);
        let color = if self.scene.is_yours(id) { Color::Yours } else { Color::Reserved };
        let (key, name, size) =
            (format!("reservation{}", id.0), self.scene.names.inline(id), self.canvas.font());
        let y = if rect.height < 90.0 {
            rect.center().y - if rect.height < 36.0 { 0.0 } else { 8.0 }
        } else {
            rect.top + rect.height * 0.3
        };
        let tags = format!("{} reservation", tags(color, id));
        let line = |row: f64| {
            Label::middle(rect.center().x, y + row * (size + 5.0)).size(size).within(rect).halo().tag(&tags)
        };
        let needs = if nodes as usize == self.rows && nodes > 1 {
            format!("all {nodes} nodes")
        } else {
            counted(nodes.into(), "node")
        };
        let second =
            if self.canvas.label(&key, line(0.0).bold(&format!("Reserved for {name}"), color)).is_some() {
                line(1.0).plain(&format!("Needs {needs}"), color)
            } else if self.canvas.label(&key, line(0.0).bold("Reserved", color)).is_some() {
                line(1.0).bold(&format!("for {name}"), color)
            } else {
                line(0.0).bold(&self.scene.names.title(id), color)
            };
        self.canvas.label(&format!("{key}.more"), second);
    }

    /// A dashed outline for each band, with the tallest one returned.
    fn outline(
        &mut self,
        key: &str,
        job: JobId,
        held: &Placement,
        from: SimTime,
        length: SimDuration,
    ) -> Option<Rect> {
        let color = self.color(job, false);
        let rects: Vec<Rect> =
            self.bands(held).into_iter().map(|band| self.rect(band, from, from + length)).collect();
        for (index, rect) in rects.iter().enumerate() {
            let shape = self.canvas.rect(&format!("{key}.{index}"), *rect, 3.0);
            shape.fill(Color::Surface, 0.7).stroke(color, 1.25, 1.0).dashed().tag(&tags(color, job));
        }
        rects.into_iter().max_by(|one, other| one.height.total_cmp(&other.height))
    }

    /// Writes the first text that fits inside `rect`.
    fn outline_label(&mut self, key: &str, job: JobId, rect: Rect, texts: &[&str]) {
        let (color, size) = (self.color(job, false), self.canvas.font());
        let label = |text: &&str| {
            let label = Label::middle(rect.center().x, rect.center().y).size(size).plain(text, color);
            label.within(rect.inset(1.0, -1.0)).tag(&tags(color, job))
        };
        self.canvas.first_label(key, texts.iter().map(label).collect());
    }

    /// Where a pending job without a reservation is going to run.
    fn expected(&mut self, job: &JobRecord) -> Option<()> {
        let (id, limit) = (job.spec.id, job.spec.limit);
        let (at, held) = self.scene.outlook.own.start_after(id, self.scene.world.now())?;
        let (key, name) = (format!("expected{}", id.0), self.scene.names.title(id));
        let rect = self.outline(&key, id, held, at, limit)?;
        let with_limit = format!("{name}, {}", short_span(limit));
        let texts =
            if self.scene.is_yours(id) { [with_limit.as_str(), &name, "You"] } else { [name.as_str(); 3] };
        self.outline_label(&key, id, rect, &texts);
        Some(())
    }

    /// The gap that the reader's job would fit into with a shorter time limit, and how far it sticks out.
    fn too_long(&mut self, job: &JobRecord) -> Option<()> {
        let (longest, shorter) =
            self.scene.outlook.longest_fit.as_ref().filter(|(longest, _)| job.spec.limit > *longest)?;
        let (id, (at, held)) = (job.spec.id, shorter.start_after(job.spec.id, SimTime::ZERO)?);
        let whole = self.outline("gap", id, held, at, job.spec.limit)?;
        let excess = Rect::between(self.x(at + *longest), whole.top, whole.right(), whole.bottom());
        self.canvas.hatch("excess", excess, 6.0).stroke(Color::Failed, 1.75, 1.0).tag("failed");
        self.canvas.reserve(excess);
        let fitting = Rect::between(whole.left, whole.top, excess.left, whole.bottom());
        self.outline_label(
            "gap",
            id,
            fitting,
            &[&format!("{} would fit", short_span(*longest)), &short_span(*longest)],
        );
        let text = format!("{} too long", short_span(job.spec.limit - *longest));
        let label = Label::start(whole.right() + 8.0, whole.center().y).size(self.canvas.font());
        self.canvas.label("excess", label.bold(&text, Color::Failed).halo().tag("failed")).map(drop)
    }

    /// Where the reader's job would have run without backfill.
    fn baseline(&mut self) -> Option<()> {
        let job = self.scene.yours().filter(|job| job.state != JobState::Pending && job.attempt == 1)?;
        let (id, (other, name)) = (job.spec.id, self.scene.outlook.baseline.as_ref()?);
        let later = other.start(id).filter(|later| *later > job.started_at)?;
        let ghost = self.outline("baseline", id, &job.placement, later, job.spec.limit)?;
        self.outline_label("baseline", id, ghost, &[&switchyard_format::capital(name), "Without"]);
        let end = if job.state == JobState::Running { job.started_at + job.spec.limit } else { job.ended_at };
        let (tip, y, tags) = (self.x(end) + 6.0, ghost.center().y, tags(Color::Yours, id));
        if tip + 20.0 < ghost.left {
            let head = [point(tip + 5.0, y - 4.0), point(tip, y), point(tip + 5.0, y + 4.0)];
            self.canvas.line("sooner.head", &head).stroke(Color::Yours, 1.5, 1.0).tag(&tags);
            let between = Rect::between(tip + 8.0, y - 10.0, ghost.left - 2.0, y + 10.0);
            let label = |span: String| {
                let label = Label::middle(between.center().x, y).size(self.canvas.font()).within(between);
                label.bold(&span, Color::Yours).halo().tag(&tags)
            };
            let gain = later.since(job.started_at);
            let texts = [
                format!("{} sooner", long_span(gain)),
                format!("{} sooner", short_span(gain)),
                short_span(gain),
            ];
            let labels = texts.map(label).to_vec();
            let text = self.canvas.first_label("sooner", labels).unwrap_or(Rect::new(
                between.center().x,
                y,
                0.0,
                0.0,
            ));
            for (key, from, to) in [
                ("sooner.left", tip + 4.0, text.left - 2.0),
                ("sooner.right", text.right() + 2.0, ghost.left - 3.0),
            ] {
                self.canvas
                    .line(key, &[point(from, y), point(to, y)])
                    .stroke(Color::Yours, 1.5, 1.0)
                    .dotted()
                    .tag(&tags);
            }
        }
        Some(())
    }
}

/// Adds a band, or makes the last one longer if the two touch.
fn extend(bands: &mut Vec<Band>, (top, bottom): Band) {
    match bands.last_mut() {
        Some(last) if (last.1 - top).abs() < 1e-9 => last.1 = bottom,
        _ => bands.push((top, bottom)),
    }
}
