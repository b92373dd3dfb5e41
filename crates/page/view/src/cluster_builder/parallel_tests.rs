//! Workers that finish in any order give the answer of one replay after the other.
#![allow(clippy::unwrap_used)]

use std::collections::VecDeque;

use switchyard_engine::what_if::parallel::*;
use switchyard_engine::what_if::{Answer, Study};
use switchyard_inputs::input_file::InputFile;
use switchyard_runs::import::Import;
use switchyard_runs::question::Question;
use switchyard_runs::run_source::{JobSource, RunSource};

use crate::cluster_builder::{ClusterBuilder, answer};

const TRACE: &str = "submit,runtime,limit,nodes,gpus,account\n0,9000,9900,2,4,a\n10,5000,6000,3,4,a\n\
                     20,700,900,1,2,b\n30,8000,9000,4,4,b\n";

fn work(fields: &[(&str, &str)], question: &str) -> (RunSource, Question) {
    let mut import = Import::default();
    import.add(vec![InputFile::new("jobs.csv", TRACE.as_bytes())]);
    import.read_at_once();
    let mut builder = ClusterBuilder::new(&RunSource::small_cluster(), 32, &import);
    let usual =
        [("nodes", "4"), ("failure_rate", "900"), ("repair", "1h"), ("checkpoint", "20min"), ("price", "3")];
    usual.iter().chain(fields).for_each(|(key, text)| builder.set(key, text).unwrap());
    builder.ask(question);
    builder.work().unwrap()
}

/// The preliminary answers and the final one. `pace` decides which of the busy workers replies next.
fn in_parallel(
    (source, question): &(RunSource, Question),
    count: usize,
    pace: usize,
) -> (Vec<Preliminary>, Result<Answer, String>) {
    let mut workers: Vec<_> = (0..count).map(|_| (Answerer::new(source), VecDeque::new())).collect();
    let (mut dispatcher, mut preliminaries) = (Dispatcher::new(question, count), Vec::new());
    for step in 0.. {
        for (worker, request) in dispatcher.requests(true) {
            workers[worker].1.push_back(serde_json::to_string(&request).unwrap());
        }
        let mut busy: Vec<_> = workers.iter_mut().filter(|(_, queue)| !queue.is_empty()).collect();
        let next = (step * step * pace / 3) % busy.len();
        let (answerer, queue) = &mut busy[next];
        match dispatcher.receive(
            answerer
                .handle(serde_json::from_str(&queue.pop_front().unwrap()).unwrap())
                .map_err(|error| error.to_string()),
        ) {
            Some(News::Done(answer)) => return (preliminaries, answer.map(|answer| *answer)),
            Some(News::Preliminary(preliminary)) => preliminaries.push(*preliminary),
            None => assert!(dispatcher.progress() < 1.0),
        }
    }
    unreachable!()
}

#[test]
fn the_answer_does_not_depend_on_the_workers_or_their_pace() {
    let queues = [("policy", "kueue"), ("teams", "a=8,b=8")];
    let cases = [
        work(&[], "checkpoint=1h"),
        work(&[], "checkpoint=best"),
        work(&[], "p95-wait=1h"),
        work(&queues, "reclaim=on"),
        work(&queues, "nodes=+4"),
        work(&[], "nodes=-9"),
    ];
    for case in &cases {
        let expected = answer(&case.0, &case.1).map_err(|error| error.to_string());
        assert_eq!(expected.is_err(), case.1.to_string() == "nodes=-9", "{expected:?}");
        for (workers, pace) in [(1, 0), (2, 1), (4, 5)] {
            assert_eq!(in_parallel(case, workers, pace).1, expected, "{} on {workers} workers", case.1);
        }
    }
}

#[test]
fn a_preliminary_answer_is_the_answer_for_the_first_seeds() {
    let case = work(&[], "checkpoint=1h");
    let mut preliminaries = in_parallel(&case, 2, 0).0;
    preliminaries.dedup();
    assert_eq!(preliminaries.iter().map(|one| one.runs).collect::<Vec<_>>(), [1, 2, 3, 4]);
    assert_eq!(preliminaries[1].warning(), "Preliminary answer, based on 2 of 5 runs. It may still change.");
    for preliminary in preliminaries {
        let mut study = Study::of_source(&case.0).unwrap();
        study.seeds.truncate(preliminary.runs);
        let expected = study.answer(&case.1, &mut |count, task| (0..count).map(task).collect());
        assert_eq!(preliminary.answer, expected.unwrap());
    }
}

#[test]
fn the_number_of_workers_follows_the_cores_until_memory_limits_it() {
    let with_file = |name: &str, mb: u64| {
        let file = InputFile::stored(name, mb << 20, 1.into());
        RunSource { jobs: JobSource::File(file), ..RunSource::small_cluster() }
    };
    assert_eq!(
        [0, 1, 2, 8, 64].map(|cores| worker_count(&RunSource::small_cluster(), cores)),
        [2, 2, 3, 9, 11]
    );
    let files = [("a.csv", 5), ("a.csv.gz", 1), ("a.csv", 500)];
    assert_eq!(files.map(|(name, mb)| worker_count(&with_file(name, mb), 8)), [4, 2, 1]);
}
