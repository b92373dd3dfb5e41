//! `switchyard compare --what-if`: the same jobs and failures, with something changed.

use serde::Serialize;
use switchyard_engine::comparison::Comparison;
use switchyard_engine::what_if::{Answer, WhatIf};
use switchyard_inputs::pool;
use switchyard_report::{brief, report};
use switchyard_runs::RunRequest;
use switchyard_settings::Unused;

use super::CompareArgs;
use crate::exit::Exit;
use crate::failure::Failure;
use crate::output::Output;
use crate::show;
use crate::show::progress::Runs;
use crate::show::{compare_json, compare_table};

#[derive(Debug, clap::Args)]
#[command(next_help_heading = "What if")]
pub(crate) struct WhatIfArgs {
    /// Change settings or files, or search for a value, instead of comparing policies
    ///
    /// QUESTION is KEY=VALUE for any setting, such as hardware=dgx-b200, policy=easy+order=shortest, load=1.3,
    /// checkpoint=1h or quota:TEAM=16. nodes=+8 and nodes=-4 add or remove nodes. checkpoint=best searches for the best
    /// interval, and p95-wait=TIME for the fewest nodes that keep the 95th percentile wait under TIME. With --service, split=fixed
    /// compares sharing with a fixed split, and early=best searches for the latest scale-up that serves 99.9% of demand. --policies sets the
    /// baseline policy. Without --seeds, there are 10 runs, or 5 for a trace or more than 256 nodes.
    ///
    /// Repeat the option to make several changes at once. slurm-conf=FILE, site=FILE, fleet=FILE, queues=FILE and
    /// fault-trace=FILE replace an input file.
    #[arg(long, value_name = "QUESTION", conflicts_with = "repeats")]
    pub(crate) what_if: Vec<String>,
}

#[derive(Serialize)]
struct Json<'a, C> {
    #[serde(flatten)]
    answer: &'a Answer,
    #[serde(skip_serializing_if = "Option::is_none")]
    recorded: Option<serde_json::Value>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    unused_settings: &'a [Unused],
    /// The same results as in a policy comparison. Only present with `--metrics`.
    #[serde(skip_serializing_if = "Option::is_none")]
    comparison: Option<C>,
}

pub(super) fn run(args: &CompareArgs, request: RunRequest, html: Option<&Output>) -> Result<Exit, Failure> {
    let mut what_if = WhatIf::open(request, &args.what_if.what_if, &Ok, &mut crate::session::new())?;
    let text = args.what_if.what_if.join(" and ");
    let threads = pool::threads(args.replicates.jobs);
    let mut runs = Runs::new(what_if.study.expected_replays(&what_if.question));
    let answer = what_if.answer(&mut |count, task| pool::map(threads, count, task, || runs.tick()));
    runs.clear();
    let mut answer = answer.map_err(|problem| Failure::Question(format!("--what-if {text}: {problem}")))?;

    let wants_report = args.metrics || html.is_some();
    let compared = if wants_report {
        what_if.comparison(&answer, args.keep(), &mut |count, task| args.execute(count, task))?
    } else {
        None
    };
    if compared.is_none() && args.metrics {
        show::say("The search found no value, so there is no comparison for --metrics.");
    }
    let comparison = compared.as_ref().map(|(design, trials)| Comparison::new(design, trials));
    if let Some(file) = html {
        let anonymized = what_if.anonymized(&answer)?;
        file.replace(report::what_if_page(&anonymized, comparison.as_ref(), &crate::report_source(file)))?;
    }
    let comparison = comparison.as_ref().filter(|_| args.metrics);
    show::result(&if args.json {
        let comparison = comparison.map(|comparison| compare_json::object(comparison, &[]));
        let recorded = answer.check.take().map(|check| check.json());
        show::json(&Json { answer: &answer, recorded, unused_settings: &what_if.unused, comparison })
    } else if args.length.is_brief() && !args.metrics {
        show::length::summary(brief::what_if(&answer))
    } else {
        let table = comparison.map(|comparison| format!("\n{}", compare_table::page(comparison)));
        let recorded = answer.check.as_ref().map(|check| format!("\n{}\n", show::recorded::section(check)));
        format!("{answer}{}{}", recorded.unwrap_or_default(), table.unwrap_or_default())
    })?;
    Ok(Exit::Ok)
}
