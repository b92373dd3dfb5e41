//! Custom schedulers: scripts that equal built-in policies, their errors, and their limits.

use std::assert_matches;
use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{FleetSpec, Job, JobId, NodeId, Resources, SimTime};
use switchyard_scheduler::{
    ClusterView, CustomError, CustomScheduler, Hooks, Policy, Reason, ReplayError, ReplayOptions, Run,
    Scheduler, Script, replay,
};
use switchyard_test_data::trace_text;
use switchyard_traces::{ReadOptions, read};
use switchyard_workload::generate::{seed_lab_v01, yard};

use crate::harness::{at, gpu_cluster, gpu_nodes, job, reason, spec, started};

const SHORTEST: &str = "fn priority(job) { -job.limit_minutes }";
const EASY: &str = include_str!("../../scripts/easy.rhai");

fn named(name: &str) -> Policy {
    Policy::named(name).unwrap()
}

fn scripted(name: &str, text: &str) -> Policy {
    named(name).with_script(Script::compile(text).unwrap())
}

fn run(fleet: &FleetSpec, jobs: &[Job], policy: &Policy) -> Result<Run, ReplayError> {
    replay(Arc::new(fleet.build().unwrap()), jobs, policy, ReplayOptions::default())
}

fn starts(fleet: &FleetSpec, jobs: &[Job], policy: &Policy) -> BTreeMap<JobId, (SimTime, String)> {
    let spans = run(fleet, jobs, policy).unwrap().spans;
    assert_eq!(spans.len(), jobs.len());
    spans.iter().map(|span| (span.job, (span.start, format!("{:?}", span.placement)))).collect()
}

fn two_nodes() -> FleetSpec {
    FleetSpec::uniform("two", 2, Resources { cpus: 8, gpus: 8, memory_mib: 0 })
}

/// The error of a script on two jobs, of which the second has to wait.
fn error_of(text: &str) -> CustomError {
    let jobs = [job(1, 0, 600, 600, gpu_nodes(2, 8)), job(2, 0, 60, 60, gpu_nodes(1, 8))];
    match Script::compile(text).map(|script| run(&two_nodes(), &jobs, &named("fcfs").with_script(script))) {
        Err(error) | Ok(Err(ReplayError::Custom(error))) => error,
        other => panic!("{text} gave {other:?}"),
    }
}

/// The value of an expression, for a job of 4 GPUs with a limit of 90 seconds that has been pending for 30.
fn value_of(body: &str) -> f64 {
    let mut cluster = gpu_cluster(1);
    cluster.submit(spec(7, 0, 90, gpu_nodes(1, 4)), at(0)).unwrap();
    let mut scheduler =
        Scheduler::new(scripted("fcfs", &format!("const K = 3;\nfn priority(job) {{ {body} }}")));
    scheduler.plan(&cluster, at(30));
    assert_eq!(scheduler.custom_error(), None, "{body}");
    scheduler.score_of(&cluster, JobId(7), at(30)).unwrap()
}

#[test]
fn a_priority_equals_the_built_in_order_under_every_backfill_rule() {
    let wfp3 = "fn priority(job) { let x = job.pending_minutes / job.limit_minutes; x * x * x * job.gpus }";
    let (fleet, jobs) = (FleetSpec::yard(), yard(300, 1));
    for name in ["fcfs", "easy", "easy-machine", "conservative", "slurm"] {
        let built_in = starts(&fleet, &jobs, &named(name).with_order("shortest").unwrap());
        assert!(starts(&fleet, &jobs, &scripted(name, SHORTEST)) == built_in, "{name}");
        assert!(starts(&fleet, &jobs, &named(name)) != built_in, "the order matters under {name}");
    }
    let built_in = starts(&fleet, &jobs, &named("easy").with_order("wfp3").unwrap());
    assert!(starts(&fleet, &jobs, &scripted("easy", wfp3)) == built_in);
}

#[test]
fn the_easy_example_equals_easy() {
    let lab = FleetSpec::uniform("lab", 16, Resources { cpus: 8, gpus: 2, memory_mib: 256 * 1024 });
    for seed in 0..4 {
        for (fleet, jobs) in [(&FleetSpec::yard(), yard(300, seed)), (&lab, seed_lab_v01(150, seed))] {
            let easy = starts(fleet, &jobs, &named("easy"));
            assert!(starts(fleet, &jobs, &scripted("fcfs", EASY)) == easy, "seed {seed}");
            assert!(starts(fleet, &jobs, &named("fcfs")) != easy, "backfill matters with seed {seed}");
        }
    }
}

#[test]
#[ignore = "needs KTH-SP2-1996-2.1-cln.swf"]
fn both_hold_on_the_kth_log() {
    let name = "KTH-SP2-1996-2.1-cln.swf";
    let jobs = read(name, trace_text(name).as_bytes(), &ReadOptions::default()).unwrap().0.jobs;
    let of = |policy: Policy| starts(&FleetSpec::processors(100), &jobs, &policy);
    assert!(of(scripted("easy", SHORTEST)) == of(named("easy").with_order("shortest").unwrap()));
    assert!(of(scripted("fcfs", EASY)) == of(named("easy")));
}

#[test]
fn a_job_goes_to_the_node_with_the_highest_score() {
    let nodes_of = |policy: &str, score: &str| {
        let mut cluster = gpu_cluster(3);
        (1..=2).for_each(|id| cluster.submit(spec(id, 0, 60, gpu_nodes(1, 2)), at(0)).unwrap());
        let policy = scripted(policy, &format!("fn node_score(job, node) {{ {score} }}"));
        let plan = Scheduler::new(policy).plan(&cluster, at(0));
        plan.starts.iter().map(|start| start.placement.0[0].node).collect::<Vec<_>>()
    };
    for policy in ["fcfs", "easy-machine", "conservative", "slurm"] {
        assert_eq!(nodes_of(policy, "node.idle_gpus"), [NodeId(0), NodeId(1)], "{policy}");
        assert_eq!(nodes_of(policy, "node.id"), [NodeId(2), NodeId(2)], "{policy}");
        assert_eq!(nodes_of(policy, "0"), [NodeId(0), NodeId(0)], "{policy}");
    }
}

#[test]
fn a_script_without_a_priority_keeps_the_order_and_survives_json() {
    for name in ["sjf", "slurm"] {
        let policy = scripted(name, "fn node_score(job, node) { -node.id }");
        let (fleet, jobs) = (FleetSpec::yard(), yard(100, 2));
        let first_fit =
            starts(&fleet, &jobs, &Policy { discipline: named("easy").discipline, ..named(name) });
        assert!(
            starts(&fleet, &jobs, &Policy { discipline: named("easy").discipline, ..policy.clone() })
                == first_fit
        );
        assert_eq!(serde_json::from_str::<Policy>(&serde_json::to_string(&policy).unwrap()).unwrap(), policy);
    }
}

#[test]
fn every_example_runs_all_jobs() {
    for example in Script::EXAMPLES {
        starts(&FleetSpec::yard(), &yard(100, 3), &scripted("easy-machine", example.text));
    }
}

#[test]
fn a_job_that_schedule_skips_has_a_reason() {
    struct LastOnly;
    impl CustomScheduler for LastOnly {
        fn hooks(&self) -> Hooks {
            Hooks::SCHEDULE
        }
        fn schedule(&self, cluster: &mut ClusterView) -> Result<(), CustomError> {
            cluster.start(cluster.pending().last().unwrap().id)
        }
    }
    let mut cluster = gpu_cluster(2);
    for (id, nodes) in [(1, 1), (2, 2), (3, 1)] {
        cluster.submit(spec(id, 0, 60, gpu_nodes(nodes, 8)), at(0)).unwrap();
    }
    let plan = Scheduler::new(named("fcfs").with_custom(Arc::new(LastOnly))).plan(&cluster, at(0));
    assert_eq!((started(&plan), plan.starts[0].backfilled), (vec![3], true));
    assert_eq!(*reason(&plan, 1), Reason::NotChosen);
    assert_matches!(reason(&plan, 2), Reason::Resources(_));
}

#[test]
fn after_an_error_jobs_start_in_arrival_order() {
    for text in [
        "fn priority(job) { loop {} }",
        "fn node_score(job, node) { loop {} }",
        "fn schedule(cluster) { loop {} }",
    ] {
        let mut cluster = gpu_cluster(2);
        for (id, nodes) in [(1, 1), (2, 2), (3, 1)] {
            cluster.submit(spec(id, 0, 60, gpu_nodes(nodes, 8)), at(0)).unwrap();
        }
        let mut scheduler = Scheduler::new(scripted("fcfs", text));
        assert_eq!(started(&scheduler.plan(&cluster, at(0))), [1], "{text}");
        assert_eq!(scheduler.custom_error().unwrap().line, Some(1), "{text}");
    }
}

#[test]
fn scripts_see_the_job_and_can_do_math() {
    let cases = [
        ("job.gpus + job.nodes + job.id", 12.0),
        ("job.pending_minutes / job.limit_minutes", 1.0 / 3.0),
        (r#"if job.team == "research" && job.user.starts_with("a") { K } else { 0 }"#, 3.0),
        ("sqrt(job.gpus) + log2(8) + max(1, 0.5) + abs(-2) + floor(1.5)", 9.0),
        ("let x = 2.0 ** 3; x **= 2.0; x + 2 ** 2", 68.0),
        ("let a = [3, 1, 2]; a.push(0); a.sort(); a[0] + a[3] * a.len()", 12.0),
        (
            "let a = [1, 3, 2]; a.sort(|x, y| y - x); a.filter(|x| x > 1).map(|x| x * 2).reduce(|s, x| s * 10 + x, 0)",
            64.0,
        ),
        (r#"let w = #{ research: 5 }; if job.team in w && 2 in [1, 2] { w[job.team] } else { 0 }"#, 5.0),
        ("let sum = 0; for i in 0..4 { sum += i; } return sum;", 6.0),
    ];
    for (body, expected) in cases {
        assert_eq!(value_of(body).to_bits(), f64::to_bits(expected), "{body}");
    }
}

#[test]
fn the_way_a_script_was_saved_makes_no_difference() {
    let plain = Script::compile("fn priority(job) {\n    job.gpus\n}").unwrap();
    let windows = Script::compile("\u{feff}fn priority(job) {\r\n    job.gpus\r\n}\r\n").unwrap();
    assert_eq!((plain.fingerprint(), &plain), (windows.fingerprint(), &windows));
}

#[test]
fn each_mistake_gets_its_line_and_its_cause() {
    let in_priority = [
        "job.gpus +",
        "job.gpu",
        "job.runtime",
        "job.gpus = 3",
        "0.0 / 0.0",
        "1 / 0",
        "job.team",
        "job.team - 1",
        "let x = 1;",
        "limit",
        "sleep(10)",
        "timestamp()",
        r#"eval("1")"#,
        r#"import "file" as f; 1"#,
        r#"throw "no " + job.gpus"#,
        "loop {}",
        "loop { try { loop {} } catch {} }",
        "priority(job)",
        r#"let s = "x"; loop { s += s; }"#,
        "let a = [1]; loop { a = a + a; }",
        "let a = []; loop { a = [a]; }",
    ];
    let in_schedule = [
        "for job in cluster.pending { cluster.start(job); }",
        "let job = cluster.pending[0]; cluster.start(job); cluster.start(job);",
        "cluster.queue",
        "cluster.start(1)",
        "loop { cluster.nodes; }",
        "let a = [1]; for i in 0..15 { a = a + a; } loop { let b = a; }",
    ];
    let whole = ["", "\nfn priorty(job) { 1 }", "\nfn priority(job, now) { 1 }", "fn priority(job) {\n1"];
    let scripts = (in_priority.map(|body| format!("fn priority(job) {{\n{body}\n}}")).into_iter())
        .chain(in_schedule.map(|body| format!("fn schedule(cluster) {{\n{body}\n}}")))
        .chain(whole.map(str::to_owned));
    let report: String = scripts.map(|text| format!("{text:?}\n    {}\n", error_of(&text))).collect();
    insta::assert_snapshot!(report);
}

#[test]
fn long_and_deep_scripts_are_refused() {
    assert!(
        error_of(&format!("{SHORTEST}\n//{}", "x".repeat(Script::MAX_BYTES)))
            .message
            .contains("the limit is 16384")
    );
    assert!(
        error_of(&format!("fn priority(job) {{ {}1{} }}", "(".repeat(5000), ")".repeat(5000)))
            .message
            .contains("nested")
    );
    assert!(error_of(&format!("fn priority(job) {{ 1{} }}", "+1".repeat(5000))).message.contains("nested"));
    let deepest = format!("fn priority(job) {{ {}priority(job){} }}", "-(".repeat(9), ")".repeat(9));
    assert!(error_of(&deepest).message.contains("recursion"));
}

#[test]
fn closures_share_the_limit_of_their_caller() {
    let big = "fn big() { let a = [0]; for i in 0..8 { a = a + a; } a }";
    for body in
        ["big().map(|x| big().map(|y| big().map(|z| 1).len()).len()).len()", "big().map(|x| big()).len()"]
    {
        let error = error_of(&format!("{big}\nfn priority(job) {{ {body} }}"));
        assert!(error.message.contains("didn't finish within"), "{error}");
    }
}

#[test]
fn a_slow_score_only_fails_on_a_large_cluster() {
    let error_on = |nodes| {
        let mut cluster = gpu_cluster(nodes);
        cluster.submit(spec(1, 0, 60, gpu_nodes(1, 2)), at(0)).unwrap();
        let mut scheduler =
            Scheduler::new(scripted("fcfs", "fn node_score(job, node) { for i in 0..2000 {} 1 }"));
        assert_eq!(started(&scheduler.plan(&cluster, at(0))), [1]);
        scheduler.custom_error().cloned()
    };
    assert!(error_on(2_048).unwrap().message.contains("too slow"));
    assert_eq!(error_on(8), None);
}

#[test]
fn an_inconsistent_comparison_does_not_panic() {
    assert!(
        value_of("let a = []; for i in 0..60 { a.push(i); } a.sort(|x, y| (x * 7 + y) % 3 - 1); a.len()")
            > 59.0
    );
}
