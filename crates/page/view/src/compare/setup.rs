//! The choices above the results: which jobs, policies, time limits and how many seeds.

use switchyard_actions::policy::LimitChoice;
use switchyard_controls::intent::CompareIntent;
use switchyard_engine::compare::plan::MOST_WORKLOADS;
use switchyard_engine::compare::{Plan, Subject};
use switchyard_scheduler::Policy;

use super::titles::title_of;
use super::{Menu, MenuItem};

/// The available options and the current choices.
#[derive(Debug)]
pub(super) struct Setup {
    /// The available workloads, starting with the scene's.
    offered: Vec<Subject>,
    pub(super) subject: Subject,
    pub(super) plan: Plan,
    /// Whether the visitor or a link chose the plan. Otherwise, it follows the two sides of the scene.
    pub(super) is_custom: bool,
}

impl Setup {
    pub(super) fn new(subject: Subject) -> Setup {
        Setup { offered: Vec::new(), plan: Plan::usual(&subject), subject, is_custom: false }
    }

    /// Updates the available workloads. Selects the first, which is the scene's, if it changed or the
    /// selected one is gone.
    pub(super) fn offer(&mut self, subjects: Vec<Subject>) {
        let same_scene = self.offered.first().zip(subjects.first()).is_some_and(|(old, new)| old.is(new));
        self.offered.clear();
        for subject in subjects {
            if self.offered.iter().all(|other| other.name() != subject.name()) {
                self.offered.push(subject);
            }
        }
        if !(same_scene && self.offered.iter().any(|one| one.is(&self.subject))) {
            self.choose_jobs(0);
        }
    }

    /// Whether the chosen jobs are the scene's.
    pub(super) fn is_on_scene(&self) -> bool {
        self.offered.first().is_none_or(|scene| scene.name() == self.subject.name())
    }

    pub(super) fn choose_jobs(&mut self, place: usize) {
        if let Some(subject) = self.offered.get(place).filter(|subject| !subject.is(&self.subject)) {
            (self.plan, self.subject) = (Plan::usual(subject), subject.clone());
            self.is_custom = place > 0;
        }
    }

    /// Applies a choice, changing nothing if it is invalid.
    pub(super) fn choose(&mut self, intent: &CompareIntent) -> Result<(), String> {
        let mut plan = self.plan.clone();
        match intent {
            CompareIntent::Jobs(place) => {
                self.choose_jobs(*place);
                return Ok(());
            }
            CompareIntent::TogglePolicy(name) => toggle(&mut plan.policies, name),
            CompareIntent::ToggleLimits(name) => toggle(&mut plan.limits, name),
            CompareIntent::Against(name) => {
                plan.policies.retain(|other| other != name);
                plan.policies.insert(0, name.clone());
            }
            CompareIntent::Workloads(count) => plan.workloads = *count,
            CompareIntent::Calibrate(on) => {
                plan.calibrate = *on && self.subject.source().has_recorded_waits();
            }
            _ => {}
        }
        plan.check(&self.subject)?;
        self.is_custom |= self.plan != plan;
        self.plan = plan;
        Ok(())
    }

    pub(super) fn menus(&self) -> Vec<Menu> {
        let Setup { offered, subject, plan, .. } = self;
        let jobs = offered
            .iter()
            .enumerate()
            .map(|(place, one)| MenuItem::new(one.name(), "", one.is(subject), CompareIntent::Jobs(place)));
        let modified = plan
            .policies
            .iter()
            .map(String::as_str)
            .filter(|name| subject.policy_names().all(|other| other != *name));
        let policies = modified.chain(subject.policy_names()).map(|name| {
            let about = Policy::sentence(name).unwrap_or("A policy with custom settings.");
            let chosen = plan.policies.iter().any(|other| other == name);
            MenuItem::new(
                &title_of(name),
                &format!("{name}: {about}"),
                chosen,
                CompareIntent::TogglePolicy(name.to_owned()),
            )
        });
        let against = plan.policies.iter().enumerate().map(|(place, name)| {
            MenuItem::new(&title_of(name), "", place == 0, CompareIntent::Against(name.clone()))
        });
        let limits = LimitChoice::ALL.iter().map(|choice| {
            let name = choice.model.to_owned();
            MenuItem::new(
                choice.title,
                choice.meaning,
                plan.limits.contains(&name),
                CompareIntent::ToggleLimits(name),
            )
        });
        let counts = (1..=MOST_WORKLOADS)
            .filter(|count| [1, 5, 10, 20, MOST_WORKLOADS, plan.workloads].contains(count));
        let counts = counts.map(|count| {
            MenuItem::new(&count.to_string(), "", count == plan.workloads, CompareIntent::Workloads(count))
        });
        let (workloads, about) = match subject.seed().filter(|_| subject.uses_seeds(plan)) {
            Some(_) => (
                "Seeds",
                "Each seed generates a different workload of the same kind. The first is the one in the scene.",
            ),
            None => ("Parts", "The trace is split into parts, and each part starts on an idle cluster."),
        };
        let calibration = subject.source().has_recorded_waits().then(|| {
            let item = |(words, on)| MenuItem::new(words, "", plan.calibrate == on, CompareIntent::Calibrate(on));
            let about = "Every policy gets the same outages and holds, inferred from the recorded waits, if they \
                 improve the fit.";
            menu("Calibration", about, false, [("On", true), ("Off", false)].map(item).into())
        });
        let mut menus = vec![
            menu(
                "Jobs",
                "Drop a trace on the page to compare policies on your own jobs.",
                false,
                jobs.collect(),
            ),
            menu("Policies", "Each policy schedules the same jobs.", true, policies.collect()),
            menu("Baseline", "The other policies are compared with this baseline.", false, against.collect()),
            menu(
                "Time limits",
                "Each policy runs once with each selected time limit model.",
                true,
                limits.collect(),
            ),
            menu(workloads, about, false, counts.collect()),
        ];
        // Only a link or a script can choose other jobs than the scene's, and the menu leads back from those.
        menus.drain(..usize::from(self.is_on_scene()));
        menus.extend(calibration);
        menus
    }
}

fn toggle(names: &mut Vec<String>, name: &String) {
    if names.contains(name) {
        names.retain(|other| other != name);
    } else {
        names.push(name.clone());
    }
}

/// Builds a menu whose label lists the selected items, or counts them if the list is too long.
fn menu(name: &'static str, about: &'static str, multiple: bool, items: Vec<MenuItem>) -> Menu {
    const LONGEST: usize = 44;
    let chosen: Vec<&str> = items.iter().filter(|item| item.chosen).map(|item| &*item.words).collect();
    let value = match chosen.join(", ") {
        all if all.chars().count() <= LONGEST => all,
        _ if chosen.len() > 1 => chosen.len().to_string(),
        one => one.chars().take(LONGEST).chain(['…']).collect(),
    };
    Menu { name, label: format!("{name}: {value}"), about, multiple, items }
}
