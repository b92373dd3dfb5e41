//! The claims of What really breaks, which are checked against the terminal, and tests that use its controls.

use rand::RngExt;
use rand::seq::IndexedRandom;
use switchyard_actions::operations::chain::ServiceId;
use switchyard_actions::operations::{Check, Failure};
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::{Intent, Tab};
use switchyard_model::stream;
use switchyard_sim::Event::Found;
use switchyard_sim::operations::Finding::Waste;
use switchyard_terminal::answer;
use switchyard_view::scene_state::Health;

use super::Visit;
use super::claims::Claim;
use super::oracle::Oracle;
use super::reading::{count, is_about};
use crate::navigation::link::switchyard_link;

pub(super) const CLAIMS: &[Claim] = &[
    ("which failure stops jobs from starting?", |o, _| o.world.all_faults().active().is_empty()),
    ("the storage has stalled", |o, _| hangs(o, "ssh dbd df")),
    ("how far will that spread?", |o, _| !hangs(o, "sacct -j 1")),
    ("accounting be stuck", |o, _| hangs(o, "sacct -j 1")),
    ("jobs keep starting", |o, _| !has_old_key(o) && !o.world.storage_is_read_only()),
    ("the storage be back", |o, _| !hangs(o, "ssh dbd df")),
    ("a short stall delays records without losing them", |o, _| {
        let stored = o.world.accounting().records().iter();
        stored.zip(o.world.cluster_state().accounting()).all(|(stored, sent)| stored == sent)
    }),
    ("the controller be rejecting new jobs", |o, _| prints(o, "sbatch --wrap hostname", "error")),
    ("the controller accepts jobs again", |o, _| !prints(o, "sbatch --wrap hostname", "I/O error")),
    ("the nodes look healthy", |o, _| !prints(o, "sinfo -h -o %t", "*")),
    ("no job can start", |o, _| prints(o, "srun hostname", "srun:")),
    ("now the nodes look dead", |o, _| prints(o, "sinfo -h -o %t", "*")),
    ("they're only locked out", |o, _| has_old_key(o)),
    ("the controller gave up on the nodes and requeued their jobs", |o, _| {
        answer(o.world, "sinfo -h -o %t").text.lines().all(|state| state.starts_with("down"))
            && answer(o.world, "squeue -h -t R").text.trim().is_empty()
    }),
    ("the keys match again", |o, _| !has_old_key(o)),
    ("the metrics be gone", |o, _| prints(o, "curl n01/metrics", "refused")),
    ("the metrics be back", |o, _| !prints(o, "curl n01/metrics", "refused")),
    ("the reaper be off", |o, _| prints(o, "daemon | grep reaper", "off")),
    ("every gpu looks idle", |o, _| o.world.operations().acts_on_absent_evidence()),
    ("without data, the reaper leaves every job alone", |o, _| {
        !o.world.operations().acts_on_absent_evidence()
    }),
    ("the reaper threw away useful work", |o, _| verdicts(o, "cancel") > 0),
];

fn prints(oracle: &Oracle<'_>, line: &str, text: &str) -> bool {
    answer(oracle.world, line).text.contains(text)
}

fn hangs(oracle: &Oracle<'_>, line: &str) -> bool {
    answer(oracle.world, line).hangs
}

fn has_old_key(oracle: &Oracle<'_>) -> bool {
    oracle.world.all_faults().active().iter().any(|outage| outage.fault.kind.word() == "stale_keys")
}

/// The reaper's verdicts of this kind, including those of earlier outages.
fn verdicts(oracle: &Oracle<'_>, kind: &str) -> usize {
    let events = oracle.world.events().iter();
    events
        .filter(|record| matches!(record.event, Found(Waste { verdict, .. }) if verdict.word() == kind))
        .count()
}

pub(super) fn is_lead_true(oracle: &Oracle<'_>) -> bool {
    let Some(shown) = oracle.page.scene.lead.as_ref().map(|lead| &lead.number) else { return true };
    match shown.label {
        "Useful work lost" => is_about(&shown.value, oracle.world.ledger().canceled.as_hours_f64()),
        "Usable nodes" => !has_old_key(oracle) || shown.value == "0",
        "Jobs rejected" => count(&shown.value) <= oracle.world.login().refused() as usize,
        _ => true,
    }
}

#[test]
fn the_worst_failure_keeps_the_headline_and_the_lanes_show_the_others() {
    let mut visit = Visit::open("v=1&scene=operations");
    visit.press(Intent::Pause);
    visit.press(Intent::ToggleFailure(Failure::Key));
    visit.press(Intent::ToggleFailure(Failure::Metrics));
    visit.go_to(130.0);
    let shows_both = (0..200).any(|_| {
        visit.app.frame();
        let lanes = visit.scene().strip.unwrap().chart.description();
        lanes.contains("Test job: Can't start") && lanes.contains("GPU metrics: No data")
    });
    assert!(shows_both && visit.captions().shown().title.contains("no job can start"));
    assert!(visit.captions().shown().body.ends_with("Also broken: the metrics."));
    assert_eq!(visit.scene().lead.unwrap().number.label, "Usable nodes");
}

#[test]
fn failures_can_be_combined_repaired_and_undone() {
    let (mut visit, mut random) = (Visit::open("v=1&scene=operations"), stream(1, "operations"));
    for _ in 0..12 {
        match random.random_range(0..10) {
            0 => visit.press(Intent::Undo),
            1 => visit.press(Intent::RepairAll),
            _ => visit.press(visit.controls().choose(&mut random).unwrap()[0].clone()),
        }
        visit.catch_up();
        visit.go_to(visit.secs() + random.random_range(-20.0..120.0));
        assert!(visit.look_around(&mut random).is_empty(), "{}", visit.log.join("\n"));
    }
}

#[test]
fn the_switch_replays_the_outage_with_the_predicted_result() {
    let mut visit = Visit::open("v=1&scene=operations");
    visit.press(Intent::Pause);
    visit.press(Intent::ToggleFailure(Failure::Metrics));
    visit.go_to(2_100.0);
    assert!(visit.captions().shown().title.contains("every GPU looks idle"));
    visit.press(Intent::ReplayOutage);
    visit.catch_up();
    let predicts_harm = (0..2_000).any(|_| {
        visit.app.frame();
        visit.scene().strip.unwrap().chart.description().contains("With the rule off: Flags 2 jobs")
    });
    assert!(predicts_harm && visit.captions().shown().title.contains("leaves every job alone"));
    assert_eq!(visit.secs() as u64, 2_100);
    assert!(!switchyard_link().contains("act_on_absent_evidence:true"));
}

#[test]
fn the_released_tab_keeps_its_run_and_a_check_changes_nothing() {
    let mut visit = Visit::open("v=1&nodes=8&t=200");
    visit.press(Intent::Pause);
    let digest = visit.app.simulation().world().digest();
    visit.press(Intent::OpenTab(Tab::Automation));
    visit.press(Intent::ShowCheck(Check::TestJob));
    visit.wait(3);
    assert_eq!(visit.app.app.world().resource::<CurrentScene>().0.chain.services.len(), 6);
    assert_eq!(
        (visit.app.page().details(), visit.app.simulation().world().digest()),
        (Some(Tab::Terminal), digest)
    );
}

#[test]
fn all_four_failures_are_drawn_counted_and_dated_without_moving_a_button() {
    let mut visit = Visit::open("v=1&scene=operations");
    visit.press(Intent::Pause);
    let mut onsets = Vec::new();
    for failure in Failure::ALL {
        visit.press(Intent::ToggleFailure(failure));
        visit.go_to(visit.secs() + 200.0);
        (0..100).for_each(|_| visit.app.frame());
        let lanes = visit.scene().strip.unwrap().chart.description();
        onsets.push(lanes.split_once("sacct: Hangs, with no error, since ").unwrap().1[..8].to_owned());
        assert_eq!(visit.scene().controls.len(), 4);
    }
    assert!(onsets.iter().all(|onset| *onset == onsets[0]), "{onsets:?}");
    assert_eq!(visit.metrics().changes.rows.len(), 4);
    let scene = &visit.app.app.world().resource::<CurrentScene>().0;
    let shown = Vec::from_iter(scene.chain.services.iter().map(|service| service.id));
    assert_eq!(shown[..4], [ServiceId::Storage, ServiceId::Script, ServiceId::Collector, ServiceId::Reaper]);
    assert!(scene.racks.iter().flat_map(|rack| &rack.nodes).all(|node| node.health != Health::Fenced));
}
