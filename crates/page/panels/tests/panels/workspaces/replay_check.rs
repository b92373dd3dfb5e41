//! The replay check, while it runs and with each kind of verdict.

use switchyard_controls::intent::{CheckIntent, FleetChoice};
use switchyard_engine::compare::Subject;
use switchyard_inputs::input_file::InputFile;
use switchyard_model::SimTime;
use switchyard_panels::replay_check_ui;
use switchyard_runs::import::Import;
use switchyard_view::replay_check::{CheckState, CheckView};
use switchyard_worker::Checker;

use super::assert_complete;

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
fn each_kind_of_verdict_is_shown() {
    for view in [views("; MaxProcs: 100\n"), views("")].concat() {
        assert_complete(&|ctx, out| replay_check_ui(ctx, &view, None, out));
    }
}
