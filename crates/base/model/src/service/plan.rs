//! Turns services into jobs, one for each model replica.
//!
//! The number of replicas that a service asks for depends only on its demand, and never on how many it gets. All
//! submissions are therefore known before the run begins, and are the same under every scheduler.
//!
//! The replicas that are needed at time zero have the model loaded already, if they start within a minute. A replica
//! that is evicted or loses a node is requeued, and loads the model again. One that is canceled, by hand or by
//! `PreemptMode=CANCEL`, isn't replaced. If the time limit of its partition is too short for the service, it runs in a
//! copy of that partition without a limit.

use std::collections::VecDeque;
use std::sync::Arc;

use super::{Service, ServiceError, check_count};
use crate::{
    Destination, Fleet, Job, JobId, JobSpec, Names, PerMille, Qos, Resources, Shape, SharedSort, SimDuration,
    SimTime, Site, Truth,
};

/// The limit on demand steps for all services together. It is enough for 20 services with the built-in day for a year and a half.
const MAX_DEMAND_STEPS: u64 = 3_200_000;
const MAX_REPLICA_JOBS: usize = 200_000;
pub(super) const HOUR: SimDuration = SimDuration::from_secs(3_600);
/// A service was already running when the run begins, so a replica that starts before this has its model loaded.
const WARM_START: SimTime = SimTime::from_secs(60);
/// The QOS that Slurm gives a job that names none.
const DEFAULT_QOS: &str = "normal";

/// The services of a run, with their demand and their jobs.
#[derive(Clone, Debug, Default)]
pub struct ServicePlan {
    pub(super) services: Vec<PlannedService>,
    /// All model replicas in order of submission, with consecutive IDs.
    pub(super) replicas: Vec<ModelReplica>,
    /// When a service, by its index, gives up one replica. In order of time.
    pub(super) scale_downs: Vec<(SimTime, usize)>,
    /// See [`earliest_end`](Self::earliest_end).
    pub(super) earliest_end: Option<SimTime>,
}

/// A service in one run.
#[derive(Clone, Debug)]
pub struct PlannedService {
    /// What the user described.
    pub service: Service,
    /// When it ends.
    pub end: SimTime,
    /// Every change of its demand, in thousandths of a replica. The last one is to zero, at `end`.
    pub demand: Vec<(SimTime, u64)>,
}

/// One model replica. It runs until it is canceled.
#[derive(Clone, Debug)]
pub struct ModelReplica {
    /// The index of its service.
    pub service: usize,
    /// The job that the scheduler sees.
    pub job: Job,
}

impl ServicePlan {
    /// Plans `services` next to the training `jobs`. The replicas get the IDs after theirs.
    ///
    /// # Errors
    /// When a service is invalid, doesn't fit the cluster, or needs too many jobs.
    pub fn new(
        services: &[Service],
        fleet: &Fleet,
        site: &Site,
        jobs: &[Job],
    ) -> Result<ServicePlan, ServiceError> {
        check_count(services.len())?;
        let mut steps_left = MAX_DEMAND_STEPS;
        let (mut plan, mut templates, mut scale_ups) = (ServicePlan::default(), Vec::new(), Vec::new());
        for (index, service) in services.iter().enumerate() {
            service.check()?;
            if services[..index].iter().any(|other| other.name == service.name) {
                return Err(service.error("another service has the same name"));
            }
            let end = SimTime::ZERO + service.length_next_to(jobs);
            let too_long =
                || service.error("the run is too long for this demand; end it earlier with until=");
            let mut demand = service.demand_until(end, steps_left).ok_or_else(too_long)?;
            steps_left = steps_left.saturating_sub(demand.len() as u64);
            demand.push((end, 0));
            let mut count = 0;
            for (at, wanted) in wanted_replicas(service, &demand) {
                scale_ups.extend((count..wanted).map(|_| (at, index)));
                plan.scale_downs.extend((wanted..count).map(|_| (at, index)));
                count = wanted;
                if scale_ups.len() > MAX_REPLICA_JOBS {
                    return Err(service.error(
                        "the run would start more than 200,000 model replicas; use a longer delay=, or end it earlier with until=",
                    ));
                }
            }
            templates.push(template(service, end, fleet, site)?);
            plan.services.push(PlannedService { service: service.clone(), end, demand });
        }
        scale_ups.shared_sort();
        plan.scale_downs.shared_sort();
        let mut id = jobs.iter().map(|job| job.spec.id.0).max().unwrap_or(0);
        for (submit, service) in scale_ups {
            let no_ids = || services[service].error("no job IDs are left; use lower IDs in the workload");
            id = id.checked_add(1).ok_or_else(no_ids)?;
            let limit = templates[service].limit - submit.since(SimTime::ZERO);
            let spec = JobSpec { id: JobId(id), submit, limit, ..templates[service].clone() };
            let job = Job { spec: Arc::new(spec), truth: Truth::new(limit) };
            plan.replicas.push(ModelReplica { service, job });
        }
        Ok(plan)
    }

    /// Lets services preempt under Slurm's `preempt/qos`. Call it before [`new`](Self::new).
    ///
    /// A service that names no QOS, and whose name the site doesn't have as one, gets a QOS that may preempt all those of training.
    pub fn grant_preemption(services: &[Service], site: &mut Site, jobs: &mut [Job]) {
        let needs_qos = |service: &&Service| service.qos.is_none() && site.find_qos(&service.name).is_none();
        let new: Vec<&Service> = services.iter().filter(needs_qos).collect();
        if new.is_empty() {
            return;
        }
        for job in jobs {
            if job.spec.terms.qos.is_none() {
                Arc::make_mut(&mut job.spec).terms.qos = Some(DEFAULT_QOS.into());
            }
        }
        if site.find_qos(DEFAULT_QOS).is_none() {
            site.qos.push(Qos { name: DEFAULT_QOS.into(), ..Qos::default() });
        }
        let mut preempt: Vec<Arc<str>> = site.qos.iter().map(|qos| Arc::clone(&qos.name)).collect();
        preempt.retain(|qos| {
            services.iter().all(|service| service.qos.as_ref().unwrap_or(&service.name) != qos)
        });
        for service in new {
            let (name, priority) = (Arc::clone(&service.name), service.priority.into());
            site.qos.push(Qos { name, priority, preempt: preempt.clone(), ..Qos::default() });
        }
    }

    /// The services, in the order in which they were given.
    pub fn services(&self) -> &[PlannedService] {
        &self.services
    }

    /// All model replicas, in order of submission.
    pub fn replicas(&self) -> &[ModelReplica] {
        &self.replicas
    }

    /// The model replica that a job is, if it is one.
    pub fn replica(&self, job: JobId) -> Option<&ModelReplica> {
        let index = job.0.checked_sub(self.replicas.first()?.job.spec.id.0)?;
        self.replicas.get(usize::try_from(index).ok()?)
    }

    /// The service that a job is a model replica of, if it is one.
    pub fn service_of(&self, job: JobId) -> Option<&Service> {
        Some(&self.services.get(self.replica(job)?.service)?.service)
    }

    /// When an attempt of a model replica that starts at `start` has loaded its model. `None` for other jobs.
    pub fn ready_at(&self, job: JobId, start: SimTime) -> Option<SimTime> {
        let is_warm = start < WARM_START && self.replica(job)?.job.spec.submit == SimTime::ZERO;
        Some(if is_warm { start } else { start + self.service_of(job)?.load })
    }

    /// When the last service ends.
    pub fn end(&self) -> SimTime {
        self.services.iter().map(|planned| planned.end).max().unwrap_or_default()
    }

    /// The names of the model replicas, such as `chat-7`.
    pub fn names(&self) -> Names {
        let mut counts = vec![0; self.services.len()];
        let name = |replica: &ModelReplica| {
            counts[replica.service] += 1;
            (replica.job.spec.id, format!("{}-{}", replica.job.spec.user, counts[replica.service]).into())
        };
        Names::of_model_replicas(self.replicas.iter().map(name))
    }
}

/// Each moment at which the autoscaler decides, with the replicas that it wants from then on.
///
/// It wants enough for the highest demand from `delay` ago until `early` from now.
fn wanted_replicas(service: &Service, demand: &[(SimTime, u64)]) -> Vec<(SimTime, u32)> {
    let end = demand.last().map(|(end, _)| *end).unwrap_or_default();
    let mut steps = demand
        .array_windows()
        .map(|[(from, amount), (to, _)]| (*from - service.early, *to + service.delay, *amount))
        .peekable();
    // The steps that can still become the highest, each with the time at which it stops counting. The highest is first.
    let mut window: VecDeque<(SimTime, u64)> = VecDeque::new();
    let (mut at, mut wanted) = (SimTime::ZERO, Vec::new());
    while at < end {
        while let Some((_, until, amount)) = steps.next_if(|(from, ..)| *from <= at) {
            while window.pop_back_if(|(_, other)| *other <= amount).is_some() {}
            window.push_back((until, amount));
        }
        while window.pop_front_if(|(until, _)| *until <= at).is_some() {}
        let (until, highest) = window.front().copied().unwrap_or((end, 0));
        wanted.push((at, service.replicas_for(highest)));
        at = steps.peek().map_or(until, |(from, ..)| until.min(*from));
    }
    wanted.push((end, 0));
    wanted
}

/// The job of a replica that is submitted at time zero. Its time limit ends an hour after the service does.
fn template(service: &Service, end: SimTime, fleet: &Fleet, site: &Site) -> Result<JobSpec, ServiceError> {
    let largest =
        fleet.nodes().iter().map(|node| node.capacity).max_by_key(|node| node.gpus).unwrap_or_default();
    let gpus = service.gpus.min(largest.gpus);
    if service.gpus > fleet.capacity().gpus {
        let total = fleet.capacity().gpus;
        return Err(service.error(&format!("gpus is {}, but the cluster has {total} GPUs", service.gpus)));
    }
    if !service.gpus.is_multiple_of(gpus) {
        return Err(service.error(&format!(
            "gpus must be at most {gpus} or a multiple of it, because a node has {gpus} GPUs"
        )));
    }
    let per_node = Resources { cpus: gpus.min(largest.cpus), gpus, memory_mib: 0 };
    let shape = Shape::Nodes { nodes: service.gpus.checked_div(gpus).unwrap_or(1), per_node };
    let mut spec = JobSpec::new(JobId(0), SimTime::ZERO, end.since(SimTime::ZERO) + HOUR, shape);
    (spec.user, spec.account) = (Arc::clone(&service.name), Arc::clone(service.account()));
    spec.qos = PerMille(service.priority);
    spec.terms.partition.clone_from(&service.partition);
    spec.terms.qos = Some(service.qos.as_ref().unwrap_or(&service.name))
        .filter(|qos| site.find_qos(qos).is_some())
        .cloned();
    if let (Some(qos), None) = (&service.qos, &spec.terms.qos) {
        return Err(service.error(&format!("qos: the site has no QOS \"{qos}\"")));
    }
    let partition = match (site.destination(&spec.terms), &service.partition) {
        (Destination::Partition(index), _) => site.partitions.get(index),
        (_, Some(name)) => {
            return Err(service.error(&format!("partition: the site has no partition \"{name}\"")));
        }
        (_, None) => None,
    };
    if let Some((name, most)) = partition.and_then(|partition| Some((&partition.name, partition.max_time?)))
        && most < spec.limit
    {
        return Err(service.error(&format!(
            "its replicas need a time limit of {}, but partition \"{name}\" allows {most}; choose another with partition=, or end the service earlier with until=",
            spec.limit
        )));
    }
    Ok(spec)
}
