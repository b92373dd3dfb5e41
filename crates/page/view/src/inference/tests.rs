//! Checks the view, the captions and the scene against a step in demand that is easy to work out by hand.
#![allow(clippy::unwrap_used)]

use switchyard_actions::accounts::INFERENCE;
use switchyard_actions::events::{EventFilter, EventsView};
use switchyard_actions::testing::{job, pass, scenario};
use switchyard_actions::thing::Thing;
use switchyard_model::{FleetSpec, JobId, NodeId, Resources};
use switchyard_queues::Queues;
use switchyard_runs::cluster_builder::PlanFiles;
use switchyard_runs::run_source::RunSource;
use switchyard_settings::cluster_plan::ClusterPlan;
use switchyard_sim::{Command, Endpoint, Scenario};
use switchyard_traces::demand::Demand;

use super::*;
use crate::announce::Seen;
use crate::captions::{Caption, story};
use crate::inspector::InspectorView;
use crate::ledger::LedgerView;
use crate::queues::QueuesView;
use crate::scene_builder::SceneBuilder;
use crate::scene_state::Phase;
use crate::scenes::StripChart;
use crate::situation::Context;
use crate::summary::RunSummary;

/// Demand steps from 1 to 3 nodes at 00:10, and back at 00:40.
const CHAT: &str = "chat:gpus=8,min=1,max=3,load=5min,delay=0,demand=0h:1/10min:3/40min:1/23h:1";
const FIRST_REPLICA: JobId = JobId(4);

/// Four nodes at $2.50, on which training takes the three that the service leaves. Evictions take 10 minutes.
fn shared(policy: &str, service: &str, secs: u64) -> (Scenario, World) {
    let queues = Queues { grace_secs: Some(600), ..Queues::default() };
    let scenario = Scenario {
        services: vec![service.parse().unwrap()],
        price: "2.50".parse().ok(),
        ..Scenario { policy: policy.into(), ..scenario() }.with_queues(queues)
    };
    let fleet = FleetSpec::uniform("test", 4, Resources { cpus: 8, gpus: 8, memory_mib: 0 });
    let jobs = (1..=3).map(|id| job(id, "research", 30, 200_000, 1)).collect();
    let mut world = World::new(&scenario, fleet.build().unwrap(), jobs).unwrap();
    pass(&mut world, secs);
    (scenario, world)
}

fn whole_day(scenario: &Scenario, world: &World) -> InferenceView {
    let mut outlook = Outlook::new(scenario, world, world.interventions());
    while outlook.advance(world) {}
    InferenceView::of(world, world, Some(&outlook)).unwrap()
}

fn caption(scenario: &Scenario, world: &World) -> Option<Caption> {
    story(world, Context::of(scenario, None))
}

fn node_of(world: &World, job: JobId) -> NodeId {
    world.cluster_state().job(job).unwrap().placement.nodes().next().unwrap()
}

#[test]
fn a_step_in_demand_is_short_for_the_grace_period_and_the_load_time() {
    // The shortfall is half over, so it is joined from the world and the replay.
    let (scenario, world) = shared("kai", CHAT, 1_000);
    let view = whole_day(&scenario, &world);
    let chart = view.chart(0).unwrap();
    assert!(chart.description().ends_with("Short by up to 2 from 00:10 to 00:25."));
    assert_eq!((&*view.results(0).unwrap()[1].1, view.missing), ("15 min", None));
    // Half a replica-hour of 25 is missing, plus the seconds before the first leader, and the share is rounded down.
    assert_eq!(view.results(0).unwrap()[0].1, "97.9%");
    let Supply { ready, training, .. } = chart.supply;
    assert_eq!(ready.last().unwrap().0 as u64, 86_400);
    assert!(ready.iter().zip(training).all(|(ready, training)| ready.1 + training.1 <= chart.capacity));
}

#[test]
fn every_column_of_the_table_adds_up() {
    let (scenario, mut world) = shared("kai", CHAT, 300);
    let rows = whole_day(&scenario, &world).rows;
    let (total, parts) = rows.split_last().unwrap();
    assert_eq!(
        [&total.label, &total.gpu_hours, &total.cost, &total.share],
        ["Total: 32 GPUs for 24 hours", "768", "$1,920", "100.0%"]
    );
    let digits = |text: &String| text.replace(['$', ',', '.', '%'], "").parse::<u64>().unwrap();
    let sum = |column: fn(&Row) -> &String| parts.iter().map(column).map(digits).sum::<u64>();
    assert_eq!([sum(|row| &row.gpu_hours), sum(|row| &row.cost), sum(|row| &row.share)], [768, 1_920, 1_000]);
    world.set_price(None);
    assert!(whole_day(&scenario, &world).rows.iter().all(|row| row.cost.is_empty()));
}

#[test]
fn a_day_that_is_not_computed_yet_says_so() {
    let (_, world) = shared("kai", CHAT, 300);
    let view = InferenceView::of(&world, &world, None).unwrap();
    assert!(view.missing.is_some());
    assert_eq!(view.rows[5].label, "Total: 32 GPUs for 5 min");
}

#[test]
fn the_caption_offers_to_scale_up_early_and_that_serves_all_demand() {
    let (scenario, world) = shared("kai", CHAT, 300);
    assert_eq!(caption(&scenario, &world), None);
    let late = CHAT.replace("10min:3", "20min:3");
    let (scenario, world) = shared("kai", &late, 1_500);
    let short = caption(&scenario, &world).unwrap();
    assert_eq!(short.title, "Inference can't keep up with demand.");
    // Two replicas of 8 GPUs, each a quarter of an hour earlier.
    assert_eq!(
        short.body,
        "Freeing GPUs and loading the model takes 15 min. Starting that early costs about 4 GPU-hours ($10.00) a day."
    );
    assert_eq!(short.offers[0].intent, Intent::EditService("chat:early=15min".into()));
    let notes: Vec<_> = short.focus.notes.iter().map(|note| &*note.text).collect();
    assert_eq!(notes, ["Serving requests", "Evicting training"]);
    let queues = QueuesView::of(&world, SceneBuilder::for_world(&world).accounts()).unwrap();
    let eviction = format!("{:?}", queues.explanations(None)[0]);
    assert!(eviction.contains("for model replica chat-") && !eviction.contains("ob 5"), "{eviction}");
    let number = headline_number(&Status::of_all(&world)).unwrap();
    assert_eq!((&*number.value, &*number.unit), ("1", "of 3 needed"));

    let (scenario, world) = shared("kai", &format!("{late},early=15min"), 1_500);
    assert_eq!(caption(&scenario, &world), None);
    assert_eq!(whole_day(&scenario, &world).chart(0).unwrap().worst, None);
}

#[test]
fn a_scheduler_that_never_evicts_gets_advice_instead() {
    let (scenario, world) = shared("easy-machine", CHAT, 900);
    let short = caption(&scenario, &world).unwrap();
    assert!(short.body.starts_with("This scheduler doesn't evict training"), "{}", short.body);
    assert_eq!(short.offers[0].intent, Intent::SetPolicy("kai".into()));
}

#[test]
fn the_scene_tells_serving_loading_and_evicting_apart() {
    let (_, mut world) = shared("kai", CHAT, 900);
    let count = |world: &World, is_replica: bool, phase: Phase| {
        let scene = SceneBuilder::for_world(world).scene(world, false);
        let runs = scene.racks.iter().flat_map(|rack| &rack.nodes).filter_map(|node| node.slots[0].run);
        runs.filter(|run| (run.color == INFERENCE, run.phase) == (is_replica, phase)).count()
    };
    assert_eq!([count(&world, true, Phase::Working), count(&world, false, Phase::Evicting)], [1, 2]);
    // A little more than half of the five minutes.
    pass(&mut world, 465);
    assert_eq!([count(&world, true, Phase::Loading(6)), count(&world, false, Phase::Working)], [2, 1]);
}

#[test]
fn a_killed_model_replica_shows_in_the_chart_and_loses_no_work() {
    let (scenario, mut world) = shared("kai", CHAT, 120);
    world.apply(Command::CrashNode(node_of(&world, FIRST_REPLICA))).unwrap();
    assert!(caption(&scenario, &world).unwrap().title.ends_with("and 1 model replica stopped."));
    pass(&mut world, 100);
    let killed = caption(&scenario, &world).unwrap();
    assert!(killed.title.ends_with("is down, so 8 GPUs are out of service."), "{}", killed.title);
    assert_eq!(killed.cost.unwrap().label, "Unavailable");
    let ready = whole_day(&scenario, &world).chart(0).unwrap().supply.ready;
    let ready_at = |secs| ready.iter().find(|point| point.0 > secs).unwrap().1 as u32;
    // The last of these is in the forecast, which knows about the kill too.
    assert_eq!([100.0, 200.0, 400.0].map(ready_at), [1, 0, 0]);
}

#[test]
fn a_model_replica_that_is_cut_off_is_said_to_keep_serving() {
    let (scenario, mut world) = shared("kai", CHAT, 120);
    world.apply(Command::Partition([Endpoint::Node(node_of(&world, FIRST_REPLICA))].into())).unwrap();
    pass(&mut world, 400);
    let body = caption(&scenario, &world).unwrap().body;
    assert!(body.ends_with("Model replicas keep serving."), "{body}");
}

#[test]
fn scaling_down_is_not_a_cancellation_or_the_end_of_the_run() {
    let (_, mut world) = shared("kai", CHAT, 2_390);
    let builder = SceneBuilder::for_world(&world);
    let inspect = |world: &World, job| InspectorView::of(world, builder.accounts(), Thing::Job(job)).unwrap();
    let serving = inspect(&world, FIRST_REPLICA);
    assert_eq!((&*serving.headline, serving.limit), ("Model replica chat-1 is serving requests.", None));
    let seen = Seen::of(&world);
    pass(&mut world, 20);
    assert_eq!(seen.news(&world, &[], false), []);
    assert_eq!(inspect(&world, JobId(6)).headline, "Model replica chat-3 was removed at 00:40.");
    let lines = EventsView::of(&world, EventFilter::All).lines;
    assert!(lines.iter().any(|line| line.words == "The autoscaler no longer needs model replica chat-3."));
    assert!(
        lines.iter().all(|line| !line.words.contains("ancel") && !line.words.contains("ob chat")),
        "{lines:?}"
    );
    assert_eq!(RunSummary::of(&world, &[]), None);
    let ledger = LedgerView::of(&world).parts;
    assert!(
        ledger.iter().any(|part| part.name == "Model replicas")
            && ledger.iter().all(|part| part.name != "Completed jobs")
    );
    assert!((ledger.iter().map(|part| part.share).sum::<f32>() - 1.0).abs() < 1e-5);
}

#[test]
fn an_edited_service_stays_in_the_plan_that_links_are_made_from() {
    let source = RunSource::planned(&ClusterPlan::inference(), &PlanFiles::default()).unwrap();
    let csv = |text: &str| Demand::read("demand.csv", text).unwrap();
    let early = source.with_service_edit("chat:early=45min").unwrap();
    let (dropped, news) = early.with_demand("demand.csv", &csv("time,requests\n0,100\n3600,400\n")).unwrap();
    assert!(news.contains("400 requests, which needs 20 replicas."), "{news}");
    for edited in [early, dropped] {
        assert_eq!(edited.scenario.services[0].early, SimDuration::from_secs(2_700));
        let again = RunSource::planned(&edited.plan().unwrap().plan, &PlanFiles::default()).unwrap();
        assert_eq!(again.scenario, edited.scenario);
    }
    assert!(source.with_service_edit("other:early=45min").is_err());
    assert!(
        RunSource::small_cluster()
            .with_demand("demand.csv", &csv("time,replicas\n0,1\n"))
            .unwrap_err()
            .contains("exactly one inference service")
    );
}
