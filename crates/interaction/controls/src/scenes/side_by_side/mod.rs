//! Side by side: the same jobs on two clusters, each with its own scheduler or settings.
//!
//! The run's source describes what both sides have in common, and each [`Side`] is a change to it. The driver plays one
//! side as its run, and the other as a [`Twin`](switchyard_actions::twin::Twin) that follows it.

pub mod examples;
mod names;
mod proposals;
mod side;
#[cfg(test)]
mod tests;
mod worlds;

use std::sync::Arc;

use switchyard_model::SimTime;
use switchyard_runs::run_source::RunSource;
use switchyard_scheduler::Policy;
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::{PolicySpec, values};
use switchyard_sim::Command;

use self::examples::ExampleRun;
pub use self::names::SideName;
pub(crate) use self::proposals::heavy_weight;
pub use self::proposals::{Kind, Proposal};
pub use self::side::Side;
pub(super) use self::side::read_change;
use super::{
    Definition, Driver, KeyError, KeyLookup, OpenScene, Response, Scene, SceneRun, SceneSession, Worlds,
};
use crate::intent::Intent;
use crate::page_command::{PageCommand, RunCommand, SceneCommand};
use switchyard_actions::intent_error::IntentError;
use switchyard_actions::resolve::Act;

pub(super) static DEFINITION: Definition = Definition {
    session: Some(|keys| Ok(Box::new(Pair::read(keys)?))),
    card_keys: "t=185min&speed=300",
    open_on_files: |source| source.needs_readers().then(|| Pair::play(&Pair::usual_sides(source))),
    ..Definition::new(
        "compare",
        "Side by side",
        "Run the same jobs in two ways.",
        SceneRun::Derived { enter },
    )
};

/// The indexes of the two sides.
pub const LEFT: usize = 0;
pub const RIGHT: usize = 1;
/// The number of workloads besides the run's own.
pub const OTHER_WORKLOADS: u32 = 10;

/// The keys of each side's policy and change.
pub(super) const SIDE_KEYS: [(&str, &str); 2] = [("left", "left_change"), ("right", "right_change")];
/// A link with one of these keys describes its own run, so it doesn't open an example.
const RUN_KEYS: [&str; 5] = ["hardware", "trace", "lab", "lab_file", "scenario"];
/// The key of the one intent that only moves the clock.
const PAUSE_AT: &str = "pause_at";
/// The key of the intent that plays a row of the list on the right.
const WATCH: &str = "watch";
/// The list keeps this many of the changes that the visitor has tried.
const MOST_ROWS: usize = 10;

fn enter(command: &PageCommand) -> Option<OpenScene> {
    matches!(command, PageCommand::Run(RunCommand::Scene(SceneCommand::SideBySide(..))))
        .then(|| Pair::on_open_run([Side::current(), Side::current()]).into_scene())
}

#[derive(Clone, Debug, PartialEq)]
pub struct Pair {
    pub sides: [Side; 2],
    /// 0 is the run's own jobs. The others add to the seed of generated jobs, or number the slices of a trace.
    pub workload: u32,
    /// The right sides that have been tried against the left one, in that order.
    tried: Vec<Side>,
    /// Whether the list also has every setting of the left side's scheduler.
    pub lists_all: bool,
    /// Whether the run should go to the moment at which the queues differ most, once the replays have found it.
    pub seeks_peak: bool,
    /// The side that Details describes. A cluster that is too large to play twice shows only this one.
    pub main_side: usize,
    /// `None` if the scene was opened on another run, such as the visitor's trace.
    pub example: Option<ExampleRun>,
    revision: u64,
}

impl Pair {
    pub const fn on_open_run(sides: [Side; 2]) -> Pair {
        Pair {
            sides,
            workload: 0,
            tried: Vec::new(),
            lists_all: false,
            seeks_peak: false,
            main_side: RIGHT,
            example: None,
            revision: 0,
        }
    }

    pub fn into_scene(self) -> OpenScene {
        OpenScene { id: Scene::Compare, session: Some(Box::new(self)) }
    }

    /// The run's policy without and with backfill, or Slurm next to a scheduler that has no such setting.
    pub fn usual_sides(source: &RunSource) -> [Side; 2] {
        let own = Side::current();
        match source.policy(&source.scenario.policy) {
            Ok(policy) if policy.discipline.binds_pods() || policy.hooks().schedule => {
                [Side::named(Side::SLURM), own]
            }
            Ok(policy) if !policy.has_backfill() => [own.clone(), own.with("backfill", "on")],
            _ => [own.with("backfill", "off"), own],
        }
    }

    /// Whether backfill is the one setting that sets the sides apart.
    pub fn differs_only_in_backfill(&self) -> bool {
        let [left, right] = &self.sides;
        left != right && left.without("backfill") == right.without("backfill")
    }

    /// Plays these sides, and opens the scene on the current run if necessary.
    pub fn play([left, right]: &[Side; 2]) -> Intent {
        Intent::SideBySide(left.to_string().into(), right.to_string().into())
    }

    /// Adds a row to the list if it is new, and plays it on the right.
    pub fn watch(side: &Side) -> Intent {
        Self::edit(WATCH, &side.to_string())
    }

    pub fn list_all() -> Intent {
        Self::edit("strip", "levers")
    }

    pub fn clear_list() -> Intent {
        Self::edit("changes", "")
    }

    /// The changes to the left side's policy that would have an effect.
    pub fn settings(&self, source: &RunSource) -> Vec<Proposal> {
        let policy = self.left_policy(source);
        policy.map(|policy| Proposal::of_settings(&policy, source.is_snapshot())).unwrap_or_default()
    }

    pub fn left_policy(&self, source: &RunSource) -> Option<Policy> {
        let spec = self.sides[LEFT].policy_in(source);
        let base = source.policy(&spec.base).ok()?;
        Some(spec.variant(Some(&base), JobChanges::default()).ok()?.policy)
    }

    /// The right side of each row of the list. The one that is playing is always among them.
    pub fn rows(&self, source: &RunSource) -> Vec<Side> {
        let [left, right] = &self.sides;
        let settings = self.settings(source);
        let listed = settings.iter().filter(|_| self.lists_all);
        let mut rows: Vec<Side> = listed.filter_map(|one| one.applied_to(left)).collect();
        // A new baseline may have one of the settings that were tried.
        let has_effect = |side: &&Side| match Proposal::between(left, side) {
            Some(setting @ Proposal::Setting(..)) => settings.contains(&setting),
            _ => true,
        };
        for side in self.tried.iter().filter(has_effect).chain([right]) {
            if !rows.contains(side) {
                rows.push(side.clone());
            }
        }
        rows
    }

    /// Keeps the answer that was playing in the list. If the left side has changed, the list's proposals apply to the new one.
    fn carry_list(&mut self, [left, right]: &[Side; 2]) {
        if *left != self.sides[LEFT] {
            let moved = |side: &Side| Proposal::between(left, side)?.applied_to(&self.sides[LEFT]);
            self.tried =
                self.tried.iter().filter_map(moved).filter(|side| *side != self.sides[LEFT]).collect();
        } else if *right != self.sides[RIGHT] {
            for side in [right, &self.sides[RIGHT]] {
                if side != left && !self.tried.contains(side) {
                    self.tried.push(side.clone());
                }
            }
            self.tried.drain(..self.tried.len().saturating_sub(MOST_ROWS));
        }
    }

    pub fn choose_main_side(side: usize) -> Intent {
        Self::edit("side", SIDE_KEYS[side].0)
    }

    pub fn open_example(name: &str) -> Intent {
        Self::edit("example", name)
    }

    pub fn pause_at(at: SimTime) -> Intent {
        Self::edit(PAUSE_AT, &at.as_micros().to_string())
    }

    /// Changes one of the scene's link keys.
    pub fn edit(key: &str, value: &str) -> Intent {
        Intent::EditSetting { key: key.into(), value: value.into() }
    }

    fn read(keys: KeyLookup<'_, '_>) -> Result<Pair, KeyError> {
        let mut pair = Pair::on_open_run([Side::current().with("backfill", "off"), Side::current()]);
        if RUN_KEYS.into_iter().all(|key| keys(key).is_none()) && keys("example") != Some("none") {
            pair.set("example", keys("example").unwrap_or(examples::ALL[0].name))?;
            for key in ["nodes", "load"] {
                keys(key).map_or(Ok(()), |value| pair.set(key, value))?;
            }
        }
        for key in ["left", "left_change", "right", "right_change", "run", "changes", "strip", "side"] {
            keys(key).map_or(Ok(()), |value| pair.set(key, value))?;
        }
        Ok(pair)
    }

    fn set(&mut self, key: &str, value: &str) -> Result<(), String> {
        let invalid = |problem: String| format!("the value of {key} is invalid; {problem}");
        let side = &mut self.sides[usize::from(key.starts_with("right"))];
        match (key, &mut self.example) {
            ("left" | "right", _) => *side = Side::from_link(value).map_err(invalid)?,
            ("left_change" | "right_change", _) => {
                side.change = Some(read_change(value).map_err(invalid)?);
            }
            ("run", _) => self.workload = values::whole(value, 0, OTHER_WORKLOADS).map_err(invalid)?,
            ("strip", _) => self.lists_all = value == "levers",
            ("changes", _) => {
                let ids = value.split(',').filter(|id| !id.is_empty()).take(MOST_ROWS);
                let proposals: Vec<_> =
                    ids.map(Proposal::from_id).collect::<Result<_, _>>().map_err(invalid)?;
                self.tried =
                    proposals.into_iter().filter_map(|one| one.applied_to(&self.sides[LEFT])).collect();
                self.lists_all = false;
            }
            (WATCH, _) => (self.sides[RIGHT], self.seeks_peak) = (value.parse()?, true),
            ("side", _) => self.main_side = usize::from(value != "left"),
            ("example", _) => {
                let run = ExampleRun::named(value).map_err(invalid)?;
                let [left, right] = run.example.sides;
                (self.sides, self.workload, self.example) = ([left.parse()?, right.parse()?], 0, Some(run));
                (self.tried, self.lists_all) = (Vec::new(), false);
            }
            ("nodes" | "load", Some(run)) => run.set(key, value).map_err(invalid)?,
            _ => return Err(format!("{key} can't be changed in this scene")),
        }
        Ok(())
    }

    /// Returns whether the intent concerns the pair. A scheduler setting only changes the main side, because it would
    /// otherwise erase the difference between the two.
    fn apply(&mut self, command: &RunCommand, driver: &dyn Driver) -> Result<bool, String> {
        let main = &mut self.sides[self.main_side];
        let with_backfill = |side: &Side, is_on| {
            let plain = side.without("backfill");
            let policy = driver.source().policy(&plain.policy_in(driver.source()).base);
            let is_usual = policy.is_ok_and(|policy| policy.has_backfill() == is_on);
            if is_usual { plain } else { plain.with("backfill", if is_on { "on" } else { "off" }) }
        };
        let with_policy = |name: &Arc<str>| match driver.source().scenario.policy == *name {
            true => Ok(Side::current()),
            false => PolicySpec::with_any_name(name).map(|policy| Side { policy, change: None }),
        };
        match command {
            RunCommand::Scene(SceneCommand::SideBySide(left, right)) => {
                self.sides = [left.parse()?, right.parse()?];
            }
            RunCommand::EditSetting { key, value } => self.set(key, value)?,
            RunCommand::Act(Act::ToggleBackfill) => {
                *main = with_backfill(main, !driver.world().setting().backfill);
            }
            RunCommand::Act(Act::SetPolicy(name)) => *main = with_policy(name)?,
            RunCommand::Act(Act::Do(command)) => match command {
                Command::SetBackfill(is_on) => *main = with_backfill(main, *is_on),
                Command::SetPolicy(name) => *main = with_policy(name)?,
                Command::SetScript(text) => {
                    *main = Side::scripted(text, driver.world().setting().backfill)?;
                }
                Command::SetLimits(model) if **model == *"as-given" => *main = main.without("limits"),
                Command::SetLimits(model) => *main = main.with("limits", model),
                _ => return Ok(false),
            },
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn switch_to(&mut self, next: Pair, restarts: bool, driver: &mut dyn Driver) -> Result<(), IntentError> {
        let plays = |pair: &Pair| (pair.sides.clone(), pair.workload, pair.main_side, pair.example);
        if restarts || plays(self) != plays(&next) {
            let of_example = next.source().filter(|_| next.example != self.example);
            // Both sides need the whole history, so a run that skipped its beginning starts over.
            let source = of_example.unwrap_or_else(|| RunSource { from: None, ..driver.source().clone() });
            let worlds = worlds::of(&next, &source).map_err(IntentError::CannotRun)?;
            let last_arrival = worlds.main.jobs().last().map_or(SimTime::ZERO, |job| job.spec.submit);
            let has_other_jobs = (next.workload, next.example) != (self.workload, self.example);
            let starts_over = driver.source().from.is_some() || has_other_jobs && driver.now() > last_arrival;
            driver.rerun_from(source, worlds);
            if starts_over {
                driver.go_to(SimTime::ZERO);
            }
        }
        *self = Pair { revision: self.revision + 1, ..next };
        Ok(())
    }
}

impl SceneSession for Pair {
    fn keys(&self) -> Vec<(&'static str, String)> {
        let mut keys = self.example.map_or_else(|| vec![("example", "none".to_owned())], ExampleRun::keys);
        for (side, (policy_key, change_key)) in self.sides.iter().zip(SIDE_KEYS) {
            keys.push((policy_key, side.policy_for_link()));
            keys.extend(side.change_for_link().map(|change| (change_key, change)));
        }
        keys.extend((self.workload > 0).then(|| ("run", self.workload.to_string())));
        // Only proposals are stored, because any other change could have a script or a name from the visitor's files.
        let tried: Vec<_> = self
            .tried
            .iter()
            .filter_map(|side| Some(Proposal::between(&self.sides[LEFT], side)?.id()))
            .collect();
        keys.extend((!tried.is_empty()).then(|| ("changes", tried.join(","))));
        keys.extend(self.lists_all.then(|| ("strip", "levers".to_owned())));
        keys.extend((self.main_side == LEFT).then(|| ("side", "left".to_owned())));
        keys
    }

    fn handle(&mut self, command: &PageCommand, driver: &mut dyn Driver) -> Response {
        let PageCommand::Run(command) = command else { return Response::Ignored };
        if let RunCommand::EditSetting { key, value } = command
            && let (PAUSE_AT, Ok(micros)) = (&**key, value.parse())
        {
            driver.pause();
            driver.go_to(SimTime::from_micros(micros));
            return Response::Handled(None);
        }
        let (mut next, restarts) =
            (Pair { seeks_peak: false, ..self.clone() }, matches!(command, RunCommand::Scene(_)));
        let result = match next.apply(command, driver) {
            Ok(false) => return Response::Ignored,
            Ok(true) if next == *self && !restarts => Ok(()),
            Ok(true) => {
                if next.example.map(|run| run.example) == self.example.map(|run| run.example) {
                    next.carry_list(&self.sides);
                }
                self.switch_to(next, restarts, driver)
            }
            Err(problem) => Err(IntentError::CannotRun(problem)),
        };
        Response::Handled(result.err().map(|error| error.to_string()))
    }

    fn source(&self) -> Option<RunSource> {
        self.example.map(ExampleRun::source)
    }

    fn worlds(&self, source: &RunSource) -> Option<Result<Worlds, String>> {
        Some(worlds::of(self, source))
    }

    fn revision(&self) -> u64 {
        self.revision
    }
}
