//! The form: what its fields and the visitor's files make of it.
#![allow(clippy::unwrap_used)]

use switchyard_inputs::input_file::InputFile;
use switchyard_model::SimTime;
use switchyard_sim::sizes::FIRST_MOMENT;
use switchyard_sim::{Command, Scenario, World};

use super::*;

const CONF: &str = "ClusterName=c\nNodeName=gpu[01-06] CPUs=32 Gres=gpu:4\nPartitionName=batch Nodes=gpu[01-06] MaxTime=1-00:00:00\n";

fn form(files: &[(&str, &str)], fields: &[(&str, &str)]) -> ClusterBuilder {
    let mut import = Import::default();
    import.add(files.iter().map(|(name, text)| InputFile::new(name, text.as_bytes())).collect());
    import.read_at_once();
    let mut builder = ClusterBuilder::new(&RunSource::small_cluster(), 32, &import);
    fields.iter().for_each(|(key, text)| builder.set(key, text).unwrap());
    builder
}

fn problems(builder: &ClusterBuilder) -> Vec<String> {
    let view = builder.view();
    let rows = view.groups.iter().flatten().chain(&view.more);
    let problems: Vec<_> =
        rows.filter_map(|row| Some(format!("{}: {}", row.label, row.problem.as_ref()?))).collect();
    assert_eq!((view.can_start, builder.source().is_ok()), (problems.is_empty(), problems.is_empty()));
    problems
}

fn at(source: &RunSource, moment: SimTime) -> World {
    let mut world = source.world().unwrap();
    world.run_until(moment, u64::MAX);
    world
}

#[test]
fn adding_a_service_makes_room_for_it() {
    let mut builder = ClusterBuilder::for_new_cluster(&RunSource::small_cluster(), 32, &Import::default());
    builder.set("inference", "on").unwrap();
    let settings = [&table::SERVICE, &table::POLICY, &table::LOAD].map(|setting| builder.plan.get(setting));
    assert_eq!(settings, ["chat:gpus=8,min=4,max=16,load=10min,demand=day", "kai", "62"]);
    assert_eq!(builder.work().unwrap().1.to_string(), "split=fixed");

    let labels = ["On demand", "20 min early"].map(str::to_owned);
    builder.receive(Ok(Answer { labels, change: Some("early=20min".to_owned()), ..Answer::default() }));
    builder.adopt();
    assert_eq!(
        builder.plan.get(&table::SERVICE),
        "chat:gpus=8,min=4,max=16,load=10min,early=20min,demand=day"
    );
    builder.set("service", "").unwrap();
    assert!(builder.source().is_err() && builder.plan.spec.services.is_some());

    builder.set("inference", "off").unwrap();
    assert_eq!((builder.plan.get(&table::LOAD).as_str(), &builder.plan.spec.policy), ("90", &None));
    assert_eq!(builder.work().unwrap().1.to_string(), FIRST_QUESTION);
    for (key, text) in [("policy", "kueue"), ("teams", "a=192,b=64"), ("inference", "on")] {
        builder.set(key, text).unwrap();
    }
    let settings = [&table::POLICY, &table::TEAM, &table::RECLAIM].map(|setting| builder.plan.get(setting));
    assert_eq!(settings, ["kueue", "a=96,b=32,chat=128", "on"]);
    assert!(builder.source().is_ok());
}

#[test]
fn the_first_screen_is_busy_on_dgx_h100_and_answers_the_backfill_switch() {
    let mut with = at(&RunSource::small_cluster(), FIRST_MOMENT);
    assert_eq!(&*with.fabric().unwrap().hardware().name, "dgx-h100");
    assert!(with.busy_units() * 10 >= with.units() * 9 && with.counts().pending >= 3, "{:?}", with.counts());
    let mut without = with.clone();
    without.apply(Command::SetBackfill(false)).unwrap();
    for world in [&mut with, &mut without] {
        world.run_until(SimTime::from_secs(1_800), u64::MAX);
    }
    assert!(
        without.counts().pending >= with.counts().pending + 5,
        "{:?} {:?}",
        with.counts(),
        without.counts()
    );
}

#[test]
fn each_impossible_setting_is_explained_next_to_its_field() {
    let training = ("workload", "training");
    for (fields, expected) in [
        (&[("nodes", "lots")][..], "Nodes: Enter a whole number of at least 1."),
        (&[("nodes", "6400")], "Nodes: Enter a whole number from 1 to 2,048."),
        (
            &[("policy", "slurm"), ("preempt", "qos")],
            "Other settings: Preemption needs partitions or QOS; add a slurm.conf, or a trace whose jobs have a QOS.",
        ),
        (&[("other", "order")], "Other settings: Enter KEY=VALUE, such as order=shortest."),
        (&[("policy", "kai"), ("backfill", "off")], "Other settings: KAI has no backfill to turn on or off."),
        (&[("spares", "32")], "Hot spares: This must be less than the number of nodes, which is 32."),
        (
            &[training, ("spares", "9")],
            "Hot spares: The training run needs 24 nodes, but the spares leave only 23.",
        ),
        (&[training, ("run_nodes", "33")], "Run size: The training run can use at most 32 nodes."),
        (
            &[training, ("load", "50")],
            "GPU load: The training run alone puts the load at 75%; raise the load or shrink the run.",
        ),
        (
            &[("checkpoint", "10 s")],
            "Exact interval: The shortest interval is 1 min; enter off for no checkpoints.",
        ),
    ] {
        assert_eq!(problems(&form(&[], fields)), [expected]);
    }
    assert_eq!(problems(&form(&[], &[training, ("run_days", "?"), ("workload", "small")])), [""; 0]);
    let too_long = problems(&form(&[("slurm.conf", CONF)], &[training]));
    assert_eq!(too_long, ["Run length: The training run must fit within the partition's time limit of 1 d."]);
    assert!(
        problems(&form(&[("slurm.conf", CONF)], &[("hardware", "dgx-h100")]))[0].starts_with("Hardware: ")
    );
}

#[test]
fn a_slurm_conf_alone_runs_generated_jobs() {
    let mut builder = form(&[("slurm.conf", CONF)], &[]);
    let world = at(&builder.source().unwrap(), FIRST_MOMENT);
    assert_eq!(
        (&*world.fleet().nodes()[0].name, world.units(), &*world.policy().name),
        ("gpu01", 24, "slurm-conf")
    );
    assert!(world.busy_units() > 12);
    builder.set("cluster", "generated").unwrap();
    assert_eq!(builder.source().unwrap().scenario, RunSource::small_cluster().scenario);
}

#[test]
fn a_hardware_file_and_a_trace_fill_in_their_parts() {
    let files = [
        ("ours.json", r#"{"base": "pcie", "title": "Ours"}"#),
        ("jobs.csv", "submit,runtime,nodes,gpus\n0,60,2,8\n"),
    ];
    let world = at(&form(&files, &[("nodes", "3")]).source().unwrap(), SimTime::from_secs(30));
    assert_eq!(&*world.fabric().unwrap().hardware().title, "Ours");
    assert_eq!((world.jobs().len(), world.busy_units(), world.units()), (1, 16, 24));
}

#[test]
fn a_planned_scenario_survives_its_file() {
    let fields = [
        ("nodes", "5"),
        ("policy", "seed-lab"),
        ("weight_age", "7"),
        ("failure_rate", "900"),
        ("checkpoint", "5min"),
    ];
    let source = form(&[], &fields).source().unwrap();
    let scenario = Scenario::from_json(&source.scenario.to_json()).unwrap();
    let (mut again, _) = World::from_scenario(&scenario, source.trace().unwrap()).unwrap();
    again.run_until(FIRST_MOMENT, u64::MAX);
    assert_eq!(again.digest(), at(&source, FIRST_MOMENT).digest());
    assert_eq!(again.policy().order.multifactor().unwrap().weights.age, 7);
}

#[test]
fn adopting_a_failure_rate_asks_what_the_failures_cost() {
    let mut builder = form(&[], &[]);
    builder.ask("failure-rate=6.5");
    let labels = ["No failures", "Failure rate 6.5"].map(str::to_owned);
    builder.receive(Ok(Answer { labels, change: Some("failure-rate=6.5".to_owned()), ..Answer::default() }));
    builder.adopt();
    assert!(builder.plan.reliability().has_failures());
    assert_eq!(builder.question, "failure-rate=0");
}

#[test]
fn adopting_more_nodes_keeps_the_demand() {
    let mut builder = form(&[], &[("load", "100")]);
    let labels = ["32 nodes", "40 nodes"].map(str::to_owned);
    builder.receive(Ok(Answer { labels, change: Some("nodes=+8".to_owned()), ..Answer::default() }));
    assert_eq!(builder.view().adopt.as_deref(), Some("Use 40 nodes"));
    builder.adopt();
    assert_eq!(
        (builder.plan.spec.nodes, builder.plan.mix().load, builder.is_working()),
        (Some(40), 80, true)
    );
}

fn team_table(builder: &ClusterBuilder) -> TeamTable {
    let mut rows = builder.view().groups.into_iter().flatten();
    rows.find_map(|row| if let Input::Teams(table) = row.input { Some(table) } else { None }).unwrap()
}

#[test]
fn teams_are_added_edited_and_given_the_jobs_of_the_mix() {
    let mut builder = form(&[], &[("policy", "kueue")]);
    for _ in 0..2 {
        builder.set("teams", &team_table(&builder).add.unwrap().1).unwrap();
    }
    assert_eq!(builder.plan.get(&table::TEAM), "climate=85,genomics=85,language=85");

    builder.set("teams", &team_table(&builder).edit(1, 1, "")).unwrap();
    assert!(problems(&builder)[0].starts_with("Teams: Team 2 needs a name, and its quota"));
    assert_eq!(team_table(&builder).rows[1], ["genomics", "", ""]);
    builder.set("teams", &team_table(&builder).edit(1, 1, "64")).unwrap();
    builder.set("teams", &team_table(&builder).edit(1, 2, "8")).unwrap();
    builder.set("teams", &team_table(&builder).without(2)).unwrap();
    builder.set("reclaim", "on").unwrap();
    assert_eq!(team_table(&builder).summary, "149 of 256 GPUs assigned");
    assert!(builder.command().unwrap().contains(" --team climate=85 --team genomics=64+8 --reclaim on "));

    let source = builder.source().unwrap();
    let (world, plain) = (at(&source, SimTime::from_secs(120)), RunSource::small_cluster().world().unwrap());
    assert!(world.counts().running > 0 && world.violations().is_empty());
    let of_climate = world.jobs().iter().filter(|job| &*job.spec.account == "climate");
    assert_eq!(of_climate.count() * 2, world.jobs().len());
    assert!(world.jobs().iter().map(|job| job.spec.shape).eq(plain.jobs().iter().map(|job| job.spec.shape)));
    assert_eq!(
        Scenario::from_json(&source.scenario.to_json()).unwrap().queues.as_ref(),
        Some(world.queues())
    );
}

#[test]
fn a_trace_s_accounts_become_teams_and_each_needs_a_queue() {
    let trace = "job_id,submit,runtime,limit,gpus,account\n1,0,60,120,8,red\n2,5,60,120,8,blue\n";
    let mut builder = form(&[("jobs.csv", trace)], &[("policy", "kai")]);
    builder.set("teams", &team_table(&builder).add.unwrap().1).unwrap();
    assert_eq!(team_table(&builder).rows.iter().map(|row| &*row[0]).collect::<Vec<_>>(), ["blue", "red"]);
    builder.set("teams", &team_table(&builder).without(1)).unwrap();
    assert_eq!(problems(&builder), ["Teams: The trace's account \"red\" needs a queue with the same name."]);
}

#[test]
fn a_dump_brings_its_queues() {
    let builder = form(&[("kueue.yaml", include_str!("../../../../../traces/snapshots/kueue.yaml"))], &[]);
    let world = builder.source().unwrap().world().unwrap();
    assert_eq!(&*world.policy().name, "kueue");
    assert!(world.jobs().iter().any(|job| &*job.spec.account == "genomics"));
}

#[test]
fn dropped_manifests_choose_the_scheduler_and_the_queues() {
    let queue = |name: &str, spec: &str| {
        format!("apiVersion: scheduling.run.ai/v2\nkind: Queue\nmetadata:\n  name: {name}\nspec:\n  {spec}\n")
    };
    let manifests = [queue("all", "priority: 100"), queue("red", "parentQueue: all")].join("---\n");
    let builder = form(&[("queues.yaml", &manifests)], &[]);
    let world = builder.source().unwrap().world().unwrap();
    assert_eq!(&*world.policy().name, "kai");
    assert!(world.jobs().iter().all(|job| &*job.spec.account == "red"));
    assert!(builder.command().unwrap().contains(" --queues queues.yaml "));

    let orphan = form(&[("queues.yaml", &queue("red", "parentQueue: all"))], &[]);
    assert!(problems(&orphan)[0].starts_with("Queues: Queue \"red\", spec.parentQueue: "));
}

#[test]
fn other_settings_reach_the_scene_and_survive_reopening_the_form() {
    let builder =
        form(&[], &[("nodes", "4"), ("other", "order=shortest backfill=off limits=exact stop-after=2 d")]);
    let source = builder.source().unwrap();
    let world = source.world().unwrap();
    assert_eq!((world.policy().order.name(), world.policy().has_backfill()), ("shortest", false));
    let oracle = switchyard_model::Oracle::new();
    // An exact limit is the runtime, rounded up to the next minute.
    assert!(
        world.jobs().iter().all(|job| (job.spec.limit - oracle.runtime(&job.truth)).as_secs_f64() <= 60.0)
    );
    assert_eq!(source.plan().unwrap().plan, builder.plan);
}

#[test]
fn a_new_cluster_is_not_overloaded_and_a_planned_one_keeps_its_load() {
    let open = |source: &RunSource| ClusterBuilder::for_new_cluster(source, 32, &Import::default());
    for source in [RunSource::small_cluster(), RunSource::yard(None, 7)] {
        let command = open(&source).command().unwrap();
        assert!(command.contains(" --load '90%gpu' "), "{command}");
    }
    let planned = form(&[], &[("nodes", "64")]).source().unwrap();
    assert_eq!(open(&planned).plan.mix().load, 104);
    assert_eq!(form(&[], &[("workload", "training"), ("workload", "small")]).plan.mix().load, 90);
}

#[test]
fn a_measured_speedup_has_a_row_and_reaches_the_command() {
    for field in [("speedup", "dgx-b200:1.8"), ("other", "speedup=dgx-b200:1.8")] {
        let mut builder = form(&[], &[field]);
        builder.ask("hardware=dgx-b200");
        assert!(builder.view().more.iter().any(|row| row.key == "speedup" && row.text == "dgx-b200:1.8"));
        assert!(builder.command().unwrap().contains(" --speedup dgx-b200:1.8 "));
    }
    assert!(problems(&form(&[], &[("speedup", "fast")]))[0].starts_with("Your speedup: "));
}

#[test]
fn adopting_more_demand_raises_the_load() {
    let mut builder = form(&[], &[("load", "80")]);
    let labels = ["Baseline", "load=1.25"].map(str::to_owned);
    builder.receive(Ok(Answer { labels, change: Some("load=1.25".to_owned()), ..Answer::default() }));
    builder.adopt();
    assert_eq!(builder.plan.mix().load, 100);
}

#[test]
fn an_answer_notes_the_settings_that_had_no_effect() {
    let notes = |fields| {
        let mut builder = form(&[], fields);
        builder.receive(Ok(Answer::default()));
        let Stage::Done(answer) = builder.stage else { unreachable!() };
        answer.notes.len()
    };
    assert_eq!(notes(&[]), 0);
    assert_eq!(notes(&[("checkpoint_write", "5min")]), 1);
    assert_eq!(notes(&[("checkpoint_write", "5min"), ("checkpoint", "1:00:00")]), 0);
}

/// Two one-hour jobs fill the cluster on each of ten days, and it was down for 20 hours of the fifth.
#[test]
fn a_what_if_takes_over_the_policy_and_calibration_of_the_replay_check() {
    let row = |job: u64| {
        let wait = 3_600 * (job % 2 + if job / 2 == 4 { 20 } else { 0 });
        format!("{} {} {wait} 3600 8 -1 -1 8 3600 -1 1 1 1 -1 -1 -1 -1 -1\n", job + 1, job / 2 * 86_400)
    };
    let trace = "; MaxProcs: 8\n".to_owned() + &(0..20).map(row).collect::<String>();
    let mut builder = form(&[("log.swf", &trace)], &[]);
    let is_calibrated = |builder: &mut ClusterBuilder| {
        let (source, question) = builder.work().unwrap();
        builder.receive(answer(&source, &question).map_err(|error| error.to_string()));
        builder.scene_source().unwrap().calibration.is_some()
    };
    assert!(is_calibrated(&mut builder));

    let mut checked = builder.source().unwrap();
    checked.scenario.policy = "fcfs".into();
    builder.take_check(&checked, Some(CalibrationChoice { excluded: vec![0] }));
    assert!(!is_calibrated(&mut builder));
    let report = builder.report();
    assert!(report.contains(" --policy fcfs ") && report.contains("1 outage that you excluded"), "{report}");

    builder.take_check(&checked, None);
    assert!(!builder.command().unwrap().contains("--calibrate"));
    assert_eq!(builder.calibrate_row().unwrap().text, "off");
    assert_eq!(form(&[], &[]).calibrate_row(), None);
}

#[test]
fn answers_stay_as_rows_until_the_cluster_changes() {
    let mut builder = form(&[], &[]);
    for question in ["nodes=+8", "limits=exact"] {
        builder.ask(question);
        builder.receive(Ok(Answer::default()));
    }
    assert_eq!(builder.view().tried.unwrap().questions, ["nodes=+8", "limits=exact"]);
    builder.ask("nodes=+8");
    assert!(!builder.is_working());
    builder.set("load", "50").unwrap();
    assert!(builder.is_working() && builder.view().tried.is_none());
}
