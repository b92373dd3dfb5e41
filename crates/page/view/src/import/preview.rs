//! What the opened files would run: their cluster, and when their jobs were submitted.

use switchyard_format::{count, listed_up_to, span, unit, units_of};
use switchyard_model::calendar::{date_of, month_name_of, weekday_of};
use switchyard_model::{Job, SimTime};
use switchyard_runs::import::Import;
use switchyard_runs::prepared::Prepared;
use switchyard_runs::run_source::RunSource;
use switchyard_scheduler::{Order, Policy};
use switchyard_sim::World;

use crate::scene_builder::SceneBuilder;
use crate::scene_state::SceneState;
use crate::staging::Staging;

const HOUR: u64 = 3_600;
const DAY: u64 = 24 * HOUR;
const MOST_BARS: u64 = 8;
/// How many jobs are drawn in the queue.
const QUEUED: usize = 9;

#[derive(Debug, PartialEq, Eq)]
pub struct Preview {
    /// `None` without a trace.
    pub arrivals: Option<Arrivals>,
    /// The names and values on the configuration's card.
    pub facts: Vec<(&'static str, String)>,
    /// The labels above and below the picture.
    pub cluster_label: String,
    pub queue_label: String,
}

/// The cluster in the preview's picture.
#[derive(Debug)]
pub struct PreviewCluster {
    world: World,
    builder: SceneBuilder,
    first_jobs: Vec<Job>,
    shown: Option<Staging>,
}

impl PreviewCluster {
    /// The picture, unless the last call returned the same one.
    pub fn changed_scene(&mut self, staging: Staging) -> Option<SceneState> {
        self.builder.staging = staging;
        (self.shown.replace(staging) != Some(staging))
            .then(|| self.builder.preview(&self.world, &self.first_jobs))
    }
}

impl Preview {
    /// `source` is the likeliest run of these files, after it has been read. Without one, only their nodes are shown.
    pub fn of(import: &Import, source: Option<&RunSource>) -> Option<(Preview, PreviewCluster)> {
        let prepared = source.and_then(|source| source.prepared.as_deref());
        let site = import.site();
        let live = source.and_then(RunSource::live);
        let trace = prepared.filter(|_| live.is_none());
        let world = if live.is_some() {
            source?.loaded_world().ok()?
        } else {
            let fleet = trace.map(|trace| &trace.fleet).or_else(|| site?.fleet.as_ref())?;
            World::new(&RunSource::yard(None, 0).scenario, fleet.build().ok()?, Vec::new()).ok()?
        };
        let fleet = world.fleet();
        let nodes = count(fleet.nodes().len() as u64, "node");
        let mut facts =
            vec![("Cluster", format!("{nodes}, {}", count(units_of(fleet, &fleet.capacity()), unit(fleet))))];
        facts.extend(
            site.and_then(|site| site.policy.as_ref()).map(|policy| ("Scheduler", scheduler(policy))),
        );
        facts.extend(prepared.and_then(partitions).map(|names| ("Partitions", names)));

        let is_guessed = site.is_none_or(|site| site.fleet.is_none())
            && import.size_question().is_some_and(|size| size.answer.is_none());
        let cluster_label = match live {
            Some(live) => live.summary(),
            None if is_guessed => format!("A guessed cluster of {nodes}, still idle"),
            None => format!("Your {nodes}, still idle"),
        };
        let queue_label = match source.and_then(|source| source.files().next()) {
            Some(file) if trace.is_some() => {
                format!("The first jobs in {}, colored by team", file.base_name())
            }
            _ => String::new(),
        };
        let arrivals = trace.and_then(|trace| {
            let times: Vec<_> = trace.jobs.iter().map(|job| job.spec.submit).collect();
            let epoch = trace.environment.as_ref().and_then(|environment| environment.unix_start);
            Arrivals::of(
                &times,
                epoch.map(|epoch| epoch.saturating_add(trace.origin.as_micros() / 1_000_000)),
            )
        });
        let builder = SceneBuilder::new(prepared.map_or(&[], |prepared| &prepared.jobs));
        let first_jobs = trace.iter().flat_map(|trace| &trace.jobs).take(QUEUED).cloned().collect();
        Some((
            Preview { arrivals, facts, cluster_label, queue_label },
            PreviewCluster { world, builder, first_jobs, shown: None },
        ))
    }
}

fn scheduler(policy: &Policy) -> String {
    let backfill = if policy.has_backfill() { "Backfill" } else { "No backfill" };
    let order =
        if matches!(policy.order, Order::Fifo) { "oldest job first" } else { "with multifactor priority" };
    format!("{backfill}, {order}")
}

fn partitions(prepared: &Prepared) -> Option<String> {
    let partitions = &prepared.environment.as_ref()?.site.partitions;
    let names: Vec<_> = partitions.iter().map(|partition| partition.name.to_string()).collect();
    (!names.is_empty()).then(|| listed_up_to(4, names, "and"))
}

/// A histogram of submit times.
#[derive(Debug, PartialEq, Eq)]
pub struct Arrivals {
    pub jobs: u64,
    pub period: String,
    /// When each bar begins, and its number of jobs.
    pub bars: Vec<(String, u64)>,
}

impl Arrivals {
    /// `unix_start` is the date of time zero, if the trace has dates.
    fn of(times: &[SimTime], unix_start: Option<u64>) -> Option<Arrivals> {
        let secs = |at: &SimTime| unix_start.unwrap_or(0).saturating_add(at.as_micros() / 1_000_000);
        let (earliest, latest) = (times.iter().min()?, times.iter().max()?);
        let (first, last) = (secs(earliest), secs(latest));
        let round = [60, 300, 900, HOUR, 3 * HOUR, 6 * HOUR, DAY]
            .into_iter()
            .find(|step| last / step - first / step < MOST_BARS);
        let step = round.unwrap_or(DAY * (last / DAY - first / DAY + 1).div_ceil(MOST_BARS));
        let origin = first - first % step.min(DAY);
        let date = |at: u64| format!("{} {}", month_name_of((at / DAY) as i64), date_of((at / DAY) as i64).2);
        let label = |at: u64| match unix_start {
            _ if step < DAY => format!("{:02}:{:02}", at % DAY / HOUR, at / 60 % 60),
            None => format!("Day {}", at / DAY + 1),
            Some(_) if step == DAY => weekday_of((at / DAY) as i64).to_owned(),
            Some(_) => date(at),
        };
        let mut bars: Vec<_> =
            (0..=(last - origin) / step).map(|index| (label(origin + index * step), 0)).collect();
        for at in times {
            bars[((secs(at) - origin) / step) as usize].1 += 1;
        }
        let period = match (unix_start, last / DAY - first / DAY) {
            (Some(_), 0) => format!("Submitted on {}", date(first)),
            (Some(_), 1..365) => format!("Submitted {} to {}", date(first), date(last)),
            _ if first == last => "Submitted together".to_owned(),
            _ => format!("Submitted over {}", span(latest.since(*earliest))),
        };
        Some(Arrivals { jobs: times.len() as u64, period, bars })
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn every_job_is_in_one_of_a_few_bars() {
        let monday_evening = 1_767_650_400;
        let of = |length| {
            Arrivals::of(&[0, length / 2, length].map(SimTime::from_secs), Some(monday_evening)).unwrap()
        };
        for length in [0, 59, HOUR, 7 * DAY, 8 * DAY - 1, 16 * DAY, 4_000 * DAY] {
            let bars = of(length).bars;
            assert!(bars.len() as u64 <= MOST_BARS, "{bars:?}");
            assert_eq!(bars.iter().map(|bar| bar.1).sum::<u64>(), 3);
        }
        assert_eq!(
            of(3 * DAY).bars,
            [("Mon", 1), ("Tue", 0), ("Wed", 1), ("Thu", 1)].map(|(day, jobs)| (day.to_owned(), jobs))
        );
    }
}
