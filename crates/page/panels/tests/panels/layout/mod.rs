//! On pages of every size, painted text is whole, legible and clear of other text.

mod check;
mod forms;
mod labs;
mod scenes;

use std::sync::Arc;

use check::assert_laid_out;
use switchyard_actions::baseline::{BaselineView, Difference, split_last_act};
use switchyard_actions::queue::QueueFilter;
use switchyard_actions::resolve::{Action, IntentContext};
use switchyard_actions::thing::Thing;
use switchyard_actions::timeline::Timeline;
use switchyard_controls::intent::{Cut, Intent, JobIntent, LaneOf, Tab};
use switchyard_controls::resolve::resolve;
use switchyard_model::{NodeId, RackId, ReplicaId};
use switchyard_runs::run_source::RunSource;
use switchyard_settings::cluster_plan::FIRST_SEED;
use switchyard_sim::sizes::FIRST_MOMENT;
use switchyard_sim::{Command, Sabotage, World};

use crate::harness::{Open, finished, pass, screen, until_entries};

fn first_screen() -> World {
    let mut world = RunSource::yard(None, FIRST_SEED).world().unwrap();
    world.run_until(FIRST_MOMENT, u64::MAX);
    world
}

fn press(world: &mut World, intent: &Intent) {
    let now = IntentContext { world, selection: &[] };
    let Some(Action::Apply(commands)) = resolve(intent, &now).unwrap() else { unreachable!("{intent:?}") };
    commands.into_iter().for_each(|command| world.apply(command).unwrap());
}

/// Lets time pass in both runs, and compares them.
fn compare_after(secs: u64, with: &mut World, without: &mut World) -> BaselineView {
    pass(with, secs);
    pass(without, secs);
    let action = split_last_act(with.interventions()).1;
    BaselineView::of(
        with.fleet(),
        with.names(),
        action,
        Arc::new(Difference::of(with, without, action[0].at)),
        false,
    )
}

#[test]
fn the_first_screen_and_the_end_of_a_run() {
    let worlds = [("first screen", first_screen()), ("end of a run", finished())];
    let screens =
        worlds.map(|(name, world)| (name.to_owned(), screen(&Timeline::new(world), None, Open::default())));
    assert_laid_out(screens.into());
}

#[test]
fn the_four_actions_beside_their_baselines() {
    let (first, mut screens) = (first_screen(), Vec::new());
    for (intent, presses) in [
        (Intent::KillNode, 1),
        (Intent::KillLeader, 1),
        (Intent::PartitionNetwork, 1),
        (Intent::PartitionNetwork, 2),
        (Intent::CutOff(Cut::Rack), 1),
        (Intent::CutOff(Cut::AllNodes), 1),
        (Intent::ToggleBackfill, 1),
    ] {
        let mut without = first.clone();
        for _ in 1..presses {
            press(&mut without, &intent);
            pass(&mut without, 30);
        }
        let mut with = without.clone();
        press(&mut with, &intent);
        for secs in [0, 10, 300, 900] {
            let baseline = compare_after(secs, &mut with, &mut without);
            let name =
                format!("{intent:?} x{presses}, {:.0} s", with.now().since(baseline.since).as_secs_f64());
            screens.push((name, screen(&Timeline::new(with.clone()), Some(&baseline), Open::default())));
        }
    }
    assert_laid_out(screens);
}

#[test]
fn your_job_from_the_queue_to_its_end() {
    let (mut world, mut screens) = (first_screen(), Vec::new());
    pass(&mut world, 600);
    for (intent, waits) in [(JobIntent::Add, &[2][..]), (JobIntent::SetLimit(5), &[60, 300])] {
        press(&mut world, &Intent::YourJob(intent.clone()));
        for secs in waits {
            pass(&mut world, *secs);
            screens.push((
                format!("{secs} s after {intent:?}"),
                screen(&Timeline::new(world.clone()), None, Open::default()),
            ));
        }
    }
    assert!(screens.iter().all(|(_, screen)| screen.view.scene.strip.is_some()));
    assert_laid_out(screens);
}

#[test]
fn every_view_of_details() {
    let (mut with, mut screens) = (first_screen(), Vec::new());
    let mut without = with.clone();
    press(&mut with, &Intent::KillNode);
    let baseline = compare_after(600, &mut with, &mut without);
    let message = Some(until_entries(&mut with));
    let pending = Thing::Job(with.plan().unwrap().waiting.first().unwrap().job);
    let view = |tab| Open { tab: Some(tab), ..Open::default() };
    let views =
        Tab::ROW.iter().chain(&[Tab::Queues, Tab::Invariants, Tab::Inference, Tab::Compare, Tab::Selected]);
    let mut opens: Vec<_> = views.map(|tab| (tab.name().to_owned(), view(*tab))).collect();
    opens.push(("Log with a message".to_owned(), Open { message, ..view(Tab::Raft) }));
    for lanes in [LaneOf::Node, LaneOf::Job].into_iter().filter(|lanes| *lanes != LaneOf::default()) {
        opens.push((format!("Gantt by {lanes:?}"), Open { lanes, ..view(Tab::Gantt) }));
    }
    for part in [QueueFilter::Pending, QueueFilter::ByAccount, QueueFilter::ByReason] {
        opens.push((format!("Queue {part:?}"), Open { part, ..view(Tab::Queue) }));
    }
    for thing in [Thing::Rack(RackId(0)), Thing::Node(NodeId(0)), Thing::Replica(ReplicaId(0)), pending] {
        opens.push((format!("{thing:?}"), Open { selected: Some(thing), ..view(Tab::Selected) }));
    }
    let time = Timeline::new(with);
    screens.extend(opens.into_iter().map(|(name, open)| (name, screen(&time, Some(&baseline), open))));

    without.apply(Command::BreakRule(Sabotage::DurableAcks)).unwrap();
    while without.violations().is_empty() {
        pass(&mut without, 10);
    }
    screens.push(("a violation".to_owned(), screen(&Timeline::new(without), None, view(Tab::Invariants))));
    assert_laid_out(screens);
}

#[test]
fn the_steps_of_the_built_in_labs() {
    assert_laid_out(labs::screens());
}
