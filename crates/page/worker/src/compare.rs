//! The worker's side of the report: it executes the engine's comparison, and writes its files on demand.

use switchyard_controls::intent::Download;
use switchyard_engine::compare::{Compare, Keep, Plan, Runs, Subject};
use switchyard_engine::comparison::Comparison;
use switchyard_engine::executor::Task;
use switchyard_engine::trial::Trial;
use switchyard_inputs::input_file::with_base_names;
use switchyard_inputs::{Error, Session, refuse};
use switchyard_model::Names;
use switchyard_report::{chart, csv, report};
use switchyard_runs::recorded::Fit;
use switchyard_sim::WorkloadSource;
use switchyard_traces::{WriteFormat, write};
use switchyard_view::compare::{Reply, Request, Results, command, titles};

/// Answers the requests about one plan.
pub struct Runner {
    subject: Subject,
    /// The comparison that is under way, with the results of its replays so far.
    started: Option<(Compare, Vec<Trial>)>,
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
            match run(&compare, &mut done, limit, progress) {
                Err(Error::Interrupted) => {
                    self.started = Some((compare, done));
                    return Ok(Reply::Unfinished(plan.clone()));
                }
                runs => self.finished = Some((plan.clone(), compare, runs?)),
            }
        }
        let Some((plan, compare, runs)) = &mut self.finished else { return refuse!("nothing has run yet") };
        Ok(match *request {
            Request::Run(_) | Request::Step(_) => Reply::Done(results(&self.subject, plan, runs)),
            Request::Reprice(price) => {
                self.subject.set_price(price);
                runs.trials.iter_mut().flatten().for_each(|trial| trial.set_price(price));
                Reply::Repriced(results(&self.subject, plan, runs))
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
    done: &mut Vec<Trial>,
    limit: Option<usize>,
    progress: &mut dyn FnMut(usize),
) -> Result<Runs, Error> {
    let mut end = 0;
    let mut execute = |count: usize, task: Task<'_>| {
        let first = end;
        end += count;
        while done.len() < end {
            if limit == Some(done.len()) {
                return Err(Error::Interrupted);
            }
            done.push(task(done.len() - first)?);
            progress(done.len());
        }
        Ok(done[first..end].to_vec())
    };
    compare.run(
        Keep { curves: true, replays: true, ..Keep::default() },
        &mut execute,
        &mut Session::default(),
    )
}

fn comparison(runs: &Runs) -> Comparison<'_> {
    Comparison { recorded: runs.recorded.as_ref(), ..Comparison::new(&runs.design, &runs.trials) }
}

fn results(subject: &Subject, plan: &Plan, runs: &Runs) -> Results {
    let comparison = comparison(runs);
    // The warning about a poor fit has the recorded wait in it already.
    let recorded = comparison.recorded.filter(|check| check.rating() != Some(Fit::Poor)).map(|check| {
        check.rated(|wait, fit| format!("The recorded mean wait is {wait}, which is a {fit} fit."))
    });
    let sentences = [
        comparison.poor_fit(),
        comparison.sentences(&titles(plan)),
        Vec::from_iter(recorded),
        comparison.unmodeled_settings(),
    ];
    // The files of a dropped folder have it in their names.
    let paths: Vec<String> = subject.source().files().map(|file| file.name.to_string()).collect();
    let command = with_base_names(&command::line(subject, plan), &paths);
    let report = report::page(&comparison, &report::Source { command, paths });
    Results { headline: sentences.concat().join(" "), report }
}

fn file(
    download: Download,
    subject: &Subject,
    plan: &Plan,
    compare: &Compare,
    runs: &Runs,
) -> Result<String, Box<dyn std::error::Error>> {
    let comparison = comparison(runs);
    let (run, source, mut bytes) = (&compare.experiment.run, subject.source(), Vec::new());
    Ok(match download {
        Download::Report => results(subject, plan, runs).report,
        Download::Charts => {
            chart::sheet(&chart::overlaid(&comparison), &comparison.names().collect::<Vec<_>>(), 1_200)
        }
        Download::Metrics => csv::metrics(&comparison),
        Download::Fleet => serde_json::to_string(&run.cluster.fleet)?,
        Download::Input(index) => {
            source.request_files().into_iter().nth(index).ok_or("there is no such file")?.1
        }
        Download::Starts(variant) => {
            let first = runs.trials.get(variant).and_then(|trials| trials.first()?.replay.as_deref());
            let (workload, replayed) = first.ok_or("that policy was not run")?;
            csv::starts(&mut bytes, workload.origin, &replayed.run, &Names::default())?;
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
