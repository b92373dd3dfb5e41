//! `cargo xtask test`: the short check, the gate, the release check, or single parts of them.

mod compile;
mod lint;
mod native;
mod plan;
mod prerequisites;
mod results;
mod schedule;
mod site;

use std::time::Instant;

use crate::problem::Outcome;
use crate::run::step_table;
use crate::{paths, skipped};
use plan::Tier;
pub(crate) use plan::{Part, Plan};
use results::Results;

/// Runs the checks, and prints how long each step took and what was skipped. A failure stops only the steps that
/// depend on it.
pub(crate) fn test(plan: &Plan) -> Outcome {
    let start = Instant::now();
    let mut results = Results::default();
    if plan.tier == Tier::Short {
        lint::conventions(&mut results);
        native::test(plan, &mut results);
    } else {
        schedule::run(plan, &mut results)?;
    }
    println!("\n{}", step_table(start));
    if !results.skipped.is_empty() {
        println!("\n{}", skipped::summary(&results.skipped, &paths::traces()));
    }
    if let Some(left_out) = plan.left_out() {
        println!("\n{left_out}");
    }
    println!("\n{}", results.verdict()?);
    Ok(())
}
