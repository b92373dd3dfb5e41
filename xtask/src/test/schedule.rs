//! Runs the parts of the check in an order that keeps the cores busy.
//!
//! First, the site and the Rust tests are built side by side, since each build has stretches that use only one core.
//! Then the browser tests run, and the remaining steps use the time that those spend waiting.

use std::thread;

use super::plan::{Part, Plan};
use super::results::Results;
use super::{compile, lint, native, prerequisites, site};
use crate::problem::Outcome;
use crate::run::join;
use crate::skipped::Skipped;
use crate::{apt, package, python, real_hosts, tools};

/// Fails only if a tool is missing. Other failures go into `results`.
pub(super) fn run(plan: &Plan, results: &mut Results) -> Outcome {
    // Tools that can be installed are installed while the tests compile. Otherwise, it's better to fail before that.
    let installs_tools = apt::may_be_used() && prerequisites::git().is_ok();
    if !installs_tools {
        prerequisites::ensure(plan)?;
    }
    if plan.has(Part::Lint) || plan.has(Part::Browser) {
        tools::ensure_wasm_target()?;
    }
    thread::scope(|threads| {
        let rust = threads.spawn(|| build_and_test_rust(plan));
        if installs_tools && !results.record(prerequisites::ensure(plan)) {
            results.merge(join(rust).1);
            return;
        }
        let site = threads.spawn(|| {
            let mut results = Results::default();
            (plan.has(Part::Browser) && site::build(plan.is_release(), &mut results), results)
        });
        if plan.has(Part::Lint) {
            if !plan.skip_short {
                lint::conventions(results);
            }
            lint::scripts(results);
        }
        let (has_programs, rust_results) = join(rust);
        results.merge(rust_results);
        let background = threads.spawn(move || background_steps(plan, has_programs));
        let (has_site, site_results) = join(site);
        results.merge(site_results);
        if should_run(plan.has(Part::Hosts), has_programs, "faults on real hosts", results) {
            let outcome = real_hosts::check(&mut results.skipped);
            results.record(outcome);
        }
        if should_run(plan.has(Part::Browser), has_programs && has_site, "all browser tests", results) {
            site::test(plan, results);
        }
        results.merge(join(background));
    });
    Ok(())
}

/// Also returns whether the programs that other parts run were built.
fn build_and_test_rust(plan: &Plan) -> (bool, Results) {
    let mut results = Results::default();
    if plan.has(Part::Rust) && native::test(plan, &mut results) {
        native::test_documentation(&mut results);
    }
    let needs_programs = [Part::Package, Part::Browser, Part::Hosts].into_iter().any(|part| plan.has(part));
    (needs_programs && results.record(compile::programs()), results)
}

fn background_steps(plan: &Plan, has_programs: bool) -> Results {
    let mut results = Results::default();
    if plan.has(Part::Python) {
        // On other systems, the module needs linker settings that maturin provides.
        results.record(if plan.is_release() || !cfg!(target_os = "linux") {
            python::test()
        } else {
            compile::python_module().and_then(|module| python::test_module(&module))
        });
    }
    if should_run(plan.has(Part::Package), has_programs, "packaging", &mut results) {
        results.record(if plan.is_release() {
            package::check()
        } else {
            package::check_built(&compile::switchyard())
        });
    }
    if plan.has(Part::Lint) {
        lint::rust(plan.is_release(), &mut results);
        if plan.is_release() {
            results.record(lint::rustdoc());
        }
    }
    results
}

/// Lists a selected step as skipped if what it needs wasn't built.
fn should_run(is_selected: bool, is_built: bool, name: &str, results: &mut Results) -> bool {
    if is_selected && !is_built {
        results.skipped.push(Skipped::new(name, "a build failed"));
    }
    is_selected && is_built
}
