//! The worker's side of the full comparison: it executes the engine's comparison, and writes its files on demand.

use switchyard_controls::intent::Download;
use switchyard_engine::compare::{Compare, Keep, Outcome, Plan, Runs, Subject};
use switchyard_engine::comparison::Comparison;
use switchyard_engine::executor::Task;
use switchyard_inputs::input_file::with_base_names;
use switchyard_inputs::{Error, Session, refuse};
use switchyard_model::Names;
use switchyard_report::{chart, csv, report};
use switchyard_scheduler::metrics::Series;
use switchyard_sim::WorkloadSource;
use switchyard_workload::{WriteFormat, write};

use switchyard_view::compare::{Reply, Request, Results, command, sentences};

/// Answers the requests about one plan.
pub struct Runner {
    subject: Subject,
    /// The comparison that is under way, with the outcomes of its replays so far.
    started: Option<(Compare, Vec<Outcome>)>,
    finished: Option<(Plan, Compare, Runs)>,
}

impl Runner {
    pub const fn new(subject: Subject) -> Runner {
        Runner { subject, started: None, finished: None }
    }

    /// `progress` is told how many replays are done.
    pub fn handle(&mut self, request: &Request, progress: &mut dyn FnMut(usize)) -> Result<Reply, Error> {
        if let Request::Run(plan) | Request::Step(plan) = request {
            let (compare, mut done) = match self.started.take() {
                Some(started) => started,
                None => (self.subject.compare(plan)?, Vec::new()),
            };
            let limit = matches!(request, Request::Step(_)).then_some(done.len() + 1);
            match run(&compare, plan, &mut done, limit, progress) {
                Err(Error::Interrupted) => {
                    self.started = Some((compare, done));
                    return Ok(Reply::Unfinished(plan.clone()));
                }
                runs => self.finished = Some((plan.clone(), compare, runs?)),
            }
        }
        let Some((plan, compare, runs)) = &mut self.finished else { return refuse!("nothing has run yet") };
        Ok(match *request {
            Request::Run(_) | Request::Step(_) => Reply::Done(Box::new(Results::of(plan, compare, runs))),
            Request::Reprice(price) => {
                self.subject.set_price(price);
                runs.trials.iter_mut().flatten().for_each(|trial| trial.set_price(price));
                Reply::Repriced(Box::new(Results::of(plan, compare, runs)))
            }
            Request::Save(download) => {
                let text = file(download, &self.subject, plan, compare, runs);
                Reply::File(download, text.map_err(|error| Error::Worker(error.to_string()))?)
            }
        })
    }
}

/// Reuses the replays that are `done`, and is interrupted once there are `limit` of them.
fn run(
    compare: &Compare,
    plan: &Plan,
    done: &mut Vec<Outcome>,
    limit: Option<usize>,
    progress: &mut dyn FnMut(usize),
) -> Result<Runs, Error> {
    let mut end = 0;
    let mut execute = |count: usize, task: Task<'_, Outcome>| {
        let first = end;
        end += count;
        while done.len() < end {
            if limit == Some(done.len()) {
                return Err(Error::Interrupted);
            }
            let mut outcome = task(done.len() - first)?;
            // The tab doesn't show these, and a worker has little memory.
            if let Some(curves) = &mut outcome.0.curves {
                (curves.memory, curves.nodes) = (Series::default(), Series::default());
            }
            done.push(outcome);
            progress(done.len());
        }
        Ok(done[first..end].to_vec())
    };
    let mut runs = compare.run(
        Keep { curves: true, breakdowns: true, ..Keep::default() },
        &mut execute,
        &mut Session::default(),
    )?;
    // The page's sentences use the policies' titles, and name no flags.
    for ((trials, breakdowns), title) in
        runs.trials.iter_mut().zip(&mut runs.breakdowns).zip(sentences::titles(plan))
    {
        for (trial, breakdown) in trials.iter_mut().zip(breakdowns) {
            breakdown.schedule.policy = title.as_str().into();
            trial.never =
                breakdown.schedule.never_started.first().map(|(job, reason)| format!("job {job}: {reason}"));
        }
    }
    Ok(runs)
}

fn file(
    download: Download,
    subject: &Subject,
    plan: &Plan,
    compare: &Compare,
    runs: &Runs,
) -> Result<String, Box<dyn std::error::Error>> {
    let comparison =
        Comparison { recorded: runs.recorded.as_ref(), ..Comparison::new(&runs.design, &runs.trials) };
    let (run, source, mut bytes) = (&compare.experiment.run, subject.source(), Vec::new());
    Ok(match download {
        Download::Report => {
            // The files of a dropped folder have it in their names.
            let paths: Vec<String> = subject.source().files().map(|file| file.name.to_string()).collect();
            let command = with_base_names(&command::line(subject, plan), &paths);
            report::page(&comparison, &report::Source { command, paths })
        }
        Download::Charts => {
            chart::sheet(&chart::overlaid(&comparison), &comparison.names().collect::<Vec<_>>(), 1_200)
        }
        Download::Metrics => csv::metrics(&comparison),
        Download::Fleet => serde_json::to_string(&run.cluster.fleet)?,
        Download::Input(index) => {
            source.request_files().into_iter().nth(index).ok_or("there is no such file")?.1
        }
        Download::Starts(variant) => {
            let first =
                runs.breakdowns.get(variant).and_then(|all| all.first()).ok_or("that policy was not run")?;
            csv::starts(&mut bytes, first.origin, &first.schedule, &Names::default())?;
            String::from_utf8(bytes)?
        }
        Download::Jobs if matches!(source.scenario.workload, WorkloadSource::Trace { .. }) => {
            source.jobs_file()?
        }
        Download::Jobs => {
            write(&*run.full_workload()?, WriteFormat::Json, &mut bytes)?;
            String::from_utf8(bytes)?
        }
    })
}

#[cfg(test)]
mod tests;
