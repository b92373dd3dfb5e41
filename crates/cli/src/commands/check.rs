//! `switchyard check`: randomized fault injection, and deliberately broken rules that the invariants must detect.

use std::path::{Path, PathBuf};
use std::str::FromStr as _;
use std::time::Instant;

use clap::value_parser;
use serde::Serialize;
use switchyard_format::counted;
use switchyard_inputs::pool;
use switchyard_sim::search::{self, Failure as Trouble, Shrunk, explore};
use switchyard_sim::{Sabotage, Scenario};

use crate::exit::Exit;
use crate::failure::Failure;
use crate::output::{self, Kind, Output};
use crate::show;
use crate::show::progress::Runs;

/// Maximum seeds per search. Use `--from` to continue in another search.
const SEEDS_MAX: u64 = 100_000_000;

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct CheckArgs {
    /// Number of seeds to try [default: 1000]
    ///
    /// With --sabotage, the default is up to 10000 seeds per rule.
    #[arg(long, value_name = "N", value_parser = value_parser!(u64).range(1..=SEEDS_MAX))]
    seeds: Option<u64>,

    /// First seed to try
    #[arg(long, value_name = "SEED", default_value_t = 0, value_parser = value_parser!(u64).range(..=u64::MAX - SEEDS_MAX))]
    pub(crate) from: u64,

    /// Maximum number of events per run
    #[arg(long, value_name = "N", default_value_t = 1_000_000, value_parser = value_parser!(u64).range(1..))]
    pub(crate) steps: u64,

    /// Disable a safety rule and check that an invariant catches it
    ///
    /// Use `all` to test every rule in turn.
    #[arg(long, value_name = "RULE", value_parser = rules)]
    pub(crate) sabotage: Option<Rules>,

    /// Directory for the scenario files of failing seeds
    ///
    /// Defaults to the current directory. With --sabotage, files are written only if this option is given.
    #[arg(long, value_name = "DIR")]
    pub(crate) scenarios: Option<PathBuf>,

    /// Number of threads [default: number of CPUs]
    #[arg(long, value_name = "N", value_parser = value_parser!(u16).range(1..))]
    pub(crate) threads: Option<u16>,

    /// Print the results as JSON
    #[arg(long)]
    pub(crate) json: bool,
}

impl CheckArgs {
    /// The number of seeds to try. The default is higher for a broken rule, since that search stops at the
    /// first detection.
    pub(crate) fn seeds(&self) -> u64 {
        self.seeds.unwrap_or(if self.sabotage.is_some() { 10_000 } else { 1_000 })
    }
}

/// Rules to break, one at a time.
#[derive(Clone, Debug)]
pub(crate) struct Rules(pub(crate) Vec<Sabotage>);

fn rules(word: &str) -> Result<Rules, String> {
    if word == "all" {
        return Ok(Rules(Sabotage::ALL.to_vec()));
    }
    Sabotage::from_str(word).map(|rule| Rules(vec![rule])).map_err(|error| format!("{error}, or all"))
}

/// Maximum number of runs spent shrinking a failing case.
const SHRINKING: u32 = 600;
/// Seeds per thread in each batch when testing a broken rule. It is small because most are detected early.
const STRIDE: usize = 8;

/// A seed that failed.
#[derive(Serialize)]
struct Found {
    seed: u64,
    what: String,
    interventions: usize,
    scenario: PathBuf,
}

/// The results of a search.
#[derive(Serialize)]
struct Searched {
    seeds: u64,
    from: u64,
    events: u64,
    seconds: f64,
    failures: Vec<Found>,
}

/// Whether and how a broken rule was detected.
#[derive(Serialize)]
struct Noticed {
    rule: &'static str,
    /// Another rule that prevents the same harm, and was broken too.
    with: Option<&'static str>,
    invariant: &'static str,
    /// How many seeds it took, or `None` if it went undetected.
    seeds: Option<u64>,
    interventions: Option<usize>,
}

pub(crate) fn run(args: &CheckArgs) -> Result<Exit, Failure> {
    let threads = pool::threads(args.threads);
    // Fail on an unwritable folder before the long search starts.
    if let Some(folder) = &args.scenarios {
        output::create_folder(folder)?;
    }
    match &args.sabotage {
        Some(rules) => sabotage(&rules.0, args, threads),
        None => search(args, threads),
    }
}

fn search(args: &CheckArgs, threads: usize) -> Result<Exit, Failure> {
    let began = Instant::now();
    let mut progress = Runs::new(args.seeds() as usize);
    let (mut events, mut failed) = (0, Vec::new());
    let tasks: Vec<usize> = (0..args.seeds() as usize).collect();
    let one = |task| Ok::<_, Failure>(explore(args.from + task as u64, None, args.steps));
    pool::each(threads, &tasks, one, |task, explored| {
        progress.tick();
        events += explored.steps;
        failed.extend(explored.failure.map(|failure| (args.from + task as u64, failure)));
        Ok(())
    })?;
    progress.clear();
    let seconds = began.elapsed().as_secs_f64();
    failed.sort_by_key(|(seed, _)| *seed);
    let mut failures = Vec::new();
    for (seed, (trouble, scenario)) in failed {
        let shrunk = search::shrink(&scenario, &trouble, SHRINKING, args.steps);
        let folder = args.scenarios.as_deref().unwrap_or(Path::new(""));
        let path = write(folder, &format!("seed-{seed}"), &shrunk)?;
        failures.push(Found {
            seed,
            what: shrunk.failure.line(),
            interventions: shrunk.scenario.interventions.len(),
            scenario: path,
        });
    }
    let searched = Searched { seeds: args.seeds(), from: args.from, events, seconds, failures };
    show::result(&if args.json { show::json(&searched) } else { told(&searched) })?;
    Ok(if searched.failures.is_empty() { Exit::Ok } else { Exit::Violation })
}

fn told(searched: &Searched) -> String {
    let mut lines: Vec<String> = Vec::new();
    for found in &searched.failures {
        lines.push(format!("seed {}: {}", found.seed, found.what));
        lines.push(format!("  switchyard run {}", found.scenario.display()));
    }
    lines.push(format!(
        "{} from {}, {} events in {:.1} s: {} failed",
        counted(searched.seeds, "seed"),
        searched.from,
        searched.events,
        searched.seconds,
        searched.failures.len()
    ));
    lines.join("\n")
}

fn write(folder: &Path, name: &str, shrunk: &Shrunk) -> Result<PathBuf, Failure> {
    let path = folder.join(format!("{name}.json"));
    let scenario = Scenario { name: name.into(), ..shrunk.scenario.clone() };
    Output::new("check", &path, Kind::FailingScenario)?.replace(scenario.to_json())?;
    Ok(path)
}

fn sabotage(rules: &[Sabotage], args: &CheckArgs, threads: usize) -> Result<Exit, Failure> {
    let mut all = Vec::new();
    for rule in rules {
        let found = first_to_notice(*rule, args, threads)?;
        let shrunk = found
            .as_ref()
            .map(|(_, trouble, scenario)| search::shrink(scenario, trouble, SHRINKING, args.steps));
        if let (Some(folder), Some(shrunk)) = (&args.scenarios, &shrunk) {
            write(folder, rule.word(), shrunk)?;
        }
        let noticed = Noticed {
            rule: rule.word(),
            with: rule.backed_by().map(Sabotage::word),
            invariant: rule.caught_by().word(),
            seeds: found.map(|(seed, ..)| seed - args.from + 1),
            interventions: shrunk.map(|shrunk| shrunk.scenario.interventions.len()),
        };
        if !args.json {
            show::result(&row(&noticed))?;
        }
        all.push(noticed);
    }
    if args.json {
        show::result(&show::json(&all))?;
    }
    let missed = all.iter().filter(|noticed| noticed.seeds.is_none()).count();
    if missed > 0 {
        show::say(&format!(
            "{missed} of {} disabled rules went undetected in {} seeds.",
            all.len(),
            args.seeds()
        ));
        return Ok(Exit::Unmet);
    }
    Ok(Exit::Ok)
}

fn row(noticed: &Noticed) -> String {
    let Noticed { rule, with, invariant, seeds, interventions } = noticed;
    let outcome = match (seeds, interventions) {
        (Some(seeds), Some(interventions)) => {
            format!("{:>12} {:>17}", counted(seeds, "seed"), counted(interventions, "intervention"))
        }
        _ => "undetected".to_owned(),
    };
    let with = with.map_or(String::new(), |with| format!("  ({with} is also disabled)"));
    format!("{rule:<28} {invariant:<20} {outcome}{with}")
}

/// The lowest seed that violates the invariant expected to detect this broken rule.
fn first_to_notice(
    rule: Sabotage,
    args: &CheckArgs,
    threads: usize,
) -> Result<Option<(u64, Trouble, Scenario)>, Failure> {
    let batch = STRIDE * threads.max(1);
    for start in (0..args.seeds()).step_by(batch) {
        let count = (args.seeds() - start).min(batch as u64) as usize;
        let one = |task| {
            let seed = args.from + start + task as u64;
            let failure = explore(seed, Some(rule), args.steps).failure;
            Ok::<_, Failure>(failure.map(|(trouble, scenario)| (seed, trouble, scenario)))
        };
        let first = pool::map(threads, count, one, || {})?.into_iter().flatten().next();
        if first.is_some() {
            return Ok(first);
        }
    }
    Ok(None)
}
