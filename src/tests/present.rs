//! Present keeps the page's tools, and tells each change's own story.

use switchyard_actions::thing::Thing;
use switchyard_actions::wires::{Tap, Wire};
use switchyard_controls::intent::{Cut, Intent, JobIntent, PresentIntent, RaftIntent, Tab};
use switchyard_model::ReplicaId;
use switchyard_sim::Command;
use switchyard_sim::operations::{Daemon, Mode};
use switchyard_view::captions::Topic;
use switchyard_view::present::PresentView;

use super::TestApp;
use crate::features::present::Presenter;
use crate::views::captions::Captions;

fn presenting() -> TestApp {
    let mut app = TestApp::paused();
    app.act([Intent::ToggleProjector]);
    app
}

fn first_phase(app: &TestApp) -> Option<&'static str> {
    match app.app.world().resource::<Presenter>().view() {
        PresentView::Slides { phases, .. } => Some(phases[0]),
        PresentView::Choice { .. } => None,
    }
}

#[test]
fn an_action_in_a_pause_becomes_slides_beside_details() {
    let mut app = TestApp::paused();
    // Next arrives before the mode is on, so it must not start a demonstration later.
    app.act([Intent::OpenTab(Tab::Raft), Intent::Present(PresentIntent::Next), Intent::ToggleProjector]);
    app.frame();
    assert_eq!((app.page().details(), first_phase(&app)), (Some(Tab::Raft), None));

    app.act([Intent::KillLeader]);
    app.act([Intent::OpenTab(Tab::Events)]);
    assert_eq!((app.page().details(), first_phase(&app)), (Some(Tab::Events), Some("Leader fails")));

    app.act([Intent::ToggleProjector]);
    app.frame();
    assert_eq!(first_phase(&app), None);
}

#[test]
fn a_demonstration_acts_in_the_frame_that_starts_it() {
    let mut app = presenting();
    app.act([Intent::Present(PresentIntent::Next)]);
    assert_eq!(app.simulation().world().interventions().len(), 1);
    assert_eq!(first_phase(&app), Some("Leader fails"));
}

#[test]
fn a_demonstration_undoes_only_its_own_action() {
    let mut app = presenting();
    app.act([Intent::Kill(Thing::Replica(ReplicaId(0)))]);
    app.act([Intent::Present(PresentIntent::Next)]);
    assert_eq!(app.simulation().world().interventions().len(), 2);
    app.act([Intent::Present(PresentIntent::Back)]);
    assert_eq!(app.simulation().world().interventions().len(), 1);
}

#[test]
fn a_selection_has_the_caption_until_the_next_slide() {
    let mut app = presenting();
    let topic = |app: &TestApp| app.app.world().resource::<Captions>().shown().topic;
    app.act([Intent::Present(PresentIntent::Next)]);
    app.act([Intent::Select(Some(Thing::Replica(ReplicaId(0))))]);
    app.frame();
    assert_eq!((topic(&app), first_phase(&app)), (Topic::Selection, Some("Leader fails")));
    app.act([Intent::Present(PresentIntent::Next)]);
    app.frame();
    assert_eq!(topic(&app), Topic::LabStep);
}

#[test]
fn figure_8_leads_back_to_the_other_demonstrations() {
    let mut app = presenting();
    app.act([Intent::Raft(RaftIntent::Example("figure-8".to_owned()))]);
    app.settle();
    assert!(app.simulation().is_covered());
    app.act([Intent::Present(PresentIntent::Start(2))]);
    app.settle();
    app.frame();
    assert_eq!(first_phase(&app), Some("Node fails"));
}

/// A change has its own story or none, whichever fault is still unfolding.
#[test]
fn no_change_gets_the_story_of_another() {
    let faults = [
        (Intent::KillNode, "Node fails"),
        (Intent::KillLeader, "Leader fails"),
        (Intent::CutOff(Cut::Rack), "Partition"),
        (Intent::PartitionNetwork, "Partition"),
    ];
    let others = [
        Intent::SetPolicy("kube-scheduler".into()),
        Intent::ToggleBackfill,
        Intent::Do(Command::SetArrivalRate(130)),
        Intent::Do(Command::SetLimits("exact".into())),
        Intent::Do(Command::SetDaemon { daemon: Daemon::Reaper, mode: Mode::Enforce }),
        Intent::SetNodeTimeout { secs: 30 },
        Intent::YourJob(JobIntent::Add),
        Intent::Kill(Thing::Replica(ReplicaId(0))),
        Intent::Kill(Thing::Wire(Wire::Drop(Tap::Login))),
        Intent::CutOff(Cut::AllNodes),
        Intent::RepairAll,
    ];
    let mut app = presenting();
    let restart = |app: &mut TestApp| {
        app.act([Intent::Pause]);
        while !app.simulation().world().interventions().is_empty() {
            app.act([Intent::Undo]);
        }
    };
    for (fault, earlier) in &faults {
        restart(&mut app);
        app.act([fault.clone()]);
        assert_eq!(first_phase(&app), Some(*earlier), "{fault:?}");
        let changes = others.iter().map(|other| (other, None));
        for (change, own) in changes.chain(faults.iter().map(|(fault, own)| (fault, Some(*own)))) {
            for playback in [Intent::Pause, Intent::Play] {
                restart(&mut app);
                app.act([fault.clone()]);
                app.act([playback.clone()]);
                let before = app.simulation().world().interventions().len();
                app.act([change.clone()]);
                // After a refusal or a new timeout, the fault is still the last action.
                let is_new = app.simulation().world().interventions().len() > before;
                let (told, own) = (first_phase(&app), if is_new { own } else { Some(*earlier) });
                assert!(
                    told.is_none() || told == own,
                    "{change:?} after {fault:?} and {playback:?}: {told:?}"
                );
                app.run_until(|state| state["now_micros"].as_u64() >= Some(600_000_000));
            }
        }
    }
}
