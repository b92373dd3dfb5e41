//! Infers limits that appear only in a job's pending reason, such as `QOSMaxJobsPerUserLimit`.
//!
//! QOS and association limits are stored in Slurm's accounting database. Without `sacctmgr` output, the simulation would start
//! such jobs at once. So a limit on running jobs or their resources is assumed to equal current usage, and a job blocked by
//! any other limit is treated as held. Either way, the job's headline names the limit.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{Association, Job, JobId, JobSpec, Limits, Qos, Shape, Site};
use switchyard_scheduler::{Limited, Reason};
use switchyard_site::snapshot::ReasonKind;

use super::evidence::{is_permanent, unexplained};
use super::slurm::obstacle::Obstacle;
use super::slurm::{diagnosis, requested_partitions};
use super::words::counted;
use super::{ForecastError, LiveCluster, Unknown, UnknownKind};

/// A limit on running jobs.
#[derive(Clone, Copy)]
struct Kind {
    of_qos: bool,
    per_user: bool,
    limited: Limited,
}

impl Kind {
    fn of(reason: &str) -> Option<Kind> {
        let (of_qos, per_user, what) = match reason.trim_end_matches("Limit") {
            "AssocMaxJobs" => (false, true, "Jobs"),
            // Slurm defines `Max*PerAccount` limits in a QOS, but they are modeled as limits on the account.
            reason if reason.ends_with("PerAccount") => {
                (false, false, reason.strip_prefix("Max")?.strip_suffix("PerAccount")?)
            }
            reason => match reason.split_once("Grp") {
                Some((holder, what)) => (holder == "QOS", false, what),
                None => (true, true, reason.strip_prefix("QOSMax")?.strip_suffix("PerUser")?),
            },
        };
        let limited = match what {
            "Jobs" => Limited::Jobs,
            "Cpu" => Limited::Cpus,
            "GRES" => Limited::Gpus,
            "Mem" | "Memory" => Limited::Memory,
            "Node" => Limited::Nodes,
            _ => return None,
        };
        Some(Kind { of_qos, per_user, limited })
    }

    fn holder(self, spec: &JobSpec) -> Option<&Arc<str>> {
        if self.of_qos { spec.terms.qos.as_ref() } else { Some(&spec.account) }
    }

    /// The key that usage is grouped by: the user for per-user limits, and otherwise empty.
    fn group(self, spec: &JobSpec) -> &str {
        if self.per_user { &spec.user } else { "" }
    }

    fn amount(self, spec: &JobSpec) -> u64 {
        match (self.limited, spec.shape) {
            (Limited::Cpus, shape) => shape.total().cpus.into(),
            (Limited::Gpus, shape) => shape.total().gpus.into(),
            (Limited::Memory, shape) => shape.total().memory_mib,
            (Limited::Nodes, Shape::Nodes { nodes, .. }) => nodes.into(),
            _ => 1,
        }
    }

    fn limits<'a>(self, site: &'a mut Site, name: &Arc<str>) -> Option<&'a mut Limits> {
        if self.of_qos {
            if site.qos.iter().all(|qos| qos.name != *name) {
                site.qos.push(Qos { name: Arc::clone(name), ..Qos::default() });
            }
            return site.qos.iter_mut().find(|qos| qos.name == *name).map(|qos| &mut qos.limits);
        }
        let is_it = |one: &Association| one.account == *name && one.user.is_none();
        if !site.associations.iter().any(is_it) {
            let (account, limits) = (Arc::clone(name), Limits::default());
            site.associations.push(Association { account, user: None, parent: None, shares: 1, limits });
        }
        site.associations.iter_mut().find(|one| is_it(one)).map(|one| &mut one.limits)
    }

    /// Sets the limit and describes it, unless the site's files already set it.
    fn set(self, limits: &mut Limits, most: u64) -> Option<String> {
        let cap = if self.per_user { &mut limits.running_per_user } else { &mut limits.running };
        let (place, noun) = match self.limited {
            Limited::Memory => {
                let place = &mut cap.get_or_insert_default().memory_mib;
                return place.is_none().then(|| format!("{} MiB", place.insert(most)));
            }
            Limited::Cpus => (&mut cap.get_or_insert_default().cpus, "CPU"),
            Limited::Gpus => (&mut cap.get_or_insert_default().gpus, "GPU"),
            Limited::Nodes => (&mut cap.get_or_insert_default().nodes, "node"),
            _ if self.per_user => (&mut limits.jobs_per_user, "running job"),
            _ => (&mut limits.jobs, "running job"),
        };
        place
            .is_none()
            .then(|| counted(*place.insert(u32::try_from(most).unwrap_or(u32::MAX)) as usize, noun))
    }
}

pub(super) fn infer(live: &mut LiveCluster) -> Result<(), ForecastError> {
    // Whether a job has an obstacle that, as far as the model knows, remains no matter which jobs end.
    let is_barred = |job: &JobId| {
        live.evidence.refusal(*job).is_some()
            || live.evidence.limit(*job).is_some()
            || matches!(
                Obstacle::of(live.reported_reason(*job)),
                Obstacle::Limit | Obstacle::Partition | Obstacle::Invalid
            )
    };
    let mut barred: BTreeSet<JobId> = live
        .waiting()
        .filter(|spec| !has_another_partition(live, spec))
        .map(|spec| spec.id)
        .filter(is_barred)
        .collect();
    if barred.is_empty() || live.evidence.is_kubernetes {
        return Ok(());
    }
    let refused = remove_explained(live, &mut barred)?;
    let is_final = |job: &JobId| live.evidence.limit(*job).is_some_and(|limit| limit.is_permanent);
    let over_limit: Vec<JobId> = barred.extract_if(.., is_final).collect();
    live.evidence.refuse(&over_limit);
    Arc::make_mut(&mut live.initial).held.extend(refused.into_iter().chain(over_limit));
    let mut guessed: BTreeMap<String, Vec<JobId>> = BTreeMap::new();
    let mut unexplained_jobs = Vec::new();
    let (mut site, mut notes) = (Site::clone(&live.site), Vec::new());
    let mut in_use: BTreeMap<String, BTreeMap<&str, u64>> = BTreeMap::new();
    // Job indexes by account name and by QOS name.
    let mut by_name: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (place, Job { spec, .. }) in live.jobs.iter().enumerate() {
        for name in spec.terms.qos.iter().filter(|qos| **qos != spec.account).chain([&spec.account]) {
            by_name.entry(name).or_default().push(place);
        }
    }
    for spec in live.waiting() {
        if !barred.contains(&spec.id) {
            continue;
        }
        let reason = live.reported_reason(spec.id);
        let Some((kind, holder)) = Kind::of(reason).and_then(|kind| Some((kind, kind.holder(spec)?))) else {
            continue;
        };
        let is_listed = if kind.of_qos { live.evidence.lists_qos } else { live.evidence.lists_associations };
        if is_listed {
            // The files list the limits, and the job is within them, so its simulated start is only a lower bound.
            barred.remove(&spec.id);
            unexplained_jobs.push(spec.id);
            continue;
        }
        let used = in_use.entry(format!("{reason} {holder}")).or_insert_with(|| {
            let (used, most) = usage(live, kind, holder, by_name.get(&**holder).map_or(&[], Vec::as_slice));
            let limits = if used.is_empty() { None } else { kind.limits(&mut site, holder) };
            notes.extend(limits.and_then(|limits| kind.set(limits, most)).map(|amount| {
                format!(
                    "Jobs are pending with reason {reason}, but that limit is not in the files. Based on \
                     current usage, {} \"{holder}\" is assumed to allow {amount}{}.",
                    if kind.of_qos { "QOS" } else { "account" },
                    if kind.per_user { " per user" } else { "" }
                )
            }));
            used
        });
        // If running jobs count toward the limit, this job can start once they end. If none do, its request alone must exceed
        // the limit, so it stays in `barred` and is treated as held.
        if used.contains_key(kind.group(spec)) {
            barred.remove(&spec.id);
            guessed.entry(reason.to_owned()).or_default().push(spec.id);
        }
    }
    live.site = Arc::new(site);
    live.assumptions.append(&mut notes);
    for (reason, jobs) in guessed {
        let sentence = format!(
            "{} That limit isn't in these files, so it is assumed to equal current usage.",
            diagnosis::quote(&reason)
        );
        let unknown = Unknown::new(UnknownKind::Missing, sentence, live.evidence.command_for(&reason));
        live.evidence.add(unknown, jobs);
    }
    report(live, unexplained_jobs);
    hold(live, barred);
    Ok(())
}

/// Whether the job's reason can come from a partition that has been ruled out, while another one remains. Slurm reports
/// only one reason for all of a job's partitions.
fn has_another_partition(live: &LiveCluster, spec: &JobSpec) -> bool {
    let requested = requested_partitions(live, spec).len();
    requested > 1
        && requested > 1 + spec.terms.options.more_partitions.len()
        && live.evidence.refusal(spec.id).is_none()
        && matches!(ReasonKind::of(live.reported_reason(spec.id)), ReasonKind::Partition | ReasonKind::Access)
}

/// The current usage of the QOS or account `holder`, by user for a per-user limit. Also returns the lowest limit that allows
/// both that usage and the request of each job that may still run.
fn usage<'a>(
    live: &'a LiveCluster,
    kind: Kind,
    holder: &Arc<str>,
    places: &[usize],
) -> (BTreeMap<&'a str, u64>, u64) {
    let specs = || {
        places.iter().map(|place| &live.jobs[*place].spec).filter(|spec| kind.holder(spec) == Some(holder))
    };
    let mut used = BTreeMap::new();
    for spec in specs().filter(|spec| live.started(spec.id).is_some() && kind.amount(spec) > 0) {
        *used.entry(kind.group(spec)).or_default() += kind.amount(spec);
    }
    let may_run = |spec: &&Arc<JobSpec>| {
        used.contains_key(kind.group(spec)) || Kind::of(live.reported_reason(spec.id)).is_none()
    };
    let most = specs().filter(may_run).map(|spec| kind.amount(spec)).chain(used.values().copied()).max();
    (used, most.unwrap_or(0))
}

/// Removes from `barred` the jobs whose pending reason the simulation reproduces, and the jobs that violate a partition limit.
/// Returns those of the second group that must be held, because the simulation would otherwise start them.
fn remove_explained(
    live: &LiveCluster,
    barred: &mut BTreeSet<JobId>,
) -> Result<BTreeSet<JobId>, ForecastError> {
    let mut refused: BTreeSet<JobId> =
        barred.extract_if(.., |job| live.evidence.refusal(*job).is_some()).collect();
    for waiting in live.resume(&live.jobs, &live.policy.backfill_off(), &live.initial)?.explain().waiting {
        // Slurm doesn't update the reason of a job that waits for a dependency or begin time.
        let is_known = matches!(
            waiting.reason,
            Reason::Limit { .. } | Reason::Dependency { .. } | Reason::BeginTime { .. }
        );
        let (code, reported) = (waiting.reason.slurm_code(), live.reported_reason(waiting.job));
        let is_same = match reported {
            "PartitionInactive" => code == "PartitionDown",
            // No node of the partition is large enough, or has what the job asks for.
            "PartitionConfig" => code == "BadConstraints",
            // Slurm also reports this if too few of the nodes are in service.
            "PartitionNodeLimit" if matches!(waiting.reason, Reason::NodesUnavailable { .. }) => true,
            reported => code == reported,
        };
        // If the job's request alone exceeds the reported limit, a temporary reason such as a dependency doesn't explain it.
        let is_final = live.evidence.limit(waiting.job).is_some_and(|limit| limit.is_permanent);
        let is_explained = match waiting.reason {
            Reason::Limit { .. } if is_final => is_permanent(&waiting.reason) && reported.contains("Max"),
            // The job's request alone exceeds a simulated limit. Unless Slurm reports the same limit, that is an artifact of
            // an assumed job size or time limit.
            Reason::Limit { .. } if is_permanent(&waiting.reason) => is_same,
            Reason::Held => true,
            _ => is_same || is_known && !is_final,
        };
        if is_explained {
            barred.remove(&waiting.job);
        }
        if matches!(code, "BadConstraints" | "PartitionNodeLimit") || waiting.reason == Reason::Held {
            refused.remove(&waiting.job);
        }
    }
    Ok(refused)
}

/// Notes that the files don't explain the reasons of these jobs.
fn report(live: &mut LiveCluster, jobs: impl IntoIterator<Item = JobId>) {
    let mut by_sentence: BTreeMap<String, (Unknown, Vec<JobId>)> = BTreeMap::new();
    for job in jobs {
        let unknown = unexplained(live, job);
        by_sentence.entry(unknown.sentence.clone()).or_insert((unknown, Vec::new())).1.push(job);
    }
    for (unknown, jobs) in by_sentence.into_values() {
        live.evidence.add(unknown, jobs);
    }
}

fn hold(live: &mut LiveCluster, barred: BTreeSet<JobId>) {
    let Some(&first) = barred.first() else { return };
    live.assume(&format!(
        "No start time is forecast for {} blocked by a Slurm rule that is not in the files, such as {} ({}).",
        counted(barred.len(), "job"),
        live.label(first),
        live.reported_reason(first)
    ));
    // An invalid job needs no further explanation: Slurm will never start it.
    let is_open = |job: &JobId| Obstacle::of(live.reported_reason(*job)) != Obstacle::Invalid;
    let open: Vec<JobId> = barred.iter().copied().filter(is_open).collect();
    report(live, open);
    Arc::make_mut(&mut live.initial).held.extend(barred);
}
