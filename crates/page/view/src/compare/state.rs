//! The state of the report: the choices, the worker's progress and intent handling.

use std::sync::Arc;

use switchyard_actions::words::{counted, grouped};
use switchyard_controls::findings;
use switchyard_controls::intent::{CompareIntent, Download, Intent};
use switchyard_controls::scenes::side_by_side::{OTHER_WORKLOADS, Pair, Side};
use switchyard_engine::compare::plan::{MOST_JOBS, MOST_VARIANTS, MOST_WORKLOADS};
use switchyard_engine::compare::{Compared, Plan, Subject};
use switchyard_model::Price;
use switchyard_runs::run_source::RunSource;
use switchyard_runs::source_request::{FLEET_FILE, JOBS_FILE};
use switchyard_workload::LimitModel;

use super::setup::Setup;
use super::{CompareView, Finished, Menu, MenuItem, Reply, Results, Stage, command, titles};

/// A side effect for the app to perform.
#[derive(Debug)]
#[allow(clippy::large_enum_variant, reason = "an effect is performed at once, and never stored")]
pub enum Effect {
    /// Start a new worker and ask it for all runs of the plan.
    Start(RunSource, Plan),
    /// Ask the worker for a file.
    Fetch(Download),
    /// Tell the worker the new price.
    Reprice(Option<Price>),
    Save {
        name: String,
        mime: &'static str,
        text: String,
    },
    Announce(String),
}

#[derive(Debug)]
enum Phase {
    Idle,
    Stopped(String),
    /// `done` also counts the replays that are compared with recorded waits.
    Running {
        plan: Plan,
        done: usize,
    },
    Done {
        plan: Plan,
        results: Arc<Results>,
    },
}

#[derive(Debug)]
pub struct CompareState {
    setup: Setup,
    phase: Phase,
    /// The scene's price, which applies to whichever jobs are chosen.
    price: Option<Price>,
    /// The two sides, while Side by side is open.
    sides: Option<[Side; 2]>,
}

impl Default for CompareState {
    fn default() -> Self {
        CompareState {
            setup: Setup::new(Subject::of(&RunSource::yard(None, 0))),
            phase: Phase::Idle,
            price: None,
            sides: None,
        }
    }
}

impl CompareState {
    /// Updates the available workloads after the scene's run changes or a file is dropped.
    pub fn follow(&mut self, scene: &RunSource, dropped: Option<&RunSource>) {
        let yard = RunSource::yard(None, scene.scenario.seed);
        let subjects = [scene, &yard].into_iter().chain(dropped).map(Subject::of).collect();
        self.change(|setup| setup.offer(subjects));
        // A worker that is kept alive still has the old price, which only `set_price` corrects.
        if !self.needs_worker() {
            self.price = scene.scenario.price;
        }
    }

    /// Makes the report compare the policies of the two sides, unless others have been chosen. Call `follow` first.
    pub fn follow_pair(&mut self, pair: Option<&Pair>, source: &RunSource, jobs: usize) {
        self.sides = pair.map(|pair| pair.sides.clone());
        let Some(pair) = pair.filter(|_| !self.setup.is_custom) else { return };
        let subject = Subject::of(source);
        let workloads = match subject.seed() {
            Some(_) => OTHER_WORKLOADS + 1,
            None if source.is_snapshot() || jobs < findings::FEWEST_TO_SLICE => 1,
            None => OTHER_WORKLOADS,
        };
        let plan = findings::plan(&subject, &pair.sides, workloads, source.calibration.is_some());
        if plan != self.setup.plan {
            (self.setup.plan, self.phase) = (plan, Phase::Idle);
        }
    }

    /// Whether the report should fill itself in as soon as it is shown.
    pub const fn awaits_first_run(&self) -> bool {
        self.sides.is_some() && !self.setup.is_custom && matches!(self.phase, Phase::Idle)
    }

    /// Opens Side by side with the report's first two variants, or with the usual pair if it can't play those.
    fn watch(&self) -> Option<Intent> {
        (self.sides.is_none() && self.setup.is_on_scene()).then(|| {
            let sides = self.playable(&self.setup.plan);
            Pair::play(&sides.unwrap_or_else(|| Pair::usual_sides(self.setup.subject.source())))
        })
    }

    fn playable(&self, plan: &Plan) -> Option<[Side; 2]> {
        let subject = Some(&self.setup.subject)
            .filter(|subject| self.setup.is_on_scene() && !subject.replays_dump(plan))?;
        let side = |index: usize| {
            let (name, limits) = *plan.variants().get(index)?;
            subject.policy(name).ok().filter(|policy| !policy.discipline.with_whole_jobs().is_per_pod())?;
            let side: Side = match name.strip_prefix(&*subject.source().scenario.policy) {
                Some(rest) if rest.is_empty() || rest.starts_with('+') => {
                    format!("{}{rest}", Side::current()).parse().ok()?
                }
                _ => name.parse().ok()?,
            };
            Some(if limits == LimitModel::AsGiven { side } else { side.with("limits", &limits.to_string()) })
        };
        Some([side(0)?, side(1)?])
    }

    /// The scene's price may have changed. Results that are there or on their way follow it.
    pub fn set_price(&mut self, price: Option<Price>) -> Option<Effect> {
        let is_new = std::mem::replace(&mut self.price, price) != price;
        self.setup.subject.set_price(price);
        (is_new && self.needs_worker()).then_some(Effect::Reprice(price))
    }

    /// The tab's state for a link. `None` if the tab is closed and unchanged, or uses a trace that isn't in the scene.
    pub fn compared(&self, is_open: bool) -> Option<Compared> {
        let (plan, has_results) = match &self.phase {
            Phase::Running { plan, .. } | Phase::Done { plan, .. } => (plan, true),
            Phase::Idle | Phase::Stopped(_) => (&self.setup.plan, false),
        };
        let (subject, on_yard) = (&self.setup.subject, !self.setup.is_on_scene());
        let matters = match self.sides {
            Some(_) => self.setup.is_custom,
            None => is_open || has_results || on_yard || *plan != Plan::usual(subject),
        };
        (matters && !(on_yard && subject.has_files())).then(|| Compared {
            plan: plan.clone(),
            on_yard,
            has_results,
        })
    }

    /// Restores the tab from a link. Call `follow` with the link's run first.
    pub fn restore(&mut self, Compared { plan, on_yard, has_results }: Compared) -> Option<Effect> {
        self.setup.choose_jobs(on_yard.into());
        if !self.setup.is_on_scene() && self.setup.subject.has_files() {
            self.setup.choose_jobs(0);
        }
        plan.check(&self.setup.subject).ok()?;
        (self.setup.plan, self.setup.is_custom) = (plan.clone(), true);
        let workloads = if plan.variants().len() == 1 { 1 } else { plan.workloads };
        has_results.then(|| self.start(Plan { workloads, ..plan }))
    }

    /// Changes the setup, and discards the results if the workload changed.
    fn change<T>(&mut self, change: impl FnOnce(&mut Setup) -> T) -> T {
        let before = self.setup.subject.clone();
        let outcome = change(&mut self.setup);
        if !before.is(&self.setup.subject) {
            self.phase = Phase::Idle;
        }
        outcome
    }

    /// Whether to keep the worker alive. It is still needed after a run, to generate downloads.
    pub const fn needs_worker(&self) -> bool {
        matches!(self.phase, Phase::Running { .. } | Phase::Done { .. })
    }

    /// Applies an intent, or returns an error message. `policy` and `limits` are the scene's current settings.
    pub fn apply(
        &mut self,
        intent: &CompareIntent,
        policy: &str,
        limits: LimitModel,
    ) -> Result<Option<Effect>, String> {
        let Setup { subject, plan, .. } = &self.setup;
        Ok(match (intent, &self.phase) {
            (CompareIntent::Run, _) if plan.variants().len() == 1 => {
                Some(self.start(Plan { workloads: 1, ..plan.clone() }))
            }
            (CompareIntent::Run, _) => Some(self.start(plan.clone())),
            (CompareIntent::ToEnd, _) => {
                let known = subject.policy(policy).is_ok();
                let plain = Plan::single(if known { policy } else { &subject.source().scenario.policy });
                let plain = Plan { calibrate: plan.calibrate, ..plain };
                let limited = Plan { limits: vec![limits.to_string()], ..plain.clone() };
                Some(self.start(if limited.check(subject).is_ok() { limited } else { plain }))
            }
            (CompareIntent::Cancel, Phase::Running { plan, done }) => Some(self.stop(format!(
                "Canceled after {} of {}.",
                done,
                counted(most_replays(subject, plan) as u64, "run")
            ))),
            (CompareIntent::Save(download), Phase::Done { plan, .. }) => {
                let offered = *download == Download::Fleet && !subject.source().is_snapshot()
                    || downloads(subject, plan).iter().any(|item| item.intent == *intent);
                Some(
                    offered
                        .then_some(Effect::Fetch(*download))
                        .ok_or("That file is not available for these results.")?,
                )
            }
            (CompareIntent::Save(_), _) => {
                return Err("There are no results yet. Run a comparison first.".to_owned());
            }
            _ => self.change(|setup| setup.choose(intent)).map(|()| None)?,
        })
    }

    fn has_changed_side(&self) -> bool {
        self.sides.iter().flatten().any(|side| side.change.is_some())
    }

    fn start(&mut self, plan: Plan) -> Effect {
        self.setup.subject.set_price(self.price);
        self.phase = Phase::Running { plan: plan.clone(), done: 0 };
        Effect::Start(self.setup.subject.source().clone(), plan)
    }

    fn stop(&mut self, why: String) -> Effect {
        self.phase = Phase::Stopped(why.clone());
        Effect::Announce(why)
    }

    /// The worker has finished this many replays.
    pub const fn progress(&mut self, replays: usize) {
        if let Phase::Running { done, .. } = &mut self.phase {
            *done = replays;
        }
    }

    /// Handles a reply from the worker.
    pub fn receive(&mut self, reply: Result<Reply, String>) -> Option<Effect> {
        match (reply, &mut self.phase) {
            (Ok(Reply::Done(results)), Phase::Running { plan, .. }) => {
                let headline = results.headline.clone();
                self.phase = Phase::Done { plan: plan.clone(), results: results.into() };
                Some(Effect::Announce(headline))
            }
            (Ok(Reply::Repriced(repriced)), Phase::Done { results, .. }) => {
                *results = repriced.into();
                None
            }
            (Ok(Reply::File(download, text)), Phase::Done { plan, .. }) => {
                let (name, mime) = file_name(&self.setup.subject, plan, download);
                Some(Effect::Save { name, mime, text })
            }
            (Err(why), Phase::Running { .. } | Phase::Done { .. }) => {
                Some(self.stop(format!("Stopped: {why}.")))
            }
            _ => None,
        }
    }

    pub fn view(&self) -> CompareView {
        let subject = &self.setup.subject;
        let stage = match &self.phase {
            Phase::Idle => {
                Stage::Idle { headline: "Which policy works best for these jobs?".to_owned(), about: about() }
            }
            Phase::Stopped(why) => Stage::Idle { headline: why.clone(), about: about() },
            Phase::Running { plan, done } => {
                let name = titles(plan).into_iter().cycle().nth(*done).unwrap_or_default();
                let total = most_replays(subject, plan);
                Stage::Running {
                    share: *done as f32 / total as f32,
                    words: format!("Run {} of {total}: {name}", total.min(done + 1)),
                }
            }
            Phase::Done { plan, results } => Stage::Done(Finished {
                results: Arc::clone(results),
                save: Menu {
                    name: "Save",
                    label: "Save results".to_owned(),
                    about: "The files are created in your browser. Nothing is uploaded.",
                    multiple: false,
                    items: downloads(subject, plan),
                },
                command: command::line(subject, plan),
                remark: command::remark(subject, plan),
            }),
        };
        CompareView {
            menus: self.setup.menus(),
            stage: Some(stage),
            can_run: match &self.phase {
                Phase::Done { plan, .. } => *plan != self.setup.plan,
                Phase::Running { .. } => false,
                Phase::Idle | Phase::Stopped(_) => !self.awaits_first_run(),
            },
            watch: self.watch(),
            omission: self.has_changed_side().then_some(
                "This report compares policies only. It leaves out a side's script or what-if change.",
            ),
        }
    }
}

/// A trace with recorded waits is also replayed as a whole, and again if it is calibrated.
fn most_replays(subject: &Subject, plan: &Plan) -> usize {
    let more = usize::from(plan.workloads > 1) + usize::from(plan.calibrate);
    plan.runs() + if subject.source().has_recorded_waits() { more * plan.variants().len() } else { 0 }
}

fn about() -> String {
    format!(
        "Each policy schedules the same jobs in the background. You get a report with every metric, which \
         you can save and forward.\n\nThe page supports up to {MOST_VARIANTS} \
         combinations of policy and time limits, {MOST_WORKLOADS} seeds or parts, and {} jobs per \
         workload across all combinations. Use the command line for more.",
        grouped(MOST_JOBS as u64)
    )
}

fn downloads(subject: &Subject, plan: &Plan) -> Vec<MenuItem> {
    let item = |words: &str, download| MenuItem::new(words, "", false, CompareIntent::Save(download));
    let first = if plan.workloads > 1 { ", first workload" } else { "" };
    let mut items = vec![item("Report (HTML)", Download::Report)];
    items.push(item("Charts (SVG)", Download::Charts));
    items.push(item("Metrics for each run (CSV)", Download::Metrics));
    for (variant, name) in titles(plan).iter().enumerate() {
        items.push(item(&format!("Start times with {name}{first} (CSV)"), Download::Starts(variant)));
    }
    items.extend(subject.is_listed().then(|| item("Jobs for the command line (JSON)", Download::Jobs)));
    for (index, (name, _)) in subject.source().request_files().iter().enumerate() {
        items.push(item(&format!("{name} for the command line"), Download::Input(index)));
    }
    let own_fleet = command::needs_fleet(subject);
    items.extend(own_fleet.then(|| item("Cluster for the command line (JSON)", Download::Fleet)));
    items
}

/// A download's file name and media type.
fn file_name(subject: &Subject, plan: &Plan, download: Download) -> (String, &'static str) {
    let (name, mime) = match download {
        Download::Report => ("switchyard-report.html", "text/html"),
        Download::Charts => ("switchyard-curves.svg", "image/svg+xml"),
        Download::Metrics => ("switchyard-metrics.csv", "text/csv"),
        Download::Jobs => (JOBS_FILE, "application/json"),
        Download::Fleet => (FLEET_FILE, "application/json"),
        Download::Input(index) => {
            (subject.source().request_files().get(index).map_or("", |(name, _)| name), "text/plain")
        }
        Download::Starts(variant) => {
            let policy = plan.names().into_iter().nth(variant).unwrap_or_default();
            let plain = policy.replace(|c: char| !c.is_ascii_alphanumeric(), "-");
            return (format!("switchyard-starts-{plain}.csv"), "text/csv");
        }
    };
    (name.to_owned(), mime)
}
