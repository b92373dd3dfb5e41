//! Tests that exports reproduce the run and match the command line's tables.
#![allow(clippy::unwrap_used)]

use switchyard_actions::testing::pass;
use switchyard_inputs::input_file::InputFile;
use switchyard_model::{FleetSpec, NodeId};
use switchyard_runs::run_source::JobSource;
use switchyard_sim::Command;
use switchyard_traces::{ReadOptions, read};

use super::*;

/// A trace that starts at 1000 s and has a malformed last row.
const TRACE: &str = "; MaxProcs: 4
1 1000 -1 50 4 -1 -1 4 60 -1 1 7 3 -1 -1 -1 -1 -1
2 1030 -1 900 4 -1 -1 4 -1 -1 0 7 3 -1 -1 -1 -1 -1
3 1040 -1 50 2 -1 -1 2 60 -1 1 8 3 -1 -1 -1 -1 -1
4 damaged
";

fn dropped(name: &str, fleet: Option<FleetSpec>) -> RunSource {
    let workload = WorkloadSource::Trace { file: name.into(), as_is: false };
    let scenario = Scenario { name: name.into(), fleet, workload, ..Scenario::yard(1) };
    RunSource::new(scenario, JobSource::File(InputFile::new(name, TRACE.as_bytes())))
}

fn text(export: &Export, file: File) -> String {
    String::from_utf8(export.bytes(file, None).unwrap()).unwrap()
}

#[test]
fn the_exported_files_give_the_same_digest() {
    let yards = [None, Some(1), Some(40)].map(|nodes| RunSource::yard(nodes, 3));
    let mut at_site = dropped("a.swf", Some(FleetSpec::yard()));
    let mut environment = at_site.scenario.environment.clone();
    environment.site =
        serde_json::from_str(r#"{"partitions": [{"name": "small", "nodes": [1, 2]}]}"#).unwrap();
    at_site.scenario.environment = environment;
    let instant = RunSource { instant: true, ..dropped("a.swf", None) };
    for source in yards.into_iter().chain([
        dropped("a.swf", None),
        dropped("a.swf", Some(FleetSpec::yard())),
        at_site,
        instant,
    ]) {
        let mut world = source.world().unwrap();
        pass(&mut world, 45);
        world.apply(Command::CrashNode(NodeId(0))).unwrap();
        pass(&mut world, 45);
        world.apply(Command::SetLimits("exact".into())).unwrap();
        // In an instant run, the consequences of a command come at the same moment.
        pass(&mut world, 0);
        let export = Export::of(&source.clone().prepared().unwrap(), &world);
        let scenario = Scenario::from_json(&text(&export, File::Scenario)).unwrap();
        let jobs = || {
            // On the page, a worker writes the jobs of a dropped file.
            let jobs = if source.needs_readers() {
                export.source.jobs_file().unwrap()
            } else {
                text(&export, File::Jobs)
            };
            read(&export.name(File::Jobs), jobs.as_bytes(), &ReadOptions::default()).unwrap().0
        };
        let (mut again, _) = World::from_scenario(&scenario, export.has_jobs_file().then(jobs)).unwrap();
        assert_eq!(again.environment(), world.environment());
        pass(&mut again, 90);
        assert_eq!(again.digest(), world.digest(), "{} on {} nodes", scenario.name, world.agents().len());
    }
}

#[test]
fn tables_have_the_clock_of_the_trace_and_names_stay_text() {
    let source = RunSource { from: Some(SimTime::from_secs(100)), ..dropped("-<b>'\u{1} $(x).swf", None) };
    let export = Export::of(&source.clone().prepared().unwrap(), &source.world().unwrap());
    let times = |row: &str| row.rsplit_once(',').unwrap().0.to_owned();
    let starts: Vec<_> = text(&export, File::Starts).lines().map(times).collect();
    assert_eq!(starts, ["job_id,submit,start,end", "1,1000,1000,1050", "2,1030,1050,"]);
    let metrics = text(&export, File::Metrics);
    // The jobs that started waited 0 and 20 s, and the third has been pending for 60 s.
    assert!(metrics.contains("\neasy-machine,,,2,1,0,0,26.666666666666668,20,60,60,"), "{metrics}");
    let stem = format!("b-x-swf-{}", &export.digest[..6]);
    assert_eq!(export.command(), format!("switchyard run {stem}.json --from 100 --until 100"));
    let svg = text(&export, File::ChartsSvg);
    assert!(svg.contains("&lt;b&gt;") && !svg.contains(['\u{1}']) && !svg.contains("NaN"));
}

/// The cells of the exported metrics, by column.
fn metrics_of(source: &RunSource, world: &World) -> impl Fn(&str) -> String + use<> {
    let table = text(&Export::of(&source.clone().prepared().unwrap(), world), File::Metrics);
    move |column| {
        let (header, row) = table.trim_end().split_once('\n').unwrap();
        assert_eq!(header.split(',').count(), row.split(',').count());
        header.split(',').zip(row.split(',')).find(|(name, _)| *name == column).unwrap().1.to_owned()
    }
}

#[test]
fn exported_utilization_includes_running_jobs_and_the_ledger_adds_up() {
    let source = RunSource::yard(None, 1);
    let mut world = source.world().unwrap();
    world.run_until(SimTime::from_secs(7_200), u64::MAX);
    let cell = metrics_of(&source, &world);
    let number = |column: &str| cell(column).parse::<f64>().unwrap();
    let charted = world.samples().iter().map(|sample| f64::from(sample.busy)).sum::<f64>()
        / (world.samples().len() as f64 * 256.0);
    assert!(number("running_h") > 100.0);
    for column in ["gpu_utilization", "cpu_utilization"] {
        assert!((number(column) - charted).abs() < 0.005, "{column} {}, charted {charted}", number(column));
    }
    let parts: f64 = world.ledger().parts().iter().map(|(key, _)| number(&format!("{key}_h"))).sum();
    assert_eq!([cell("ledger_resource"), cell("capacity_h")], ["gpus", "512"]);
    assert!((parts - 512.0).abs() < 1e-9);
}

#[test]
fn after_a_requeue_the_export_has_the_time_pending_and_the_policy_in_force() {
    let source = RunSource::yard(None, 1);
    let mut world = source.world().unwrap();
    pass(&mut world, 600);
    world.apply(Command::CrashNode(NodeId(0))).unwrap();
    world.apply(Command::SetPolicy("fcfs".into())).unwrap();
    pass(&mut world, 3_600);
    assert!(world.cluster_state().jobs().values().any(|job| job.attempt == 2));
    let cell = metrics_of(&source, &world);
    let pending = switchyard_engine::metric::live::mean_wait(&world).unwrap().as_secs_f64();
    assert!((cell("mean_wait_s").parse::<f64>().unwrap() - pending).abs() < 1e-5);
    assert_eq!([cell("policy"), cell("requeues")], ["fcfs".to_owned(), world.counts().requeued.to_string()]);
}
