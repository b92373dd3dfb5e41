//! The Build a cluster form: what has been entered, what is impossible about it, and the what-if question that is being answered.

mod adopt;
mod other;

#[cfg(test)]
mod parallel_tests;
mod preview;
mod questions;
mod queue_rows;
mod recorded;
mod rows;
mod services;
mod teams;
#[cfg(test)]
mod tests;
mod tried;
mod view;

use std::collections::BTreeMap;

use other::OTHER_KEY;
pub use preview::Preview;
use recorded::CALIBRATE_KEY;
use services::INFERENCE_KEY;
use switchyard_controls::scenes::side_by_side::Side;
use switchyard_engine::what_if::Study;
pub use switchyard_engine::what_if::parallel::Preliminary;
pub use switchyard_engine::what_if::{Answer, Bar, Curve, TeamChange};
use switchyard_fabric::Hardware;
use switchyard_model::Price;
use switchyard_runs::cluster::Cluster;
use switchyard_runs::cluster_builder;
use switchyard_runs::cluster_builder::{PlanFiles, Refusal};
use switchyard_runs::import::Import;
use switchyard_runs::question::Change;
pub use switchyard_runs::question::Question;
use switchyard_runs::run_source::{CalibrationChoice, RunSource};
use switchyard_settings::cluster_plan::{ClusterPlan, FIRST_SEED};
use switchyard_settings::mix::{Mix, MixKind};
use switchyard_settings::{Defaults, FrontEnd, JobOrigin, PolicySpec, Setting, table};
use switchyard_workload::generate::MOST_NODES;
pub use teams::TeamTable;
use tried::Tried;
pub use tried::TriedView;
pub use view::{Choice, ClusterBuilderView, Input, QuestionsView, Row, Stage};

/// The key of the control that chooses between the visitor's cluster files and a generated cluster.
const CLUSTER_KEY: &str = "cluster";
/// The key of the control that chooses between the visitor's queue manifests and a list of teams.
const QUEUES_KEY: &str = "queues";
/// The value that chooses the visitor's files, as the cluster, the queues or the workload.
const FILES: &str = "files";
const FIRST_QUESTION: &str = "nodes=+8";

#[derive(Clone, Debug)]
pub struct ClusterBuilder {
    plan: ClusterPlan,
    /// Text that isn't a valid value, with what is wrong, by the key of its setting. The plan keeps the last valid value.
    invalid: BTreeMap<&'static str, (String, String)>,
    /// All files that the form could use.
    files: PlanFiles,
    own_hardware: Option<Hardware>,
    uses_cluster_files: bool,
    uses_trace: bool,
    uses_queue_files: bool,
    /// The Calibrate switch, with the outages that the replay check has excluded.
    calibration: Option<CalibrationChoice>,
    /// The plan right before and after the Inference switch made room for a service.
    around_service: Option<Box<[ClusterPlan; 2]>>,
    /// The what-if question, as it was entered.
    question: String,
    stage: Stage,
    tried: Tried,
    /// The latest preliminary answer, while the final one is being computed.
    preliminary: Option<Box<Preliminary>>,
    /// Counts the changes that call for a new answer.
    revision: u64,
}

impl ClusterBuilder {
    /// The form for the run that is shown. Files fill it in, unless that run was planned with them at hand already.
    pub fn new(source: &RunSource, nodes: u32, import: &Import) -> ClusterBuilder {
        let planned = source.plan();
        let fallback = || {
            let mut plan = ClusterPlan::small_cluster();
            plan.spec.nodes = Some(nodes.min(MOST_NODES));
            plan.spec.seed = Some(source.scenario.seed);
            plan.spec.set_price(source.scenario.price);
            plan
        };
        let files = planned.as_ref().map(|planned| planned.files).unwrap_or_default();
        let plan = planned.map_or_else(fallback, |planned| planned.plan);
        let mut builder = ClusterBuilder {
            own_hardware: plan.hardware().cloned().filter(|hardware| !hardware.is_preset()),
            plan,
            invalid: BTreeMap::new(),
            files: import.given().matching(files).unwrap_or_default(),
            uses_cluster_files: files.site.is_some() || files.snapshot.is_some(),
            uses_trace: files.trace.is_some(),
            uses_queue_files: files.queues.is_some(),
            calibration: None,
            around_service: None,
            question: FIRST_QUESTION.to_owned(),
            stage: Stage::Working(0.0),
            tried: Tried::default(),
            preliminary: None,
            revision: 0,
        };
        builder.take_files(import);
        if source.calibration.is_some() && builder.has_trace_of(source) {
            builder.calibration.clone_from(&source.calibration);
        }
        builder
    }

    /// The form for a visitor who opens it to describe a new cluster. The built-in clusters are overloaded or paced so that their
    /// scene has a queue, which would distort every answer, so they get the command's load and seed.
    /// A cluster that someone planned keeps its jobs.
    pub fn for_new_cluster(source: &RunSource, nodes: u32, import: &Import) -> ClusterBuilder {
        let mut builder = ClusterBuilder::new(source, nodes, import);
        let is_built_in = source.plan().is_none_or(|planned| {
            let is_opening = planned.plan.mix().kind == MixKind::Level;
            let mut first = if is_opening { ClusterPlan::opening() } else { ClusterPlan::small_cluster() };
            (first.spec.seed, first.spec.policy) = (planned.plan.spec.seed, planned.plan.spec.policy.clone());
            first.spec.price.clone_from(&planned.plan.spec.price);
            planned.plan == first && planned.files.is_empty()
        });
        if is_built_in {
            builder.plan.spec.mix = ClusterPlan::small_cluster().spec.mix;
            builder.plan.set_load(Mix::STEADY_LOAD);
            if builder.plan.seed() == FIRST_SEED {
                builder.plan.spec.seed = Defaults::Command.spec().seed;
            }
        }
        builder.calibration.get_or_insert_default();
        builder
    }

    /// Lets each new file fill in its part.
    pub fn take_files(&mut self, import: &Import) {
        let (before, size) = (self.files.checksums(), self.files.size);
        self.files = import.given();
        let now = self.files.checksums();
        if (now.site, now.snapshot) != (before.site, before.snapshot) {
            self.use_cluster_files(self.files.cluster_file().is_some());
        }
        if now.trace != before.trace {
            self.calibration = Some(CalibrationChoice::default());
        }
        if now.trace != before.trace || self.files.size != size {
            self.uses_trace = now.trace.is_some();
            if self.uses_trace && !self.uses_cluster_files {
                self.plan.spec.hardware = Some(None);
                let real = self.files.size.and_then(|size| size.answer);
                self.plan.spec.nodes = real.map(|nodes| nodes.min(MOST_NODES));
            }
        }
        if now.queues != before.queues {
            self.use_queue_files(now.queues.is_some());
        }
        if let Some(hardware) =
            import.hardware().filter(|hardware| self.own_hardware.as_ref() != Some(hardware))
        {
            self.own_hardware = Some(hardware.clone());
            self.plan.spec.hardware = Some(Some(hardware));
        }
        self.restart();
    }

    fn use_cluster_files(&mut self, uses: bool) {
        self.uses_cluster_files = uses;
        self.plan.spec.hardware = Some(ClusterPlan::small_cluster().hardware().filter(|_| !uses).cloned());
        self.plan.replace_policy(None);
        for setting in [
            &table::NODES,
            &table::WEIGHT_AGE,
            &table::WEIGHT_FAIRSHARE,
            &table::WEIGHT_SIZE,
            &table::RUN_NODES,
        ] {
            self.plan.spec.clear(setting);
        }
        self.invalid.clear();
    }

    fn use_queue_files(&mut self, uses: bool) {
        self.uses_queue_files = uses;
        self.plan.spec.reclaim = None;
        if let Some(files) = self.files.queues.as_ref().filter(|_| uses) {
            self.plan.replace_policy(files.policy().map(PolicySpec::named));
            self.plan.spec.teams = None;
        }
    }

    /// The cluster has changed, so no answer holds anymore.
    fn restart(&mut self) {
        self.tried = Tried::default();
        self.begin();
    }

    fn begin(&mut self) {
        let known = self.tried.answer(&self.question);
        self.stage = known.map_or(Stage::Working(0.0), |answer| Stage::Done(Box::new(answer.clone())));
        self.preliminary = None;
        self.revision += 1;
    }

    /// The files that the form is set to use.
    fn given(&self) -> PlanFiles {
        let PlanFiles { site, snapshot, trace, size, accounts, queues } = self.files.clone();
        let site = site.filter(|_| self.uses_cluster_files);
        let snapshot = snapshot.filter(|_| self.uses_cluster_files && site.is_none());
        let (trace, accounts) = if self.uses_trace { (trace, accounts) } else { (None, Vec::new()) };
        PlanFiles { site, snapshot, trace, size, accounts, queues: queues.filter(|_| self.uses_queue_files) }
    }

    /// Enters text in the field with this key.
    ///
    /// # Errors
    /// When there is no such field, or the form doesn't support the setting. An invalid value is shown next to its field instead.
    pub fn set(&mut self, key: &str, text: &str) -> Result<(), String> {
        let state = |builder: &Self| {
            let files = [builder.uses_cluster_files, builder.uses_trace, builder.uses_queue_files];
            (builder.plan.clone(), builder.invalid.is_empty(), files, builder.calibration.is_some())
        };
        let before = state(self);
        match (key, Setting::named(key)) {
            (CLUSTER_KEY, _) if (text == FILES) == self.uses_cluster_files => {}
            (CLUSTER_KEY, _) => self.use_cluster_files(text == FILES && self.files.cluster_file().is_some()),
            (QUEUES_KEY, _) if (text == FILES) == self.uses_queue_files => {}
            (QUEUES_KEY, _) => self.use_queue_files(text == FILES && self.files.queues.is_some()),
            (_, Some(setting)) if *setting == table::MIX && text == FILES && self.files.trace.is_some() => {
                self.uses_trace = true;
            }
            (CALIBRATE_KEY, _) if (text == "on") == self.calibration.is_some() => {}
            (CALIBRATE_KEY, _) => self.calibration = (text == "on").then(CalibrationChoice::default),
            (INFERENCE_KEY, _) if (text == "on") == self.plan.spec.services.is_some() => {}
            (INFERENCE_KEY, _) if text == "on" => self.add_service(),
            (INFERENCE_KEY, _) => self.remove_services(),
            // An empty field is on its way to other text, so it must not remove the row.
            (_, Some(setting)) if *setting == table::SERVICE && text.trim().is_empty() => {
                self.record_validity(
                    setting.key,
                    text,
                    Err("enter a service, or set Inference to None".to_owned()),
                );
            }
            (OTHER_KEY, _) => {
                let parsed = other::parse(&self.plan, text).map(|plan| self.plan = plan);
                self.record_validity(OTHER_KEY, text, parsed);
            }
            (_, Some(setting)) => {
                setting.check_support(FrontEnd::Page)?;
                let (was_steady, parsed) = (self.plan.mix().load < 100, self.plan.set(setting, text));
                if *setting == table::MIX && was_steady && self.plan.mix().load >= 100 {
                    self.plan.set_load(Mix::STEADY_LOAD);
                }
                self.uses_trace &= *setting != table::MIX || parsed.is_err();
                if other::has_own_row(setting) {
                    self.record_validity(setting.key, text, parsed);
                } else {
                    let row = format!("{} {setting}={text}", other::print(&self.plan));
                    self.record_validity(OTHER_KEY, row.trim(), parsed);
                }
            }
            (_, None) => return Err(format!("The Build a cluster form has no field \"{key}\".")),
        }
        // A field that is no longer shown can't be corrected.
        let shown = rows::editable(self);
        self.invalid.retain(|key, _| *key == OTHER_KEY || shown.iter().any(|setting| setting.key == *key));
        if state(self) != before {
            self.restart();
        }
        Ok(())
    }

    fn record_validity(&mut self, key: &'static str, text: &str, parsed: Result<(), String>) {
        match parsed {
            Ok(()) => self.invalid.remove(key),
            Err(problem) => self.invalid.insert(key, (text.to_owned(), problem)),
        };
    }

    /// Follows a price that was changed outside the form.
    pub fn set_price(&mut self, price: Option<Price>) {
        self.plan.spec.set_price(price);
        self.invalid.remove(table::PRICE.key);
        self.restart();
    }

    pub fn ask(&mut self, question: &str) {
        if question != self.question || !matches!(self.stage, Stage::Done(_)) {
            question.clone_into(&mut self.question);
            self.begin();
        }
    }

    pub fn cancel(&mut self) {
        if let Stage::Working(_) = self.stage {
            self.stage = Stage::Canceled;
        }
    }

    /// The baseline and the changed cluster of the answer, for Side by side.
    pub fn sides(&self) -> Option<[Side; 2]> {
        let Stage::Done(answer) = &self.stage else { return None };
        let Ok(Question::Change(change)) = answer.change.as_ref()?.parse() else { return None };
        Some([Side::current(), Side { change: Some(change), ..Side::current() }])
    }

    fn cluster(&self) -> Result<Cluster, Refusal> {
        cluster_builder::cluster(&self.plan, &self.given())
    }

    /// The run that the form describes.
    ///
    /// # Errors
    /// When a field is invalid or impossible.
    pub fn source(&self) -> Result<RunSource, Refusal> {
        match self.invalid.first_key_value() {
            // The row for other settings has no setting of its own, so it blames one that it can hold.
            Some((key, (_, problem))) => Err((Setting::named(key).unwrap_or(&table::PARAM), problem.clone())),
            None => {
                Ok(RunSource::planned(&self.plan, &self.given())?.calibrated(self.calibration().cloned()))
            }
        }
    }

    pub fn question(&self) -> Result<Question, String> {
        let (key, value) = Question::split(&self.question);
        if key == OTHER_KEY { value.parse() } else { self.question.parse() }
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

    pub fn receive_preliminary(&mut self, preliminary: Box<Preliminary>) {
        self.preliminary = Some(preliminary);
    }

    pub fn receive(&mut self, answer: Result<Answer, String>) {
        self.stage = match answer {
            Ok(mut answer) => {
                answer.notes.extend(self.unused_settings());
                answer.notes.extend(self.exclusion_note());
                self.tried.add(&self.question, &answer);
                Stage::Done(Box::new(answer))
            }
            Err(problem) => Stage::Refused(view::sentence(&problem)),
        };
    }

    /// A sentence for each setting that the visitor changed or asked about, but that has no effect on the answer.
    fn unused_settings(&self) -> Vec<String> {
        let (Ok(cluster), Ok(question)) = (self.cluster(), self.question()) else { return Vec::new() };
        let mut changed = self.plan.spec.clone();
        let settings: Vec<&Setting> = self.plan.changed_settings().collect();
        // The mix stays, because it decides whether the size of a training run matters.
        let is_default = |setting: &&Setting| !settings.contains(setting) && **setting != table::MIX;
        Setting::all().filter(is_default).for_each(|setting| changed.clear(setting));
        let jobs = if self.uses_trace { JobOrigin::File } else { JobOrigin::Mix };
        let mut unused = cluster.unused(&changed, &question, jobs);
        // A value that the form keeps for later is hidden, so a note about it would only confuse.
        let shown = rows::editable(self);
        unused.retain(|unused| {
            Setting::named(&unused.setting)
                .is_none_or(|setting| shown.contains(&setting) || !other::has_own_row(setting))
        });
        unused.iter().map(ToString::to_string).collect()
    }

    /// The command that gives the same answer.
    pub fn command(&self) -> Option<String> {
        let (cluster, question) = (self.cluster().ok()?, self.question().ok()?);
        let mut request = cluster_builder::request(&self.plan, &self.given());
        let unused = cluster.unused(&request.spec, &question, request.input.origin(&request.spec));
        request.spec.clear_if(|setting| unused.iter().any(|unused| unused.setting == setting.key));
        request.input.calibrate = Some(self.calibration().is_some());
        Some(request.command("compare", Some(&question)))
    }

    /// The answer and the command as text, for an email.
    pub fn report(&self) -> String {
        let answer = if let Stage::Done(answer) = &self.stage { Some(answer.to_string()) } else { None };
        answer.into_iter().chain(self.command()).collect::<Vec<_>>().join("\n")
    }

    /// The files that the command reads, other than the visitor's own.
    pub fn command_files(&self) -> Vec<(&'static str, String)> {
        self.source().map(|source| source.request_files()).unwrap_or_default()
    }
}

/// Answers a question one replay after the other. The page uses `parallel`, which gives the same answer.
///
/// # Errors
/// When the question can't be asked of this run.
pub fn answer(source: &RunSource, question: &Question) -> Result<Answer, switchyard_inputs::Error> {
    Study::of_source(source)?.answer(question, &mut switchyard_engine::executor::in_order)
}
