//! `switchyard now --backtest`: forecasts at past moments of a history, scored against the real starts.

use std::path::Path;

use serde_json::json;
use switchyard_engine::snapshot::given_conf;
use switchyard_engine::snapshot::json::calibrated;
use switchyard_forecast::backtest::{Backtest, Sample, Score};
use switchyard_forecast::{NO_NEW_JOBS, Question, REQUIRED_FORECASTS};
use switchyard_format::counted;
use switchyard_inputs::load;
use switchyard_inputs::site_files::SiteFiles;
use switchyard_model::{SimDuration, SimTime};
use switchyard_text::invalid_note;
use switchyard_traces::{Keep, ReadOptions};

use super::NowArgs;
use crate::exit::Exit;
use crate::failure::Failure;
use crate::show::ledger::percent;
use crate::show::progress::Bar;
use crate::{open, session, show};

pub(super) fn run(args: &NowArgs, history: &Path) -> Result<Exit, Failure> {
    let name = open::name_of(history);
    // Jobs that are still running held their nodes in the past, too.
    let options = ReadOptions { skip_damaged: true, ..ReadOptions::default() };
    let workload = load::reported(
        &name,
        session::new().open(history)?.read_jobs(&options, Keep::Nothing)?,
        &mut session::new(),
    );
    let is_sample = switchyard_runs::recorded::is_sample(&workload);
    let backtest = Backtest::new(workload, site_files(args)?)?;

    let moments = backtest.moments(args.moments.into());
    let settings = Question {
        seed: args.seed,
        draws: args.draws.map(usize::from),
        effort: args.effort,
        ..Question::default()
    };
    let (mut samples, mut unplaced, bar) = (Vec::new(), 0, Bar::new("moments", moments.len() as u64));
    for (done, at) in (1..).zip(&moments) {
        let moment = backtest.at(*at, &settings)?;
        samples.extend(moment.samples);
        unplaced += moment.unplaced;
        bar.at(done);
    }
    bar.clear();
    let mut assumptions = backtest.assumptions.clone();
    if unplaced > 0 {
        assumptions.push(format!(
            "The forecasts are optimistic because they leave out {} that didn't fit on the cluster (counted across all sampled points in time).",
            counted(unplaced, "running job")
        ));
    }
    if is_sample {
        session::new().say("Switchyard generated this sample's start times, so these scores say nothing about a real cluster.".to_owned());
    }
    let results = Results { backtest: &backtest, moments: moments.len(), samples, assumptions };
    show::result(&if args.json { results.json() } else { results.table() })?;
    Ok(if Score::of(&results.samples).is_some() { Exit::Ok } else { Exit::NoProgress })
}

fn site_files(args: &NowArgs) -> Result<SiteFiles, Failure> {
    let session = session::new();
    let mut files = switchyard_engine::snapshot::files_at(&args.files, &session)?;
    let given = given_conf(&args.slurm, &args.files, &mut files, &session)?;
    session.say_all(files.iter().filter_map(|file| invalid_note(&file.name, &file.text)));
    let named: Vec<(&str, &str)> = files.iter().map(|file| (&*file.name, &*file.text)).collect();
    let mut others = SiteFiles::read(&named)?;
    if given.conf.is_none() {
        return Ok(others);
    }
    others.notes.extend(given.notes.iter().cloned());
    Ok(SiteFiles { own: others.own, notes: others.notes, ..given })
}

struct Results<'a> {
    backtest: &'a Backtest,
    moments: usize,
    samples: Vec<Sample>,
    assumptions: Vec<String>,
}

impl Results<'_> {
    fn answered(&self) -> usize {
        self.samples.iter().filter(|sample| sample.forecast.about.is_some()).count()
    }

    fn with_range(&self) -> usize {
        self.samples.iter().filter(|sample| sample.forecast.range.is_some()).count()
    }

    fn table(&self) -> String {
        let (history, fleet) = (self.backtest.history(), self.backtest.fleet());
        let head = show::table(&[
            ("history", format!("{} ({})", history.name, counted(history.jobs.len(), "job"))),
            (
                "cluster",
                format!(
                    "{}, {}",
                    counted(fleet.nodes().len(), "node"),
                    counted(fleet.capacity().cpus, "CPU")
                ),
            ),
            ("moments", self.moments.to_string()),
            ("pending jobs", self.samples.len().to_string()),
            ("with a forecast", self.answered().to_string()),
            ("with a range", self.with_range().to_string()),
        ]);
        let scores = match Score::of(&self.samples) {
            Some(scores) => scores_table(&scores),
            None => show::wrapped(
                "No job had a forecast at any of the sampled times. Use --moments to sample more.",
            ),
        };
        let ranges = if self.with_range() > 0 {
            "The last four rows cover only the jobs with a range, which is calibrated on what was known at the time."
                .to_owned()
        } else {
            format!(
                "There is too little history for a calibrated range, which needs {REQUIRED_FORECASTS} earlier forecasts to check against real starts."
            )
        };
        let notes = show::wrapped(&format!(
            "The forecast's \"at the latest\" is its latest start {NO_NEW_JOBS}. The naive guess uses the waits of the last \
             100 jobs that started: their median, their longest, and their 10th and 90th percentiles. Both columns cover only \
             the jobs with a forecast. A negative bias means that jobs started later than predicted. {ranges}"
        ));
        let assumptions: String = self
            .assumptions
            .iter()
            .map(|text| format!("\n{}", show::wrapped(&format!("- {text}"))))
            .collect();
        format!("{head}\n\n{scores}\n\n{notes}\n\nAssumptions{assumptions}")
    }

    fn json(&self) -> String {
        let clock = self.backtest.clock();
        let time = |at: Option<SimTime>| at.map(|at| clock.iso(at));
        let sample = |one: &Sample| {
            json!({
                "job": one.job,
                "at": clock.iso(one.at),
                "started": clock.iso(one.started),
                "about": time(one.forecast.about),
                "latest": time(one.forecast.latest),
                "calibrated": calibrated(clock, one.forecast.range),
                "naive_about": time(one.naive.about),
                "naive_latest": time(one.naive.latest),
            })
        };
        let scores = Score::of(&self.samples);
        show::json(&json!({
            "version": switchyard_engine::VERSION,
            "history": self.backtest.history().name,
            "policy": self.backtest.policy().name,
            "moments": self.moments,
            "pending_jobs": self.samples.len(),
            "with_forecast": self.answered(),
            "with_range": self.with_range(),
            "forecast": scores.map(|[forecast, _]| forecast),
            "naive": scores.map(|[_, naive]| naive),
            "samples": self.samples.iter().map(sample).collect::<Vec<_>>(),
            "assumptions": self.assumptions,
        }))
    }
}

fn scores_table(scores: &[Score; 2]) -> String {
    let span =
        |secs: u64| SimDuration::from_secs(if secs < 60 { secs } else { (secs + 30) / 60 * 60 }).to_string();
    let if_any = |text: Option<String>| text.unwrap_or_else(|| "-".to_owned());
    let rows = [
        ("", ["forecast", "naive guess"].map(str::to_owned)),
        ("median error", scores.map(|score| span(score.median_error_secs))),
        ("mean error", scores.map(|score| span(score.mean_error_secs))),
        ("90th percentile error", scores.map(|score| span(score.p90_error_secs))),
        (
            "median bias",
            scores.map(|score| {
                format!(
                    "{}{}",
                    if score.bias_secs < 0 { "-" } else { "" },
                    span(score.bias_secs.unsigned_abs())
                )
            }),
        ),
        ("within 15 min", scores.map(|score| percent(score.within_15_minutes))),
        ("within 1 h", scores.map(|score| percent(score.within_an_hour))),
        ("\"at the latest\" held", scores.map(|score| percent(score.latest_held))),
        ("median time to latest", scores.map(|score| span(score.median_latest_secs))),
        ("80% range held", scores.map(|score| if_any(score.range_held.map(percent)))),
        ("median range width", scores.map(|score| if_any(score.median_range_secs.map(span)))),
        ("90% bound held", scores.map(|score| if_any(score.p90_held.map(percent)))),
        ("median time to bound", scores.map(|score| if_any(score.median_p90_secs.map(span)))),
    ];
    rows.map(|(name, [forecast, naive])| format!("{name:22}{forecast:>16}{naive:>16}")).join("\n")
}
