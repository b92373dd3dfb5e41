//! The library on small cases that were worked out by hand. The command's tests compare the two.
#![allow(clippy::unwrap_used, clippy::print_stdout, missing_docs)]

mod job_table;

use switchyard::{
    ClusterView, CustomError, CustomScheduler, ErrorKind, Hooks, Simulation, Table, Value, json,
};

/// On two nodes, job 2 needs both and waits for job 1 until 100 s. Job 3 fits into the gap.
fn three_jobs() -> Simulation {
    let jobs = json!({
        "submit": [0, 10, 20], "runtime": [100, 50, 30], "limit": [100, 50, 30], "nodes": [1, 2, 1], "cpus": [4, 4, 4],
    });
    Simulation::new().set("trace", jobs).set("nodes", 2).set("cpus", 4)
}

fn column(table: &Table, name: &str) -> Value {
    table.column(name).unwrap().into()
}

/// Starts whatever fits, or fails.
struct Greedy {
    fails: bool,
}

impl CustomScheduler for Greedy {
    fn hooks(&self) -> Hooks {
        Hooks::SCHEDULE
    }

    fn schedule(&self, cluster: &mut ClusterView) -> Result<(), CustomError> {
        for job in cluster.pending() {
            if self.fails || cluster.fits(job.id) {
                cluster.start(job.id)?;
            }
        }
        Ok(())
    }
}

#[test]
fn the_example_in_the_manual() -> Result<(), switchyard::Error> {
    use switchyard::Simulation;

    let simulation = Simulation::new().set("generate", "yard:300:0");
    for policy in ["fcfs", "easy"] {
        let replay = simulation.clone().set("policy", policy).replay()?;
        println!("{policy}: {:?}", replay.metric("mean_to_last_start_s"));
    }
    let mut cluster = simulation.cluster()?;
    cluster.advance("10min")?;
    cluster.inject(switchyard::json!({"crash_node": "n04"}))?;

    assert_eq!(json!(cluster.state().simulated_s), json!(600.0));
    cluster.advance("1min")?;
    let states = column(&cluster.nodes(), "state");
    assert_eq!([&states[2], &states[3]], ["up", "down"]);
    Ok(())
}

#[test]
fn backfill_starts_the_short_job_in_the_gap() {
    let fcfs = three_jobs().set("policy", "fcfs").replay().unwrap();
    assert_eq!(column(&fcfs.jobs(), "start_s"), json!([0.0, 100.0, 150.0]));
    let easy = three_jobs().replay().unwrap();
    assert_eq!(column(&easy.jobs(), "wait_s"), json!([0.0, 90.0, 0.0]));
    assert_eq!(column(&easy.jobs(), "backfilled"), json!([false, false, true]));
    assert_eq!((easy.policy(), easy.metric("mean_to_last_start_s")), ("easy-machine", Some(30.0)));
}

#[test]
fn a_job_that_fits_nowhere_is_listed_with_its_reason() {
    let replay = three_jobs().set("nodes", 1).replay().unwrap();
    assert_eq!(column(&replay.jobs(), "job_id"), json!([1, 3]));
    assert_eq!(column(&replay.never_started(), "job_id"), json!([2]));
    assert!(replay.notes().iter().any(|note| note.contains("1 job never started")), "{:?}", replay.notes());
}

#[test]
fn a_table_of_jobs_can_be_passed_back() {
    let generated = Simulation::new().set("generate", "yard:40:3").set("fleet", "yard");
    let table = generated.jobs().unwrap().table;
    let again = Simulation::new().set("trace", table).set("fleet", "yard");
    let again = again.replay().unwrap().jobs();
    for (name, values) in generated.replay().unwrap().jobs().columns() {
        assert_eq!(again.column(name), Some(values));
    }
}

#[test]
fn files_in_memory_can_include_each_other() {
    let simulation = three_jobs()
        .set("nodes", Value::Null)
        .set("cpus", Value::Null)
        .set("slurm_conf", "site/slurm.conf")
        .file("site/slurm.conf", *b"Include nodes*.conf\nPartitionName=all Nodes=ALL Default=YES\n")
        .file("site/nodes-1.conf", *b"NodeName=a[1-4] CPUs=4\n");
    assert_eq!(column(&simulation.cluster().unwrap().nodes(), "name"), json!(["a1", "a2", "a3", "a4"]));
}

#[test]
fn a_parameter_joins_the_list_of_parameters_in_any_order() {
    let simulation =
        three_jobs().set("policy", "slurm").set("bf_window", 60).set("param", json!({"bf_interval": 5}));
    assert_eq!(simulation.replay().unwrap().policy(), "slurm+bf_interval=5+bf_window=60");
}

#[test]
fn a_comparison_runs_each_policy_with_and_without_the_scheduler() {
    let simulation = three_jobs().set("policy", "fcfs").scheduler("greedy", Greedy { fails: false });
    let comparison = simulation.compare().unwrap();
    assert_eq!(column(&comparison.runs, "policy"), json!(["fcfs", "fcfs+greedy"]));
    assert_eq!(column(&comparison.runs, "max_to_last_start_s"), json!([130.0, 90.0]));
}

#[test]
fn a_crashed_node_loses_its_job_and_a_copy_does_not() {
    let mut cluster = three_jobs().cluster().unwrap();
    cluster.advance(15).unwrap();
    assert_eq!(column(&cluster.jobs(), "state"), json!(["running", "pending"]));
    let mut baseline = cluster.clone();
    cluster.inject(json!({"crash_node": "n1"})).unwrap();
    cluster.advance("1min").unwrap();
    assert_eq!(column(&cluster.nodes(), "state"), json!(["down", "up"]));
    assert_eq!(cluster.state().requeued, 1);
    assert_eq!(cluster.inject(json!({"crash_node": "n1"})).unwrap_err().kind(), ErrorKind::Setting);
    baseline.finish().unwrap();
    assert_eq!(column(&baseline.jobs(), "start_s"), json!([0.0, 100.0, 20.0]));
}

#[test]
fn a_live_cluster_reports_a_failed_scheduler_once_and_goes_on() {
    let mut cluster = three_jobs().scheduler("reckless", Greedy { fails: true }).cluster().unwrap();
    assert_eq!(cluster.finish().unwrap_err().kind(), ErrorKind::Scheduler);
    assert_eq!(cluster.state().finished, 0);
    cluster.finish().unwrap();
    assert_eq!(cluster.state().finished, 3);
}

#[test]
fn the_stop_check_ends_every_kind_of_run() {
    let stopped = three_jobs().stop_if(|| true);
    let errors = [
        stopped.replay().err(),
        stopped.clone().set("policy", "kube-scheduler").replay().err(),
        stopped.clone().set("policies", "fcfs,easy").compare().err(),
        stopped.cluster().unwrap().finish().err(),
    ];
    assert_eq!(errors.map(|error| error.unwrap().kind()), [ErrorKind::Interrupted; 4]);
}

#[test]
fn errors_name_their_cause() {
    for (simulation, kind, named) in [
        (Simulation::new(), ErrorKind::Setting, "exactly one of trace, generate and mix"),
        (three_jobs().set("nodez", 2), ErrorKind::Setting, "no setting \"nodez\""),
        (three_jobs().set("seeds", 2), ErrorKind::Setting, "no setting \"seeds\""),
        (three_jobs().set("nodes", "many"), ErrorKind::Setting, "\"many\" for nodes"),
        (three_jobs().set("trace", "none.csv"), ErrorKind::Io(std::io::ErrorKind::NotFound), "none.csv"),
        (three_jobs().set("trace", json!({"a": [1], "b": [1, 2]})), ErrorKind::Input, "column \"b\""),
        (three_jobs().set("script", "fn priority(job) {\n job.size }"), ErrorKind::Scheduler, "line 2"),
    ] {
        let error = simulation.replay().unwrap_err();
        assert!(error.kind() == kind && error.to_string().contains(named), "{error:?}");
    }
}

/// Three jobs arrive together on one CPU. By their predictions, they run in the order b, c, a.
fn predicted() -> Simulation {
    let jobs = json!({
        "job_id": ["a", "b", "c"], "submit": [0, 0, 0], "runtime": [10, 20, 40], "duration": [10, 20, 40], "cpus": [1, 1, 1],
        "predicted_runtime": [30, 1.5, 20], "my tag": ["x", null, "y"],
    });
    Simulation::new().set("trace", jobs).set("procs", 1).set("policy", "fcfs")
}

const BY_PREDICTION: &str = "fn priority(job) { -job.predicted_runtime }";

#[test]
fn a_scheduler_reads_extra_columns_in_every_kind_of_run() {
    let scripted = predicted().set("script", BY_PREDICTION);
    assert_eq!(column(&scripted.replay().unwrap().jobs(), "start_s"), json!([60.0, 0.0, 20.0]));
    assert_eq!(column(&scripted.compare().unwrap().runs, "max_to_last_start_s"), json!([30.0, 60.0]));
    assert!(
        scripted.replay().unwrap().scene().unwrap_err().to_string().contains("column \"predicted_runtime\"")
    );
    let sliced = scripted.clone().set("slice", "0..2").replay().unwrap();
    assert_eq!(column(&sliced.jobs(), "start_s"), json!([20.0, 0.0]));

    let asked = predicted().file("p.rhai", BY_PREDICTION.as_bytes()).what_if("script=p.rhai").unwrap();
    assert_eq!(asked.summary.column("changed").unwrap()[0].as_f64().map(f64::round), Some(27.0));

    let mut cluster = scripted.cluster().unwrap();
    cluster.finish().unwrap();
    assert_eq!(column(&cluster.jobs(), "start_s"), json!([60.0, 0.0, 20.0]));

    let untagged_first = r#"fn schedule(cluster) {
        let next = cluster.pending.find(|job| job["my tag"] == () && "my tag" in job.columns) ?? cluster.pending[0];
        if cluster.fits(next) { cluster.start(next) }
    }"#;
    let replay = predicted().set("script", untagged_first).replay().unwrap();
    assert_eq!(column(&replay.jobs(), "start_s"), json!([20.0, 0.0, 30.0]));
}

#[test]
fn a_scheduler_never_reads_the_real_runtime() {
    for (expression, named) in [
        ("job.runtime", "is hidden"),
        ("job[\"duration\"]", "is hidden"),
        ("job.columns.duration", "is hidden"),
        ("throw `${job.columns}`", r#"#{"my tag": "x", "predicted_runtime": 30.0}"#),
        ("job.predicted", "its extra columns are my tag, predicted_runtime"),
    ] {
        let error =
            predicted().set("script", format!("fn priority(job) {{ {expression} }}")).replay().unwrap_err();
        assert!(error.to_string().contains(named), "{error}");
    }
}

#[test]
fn results_have_the_ids_rows_and_dates_of_the_input() {
    let text = "job_id,submit,runtime_s,cpus\n\
                b,2026-03-02T00:00:30+01:00,5,1\n,,,\nc,2026-03-02T00:00:00+01:00,,1\n007,2026-03-02T00:00:00+01:00,60.5,1\n";
    let simulation = Simulation::new().file("t.csv", text.as_bytes()).set("trace", "t.csv").set("procs", 1);
    let mut cluster = simulation.cluster().unwrap();
    cluster.finish().unwrap();
    for table in [simulation.replay().unwrap().jobs(), simulation.jobs().unwrap().table, cluster.jobs()] {
        assert_eq!(column(&table, "input_id"), json!(["007", "b"]));
        assert_eq!(column(&table, "input_row"), json!([3, 0]));
        assert_eq!(column(&table, "submitted_at")[0], "2026-03-02T00:00:00+01:00");
    }
    assert_eq!(column(&cluster.jobs(), "started_at")[1], "2026-03-02T00:01:00.500000+01:00");
}

#[test]
fn a_cluster_says_when_it_continues_without_its_scheduler() {
    let (sender, warnings) = std::sync::mpsc::channel();
    let simulation = three_jobs().on_warning(move |kind, text| sender.send((kind, text.to_owned())).unwrap());
    let mut cluster = simulation.scheduler("broken", Greedy { fails: true }).cluster().unwrap();
    assert_eq!(cluster.finish().unwrap_err().kind(), ErrorKind::Scheduler);
    cluster.advance(1).unwrap();
    cluster.finish().unwrap();
    let note = cluster.notes().last().unwrap().clone();
    assert_eq!(Vec::from_iter(warnings.try_iter()), [(switchyard::WarningKind::SchedulerFailed, note)]);
}
