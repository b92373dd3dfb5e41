//! The replay check, while it runs and with each kind of verdict.

use egui_kittest::Harness;
use egui_kittest::kittest::Queryable;
use switchyard_actions::intent::{CheckIntent, FleetChoice};
use switchyard_engine::compare::Subject;
use switchyard_engine::import::Import;
use switchyard_inputs::input_file::InputFile;
use switchyard_model::SimTime;
use switchyard_panels::{Outbox, SetUp, Theme, replay_check_ui};
use switchyard_view::compare::Checker;
use switchyard_view::replay_check::{CheckState, CheckView};

use crate::layout::check::{SIZES, text_defects};

/// Two jobs a day for a year, with an outage every 60 days. Without a header, the cluster is a guess.
fn views(header: &str) -> Vec<CheckView> {
    let rows = (0..730).map(|index| {
        let (day, id, procs) = (index / 2, index + 1, [100, 2][index % 2]);
        let wait = index % 2 * 600 + if day % 60 == 30 { 80_000 } else { 0 };
        format!("{id} {} {wait} 600 {procs} -1 -1 {procs} 600 -1 1 1 1 -1 -1 -1 -1 -1\n", day * 86_400)
    });
    let text = format!("{header}; UnixStartTime: 1735689600\n{}", rows.collect::<String>());
    let mut import = Import::default();
    import.add(vec![InputFile::new("history.swf", text.as_bytes())]);
    import.read_at_once();
    let source = import.source(FleetChoice::Derived, 1).unwrap();
    let mut state = CheckState::new(&source, "easy-machine", import.size_question_for(&source));
    let (mut worker, mut views) = (Checker::new(Subject::of(&source)), Vec::new());
    for on in [true, false] {
        state.apply(CheckIntent::Calibrate(on), &|| SimTime::ZERO);
        let choice = state.request().cloned().unwrap();
        views.push(state.view());
        state.receive(worker.check(choice.as_ref(), &mut |_| {}).map_err(|error| error.to_string()));
        views.push(state.view());
    }
    views
}

#[test]
fn the_replay_check() {
    let (views, mut set_up) = ([views("; MaxProcs: 100\n"), views("")].concat(), SetUp::default());
    let draw = move |ui: &mut egui::Ui, view: &mut CheckView| {
        if set_up.follow(ui.ctx(), Theme::Dark, Default::default()) {
            replay_check_ui(ui.ctx(), view, &mut Outbox::default());
        }
    };
    let (mut page, mut defects) = (Harness::builder().build_ui_state(draw, views[0].clone()), Vec::new());
    // The last size is a phone on which nothing is scrolled out of sight. The second round has an outage selected.
    for _ in 0..2 {
        for size in SIZES.into_iter().chain([(320.0, 2_400.0)]) {
            page.set_size(size.into());
            for view in &views {
                *page.state_mut() = view.clone();
                page.run_steps(3);
                let found = text_defects(&page, egui::Rect::NOTHING);
                defects.extend(found.into_iter().map(|defect| format!("{defect} at {size:?}")));
            }
        }
        page.get_by_label("Inferred outages").click_accesskit();
    }
    defects.dedup();
    assert!(defects.is_empty(), "{}", defects.join("\n"));
}
