//! Forecasts on full nodes with thousands of pending jobs, which don't fit the work budget.
#![allow(clippy::unwrap_used)]

use std::collections::BTreeSet;
use std::sync::Arc;

use super::budget::{Budget, FULL_RUNS};
use super::change::Case;
use super::play::{play, starts};
use super::{Answer, Forecaster, LiveCluster, Question, Step};

const NOW: u64 = 1_773_144_000;

fn snapshot(nodes: u64, pending: usize) -> Arc<LiveCluster> {
    let mut text = "Tue Mar 10 12:00:00 2026\n".to_owned();
    for node in 0..nodes {
        let start = NOW - node * 7_919 % 28_800;
        text += &format!(
            "NodeName=n{node} CPUAlloc=8 CPUTot=8\nJobId={} JobState=RUNNING UserId=bob NumCPUs=8 TimeLimit=8:00:00 \
             SubmitTime={start} StartTime={start} NodeList=n{node}\n",
            node + 1
        );
    }
    for place in 0..pending {
        let (nodes, cpus) = [(1, 1), (4, 8), (1, 4), (1, 8), (16, 8), (1, 2), (2, 8)][place % 7];
        text += &format!(
            "JobId={} JobState=PENDING UserId=ann NumNodes={nodes}-{nodes} NumCPUs={} TimeLimit={}:00:00 Priority={} \
             SubmitTime={NOW}\n",
            10_000 + place,
            nodes * cpus,
            1 + place % 9,
            9_000 - place
        );
    }
    Arc::new(LiveCluster::read(&[("large.txt", text.as_bytes())]).unwrap())
}

fn ask(forecaster: &mut Forecaster, question: &Question) -> Answer {
    loop {
        if let Step::Done(answer) = forecaster.step(question).unwrap() {
            return *answer;
        }
    }
}

#[test]
fn every_job_gets_a_time_and_the_page_and_the_command_agree_on_how_exact_it_is() {
    let live = snapshot(2_000, 5_000);
    let mut forecaster = Forecaster::new(Arc::clone(&live)).unwrap();
    for (id, is_approximate) in [("10000", false), ("14999", true)] {
        let page =
            Question { find: id.into(), rows: 1, draws: Some(0), remedies: true, ..Question::default() };
        let command = Question { only: live.find(id).pop(), ..page.clone() };
        let [page, command] = [page, command].map(|question| ask(&mut forecaster, &question));
        assert_eq!((&page.headline, &page.remedies), (&command.headline, &command.remedies));
        assert!(command.rows[0].start.latest.at().is_some(), "{}", command.headline);
        assert_eq!(command.headline.ends_with("are approximate."), is_approximate, "{}", command.headline);
        assert!(command.has_untried_remedies || !is_approximate);
    }
}

#[test]
fn an_extra_run_costs_little_and_counts_only_for_the_jobs_that_it_reached() {
    let live = snapshot(100, 1_500);
    let (case, never) = (Case::unchanged(&live), BTreeSet::new());
    let runs =
        [0, 1, 2].map(|run| play(&live, (&case, &never), (0, run), Budget::new(&live, 1), None).unwrap());
    assert_eq!(runs.each_ref().map(|run| run.gave_up), [false, false, true]);
    assert!(2 * runs[2].spent < runs[1].spent);
    for (id, counted) in [("10000", runs.len()), ("11499", FULL_RUNS)] {
        let starts = starts(&runs, live.find(id)[0]);
        assert_eq!(starts.len(), counted);
        assert!(starts.iter().all(|start| start.at().is_some()));
    }
}
