//! The forecast with a forecaster in place of the worker.
#![allow(clippy::unwrap_used)]

use switchyard_controls::intent::ForecastIntent;
use switchyard_model::{JobId, NodeId};
use switchyard_sim::{Command, Intervention, Order};

use super::*;

const CONF: &str = "NodeName=n[1-3] CPUs=4\nPartitionName=all Nodes=n[1-3] Default=YES\n";
const QUEUE: &str = "JobId=7 JobName=a UserId=ann(1) Priority=5 JobState=PENDING TimeLimit=01:00:00 \
                     SubmitTime=2026-01-05T09:00:00 Partition=all NumNodes=2-2 NumCPUs=8\n";

fn opened() -> (ForecastState, Forecaster) {
    let live =
        Arc::new(LiveCluster::read(&[("slurm.conf", CONF.as_bytes()), ("q.txt", QUEUE.as_bytes())]).unwrap());
    (ForecastState::new(Some(Arc::clone(&live))), Forecaster::new(live).unwrap())
}

fn settle(state: &mut ForecastState, worker: &mut Forecaster) -> Arc<Answer> {
    while let Some(question) = state.request() {
        let reply = worker.step(question).map_err(|error| error.0);
        state.receive(reply);
    }
    assert!(!state.view().is_stale && state.view().progress.is_none());
    state.view().answer.unwrap()
}

#[test]
fn a_question_that_changes_in_flight_is_asked_again() {
    let (mut state, mut worker) = opened();
    settle(&mut state, &mut worker);
    state.apply(&ForecastIntent::Find("x".into()));
    let reply = worker.step(state.request().unwrap()).unwrap();
    state.apply(&ForecastIntent::Find("ann".into()));
    assert!(state.request().is_none());
    state.receive(Ok(reply));
    assert!(state.view().is_stale);
    insta::assert_snapshot!(settle(&mut state, &mut worker).headline, @"Your job 7 should start immediately.");
}

#[test]
fn scene_orders_affect_the_forecast_and_faults_get_a_note() {
    let (mut state, mut worker) = opened();
    let drain = |node| Command::Order(Order::Drain(NodeId(node)));
    let acts = [drain(0), Command::CrashNode(NodeId(1)), drain(2)]
        .map(|command| Intervention { at: SimTime::ZERO, command });
    state.follow_scene(&acts, false);
    state.select(Some(JobId(7)));
    assert_eq!(settle(&mut state, &mut worker).rows[0].beside[0].0.about, Start::Never);
    assert!(state.view().scene_note.contains("are not included"));
    assert_eq!(state.view().command, "switchyard now slurm.conf q.txt --job 7 --drain n1,n3");
}

#[test]
fn every_offered_policy_is_taken_in_place_of_the_last_and_a_wrong_change_is_refused() {
    let (mut state, _) = opened();
    for (_, text) in POLICIES {
        assert_eq!(state.apply(&ForecastIntent::Try(Change(ChangeKind::Policy, text.into()))), None);
    }
    assert!(state.apply(&ForecastIntent::Try(Change(ChangeKind::Drain, "n4".into()))).is_some());
    assert_eq!(state.view().changes, [Change(ChangeKind::Policy, "fcfs".into())]);
}

#[test]
fn the_example_of_a_host_list_has_the_clusters_names() {
    assert_eq!(["r1n008", "login"].map(host_list_example), [Some("e.g. r1n[008-011]".into()), None]);
}

#[test]
fn a_selected_job_is_listed_even_if_the_search_left_it_out() {
    let (mut state, mut worker) = opened();
    state.apply(&ForecastIntent::Find("x".into()));
    state.select(Some(JobId(7)));
    settle(&mut state, &mut worker);
    assert_eq!(state.view().row().map(|row| row.job), Some(JobId(7)));
}
