//! Until an incident is answered, nothing on the page names its fault.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use switchyard_actions::operations::Failure;
use switchyard_actions::operations::chain::Chain;
use switchyard_actions::resolve::IntentContext;
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::{File, Intent, MenuPlace};
use switchyard_controls::resolve::resolve;
use switchyard_lessons::incident::Investigation;
use switchyard_lessons::testing::{incidents, library, reported};
use switchyard_link::{Link, Origin, Writer, report};
use switchyard_sim::Command;

use crate::captions::{headline, story};
use crate::daemons::{DaemonReport, trials};
use crate::embed::Controls;
use crate::export::Export;
use crate::inspector::InspectorView;
use crate::menu::MenuView;
use crate::scene_builder::SceneBuilder;
use crate::situation::Context;

#[test]
fn before_the_answer_no_view_link_or_file_names_the_fault() {
    let library = library();
    for incident in &incidents() {
        let (case, source, world) = reported(incident);
        let mut scene = SceneBuilder::new(world.jobs());
        let origin = Origin::of(&source, Default::default());
        let export = Export::of(&source, &world);
        assert_eq!(Investigation::new(Arc::clone(&case)).view(&world).chain, None);
        assert!(Failure::ALL.iter().all(|failure| Chain::of(&world, *failure) == Chain::default()));
        let mut shown = vec![
            format!("{:?}", Investigation::new(Arc::clone(&case)).view(&world)),
            format!("{:?}", Investigation::new(Arc::clone(&case)).details_view(&world, &library)),
            format!(
                "{:?}",
                (
                    (trials(&world), DaemonReport::of(&world, None)),
                    switchyard_cluster3d::services::services(&world),
                    scene.scene(&world, false)
                )
            ),
            format!(
                "{:?}",
                (
                    switchyard_actions::events::EventsView::of(
                        &world,
                        switchyard_actions::events::EventFilter::All
                    ),
                    export.rows(false),
                    export.command()
                )
            ),
            story(&world, Context::of(&source.scenario, None))
                .unwrap_or_else(|| {
                    headline(&world, Controls::Full, switchyard_actions::coloring::Coloring::Account, false)
                })
                .text(),
            source.scenario.to_json(),
            report(origin.as_ref(), &world),
            Writer::default().write(&Link { origin: origin.unwrap(), ..Link::default() }).unwrap(),
        ];
        shown.extend(
            ["inject", "repair", "repair rpc_flood", "daemon"]
                .map(|line| switchyard_terminal::answer(&world, line).text),
        );
        for thing in [
            Thing::Storage,
            Thing::Accounting,
            Thing::Signal,
            Thing::Node(case.target.node),
            Thing::Job(case.target.job),
        ] {
            shown.push(format!("{:?}", InspectorView::of(&world, scene.accounts(), thing)));
            shown.push(format!("{:?}", MenuView::of(&world, MenuPlace { on: Some(thing), at: (0.0, 0.0) })));
        }
        let shown = shown.concat();
        let kinds = switchyard_sim::operations::FaultKind::ALL
            .iter()
            .flat_map(|kind| [kind.word(), kind.entry().name]);
        let own = [
            &*incident.id,
            &incident.title,
            &incident.canary,
            "ReadOnly",
            "read-only",
            "Frozen",
            "Writable",
            "You killed",
            "Inject",
            "Repair",
        ];
        for words in kinds.chain(own) {
            assert!(!shown.contains(words), "{}: {words}", incident.id);
        }
        let mut healthy = case.healthy_world().unwrap();
        healthy.hide(&case.faults()[..1]);
        for thing in [Thing::Storage, Thing::Accounting] {
            let [own, usual] =
                [&world, &healthy].map(|world| InspectorView::of(world, scene.accounts(), thing));
            assert_eq!(own, usual, "{}", incident.id);
        }
        assert!(export.bytes(File::Scenario, None).is_err());
    }
}

#[test]
fn before_the_answer_one_may_look_and_submit_a_test_job() {
    let (_, _, world) = reported(&incidents()[0]);
    let now = IntentContext { world: &world, selection: &[] };
    for intent in [Intent::KillLeader, Intent::Do(Command::ThawDatabase), Intent::Restart(Thing::Accounting)]
    {
        assert_eq!(resolve(&intent, &now), Err(switchyard_actions::intent_error::IntentError::OnlyLooking));
    }
    let drain = switchyard_terminal::answer(&world, "scontrol update nodename=n01 state=drain reason=test");
    assert!(drain.intents.is_empty() && drain.text.contains("permission denied"));
    assert!(resolve(&switchyard_terminal::answer(&world, "sbatch --wrap hostname").intents[0], &now).is_ok());
}
