//! The list of changes, the comparison that each kind of change gets, and the strip.

use switchyard_actions::baseline::Reference;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_model::RackId;
use switchyard_sim::Command;

use super::Visit;
use super::claims::{Claim, is_lease, job};
use super::reading::is_at;

pub(super) const CLAIMS: &[Claim] = &[
    ("a new leader starts the * wait again", is_lease),
    ("job * stays stuck until *", |o, w| o.stuck().iter().any(|stuck| stuck.spec.id == job(o, w[0]).spec.id)),
];

/// Takes an action, and waits for its comparison.
fn take(visit: &mut Visit, intent: Intent) {
    visit.press(intent);
    visit.go_to(visit.secs() + 10.0);
    visit.wait(6);
}

#[test]
fn each_change_is_compared_listed_and_taken_back() {
    let mut visit = Visit::open("v=1&scene=cluster");
    visit.press(Intent::Pause);
    for (intent, name) in [
        (Intent::KillNode, "with n13 up"),
        (Intent::ToggleBackfill, "without the changes"),
        (Intent::CompareWithout(Reference::LastChange), "with backfill"),
        (Intent::Do(Command::SetArrivalRate(192)), "without the changes"),
        (Intent::CompareWithout(Reference::LastChange), "at 104% load"),
        (Intent::Kill(Thing::Rack(RackId(0))), "without the changes"),
        (Intent::KillLeader, "without the changes"),
    ] {
        take(&mut visit, intent);
        assert_eq!(visit.metrics().other, name);
        let last = visit.app.simulation().world().interventions().last().unwrap().at;
        assert_eq!(visit.app.state()["baseline"]["since_micros"], last.as_micros());
    }
    let rows = visit.metrics().changes.rows;
    let listed = rows.iter().map(|row| format!("{}: {}", row.label, row.cost.as_ref().unwrap().text));
    assert_eq!(
        Vec::from_iter(listed),
        [
            "Leader D killed: Scheduling paused 1.9 s, no jobs lost",
            "Rack R1 killed: 6.2 GPU-hours lost so far",
            "Load at 200%: No extra wait so far",
            "Backfill off: No extra wait so far",
            "Node n13 killed: 5.8 GPU-hours lost so far"
        ]
    );
    for row in rows.into_iter().rev() {
        take(&mut visit, row.remedy.unwrap().1);
        assert!(visit.metrics().changes.rows.iter().all(|left| left.label != row.label || left.is_repaired));
    }
    // Lost work stays listed after its repair.
    let left = Vec::from_iter(visit.metrics().changes.rows.into_iter().map(|row| row.label));
    assert_eq!(left, ["Rack R1 killed", "Node n13 killed"]);
}

#[test]
fn a_closed_strip_stays_closed_until_its_change_reopens_it() {
    let mut visit = Visit::open("v=1&scene=cluster");
    for (intent, is_open) in [
        (Intent::ToggleBackfill, true),
        (Intent::ShowStrip(false), false),
        (Intent::ToggleBackfill, false),
        (Intent::ToggleBackfill, false),
        (Intent::KillNode, false),
        (Intent::ShowStrip(true), true),
        (Intent::ToggleDock, false),
        (Intent::ShowStrip(true), true),
    ] {
        visit.press(intent.clone());
        visit.wait(1);
        assert_eq!(visit.captions().shown().focus.has_strip(), is_open, "{intent:?}");
    }
}

#[test]
fn after_an_election_a_stuck_job_is_requeued_when_the_caption_says() {
    let mut visit = Visit::open("v=1&scene=cluster");
    visit.press(Intent::Pause);
    visit.press(Intent::KillNode);
    visit.go_to(810.0);
    take(&mut visit, Intent::KillLeader);
    let body = visit.captions().shown().body.clone();
    visit.go_to(1_200.0);
    let requeued = visit.app.simulation().world().interruptions().next().unwrap().ended.unwrap();
    assert!(is_at(&body, requeued), "{body} It was requeued at {requeued}.");
}

#[test]
fn repairing_is_gold_after_a_fault_unless_another_control_is() {
    let mut visit = Visit::open("v=1&scene=cluster");
    for (intent, is_gold) in [(Intent::KillNode, true), (Intent::ToggleBackfill, false)] {
        visit.press(intent);
        visit.wait(2);
        assert_eq!(visit.metrics().changes.is_main, is_gold);
    }
}
