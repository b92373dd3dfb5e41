//! The New cluster form: what has been entered, what is impossible about it, and the what-if question that is being answered.

mod command;
mod given;
mod planned;
mod preview;
mod questions;
mod queue_rows;
mod rows;
mod teams;
#[cfg(test)]
mod tests;
mod view;

use std::collections::BTreeMap;

use switchyard_actions::cluster_plan::{ClusterPlan, Field};
use switchyard_experiment::what_if::{Change, Cluster, Mix};
use switchyard_fabric::Hardware;

use crate::import::Import;
use crate::run_source::RunSource;

pub use given::{FileChecksums, Given};
pub use planned::{Planned, Refusal};
pub use preview::Preview;
pub use switchyard_experiment::what_if::{Answer, Bar, Curve, Question, TeamChange};
pub use teams::TeamTable;
pub use view::{Choice, Input, PlannerView, QuestionsView, Row, Stage};

/// The key of the control that chooses between the visitor's cluster files and a generated cluster.
const CLUSTER_KEY: &str = "cluster";
/// The same for the visitor's queue manifests and a list of teams.
const QUEUES_KEY: &str = "queues";
/// The value that chooses the visitor's files, as the cluster, the queues or the workload.
const FILES: &str = "files";
const FIRST_QUESTION: &str = "nodes=+8";

#[derive(Clone, Debug)]
pub struct Planner {
    plan: ClusterPlan,
    /// Text that isn't a valid value, with what is wrong. The plan keeps the last valid one.
    invalid: BTreeMap<Field, (String, String)>,
    /// All files that the form could use.
    files: Given,
    own_hardware: Option<Hardware>,
    uses_cluster_files: bool,
    uses_trace: bool,
    uses_queue_files: bool,
    /// As it was entered.
    question: String,
    stage: Stage,
    /// Counts the changes that call for a new answer.
    revision: u64,
}

impl Planner {
    /// The form for the run that is shown. Files fill it in, unless that run was planned with them at hand already.
    pub fn new(source: &RunSource, nodes: u32, import: &Import) -> Planner {
        let planned = source.plan();
        let fallback = || {
            let nodes = Some(nodes.min(switchyard_actions::cluster_plan::MOST_NODES));
            ClusterPlan { nodes, seed: source.scenario.seed, ..ClusterPlan::first() }
        };
        let files = planned.as_ref().map(|planned| planned.files).unwrap_or_default();
        let plan = planned.map_or_else(fallback, |planned| planned.plan);
        let mut planner = Planner {
            own_hardware: plan.hardware.clone().filter(|hardware| !hardware.is_preset()),
            plan,
            invalid: BTreeMap::new(),
            files: import.given().matching(files).unwrap_or_default(),
            uses_cluster_files: files.site.is_some() || files.snapshot.is_some(),
            uses_trace: files.trace.is_some(),
            uses_queue_files: files.queues.is_some(),
            question: FIRST_QUESTION.to_owned(),
            stage: Stage::Working(0.0),
            revision: 0,
        };
        planner.take_files(import);
        planner
    }

    /// Lets each new file fill in its part.
    pub fn take_files(&mut self, import: &Import) {
        let before = self.files.checksums();
        self.files = import.given();
        let now = self.files.checksums();
        if (now.site, now.snapshot) != (before.site, before.snapshot) {
            self.use_cluster_files(self.files.cluster_file().is_some());
        }
        if now.trace != before.trace {
            self.uses_trace = now.trace.is_some();
            if self.uses_trace && !self.uses_cluster_files {
                (self.plan.hardware, self.plan.nodes) = (None, None);
            }
        }
        if now.queues != before.queues {
            self.use_queue_files(now.queues.is_some());
        }
        if let Some(hardware) =
            import.hardware().filter(|hardware| self.own_hardware.as_ref() != Some(hardware))
        {
            (self.own_hardware, self.plan.hardware) = (Some(hardware.clone()), Some(hardware));
        }
        self.restart();
    }

    fn use_cluster_files(&mut self, uses: bool) {
        self.uses_cluster_files = uses;
        let plan = &mut self.plan;
        plan.hardware = ClusterPlan::first().hardware.filter(|_| !uses);
        (plan.nodes, plan.policy, plan.weights, plan.mix.run_nodes) = (None, None, [None; 3], None);
        self.invalid.clear();
    }

    fn use_queue_files(&mut self, uses: bool) {
        (self.uses_queue_files, self.plan.reclaim) = (uses, None);
        if let Some(files) = self.files.queues.as_ref().filter(|_| uses) {
            (self.plan.policy, self.plan.teams) = (files.policy().map(Into::into), Vec::new());
        }
    }

    fn restart(&mut self) {
        (self.stage, self.revision) = (Stage::Working(0.0), self.revision + 1);
    }

    /// The files that the form is set to use.
    fn given(&self) -> Given {
        let Given { site, snapshot, trace, accounts, queues } = self.files.clone();
        let site = site.filter(|_| self.uses_cluster_files);
        let snapshot = snapshot.filter(|_| self.uses_cluster_files && site.is_none());
        let (trace, accounts) = if self.uses_trace { (trace, accounts) } else { (None, Vec::new()) };
        Given { site, snapshot, trace, accounts, queues: queues.filter(|_| self.uses_queue_files) }
    }

    /// Enters text in the field with this key.
    ///
    /// # Errors
    /// When there is no such field. An invalid value is shown next to its field instead.
    pub fn set(&mut self, key: &str, text: &str) -> Result<(), String> {
        let state = |planner: &Self| {
            let files = [planner.uses_cluster_files, planner.uses_trace, planner.uses_queue_files];
            (planner.plan.clone(), planner.invalid.is_empty(), files)
        };
        let before = state(self);
        match (key, Field::named(key)) {
            (CLUSTER_KEY, _) if (text == FILES) == self.uses_cluster_files => {}
            (CLUSTER_KEY, _) => self.use_cluster_files(text == FILES && self.files.cluster_file().is_some()),
            (QUEUES_KEY, _) if (text == FILES) == self.uses_queue_files => {}
            (QUEUES_KEY, _) => self.use_queue_files(text == FILES && self.files.queues.is_some()),
            (_, Some(Field::Workload)) if text == FILES && self.files.trace.is_some() => {
                self.uses_trace = true;
            }
            (_, Some(field)) => match self.plan.set(field, text) {
                Ok(()) => {
                    self.invalid.remove(&field);
                    self.uses_trace &= field != Field::Workload;
                }
                Err(problem) => drop(self.invalid.insert(field, (text.to_owned(), problem))),
            },
            (_, None) => return Err(format!("The New cluster form has no field \"{key}\".")),
        }
        // A field that is no longer shown can't be corrected.
        let shown = rows::fields(self);
        self.invalid.retain(|field, _| shown.contains(field));
        if state(self) != before {
            self.restart();
        }
        Ok(())
    }

    pub fn ask(&mut self, question: &str) {
        if question != self.question || !matches!(self.stage, Stage::Done(_)) {
            question.clone_into(&mut self.question);
            self.restart();
        }
    }

    pub fn cancel(&mut self) {
        if let Stage::Working(_) = self.stage {
            self.stage = Stage::Canceled;
        }
    }

    /// Copies the change that the answer is about into the form.
    pub fn adopt(&mut self) {
        let (Some(change), Ok(cluster)) = (self.answered_change(), self.cluster()) else { return };
        let Ok(changed) = cluster.changed(&change) else { return };
        // Asking the same again would compare the cluster with itself.
        if matches!(self.question(), Ok(Question::Change(_))) {
            self.question = match change {
                Change::MoreNodes(_) => self.question.clone(),
                Change::FailureRate(rate) if rate > 0.0 => "failure-rate=0".to_owned(),
                Change::Reclaim(on) => format!("reclaim={}", if on { "off" } else { "on" }),
                _ => FIRST_QUESTION.to_owned(),
            };
        }
        let plan = &mut self.plan;
        match change {
            Change::Nodes(_) | Change::MoreNodes(_) => {
                // The same jobs are a smaller share of a larger cluster.
                if let (Ok(before), Ok(after)) = (cluster.pool(), changed.pool()) {
                    let load = (plan.mix.load * before.units + after.units / 2) / after.units.max(1);
                    plan.mix.run_nodes = Some(plan.mix.training_nodes(&before)).filter(|nodes| *nodes > 0);
                    plan.mix.load = load.clamp(Mix::LOADS.0, Mix::LOADS.1);
                }
                plan.nodes = Some(changed.nodes());
            }
            Change::Hardware(hardware) => {
                plan.mix.run_nodes =
                    plan.mix.run_nodes.map(|nodes| (nodes * changed.nodes() / cluster.nodes()).max(1));
                (plan.hardware, plan.nodes) = (Some(hardware), Some(changed.nodes()));
            }
            Change::Policy(_) | Change::Backfill(_) => plan.policy = Some(changed.policy.name),
            Change::Checkpoint(_) | Change::FailureRate(_) | Change::Spares(_) => {
                plan.reliability = changed.conditions.reliability;
            }
            Change::Reclaim(_) | Change::Quota(..) | Change::Borrow(..) => {
                let queues = &changed.conditions.queues;
                (plan.teams, plan.reclaim) = (queues.teams.clone(), queues.reclaim);
            }
        }
        self.restart();
    }

    /// The change that the answer is about, if it is one and the form can hold it.
    fn answered_change(&self) -> Option<Change> {
        let Stage::Done(answer) = &self.stage else { return None };
        let Ok(Question::Change(change)) = answer.change.as_ref()?.parse() else { return None };
        let (cluster, is_policy) =
            (self.cluster().ok()?, matches!(change, Change::Policy(_) | Change::Backfill(_)));
        let changed = cluster.changed(&change).ok()?;
        let fits = changed.nodes() <= switchyard_actions::cluster_plan::MOST_NODES
            && (!is_policy
                || switchyard_scheduler::Policy::all_names().any(|name| *name == *changed.policy.name));
        let edits_manifests =
            matches!(change, Change::Quota(..) | Change::Borrow(..)) && self.uses_queue_files;
        (fits && !edits_manifests && answer.labels[0] != answer.labels[1]).then_some(change)
    }

    fn cluster(&self) -> Result<Cluster, Refusal> {
        planned::cluster(&self.plan, &self.given())
    }

    /// The run that the form describes.
    ///
    /// # Errors
    /// When a field is invalid or impossible.
    pub fn source(&self) -> Result<RunSource, Refusal> {
        match self.invalid.first_key_value() {
            Some((field, (_, problem))) => Err((*field, problem.clone())),
            None => RunSource::planned(&self.plan, &self.given()),
        }
    }

    pub fn question(&self) -> Result<Question, String> {
        self.question.parse()
    }

    pub const fn revision(&self) -> u64 {
        self.revision
    }

    /// What a worker has to compute, if anything.
    pub fn work(&self) -> Option<(RunSource, Question)> {
        if !self.is_working() {
            return None;
        }
        self.source().ok().zip(self.question().ok())
    }

    pub const fn is_working(&self) -> bool {
        matches!(self.stage, Stage::Working(_))
    }

    pub fn progress(&mut self, share: f32) {
        if let Stage::Working(done) = &mut self.stage {
            *done = share;
        }
    }

    pub fn receive(&mut self, answer: Result<Answer, String>) {
        self.stage = answer
            .map_or_else(|why| Stage::Refused(view::sentence(&why)), |answer| Stage::Done(Box::new(answer)));
    }

    /// The command that gives the same answer.
    pub fn command(&self) -> Option<String> {
        Some(command::line(&self.plan, &self.given(), &self.cluster().ok()?, &self.question().ok()?))
    }

    /// The answer and the command as text, for an email.
    pub fn report(&self) -> String {
        let answer = if let Stage::Done(answer) = &self.stage { Some(answer.to_string()) } else { None };
        answer.into_iter().chain(self.command()).collect::<Vec<_>>().join("\n")
    }

    /// The files that the command reads, other than the visitor's own.
    pub fn command_files(&self) -> Vec<(&'static str, String)> {
        command::files(&self.plan, &self.given())
    }
}

/// Answers a question one replay after the other, and reports the share that is done after each.
///
/// # Errors
/// When the question can't be asked of this run.
pub fn answer(
    source: &RunSource,
    question: &Question,
    progress: &mut dyn FnMut(f32),
) -> Result<Answer, String> {
    let study = source.study()?;
    let (expected, mut done) = (study.expected_replays(question), 0);
    study.answer(question, &mut |count, task| {
        let run = |index| {
            let measures = task(index);
            done += 1;
            progress(done as f32 / expected.max(done + 1) as f32);
            measures
        };
        (0..count).map(run).collect()
    })
}
