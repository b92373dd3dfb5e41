//! The strip that explains backfill, in two bands: the nodes that the first pending job waits for, and all idle GPUs.

mod chart;

use switchyard_actions::words::{counted, deadline, node_name, unit, units_of};
use switchyard_cluster3d::gap::Gap;
use switchyard_cluster3d::reservation::{jobs_on, latest_end};
use switchyard_model::{JobId, SimDuration};
use switchyard_sim::{JobRecord, JobState, World};

use crate::captions::whole_minutes;

/// Smaller differences in time come from launching and reporting, not from the schedule.
const TOLERANCE: SimDuration = SimDuration::from_secs(30);

/// A [`Gap`] as the strip below the scene shows it.
#[derive(Clone, Debug, PartialEq)]
pub struct BackfillGap {
    /// The first pending job's color and name, and when it starts.
    pub color: u8,
    pub job: String,
    pub starts_at: String,
    /// The nodes that it waits for, such as `Node n10`, and what keeps it waiting, at two lengths.
    pub nodes: String,
    pub obstacle: [String; 2],
    /// Such as `31 idle GPUs` and `on 12 nodes`.
    pub idle: [String; 2],
    /// Whether the blocks are running jobs.
    pub is_filled: bool,
    pub blocks: Vec<GapBlock>,
    /// How many more jobs fit, or that none does.
    pub remark: Option<String>,
}

/// A job that fits on the idle GPUs.
#[derive(Clone, Debug, PartialEq)]
pub struct GapBlock {
    pub job: JobId,
    pub color: u8,
    /// The rest of its time limit, as a share of the time until the reserved start. It exceeds 1 for a job on other nodes.
    pub share: f64,
    /// Its label, from the longest to the shortest.
    pub texts: [String; 4],
}

impl BackfillGap {
    pub fn of(world: &World, gap: &Gap, color_of: &dyn Fn(&JobRecord) -> u8) -> Option<Self> {
        let (now, reservation, names, unit) =
            (world.now(), &gap.reservation, world.names(), unit(world.fleet()));
        let wait = reservation.at.since(now);
        let block = |job: &JobRecord| {
            let left =
                if job.state == JobState::Running { latest_end(job).since(now) } else { job.spec.limit };
            let (name, size) = (
                names.job_title(job.spec.id),
                counted(units_of(world.fleet(), &job.spec.shape.total()).into(), unit),
            );
            let verb = if gap.is_filled { "skipped ahead" } else { "would fit" };
            let first = names.job_phrase(reservation.job);
            let place = if left > wait + TOLERANCE {
                format!(", on nodes that {first} won't need")
            } else {
                String::new()
            };
            GapBlock {
                job: job.spec.id,
                color: color_of(job),
                share: left.as_secs_f64() / wait.as_secs_f64(),
                texts: [
                    format!("{name} {verb}: {size} for up to {}{place}", whole_minutes(job.spec.limit)),
                    format!("{name} {verb}: {size}"),
                    format!("{name}: {size}"),
                    name,
                ],
            }
        };
        let mut in_the_way: Vec<JobId> = (reservation.nodes.iter().flat_map(|node| jobs_on(world, *node)))
            .filter(|(job, _)| latest_end(job) <= reservation.at + TOLERANCE)
            .map(|(job, _)| job.spec.id)
            .collect();
        in_the_way.dedup();
        let who = if let [job] = in_the_way[..] { names.job_title(job) } else { "Jobs there".to_owned() };
        Some(BackfillGap {
            color: color_of(world.cluster_state().job(reservation.job)?),
            job: names.job_title(reservation.job),
            starts_at: deadline(reservation.at, now),
            nodes: match reservation.nodes[..] {
                [node] => format!("Node {}", node_name(world.fleet(), node)),
                ref nodes => counted(nodes.len() as u64, "node"),
            },
            obstacle: [format!("{who} may run for another {}", whole_minutes(wait)), "Busy".to_owned()],
            idle: [
                counted(gap.idle_units().into(), &format!("idle {unit}")),
                format!("on {}", counted(gap.idle.len() as u64, "node")),
            ],
            is_filled: gap.is_filled,
            blocks: gap.jobs.iter().filter_map(|job| world.cluster_state().job(*job)).map(block).collect(),
            remark: match (gap.more, gap.jobs.is_empty()) {
                (0, true) if !gap.is_filled && !gap.idle.is_empty() => {
                    Some("No pending job fits here without delaying the first one".to_owned())
                }
                (0, _) => None,
                (more, _) => Some(format!("+{more} more")),
            },
        })
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let BackfillGap { job, starts_at, nodes, obstacle: [obstacle, _], idle: [idle, place], .. } = self;
        let jobs = self
            .blocks
            .iter()
            .map(|block| &block.texts[0])
            .chain(&self.remark)
            .map(|text| format!(" {text}."));
        format!(
            "{nodes}: {obstacle}. {job} starts there by {starts_at}. {idle} {place}.{}",
            String::from_iter(jobs)
        )
    }
}
