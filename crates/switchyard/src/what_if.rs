//! The same jobs and failures, with something changed.
//!
//! # The result
//!
//! `headline` is the answer as a sentence. `summary` has one row for each `metric` that matters to the question,
//! with its `baseline` and `changed` means, the approximate 95% interval of the difference from `low` to `high`, and
//! `is_clear`. After a search, `change` is the value that was found.

use std::sync::{Arc, OnceLock};

use serde::Serialize;
use serde_json::Value;
use switchyard_engine::what_if::{self, Bar};
use switchyard_runs::RunRequest;
use switchyard_settings::FrontEnd;

use crate::compare::replicates;
use crate::options::{Options, items};
use crate::show::{self, AskedRuns};
use crate::{Error, Simulation, Table, keywords};

/// The result of [`Simulation::what_if`].
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct WhatIf {
    /// The answer, followed by any reasons not to take it at face value.
    pub headline: String,
    /// What was changed. After a search, it is the value that was found, if any.
    pub change: Option<String>,
    /// One row for each `metric` that matters to the question, with its mean in the `baseline` and when `changed`. The
    /// difference has an approximate 95% interval from `low` to `high`, and `is_clear` says whether it stands out from the noise.
    pub summary: Table,
    /// The trade-off, the bottleneck, the method, and what was assumed, skipped or ignored.
    pub notes: Vec<String>,
    #[serde(skip)]
    pub(crate) kept: Arc<AskedRuns>,
}

impl Simulation {
    /// Runs the same jobs and failures with and without some changes, like `switchyard compare --what-if`.
    ///
    /// `changes` is `KEY=VALUE`, or a list of those. For example: `nodes=+8`, `slurm_conf=new.conf` or `checkpoint=best`.
    /// It uses threads as [`compare`](Self::compare) does.
    ///
    /// # Errors
    /// When a setting, a change or an input is invalid, or a custom scheduler fails.
    pub fn what_if(&self, changes: impl Into<Value>) -> Result<WhatIf, Error> {
        let mut options = Options::new(self, "what_if");
        let input = options.input()?;
        let replicates = replicates(&mut options, &input)?;
        if replicates.repeats.is_some() {
            return Err(Error::setting("what_if takes seeds or slices, not repeats"));
        }
        let pool = self.pool(&mut options)?;
        let request = RunRequest { replicates, ..RunRequest::new(options.spec(FrontEnd::Replay)?, input) };
        let changes = items(&changes.into());
        let mut session = options.session;
        let mut asked =
            what_if::WhatIf::open(request, &changes, &|policy| self.customize(policy), &mut session)?;
        let answer = asked.answer(&mut |count, task| pool.run(count, task))?;

        crate::warnings::about_answer(&answer, asked.study.seeds.len(), &session);
        let is_new = |worse: &&Bar| answer.bars.iter().all(|bar| bar.metric != worse.metric);
        let bars: Vec<&Bar> = answer.bars.iter().chain(answer.worse.iter().filter(is_new)).collect();
        let mut summary = Table::default();
        summary.add("metric", &bars, &|bar| bar.metric.id().into());
        summary.add("baseline", &bars, &|bar| bar.values[0].into());
        summary.add("changed", &bars, &|bar| bar.values[1].into());
        summary.add("low", &bars, &|bar| bar.interval.map(|[low, _]| low).into());
        summary.add("high", &bars, &|bar| bar.interval.map(|[_, high]| high).into());
        summary.add("is_clear", &bars, &|bar| bar.is_clear.into());
        let recorded = answer.recorded_sentence();
        let mut notes: Vec<String> =
            [Some(answer.detail.clone()), answer.bottleneck.clone(), recorded, Some(answer.method.clone())]
                .into_iter()
                .flatten()
                .collect();
        notes.extend(answer.notes.iter().cloned().chain(session.into_notes()));
        notes.retain(|note| !note.is_empty());
        let (headline, change) = (keywords::in_message(&answer.headline), answer.change.clone());
        let call = show::call("what_if", self, &changes);
        let kept = Arc::new(AskedRuns { asked, answer, pool, call, sides: OnceLock::new() });
        Ok(WhatIf { headline, change, summary, notes: keywords::in_notes(notes), kept })
    }
}
