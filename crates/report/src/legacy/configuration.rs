//! The names that `--configs` takes, as policies.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use switchyard_engine::pods;
use switchyard_engine::pods::{Ending, PodKey, PodSchedule, PodSpan};
use switchyard_engine::replay::jobs_of;
use switchyard_engine::replicate::reseeded;
use switchyard_kube::Profile;
use switchyard_model::CollectTree;
use switchyard_scheduler::{Discipline, Family, Policy, ReplayError, ReplayOptions, replay};
use switchyard_workload::LimitModel;
use switchyard_workload::kubernetes::PodTrace;

/// The configuration that has the profile of `--scheduler-config`.
pub const OWN: &str = "K0-own";
/// The configurations that are compared by default.
pub const USUAL: [&str; 8] =
    ["K0", "K0-pack", "K0+gangs=wait", "S0", "D-fifo", "D-random", "D-largest", "D-preempt"];
/// Each name with its policy, and what the released table says about it.
#[rustfmt::skip]
const NAMES: [(&str, &str, &str); 8] = [
    ("K0", "K0", "kube-scheduler 1.34 with its default configuration"),
    ("K0-pack", "K0-pack", "kube-scheduler with bin packing: MostAllocated with weights GPU 5, CPU 1, memory 1"),
    (OWN, "K0", "kube-scheduler with the profile from --scheduler-config"),
    ("S0", "seed-lab", "Slurm with priorities and backfill; each job gets all of its nodes at once"),
    ("D-fifo", "D-fifo", "Baseline: oldest pod first, on the first node that fits"),
    ("D-random", "D-random", "Baseline: pods and nodes in random order"),
    ("D-largest", "D-largest", "Baseline: the pod with the most GPUs first"),
    ("D-preempt", "D-preempt", "Baseline: highest priority first, preempting lower-priority jobs"),
];
/// These names mean other policies everywhere else.
const ALIASES: [(&str, &str); 3] = [("kubernetes", "K0"), ("kubernetes-pack", "K0-pack"), ("slurm", "S0")];

/// The name in its proper case, its policy and its sentence.
fn find(given: &str) -> Option<(&'static str, &'static str, &'static str)> {
    let alias = ALIASES.into_iter().find(|(alias, _)| alias.eq_ignore_ascii_case(given));
    let wanted = alias.map_or(given, |(_, name)| name);
    let (name, policy, about) = NAMES.into_iter().find(|(name, ..)| name.eq_ignore_ascii_case(wanted))?;
    Some((alias.map_or(name, |(alias, _)| alias), policy, about))
}

#[derive(Clone, PartialEq)]
pub struct Configuration {
    pub name: String,
    policy: Policy,
    limits: LimitModel,
}

impl Configuration {
    /// From a name with changes, as in `K0+speed=60`. `own` is the profile of [`OWN`].
    pub fn parse(text: &str, own: Option<Profile>) -> Result<Configuration, String> {
        let mut parts = text.split('+').map(str::trim);
        let given = parts.next().unwrap_or_default();
        let (base, policy, _) = find(given).ok_or_else(|| {
            let names = NAMES.map(|(name, ..)| name).join(", ");
            format!(
                "unknown scheduler \"{given}\"; choose one of {names}. For Kueue, Volcano and KAI, use `switchyard compare`"
            )
        })?;
        let mut policy = Policy::named(policy).map_err(|error| error.to_string())?;
        if base == OWN {
            let missing =
                || format!("{OWN} requires --scheduler-config with a KubeSchedulerConfiguration file");
            policy.discipline = Discipline::KubeScheduler(own.ok_or_else(missing)?);
        }
        let mut all = Configuration { name: base.to_owned(), policy, limits: LimitModel::AsGiven };
        for change in parts {
            all.change(change)
                .map_err(|problem| format!("invalid option \"{change}\" for {}: {problem}", all.name))?;
            all.name = format!("{}+{change}", all.name);
        }
        Ok(all)
    }

    fn change(&mut self, change: &str) -> Result<(), Box<dyn std::error::Error>> {
        match change.split_once('=').unwrap_or((change, "")) {
            (key, value) if self.policy.discipline.binds_pods() => drop(self.policy.set(key, value)?),
            ("limits", model) => self.limits = model.parse()?,
            ("policy", name) if Family::WholeJobs.names().contains(&name) => {
                self.policy = Policy::named(name)?
            }
            _ => {
                return Err(format!(
                    "use limits=MODEL, or policy= with one of {}",
                    Family::WholeJobs.names().join(", ")
                )
                .into());
            }
        }
        Ok(())
    }

    /// What a configuration of this name is, in a sentence without its period.
    pub fn about(name: &str) -> String {
        let mut parts = name.split('+');
        let base = parts.next().and_then(find).map_or("", |(.., about)| about);
        let change = |change: &str| match change.split_once('=').unwrap_or((change, "")) {
            ("gangs", "wait") => "; pods wait for the rest of their job and are never preempted".to_owned(),
            ("speed", times) => format!("; replayed at {times} times the speed"),
            ("attempt", millis) => format!("; a failed attempt takes {millis} ms"),
            ("queue", "1.32") => "; with the 1.32 queue, which waits for every backoff to expire".to_owned(),
            ("queue", "none") => "; every pod is tried in every pass".to_owned(),
            (key, value) => format!("; {key} {value}"),
        };
        base.to_owned() + &parts.map(change).collect::<String>()
    }

    /// Whether the scheduler makes random choices, so that repeats can differ.
    pub fn draws(&self) -> bool {
        let mut discipline = self.policy.discipline;
        discipline.seed_mut().is_some()
    }

    /// One run. Repeats differ in the scheduler's own random choices.
    pub fn run(&self, trace: &PodTrace, seed: u64, repeat: u32) -> Result<PodSchedule, ReplayError> {
        pods::replay(trace, &reseeded(&self.policy, seed, repeat).discipline)
            .map_or_else(|| self.whole_jobs(trace), Ok)
    }

    /// Replays whole jobs, and converts the result to a schedule of pods.
    fn whole_jobs(&self, trace: &PodTrace) -> Result<PodSchedule, ReplayError> {
        let mut workload = jobs_of(trace);
        self.limits.apply(&mut workload);
        let run = replay(Arc::clone(&trace.fleet), &workload.jobs, &self.policy, ReplayOptions::default())?;
        let mut places: BTreeMap<_, usize> =
            workload.jobs.iter().map(|job| job.spec.id).zip(0..).collect_tree();
        let mut spans = Vec::new();
        for span in &run.spans {
            let Some(job) = places.remove(&span.job) else { continue };
            let mut room: Vec<(u32, u64)> =
                span.placement.shares().map(|share| (share.node.0, share.gpus.len().into())).collect();
            for pod in PodKey::of_job(trace, job) {
                // The metrics count GPUs, so each pod goes where the job has most of them left.
                let Some((node, left)) = room.iter_mut().max_by_key(|(_, left)| *left) else { continue };
                *left = left.saturating_sub(pod.spec(trace).requests.gpus);
                let bound = PodSpan::bound(pod, *node, span.submit, span.start);
                spans.push(PodSpan { end: span.end, released: span.end, ending: Ending::Finished, ..bound });
            }
        }
        let left = places.into_values().flat_map(|job| PodKey::of_job(trace, job));
        Ok(PodSchedule::new(spans, left.map(|pod| (pod, trace.jobs[pod.job].job.spec.submit)).collect()))
    }
}

/// Stored tables are identified by a digest of this text, so it must not change.
impl fmt::Debug for Configuration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let model = match self.policy.discipline {
            Discipline::KubeScheduler(profile) => {
                format!("Kube {{ profile: {profile:?}, gangs_wait: false }}")
            }
            Discipline::Kubernetes(profile) => format!("Kube {{ profile: {profile:?}, gangs_wait: true }}"),
            Discipline::FirstFit(rules) => {
                format!("Reference {{ baseline: {:?}, has_queue: {} }}", rules.order, rules.has_queue)
            }
            _ => format!("Slurm {{ policy: {:?}, limits: {:?} }}", self.policy, self.limits),
        };
        write!(f, "Configuration {{ name: {:?}, model: {model} }}", self.name)
    }
}
