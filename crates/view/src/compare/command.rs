//! The command line that gives the same figures as the tab.

use switchyard_experiment::text::quoted;
use switchyard_model::FleetSpec;
use switchyard_scheduler::Policy;

use super::{Plan, Subject};

pub(super) const JOBS_FILE: &str = "switchyard-jobs.json";
pub(super) const FLEET_FILE: &str = "switchyard-fleet.json";
/// The policy that `--slurm-conf` gives.
const OF_CONF: &str = "slurm-conf";

/// What `--fleet` takes; none where the command derives the same machines.
pub(super) fn fleet(subject: &Subject) -> Option<&'static str> {
    let chosen = &subject.source().scenario.fleet;
    let named = FleetSpec::NAMES.into_iter().find(|name| FleetSpec::named(name) == *chosen);
    named.or_else(|| (chosen.is_some() || subject.is_listed()).then_some(FLEET_FILE))
}

pub(super) fn line(subject: &Subject, plan: &Plan) -> String {
    let single = plan.runs() == 1;
    let mut line = format!("switchyard {}", if single { "replay" } else { "compare" });
    let mut add = |words: &[&str]| words.iter().for_each(|word| line += &format!(" {}", quoted(word)));
    match (subject.recipe(), subject.file()) {
        (Some(recipe), _) => add(&["--generate", &recipe.to_string()]),
        (_, Some(file)) => {
            let folder = if file.name.starts_with('-') { "./" } else { "" };
            add(&[&format!("{folder}{}", file.name), "--skip-damaged"]);
        }
        _ => add(&[JOBS_FILE]),
    }
    if let Some(fleet) = fleet(subject) {
        add(&["--fleet", fleet]);
    }
    if subject.is_scaled() {
        add(&["--scale"]);
    }
    match (subject.recipe(), u64::from(plan.workloads)) {
        (_, 0 | 1) => {}
        (Some(recipe), count) => {
            add(&["--seeds", &format!("{}..{}", recipe.seed, recipe.seed.saturating_add(count - 1))]);
        }
        (None, count) => add(&["--slices", &count.to_string()]),
    }
    let of_conf = plan.policies.iter().any(|name| name == OF_CONF);
    if of_conf {
        add(&["--slurm-conf", "slurm.conf"]);
    }
    if !(single && of_conf) {
        add(&[if single { "--policy" } else { "--policies" }, &plan.names().join(",")]);
    }
    if let [only] = &plan.limits[..]
        && only != "as-given"
    {
        add(&["--limits", only]);
    }
    line
}

/// What else it takes to run the line, and where it can't give the same.
pub(super) fn remarks(subject: &Subject, plan: &Plan) -> Vec<String> {
    let needs_files = subject.is_listed() || fleet(subject) == Some(FLEET_FILE);
    let files = needs_files.then(|| "\"Save results\" has the JSON files that the command reads.".to_owned());
    let own = plan.policies.iter().filter(|name| Policy::named(name).is_err()).map(|name| match name.as_str() {
        OF_CONF => "The command also applies the partitions, licences and preemption of the slurm.conf; the page does not, \
                    so their figures differ where those matter.".to_owned(),
        _ => format!("Only the scenario knows the policy {name}: in the command, write it as NAME+KEY=VALUE."),
    });
    files.into_iter().chain(own).collect()
}
