//! The page's part: hands out replays to the workers, and passes their results on.

use switchyard_inputs::input_file::InputFile;
use switchyard_runs::question::Question;
use switchyard_runs::run_source::RunSource;

use super::{Preliminary, Replayed, Reply, Request, Task};
use crate::what_if::Answer;

/// At most this many replays run at once.
const MAX_REPLAYS: usize = 10;
/// All workers together should stay within this much memory.
const MEMORY_MB: u64 = 1_024;
/// An estimate of what a worker needs for the largest generated cluster.
const WORKER_MB: u64 = 80;
/// Each worker also reads the files and keeps several copies of their jobs, which takes about this many times their size.
const FILE_FACTOR: u64 = 32;
/// A compressed file is assumed to hold this many times its size.
const COMPRESSION: u64 = 10;

/// One worker for each core, and one that puts the answers together, or as many as fit in memory.
pub fn worker_count(source: &RunSource, cores: usize) -> usize {
    let size = |file: &InputFile| {
        let is_packed = file.is_packed() || file.name.rsplit('.').next() == Some("gz");
        file.size * if is_packed { COMPRESSION } else { 1 }
    };
    let each = WORKER_MB + ((source.files().map(size).sum::<u64>() * FILE_FACTOR) >> 20);
    (cores.clamp(1, MAX_REPLAYS) + 1).min((MEMORY_MB / each) as usize).max(1)
}

/// What a reply changes for the visitor.
#[derive(Debug)]
pub enum News {
    Preliminary(Box<Preliminary>),
    Done(Result<Box<Answer>, String>),
}

/// Answers one question. Worker 0 puts the answers together, and only runs replays if it is alone.
#[derive(Debug)]
pub struct Dispatcher {
    question: String,
    /// The replay results, in the order in which they arrived.
    results: Vec<Replayed>,
    /// How many of the `results` each worker has been sent.
    sent: Vec<usize>,
    /// The batch to hand out next, with its size.
    next_batch: Option<(usize, usize)>,
    /// How many batches and replays have been handed out.
    batches: usize,
    replays: usize,
    expected_replays: usize,
    is_concluding: bool,
    /// How many results there were at the last request for an answer, and whether a preliminary one was wanted.
    concluded: Option<(usize, bool)>,
}

impl Dispatcher {
    pub fn new(question: &Question, workers: usize) -> Dispatcher {
        Dispatcher {
            question: question.to_string(),
            results: Vec::new(),
            sent: vec![0; workers.max(1)],
            next_batch: None,
            batches: 0,
            replays: 0,
            expected_replays: 1,
            is_concluding: false,
            concluded: None,
        }
    }

    /// What to send now, and to which worker. A batch goes out all at once, so that no worker waits for a frame.
    pub fn requests(&mut self, wants_preliminary: bool) -> Vec<(usize, Request)> {
        let mut requests = Vec::new();
        let helpers = self.sent.len() - 1;
        if let Some((batch, size)) = self.next_batch.take() {
            (self.batches, self.replays) = (batch + 1, self.replays + size);
            for index in 0..size {
                // Each round starts one worker later, or the same worker could get the slower side every time.
                let worker = index.checked_div(helpers).map_or(0, |round| 1 + (index + round) % helpers);
                requests.push(self.request(worker, Task::Replay { batch, index }));
            }
        }
        let wants_preliminary = wants_preliminary && helpers > 0 && !self.results.is_empty();
        let state = Some((self.results.len(), wants_preliminary));
        if (self.results.len() == self.replays || wants_preliminary)
            && !self.is_concluding
            && self.concluded != state
        {
            (self.is_concluding, self.concluded) = (true, state);
            requests.push(self.request(0, Task::Conclude { wants_preliminary }));
        }
        requests
    }

    fn request(&mut self, worker: usize, task: Task) -> (usize, Request) {
        let sent = std::mem::replace(&mut self.sent[worker], self.results.len());
        (worker, Request { question: self.question.clone(), known: self.results[sent..].to_vec(), task })
    }

    /// Takes a reply from any of the workers.
    pub fn receive(&mut self, reply: Result<Reply, String>) -> Option<News> {
        match reply {
            Ok(Reply::Replayed(result)) => {
                self.results.push(result);
                None
            }
            Ok(Reply::Missing { batch, size, expected, preliminary }) => {
                (self.is_concluding, self.expected_replays) = (false, expected);
                self.next_batch = (batch == self.batches).then_some((batch, size));
                preliminary.map(News::Preliminary)
            }
            Ok(Reply::Done(answer)) => Some(News::Done(Ok(answer))),
            Err(problem) => Some(News::Done(Err(problem))),
        }
    }

    /// The share of the replays that is done. It stays below 1 until there is an answer.
    pub fn progress(&self) -> f32 {
        let done = self.results.len();
        done as f32 / self.expected_replays.max(done + 1) as f32
    }
}
