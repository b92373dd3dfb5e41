//! Start times for the pending jobs of a real cluster.

use std::path::PathBuf;
use std::sync::Arc;

use serde::Serialize;
use serde_json::Value;
use switchyard_engine::snapshot;
use switchyard_engine::snapshot::WhatIfArgs;
use switchyard_forecast::{Forecaster, Question, Step};
use switchyard_inputs::Error as SetupError;

use crate::options::{Options, from_str};
use crate::{Error, Simulation, Table};

/// The result of [`Simulation::forecast`].
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Forecast {
    /// One row for each pending job. Times are ISO 8601 in the cluster's time zone, and missing if no start is in sight.
    pub jobs: Table,
    /// Everything that `switchyard now --json` prints, including remedies and the effects of what-if settings.
    pub details: Value,
    /// What the forecast assumes, and what to be careful about.
    pub notes: Vec<String>,
}

/// The columns of [`Forecast::jobs`], each with its place in a job of the details.
const COLUMNS: [(&str, &str); 11] = [
    ("job_id", "/id"),
    ("name", "/name"),
    ("user", "/user"),
    ("place", "/place"),
    ("reason", "/why"),
    ("reported_reason", "/reported_reason"),
    ("earliest", "/start/earliest"),
    ("about", "/start/about"),
    ("latest", "/start/latest"),
    ("by_limits", "/start/by_limits"),
    ("never", "/start/never"),
];

impl Simulation {
    /// Predicts when the pending jobs in a `snapshot` of a Slurm or Kubernetes cluster will start.
    ///
    /// It takes the settings of `switchyard now`, such as `draws`, `drain` and `policy`, rather than those of a replay.
    ///
    /// # Errors
    /// When a setting or an input is invalid.
    pub fn forecast(&self) -> Result<Forecast, Error> {
        let mut options = Options::new(self, "forecast");
        options.session.check_readers()?;
        let paths: Vec<PathBuf> = options.repeated("snapshot").into_iter().map(PathBuf::from).collect();
        let (slurm, utc_offset) = (options.slurm()?, options.parse("utc_offset", snapshot::offset)?);
        let what_if = what_if(&mut options)?;
        let mut question = Question {
            remedies: !options.flag("no_remedies")?,
            rows: usize::MAX,
            seed: options.parse("seed", from_str)?.unwrap_or(0),
            draws: options.count("draws", 0..=999)?.map(|draws| draws as usize),
            effort: options.count("effort", 1..=10_000)?.unwrap_or(1),
            price: options.parse("price", from_str)?,
            ..Question::default()
        };
        options.finish()?;
        if paths.is_empty() {
            return Err(Error::setting(
                "forecast needs a snapshot; `switchyard now --script` prints a script that takes one",
            ));
        } else if !self.schedulers.is_empty() {
            return Err(Error::setting("forecast can't use a custom scheduler"));
        }
        let session = &options.session;
        let files = snapshot::files_at(&paths, session)?;
        let live = Arc::new(snapshot::read_files(&paths, files, &slurm, utc_offset, session)?);
        question.what_ifs = what_if.checked_cases(&live).map_err(Error::setting)?;
        let mut forecaster = Forecaster::new(Arc::clone(&live)).map_err(SetupError::from)?;
        let should_stop = session.stop_check();
        let answer = loop {
            match forecaster.step(&question).map_err(SetupError::from)? {
                Step::Done(answer) => break answer,
                Step::Working(..) if should_stop() => return Err(SetupError::Interrupted.into()),
                Step::Working(..) => {}
            }
        };
        let details = snapshot::json::forecast(&live, &question, &answer);
        let rows = details["jobs"].as_array().map_or(&[][..], Vec::as_slice);
        let mut jobs = Table::default();
        for (name, pointer) in COLUMNS {
            jobs.add(name, rows, &|job| job.pointer(pointer).cloned().unwrap_or_default());
        }
        let notes = crate::keywords::in_notes(
            answer.cautions.iter().chain(&live.assumptions).map(ToString::to_string),
        );
        Ok(Forecast { jobs, details, notes })
    }
}

fn what_if(options: &mut Options) -> Result<WhatIfArgs, Error> {
    Ok(WhatIfArgs {
        drain: options.repeated("drain"),
        resume: options.repeated("resume"),
        cancel: options.repeated("cancel"),
        hold: options.repeated("hold"),
        release: options.repeated("release"),
        top: options.repeated("top"),
        time_limit: options.repeated("time_limit"),
        moved: options.repeated("move"),
        reclaim: options.repeated("reclaim"),
        policy: options.list("policy")?.unwrap_or_default(),
    })
}
