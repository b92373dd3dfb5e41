//! The command line that gives the same figures as the tab.

use switchyard_engine::run_source::conditions_of;
use switchyard_format::quoted;
use switchyard_inputs::input_file::InputFile;
use switchyard_inputs::slurm_conf::SiteImport;
use switchyard_model::{FleetSpec, Repair, SimDuration, duration};
use switchyard_scheduler::Policy;
use switchyard_settings::OF_CONF;

use super::{Plan, Subject};

pub(super) const JOBS_FILE: &str = "switchyard-jobs.json";
const QUEUES_FILE: &str = "queues.json";
pub const FLEET_FILE: &str = "switchyard-fleet.json";

/// The size of a cluster that is just so many nodes of its hardware.
fn hardware_nodes(subject: &Subject) -> Option<u32> {
    let scenario = &subject.source().scenario;
    let fleet = scenario.fleet.as_ref()?;
    let nodes = fleet.classes.first()?.count;
    (subject.conditions().hardware?.fleet(nodes).ok()? == *fleet).then_some(nodes)
}

/// The options for the run's hardware, failures and checkpoints.
fn condition_flags(subject: &Subject) -> Vec<(&'static str, String)> {
    let (conditions, mut flags) = (subject.conditions(), Vec::new());
    if let Some(hardware) = &conditions.hardware {
        flags.push((
            "--hardware",
            if hardware.is_preset() { hardware.name.to_string() } else { "hardware.json".to_owned() },
        ));
        flags.extend(hardware_nodes(subject).map(|nodes| ("--nodes", nodes.to_string())));
        flags.extend(
            (!conditions.profiles.is_default()).then(|| ("--profiles", conditions.profiles.to_string())),
        );
    }
    let (reliability, secs) =
        (&conditions.reliability, |time: SimDuration| format!("{}s", time.as_secs_f64()));
    if reliability.has_failures() {
        flags.push(if reliability.fault_trace.is_empty() {
            ("--failure-rate", reliability.failure_rate.to_string())
        } else {
            ("--fault-trace", "faults.csv".to_owned())
        });
        flags.push((
            "--repair",
            match reliability.repair {
                Repair::Fixed(time) => secs(time),
                Repair::Median(time) => format!("median:{}", secs(time)),
                _ => "typical".to_owned(),
            },
        ));
        flags.extend(subject.recipe().is_none().then(|| ("--failure-seed", conditions.seed.to_string())));
        let lemons = format!("{}%:{}", reliability.lemon_share * 100.0, reliability.lemon_factor);
        flags.extend((reliability.lemon_share > 0.0).then_some(("--lemons", lemons)));
    }
    if let Some(interval) = reliability.checkpoint {
        flags.extend([
            ("--checkpoint", secs(interval)),
            ("--checkpoint-write", secs(reliability.checkpoint_write)),
        ]);
    }
    flags.extend((!reliability.restart.is_zero()).then(|| ("--restart", secs(reliability.restart))));
    flags.extend((reliability.spares > 0).then(|| ("--spares", reliability.spares.to_string())));
    flags
}

/// What `--fleet` takes; none where the command derives the same machines, or has them from dropped files.
pub(super) fn fleet(subject: &Subject) -> Option<&'static str> {
    if subject.source().is_snapshot()
        || !subject.source().site.is_empty() && subject.source().planned.is_none()
    {
        return None;
    }
    if hardware_nodes(subject).is_some() {
        return None;
    }
    let chosen = &subject.source().scenario.fleet;
    let named = FleetSpec::NAMES.into_iter().find(|name| FleetSpec::named(name) == *chosen);
    named.or_else(|| (chosen.is_some() || subject.is_listed()).then_some(FLEET_FILE))
}

pub fn path(file: &InputFile) -> String {
    format!("{}{}", if file.name.starts_with('-') { "./" } else { "" }, file.name)
}

pub(super) fn line(subject: &Subject, plan: &Plan) -> String {
    if subject.source().is_snapshot() {
        let files: String =
            subject.source().files().map(|file| format!(" {}", quoted(&path(file)))).collect();
        let policies = quoted(&plan.names().join(","));
        return match plan.runs() {
            _ if !subject.replays_dump(plan) => format!("switchyard now{files}"),
            1 => format!("switchyard replay{files} --policy {policies}"),
            _ => format!("switchyard compare{files} --policies {policies}"),
        };
    }
    let single = plan.runs() == 1;
    let mut line = format!("switchyard {}", if single { "replay" } else { "compare" });
    let mut add = |words: &[&str]| words.iter().for_each(|word| line += &format!(" {}", quoted(word)));
    match (subject.recipe(), subject.file()) {
        (Some(recipe), _) => add(&["--generate", &recipe.to_string()]),
        (_, Some(file)) => add(&[&path(file), "--skip-damaged"]),
        _ => add(&[JOBS_FILE]),
    }
    if let Some(fleet) = fleet(subject) {
        add(&["--fleet", fleet]);
    }
    for (flag, value) in condition_flags(subject) {
        add(&[flag, &value]);
    }
    let queues = Some(subject.queues()).filter(|_| subject.has_teams(plan)).unwrap_or_default();
    if !queues.objects.is_empty() {
        add(&["--queues", QUEUES_FILE]);
    } else {
        queues.teams.iter().for_each(|team| add(&["--team", &team.to_string()]));
        queues.reclaim.iter().for_each(|on| add(&["--reclaim", if *on { "on" } else { "off" }]));
    }
    if queues.grace_secs.is_some() {
        add(&["--grace", &duration::print(queues.grace())]);
    }
    subject.source().scenario.services().iter().for_each(|service| add(&["--service", &service.to_string()]));
    subject.source().scenario.price().iter().for_each(|price| add(&["--price", &price.to_string()]));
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
    let site = subject.source().site_import.as_deref();
    for (flag, file) in site.into_iter().flat_map(SiteImport::flags) {
        add(&[flag, &path(file)]);
    }
    if of_conf && site.is_none() {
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
    if plan.calibrate {
        add(&["--calibrate"]);
    }
    line
}

/// What else it takes to run the line, and where it can't give the same.
pub(super) fn remarks(subject: &Subject, plan: &Plan) -> Vec<String> {
    if subject.replays_dump(plan) {
        return vec![
            "With these policies, the whole dump is replayed, starting from its oldest pod.".to_owned(),
        ];
    } else if subject.source().is_snapshot() {
        return vec![
            "These results use one sample of runtimes and no new jobs. The command and the Forecast \
             view predict each job's start time instead."
                .to_owned(),
        ];
    }
    let needs_files = subject.is_listed() || fleet(subject) == Some(FLEET_FILE);
    let files = needs_files
        .then(|| "Use \"Save results\" to download the JSON files that the command reads.".to_owned());
    let is_unknown = |name: &&String| Policy::named(name).is_err() && subject.source().site.is_empty();
    let own = plan.policies.iter().filter(is_unknown).map(|name| match name.as_str() {
        OF_CONF => "This run came from a link or a scenario, so it may lack some settings that the command \
             reads from slurm.conf."
            .to_owned(),
        _ => format!(
            "The policy {name} is defined only in the scenario. In the command, write it as NAME+KEY=VALUE."
        ),
    });
    let environment = subject.source().scenario.environment();
    let site = (!environment.site.is_plain())
        .then(|| "Save the scenario's \"site\" as a file, and add it with --site.".to_owned());
    let initial =
        environment.initial.map(|_| "The command can't start from the scenario's initial state.".to_owned());
    let conditions = subject.conditions();
    let hardware = conditions
        .hardware
        .as_ref()
        .filter(|hardware| !hardware.is_preset())
        .map(|_| "Save the scenario's \"hardware\" as hardware.json.".to_owned());
    let faults = (!conditions.reliability.fault_trace.is_empty())
        .then(|| "The command needs the scenario's fault trace as faults.csv.".to_owned());
    let dropped = (conditions.is_off() && !conditions_of(&subject.source().scenario).is_off()).then(|| "Per-pod policies don't model hardware, failures or checkpoints, so this comparison leaves them out.".to_owned());
    let queues = (subject.has_teams(plan) && !subject.queues().objects.is_empty()).then(|| {
        format!("Save the scenario's \"queues\" as {QUEUES_FILE}, or pass your manifests to --queues.")
    });
    [dropped, queues, files, site, hardware, faults, initial].into_iter().flatten().chain(own).collect()
}
