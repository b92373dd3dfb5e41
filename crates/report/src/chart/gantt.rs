//! Which job ran where, as boxes over time: a row for each CPU, node after node.

use std::ops::Range;

use switchyard_model::{Fleet, SimTime};
use switchyard_scheduler::{Run, Span};

use super::svg::{PAPER, document, label, line, text, time_axis};
use super::theme::{INK, LINE, curve};

/// The room that the name of a node needs.
const NAME_HEIGHT: f64 = 14.0;
const LEFT: f64 = 94.0;
const TOP: f64 = 38.0;
const BOTTOM: f64 = 42.0;

/// The schedule as an SVG document.
pub fn gantt(run: &Run, fleet: &Fleet, caption: &str, width: u32) -> String {
    let mut lanes = Lanes::new(fleet);
    let mut spans: Vec<&Span> = run.spans.iter().filter(|span| span.start < span.end).collect();
    spans.sort_by_key(|span| span.start);
    let until = spans.iter().map(|span| span.end.as_secs_f64()).fold(60.0, f64::max);
    let (right, rows) = (f64::from(width) - 16.0, lanes.busy_until.len().max(1));
    let height = (fleet.nodes().len() as f64 * NAME_HEIGHT).clamp(240.0, 1200.0);
    let x = |at: SimTime| LEFT + at.as_secs_f64() / until * (right - LEFT);
    let y = |row: usize| TOP + row as f64 / rows as f64 * height;
    let mut svg = PAPER.to_owned() + &text((f64::from(width) / 2.0, 24.0), "middle", 16, INK.0, caption);
    svg += &line(&[(LEFT, TOP), (LEFT, y(rows)), (right, y(rows))], LINE.0, 1);
    svg += &time_axis(until, (LEFT, right), y(rows));
    let every = fleet.nodes().len().div_ceil((height / NAME_HEIGHT) as usize).max(1);
    for (node, rows) in fleet.nodes().iter().zip(&lanes.rows).step_by(every) {
        svg += &label((LEFT - 6.0, (y(rows.start) + y(rows.end)) / 2.0 + 4.0), "end", &node.name);
    }
    for (index, span) in spans.into_iter().enumerate() {
        // A box narrower than a pixel would not be seen, and an outline would hide a small one.
        let (left, length, color) = (x(span.start), (x(span.end) - x(span.start)).max(1.0), curve(index).0);
        for rows in lanes.take(span) {
            let (top, depth) = (y(rows.start), y(rows.end) - y(rows.start));
            let outline =
                if length > 4.0 && depth > 1.5 { " stroke=\"#FFFFFF\" stroke-width=\"0.5\"" } else { "" };
            svg += &format!(
                "<rect x=\"{left:.1}\" y=\"{top:.2}\" width=\"{length:.1}\" height=\"{depth:.2}\" fill=\"{color}\"{outline}/>\n"
            );
        }
    }
    document(caption, width, TOP + height + BOTTOM, &svg)
}

/// Which rows are in use until when.
struct Lanes {
    /// Of each node.
    rows: Vec<Range<usize>>,
    busy_until: Vec<SimTime>,
}

impl Lanes {
    fn new(fleet: &Fleet) -> Lanes {
        let (mut rows, mut end) = (Vec::new(), 0);
        for node in fleet.nodes() {
            // A node without CPUs still has a row.
            let start = end;
            end += node.capacity.cpus.max(1) as usize;
            rows.push(start..end);
        }
        Lanes { rows, busy_until: vec![SimTime::ZERO; end] }
    }

    /// Takes the lowest rows that are free on the nodes of an attempt. Adjacent rows make one box.
    fn take(&mut self, span: &Span) -> Vec<Range<usize>> {
        let mut taken = Vec::new();
        for share in span.placement.shares() {
            let rows = self.rows.get(share.node.index()).cloned().unwrap_or_default();
            taken.extend(
                rows.filter(|row| self.busy_until[*row] <= span.start).take(share.cpus.max(1) as usize),
            );
        }
        taken.sort_unstable();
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
    fn jobs_lie_side_by_side_and_never_on_each_other() {
        let fleet = FleetSpec::uniform("two", 2, Resources::cpus(2)).build().unwrap();
        let jobs = [job(1, 3, 100), job(2, 1, 50), job(3, 1, 100)];
        let policy = Policy::named("easy").unwrap();
        let run = replay(Arc::new(fleet.clone()), &jobs, &policy, ReplayOptions::default()).unwrap();
        let mut lanes = Lanes::new(&fleet);
        let boxes: Vec<_> = run.spans.iter().flat_map(|span| lanes.take(span)).collect();
        assert_eq!(boxes, [0..3, 3..4, 3..4]);
        let svg = gantt(&run, &fleet, "<two>", 710);
        // 600 pixels for 150 s, and 60 for each CPU.
        let third =
            format!("x=\"294.0\" y=\"218.00\" width=\"400.0\" height=\"60.00\" fill=\"{}\"", curve(2).0);
        assert!(svg.contains(&third) && !svg.contains("<two>"), "{svg}");
        assert!(svg.contains("minutes after the first submission"), "{svg}");
    }
}
