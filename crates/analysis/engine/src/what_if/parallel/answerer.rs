//! A worker's part: repeats the study with the results that it knows, up to the first batch that it doesn't know.

use switchyard_inputs::Error;
use switchyard_runs::question::Question;
use switchyard_runs::run_source::RunSource;

use super::{Preliminary, Replayed, Reply, Request, Task};
use crate::trial::Trial;
use crate::what_if::Study;

type Outcome = Result<Trial, String>;

/// Answers the requests of one [`Dispatcher`](super::Dispatcher).
#[derive(Debug)]
pub struct Answerer {
    study: Result<Study, Error>,
    /// The replay results so far, indexed by batch, then by the index in the batch.
    known: Vec<Vec<Option<Outcome>>>,
}

impl Answerer {
    /// Reads the run's files right away, so that all workers do that at the same time.
    pub fn new(source: &RunSource) -> Answerer {
        Answerer { study: Study::of_source(source), known: Vec::new() }
    }

    /// # Errors
    /// When the question can't be asked of this run, or a replay that the answer needs has failed.
    pub fn handle(&mut self, request: Request) -> Result<Reply, Error> {
        for Replayed { batch, index, packed } in request.known {
            self.known.resize_with(self.known.len().max(batch + 1), Vec::new);
            let results = &mut self.known[batch];
            results.resize_with(results.len().max(index + 1), || None);
            results[index] =
                Some(unpack(&packed).ok_or_else(|| relayed(&"a worker sent an invalid result"))?);
        }
        let (study, question) =
            (self.study.as_ref().map_err(relayed)?, request.question.parse().map_err(Error::Usage)?);
        let (mut sizes, mut reply) = (Vec::new(), None);
        let answer = study.answer(&question, &mut |size, replay| {
            let batch = sizes.len();
            sizes.push(size);
            reply = Some(match (request.task, self.first(batch, size)) {
                (Task::Replay { batch: wanted, index }, _) if wanted == batch && index < size => {
                    Reply::Replayed(Replayed {
                        batch,
                        index,
                        packed: pack(&replay(index).map_err(|error| error.to_string()))?,
                    })
                }
                (_, Some(results)) => return results,
                (_, None) => Reply::Missing {
                    batch,
                    size,
                    expected: study.expected_replays(&question),
                    preliminary: None,
                },
            });
            // An error is the only way to leave the study here. Nobody sees it.
            Err(Error::Interrupted)
        });
        if let (Task::Conclude { wants_preliminary: true }, Some(Reply::Missing { preliminary, .. })) =
            (request.task, &mut reply)
        {
            *preliminary = self.preliminary(study, &question, &sizes).map(Box::new);
        }
        reply.map_or_else(|| Ok(Reply::Done(Box::new(answer?))), Ok)
    }

    /// The first `count` results of a batch, if they are all known.
    fn first(&self, batch: usize, count: usize) -> Option<Result<Vec<Trial>, Error>> {
        let results = self.known.get(batch)?.get(..count)?;
        results
            .iter()
            .all(Option::is_some)
            .then(|| results.iter().flatten().map(|result| result.clone().map_err(Error::Worker)).collect())
    }

    /// The answer from the runs that have finished, if any. `sizes` has the size of each batch so far.
    fn preliminary(&self, study: &Study, question: &Question, sizes: &[usize]) -> Option<Preliminary> {
        let total_runs = study.seeds.len();
        // The smaller batches before the main one compare the baseline with a trace's recorded waits.
        let main = sizes.iter().position(|size| *size >= total_runs)?;
        let done = self.known.get(main)?.iter().take_while(|result| result.is_some()).count();
        let (runs, mut batches) = (done * total_runs / sizes[main], 0..);
        let answer = study.preliminary(question, runs, &mut |size, _| {
            batches.next().and_then(|batch| self.first(batch, size)).unwrap_or(Err(Error::Interrupted))
        })?;
        Some(Preliminary { answer, runs, total_runs })
    }
}

fn relayed(error: &impl ToString) -> Error {
    Error::Worker(error.to_string())
}

fn pack(outcome: &Outcome) -> Result<String, Error> {
    let bytes = postcard::to_vec(outcome).map_err(|error| relayed(&error))?;
    let digits = bytes.iter().flat_map(|byte| [byte >> 4, byte & 15]);
    Ok(digits.filter_map(|digit| char::from_digit(digit.into(), 16)).collect())
}

fn unpack(text: &str) -> Option<Outcome> {
    let byte = |start| u8::from_str_radix(text.get(start..start + 2)?, 16).ok();
    let bytes: Vec<u8> = (0..text.len()).step_by(2).map(byte).collect::<Option<_>>()?;
    postcard::from_bytes(&bytes).ok()
}
