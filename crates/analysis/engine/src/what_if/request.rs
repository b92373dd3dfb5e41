//! From a request and its changes to a study. A change that names a file is resolved as a second request.

use std::sync::Arc;

use switchyard_inputs::options::OverrunArg;
use switchyard_inputs::site_files::give_rights;
use switchyard_inputs::values::parse_value;
use switchyard_inputs::{Error, Session, refuse};
use switchyard_runs::cluster::{Cluster, Jobs};
use switchyard_runs::file_names::FileNames;
use switchyard_runs::question::{Change, Question};
use switchyard_runs::recorded::Check;
use switchyard_runs::replay::has_teams;
use switchyard_runs::replicate::Replicate;
use switchyard_runs::resolve::{Customize, Files, Inputs};
use switchyard_runs::run_source::RunSource;
use switchyard_runs::{ResolvedRun, RunRequest, unused};
use switchyard_scheduler::Policy;
use switchyard_scheduler::metrics::{MetricsOptions, SizeOf};
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::{Effect, Group, OF_CONF, RunSpec, Setting, Unused, table};

use super::{Answer, Recorded, Stop, Study};
use crate::anonymizer::Anonymizer;
use crate::compare::Keep;
use crate::comparison::Design;
use crate::executor::Executor;
use crate::runner::{self, Arm, Wanted};
use crate::trial::Trial;

/// The runs of the baseline and of the change, with their description.
type Sides = (Design, Vec<Vec<Trial>>);

/// A question that is ready to be answered.
pub struct WhatIf {
    pub study: Study,
    pub question: Question,
    pub unused: Vec<Unused>,
    baseline: ResolvedRun,
    /// The results of each batch of replays that the answer took.
    batches: Vec<Vec<Trial>>,
}

/// An answer for a report, and the anonymizer for the rest of that report.
pub struct Anonymized {
    pub answer: Answer,
    pub anonymizer: Arc<Anonymizer>,
}

impl WhatIf {
    /// Reads the request's files. Each of `changes` is `KEY=VALUE`, or several of those joined by "and".
    pub fn open(
        mut request: RunRequest,
        changes: &[String],
        customize: Customize<'_>,
        session: &mut Session,
    ) -> Result<WhatIf, Error> {
        let parsed =
            changes.iter().flat_map(|text| Question::split_changes(text)).map(|text| parse(text, session));
        let question = Question::combine(parsed.collect::<Result<_, _>>()?).map_err(Error::Usage)?;
        let change = if let Question::Change(change) = &question { Some(change) } else { None };
        let asked = change.map(Change::spec).unwrap_or_default();
        asked.check_load().map_err(Error::Usage)?;
        session.expect_schedulers(asked.script.is_some());
        // Another GPU needs a measured speedup, so a factor without a name can only be meant for it.
        if let Some((old, new)) = request.spec.hardware.clone().flatten().zip(asked.hardware())
            && let Some(speedup) = &mut request.spec.speedup
            && old.gpu != new.gpu
            && asked.speedup.is_none()
            && speedup.listed(&old).or(speedup.listed(new)).is_none()
        {
            speedup.assign_to(new);
        }
        if request.policies.len() + usize::from(request.spec.policy.is_some()) > 1 {
            return refuse!("for a what-if question, --policies must name exactly one policy, the baseline");
        }
        let mut files = Files::open(&request.input, session)?;
        files.choose_policy(&mut request, session)?;
        let policy = request.policies.pop().or(request.spec.policy.clone());

        let other_policy = asked.policy.and_then(|policy| Policy::named(&policy.base).ok());
        session.expect_schedulers(other_policy.as_ref().is_some_and(Policy::reads_columns));
        let resolve = |request: RunRequest, files: &mut Files, session: &mut Session| {
            let mut variant = request.variant(policy.as_ref(), &RunSpec::default(), files, session)?;
            variant.policy = customize(variant.policy)?;
            let uses_queues = request.spec.has_any(Group::Queues)
                || has_teams(other_policy.iter().chain([&variant.policy]));
            ResolvedRun::with_policy(request, variant, uses_queues, files, session)
        };
        let baseline = resolve(request.clone(), &mut files, session)?;
        let mut study = Study::of_run(&baseline, session)?;
        study.stop = Stop(Some(session.stop_check()));
        let mut typed = changes.iter().flat_map(|text| Question::split_changes(text)).map(Question::split);
        // The value is either a file's name or the script itself.
        let script =
            typed.find(|(key, value)| Setting::named(key) == Some(&table::SCRIPT) && !value.contains('{'));
        study.script_name = script.and_then(|(_, path)| path.rsplit(['/', '\\']).next()).map(str::to_owned);

        if let Some(mut second) = change.and_then(|change| with_files_of(change, &request)) {
            if second.input.slurm.slurm_conf != request.input.slurm.slurm_conf {
                files = files.with_conf(&second.input, session)?;
                if let Some(conf) =
                    files.conf().filter(|_| policy.as_ref().is_some_and(|policy| policy.base != OF_CONF))
                {
                    session.say(format!(
                        "{}: its scheduler settings only apply to the policy {OF_CONF}.",
                        conf.name
                    ));
                }
            }
            if second.spec.fleet.is_none() && files.conf().is_some_and(|conf| conf.fleet().is_none()) {
                // A slurm.conf that lists no nodes runs on those of the baseline.
                let mut nodes = request.spec.clone();
                nodes.clear_if(|setting| !matches!(setting.effect, Effect::Nodes));
                second.spec.extend(&nodes);
                second.input.resize = request.input.resize;
            }
            if second.spec.queues != request.spec.queues
                && !has_teams(other_policy.iter().chain([&study.cluster.policy]))
            {
                return refuse!("only Kueue, Volcano and KAI have queues; choose one of them as the policy");
            } else if second.spec.fault_trace != request.spec.fault_trace && asked.failure_rate.is_some() {
                return refuse!("failure-rate and fault-trace can't be used together");
            } else if files.scenario().is_some() && files.conf().is_some() {
                return refuse!("the scenario describes the cluster, so a slurm.conf can't replace it");
            }
            // Both sides need the same seeds, even if the other cluster would get fewer runs.
            second.replicates.seeds = request
                .replicates
                .slices
                .is_none()
                .then(|| switchyard_settings::list::Seeds(study.seeds.clone()));
            let other =
                Study::of_run(&resolve(second, &mut files, session)?.with_jobs_of(&baseline), session)?;
            study.cluster.alternative =
                Some(Arc::new(Cluster { own_jobs: Some(other.jobs), ..other.cluster }));
        }

        let mut unused = study.cluster.unused(&request.spec, &question, request.input.origin(&request.spec));
        let changed = change.and_then(|change| study.cluster.changed(change).ok());
        let policies = changed.iter().chain([&study.cluster]).map(|side| &side.policy);
        unused.extend(baseline.trace.as_ref().and_then(|trace| trace.priorities.unused(policies)));
        unused::check_quotas(&unused, &request)?;
        unused::say(&unused, session);
        Ok(WhatIf { study, question, unused, baseline, batches: Vec::new() })
    }

    pub fn answer(&mut self, execute: Executor<'_>) -> Result<Answer, Error> {
        self.batches.clear();
        self.study.answer(&self.question, &mut |count, task| {
            execute(count, task).inspect(|runs| self.batches.push(runs.clone()))
        })
    }

    /// Words the [`answer`](Self::answer) again, from its results with pseudonyms. That takes no replays.
    pub fn anonymized(&self, answer: &Answer) -> Result<Anonymized, Error> {
        let jobs = self.baseline.trace.as_ref().map(|trace| &*trace.workload);
        let names = FileNames::of_run(jobs, &self.baseline.cluster);
        let sides = self.study.sides(&self.question, answer);
        let mut anonymizer = Anonymizer::new(
            sides.iter().fold(names, |names, [_, changed]| names.merged(&FileNames::of_run(None, changed))),
        );
        if let Question::Change(change) = &self.question {
            let RunSpec { quotas, borrowing, .. } = change.spec();
            anonymizer.asked_teams.extend(quotas.into_iter().flatten().map(|(team, _)| team));
            anonymizer.asked_teams.extend(borrowing.into_iter().flatten().map(|(team, _)| team));
        }
        let (anonymizer, mut batches) = (Arc::new(anonymizer), self.batches.iter());
        let study = Study { anonymizer: Arc::clone(&anonymizer), ..self.study.clone() };
        let answer = study.answer(&self.question, &mut |count, _| match batches.next() {
            Some(runs) if runs.len() == count => Ok(runs.iter().map(|run| anonymizer.trial(run)).collect()),
            _ => refuse!("the report doesn't match the answer's replays"),
        })?;
        Ok(Anonymized { answer, anonymizer })
    }

    /// The two sides of an answer as the policies of a comparison, unless it is from a search that found nothing. They are
    /// replayed again, because an answer keeps no curves or detailed metrics. Without `keep.metrics`, the first run is enough.
    pub fn comparison(
        &self,
        answer: &Answer,
        keep: Keep,
        execute: Executor<'_>,
    ) -> Result<Option<Sides>, Error> {
        let Some(sides) = self.study.sides(&self.question, answer) else { return Ok(None) };
        let RunRequest { spec, input, slowdown, .. } = &self.baseline.request;
        let labeled =
            |side: usize| Policy { name: answer.labels[side].as_str().into(), ..sides[side].policy.clone() };
        let design = Design {
            cluster: self.baseline.cluster.clone(),
            policies: vec![labeled(0), labeled(1)],
            fleet: Arc::clone(&self.baseline.fleet),
            trace: (spec.mix.is_none() && input.generate.is_none())
                .then(|| self.baseline.full_workload())
                .transpose()?,
            replicates: Study::replicates(&self.baseline)?,
            limits: spec.limits.unwrap_or_default(),
            overrun: input.overrun.name(),
            slowdown: slowdown.rule(input.generate.as_ref()),
            not_modeled: Vec::new(),
        };
        let allows_verdicts = !answer.check.as_ref().is_some_and(Check::rules_out_verdicts);
        let study = &Study { allows_verdicts, ..self.study.clone() };
        let teams = has_teams(&design.policies);
        let wanted = |run| Wanted {
            metrics: keep.metrics,
            curves: keep.curves && run == 0,
            teams,
            ..Wanted::default()
        };
        let arms = sides.each_ref().map(|cluster| Arm::Cluster { study, cluster });
        let trials = runner::run(&arms, if keep.metrics { study.seeds.len() } else { 1 }, &wanted, execute)?;
        Ok(Some((design, trials)))
    }
}

/// Parses one change, whose value may name a file that contains it.
fn parse(text: &str, session: &Session) -> Result<Question, Error> {
    let (key, value) = Question::split(text);
    parse_value(
        Setting::named(key),
        value,
        |value| format!("{key}={value}").parse(),
        &format!("--what-if {key}"),
        session,
    )
    .map_err(|error| match error {
        Error::Usage(problem) if value.contains('=') && value.contains([',', ' ']) => {
            Error::Usage(format!("{problem}. To make several changes, join them with \"and\""))
        }
        _ => error,
    })
}

/// The request with the files that `change` names, if it names any.
fn with_files_of(change: &Change, request: &RunRequest) -> Option<RunRequest> {
    let files = change.parts().iter().filter_map(|part| match part {
        Change::File(key, path) => Some((*key, path)),
        _ => None,
    });
    let mut second = files.clone().next().map(|_| request.clone())?;
    for (key, _) in files.clone() {
        match key {
            // The new file describes the nodes, so nothing that described the old ones applies.
            "fleet" | "slurm-conf" => {
                second.spec.clear_if(|setting| matches!(setting.effect, Effect::Nodes));
                second.input.resize = None;
            }
            "fault-trace" => second.spec.failure_rate = None,
            _ => {}
        }
    }
    files.for_each(|(key, path)| second.set_file(key, path));
    Some(second)
}

impl Study {
    fn replicates(run: &ResolvedRun) -> Result<Vec<Replicate>, Error> {
        let RunRequest { spec, input, replicates, .. } = &run.request;
        let is_trace = spec.mix.is_none() && input.generate.is_none();
        if replicates.slices.is_some() {
            return if is_trace {
                Ok(run.replicates()?.0)
            } else {
                refuse!("in a what-if, --slices requires a trace; use --seeds")
            };
        }
        let usual = || Study::usual_seeds(run.seed(), run.cluster.nodes(), is_trace);
        let seeds = replicates.seeds.as_ref().map_or_else(usual, |seeds| seeds.0.clone());
        Ok(run.generated_with(&seeds).unwrap_or_else(|| seeds.into_iter().map(Replicate::Shaken).collect()))
    }

    /// The baseline that what-if questions are asked about.
    pub fn of_run(run: &ResolvedRun, session: &mut Session) -> Result<Study, Error> {
        if run.request.input.overrun != OverrunArg::Kill {
            return refuse!(
                "--what-if always kills jobs at their time limit, so it can't be combined with --overrun"
            );
        } else if run.pods().is_some() {
            return refuse!(
                "--what-if needs a job trace, not pods; for generated jobs on these nodes, use --fleet with --mix"
            );
        } else if run.has_initial_state() {
            return refuse!(
                "--what-if starts with an empty cluster, so it can't use a scenario with an initial state"
            );
        }
        let replicates = Study::replicates(run)?;
        let seeds = replicates.iter().map(|replicate| run.seed_of(replicate)).collect();
        let (mut cluster, history) = (run.cluster.clone(), run.history(session));
        let metrics = MetricsOptions {
            slowdown: run.request.slowdown.rule(run.request.input.generate.as_ref()),
            size: Some(SizeOf::natural(&run.fleet)),
            ..MetricsOptions::default()
        };
        if let Some(mix) = run.mix(&mut cluster.job_changes)? {
            session.say_all(run.mix_load_note());
            return Ok(Study { metrics, ..Study::new(cluster, Jobs::Mix(mix), seeds) });
        }

        // All other jobs are fitted to the baseline once, so that a change applies on top of that.
        let speedup = cluster.speedup.on(cluster.conditions.hardware.as_ref());
        cluster.applied_changes = JobChanges { speedup, ..std::mem::take(&mut cluster.job_changes) };
        let variant = run.variant();
        let mut fitted = |replicate: &Replicate| {
            let instance = run.instance(&variant, replicate)?;
            run.say_job_notes(&instance, session);
            if variant.grants_preemption {
                give_rights(&mut cluster.site, &instance.workload.jobs, &instance.policy);
            }
            cluster.policy = instance.policy;
            Ok::<_, Error>(Arc::new(instance.workload))
        };
        let jobs = match replicates.first() {
            Some(Replicate::Shaken(_)) => Jobs::Trace(fitted(&Replicate::Whole)?),
            _ => Jobs::PerSeed(replicates.iter().map(fitted).collect::<Result<_, _>>()?),
        };
        let mut study =
            Study { metrics, allows_verdicts: history.is_none(), ..Study::new(cluster, jobs, seeds) };
        if let Some(history) = history {
            let whole = run
                .request
                .replicates
                .slices
                .map(|_| run.instance(&variant, &Replicate::Whole))
                .transpose()?;
            let unsliced = whole.map(|whole| Arc::new(whole.workload));
            study.recorded =
                Some(Arc::new(Recorded { calibration: run.calibration(&history), history, unsliced }));
        }
        Ok(study)
    }

    /// Like [`of_run`](Self::of_run), for a run on the page. It reads the trace, if there is one.
    pub fn of_source(source: &RunSource) -> Result<Study, Error> {
        let session = &mut Session::default();
        source.with_inputs(source.given_jobs()?, |inputs| {
            Study::of_run(&source.resolve(&source.scenario.policy, inputs, session)?, session)
        })
    }
}
