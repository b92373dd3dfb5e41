//! The worker's side of a comparison: one replay for each request, then the results, and files on demand.

use std::error::Error;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_engine::comparison::{Comparison, Design, named_apart};
use switchyard_engine::prepared::Prepared;
use switchyard_engine::recorded::{Calibrated, Calibration, Check, History, Waits};
use switchyard_engine::replay::{
    Replayed, has_teams, jobs_of, replay_on_queues, replay_under, reservations_caveat,
};
use switchyard_engine::replicate::Replicate;
use switchyard_engine::trial::Trial;
use switchyard_engine::waits::{GroupWaits, JobSize};
use switchyard_inputs::options::usual_slowdown;
use switchyard_inputs::site_files::{Fitted, fit};
use switchyard_model::{FleetSpec, Names, Price, SimTime};
use switchyard_report::{chart, csv, report};
use switchyard_scheduler::metrics::{Curves, CutOff, Series};
use switchyard_scheduler::queues::Queues;
use switchyard_scheduler::{Conditions, Overrun, ReplayOptions, Run, StepwiseReplay};
use switchyard_settings::job_changes::JobChanges;
use switchyard_sim::Environment;
use switchyard_workload::kubernetes::PodTrace;
use switchyard_workload::{Recipe, SlurmConf, Workload, WriteFormat, write};

use super::plan::MOST_JOBS;
use super::results::{Decision, Results};
use super::{Plan, Subject, command, sentences};
use crate::intent::Download;
use crate::words::{counted, grouped};

pub(super) type Outcome<T> = Result<T, Box<dyn Error>>;

#[derive(Debug, Serialize, Deserialize)]
pub enum Request {
    /// The next replay of this plan.
    Next(Plan),
    Save(Download),
    /// Changes the price in the results, without running anything again.
    Reprice(Option<Price>),
}

#[derive(Debug, Serialize, Deserialize)]
pub enum Reply {
    /// One more replay is done.
    Progress,
    /// All are done without calibration, and have to be requested again with it.
    Calibrating,
    /// The last one is.
    Done(Box<Results>),
    /// The results with the new price, if all runs are done.
    Repriced(Option<Box<Results>>),
    File(Download, String),
}

/// Answers the requests about one plan.
pub struct Runner {
    subject: Subject,
    /// A failure is kept, since further requests are on their way.
    work: Option<Result<Work, String>>,
    /// The finished runs without calibration, while those with it are computed.
    plain: Option<Work>,
}

impl Runner {
    pub const fn new(subject: Subject) -> Runner {
        Runner { subject, work: None, plain: None }
    }

    pub fn handle(&mut self, request: &Request) -> Result<Reply, String> {
        if let (None, Request::Next(plan)) = (&self.work, request) {
            self.work = Some(Work::new(&self.subject, plan).map_err(|error| error.to_string()));
        }
        let work =
            self.work.as_mut().ok_or("nothing has run yet")?.as_mut().map_err(|error| error.clone())?;
        let reply = match *request {
            Request::Next(_) => advance(work, &mut self.plain, &self.subject),
            Request::Reprice(price) => {
                self.subject.set_price(price);
                let is_done = work.trials.iter().map(Vec::len).sum::<usize>() >= work.plan.runs();
                Ok(Reply::Repriced(is_done.then(|| work.results(&self.subject))))
            }
            Request::Save(download) => {
                work.file(&self.subject, download).map(|text| Reply::File(download, text))
            }
        };
        reply.map_err(|error| error.to_string())
    }
}

/// Does the next replay. This is [`History::verify`] in steps: calibrated runs replace the plain ones if they fit better.
fn advance(work: &mut Work, plain: &mut Option<Work>, subject: &Subject) -> Outcome<Reply> {
    if !work.next()? {
        return Ok(Reply::Progress);
    }
    let waits = std::mem::take(&mut work.waits);
    match (&work.history, plain.take()) {
        (None, _) => {}
        (Some(history), None) => {
            let check = work.check.insert(history.check(&waits));
            let policies: Vec<_> = work.design.policies.iter().collect();
            let skipped = history.calibration().skipped(check, &policies);
            if let Some(skipped) = skipped.filter(|_| work.plan.calibrate) {
                check.calibrated = skipped;
            } else if work.plan.calibrate {
                let again =
                    Work { calibration: history.calibration().clone(), ..Work::new(subject, &work.plan)? };
                *plain = Some(std::mem::replace(work, again));
                return Ok(Reply::Calibrating);
            }
        }
        (Some(history), Some(first)) => {
            let check = first.check.as_ref().map(|plain| history.better(plain, &work.calibration, &waits));
            if !matches!(check, Some(Check { calibrated: Calibrated::Used { .. }, .. })) {
                *work = first;
            }
            work.check = check;
        }
    }
    Ok(Reply::Done(work.results(subject)))
}

/// A comparison as far as it has come. Of a schedule only figures stay, and curves for the first workload.
pub(super) struct Work {
    plan: Plan,
    /// `None` with `pods`.
    fleet_spec: Option<FleetSpec>,
    /// The dump that the jobs came from.
    pub(super) pods: Option<PodTrace>,
    pub(super) environment: Environment,
    conf: Option<SlurmConf>,
    /// If the run has hardware, failures or checkpoints.
    conditions: Option<Conditions>,
    /// For Kueue, Volcano and KAI.
    queues: Arc<Queues>,
    /// What a generator is told about the machines.
    processors: Option<u32>,
    /// Of each variant.
    forms: Vec<JobChanges>,
    /// The first schedule, until the other variants have been held against it.
    reference: Option<Run>,
    pub(super) titles: Vec<String>,
    pub(super) design: Design,
    pub(super) trials: Vec<Vec<Trial>>,
    pub(super) accounts: GroupWaits<Arc<str>>,
    pub(super) users: GroupWaits<Arc<str>>,
    pub(super) sizes: GroupWaits<JobSize>,
    /// For each variant, summed over its workloads.
    pub(super) cut_offs: Vec<CutOff>,
    pub(super) decisions: Vec<Decision>,
    /// From then on the scene, which has the whole trace, has more jobs than the first part of it.
    pub(super) next_part: Option<SimTime>,
    /// If the trace has recorded waits.
    pub(super) history: Option<History>,
    /// What every run gets.
    pub(super) calibration: Calibration,
    /// For each variant, if there is a history to compare them with.
    waits: Vec<Waits>,
    /// Once all runs are done.
    pub(super) check: Option<Check>,
}

impl Work {
    pub(super) fn new(subject: &Subject, plan: &Plan) -> Outcome<Work> {
        let mut variants = Vec::new();
        for (name, limits) in plan.variants() {
            variants.push((subject.policy(name)?, limits));
        }
        let (count, recipe) = (variants.len(), subject.recipe());
        let (pods, own_queues) = subject.replays_dump(plan).then(|| subject.pods(plan)).transpose()?.unzip();
        let (fleet, fleet_spec, trace) = match &pods {
            Some(pods) => (Arc::clone(&pods.fleet), None, Some(jobs_of(pods))),
            None => {
                let (spec, trace) = subject.load()?;
                (Arc::new(spec.build()?), Some(spec), trace)
            }
        };
        let jobs = trace.as_ref().map_or(&[][..], |trace| &trace.jobs);
        let each = recipe.map_or(jobs.len() / plan.workloads.max(1) as usize, |recipe| recipe.jobs as usize);
        if each.saturating_mul(count) > MOST_JOBS {
            let [each, most] = [each, MOST_JOBS].map(|jobs| grouped(jobs as u64));
            return Err(format!(
                "{count} runs of {each} jobs exceed the page's limit of {most} jobs; choose \
                 fewer policies, or use the command line"
            )
            .into());
        }
        let replicates = replicates(recipe, jobs.len(), plan.workloads)?;
        let next_part = replicates.get(1).and_then(|_| jobs.get(each)).map(|job| job.spec.submit);
        let source = subject.source();
        let environment = match &trace {
            _ if pods.is_some() => None,
            Some(trace) if subject.file().is_some() => Prepared::of_trace(source, trace.clone())?.environment,
            _ => source
                .contents()
                .map_err(|error| error.to_string())?
                .and_then(|read| read.environment.clone()),
        }
        .unwrap_or_else(|| source.scenario.environment());
        if environment.initial.is_some() && plan.workloads > 1 {
            return Err("a snapshot of a running cluster can't be split into parts; choose 1 part".into());
        }
        let form =
            |&(_, limits): &_| JobChanges { limits, scale: subject.is_scaled(), ..JobChanges::default() };
        let notes = pods.as_ref().map_or(&[][..], |pods| &pods.notes);
        let mut not_modeled: Vec<String> = PodTrace::cautions_among(notes).cloned().collect();
        let recorded = trace.as_ref().filter(|_| subject.file().is_some());
        let policies = named_apart(&variants);
        let unreserved = policies.iter().filter_map(|policy| reservations_caveat(policy, &environment.site));
        not_modeled.extend(unreserved);
        Ok(Work {
            history: recorded.and_then(|trace| source.history(trace, &fleet, &environment.site)),
            calibration: Calibration::default(),
            waits: policies
                .iter()
                .map(|policy| Waits { policy: Arc::clone(&policy.name), jobs: Vec::new() })
                .collect(),
            check: None,
            plan: plan.clone(),
            fleet_spec,
            pods,
            environment,
            conditions: Some(subject.conditions()).filter(|conditions| !conditions.is_off()),
            queues: own_queues.map_or_else(|| subject.queues(), Arc::new),
            conf: switchyard_inputs::slurm_conf::read_site_files(&source.site)
                .map_err(|error| error.to_string())?
                .conf,
            processors: subject.source().scenario.fleet.as_ref().map(|_| fleet.capacity().cpus),
            forms: variants.iter().map(form).collect(),
            reference: None,
            titles: plan.titles(),
            design: Design {
                policies,
                fleet,
                trace: trace.map(Arc::new),
                replicates,
                limits: if let [only] = &plan.limits[..] { only.parse()? } else { Default::default() },
                overrun: "kill",
                slowdown: usual_slowdown(recipe.as_ref()),
                not_modeled,
            },
            trials: variants.iter().map(|_| Vec::new()).collect(),
            accounts: GroupWaits::new(count, |job| Arc::clone(&job.account)),
            users: GroupWaits::new(count, |job| Arc::clone(&job.user)),
            sizes: GroupWaits::new(count, JobSize::of),
            cut_offs: vec![CutOff::default(); count],
            decisions: Vec::new(),
            next_part,
        })
    }

    pub(super) fn replay(
        &self,
        variant: usize,
        workload: usize,
        calibration: &Calibration,
    ) -> Outcome<(Workload, Replayed)> {
        let Design { policies, fleet, trace, replicates, .. } = &self.design;
        let (policy, form) =
            policies.get(variant).zip(self.forms.get(variant)).ok_or("that policy was not run")?;
        let jobs = match (replicates.get(workload), trace) {
            (Some(Replicate::Seed(recipe)), _) => recipe.generate(self.processors)?,
            (Some(part), Some(trace)) => part.cut_from(trace)?,
            _ => return Err("all workloads have been run".into()),
        };
        let (Environment { site, initial, .. }, policy) = (&self.environment, policy.clone());
        let part = replicates.get(workload).unwrap_or(&Replicate::Whole);
        let site = &Arc::new(part.site(site, trace.as_deref()));
        let Fitted { workload: mut jobs, policy, .. } = match initial {
            Some(_) => Fitted { workload: jobs, policy, notes: Vec::new() },
            None => fit(jobs, form, self.conf.as_ref(), fleet, site, policy)?,
        };
        let mut site = Arc::clone(site);
        if !calibration.is_empty() {
            calibration.apply(&mut jobs, Arc::make_mut(&mut site), fleet);
        }
        let options = ReplayOptions {
            overrun: Overrun::Kill,
            unix_start: jobs.unix_start.or(self.environment.unix_start),
            site,
            ..ReplayOptions::default()
        };
        // As on the command line, each workload has its own failures and random choices.
        let own =
            replicates.get(workload).and_then(|one| one.seed().or(one.slice().map(u64::from))).unwrap_or(0);
        let mut replayed = match (initial, self.conditions.clone()) {
            (Some(initial), _) => {
                let mut replay =
                    StepwiseReplay::resume(Arc::clone(fleet), &jobs.jobs, &policy, options, initial)?;
                replay.set_queues(Arc::clone(&self.queues), own)?;
                Replayed::to_end(replay)?
            }
            (None, Some(mut conditions)) => {
                let first = if self.design.trace.is_some() { conditions.seed } else { 0 };
                conditions.seed = first.wrapping_add(own);
                conditions.queues = Arc::clone(&self.queues);
                replay_under(fleet, &jobs, self.pods.as_ref(), &policy, options, &conditions)?
            }
            (None, None) => {
                replay_on_queues(fleet, &jobs, self.pods.as_ref(), &policy, options, &self.queues, own)?
            }
        };
        // Sentences take its name from there.
        replayed.run.policy = self.titles.get(variant).map_or("", String::as_str).into();
        Ok((jobs, replayed))
    }

    /// Workload by workload, each under all variants. Returns whether this was the last replay.
    fn next(&mut self) -> Outcome<bool> {
        let (done, variants) = (self.trials.iter().map(Vec::len).sum::<usize>(), self.trials.len().max(1));
        let (variant, workload) = (done % variants, done / variants);
        let (Workload { jobs, .. }, replayed) = self.replay(variant, workload, &self.calibration)?;
        if let Some(waits) = self.waits.get_mut(variant).filter(|_| self.history.is_some()) {
            waits.jobs.extend(Waits::of(&replayed).jobs);
        }
        let mut trial = replayed.trial(self.design.slowdown);
        trial.curves = (workload == 0).then(|| Curves {
            memory: Series::default(),
            nodes: Series::default(),
            ..replayed.curves(&jobs)
        });
        if has_teams(&self.design.policies) {
            trial.teams = replayed.teams(&jobs);
        }
        let waits = replayed.waits();
        self.accounts.add(variant, &waits, &jobs);
        self.users.add(variant, &waits, &jobs);
        self.sizes.add(variant, &waits, &jobs);
        drop(waits);
        let (run, cut_off) = (replayed.run, replayed.ledger.cut_off);
        trial.never = run.never_started.first().map(|(job, reason)| format!("job {job}: {reason}"));
        if let Some(all) = self.cut_offs.get_mut(variant) {
            all.jobs += cut_off.jobs;
            all.time += cut_off.time;
            all.demanded += cut_off.demanded;
        }
        if workload == 0 {
            match &self.reference {
                Some(reference) => {
                    self.decisions.push(sentences::decision(&self.design.fleet, reference, &run));
                }
                None => self.reference = Some(run),
            }
        }
        if variant + 1 == variants {
            self.reference = None;
        }
        if let Some(trials) = self.trials.get_mut(variant) {
            trials.push(trial);
        }
        Ok(done + 1 >= self.plan.runs())
    }

    fn results(&mut self, subject: &Subject) -> Box<Results> {
        let price = subject.source().scenario.price();
        self.trials.iter_mut().flatten().for_each(|trial| trial.set_price(price));
        Box::new(Results::of(self))
    }

    fn file(&self, subject: &Subject, download: Download) -> Outcome<String> {
        let comparison =
            Comparison { recorded: self.check.as_ref(), ..Comparison::new(&self.design, &self.trials) };
        let mut bytes = Vec::new();
        Ok(match download {
            Download::Report => report::page(&comparison, &command::line(subject, &self.plan)),
            Download::Charts => {
                chart::sheet(&chart::overlaid(&comparison), &comparison.names().collect::<Vec<_>>(), 1_200)
            }
            Download::Metrics => csv::metrics(&comparison),
            Download::Fleet => serde_json::to_string(&self.fleet_spec)?,
            Download::Starts(variant) => {
                let (jobs, Replayed { run, .. }) = self.replay(variant, 0, &self.calibration)?;
                csv::starts(&mut bytes, jobs.origin, &run, &Names::default())?;
                String::from_utf8(bytes)?
            }
            Download::Jobs => {
                write(
                    self.design.trace.as_ref().ok_or("these jobs come from a generator")?,
                    WriteFormat::Json,
                    &mut bytes,
                )?;
                String::from_utf8(bytes)?
            }
        })
    }
}

fn replicates(recipe: Option<Recipe>, jobs: usize, count: u32) -> Result<Vec<Replicate>, String> {
    match recipe {
        Some(recipe) => {
            let nth =
                |index| Some(Replicate::Seed(Recipe { seed: recipe.seed.checked_add(index)?, ..recipe }));
            let all: Option<_> = (0..u64::from(count)).map(nth).collect();
            all.ok_or_else(|| {
                format!(
                    "the seed would overflow with {count} workloads starting at {}; choose fewer workloads",
                    recipe.seed
                )
            })
        }
        None if jobs == 0 => Err("this run has no jobs; choose another workload under Jobs".to_owned()),
        None if count == 1 => Ok(vec![Replicate::Whole]),
        None if count as usize > jobs => {
            Err(format!("{} can't be split into {count} parts; choose fewer", counted(jobs as u64, "job")))
        }
        None => Ok((1..=count).map(|index| Replicate::nth_slice(index, count, jobs)).collect()),
    }
}
