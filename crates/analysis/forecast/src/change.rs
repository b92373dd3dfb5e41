//! What-ifs: changes to the cluster at the moment of its snapshot.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{
    CollectTree, DependencyKind, InitialState, Job, JobId, JobSpec, NodeId, Oracle, Outcome, SimDuration,
    Truth, UnavailableNode,
};
use switchyard_scheduler::Policy;
use switchyard_settings::duration::parse_time_limit;
use switchyard_settings::{OF_CONF, modify_policy};
use switchyard_site::slurm_conf::expand_hosts;
use switchyard_site::snapshot::{Edits, JobEdit};

use super::kubernetes::QueuedCluster;
use super::slurm::ids;
use super::{ForecastError, LiveCluster};

/// A change's argument is truncated to this many characters for display.
const SHOWN_CHARS: usize = 60;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ChangeKind {
    /// Drains nodes. The argument is a host list.
    #[default]
    Drain,
    /// Returns drained or down nodes to service. The argument is a host list, or `all`.
    Resume,
    /// Cancels jobs. The argument is a list of job IDs, as it is for `Hold`, `Release` and `Top`.
    Cancel,
    Hold,
    Release,
    Top,
    /// Changes a job's time limit. The argument is `JOB=TIME`.
    Limit,
    /// Moves a pending job to another partition. The argument is `JOB=PARTITION`.
    Move,
    /// Changes the scheduling policy. The argument is `NAME[+KEY=VALUE]...`, where the name defaults to the site's policy.
    Policy,
    /// Sets whether the queues of Kueue, Volcano or KAI reclaim quota that they have lent. The argument is `on` or `off`.
    Reclaim,
}

impl ChangeKind {
    /// The corresponding option of `switchyard now`.
    pub const fn flag(self) -> &'static str {
        match self {
            ChangeKind::Drain => "--drain",
            ChangeKind::Resume => "--resume",
            ChangeKind::Cancel => "--cancel",
            ChangeKind::Hold => "--hold",
            ChangeKind::Release => "--release",
            ChangeKind::Top => "--top",
            ChangeKind::Limit => "--time-limit",
            ChangeKind::Move => "--move",
            ChangeKind::Policy => "--policy",
            ChangeKind::Reclaim => "--reclaim",
        }
    }
}

/// A kind of change, and its argument as the user typed it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change(pub ChangeKind, pub String);

impl Change {
    /// Checks that the change can be applied to this cluster.
    pub fn check(&self, live: &LiveCluster) -> Result<(), ForecastError> {
        Case::requested(live, std::slice::from_ref(self)).map(drop)
    }

    /// The same change, with each node, job and partition under its full name. Slurm's job IDs stay as they are.
    #[must_use]
    pub fn spelled_out(&self, live: &LiveCluster) -> Change {
        let (list, value) =
            self.1.split_once('=').map_or((&*self.1, None), |(list, value)| (list, Some(value)));
        let names: Option<Vec<&str>> = match self.0 {
            ChangeKind::Policy | ChangeKind::Reclaim => return self.clone(),
            ChangeKind::Drain | ChangeKind::Resume => nodes(live, list.trim())
                .ok()
                .map(|nodes| nodes.iter().map(|node| &*live.fleet.nodes()[node.index()].name).collect()),
            _ if !live.evidence.is_kubernetes => None,
            _ => jobs(live, list.trim())
                .ok()
                .map(|jobs| jobs.into_iter().filter_map(|job| Some(&*live.reported(job)?.id)).collect()),
        };
        let list = names.map_or_else(|| list.to_owned(), |names| names.join(","));
        Change(self.0, value.map_or_else(|| list.clone(), |value| format!("{list}={}", value.trim())))
    }
}

impl fmt::Display for Change {
    /// Describes the change for a sentence such as "With n1 drained, ...".
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text: String = self.1.chars().take(SHOWN_CHARS).collect();
        text.push_str(if text.len() < self.1.len() { "..." } else { "" });
        let (job, value) = text.split_once('=').unwrap_or_default();
        // A host list can have commas within its brackets.
        let list = |noun| {
            if text.contains(',') && !text.contains('[') {
                let names = self.1.split(',').map(|name| name.trim().chars().take(SHOWN_CHARS).collect());
                format!("{noun} {}", switchyard_format::listed(names.collect(), "and"))
            } else {
                text.clone()
            }
        };
        match self.0 {
            ChangeKind::Drain => write!(f, "{} drained", list("nodes")),
            ChangeKind::Resume if text == "all" => f.write_str("all nodes back in service"),
            ChangeKind::Resume => write!(f, "{} back in service", list("nodes")),
            ChangeKind::Cancel => write!(f, "{} canceled", list("jobs")),
            ChangeKind::Hold => write!(f, "{} held", list("jobs")),
            ChangeKind::Release => write!(f, "{} released", list("jobs")),
            ChangeKind::Top => write!(f, "top priority for {}", list("jobs")),
            ChangeKind::Limit => {
                write!(f, "a time limit of {} for {job}", parse_time_limit(value).unwrap_or_default())
            }
            ChangeKind::Move => write!(f, "job {job} in partition {value}"),
            ChangeKind::Policy if job.is_empty() || job.contains('+') => write!(f, "the policy {text}"),
            ChangeKind::Policy => f.write_str(&text),
            ChangeKind::Reclaim => write!(f, "reclaim {}", text.to_ascii_lowercase()),
        }
    }
}

/// A scenario to simulate: the snapshot with zero or more what-if changes applied.
pub(super) struct Case {
    /// The changed job specs, in the order of the cluster's jobs.
    pub(super) specs: Vec<Arc<JobSpec>>,
    pub(super) cancelled: BTreeSet<JobId>,
    pub(super) initial: InitialState,
    pub(super) policy: Policy,
    /// Overrides whether queues take back their quota.
    pub(super) reclaim: Option<bool>,
    /// The changes to jobs and nodes.
    pub(super) edits: Edits,
    /// Why the changed cluster blocks a job, where the simulation only sees a hold.
    pub(super) causes: BTreeMap<JobId, String>,
    /// The jobs that the changes may have freed from a limit whose value is unknown.
    pub(super) undecided: BTreeSet<JobId>,
    /// Each job with an array in which one failed task satisfies its `afternotok` dependency.
    pub(super) any_failure: BTreeSet<(JobId, JobId)>,
}

impl Case {
    pub(super) fn of(live: &LiveCluster, changes: &[Change]) -> Result<Case, ForecastError> {
        let mut case = Case::requested(live, changes)?;
        case.edits.canceled.clone_from(&case.cancelled);
        if let Some(files) = live.slurm.as_ref().filter(|_| case.edits != Edits::default()) {
            files.derive(live, &mut case)?;
        }
        Ok(case)
    }

    /// Applies the changes to the jobs and nodes that they name, without their consequences for a Slurm queue.
    pub(super) fn requested(live: &LiveCluster, changes: &[Change]) -> Result<Case, ForecastError> {
        let mut case = Case::unchanged(live);
        for Change(kind, text) in changes {
            case.apply(live, *kind, text.trim()).map_err(ForecastError)?;
        }
        case.check_reclaim(live)?;
        let Case { cancelled, initial, .. } = &mut case;
        initial.running.retain(|one| !cancelled.contains(&one.job));
        initial.held.retain(|job| !cancelled.contains(job));
        Ok(case)
    }

    /// The snapshot as it is. Unlike [`of`](Self::of), this doesn't link the snapshot reader into the page's module.
    pub(super) fn unchanged(live: &LiveCluster) -> Case {
        Case {
            specs: live.jobs.iter().map(|job| Arc::clone(&job.spec)).collect(),
            cancelled: BTreeSet::new(),
            initial: InitialState::clone(&live.initial),
            policy: live.policy.clone(),
            reclaim: None,
            edits: Edits::default(),
            causes: BTreeMap::new(),
            undecided: BTreeSet::new(),
            any_failure: BTreeSet::new(),
        }
    }

    fn check_reclaim(&self, live: &LiveCluster) -> Result<(), ForecastError> {
        if self.reclaim.is_some()
            && QueuedCluster::of(live).and_then(|cluster| cluster.kind_in(self)).is_none()
        {
            return Err(ForecastError::of(
                "only Kueue, Volcano and KAI reclaim quota; use a dump that has their queues, and one of their policies",
            ));
        }
        Ok(())
    }

    /// The jobs that were given top priority.
    pub(super) fn top_jobs(&self) -> BTreeSet<JobId> {
        self.specs.iter().filter(|spec| spec.terms.nice == -i32::MAX).map(|spec| spec.id).collect()
    }

    /// The jobs with their runtimes for run number `run`. What-ifs use the same samples, so they can be compared run by run. A
    /// job that would run to its original time limit runs to its new limit, and a job that a shorter limit cuts off fails.
    pub(super) fn jobs(&self, live: &LiveCluster, seed: u64, run: usize) -> Vec<Job> {
        let drawn = |(spec, was): (&Arc<JobSpec>, &Job)| {
            // A limit that comes from the job's partition changes with the partition, and cuts nothing off.
            let has_new_limit = self.edits.jobs.get(&spec.id).is_some_and(|edit| edit.limit.is_some());
            let was = if has_new_limit { &was.spec } else { spec };
            let runtime = live.runtime(was, seed, run);
            let truth = if runtime > spec.limit {
                Truth::new(spec.limit).with_outcome(Outcome::Failed)
            } else {
                Truth::new(if runtime == was.limit { spec.limit } else { runtime })
            };
            Job { spec: Arc::clone(spec), truth }
        };
        let mut jobs: Vec<Job> = self
            .specs
            .iter()
            .zip(&live.jobs)
            .filter(|(spec, _)| !self.cancelled.contains(&spec.id))
            .map(drawn)
            .collect();
        if !self.any_failure.is_empty() {
            self.accept_any_failure(&mut jobs);
        }
        jobs
    }

    /// If a task times out, an `afternotok` dependency on its array only needs the other tasks to end.
    fn accept_any_failure(&self, jobs: &mut [Job]) {
        let array_of = |job: &Job| Some(job.spec.terms.array?.array);
        let failing: BTreeSet<JobId> = jobs
            .iter()
            .filter(|job| Oracle::new().outcome(&job.truth) == Outcome::Failed)
            .filter_map(array_of)
            .collect_tree();
        let arrays: BTreeMap<JobId, JobId> = jobs
            .iter()
            .filter_map(|job| Some((job.spec.id, array_of(job).filter(|array| failing.contains(array))?)))
            .collect_tree();
        for Job { spec, .. } in jobs.iter_mut().filter(|job| !job.spec.terms.after.is_empty()) {
            let JobSpec { id, terms, .. } = Arc::make_mut(spec);
            for on in terms.after.iter_mut().filter(|on| on.kind == DependencyKind::AfterNotOk) {
                if arrays.get(&on.job).is_some_and(|array| self.any_failure.contains(&(*id, *array))) {
                    on.kind = DependencyKind::AfterAny;
                }
            }
        }
    }

    fn apply(&mut self, live: &LiveCluster, kind: ChangeKind, text: &str) -> Result<(), String> {
        match kind {
            ChangeKind::Resume if text == "all" => {
                self.edits.in_service.extend(self.initial.unavailable.drain(..).map(|out| (out.node, true)));
            }
            ChangeKind::Drain | ChangeKind::Resume => {
                let nodes = nodes(live, text)?;
                self.edits.in_service.extend(nodes.iter().map(|node| (*node, kind == ChangeKind::Resume)));
                self.initial.unavailable.retain(|out| !nodes.contains(&out.node));
                let drained = nodes.into_iter().filter(|_| kind == ChangeKind::Drain);
                self.initial.unavailable.extend(drained.map(|node| UnavailableNode {
                    node,
                    down: false,
                    reason: "".into(),
                }));
            }
            ChangeKind::Cancel => self.cancelled.extend(jobs(live, text)?),
            ChangeKind::Hold | ChangeKind::Release => {
                let jobs = waiting(live, text)?;
                self.update(&jobs, &|edit| edit.is_held = Some(kind == ChangeKind::Hold));
                self.initial.held.retain(|job| !jobs.contains(job));
                self.initial.held.extend(jobs.into_iter().filter(|_| kind == ChangeKind::Hold));
            }
            ChangeKind::Top => self.edit(&waiting(live, text)?, |spec| spec.terms.nice = -i32::MAX),
            ChangeKind::Limit => {
                let allowed = SimDuration::from_secs(1)..=SimDuration::from_secs(365 * 86_400);
                let read =
                    text.split_once('=').and_then(|(ids, time)| Some((ids, parse_time_limit(time).ok()?)));
                let Some((ids, limit)) = read.filter(|(_, limit)| allowed.contains(limit)) else {
                    return Err(format!(
                        "expected a job and a time limit of at most one year, such as 4711=2:00:00; found \"{text}\""
                    ));
                };
                let jobs = jobs(live, ids)?;
                self.update(&jobs, &|edit| edit.limit = Some(limit));
                self.edit(&jobs, |spec| spec.limit = limit);
            }
            ChangeKind::Move => {
                let names: Vec<&str> = live.site.partitions.iter().map(|one| &*one.name).collect();
                let Some((ids, name)) = text.split_once('=').filter(|(_, name)| names.contains(&name.trim()))
                else {
                    return Err(format!(
                        "expected JOB=PARTITION with one of this cluster's partitions ({}); found \"{text}\"",
                        names.join(", ")
                    ));
                };
                self.update(&waiting(live, ids)?, &|edit| edit.partition = Some(name.trim().into()));
            }
            ChangeKind::Policy => self.set_policy(live, text).map_err(|error| error.0)?,
            ChangeKind::Reclaim if text.eq_ignore_ascii_case("on") => self.reclaim = Some(true),
            ChangeKind::Reclaim if text.eq_ignore_ascii_case("off") => self.reclaim = Some(false),
            ChangeKind::Reclaim => return Err(format!("expected on or off; found \"{text}\"")),
        }
        Ok(())
    }

    fn update(&mut self, jobs: &BTreeSet<JobId>, update: &dyn Fn(&mut JobEdit)) {
        for job in jobs {
            update(self.edits.jobs.entry(*job).or_default());
        }
    }

    fn edit(&mut self, jobs: &BTreeSet<JobId>, edit: impl Fn(&mut JobSpec)) {
        for spec in self.specs.iter_mut().filter(|spec| jobs.contains(&spec.id)) {
            edit(Arc::make_mut(spec));
        }
    }

    fn set_policy(&mut self, live: &LiveCluster, text: &str) -> Result<(), ForecastError> {
        for part in text.split('+').map(str::trim) {
            let mut policy = self.policy.clone();
            self.policy = match part.split_once('=') {
                None if part == OF_CONF || part == live.policy_name() => live.policy.clone(),
                None => {
                    // A different policy orders the queue by its own rules, so restore the users' nice
                    // values.
                    for spec in self.specs.iter_mut().filter(|spec| spec.terms.nice != -i32::MAX) {
                        Arc::make_mut(spec).terms.nice = live.reported(spec.id).map_or(0, |one| one.nice);
                    }
                    Policy::named(part).map_err(ForecastError::of)?.without_foresight()
                }
                Some((key, _)) if key.eq_ignore_ascii_case("PriorityWeightFairshare") => {
                    return Err(ForecastError::of(
                        "a snapshot doesn't record how much of a priority comes from fair share; use a sacct \
                         dump to compare these weights",
                    ));
                }
                Some((key, value)) => {
                    match modify_policy(&mut policy, key, value).map_err(ForecastError::of)?.first() {
                        Some(note) => return Err(ForecastError(format!("{note}; remove this setting"))),
                        None => policy,
                    }
                }
            };
        }
        self.policy.check().map_err(ForecastError::of)
    }
}

fn nodes(live: &LiveCluster, list: &str) -> Result<BTreeSet<NodeId>, String> {
    let all = live.fleet.nodes();
    let names = expand_hosts(&list.replace(", ", ",").replace(' ', ",")).filter(|names| !names.is_empty());
    let names =
        names.ok_or_else(|| format!("expected a host list, such as n[01-04,07]; found \"{list}\""))?;
    let known: BTreeMap<&str, NodeId> = all.iter().map(|node| (&*node.name, node.id)).collect_tree();
    let [first, last] = [all.first(), all.last()].map(|node| node.map_or("", |node| &node.name));
    let unknown = |name| format!("unknown node \"{name}\"; the nodes are {first} to {last}");
    names.iter().map(|name| known.get(name.as_str()).copied().ok_or_else(|| unknown(name))).collect()
}

fn jobs(live: &LiveCluster, ids: &str) -> Result<BTreeSet<JobId>, String> {
    let mut unseen: BTreeSet<&str> = ids::split(ids).collect_tree();
    // A question may name a step or a truncated list, but a change would then affect more than was asked for.
    let is_inexact = |id: &&&str| id.contains('.') || id.contains('[') && !id.ends_with(']');
    if let Some(id) = unseen.iter().find(is_inexact).filter(|_| live.slurm.is_some()) {
        return Err(format!("{id} is a job step or an incomplete list of tasks; name whole jobs or tasks"));
    }
    let (wanted, mut jobs) = (unseen.clone(), BTreeSet::new());
    for one in &live.reported {
        for id in one.id.split(['_', '+']).take(1).chain([&*one.id]).filter(|id| wanted.contains(id)) {
            unseen.remove(id);
            jobs.insert(one.job);
        }
    }
    // A pod name may omit its namespace. Under Kueue, Volcano or KAI, it selects the job that the pod belongs to.
    unseen.retain(|id| {
        let named = live.find(id);
        let namespace = |job: &JobId| Some(live.reported(*job)?.id.split_once('/')?.0);
        let is_found =
            named.first().is_some_and(|first| named.iter().all(|job| namespace(job) == namespace(first)));
        jobs.extend(named.into_iter().filter(|_| is_found));
        !is_found
    });
    match unseen.first().copied().or(jobs.is_empty().then_some(ids)) {
        Some(id) if live.evidence.is_kubernetes && live.find(id).len() > 1 => {
            Err(format!("several namespaces have a job named {id}; write it as NAMESPACE/NAME"))
        }
        Some(id) => Err(format!(
            "job \"{id}\" is not in the snapshot's queue of pending and running jobs; use the job IDs that {} shows",
            live.list_command()
        )),
        None => Ok(jobs),
    }
}

fn waiting(live: &LiveCluster, ids: &str) -> Result<BTreeSet<JobId>, String> {
    let mut jobs = jobs(live, ids)?;
    jobs.retain(|job| live.started(*job).is_none());
    if jobs.is_empty() {
        Err(format!("job {ids} is already running; choose a pending job"))
    } else {
        Ok(jobs)
    }
}
