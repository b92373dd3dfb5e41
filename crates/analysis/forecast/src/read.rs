//! Builds a [`LiveCluster`] from a snapshot, the site's configuration and a job history.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_inputs::site_files::{SiteFiles, fit};
use switchyard_model::{
    CollectTree, Fleet, Job, JobId, JobSpec, LocalClock, Names, Oracle, SimDuration, SimTime, Truth,
};
use switchyard_scheduler::{Discipline, PlacementRule, Policy, SlurmSettings};
use switchyard_settings::OF_CONF;
use switchyard_settings::job_changes::JobChanges;
use switchyard_site::kubernetes::refusal_of_printed;
use switchyard_site::slurm_conf::{NodeChoice, TopologyConf};
use switchyard_site::snapshot::{ClusterSnapshot, SnapshotOptions};
use switchyard_text::{invalid_note, text_of};
use switchyard_traces::{Document, FileKind, Keep, ReadError, ReadOptions, read_text};
use switchyard_workload::{SkipReason, Workload};

use super::backtest::JobLog;
use super::evidence::Evidence;
use super::runtimes::{LimitUse, needs_row};
use super::slurm::{Accounting, SlurmFiles, outages};
use super::words::counted;
use super::{ForecastError, LiveCluster, Reported, kubernetes, order, unseen_limits};

/// The name of the policy for pods.
pub(super) const KUBERNETES: &str = "kubernetes";

impl LiveCluster {
    /// Reads files in any order: a snapshot or its parts, a `slurm.conf` with its related files, and job
    /// histories.
    pub fn read(files: &[(&str, &[u8])]) -> Result<Self, ForecastError> {
        let decode = |&(name, bytes): &(&str, &[u8])| {
            Ok(Document::new(name, text_of(name, bytes).map_err(ForecastError::of)?))
        };
        Self::read_with(
            &files.iter().map(decode).collect::<Result<Vec<_>, _>>()?,
            SiteFiles::default(),
            SnapshotOptions::default(),
        )
    }

    /// Like `read`, but the configuration in `given` takes precedence over any in `files`.
    pub fn read_with(
        files: &[Document],
        given: SiteFiles,
        mut options: SnapshotOptions,
    ) -> Result<Self, ForecastError> {
        let (mut parts, mut others, mut history) = (Vec::new(), Vec::new(), History::default());
        for file @ Document { name, text, kind } in files {
            history.notes.extend(invalid_note(name, text));
            match kind {
                Ok(FileKind::KubectlText(what)) => {
                    return Err(ForecastError(refusal_of_printed(name, what, text)));
                }
                Ok(FileKind::Jobs(_)) => {
                    history.add(name, text).map_err(ForecastError::of)?;
                    history.accounting.add(text);
                }
                _ if file.is_snapshot() => parts.push((&**name, &**text)),
                _ => others.push(file),
            }
        }
        let names: Vec<String> = files.iter().map(|file| file.name.clone()).collect();
        let Some((name, _)) = parts.first() else {
            if let Some(problem) = others.iter().find_map(|file| why_no_snapshot(file)) {
                return Err(problem);
            }
            let all = given.conf.iter().map(|conf| conf.name.to_string()).chain(names);
            return Err(ForecastError(format!(
                "no snapshot found in {}; provide the output of the snapshot script, or of `squeue --json` \
                 and `scontrol show node`, and keep the header of any table",
                all.collect::<Vec<_>>().join(", ")
            )));
        };
        let mut site_files = others.iter().map(|file| (&*file.name, &*file.text)).collect::<Vec<_>>();
        let mut own = SiteFiles::read(&site_files).map_err(ForecastError::of)?;
        // As in Slurm, a `topology.yaml` takes precedence.
        let topology = others.iter().filter(|file| file.kind == Ok(FileKind::TopologyConf));
        let topology = topology.max_by_key(|file| !file.name.ends_with(".conf"));
        if let Some(Document { name, text, .. }) =
            topology.filter(|_| given.conf.is_none() && own.conf.is_none())
        {
            let mut no_includes = |_: &str| Err("add the slurm.conf that it belongs to".to_owned());
            options.topology =
                Some(TopologyConf::read(name, text, &mut no_includes).map_err(ForecastError::of)?);
            // Remove the topology file from the site files, where it would be reported as unused.
            site_files.retain(|(other, _)| other != name);
            own = SiteFiles::read(&site_files).map_err(ForecastError::of)?;
        }
        let mut conf = over(given, own);
        if let Some((conf, fleet)) = conf.conf.as_ref().zip(conf.fleet.as_ref()) {
            options.site = Some(conf.site(&fleet.build().map_err(ForecastError::of)?).0);
        }
        options.conf.clone_from(&conf.conf);
        let snapshot =
            ClusterSnapshot::read_with(&parts, conf.fleet.as_ref(), &options).map_err(ForecastError::of)?;
        if conf.conf.is_none() {
            conf =
                over(conf, SiteFiles::read(&borrowed(&snapshot.configuration)).map_err(ForecastError::of)?);
        }
        for (_, text) in parts.iter().filter(|_| !snapshot.kubernetes) {
            history.accounting.add(text);
        }
        if let Some((name, text)) = &snapshot.history {
            if !history.ended.is_empty() {
                history.notes.push(
                    "The job history in the snapshot is ignored because a separate history was provided."
                        .to_owned(),
                );
            } else if let Err(error) = history.add(name, text) {
                history.notes.push(format!("The job history in the snapshot is ignored: {error}."));
            }
        }
        Ok(LiveCluster { files: names, ..Self::of(name, snapshot, conf, history)? })
    }

    fn of(
        name: &str,
        snapshot: ClusterSnapshot,
        conf: SiteFiles,
        history: History,
    ) -> Result<Self, ForecastError> {
        let fleet = snapshot.fleet.build().map_err(ForecastError::of)?;
        let (site, site_notes) = conf.site(&fleet, false).map_err(ForecastError::of)?;
        let site = snapshot.site_over(&site);
        let limit_use = LimitUse::of(&history.ended);
        let mut assumptions = vec!["No new jobs are submitted, and no jobs or nodes fail.".to_owned()];
        // For a Kubernetes dump without a history, `kubernetes::attach` adds the assumption about runtimes.
        if limit_use.has_history() || !snapshot.kubernetes {
            assumptions.push(limit_use.assumption());
        }
        let mut policy =
            conf.policy.map_or_else(|| usual_policy(snapshot.kubernetes, &mut assumptions), Ok)?;
        match snapshot.node_choice {
            Some(NodeChoice::ByBlocks) => policy.placement = PlacementRule::Block,
            Some(NodeChoice::BySwitches) => policy.placement = PlacementRule::Tree,
            _ => {}
        }
        let slurm = SlurmFiles::of(&snapshot, &site, history.accounting).map(Arc::new);
        let (reported, evidence) = (reported(&snapshot), Evidence::of(&snapshot));
        let clock = LocalClock::new(snapshot.unix_start, snapshot.utc_offset.unwrap_or(0));
        let mut initial = snapshot.initial;
        initial.names = Names::new(reported.iter().map(|one| (one.job, Arc::clone(&one.id))), Some(clock));
        let mut workload =
            Workload { unix_start: Some(snapshot.unix_start), ..Workload::new(name, snapshot.jobs) };
        if snapshot.kubernetes {
            drop_unmatched_selectors(&mut workload.jobs, &fleet);
        }
        // The jobs have been through slurmctld, so the configuration's defaults are in them already.
        let fitted =
            fit(workload, &JobChanges::default(), None, &fleet, &site, policy).map_err(ForecastError::of)?;
        let mut live = LiveCluster {
            name: name.into(),
            files: Vec::new(),
            fleet_spec: snapshot.fleet,
            fleet: Arc::new(fleet),
            site: Arc::new(site),
            policy: fitted.policy,
            jobs: fitted.workload.jobs,
            initial: Arc::new(initial),
            clock,
            assumptions,
            reported,
            limit_use,
            evidence,
            pods: None,
            log: None,
            slurm,
        };
        // Build the job log first, because the limits and priorities inferred below don't apply to past jobs.
        if !history.workloads.is_empty() && !live.evidence.is_kubernetes {
            live.log = Some(Arc::new(JobLog::before(&live, history.workloads)));
        }
        unseen_limits::infer(&mut live)?;
        order::keep_reported(&mut live, &snapshot.reported)?;
        live.assumptions
            .extend([snapshot.assumptions, history.notes, fitted.notes, site_notes, conf.notes].concat());
        live.assumptions.extend(outages::with_reasons(&live));
        let drawn =
            |job: &Job| Job { spec: Arc::clone(&job.spec), truth: Truth::new(live.runtime(&job.spec, 0, 1)) };
        live.jobs = live.jobs.iter().map(drawn).collect();
        if let Some(state) = snapshot.pods {
            kubernetes::attach(&mut live, state)?;
        }
        Ok(live)
    }
}

/// Removes the required features that no node has. `fit` would report them as ignored, although the forecast enforces the node
/// selector in the pod's own spec.
fn drop_unmatched_selectors(jobs: &mut [Job], fleet: &Fleet) {
    let offered: BTreeSet<&str> =
        fleet.nodes().iter().flat_map(|node| node.features.iter()).map(|feature| &**feature).collect_tree();
    for job in jobs {
        Arc::make_mut(&mut job.spec).terms.features.retain(|feature| offered.contains(&**feature));
    }
}

/// What a file is instead of a snapshot, if that is known.
fn why_no_snapshot(Document { name, text, kind }: &Document) -> Option<ForecastError> {
    if let Err(error @ (ReadError::OtherKind { .. } | ReadError::Empty { .. })) = kind {
        return Some(ForecastError(format!("no snapshot found: {error}")));
    } else if let Ok(
        kind @ (FileKind::Scenario | FileKind::Lab | FileKind::Incident | FileKind::Submission),
    ) = kind
    {
        return Some(ForecastError(format!("no snapshot found: {}", kind.misplaced(name))));
    }
    let (number, line) =
        (1..).zip(text.lines()).find(|(_, line)| line.contains("JOBID") || line.contains("jobid"))?;
    let found = line.split_whitespace().collect::<Vec<_>>().join(" ").replace(char::is_control, "");
    Some(ForecastError(format!(
        "no snapshot found in {name}: the header on line {number} needs JOBID and either ST or STATE, in capitals, as in \
         `squeue --long`; found \"{found:.120}\""
    )))
}

fn borrowed(files: &[(String, String)]) -> Vec<(&str, &str)> {
    files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect()
}

/// Merges two sets of site files, preferring `first`.
fn over(mut first: SiteFiles, mut second: SiteFiles) -> SiteFiles {
    match (&first.conf, &second.conf) {
        (Some(used), Some(other)) => {
            second.notes = vec![format!("{} is ignored because {} is used instead.", other.name, used.name)];
        }
        (None, _) => (first.conf, first.fleet, first.policy) = (second.conf, second.fleet, second.policy),
        _ => {}
    }
    first.own = first.own.or(second.own);
    first.notes.append(&mut second.notes);
    first
}

pub(super) fn usual_policy(kubernetes: bool, assumptions: &mut Vec<String>) -> Result<Policy, ForecastError> {
    let mut policy =
        Policy { name: OF_CONF.into(), ..SlurmSettings::default().policy().map_err(ForecastError::of)? };
    match &mut policy.discipline {
        // The scene of a dump without queues, and a forecast without nodes, start pods in priority order wherever they fit.
        Discipline::Slurm(params) if kubernetes => {
            params.bf_min_prio_reserve = u32::MAX;
            policy.name = KUBERNETES.into();
        }
        _ => assumptions
            .push("There is no slurm.conf, so the scheduler uses Slurm's default settings.".to_owned()),
    }
    Ok(policy)
}

fn reported(snapshot: &ClusterSnapshot) -> Vec<Reported> {
    let starts: BTreeMap<JobId, SimTime> =
        snapshot.initial.running.iter().map(|one| (one.job, one.start)).collect_tree();
    let mut all = Vec::new();
    for (&job, said) in &snapshot.reported {
        all.push(Reported {
            job,
            id: Arc::clone(&said.id),
            name: Arc::clone(&said.name),
            priority: said.priority.map(|priority| u32::try_from(priority).unwrap_or(u32::MAX)),
            reason: Arc::clone(&said.reason),
            nice: 0,
            expected_start: said.expected_start,
            started: starts.get(&job).copied(),
        });
    }
    for Job { spec, .. } in &snapshot.jobs {
        if let Ok(place) = all.binary_search_by_key(&spec.id, |one| one.job) {
            all[place].nice = spec.terms.nice;
        }
    }
    all
}

#[derive(Default)]
struct History {
    workloads: Vec<Workload>,
    accounting: Accounting,
    /// Ended jobs with their runtimes.
    ended: Vec<(Arc<JobSpec>, SimDuration)>,
    notes: Vec<String>,
}

impl History {
    fn add(&mut self, name: &str, text: &str) -> Result<(), ReadError> {
        // A runtime so far says nothing about how long jobs run.
        let options = ReadOptions { skip_damaged: true, keep_running: false, ..ReadOptions::default() };
        let (workload, report) = read_text(name, text, &options, Keep::Nothing)?;
        let is_no_ended_job =
            |why| matches!(why, SkipReason::Step | SkipReason::NotEnded | SkipReason::CancelledBeforeStart);
        for (why, entry) in report.skipped.iter().filter(|(why, _)| !is_no_ended_job(*why)) {
            let rows = counted(entry.count as usize, "row");
            self.notes.push(format!("{name}: skipped {rows}: {} (first: {}).", why.sentence(), entry.first));
        }
        self.notes.extend(report.notes.iter().map(|note| format!("{name}: {note}")));
        let mut left_out = 0;
        for (place, job) in workload.jobs.iter().enumerate() {
            if needs_row(&job.spec, workload.recorded(place)) {
                self.ended.push((Arc::clone(&job.spec), Oracle::new().runtime(&job.truth)));
            } else {
                left_out += 1;
            }
        }
        if left_out > 0 {
            let jobs = counted(left_out, "job");
            self.notes.push(format!(
                "{name}: skipped {jobs} that had no time limit, were preempted or lost a node."
            ));
        }
        self.workloads.push(workload);
        Ok(())
    }
}
