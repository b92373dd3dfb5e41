//! Changes a workload's jobs before they are replayed: their arrivals, sizes, time limits and speed.

use std::sync::Arc;

use switchyard_format::{counted, described, grouped};
use switchyard_model::{Fleet, Job, Oracle, SimDuration, Site};
use switchyard_scheduler::cap_limits;
use switchyard_workload::{
    LimitModel, LoadScale, Report, Shake, TransformError, Workload, fit_terms, limit_by_partition,
    pack_on_fewest_nodes, scale_to,
};

use crate::pool::Pool;
use crate::reservations::join_reservations;

/// The memory of nodes defined by options, none of which sets memory. It exceeds any job's request, and a
/// cluster's total still fits in 64 bits.
pub const AMPLE_MEMORY_MIB: u64 = 1 << 40;

/// The changes to make to the jobs, once the cluster is known. The default makes none.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct JobChanges {
    pub load: Option<LoadScale>,
    pub shake: Option<Shake>,
    /// Whether job requests are scaled to fit the cluster.
    pub scale: bool,
    pub limits: LimitModel,
    /// How many times faster GPU jobs run.
    pub speedup: Option<f64>,
}

impl JobChanges {
    /// Returns the changed jobs, and sentences about the changes.
    pub fn apply(
        &self,
        mut workload: Workload,
        fleet: &Fleet,
        site: &Site,
    ) -> Result<(Workload, Vec<String>), TransformError> {
        let mut notes = Vec::new();
        join_reservations(&mut workload, fleet, site);
        if let Some(load) = &self.load {
            load.apply_on(&mut workload, fleet.capacity().cpus, fleet.capacity().gpus)?;
        }
        if let Some(shake) = &self.shake {
            shake.apply(&mut workload);
        }
        if self.scale {
            let (scaled, report) = scale_to(&workload, fleet);
            notes.push(format!("Scaled to {}: {report}", described(fleet)));
            workload = scaled;
        }
        notes.extend(self.load.and_then(|load| gpu_load_note(load, &workload, fleet)));
        let mut unknown = Report::default();
        fit_terms(&mut workload, fleet, site, &mut unknown);
        pack_on_fewest_nodes(&mut workload, fleet, site, &mut unknown);
        notes.extend(unknown.notes.iter().cloned().chain(unknown.changes()));
        match limit_by_partition(&mut workload, site) {
            0 => {}
            1 => notes.push("1 job has no time limit, so it gets its partition's limit.".to_owned()),
            jobs => notes.push(format!(
                "{} jobs have no time limit, so they get their partition's limit.",
                grouped(jobs)
            )),
        }
        notes.extend(memory_note(&workload, fleet));
        let originals: Vec<SimDuration> = workload.jobs.iter().map(|job| job.spec.limit).collect();
        self.limits.apply(&mut workload);
        if let Some(speedup) = self.speedup {
            let max_time = Pool::of(fleet, site).max_time;
            for job in workload.jobs.iter_mut().filter(|job| job.spec.shape.total().gpus > 0) {
                stretch(job, 1.0 / speedup, max_time);
            }
        }
        if self.limits != LimitModel::AsGiven || self.speedup.is_some_and(|speedup| speedup < 1.0) {
            let capped = cap_limits(&mut workload.jobs, &originals, fleet, site);
            notes.extend((capped > 0).then(|| {
                format!("Capped the time limit of {} at what the site allows.", counted(capped, "job"))
            }));
        }
        Ok((workload, notes))
    }

    /// Adds further changes. Factors multiply, and anything else replaces the earlier value.
    pub fn extend(&mut self, more: &JobChanges) {
        self.load = match (self.load, more.load) {
            (Some(LoadScale::Times(first)), Some(LoadScale::Times(second))) => {
                Some(LoadScale::Times(first * second))
            }
            (first, second) => second.or(first),
        };
        self.shake = more.shake.or(self.shake);
        if more.limits != LimitModel::AsGiven {
            self.limits = more.limits;
        }
        if let Some(factor) = more.speedup {
            self.speedup = Some(self.speedup.unwrap_or(1.0) * factor);
        }
    }
}

pub fn scaled(time: SimDuration, factor: f64) -> SimDuration {
    SimDuration::from_secs_f64(time.as_secs_f64() * factor).unwrap_or(SimDuration::MAX)
}

/// Multiplies a job's runtime and time limit. The limit doesn't grow beyond `max_time`, or its partition would reject the job.
pub fn stretch(job: &mut Job, factor: f64, max_time: Option<SimDuration>) {
    job.truth = job.truth.with_runtime(scaled(Oracle::new().runtime(&job.truth), factor));
    let spec = Arc::make_mut(&mut job.spec);
    spec.limit = scaled(spec.limit, factor).min(max_time.map_or(SimDuration::MAX, |max| max.max(spec.limit)));
}

/// A CPU load can overload the GPUs several times over, so the GPU load is stated too.
fn gpu_load_note(load: LoadScale, workload: &Workload, fleet: &Fleet) -> Option<String> {
    let LoadScale::Percent(_) = load else { return None };
    let percent = LoadScale::gpu_load(workload, fleet.capacity().gpus).filter(|share| *share > 0.0)? * 100.0;
    Some(format!(
        "--load {load} counts CPUs. These jobs now request {percent:.0}% of the GPUs; use --load {load}gpu to \
         scale by GPUs instead."
    ))
}

/// A warning if jobs request memory, but the nodes have no memory size.
fn memory_note(workload: &Workload, fleet: &Fleet) -> Option<String> {
    let asks = |job: &&Job| job.spec.shape.total().memory_mib > 0;
    let jobs = workload.jobs.iter().filter(asks).count();
    let any_amount = fleet.nodes().iter().all(|node| node.capacity.memory_mib >= AMPLE_MEMORY_MIB);
    (jobs > 0 && any_amount).then(|| {
        let ask = if jobs == 1 {
            "1 job requests".to_owned()
        } else {
            format!("{} jobs request", grouped(jobs as u64))
        };
        format!(
            "{ask} memory, but no memory size is set for the nodes, so memory is not a constraint; give the \
             nodes a RealMemory in slurm.conf, or describe them in a JSON file (--fleet in a replay)."
        )
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::assert_matches;

    use switchyard_model::{FleetSpec, Resources};
    use switchyard_traces::{ReadOptions, read};

    use super::*;

    /// The last submission in seconds and the notes, for two jobs that each use 2 of 8 CPUs and 2 GPUs for 100 s.
    fn at_load(load: &str, gpus: u32) -> Result<(f64, Vec<String>), TransformError> {
        let text = b"submit,runtime,nodes,cpus,gpus\n0,100,1,2,2\n50,100,1,2,2\n";
        let (workload, _) = read("jobs.csv", text, &ReadOptions::default()).unwrap();
        let fleet = FleetSpec::uniform("one", 1, Resources { gpus, ..Resources::cpus(8) }).build().unwrap();
        let job_changes = JobChanges { load: Some(load.parse()?), ..JobChanges::default() };
        let (workload, notes) = job_changes.apply(workload, &fleet, &Site::default())?;
        Ok((workload.jobs[1].spec.submit.as_secs_f64(), notes))
    }

    #[test]
    fn a_load_counts_cpus_or_gpus_and_a_cpu_load_states_the_gpu_load() {
        assert_eq!(at_load("50%gpu", 2).unwrap(), (400.0, Vec::new()));
        let (last, notes) = at_load("50%", 2).unwrap();
        assert_eq!((last, notes.len()), (100.0, 1));
        assert!(notes[0].contains("request 200% of the GPUs; use --load 50%gpu"), "{notes:?}");
        assert_eq!(at_load("50%", 0).unwrap(), (100.0, Vec::new()));
        assert_matches!(at_load("50%gpu", 0), Err(TransformError::NoGpus { load }) if load == "50%gpu");
    }
}
