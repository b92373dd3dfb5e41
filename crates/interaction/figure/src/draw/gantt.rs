//! Nodes as rows and jobs as bars: solid for the time used, and pale for the rest of the time limit.

use switchyard_actions::words::counted;
use switchyard_drawing::{Bar, BarStyle, Canvas, Color, Dash, Gantt, Label, Rect, Row, point};
use switchyard_format::{long_span, short_span};
use switchyard_model::{JobId, NodeId, Outcome, Placement, SimDuration, SimTime};
use switchyard_sim::{Attempt, JobRecord, JobState};

use super::gantt_sentence::sentence;
use super::{Scene, tags};
use crate::description::MOST_NODES;
use crate::frame::Frame;
use crate::outlook::{attempts, placement, queue};

/// Room above the rows for the word "now".
const HEADROOM: f64 = 24.0;

/// Consecutive rows. A job on part of a node gets that part of its row.
type Band = (f64, f64);

struct Chart<'a> {
    scene: &'a Scene<'a>,
    canvas: &'a mut Canvas,
    gantt: Gantt,
    rows: usize,
}

pub(super) fn draw(scene: &Scene<'_>, canvas: &mut Canvas) -> Frame {
    let (world, bounds) = (scene.world, canvas.bounds);
    let all = world.fleet().nodes();
    let rows = all.len().min(MOST_NODES as usize);
    let row = |row: usize| Row {
        name: all[row].name.to_string(),
        weight: 1.0,
        is_down: scene.is_down(NodeId(row as u32)),
    };
    let inner =
        Rect::between(0.0, HEADROOM, bounds.width, bounds.height.min(HEADROOM + 22.0 + 56.0 * rows as f64));
    let time = scene.window.axis(if canvas.is_narrow() { 4 } else { 7 });
    let gantt = Gantt::fit(canvas, inner, time, (0..rows).map(row).collect());
    scene.now_label(canvas, &gantt.plot);
    gantt.draw(canvas);
    let mut chart = Chart { scene, canvas, gantt, rows };

    let pending = queue(world);
    let yours = scene.yours().filter(|job| job.state == JobState::Pending);
    // The reader's job gets the first pick of room for labels, but is drawn on top, so labels and bars are separate passes.
    let visible =
        || attempts(world).filter(|attempt| attempt.until.is_none_or(|until| until > scene.window.from));
    let is_reserved = |job: JobId| scene.reservations().any(|held| held.job == job);
    let reserved: Vec<_> = scene
        .reservations()
        .filter_map(|held| scene.job(held.job).map(|job| (job, chart.reservation(job, held.at, &held.nodes))))
        .collect();
    let bars: Vec<_> = visible().filter_map(|attempt| Some((attempt, chart.bar(attempt)?))).collect();

    if let Some(job) = yours.filter(|job| !is_reserved(job.spec.id)) {
        chart.expected(job);
    }
    if let Some(job) = scene.yours() {
        chart.too_long(job);
    }
    chart.baseline();
    for (attempt, parts) in bars.iter().filter(|(attempt, _)| scene.is_yours(attempt.job)) {
        chart.bar_label(attempt, parts);
    }
    for (job, bar) in reserved {
        if let Some(bar) = bar {
            chart.reservation_label(job, &bar);
            chart.real_start(job.spec.id, &bar);
        }
    }
    for (attempt, parts) in bars.iter().filter(|(attempt, _)| !scene.is_yours(attempt.job)) {
        chart.bar_label(attempt, parts);
    }
    if let Some(job) = pending
        .first()
        .filter(|job| !is_reserved(**job) && !scene.is_yours(**job))
        .and_then(|job| scene.job(*job))
    {
        chart.expected(job);
    }
    chart.gantt.plot.now_line(chart.canvas, world.now().as_secs_f64());

    let cut = if rows < all.len() { format!("the first {rows} of ") } else { String::new() };
    let alt = format!(
        "A Gantt chart of the jobs on {cut}{}. {}",
        counted(all.len() as u64, "node"),
        scene.counts()
    );
    Frame { sentence: sentence(scene, &pending), alt, plot: Some(chart.gantt.plot), ..Frame::default() }
}

impl Chart<'_> {
    fn x(&self, at: SimTime) -> f64 {
        self.gantt.plot.x(at.as_secs_f64())
    }

    /// Draws a copy of `bar` on each band, and returns the tallest one.
    fn draw(&mut self, key: &str, bar: &Bar, bands: &[Band], from: SimTime, until: SimTime) -> Option<Bar> {
        let draw = |(index, (top, bottom)): (usize, &Band)| {
            let bar = Bar {
                rect: self.gantt.rect(*top..*bottom, from.as_secs_f64()..until.as_secs_f64()),
                ..bar.clone()
            };
            bar.draw(self.canvas, &format!("{key}.{index}"));
            bar
        };
        bands.iter().enumerate().map(draw).max_by(|one, other| one.rect.height.total_cmp(&other.rect.height))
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

    /// Draws an attempt, and returns the solid and the pale part of its tallest bar.
    fn bar(&mut self, attempt: &Attempt) -> Option<[Bar; 2]> {
        let (world, record) = (self.scene.world, self.scene.job(attempt.job)?);
        let color = self.color(attempt.job, attempt.backfilled);
        let (used, limit) =
            (attempt.until.unwrap_or(world.now()), attempt.until.unwrap_or(attempt.from + record.spec.limit));
        let has_failed = attempt.lost.is_some()
            || matches!(record.state, JobState::Finished(outcome) if outcome != Outcome::Completed);
        let (key, bands) =
            (format!("job{}.{}", attempt.job.0, attempt.number), self.bands(placement(world, attempt)?));
        let [pale, solid] = [BarStyle::Pale, BarStyle::Solid].map(|style| job_bar(attempt.job, color, style));
        let pale_until = if limit > used { limit } else { attempt.from };
        let mut pale = self.draw(&format!("{key}.limit"), &pale, &bands, attempt.from, pale_until)?;
        let solid = self.draw(&key, &solid, &bands, attempt.from, used)?;
        for (index, (top, bottom)) in bands.into_iter().enumerate() {
            let whole =
                self.gantt.rect(top..bottom, attempt.from.as_secs_f64()..limit.max(used).as_secs_f64());
            if has_failed {
                let arm = (whole.height / 2.0).min(4.0);
                self.canvas.cross(
                    &format!("{key}.{index}.end"),
                    point(solid.rect.right() + arm + 3.0, whole.center().y),
                    arm,
                );
            } else if color == Color::Yours && attempt.until.is_none() {
                self.canvas
                    .rect(&format!("{key}.{index}.edge"), whole, 3.0)
                    .stroke(color, 1.5, 1.0)
                    .tag(&solid.tags);
            }
        }
        pale.rect = Rect::between(solid.rect.right(), pale.rect.top, pale.rect.right(), pale.rect.bottom());
        Some([solid, pale])
    }

    fn bar_label(&mut self, attempt: &Attempt, parts: &[Bar; 2]) -> Option<Rect> {
        let (name, number) = (self.scene.names.job_title(attempt.job), attempt.job.0.to_string());
        let short = if self.scene.is_yours(attempt.job) { "You" } else { &number };
        let key = format!("job{number}.{}", attempt.number);
        [name.as_str(), short]
            .into_iter()
            .find_map(|text| parts.iter().find_map(|part| part.label(self.canvas, &key, &[text])))
    }

    /// Draws a reservation, and returns its tallest part.
    fn reservation(&mut self, job: &JobRecord, at: SimTime, nodes: &[NodeId]) -> Option<Bar> {
        let (mut bands, id) = (Vec::new(), job.spec.id);
        for row in (0..self.rows as u32).filter(|row| nodes.contains(&NodeId(*row))) {
            extend(&mut bands, (row.into(), f64::from(row) + 1.0));
        }
        let color = if self.scene.is_yours(id) { Color::Yours } else { Color::Reserved };
        let mut bar = job_bar(id, color, BarStyle::Reserved);
        bar.tags += " reservation";
        self.draw(&format!("reservation{}", id.0), &bar, &bands, at, at + job.spec.limit)
    }

    fn reservation_label(&mut self, job: &JobRecord, bar: &Bar) {
        let (id, nodes) = (job.spec.id, job.spec.shape.parts().0);
        let needs = if nodes as usize == self.rows && nodes > 1 {
            format!("all {nodes} nodes")
        } else {
            counted(nodes.into(), "node")
        };
        let (name, title) = (self.scene.names.job_phrase(id), self.scene.names.job_title(id));
        let choices: [(&str, &str); 3] = [
            (&format!("Reserved for {name}"), &format!("Needs {needs}")),
            ("Reserved", &format!("for {name}")),
            (&title, ""),
        ];
        bar.caption(self.canvas, &format!("reservation{}", id.0), &choices);
    }

    /// Marks when a job really starts, with an arrow from its reservation, if the two differ.
    fn real_start(&mut self, job: JobId, reservation: &Bar) -> Option<()> {
        let (planned, start) = (self.scene.differing_reservation(job)?, self.scene.next_start(job)?);
        let Bar { rect, color, ref tags, .. } = *reservation;
        let (key, x, tail) = (format!("start{}", job.0), self.x(start), self.x(planned));
        let ends = [point(x, rect.top), point(x, rect.bottom())];
        self.canvas.line(&key, &ends).stroke(color, 1.5, 1.0).dash(Dash::Dashed).tag(tags);
        if (tail - x).abs() > 12.0 {
            let (y, back) = (rect.top + (rect.height / 2.0).min(14.0), (tail - x).signum());
            let (tip, barb) = (point(x + 3.0 * back, y), x + 8.0 * back);
            let arrow = [point(tail, y), tip, point(barb, y - 4.0), tip, point(barb, y + 4.0)];
            self.canvas.line(&format!("{key}.arrow"), &arrow).stroke(color, 1.5, 1.0).tag(tags);
        }
        let (clock, y) = (self.scene.clock(start), self.gantt.plot.area.top - 15.0);
        let label = |text: String| Label::start(x - 2.0, y).bold(&text, color).tag(tags);
        self.canvas.first_label(&key, [format!("starts at {clock}"), clock].map(label).to_vec()).map(drop)
    }

    /// Whether a reservation is drawn on any of these nodes between these times.
    fn is_taken(&self, nodes: &Placement, from: SimTime, until: SimTime) -> bool {
        self.scene.reservations().any(|held| {
            held.at < until
                && self.scene.job(held.job).is_some_and(|job| from < held.at + job.spec.limit)
                && nodes.nodes().any(|node| held.nodes.contains(&node))
        })
    }

    /// A dashed outline for each band, with the tallest one returned.
    fn outline(
        &mut self,
        key: &str,
        job: JobId,
        held: &Placement,
        from: SimTime,
        length: SimDuration,
    ) -> Option<Bar> {
        let (bar, bands) = (job_bar(job, self.color(job, false), BarStyle::Planned), self.bands(held));
        self.draw(key, &bar, &bands, from, from + length)
    }

    /// Where a pending job without a reservation is going to run.
    fn expected(&mut self, job: &JobRecord) -> Option<()> {
        let (id, limit) = (job.spec.id, job.spec.limit);
        let (at, held) = self.scene.outlook.own.start_after(id, self.scene.world.now())?;
        let (key, name) = (format!("expected{}", id.0), self.scene.names.job_title(id));
        let bar = self.outline(&key, id, held, at, limit)?;
        let with_limit = format!("{name}, {}", short_span(limit));
        let texts =
            if self.scene.is_yours(id) { [with_limit.as_str(), &name, "You"] } else { [name.as_str(); 3] };
        bar.label(self.canvas, &key, &texts);
        Some(())
    }

    /// The gap that the reader's job would fit into with a shorter time limit, and how far it sticks out.
    fn too_long(&mut self, job: &JobRecord) -> Option<()> {
        let (longest, shorter) =
            self.scene.outlook.longest_fit.as_ref().filter(|(longest, _)| job.spec.limit > *longest)?;
        let (id, (at, held)) = (job.spec.id, shorter.start_after(job.spec.id, SimTime::ZERO)?);
        let bar = self.outline("gap", id, held, at, job.spec.limit)?;
        let whole = bar.rect;
        let excess = Rect::between(self.x(at + *longest), whole.top, whole.right(), whole.bottom());
        Bar { rect: excess, color: Color::Failed, style: BarStyle::Hatched, tags: "failed".to_owned() }
            .draw(self.canvas, "excess");
        self.canvas.reserve(excess);
        let fitting = Rect::between(whole.left, whole.top, excess.left, whole.bottom());
        Bar { rect: fitting, ..bar }.label(
            self.canvas,
            "gap",
            &[&format!("{} would fit", short_span(*longest)), &short_span(*longest)],
        );
        let text = format!("{} too long", short_span(job.spec.limit - *longest));
        let label = Label::start(whole.right() + 8.0, whole.center().y).size(self.canvas.font);
        self.canvas.label("excess", label.bold(&text, Color::Failed).halo().tag("failed")).map(drop)
    }

    /// Where the reader's job would have run without backfill, unless a reservation is drawn there.
    fn baseline(&mut self) -> Option<()> {
        let job = self.scene.yours().filter(|job| job.state != JobState::Pending && job.attempt == 1)?;
        let (id, (other, name)) = (job.spec.id, self.scene.outlook.baseline.as_ref()?);
        let later = other.start(id).filter(|later| *later > job.started_at)?;
        if self.is_taken(&job.placement, later, later + job.spec.limit) {
            return None;
        }
        let bar = self.outline("baseline", id, &job.placement, later, job.spec.limit)?;
        let ghost = bar.rect;
        bar.label(self.canvas, "baseline", &[&switchyard_format::capital(name), "Without"]);
        let end = if job.state == JobState::Running { job.started_at + job.spec.limit } else { job.ended_at };
        let (tip, y, tags) = (self.x(end) + 6.0, ghost.center().y, tags(Color::Yours, id));
        if tip + 20.0 < ghost.left {
            let head = [point(tip + 5.0, y - 4.0), point(tip, y), point(tip + 5.0, y + 4.0)];
            self.canvas.line("sooner.head", &head).stroke(Color::Yours, 1.5, 1.0).tag(&tags);
            let between = Rect::between(tip + 8.0, y - 10.0, ghost.left - 2.0, y + 10.0);
            let label = |span: String| {
                let label = Label::middle(between.center().x, y).size(self.canvas.font).within(between);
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
                    .dash(Dash::Dotted)
                    .tag(&tags);
            }
        }
        Some(())
    }
}

/// A bar of `job` that has yet to be placed.
fn job_bar(job: JobId, color: Color, style: BarStyle) -> Bar {
    Bar { rect: Rect::default(), color, style, tags: tags(color, job) }
}

/// Adds a band, or makes the last one longer if the two touch.
fn extend(bands: &mut Vec<Band>, (top, bottom): Band) {
    match bands.last_mut() {
        Some(last) if (last.1 - top).abs() < 1e-9 => last.1 = bottom,
        _ => bands.push((top, bottom)),
    }
}
