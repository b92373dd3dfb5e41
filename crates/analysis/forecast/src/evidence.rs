//! Checks the simulation against what the real scheduler reported, and words what the files don't explain.
//!
//! A reported reason counts as unexplained in these cases:
//!
//! - The job would start before any running job ends. A job with the reason `Priority` may just be waiting for a
//!   backfill cycle, so it counts only after five minutes, or if its submit time is unknown.
//! - The files list the limits, and the job is within them.
//! - The files lack the reservation, unavailable nodes or array throttle that the reason refers to.
//! - The simulation could never run the job, although Slurm accepted it.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{CollectTree, JobId, JobSpec, SharedSort, SimDuration, SimTime};
use switchyard_scheduler::Reason;
use switchyard_site::snapshot::{BlockingLimit, ClusterSnapshot, GapKind, PartitionAccess, ReportedJob};

use super::cluster::partition_of;
use super::forecaster::Queued;
use super::kubernetes::{DumpNames, StuckPods};
use super::range::AT_ONCE;
use super::runtimes::UNLIMITED;
use super::slurm::diagnosis;
use super::slurm::obstacle::Obstacle;
use super::{LiveCluster, Start};

/// After a job has been eligible for this long, the scheduler is assumed to have considered it. In Slurm, that is several
/// backfill cycles.
pub(super) const EXAMINED: SimDuration = SimDuration::from_secs(300);
/// How often Slurm looks for jobs that are past their time limit.
const LIMIT_CHECK_PERIOD: SimDuration = SimDuration::from_secs(30);

/// Something that the forecast for a job doesn't know.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Unknown {
    pub kind: UnknownKind,
    pub sentence: String,
    /// The command whose output would supply the missing facts.
    pub command: Option<String>,
    /// Whether the start time depends on the assumed end of a job without a deadline. It isn't serialized, because the
    /// headline that needs it is built by the worker that reads the files.
    #[serde(skip)]
    pub(super) is_guessed_start: bool,
    /// Whether the sentence quotes the cluster's warning about the pod, so that the headline needn't repeat it.
    #[serde(skip)]
    pub(super) quotes_warning: bool,
    /// What isn't modeled, if the sentence says only that.
    #[serde(skip)]
    pub(super) unmodeled: Option<String>,
}

/// The kinds of missing knowledge, in order of importance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum UnknownKind {
    /// The simulation doesn't find the obstacle that the real scheduler reported, so its times are only a lower bound.
    Reason,
    /// The files show so little of the cluster that the job gets no times at all.
    Incomplete,
    /// The running jobs don't add up to what the nodes report.
    Allocation,
    /// A request or setting is in the files, but the simulation doesn't follow it.
    Unmodeled,
    /// The files lack something, and the simulation uses a guess.
    Missing,
}

impl Unknown {
    /// `command` is the shell command that would supply the missing facts, or empty if there is none.
    pub(super) fn new(kind: UnknownKind, sentence: String, command: &str) -> Self {
        Unknown {
            kind,
            sentence,
            command: (!command.is_empty()).then(|| command.to_owned()),
            is_guessed_start: false,
            quotes_warning: false,
            unmodeled: None,
        }
    }

    pub(super) const fn rules_out_a_start_time(&self) -> bool {
        matches!(self.kind, UnknownKind::Reason | UnknownKind::Incomplete)
    }

    /// Describes what is unknown, and asks for the output of the command that would supply it.
    pub fn words(&self) -> String {
        self.statements().join(" ")
    }

    /// The sentence, followed by the request for the command's output if there is one.
    pub(super) fn statements(&self) -> Vec<String> {
        let request = self.command.as_ref().map(|command| format!("Add the output of `{command}`."));
        [self.sentence.clone()].into_iter().chain(request).collect()
    }
}

/// The limit that blocks a Slurm job.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct NamedLimit {
    pub(super) sentence: Arc<str>,
    /// The command that prints the limit's value, if the input files don't include it.
    command: Option<Arc<str>>,
    pub(super) is_permanent: bool,
}

impl NamedLimit {
    /// Describes the limit, and names the command that prints its value if that is unknown.
    pub(super) fn words(&self) -> String {
        match &self.command {
            Some(command) => format!("{} To see that limit, add the output of `{command}`.", self.sentence),
            None => self.sentence.to_string(),
        }
    }
}

/// What is known about the quality of the files before anything is simulated.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct Evidence {
    /// Each unknown with the pending jobs that it affects, sorted.
    unknowns: Vec<(Unknown, Vec<JobId>)>,
    pub(super) is_kubernetes: bool,
    pub(super) lists_qos: bool,
    pub(super) lists_associations: bool,
    lists_partitions: bool,
    pub(super) has_completing_jobs: bool,
    pub(super) access: Vec<PartitionAccess>,
    pub(super) has_no_nodes: bool,
    /// Whether the files have no node list, so that the nodes are inferred from the jobs.
    pub(super) lacks_nodes: bool,
    pub(super) lacks_submit_times: bool,
    /// Whether the files of a Slurm cluster have no queue at all.
    pub(super) lacks_jobs: bool,
    /// Sentences about the jobs in the files that couldn't be read.
    pub(super) unread_jobs: Vec<String>,
    /// The assumptions that make the whole forecast unreliable.
    pub(super) cautions: Vec<String>,
    pub(super) stuck_pods: StuckPods,
    /// The objects of a Kubernetes dump. Only the worker that reads the files looks them up.
    #[serde(skip)]
    pub(super) names: Arc<DumpNames>,
    /// The number of placeholder jobs, which hold the resources allocated to jobs that the files don't list.
    pub(super) placeholders: usize,
    /// The pending jobs whose CPUs and GPUs are assumed, sorted.
    pub(super) assumed_sizes: Vec<JobId>,
    /// The pending jobs whose time limits are assumed, sorted.
    pub(super) assumed_limits: Vec<JobId>,
    /// The jobs that a limit never lets start, sorted, each with the reason.
    refusals: Vec<(JobId, Arc<str>)>,
    /// The jobs that Slurm holds back for a limit, sorted.
    limits: Vec<(JobId, NamedLimit)>,
    /// How long after its time limit a job may still hold its nodes.
    kill_delay: SimDuration,
    /// When the first running job ends if every job runs to its time limit.
    first_end: Option<SimTime>,
}

impl Evidence {
    pub(super) fn of(snapshot: &ClusterSnapshot) -> Self {
        let limits: BTreeMap<_, _> =
            snapshot.jobs.iter().map(|job| (job.spec.id, job.spec.limit)).collect_tree();
        let ends = snapshot.initial.running.iter().filter_map(|one| Some(one.start + *limits.get(&one.job)?));
        let jobs_where = |test: fn(&ReportedJob) -> bool| -> Vec<JobId> {
            let jobs = snapshot.reported.iter().filter(|(_, job)| !snapshot.kubernetes && test(job));
            jobs.map(|(job, _)| *job).collect()
        };
        let named = |limit: &BlockingLimit| NamedLimit {
            sentence: Arc::clone(&limit.sentence),
            command: limit.command.map(Arc::from),
            is_permanent: limit.is_permanent,
        };
        let mut evidence = Evidence {
            unknowns: Vec::new(),
            is_kubernetes: snapshot.kubernetes,
            lists_qos: snapshot.lists_qos,
            lists_associations: snapshot.lists_associations,
            lists_partitions: snapshot.lists_partitions,
            has_completing_jobs: snapshot.has_completing_jobs,
            access: snapshot.partition_access(),
            has_no_nodes: snapshot.has_no_nodes,
            lacks_nodes: snapshot.pods.as_ref().map_or(!snapshot.lists_nodes, |state| state.nodes.is_empty()),
            stuck_pods: StuckPods::default(),
            names: Arc::default(),
            lacks_jobs: !snapshot.lists_jobs && !snapshot.kubernetes,
            unread_jobs: snapshot.unread_jobs.clone(),
            cautions: snapshot.cautions.clone(),
            lacks_submit_times: !snapshot.lists_submit_times,
            placeholders: snapshot.reported.values().filter(|job| job.hidden).count(),
            assumed_sizes: jobs_where(|job| !job.size_given),
            assumed_limits: jobs_where(|job| !job.limit_given),
            limits: (snapshot.reported.iter())
                .filter_map(|(job, reported)| Some((*job, named(reported.blocking_limit.as_ref()?))))
                .collect(),
            refusals: (snapshot.reported.iter())
                .filter_map(|(job, reported)| Some((*job, reported.partition_limit.clone()?)))
                .collect(),
            kill_delay: snapshot.kill_wait.map_or(SimDuration::ZERO, |wait| LIMIT_CHECK_PERIOD + wait),
            first_end: ends.min(),
        };
        for gap in &snapshot.gaps {
            let kind = match gap.kind {
                GapKind::Allocation => UnknownKind::Allocation,
                GapKind::Unmodeled => UnknownKind::Unmodeled,
                GapKind::Incomplete => UnknownKind::Incomplete,
                _ => UnknownKind::Missing,
            };
            let unknown =
                Unknown::new(kind, gap.sentence.clone(), gap.command.as_deref().unwrap_or_default());
            evidence.add(Unknown { unmodeled: gap.unmodeled.clone(), ..unknown }, gap.jobs.clone());
        }
        evidence
    }

    /// Adds the time that Slurm may take to kill a job at its time limit, unless `latest` is before any running job reaches
    /// its limit. The simulation itself ends jobs exactly at their limits.
    pub(super) fn with_kill_delay(&self, latest: Start) -> Start {
        match latest {
            Start::At(at) if self.first_end.is_some_and(|end| end <= at) => Start::At(at + self.kill_delay),
            other => other,
        }
    }

    /// Describes the limit that permanently blocks the job, for limits that the simulation doesn't enforce itself.
    pub(super) fn refusal(&self, job: JobId) -> Option<&str> {
        let index = self.refusals.binary_search_by_key(&job, |(job, _)| *job).ok()?;
        Some(&self.refusals[index].1)
    }

    /// Records that each of `jobs` is permanently blocked by the limit that Slurm reported for it.
    pub(super) fn refuse(&mut self, jobs: &[JobId]) {
        let refusals: Vec<_> =
            jobs.iter().filter_map(|job| Some((*job, self.limit(*job)?.words().into()))).collect();
        self.refusals.extend(refusals);
        self.refusals.shared_sort_by_key(|(job, _)| *job);
    }

    /// The limit that Slurm holds the job back for.
    pub(super) fn limit(&self, job: JobId) -> Option<&NamedLimit> {
        let index = self.limits.binary_search_by_key(&job, |(job, _)| *job).ok()?;
        Some(&self.limits[index].1)
    }

    /// Whether the files show too little of what decides when the job starts.
    pub(super) fn is_incomplete(&self, job: JobId) -> bool {
        let affects = |jobs: &[JobId]| jobs.binary_search(&job).is_ok();
        self.unknowns.iter().any(|(unknown, jobs)| unknown.kind == UnknownKind::Incomplete && affects(jobs))
    }

    pub(super) const fn is_dump_without_nodes(&self) -> bool {
        self.is_kubernetes && self.lacks_nodes
    }

    /// Whether the files show an obstacle for the job that isn't simulated.
    pub(super) fn has_obstacle(&self, job: JobId) -> bool {
        let mut reasons = self.unknowns.iter().filter(|(unknown, _)| unknown.kind == UnknownKind::Reason);
        reasons.any(|(_, jobs)| jobs.binary_search(&job).is_ok())
    }

    /// Whether anything at all is unknown about the job.
    pub(super) fn has_unknowns(&self, job: JobId) -> bool {
        self.unknowns.iter().any(|(_, jobs)| jobs.binary_search(&job).is_ok())
    }

    pub(super) fn clear(&mut self) {
        self.refusals.clear();
        self.unknowns.clear();
    }

    pub(super) fn add(&mut self, unknown: Unknown, mut jobs: Vec<JobId>) {
        jobs.shared_sort();
        self.unknowns.push((unknown, jobs));
    }

    /// The command that would show the rule behind one of Slurm's reasons. Empty if the files already have its output.
    pub(super) fn command_for(&self, reason: &str) -> &'static str {
        match Obstacle::of(reason) {
            Obstacle::Limit if reason.starts_with("Assoc") && !self.lists_associations => {
                "sacctmgr -P show assoc tree"
            }
            Obstacle::Limit if !reason.starts_with("Assoc") && !self.lists_qos => "sacctmgr -P show qos",
            Obstacle::Limit if !reason.starts_with("Assoc") && !self.lists_partitions => {
                "scontrol show partition"
            }
            Obstacle::Partition if !self.lists_partitions => "scontrol show partition",
            Obstacle::Licenses => "scontrol show licenses",
            Obstacle::Nodes | Obstacle::Reservation => "scontrol show reservation",
            Obstacle::Topology => "scontrol show topology",
            Obstacle::Resources | Obstacle::Priority | Obstacle::OwnCondition => "scontrol -a -d show job",
            _ => "",
        }
    }
}

/// Everything that the forecast for a job doesn't know, most important first. `by_limits` is its start if all jobs run to their
/// time limits.
pub(super) fn unknowns(live: &LiveCluster, queued: &Queued, by_limits: Start) -> Vec<Unknown> {
    let affects = |jobs: &[JobId]| jobs.binary_search(&queued.spec.id).is_ok();
    let known = live.evidence.unknowns.iter().filter(|(_, jobs)| affects(jobs));
    let mut all: Vec<Unknown> = known.map(|(unknown, _)| unknown.clone()).collect();
    let is_incomplete = all.iter().any(|unknown| unknown.kind == UnknownKind::Incomplete);
    // A job that is held, invalid or larger than a limit allows won't start, whatever else the files lack.
    if (is_incomplete || live.evidence.limit(queued.spec.id).is_some()) && is_stuck(live, queued) {
        return Vec::new();
    }
    if is_incomplete {
        // A newly submitted job that fits on nodes known to be free starts at once, even if the files are incomplete.
        let is_new = live.reported_reason(queued.spec.id).is_empty() && queued.reason.is_none();
        let is_settled = is_new && !live.evidence.lacks_nodes && starts_at_once(live, by_limits);
        for unknown in all.iter_mut().filter(|one| is_settled && one.kind == UnknownKind::Incomplete) {
            unknown.kind = UnknownKind::Missing;
        }
        if !is_settled {
            // Drop the other warnings, which would describe placeholder nodes and jobs.
            all.retain(|unknown| unknown.kind == UnknownKind::Incomplete);
            return all;
        }
    }
    // Pods were checked when their dump was read.
    if !live.evidence.is_kubernetes && all.iter().all(|unknown| unknown.kind != UnknownKind::Reason) {
        all.extend(check(live, queued, starts_at_once(live, by_limits)));
    }
    all.shared_sort_by_key(|unknown| unknown.kind);
    let given = live.slurm.as_ref().map_or(&[][..], |files| &files.background.given_commands);
    for unknown in &mut all {
        unknown.command.take_if(|command| given.contains(&command.as_str()));
    }
    // Don't suggest a command for the unexplained pending reason if another warning says more precisely what is missing. A
    // command that lists volumes is kept if the other warnings only ask for different output.
    let asks_for_volumes =
        |unknown: &Unknown| unknown.command.as_ref().is_some_and(|command| command.contains("pvc,pv"));
    if let [first, others @ ..] = &mut all[..]
        && first.kind == UnknownKind::Reason
        && live.evidence.limit(queued.spec.id).is_none()
        && !live.evidence.is_dump_without_nodes()
        && others.iter().any(|other| {
            other.kind == UnknownKind::Unmodeled
                || other.command.is_some() && (asks_for_volumes(other) || !asks_for_volumes(first))
        })
    {
        first.command = None;
    }
    all
}

/// Whether a Slurm job won't start unless somebody acts, whatever the rest of the cluster is like.
fn is_stuck(live: &LiveCluster, Queued { spec, reason }: &Queued) -> bool {
    let is_over_limit = |reason: &Reason| matches!(reason, Reason::Limit { .. }) && is_permanent(reason);
    matches!(Obstacle::of(live.reported_reason(spec.id)), Obstacle::Held | Obstacle::Invalid)
        || *reason == Some(Reason::Held) && diagnosis::needs_action(live, spec.id)
        || live.evidence.refusal(spec.id).is_some()
        || live.evidence.limit(spec.id).is_some_and(|limit| limit.is_permanent)
        || reason.as_ref().is_some_and(is_over_limit) && live.reported_reason(spec.id).is_empty()
}

/// Whether a job starts in the scheduler's first passes, before anything has ended.
fn starts_at_once(live: &LiveCluster, by_limits: Start) -> bool {
    let first_passes = end_of_first_passes(live);
    by_limits.at().is_some_and(|at| at <= first_passes && live.evidence.first_end.is_none_or(|end| at < end))
}

/// By this time, the main scheduler and the backfill scheduler have both run.
pub(super) fn end_of_first_passes(live: &LiveCluster) -> SimTime {
    let interval = live.policy.discipline.slurm_params().map_or(0, |params| params.bf_interval.max(0));
    live.initial.at + AT_ONCE.max(SimDuration::from_secs(u64::from(interval.unsigned_abs()) + 1))
}

/// Compares the reason that Slurm reported with the one that the simulation finds.
fn check(live: &LiveCluster, Queued { spec, reason }: &Queued, at_once: bool) -> Option<Unknown> {
    let reported = live.reported_reason(spec.id);
    let obstacle = Obstacle::of(reported);
    let simulated = reason.as_ref().map_or(Obstacle::None, |reason| Obstacle::of(reason.slurm_code()));
    let is_examined = spec.submit.max(spec.terms.begin) + EXAMINED < live.initial.at;
    // The simulation frees the resources of COMPLETING jobs at once, so with such jobs an immediate start is no mismatch.
    let is_early = at_once && !live.evidence.has_completing_jobs;
    let is_unexplained = match obstacle {
        Obstacle::Held => false,
        _ if live.evidence.refusal(spec.id).is_some() => false,
        // The job was marked as held when the snapshot was read, and the explanation was recorded then.
        _ if simulated == Obstacle::Held => false,
        Obstacle::Priority | Obstacle::Resources if reason.as_ref().is_some_and(is_permanent) => {
            let sentence = format!(
                "Slurm reports {reported}, but according to these files the job can never run, so they must be incomplete."
            );
            return Some(Unknown::new(UnknownKind::Reason, sentence, "scontrol -d show node"));
        }
        Obstacle::None => is_early && is_examined,
        Obstacle::Priority => is_early && (is_examined || live.evidence.lacks_submit_times),
        Obstacle::Licenses => spec.terms.licences.is_empty() || is_early,
        Obstacle::Limit => simulated != Obstacle::Limit && is_early,
        Obstacle::Nodes if reported.contains("maintenance") || names_unavailable_nodes(reported) => {
            is_early || live.site.reservations.is_empty() && live.initial.unavailable.is_empty()
        }
        Obstacle::Reservation => is_early || spec.terms.reservation.is_none(),
        Obstacle::OwnCondition if reported.starts_with("JobArrayTask") => {
            is_early || spec.terms.array.is_none_or(|task| task.throttle == 0)
        }
        // Slurm takes a few seconds to notice that a begin time has passed or a dependency is satisfied.
        Obstacle::OwnCondition => false,
        Obstacle::Other => true,
        _ => is_early,
    };
    is_unexplained.then(|| unexplained(live, spec.id))
}

/// Slurm also prints `UnavailableNodes:` without any names, for a job that only waits for busy nodes.
fn names_unavailable_nodes(reported: &str) -> bool {
    reported.split_once("UnavailableNodes:").is_some_and(|(_, names)| !names.trim().is_empty())
}

/// Whether no change in the cluster's load could let the job start.
pub(super) fn is_permanent(reason: &Reason) -> bool {
    match reason {
        Reason::Limit { excess, .. } => excess.asked > excess.most,
        _ => matches!(reason.slurm_code(), "BadConstraints" | "PartitionNodeLimit"),
    }
}

/// The caveat for a reported pending reason that the simulation doesn't find.
pub(super) fn unexplained(live: &LiveCluster, job: JobId) -> Unknown {
    let reported = live.reported_reason(job);
    if let Some(NamedLimit { sentence, command, .. }) = live.evidence.limit(job) {
        let (rest, command) = match command {
            Some(command) => ("These files don't have that limit's value.", &**command),
            None => (
                "The jobs in these files don't explain when that will change.",
                live.evidence.command_for(reported),
            ),
        };
        return Unknown::new(UnknownKind::Reason, format!("{sentence} {rest}"), command);
    }
    let sentence = match reported.trim_end_matches('.') {
        "" => "Slurm hasn't started the job, although these files show nothing blocking it.".to_owned(),
        reported => format!("{} These files don't show when that will change.", diagnosis::quote(reported)),
    };
    Unknown::new(UnknownKind::Reason, sentence, live.evidence.command_for(reported))
}

/// When the jobs that are running on the nodes of this job's partition reach their time limits, if all of them have one.
pub(super) fn last_end(live: &LiveCluster, spec: &JobSpec) -> Option<SimTime> {
    let members = partition_of(&live.site, spec).and_then(|partition| partition.nodes.as_ref());
    let limits: BTreeMap<_, _> = live.jobs.iter().map(|job| (job.spec.id, job.spec.limit)).collect_tree();
    let mut last = None;
    for one in &live.initial.running {
        if one.placement.nodes().any(|node| members.is_none_or(|all| all.binary_search(&node).is_ok())) {
            let limit = limits.get(&one.job).filter(|limit| **limit < UNLIMITED)?;
            last = last.max(Some(one.start + *limit));
        }
    }
    last
}
