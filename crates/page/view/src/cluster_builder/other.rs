//! The form's "Other settings" row, which takes `KEY=VALUE` for every setting that has no row of its own.

use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_settings::{FrontEnd, Setting, table, values};

use super::rows::JobChanges;
use super::view::sentence;
use super::{Input, Row};

/// The key of the row, and of the question that can change any setting.
pub(super) const OTHER_KEY: &str = "other";

static WITH_OWN_ROW: &[&Setting] = &[
    &table::HARDWARE,
    &table::SPEEDUP,
    &table::PRICE,
    &table::SERVICE,
    &table::NODES,
    &table::POLICY,
    &table::WEIGHT_AGE,
    &table::WEIGHT_FAIRSHARE,
    &table::WEIGHT_SIZE,
    &table::MIX,
    &table::LOAD,
    &table::RUN_NODES,
    &table::RUN_DAYS,
    &table::FAILURE_RATE,
    &table::CHECKPOINT,
    &table::CHECKPOINT_WRITE,
    &table::RESTART,
    &table::REPAIR,
    &table::SPARES,
    &table::SEED,
    &table::TEAM,
    &table::RECLAIM,
];

pub(super) fn has_own_row(setting: &Setting) -> bool {
    WITH_OWN_ROW.contains(&setting)
}

/// The text of the row.
pub(super) fn print(plan: &ClusterPlan) -> String {
    let others = plan.spec.given().filter(|setting| !has_own_row(setting));
    let value = |setting: &Setting| match &plan.spec.script {
        // A script has several lines, so its fingerprint stands for it.
        Some(script) if *setting == table::SCRIPT => script.fingerprint(),
        _ => plan.get(setting),
    };
    others.map(|setting| format!("{setting}={}", value(setting))).collect::<Vec<_>>().join(" ")
}

/// The plan with the settings in `text` instead of those that the row had before.
pub(super) fn parse(plan: &ClusterPlan, text: &str) -> Result<ClusterPlan, String> {
    let (mut plan, script) = (plan.clone(), plan.spec.script.as_ref());
    Setting::all().filter(|setting| !has_own_row(setting)).for_each(|setting| plan.spec.clear(setting));
    // A value can contain spaces, as in `stop-after=2 d`.
    let items = values::split_items(text.trim(), ' ', |word| word.contains('='));
    for item in items.iter().filter(|item| !item.is_empty()) {
        let (key, value) = item.split_once('=').ok_or("enter KEY=VALUE, such as order=shortest")?;
        if Setting::named(key) == Some(&table::SCRIPT)
            && script.is_some_and(|script| script.fingerprint() == value)
        {
            plan.spec.script = script.cloned();
            continue;
        }
        // Scripts have set the speedup here since before it had a row.
        if Setting::named(key).is_some_and(|setting| has_own_row(setting) && *setting != table::SPEEDUP) {
            return Err(format!("{key} has its own field in this form"));
        }
        let setting = plan.spec.assign(FrontEnd::Page, key, value)?;
        // Setting the value through the plan checks the form's limits.
        plan.set(setting, &plan.get(setting))?;
    }
    Ok(plan)
}

impl JobChanges<'_> {
    pub(super) fn other_row(&self) -> Row {
        let invalid = self.builder.invalid.get(OTHER_KEY);
        let refused = self.refusal.filter(|(setting, _)| !has_own_row(setting)).map(|(_, problem)| problem);
        Row {
            key: OTHER_KEY.to_owned(),
            label: "Other settings",
            about: "Any other setting as KEY=VALUE, separated by spaces, such as order=shortest lemons=2%",
            input: Input::WideText,
            text: invalid.map_or_else(|| print(&self.builder.plan), |(text, _)| text.clone()),
            problem: invalid.map(|(_, problem)| problem).or(refused).map(|problem| sentence(problem)),
        }
    }
}
