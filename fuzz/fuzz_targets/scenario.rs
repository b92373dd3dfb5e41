//! Any bytes as a scenario. One that can run must be readable after it is saved, and must run its first events without a panic.
#![no_main]

use switchyard_runs::scenario_file;
use switchyard_sim::Scenario;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Ok(scenario) = scenario_file::read("scenario.json", &String::from_utf8_lossy(bytes)) else { return };
    let Ok(source) = scenario_file::source(&scenario, None) else { return };
    let Ok(mut world) = source.world() else { return };
    Scenario::from_json(&scenario.to_json()).unwrap();
    let _ = world.run_until(scenario.last_moment(), 2_000);
});
