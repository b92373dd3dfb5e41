//! The New cluster form, with each kind of answer and with a problem.

use switchyard_controls::intent::{ClusterBuilderIntent, Intent};
use switchyard_panels::cluster_builder_ui;
use switchyard_runs::import::Import;
use switchyard_runs::run_source::RunSource;
use switchyard_view::cluster_builder::{ClusterBuilder, ClusterBuilderView, Preliminary, answer};

use super::{assert_complete, frame};

fn views() -> Vec<ClusterBuilderView> {
    let mut builder = ClusterBuilder::new(&RunSource::small_cluster(), 32, &Import::default());
    let mut views = vec![builder.view()];
    let fields = [
        ("workload", "training"),
        ("load", "76"),
        ("run_days", "2"),
        ("failure_rate", "33"),
        ("checkpoint", "90min"),
        ("speedup", "gb200-nvl72:2"),
    ];
    fields.iter().for_each(|(key, text)| builder.set(key, text).unwrap());
    for question in ["nodes=+8", "hardware=gb200-nvl72", "checkpoint=best", "p95-wait=1h"] {
        builder.ask(question);
        let (source, question) = builder.work().unwrap();
        let answer = answer(&source, &question).unwrap();
        if question.to_string() == "nodes=+8" {
            builder.receive_preliminary(Box::new(Preliminary {
                answer: answer.clone(),
                runs: 1,
                total_runs: 10,
            }));
            views.push(builder.view());
        }
        builder.receive(Ok(answer));
        views.push(builder.view());
    }
    builder.set("restart", "soon").unwrap();
    views.push(builder.view());
    builder.set("policy", "kueue").unwrap();
    views.push(builder.view());
    builder.set("teams", "climate=128,genomics=64+32,vision=64").unwrap();
    views.push(builder.view());
    views
}

#[test]
fn each_kind_of_answer_is_shown() {
    for view in views() {
        assert_complete(&|ctx, out| cluster_builder_ui(ctx, &view, None, out));
    }
}

#[test]
fn all_edits_of_a_frame_come_before_its_start() {
    let mut builder = ClusterBuilder::new(&RunSource::small_cluster(), 32, &Import::default());
    builder.set("policy", "kueue").unwrap();
    builder.set("teams", "a=128,b=64").unwrap();
    let values = [
        ("TeamCell { team: 0, column: 1 }", "96"),
        ("TeamCell { team: 1, column: 2 }", "8"),
        ("BuilderStart", ""),
    ];
    let (_, intents) = frame(&|ctx, out| cluster_builder_ui(ctx, &builder.view(), None, out), &values);
    let teams = ClusterBuilderIntent::Set("teams".into(), "a=96,b=64+8".into());
    assert_eq!(intents[1..], [teams, ClusterBuilderIntent::Start].map(Intent::ClusterBuilder));
}
