//! Which job ran where, as boxes over time: a row for each CPU, node after node.

use std::ops::Range;

use switchyard_drawing::svg::{self, Theme};
use switchyard_drawing::{Axis, Bar, BarStyle, Color, Gantt, Rect, Row, point};
use switchyard_model::{Fleet, SharedSort, SimTime};
use switchyard_scheduler::{Run, Span};

use super::svg::{MARGIN, time_title};

/// The room that the name of a node needs.
const NAME_HEIGHT: f64 = 14.0;
const TOP: f64 = 38.0;
const BOTTOM: f64 = 48.0;

/// The schedule as an SVG document.
pub fn gantt(run: &Run, fleet: &Fleet, caption: &str, width: u32) -> String {
    let mut lanes = Lanes::new(fleet, false);
    let mut spans: Vec<&Span> = run.spans.iter().filter(|span| span.start < span.end).collect();
    spans.shared_sort_by_key(|span| span.start);
    let until = spans.iter().map(|span| span.end.as_secs_f64()).fold(60.0, f64::max);
    let height = (fleet.nodes().len() as f64 * NAME_HEIGHT).clamp(240.0, 1200.0);
    let mut canvas = svg::canvas(width.into(), TOP + height + BOTTOM);
    canvas.title(point(MARGIN, TOP / 2.0), 15.0, caption);
    let rows = fleet.nodes().iter().zip(&lanes.rows).map(|(node, cpus)| Row {
        name: node.name.to_string(),
        weight: cpus.len() as f64,
        is_down: false,
    });
    let bounds = Rect::between(MARGIN, TOP, canvas.bounds.right() - MARGIN, canvas.bounds.bottom() - 26.0);
    let chart = Gantt::fit(&canvas, bounds, Axis::duration(0.0, until), rows.collect());
    chart.draw(&mut canvas);
    time_title(&mut canvas, chart.plot.area);
    for (index, span) in spans.into_iter().enumerate() {
        for rows in lanes.take(span) {
            let mut rect = chart
                .rect(rows.start as f64..rows.end as f64, span.start.as_secs_f64()..span.end.as_secs_f64());
            // A bar narrower than a pixel would not be seen.
            rect.width = rect.width.max(1.0);
            Bar::new(rect, Color::Series(index), BarStyle::Solid).draw(&mut canvas, "");
        }
    }
    svg::picture(caption, canvas, Theme::Light)
}

/// Tracks when each row of the chart becomes free.
pub(crate) struct Lanes {
    /// Whether a row is a GPU rather than a CPU.
    is_gpus: bool,
    /// The range of chart rows for each node.
    rows: Vec<Range<usize>>,
    busy_until: Vec<SimTime>,
}

impl Lanes {
    pub(crate) fn new(fleet: &Fleet, is_gpus: bool) -> Lanes {
        let (mut rows, mut end) = (Vec::new(), 0);
        for node in fleet.nodes() {
            // A node without this resource still has a row.
            let start = end;
            end += if is_gpus { node.capacity.gpus } else { node.capacity.cpus }.max(1) as usize;
            rows.push(start..end);
        }
        Lanes { is_gpus, rows, busy_until: vec![SimTime::ZERO; end] }
    }

    /// Takes the lowest rows that are free on the nodes of an attempt. Adjacent rows make one box.
    pub(crate) fn take(&mut self, span: &Span) -> Vec<Range<usize>> {
        let mut taken = Vec::new();
        for share in span.placement.shares() {
            let rows = self.rows.get(share.node.index()).cloned().unwrap_or_default();
            let count = if self.is_gpus { share.gpus.len() } else { share.cpus.max(1) };
            taken.extend(rows.filter(|row| self.busy_until[*row] <= span.start).take(count as usize));
        }
        taken.shared_sort();
        for row in &taken {
            self.busy_until[*row] = span.end;
        }
        taken.chunk_by(|a, b| a + 1 == *b).map(|group| group[0]..group[0] + group.len()).collect()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::sync::Arc;

    use switchyard_model::{FleetSpec, Job, JobId, JobSpec, Resources, Shape, SimDuration, Truth};
    use switchyard_scheduler::{Policy, ReplayOptions, replay};

    use super::*;

    fn job(id: u64, tasks: u32, runtime: u64) -> Job {
        let shape = Shape::Tasks { tasks, per_task: Resources::cpus(1) };
        let runtime = SimDuration::from_secs(runtime);
        Job {
            spec: Arc::new(JobSpec::new(JobId(id), SimTime::ZERO, runtime, shape)),
            truth: Truth::new(runtime),
        }
    }

    /// Two nodes of two CPUs: job 1 has three CPUs for 100 s, job 2 one for 50 s, job 3 one for 100 s after it.
    #[test]
    fn jobs_never_overlap() {
        let fleet = FleetSpec::uniform("two", 2, Resources::cpus(2)).build().unwrap();
        let jobs = [job(1, 3, 100), job(2, 1, 50), job(3, 1, 100)];
        let policy = Policy::named("easy").unwrap();
        let run = replay(Arc::new(fleet.clone()), &jobs, &policy, ReplayOptions::default()).unwrap();
        let mut lanes = Lanes::new(&fleet, false);
        let boxes: Vec<_> = run.spans.iter().flat_map(|span| lanes.take(span)).collect();
        assert_eq!(boxes, [0..3, 3..4, 3..4]);
        let svg = gantt(&run, &fleet, "<two>", 710);
        // The third job takes the last two thirds of the width, and the last of four rows of 60 pixels.
        let third = r#"x="258.82" y="219" width="434.43" height="58" rx="3" class="fill-c2""#;
        assert!(svg.contains(third) && !svg.contains("<two>"), "{svg}");
        assert!(svg.contains(">150 s<"), "{svg}");
    }
}
