//! Slurm's main scheduler: starts jobs in queue order, and stops in each partition at the first job that doesn't fit.

use switchyard_model::Resources;

use super::SlurmParams;
use super::arrays::Arrays;
use super::partitions::Partitions;
use crate::Work;
use crate::cluster::Pending;
use crate::consumables::{Consumables, LicenseNeed};
use crate::pass::Pass;
use crate::pass::batch::Skip;
use crate::pass::explain::PassOutcome;
use crate::pass::ranking::{Entry, Key};

/// The result of trying one job.
pub(super) enum Turn<'a, 'c> {
    Starts(Key),
    /// The job can't start. `cap`, if set, limits the resources that it may use on each node.
    Blocked {
        job: &'a Pending,
        key: Key,
        cap: Option<&'c [Resources]>,
    },
}

/// The state of a main scheduling pass: how far it got in each partition, and which partitions are blocked.
struct Progress<'a> {
    partitions: Partitions<'a>,
    /// How many jobs of each partition the pass has examined.
    looked: Vec<u32>,
    blocked: Vec<bool>,
    /// The most that later jobs may use on each node: zero on the nodes of blocked partitions. `None` until a partition
    /// is blocked.
    cap: Option<Vec<Resources>>,
    /// The licenses that pending jobs are waiting for.
    short: Vec<LicenseNeed>,
    all_blocked: bool,
}

/// Runs a main pass, over the whole queue if `full` and otherwise to the default depth. Calls `told` for each job that
/// it tries. `queue` may leave out the jobs that `skip` covers.
pub(super) fn main_pass<'a>(
    pass: &mut Pass<'a>,
    queue: impl Iterator<Item = Entry>,
    skip: &Skip,
    params: &SlurmParams,
    full: bool,
    mut told: impl FnMut(&mut Pass<'a>, Turn<'a, '_>),
) {
    let cluster = pass.cluster;
    let mut progress = Progress::new(Partitions::of_site(cluster.site()));
    let mut depth = 0;
    let mut arrays = Arrays::default();
    let has_variants = cluster.options_seen().variants;
    for entry in queue {
        pass.work.passes += Work::SKIPPED_ENTRY;
        // If this task isn't tried, the identical ones right behind it won't be either.
        skip.set(entry.batch);
        if full && !has_variants && progress.is_blocked(entry.partition()) || arrays.is_closed(&entry) {
            continue;
        }
        let Some(queued) = pass.job_of(&entry) else { continue };
        if queued.not_before > pass.now {
            continue;
        }
        for job in queued.alternatives() {
            pass.work.passes += Work::EXAMINED_JOB;
            let is_queued = std::ptr::eq(job, queued);
            let partition = if is_queued { entry.partition() } else { progress.partitions.of(&job.spec) };
            let is_blocked = progress.is_blocked(partition);
            if full && is_blocked {
                continue;
            }
            if pass.is_ineligible_or_kept_out(job) {
                pass.close_gate_at_limit(&entry, job, skip);
                continue;
            }
            if !progress.look(partition, params) {
                continue;
            }
            if !full && depth > params.default_queue_depth {
                return;
            }
            depth += 1;
            skip.set(None);
            if is_blocked {
                arrays.close(&entry);
                continue;
            }
            // Only a backfill cycle starts a heterogeneous job, and no later job passes it until then.
            if job.options().heterogeneous.is_some() && params.has_backfill() {
                progress.block(pass, partition);
                continue;
            }
            // A job blocked by licenses or limits doesn't block later jobs.
            if !progress.licenses(pass, params).covers(job.licenses()) {
                progress.short.extend(job.licenses());
                arrays.close(&entry);
                break;
            }
            if pass.room.bookings.is_some() {
                pass.work.passes += Work::NODE_IN_DETAILED_ATTEMPT * pass.room.nodes().len() as u64;
            }
            match pass.attempt(job, progress.cap.as_deref()) {
                Ok(placement) => {
                    pass.start(job, placement, false);
                    told(pass, Turn::Starts(entry.key));
                    break;
                }
                Err(PassOutcome::Held(_)) => arrays.close(&entry),
                // A job that doesn't fit in a magnetic reservation doesn't block its partition.
                Err(_) if job.reservation() != queued.reservation() => {}
                Err(_) => {
                    told(pass, Turn::Blocked { job, key: entry.key, cap: progress.cap.as_deref() });
                    if params.reserves(&pass.policy.order, entry.key) {
                        progress.block(pass, partition);
                    }
                }
            }
        }
        if progress.all_blocked {
            return;
        }
    }
}

impl<'a> Progress<'a> {
    fn new(partitions: Partitions<'a>) -> Self {
        Progress {
            partitions,
            looked: vec![0; partitions.len()],
            blocked: vec![false; partitions.len()],
            cap: None,
            short: Vec::new(),
            all_blocked: false,
        }
    }

    fn is_blocked(&self, partition: usize) -> bool {
        self.blocked.get(partition) == Some(&true)
    }

    /// Counts a job of the partition. Returns false once `partition_job_depth` is exceeded.
    fn look(&mut self, partition: usize, params: &SlurmParams) -> bool {
        let Some(looked) = self.looked.get_mut(partition) else { return true };
        *looked += 1;
        params.partition_job_depth == 0 || *looked <= params.partition_job_depth
    }

    /// The available licenses. With `bf_licenses`, those that earlier jobs are waiting for are excluded.
    fn licenses(&self, pass: &Pass<'_>, params: &SlurmParams) -> Consumables {
        let mut licenses = pass.licenses();
        if params.bf_licenses {
            licenses.take(&self.short);
        }
        licenses
    }

    /// Blocks further starts in this partition and on its nodes, because its first job is waiting for them.
    fn block(&mut self, pass: &Pass<'_>, partition: usize) {
        if let Some(blocked) = self.blocked.get_mut(partition) {
            *blocked = true;
        }
        if self.partitions.nodes(partition).is_none() {
            self.all_blocked = true;
            return;
        }
        let nodes = pass.room.nodes().len();
        let most = Resources { cpus: u32::MAX, gpus: u32::MAX, memory_mib: u64::MAX };
        let cap = self.cap.get_or_insert_with(|| vec![most; nodes]);
        for node in self.partitions.nodes(partition).unwrap_or_default() {
            if let Some(cap) = cap.get_mut(node.index()) {
                *cap = Resources::default();
            }
        }
        self.all_blocked = self.blocked.iter().all(|blocked| *blocked);
    }
}
