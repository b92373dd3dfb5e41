//! The workload of a visit without a link, whose queue only changes much when the visitor does something.

use switchyard_controls::scenes::Scene;
use switchyard_link::{Files, Link};
use switchyard_model::{SimDuration, SimTime};
use switchyard_runs::run_source::RunSource;
use switchyard_sim::sizes::FIRST_MOMENT;
use switchyard_sim::{Command, World};

use super::TestApp;
use crate::navigation::link::switchyard_link;

fn opening() -> World {
    let mut world = RunSource::opening().world().unwrap();
    world.stop_checking();
    world
}

fn after(minutes: u64) -> SimTime {
    FIRST_MOMENT + SimDuration::from_secs(60 * minutes)
}

#[test]
fn left_alone_the_queue_is_level_and_the_cluster_is_busy() {
    let mut world = opening();
    world.run_until(after(90), u64::MAX);
    let samples = Vec::from_iter(world.samples().iter().filter(|sample| sample.at >= FIRST_MOMENT));
    let pending = || samples.iter().map(|sample| sample.pending);
    let (shortest, longest) = (pending().min().unwrap(), pending().max().unwrap());
    assert!(longest <= 3 * shortest, "{shortest} to {longest} jobs were pending");
    let busy = samples.iter().map(|sample| f64::from(sample.busy)).sum::<f64>() / samples.len() as f64;
    assert!(busy > 0.9 * f64::from(world.units()), "{busy} GPUs were busy");

    world.run_until(after(24 * 60), u64::MAX);
    assert!(!world.is_done() && world.samples().iter().all(|sample| sample.pending <= 50));
}

#[test]
fn turning_backfill_off_lengthens_the_queue_at_any_minute_of_the_first_hour() {
    let (mut world, mut baseline) = (opening(), opening());
    for minute in 0..=60 {
        world.run_until(after(minute), u64::MAX);
        let mut strict = world.clone();
        strict.apply(Command::SetBackfill(false)).unwrap();
        let [with, without] = [&mut baseline, &mut strict].map(|world| {
            world.run_until(after(minute + 10), u64::MAX);
            world.counts().pending
        });
        assert!(without >= with + 3, "after {minute} min: {without} jobs against {with}");
    }
}

#[test]
fn links_name_the_opening_workload_and_keep_their_own() {
    let scenario = |link: &str| Link::read(link).unwrap().origin.source(Files::default()).unwrap().scenario;
    let app = TestApp::paused();
    assert_eq!(app.simulation().source.scenario, RunSource::opening().scenario);
    assert!(switchyard_link().contains("&workload=level&"), "{}", switchyard_link());
    assert_eq!(scenario(&Scene::HOME.link()), RunSource::opening().scenario);
    assert_eq!(scenario("v=1&scene=cluster"), RunSource::small_cluster().scenario);
}
