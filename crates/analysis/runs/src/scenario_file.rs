//! A scenario file that is dropped on the page: its limits, how fast it plays, and what the caption says of it.

use std::collections::BTreeSet;

use switchyard_format::grouped;
use switchyard_inputs::input_file::{InputFile, base_name};
use switchyard_model::{CollectTree, SharedSort, SimTime};
use switchyard_sim::{Scenario, WorkloadSource, World};

use crate::run_source::{JobSource, RunSource};

/// Creating a world with more jobs than this would freeze the page.
const MOST_JOBS: u32 = 100_000;
const MOST_INTERVENTIONS: usize = 5_000;
const MOST_NODES: u64 = 16_384;
/// The target for the longest time, in real seconds, that playing a scenario's interventions should take.
const WATCH_SECS: f64 = 90.0;

/// Parses a scenario file.
///
/// # Errors
/// When it is invalid, or too large for the page.
pub fn read(file: &str, text: &str) -> Result<Scenario, String> {
    let scenario = Scenario::from_json(text).map_err(|error| error.to_string());
    scenario.and_then(within_limits).map_err(|why| format!("{file}: {why}"))
}

fn within_limits(scenario: Scenario) -> Result<Scenario, String> {
    let classes = scenario.fleet.iter().flat_map(|fleet| &fleet.classes);
    let too_large = classes.map(|class| u64::from(class.count)).sum::<u64>() > MOST_NODES
        || match &scenario.workload {
            WorkloadSource::Generate { jobs, .. } => *jobs > MOST_JOBS,
            jobs => jobs.listed().iter().any(|job| u64::from(job.nodes) > MOST_NODES),
        };
    if too_large || scenario.interventions.len() > MOST_INTERVENTIONS {
        let (jobs, nodes) = (grouped(MOST_JOBS.into()), grouped(MOST_NODES));
        return Err(format!(
            "the page supports at most {jobs} generated jobs, {nodes} nodes and {MOST_INTERVENTIONS} \
             interventions. Use `switchyard run` instead."
        ));
    }
    Ok(scenario)
}

/// Creates the run for a scenario. `trace` is the most recently imported trace.
///
/// # Errors
/// When the scenario needs a different trace.
pub fn source(scenario: &Scenario, trace: Option<&InputFile>) -> Result<RunSource, String> {
    let WorkloadSource::Trace { file, .. } = &scenario.workload else {
        return Ok(RunSource::new(scenario.clone(), JobSource::Scenario));
    };
    let name = base_name(file);
    let trace = trace.filter(|trace| *trace.name == *name);
    let trace =
        trace.ok_or_else(|| format!("This scenario reads its jobs from {name}. Add that file too."))?;
    Ok(RunSource::new(scenario.clone(), JobSource::File(trace.clone())))
}

/// The scenario's end time, or `None` if it ends with its last job.
pub fn end(scenario: &Scenario, world: &World) -> Option<SimTime> {
    scenario
        .until
        .or(world.jobs().is_empty().then(|| scenario.last_moment()))
        .filter(|end| *end > SimTime::ZERO)
}

/// The playback speed that puts a scenario's interventions about two seconds apart, or `None` if it has none.
pub fn speed(scenario: &Scenario) -> Option<f64> {
    let moments: BTreeSet<_> =
        scenario.interventions.iter().map(|one| one.at).chain([SimTime::ZERO]).collect_tree();
    let mut gaps: Vec<_> =
        moments.iter().zip(moments.iter().skip(1)).map(|(one, next)| next.since(*one)).collect();
    gaps.shared_sort();
    let least =
        (gaps.get(gaps.len() / 2)?.as_secs_f64() / 2.0).max(moments.last()?.as_secs_f64() / WATCH_SECS);
    Some([0.1, 0.3, 1.0, 3.0, 10.0, 30.0].into_iter().find(|speed| *speed >= least).unwrap_or(60.0))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn with(rest: &str) -> Result<Scenario, String> {
        read("a.json", &format!(r#"{{"version": 1, "name": "Größe", {rest}}}"#))
    }

    #[test]
    fn interventions_set_the_playback_speed() {
        let scenario =
            with(r#""interventions": [{"at": "500 ms", "do": "heal"}, {"at": "1 s", "do": "heal"}]"#)
                .unwrap();
        assert_eq!(speed(&scenario), Some(0.3));
    }

    #[test]
    fn errors_give_a_location_and_limits_suggest_a_fix() {
        assert!(with(r#""replicas": 3 4"#).unwrap_err().starts_with("a.json: scenario, line 1, column"));
        let huge = with(r#""workload": {"generate": {"name": "yard", "jobs": 100001, "seed": 1}}"#);
        assert!(huge.unwrap_err().ends_with("Use `switchyard run` instead."));
    }

    #[test]
    fn a_named_trace_is_found_by_its_file_name() {
        let scenario = with(r#""workload": {"trace": {"file": "../logs/may.swf"}}"#).unwrap();
        let dropped = |name: &str| source(&scenario, Some(&InputFile::new(name, b"")));
        assert!(dropped("may.swf").is_ok());
        assert!(dropped("june.swf").unwrap_err().contains("may.swf. Add that file too"));
    }
}
