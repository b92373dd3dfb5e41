//! The New cluster form, with each kind of answer and with a problem.

use egui_kittest::Harness;
use switchyard_engine::import::Import;
use switchyard_engine::run_source::RunSource;
use switchyard_panels::{Outbox, SetUp, Theme, new_cluster_ui};
use switchyard_view::planner::{Planner, PlannerView, Preliminary, answer};

use crate::layout::check::{SIZES, text_defects};

fn views() -> Vec<PlannerView> {
    let mut planner = Planner::new(&RunSource::first(), 32, &Import::default());
    let mut views = vec![planner.view()];
    let fields = [
        ("workload", "training"),
        ("load", "76"),
        ("run_days", "2"),
        ("failure_rate", "33"),
        ("checkpoint", "90min"),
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
fn the_new_cluster_form() {
    let (views, mut set_up) = (views(), SetUp::default());
    let draw = move |ui: &mut egui::Ui, view: &mut PlannerView| {
        if set_up.follow(ui.ctx(), Theme::Dark, Default::default()) {
            new_cluster_ui(ui.ctx(), view, &mut Outbox::default());
        }
    };
    let (mut page, mut defects) = (Harness::builder().build_ui_state(draw, views[0].clone()), Vec::new());
    // The last size is a phone on which nothing is scrolled out of sight.
    for size in SIZES.into_iter().chain([(360.0, 2_400.0)]) {
        page.set_size(size.into());
        for view in &views {
            *page.state_mut() = view.clone();
            page.run_steps(3);
            defects.extend(
                text_defects(&page, egui::Rect::NOTHING)
                    .into_iter()
                    .map(|defect| format!("{defect} at {size:?}")),
            );
        }
    }
    assert!(defects.is_empty(), "{}", defects.join("\n"));
}
