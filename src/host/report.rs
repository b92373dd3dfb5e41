//! Keeps what is needed to repeat the run, so that a report can be copied even after a crash.
#![expect(unreachable_pub, reason = "wasm-bindgen exports public functions only")]

use std::cell::RefCell;

use bevy::prelude::*;
use switchyard_actions::events::sentence;
use switchyard_actions::saved_run::SavedRun;
use switchyard_runs::run_source::JobSource;

use crate::app::AppSystems;
use crate::driver::Simulation;
use crate::state::link;

/// Seconds between report updates.
const EVERY_SECS: f32 = 2.0;
/// Number of recent events in the report.
const EVENTS: usize = 20;

thread_local! {
    static REPORT: RefCell<String> = const { RefCell::new(String::new()) };
    static RUN: RefCell<String> = const { RefCell::new(String::new()) };
}

/// The latest report on the run: scenario, seed, interventions and recent events. Once the visitor has opened
/// their own files, it has only counts and checksums.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_report() -> String {
    REPORT.with_borrow(String::clone)
}

/// The JSON needed to restore the run. Empty for a run of an imported trace.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_run() -> String {
    RUN.with_borrow(String::clone)
}

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, renew.after(crate::navigation::link::Updating).in_set(AppSystems::Publish));
}

fn renew(
    mut due_secs: Local<f32>,
    mut scenario: Local<(Option<u64>, String)>,
    simulation: Res<Simulation>,
    time: Res<Time<Real>>,
) {
    let now = time.elapsed_secs();
    if now < *due_secs {
        return;
    }
    *due_secs = now + EVERY_SECS;
    let world = simulation.world();
    let json = |value: Result<String, serde_json::Error>| value.unwrap_or_else(|error| error.to_string());
    let is_public = |run: &link::RunLink| !run.is_private && !link::shown::has_opened_files();
    let public = link::shown().filter(|run| run.run_id == simulation.run_id && is_public(run));
    let details = if public.is_some() {
        // Once per run, because a site with an initial state can be large.
        if scenario.0 != Some(simulation.run_id) {
            let full = simulation.source.full_scenario();
            let text = full.map_or_else(|error| error.to_string(), |full| json(serde_json::to_string(&full)));
            *scenario = (Some(simulation.run_id), text);
        }
        format!(
            "scenario {}\ninterventions {}\n",
            scenario.1,
            json(serde_json::to_string(world.interventions()))
        )
    } else {
        counts(&simulation)
    };
    let mut report = format!(
        "version {}\n{details}at {} ({} µs)\n",
        switchyard_engine::VERSION,
        world.now(),
        world.now().as_micros()
    );
    if let Some(from) = simulation.source.from {
        report.push_str(&format!("from {from} ({} µs)\n", from.as_micros()));
    }
    for record in world.events().iter().rev().take(EVENTS).filter(|_| public.is_some()) {
        report.push_str(&format!("{} {}\n", record.at, sentence(world, &record.event)));
    }
    REPORT.with_borrow_mut(|kept| *kept = report);
    let source = &simulation.source;
    let plan = source.plan().filter(|planned| planned.files.is_empty()).map(|planned| Box::new(planned.plan));
    let run = match source.jobs {
        _ if simulation.is_covered() || simulation.is_derived() => String::new(),
        _ if plan.is_some() && source.from.is_none() => {
            let mut run = SavedRun { plan, ..SavedRun::of(world, None) };
            run.interventions.extend(simulation.timeline().upcoming().cloned());
            json(serde_json::to_string(&run))
        }
        JobSource::Yard { nodes } if simulation.source.from.is_none() => {
            json(serde_json::to_string(&SavedRun::of(world, nodes)))
        }
        _ => String::new(),
    };
    RUN.with_borrow_mut(|kept| *kept = run);
}

/// All that the report says about a run from the visitor's files.
fn counts(simulation: &Simulation) -> String {
    let world = simulation.world();
    let checksums: String =
        simulation.source.files().map(|file| format!(" {:08x}", file.checksums.lf)).collect();
    format!(
        "private files{checksums}\nnodes {}\njobs {}\ninterventions {}\nseed {}\ndigest {}\n",
        world.fleet().nodes().len(),
        world.jobs().len(),
        world.interventions().len(),
        world.seed(),
        world.digest()
    )
}
