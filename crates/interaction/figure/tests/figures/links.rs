//! Open in 3D, and figures of shared runs.

use switchyard_actions::accounts::{Accounts, YOURS};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::thing_name;
use switchyard_figure::Figure;
use switchyard_link::{Files, Link, Opening};
use switchyard_model::{JobId, SimTime};

use crate::{BACKFILL, attributes, choose, click, figure, labels, minute, sentence};

/// Opens the figure's link as the app does, and compares the two runs.
fn assert_opens_the_same_run(figure: &mut Figure, at: SimTime) {
    let link = Link::read(&figure.link(at).unwrap()).unwrap();
    assert_eq!(link.paused, Some(true));
    let source = link.origin.source(Files::default()).unwrap();
    let mut opening = Opening::new(link, source, Files::default()).unwrap();
    while !opening.advance().unwrap() {}
    let (opened, own) = (opening.time.world(), figure.seek(at));
    assert_eq!((opened.now(), opened.digest()), (at, own.digest()));
    assert_eq!(opened.names(), own.names());
}

#[test]
fn your_job_keeps_its_name_and_has_a_color_of_its_own() {
    let plain = r#"figure="gantt" jobs="runs=1h team=a; runs=1h team=b; runs=1h team=c; runs=2h team=c""#;
    let mut named = figure(&plain.replace("2h", "2h yours").replace("=a", "=a name='Big job'"));
    assert_opens_the_same_run(&mut named, minute(5));
    let world = named.seek(minute(5));
    assert_eq!(
        [1, 2, 4].map(|id| thing_name(world, Thing::Job(JobId(id)))),
        ["Big job", "Job 2", "Your job"]
    );
    let accounts = Accounts::of(world.jobs()).with_yours(world.names().yours, world.jobs());
    let is_pink: Vec<_> = world.jobs().iter().map(|job| accounts.color_of(&job.spec) == YOURS).collect();
    assert_eq!(is_pink, [false, false, false, true]);
    assert_eq!(world.digest(), figure(plain).seek(minute(5)).digest());
}

#[test]
fn the_link_has_the_controls_and_the_actions() {
    let mut gantt = figure(&BACKFILL.replace("yours", "yours team='R&D +5% #1'"));
    choose(&mut gantt, "Off");
    assert_opens_the_same_run(&mut gantt, minute(70));
    assert!(gantt.link(minute(70)).unwrap().contains("&sel=job:4&tab=gantt"));

    let mut nodes = figure(&BACKFILL.replace("gantt", "nodes"));
    click(&mut nodes, minute(12), "Kill n2");
    assert_opens_the_same_run(&mut nodes, minute(20));
    assert!(nodes.link(minute(20)).unwrap().contains("&sel=node:1"));
}

#[test]
fn every_figure_of_the_essay_opens() {
    for attributes in crate::essay::figures() {
        let mut figure = Figure::new(&attributes).unwrap();
        let at = figure.pictured();
        assert_opens_the_same_run(&mut figure, at);
    }
}

#[test]
fn a_shared_run_goes_on_with_its_actions() {
    let state = r#"figure="nodes" state="v=1&nodes=4&t=100&i=50:crash_node:n0,200:crash_node:n1""#;
    let mut figure = Figure::shared(&attributes(state), None).unwrap();
    assert_eq!(figure.from(), SimTime::from_secs(100));
    click(&mut figure, minute(5), "Restart n2");
    assert_eq!(figure.seek(minute(6)).interventions().len(), 3);
    assert_opens_the_same_run(&mut figure, minute(6));
}

#[test]
fn a_lab_needs_its_file() {
    let lab = attributes(r#"figure="gantt" lab="backfill""#);
    assert_eq!(Figure::lab_name(&lab).as_deref(), Some("backfill"));
    Figure::shared(&lab, Some(include_str!("../../../../../traces/labs/backfill.json"))).unwrap();
}

#[test]
fn what_a_figure_cannot_show_is_refused() {
    for (rest, field) in [
        (r#"state="v=1&nodes=512""#, "state"),
        (r#"state="v=1&trace=1234abcd""#, "state"),
        (r#"state="v=1" jobs="runs=1h""#, "jobs"),
    ] {
        assert_eq!(
            Figure::shared(&attributes(&format!("figure=nodes {rest}")), None).unwrap_err().field,
            field
        );
    }
}

#[test]
fn a_fault_is_named_and_unusable_nodes_are_not_idle() {
    let open = |fault: &str| {
        Figure::shared(&attributes(&format!("figure=nodes state='v=1&nodes=4&t=10&i=20:{fault}'")), None)
            .unwrap()
    };
    let mut keys = open(r#"{"inject":{"fault":"stale_keys"}}"#);
    assert!(sentence(&mut keys, minute(5)).starts_with("Fault: stale authentication key."));
    assert_eq!(labels(&mut keys, minute(5)).iter().filter(|label| *label == "locked out").count(), 4);
    assert!(sentence(&mut open("freeze_database"), minute(5)).starts_with("Fault: frozen database."));
}
