//! Parses links. Unknown keys and display values are ignored, numbers are clamped, and the last of a repeated
//! key wins.

use std::sync::{Arc, LazyLock};

use switchyard_actions::entry::EntryId;
use switchyard_actions::fragment::{FORMAT, Pairs, Spelling, act, items, moment, number, pairs, value_of};
use switchyard_actions::pace;
use switchyard_controls::scenes::{Scene, SceneKeys, SceneRun};
use switchyard_engine::compare::Plan;
use switchyard_lessons::lab::{Lab, LabList};
use switchyard_model::SharedSort;
use switchyard_runs::cluster_builder::{FileChecksums, PlanFiles, Planned};
use switchyard_runs::question::Question;
use switchyard_runs::run_source::{CalibrationChoice, RunSource};
use switchyard_scheduler::Policy;
use switchyard_settings::cluster_plan::{ClusterPlan, stored_key};
use switchyard_settings::{FrontEnd, Setting, table};
use switchyard_sim::Scenario;

use super::origin::NODES;
use super::packing::{inflate, repaired_pairs};
use super::released::is_shorthand;
use super::values::{camera, lab_move, seconds, whole};
use super::{
    Base, Compared, Display, ForecastQuestion, Link, LinkError, Machines, Moment, Nodes, Origin,
    Presentation, limits,
};

const SECONDS: &str = "seconds or a duration, such as 90.5 or 2h";
const WHOLE: &str = "a whole number";
const CHECKSUM: &str = "eight hexadecimal digits";
static SCENE_NAMES: LazyLock<String> = LazyLock::new(|| {
    let [others @ .., last] = Scene::ALL.map(Scene::name);
    format!("{} or {last}", others.join(", "))
});

struct Keys {
    pairs: Pairs,
    /// Whether any key has been recognized.
    is_known: std::cell::Cell<bool>,
}

impl Keys {
    fn text(&self, key: &str) -> Option<&str> {
        let is_key = |other: &str| other == key || (key, other) == ("colour", "color");
        let (_, value) = self.pairs.iter().rfind(|(other, _)| is_key(other))?;
        self.is_known.set(true);
        Some(value)
    }

    fn get<T>(
        &self,
        key: &str,
        expected: &'static str,
        read: fn(&str) -> Option<T>,
    ) -> Result<Option<T>, LinkError> {
        self.text(key).map(|text| read(text).ok_or_else(|| LinkError::value(key, text, expected))).transpose()
    }

    fn list<T>(
        &self,
        key: &str,
        expected: &'static str,
        read: &dyn Fn(&str) -> Option<T>,
    ) -> Result<Option<Vec<T>>, LinkError> {
        let one =
            |text| read(text).ok_or_else(|| LinkError::value(&format!("an item in {key}"), text, expected));
        self.text(key).map(|text| items(text).into_iter().map(one).collect()).transpose()
    }

    fn flag(&self, key: &str) -> Result<Option<bool>, LinkError> {
        self.get(key, "0 or 1", |text| match text {
            "0" | "false" => Some(false),
            "1" | "true" => Some(true),
            _ => None,
        })
    }

    fn checksum(&self, key: &str) -> Result<Option<u32>, LinkError> {
        self.get(key, CHECKSUM, |text| u32::from_str_radix(text, 16).ok().filter(|_| text.len() == 8))
    }

    /// The value of a setting, by its stored key or by the name of its flag.
    fn setting(&self, setting: &Setting) -> Option<String> {
        let text = self.text(&stored_key(setting)).or_else(|| self.text(setting.key))?;
        Some(with_plus_signs(setting, text))
    }

    /// The built-in cluster has `nodes`, `seed`, `price` and a named `policy` too, so only the form's other settings make a link a plan.
    fn planned(&self) -> Result<Option<Planned>, LinkError> {
        let is_shared = |setting: &Setting| {
            [&table::NODES, &table::POLICY, &table::SEED, &table::PRICE].contains(&setting)
        };
        let mut own =
            Setting::all().filter(|setting| setting.supports(FrontEnd::Page) && !is_shared(setting));
        // With a trace, the policy can be one that its files define under such a name.
        let has_modifiers =
            self.text("policy").is_some_and(|text| text.contains('=')) && self.text("trace").is_none();
        if !has_modifiers && own.all(|setting| self.setting(setting).is_none()) {
            return Ok(None);
        }
        let plan = ClusterPlan::read(|setting| self.setting(setting))?;
        let files = FileChecksums {
            site: self.checksum("trace_conf")?,
            snapshot: self.checksum("trace_snapshot")?,
            trace: self.checksum("trace")?,
            queues: self.checksum("trace_queues")?,
        };
        if files.is_empty() {
            RunSource::planned(&plan, &PlanFiles::default()).map_err(|(setting, problem)| {
                format!("the value of {} is invalid; {problem}", stored_key(setting))
            })?;
        }
        Ok(Some(Planned { plan, files }))
    }

    fn scene(&self, scene: Scene) -> Result<SceneKeys, LinkError> {
        Ok(scene.read(&|key| self.text(key))?.keys())
    }

    fn base(&self, scene: Option<Scene>) -> Result<Base, LinkError> {
        let lab = |name: &str| LabList::path_of(name).ok().map(|_| Base::Lab(name.into()));
        if let Some(lab) = self.get("lab", "a name containing only letters, digits, - and _", lab)? {
            return Ok(lab);
        }
        if let Some(text) = self.text("lab_file") {
            return Ok(Base::LabFile(Arc::new(Lab::read(text)?)));
        }
        if let Some(text) = self.text("scenario") {
            return Ok(Base::Scenario(Arc::new(
                Scenario::from_json(text).map_err(|error| error.to_string())?,
            )));
        }
        if let Some(scene) = scene
            && scene.read(&|key| self.text(key))?.has_own_run()
        {
            return Ok(Base::Scene);
        }
        if let Some(planned) = self.planned()? {
            return Ok(Base::Plan(Arc::new(planned)));
        }
        if let Some(trace) = self.checksum("trace")? {
            let machines = match (self.checksum("trace_scenario")?, self.checksum("trace_conf")?) {
                (Some(file), _) => Machines::Scenario(file),
                (None, Some(file)) if self.flag("trace_instant")? == Some(true) => Machines::Site(file),
                (None, Some(file)) => Machines::SlurmConf(file),
                _ if self.flag("trace_yard")? == Some(true) => Machines::Yard,
                _ if self.flag("trace_guess")? == Some(true) => Machines::Guessed,
                _ if self.flag("trace_now")? == Some(true) => Machines::Snapshot,
                _ => match self.get("trace_nodes", WHOLE, whole)? {
                    Some(nodes) => Machines::Sized(u32::try_from(nodes).unwrap_or(u32::MAX)),
                    None => Machines::Derived,
                },
            };
            return Ok(Base::Trace(trace, machines));
        }
        let nodes = self.get("nodes", WHOLE, whole)?;
        Ok(Base::Yard(nodes.map_or(NODES, |nodes| nodes.clamp(1, limits::MOST_NODES) as u32)))
    }

    fn origin(&self, scene: Option<Scene>) -> Result<Origin, LinkError> {
        let base = self.base(scene)?;
        // A lab or a scenario takes the place of a scene that needs its own run.
        let scene = scene.filter(|scene| match scene.definition().run {
            SceneRun::Derived { .. } => true,
            _ => !is_shorthand(*scene) && matches!(base, Base::Scene | Base::Plan(_)),
        });
        let scene = scene.map(|scene| self.scene(scene)).transpose()?;
        let scene_has_policy = scene.as_ref().is_some_and(|scene| scene.get("policy").is_some());
        // A plan has its own seed, price and policy.
        let is_plan = matches!(base, Base::Plan(_));
        let policy = self.text("policy").filter(|_| !is_plan && !scene_has_policy);
        if let (Base::Yard(_), Some(name)) = (&base, policy) {
            Policy::named(name).map_err(|error| error.to_string())?;
        }
        let price = |text: &str| if text == "none" { Some(None) } else { text.parse().ok().map(Some) };
        Ok(Origin {
            clock: self.get("trace_clock", "a Unix time and a UTC offset in seconds", |text| {
                let (time, offset) = text.split_once(',')?;
                Some((time.parse::<u32>().ok()?.into(), offset.parse::<i32>().ok()?.clamp(-86_399, 86_399)))
            })?,
            instant: matches!(base, Base::Trace(..)) && self.flag("trace_instant")? == Some(true),
            queues: self.checksum("trace_queues")?.filter(|_| matches!(base, Base::Trace(..))),
            calibration: self.calibration()?,
            base,
            scene,
            seed: self.get("seed", WHOLE, whole)?.filter(|_| !is_plan),
            policy: policy.map(Arc::from),
            lease_secs: self
                .get("lease", SECONDS, seconds)?
                .map(|secs| secs.clamp(*limits::LEASES.start(), *limits::LEASES.end())),
            price: if is_plan {
                None
            } else {
                self.get("price", "dollars per GPU-hour, such as 2.50", price)?
            },
            from: self.get("from", SECONDS, moment)?,
            limits: self.get("from_limits", "a time limit model, such as exact", |text| text.parse().ok())?,
            positions: Arc::default(),
        })
    }

    fn display(&self) -> Display {
        let things =
            |text| items(text).into_iter().take(limits::MOST_SELECTED).filter_map(value_of).collect();
        Display {
            tab: self
                .text("tab")
                .and_then(|tab| if tab == "none" { Some(None) } else { value_of(tab).map(Some) }),
            behind: self.text("behind").and_then(value_of),
            selection: self.text("sel").map(things),
            open: self.text("open").and_then(value_of),
            entry: self.text("entry").and_then(|text| {
                let (index, term) = text.split_once(',')?;
                Some(EntryId { index: index.parse().ok()?, term: term.parse().ok()? })
            }),
            has_replay_check: self.text("check") == Some("1"),
            jobs: self.text("jobs_filter").and_then(value_of),
            sort: self
                .text("jobs_sort")
                .and_then(|text| Some((value_of(text.trim_start_matches('-'))?, text.starts_with('-')))),
            camera: self.text("cam").and_then(camera),
            colors: self.text("colour").and_then(value_of),
            lanes: self.text("lanes").and_then(value_of),
            events: self.text("events").and_then(value_of),
        }
    }

    fn question(&self) -> Result<Option<Question>, LinkError> {
        let Some(text) = self.text("what_if") else { return Ok(None) };
        let setting = Setting::named(Question::split(text).0);
        setting.map(|setting| setting.check_support(FrontEnd::WhatIf)).transpose()?;
        let question =
            setting.map_or_else(|| text.to_owned(), |setting| with_plus_signs(setting, text)).parse();
        question.map(Some).map_err(|_| LinkError::value("what_if", text, "a question, such as nodes:40"))
    }

    fn forecast(&self) -> Result<ForecastQuestion, LinkError> {
        let changes = self.get("forecast_changes", r#"a list, such as [["drain","n1"]]"#, |text| {
            serde_json::from_str(text).ok()
        })?;
        let find = self.text("forecast_find").unwrap_or_default().to_owned();
        Ok(ForecastQuestion { find, changes: changes.unwrap_or_default() })
    }

    fn calibration(&self) -> Result<Option<CalibrationChoice>, LinkError> {
        let numbers = |text: &str| text.split(',').map(|number| number.parse().ok()).collect();
        let excluded =
            self.get("trace_exclude", "whole numbers, separated by commas", numbers)?.unwrap_or_default();
        Ok((self.flag("trace_calibrate")? == Some(true)).then_some(CalibrationChoice { excluded }))
    }

    fn compared(&self) -> Result<Option<Compared>, LinkError> {
        let Some(policies) = self.text("compare") else { return Ok(None) };
        let limits = self.text("compare_limits").unwrap_or("as-given");
        let plan = Plan::clamped(policies, limits, self.get("compare_seeds", WHOLE, whole)?.unwrap_or(1));
        Ok(Some(Compared {
            plan: Plan {
                calibrate: self.flag("compare_calibrate")?.unwrap_or(false),
                reseeds_mix: self.flag("compare_reseed")?.unwrap_or(false),
                ..plan
            },
            on_yard: self.flag("compare_yard")?.unwrap_or(false),
            has_results: self.flag("results")?.unwrap_or(true),
        }))
    }
}

/// Restores the plus signs in a policy or its parameters, which a link that was written by hand decodes as spaces.
fn with_plus_signs(setting: &Setting, text: &str) -> String {
    let is_joined_by_plus = [&table::POLICY, &table::PARAM].contains(&setting);
    if is_joined_by_plus && text.contains('=') { text.trim().replace(' ', "+") } else { text.to_owned() }
}

impl Link {
    /// Parses a fragment or a whole URL. An empty fragment means the sample cluster with the format's
    /// defaults.
    ///
    /// # Errors
    /// When the link is malformed, uses a newer format, or exceeds a limit.
    pub fn read(text: &str) -> Result<Link, LinkError> {
        let mut keys = Keys { pairs: repaired_pairs(text)?, is_known: false.into() };
        let spelling = match keys.get("v", "1 or 2", |text| text.parse::<u64>().ok().filter(|v| *v > 0))? {
            None | Some(1) => Spelling::Stored,
            Some(FORMAT) => Spelling::Names(None),
            Some(version) => return Err(LinkError::Newer(version)),
        };
        if let Some(packed) = keys.text("z") {
            keys.pairs = [pairs(&inflate(packed)?), keys.pairs].concat();
        }
        if let Some(page) = keys.get("page", "learn, glossary, scenes or files", value_of)? {
            return Ok(Link { page: Some(page), ..Link::default() });
        }
        let scene = keys.get::<Scene>("scene", &SCENE_NAMES, value_of)?;
        // A scene stands for its keys, which the link's own keys override.
        if let Some(scene) = scene {
            let settings = scene.plan().map(|plan| plan.entries().collect()).unwrap_or_default();
            keys.pairs = [settings, pairs(scene.definition().display_keys), keys.pairs].concat();
        }
        let present =
            keys.get("present", "menu, election, partition, node-failure or backfill", Presentation::read)?;
        // The keys of a cluster don't apply to a scene that covers it.
        if let Some(scene) = scene.filter(|scene| matches!(scene.definition().run, SceneRun::Covered)) {
            return Ok(Link {
                origin: Origin { scene: Some(keys.scene(scene)?), ..Origin::default() },
                speed: keys.get("speed", "a number", number)?.map(pace::clamp),
                paused: keys.flag("paused")?,
                present: present.map(|_| Presentation::Menu),
                ..Link::default()
            });
        }
        let ticket = keys
            .get("incident", "an incident number, such as 4711 or 4711-9f3a1c", |text| text.parse().ok())?;
        if let Some(ticket) = ticket {
            // Ignore other run settings, so that everyone gets the same puzzle.
            let origin = Origin { base: Base::Incident(ticket), ..Origin::default() };
            return Ok(Link {
                origin,
                paused: keys.flag("paused")?,
                display: keys.display(),
                present,
                ..Link::default()
            });
        }
        let mut acts = keys
            .list("i", "an action, such as 600:crash_node:n12", &|text| act(text, spelling))
            .map_err(LinkError::in_action)?;
        acts.iter_mut().for_each(|acts| acts.shared_sort_by_key(|act| act.at));
        let has = |some: &[&str]| some.iter().any(|key| keys.text(key).is_some());
        let origin = keys.origin(scene)?;
        // A lab's text assumes its own policy and timing, so hide the card by default if the link changes
        // those.
        let questions = keys
            .flag("questions")?
            .unwrap_or(!has(&["policy"]) && (has(&["step", "path"]) || !has(&["t", "i"])));
        let link = Link {
            questions: questions
                && origin.from.is_none()
                && origin.scene.is_none()
                && matches!(origin.base, Base::Lab(_) | Base::LabFile(_)),
            origin,
            path: keys
                .list("path", "a move, such as n or a1", &|text| lab_move(text, spelling))?
                .unwrap_or_default(),
            step: keys.text("step").map(str::to_owned),
            acts: acts.map(Arc::from),
            nodes: match (spelling, ["i", "path"].map(|key| keys.text(key).map(str::to_owned))) {
                (Spelling::Stored, _) | (_, [None, None]) => Nodes::Unnamed,
                (Spelling::Names(_), [acts, path]) => Nodes::Unresolved { acts, path },
            },
            baseline: keys.flag("baseline")?.unwrap_or(false),
            moment: Moment {
                at: keys.get("t", SECONDS, moment)?,
                event: keys.get("event", WHOLE, whole)?,
                end: keys.get("end", SECONDS, moment)?,
            },
            speed: keys.get("speed", "a number", number)?.map(pace::clamp),
            paused: keys.flag("paused")?,
            replay: keys.flag("replay")?.unwrap_or(false),
            display: keys.display(),
            compared: keys.compared()?,
            what_if: keys.question()?,
            forecast: keys.forecast()?,
            draft: keys.text("draft").map(str::to_owned),
            omits_script: keys.flag("script_omitted")?.unwrap_or(false),
            page: None,
            is_embedded: false,
            present,
            slide: keys.get("slide", "a slide number, starting at 1", |text| {
                text.parse::<usize>().ok()?.checked_sub(1)
            })?,
        };
        if !keys.is_known.get() && !keys.pairs.is_empty() {
            return Err(LinkError::NoKeys);
        }
        limits::check(&link).map(|()| link)
    }
}
