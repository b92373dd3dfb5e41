//! The New cluster form, with each kind of answer and with a problem.

use switchyard_controls::intent::{Intent, PlannerIntent};
use switchyard_engine::import::Import;
use switchyard_engine::run_source::RunSource;
use switchyard_panels::new_cluster_ui;
use switchyard_view::planner::{Planner, PlannerView, Preliminary, answer};

use super::{assert_complete, frame};

fn views() -> Vec<PlannerView> {
    let mut planner = Planner::new(&RunSource::first(), 32, &Import::default());
    let mut views = vec![planner.view()];
    let fields = [
        ("workload", "training"),
        ("load", "76"),
        ("run_days", "2"),
        ("failure_rate", "33"),
        ("checkpoint", "90min"),
        ("speedup", "gb200-nvl72:2"),
    ];
    fields.iter().for_each(|(key, text)| planner.set(key, text).unwrap());
    for question in ["nodes=+8", "hardware=gb200-nvl72", "checkpoint=best", "p95-wait=1h"] {
        planner.ask(question);
        let (source, question) = planner.work().unwrap();
        let answer = answer(&source, &question).unwrap();
        if question.to_string() == "nodes=+8" {
            planner.receive_preliminary(Box::new(Preliminary {
                answer: answer.clone(),
                runs: 1,
                total_runs: 10,
            }));
            views.push(planner.view());
        }
        planner.receive(Ok(answer));
        views.push(planner.view());
    }
    planner.set("restart", "soon").unwrap();
    views.push(planner.view());
    planner.set("policy", "kueue").unwrap();
    views.push(planner.view());
    planner.set("teams", "climate=128,genomics=64+32,vision=64").unwrap();
    views.push(planner.view());
    views
}

#[test]
fn each_kind_of_answer_is_shown() {
    for view in views() {
        assert_complete(&|ctx, out| new_cluster_ui(ctx, &view, None, out));
    }
}

#[test]
fn all_edits_of_a_frame_come_before_its_start() {
    let mut planner = Planner::new(&RunSource::first(), 32, &Import::default());
    planner.set("policy", "kueue").unwrap();
    planner.set("teams", "a=128,b=64").unwrap();
    let values = [("Team 1: Quota", "96"), ("Team 2: May borrow", "8"), ("start", "")];
    let (_, intents) = frame(&|ctx, out| new_cluster_ui(ctx, &planner.view(), None, out), &values);
    let teams = PlannerIntent::Set("teams".into(), "a=96,b=64+8".into());
    assert_eq!(intents[1..], [teams, PlannerIntent::Start].map(Intent::Planner));
}
