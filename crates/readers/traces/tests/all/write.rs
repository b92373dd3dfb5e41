//! Round trips of written workloads: examples, random jobs and whole traces.

use std::sync::Arc;

use proptest::collection::vec;
use proptest::prelude::*;
use switchyard_model::{
    ArrayTask, Dependency, DependencyKind, Job, JobConstraints, JobId, JobSpec, Oracle, PerMille, Resources,
    Shape, SimDuration, SimTime, Truth,
};
use switchyard_test_data::{trace_bytes, trace_text};
use switchyard_traces::{Lost, ReadOptions, WriteFormat, read, write};
use switchyard_workload::{Generator, Profile, Recipe, Recorded, SkipReason, Status, Workload, fleet_for};

use crate::common::{error_of, read_text};

fn written(workload: &Workload, format: WriteFormat) -> String {
    let mut bytes = Vec::new();
    write(workload, format, &mut bytes).unwrap();
    String::from_utf8(bytes).unwrap()
}

fn back(text: &str) -> Workload {
    let (workload, report) = read_text(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    assert!(report.skipped.is_empty(), "{report}");
    workload
}

/// Each job's fields that the format can store, as a comparable string.
fn held(workload: &Workload, format: WriteFormat) -> Vec<String> {
    let oracle = Oracle::new();
    let row = |(index, job): (usize, &Job)| {
        let spec = &job.spec;
        let recorded = workload.recorded(index);
        let at = spec.submit + workload.origin.since(SimTime::ZERO);
        let all = (at, oracle.runtime(&job.truth), spec.limit, &spec.user, &spec.account, &spec.terms);
        let (partition, qos) = (&spec.terms.partition, &spec.terms.qos);
        match format {
            WriteFormat::Swf => {
                let terms = JobConstraints {
                    partition: partition.clone(),
                    qos: qos.clone(),
                    ..JobConstraints::default()
                };
                let all = (all.0, all.1, all.2, all.3, all.4, &terms);
                format!("{} {all:?} {} {recorded:?}", spec.id, spec.shape.total().cpus)
            }
            WriteFormat::Csv => format!("{} {all:?} {:?} {} {recorded:?}", spec.id, spec.shape, spec.qos.0),
            WriteFormat::Json => {
                let spec = JobSpec { submit: SimTime::ZERO, ..(**spec).clone() };
                format!("{spec:?} {all:?} {recorded:?}")
            }
        }
    };
    workload.jobs.iter().enumerate().map(row).collect()
}

const SWF: &str = "; Version: 2.2\n; UnixStartTime: 843480013\n; MaxProcs: 100\n; Partition: 7 gpu\n\
    1 10 5 60 8 489.5 1000 8 120 2000 1 7 3 4 2 7 -1 -1\n\
    2 12.5 -1 489 4 -1 -1 -1 -1 -1 0 -1 3 -1 -1 1 1 30\n\
    3 20 0 0 -1 -1 -1 -1 60 -1 5 8 -1 -1 -1 -1 -1 -1\n";

#[test]
fn unused_swf_fields_are_preserved() {
    let text = SWF.replace("3 20 0 0 -1 -1 -1 -1 60 -1 5", "3 20 0 0 -1 -1 -1 -1 60 -1 1");
    let out = written(&back(&text), WriteFormat::Swf);
    let expected = "; Version: 2.2\n; UnixStartTime: 843480013\n; MaxProcs: 100\n\
        ; Conversion: switchyard, from test\n; MaxJobs: 3\n; MaxRecords: 3\n; MaxNodes: 100\n; Partition: 7 gpu\n";
    assert_eq!(out, expected.to_owned() + text.split_once("gpu\n").unwrap().1);
}

#[test]
fn a_changed_job_is_written_as_it_is_now() {
    let mut workload = back(&SWF.replace(" 60 -1 5 8", " 60 -1 1 8"));
    let job = Arc::make_mut(&mut workload.jobs[0].spec);
    job.shape = Shape::Tasks { tasks: 16, per_task: Resources::cpus(1) };
    Arc::make_mut(&mut workload.jobs[1].spec).limit = SimDuration::from_secs(900);
    let out = written(&workload, WriteFormat::Swf);
    assert!(out.contains("\n1 10 5 60 16 489.5 1000 16 120"), "{out}");
    assert!(out.contains("\n2 12.5 -1 489 4 -1 -1 -1 900"), "{out}");
}

#[test]
fn names_round_trip_through_numeric_ids() {
    let dump = "JobID|User|Account|Submit|Start|Elapsed|Timelimit|State|NNodes|NCPUS|AllocTRES|Partition|QOS\n\
        7|ann|bio|2020-01-01T00:00:00|2020-01-01T00:01:00|00:10:00|01:00:00|COMPLETED|2|8|cpu=8,mem=16G,node=2,gres/gpu=2|gpu|high\n\
        8|u12|bio|2020-01-01T00:00:09|2020-01-01T00:01:00|00:10:00|Partition_Limit|CANCELLED by 12|1|8|cpu=8|cpu|\n\
        9|bob|g1|2020-01-01T00:00:10|2020-01-01T00:01:00|00:10:00|01:00:00|TIMEOUT|1|8|cpu=8||high\n";
    let (jobs, _) = read_text(dump).unwrap();
    let out = written(&jobs, WriteFormat::Swf);
    for line in [
        "; UnixStartTime: 1577836800",
        "; Partition: 1 gpu",
        "; Partition: 2 cpu",
        "; QOS: 1 high",
        "; User: 1 ann",
        "; User: 2 bob",
        "; Group: 2 bio",
        "7 0 60 600 8 -1 -1 8 3600 2097152 1 1 2 -1 1 1 -1 -1",
        "8 9 51 600 8 -1 -1 8 -1 -1 5 12 2 -1 -1 2 -1 -1",
        "9 10 50 600 8 -1 -1 8 3600 -1 0 2 1 -1 1 -1 -1 -1",
    ] {
        assert!(out.lines().any(|known| known == line), "{line}\n{out}");
    }
    let names = |workload: &Workload| -> Vec<String> {
        let name = |job: &Job| format!("{} {} {:?}", job.spec.user, job.spec.account, job.spec.terms);
        workload.jobs.iter().map(name).collect()
    };
    assert_eq!(names(&back(&out)), names(&jobs));
}

#[test]
fn data_that_a_format_cannot_store_is_counted() {
    let lab = Recipe::new(Generator::SeedLab, 50, 5).generate(None).unwrap();
    let mut out = Vec::new();
    let report = write(&lab, WriteFormat::Swf, &mut out).unwrap();
    assert_eq!(report.jobs, 50);
    assert_eq!(report.lost.keys().copied().collect::<Vec<_>>(), [Lost::Gpus, Lost::Nodes, Lost::QosFactor]);
    assert_eq!(report.lost[&Lost::Nodes], (50, JobId(1)));
    assert!(report.to_string().starts_with("Wrote 50 jobs.\n"), "{report}");
    for format in [WriteFormat::Csv, WriteFormat::Json] {
        assert!(write(&lab, format, &mut Vec::new()).unwrap().lost.is_empty(), "{format}");
    }
}

/// What is read back runs on the same machine, or a note says how to get it.
#[test]
fn the_cluster_round_trips_or_its_loss_is_reported() {
    let machine = |workload: &Workload, format| write(workload, format, &mut Vec::new()).unwrap().machine;
    let lab = Recipe::new(Generator::SeedLab, 50, 5).generate(None).unwrap();
    assert_eq!(machine(&lab, WriteFormat::Csv).as_deref(), Some("--fleet seed-lab"));
    assert_eq!(machine(&lab, WriteFormat::Json), None);
    let trace = read_text(SWF).unwrap().0;
    assert_eq!(machine(&trace, WriteFormat::Csv).as_deref(), Some("--procs 100"));
    assert_eq!(machine(&trace, WriteFormat::Swf), None);
    // Two jobs of one node at the same time.
    let dump = "JobID|Submit|Start|Elapsed|Timelimit|State|NNodes|NCPUS\n\
        7|2020-01-01T00:00:00|2020-01-01T00:01:00|00:10:00|01:00:00|COMPLETED|1|8\n\
        8|2020-01-01T00:00:00|2020-01-01T00:01:00|00:10:00|01:00:00|COMPLETED|1|8\n";
    let dump = read_text(dump).unwrap().0;
    assert_eq!(machine(&dump, WriteFormat::Swf).as_deref(), Some("--procs 16"));
    for format in [WriteFormat::Csv, WriteFormat::Json] {
        assert_eq!(machine(&dump, format), None);
        assert_eq!(fleet_for(&back(&written(&dump, format))).classes[0].count, 2, "{format}");
    }
}

#[test]
fn jobs_in_json_need_something_to_run_on() {
    let job = |id, nodes, cpus| {
        format!(
            "{{\"id\":{id},\"submit_s\":0,\"runtime_s\":9,\"nodes\":{nodes},\"each\":{{\"cpus\":{cpus},\"gpus\":0,\"memory_mib\":0}}}}"
        )
    };
    let jobs = [job(1, 1, 1), job(2, 0, 1), job(3, 1, 0)].join(",");
    let (workload, report) =
        read_text(&format!("{{\"format\":\"switchyard-jobs\",\"jobs\":[{jobs}]}}")).unwrap();
    assert_eq!((workload.jobs.len(), report.skipped.count(SkipReason::NoProcessors)), (1, 2));
    let said = error_of("{\"format\":\"switchyard-jobs\"}");
    assert!(said.ends_with(": missing field `jobs`"), "{said}");
}

#[test]
fn generated_jobs_round_trip() {
    for generator in Generator::ALL {
        let workload = Recipe::new(generator, 200, 3).generate(None).unwrap();
        for format in [WriteFormat::Csv, WriteFormat::Json] {
            let again = back(&written(&workload, format));
            assert_eq!(held(&again, format), held(&workload, format), "{generator} {format}");
        }
    }
}

/// A published output of the model without types, for 256 processors: its distributions, and ours.
#[test]
#[ignore = "needs lublin_256.swf"]
fn the_lublin_model_matches_the_published_output() {
    let bytes = trace_bytes("lublin_256.swf");
    let (theirs, _) = read("lublin_256.swf", &bytes, &ReadOptions::default()).unwrap();
    let ours = Recipe::new(Generator::LublinTypeless, 10_000, 1).generate(Some(256)).unwrap();
    let (theirs, ours) = (Profile::of(&theirs, 256), Profile::of(&ours, 256));
    let near = |a: f64, b: f64, part: f64| assert!((a / b - 1.0).abs() < part, "{a} {b}");
    near(ours.serial as f64, theirs.serial as f64, 0.05);
    near(ours.power_of_two as f64, theirs.power_of_two as f64, 0.02);
    for (ours, theirs) in
        [(ours.cpus, theirs.cpus), (ours.runtimes, theirs.runtimes), (ours.gaps, theirs.gaps)]
    {
        let (ours, theirs) = (ours.unwrap(), theirs.unwrap());
        near(ours.median, theirs.median, 0.1);
        near(ours.p75, theirs.p75, 0.2);
        near(ours.p95, theirs.p95, 0.1);
        near(ours.mean, theirs.mean, 0.15);
    }
}

#[test]
fn json_includes_the_cluster() {
    let workload = Recipe::new(Generator::K8sLab, 20, 0).generate(None).unwrap();
    let again = back(&written(&workload, WriteFormat::Json));
    assert_eq!((&again.made_for, &again.name), (&workload.made_for, &workload.name));
}

/// Numbers of a row, as a reader takes them.
fn numbers(text: &str) -> Vec<Vec<f64>> {
    let rows = text.lines().filter(|line| !line.trim_start().starts_with(';') && !line.trim().is_empty());
    rows.map(|row| row.split_whitespace().take(18).map(|number| number.parse().unwrap()).collect()).collect()
}

#[test]
#[ignore = "needs KTH-SP2-1996-2.1-cln.swf, NASA-iPSC-1993-3.1-cln.swf, CEA-Curie-sample.swf, \
            lublin_256.swf"]
fn whole_traces_round_trip_row_by_row() {
    for (name, jobs) in [
        ("KTH-SP2-1996-2.1-cln.swf", 28_476),
        ("NASA-iPSC-1993-3.1-cln.swf", 18_239),
        ("CEA-Curie-sample.swf", 29_998),
        ("lublin_256.swf", 10_000),
    ] {
        let text = trace_text(name);
        let (workload, _) = read(name, text.as_bytes(), &ReadOptions::default()).unwrap();
        let out = written(&workload, WriteFormat::Swf);
        let (before, after) = (numbers(&text), numbers(&out));
        assert_eq!((before.len(), after.len()), (jobs, jobs), "{name}");
        for (before, after) in before.iter().zip(&after) {
            assert_eq!(before, after, "{name}");
        }
    }
}

fn job() -> impl Strategy<Value = (Job, Recorded)> {
    let time = || prop_oneof![0u64..100_000, Just(0), Just(1), 0u64..10_000_000_000_000];
    let name = || {
        prop_oneof![Just("unknown"), Just("u7"), Just("g7"), Just("ann"), Just("bob, jr \"x\""), Just("7")]
    };
    let optional = || prop_oneof![Just(None), Just(Some("a")), Just(Some("b c"))];
    let shape = (any::<bool>(), 1u32..5000, 1u32..200, 0u32..9, 0u64..1_000_000);
    let recorded = (proptest::option::of(time()), 0usize..Status::ALL.len(), any::<bool>());
    (
        time(),
        time(),
        1u64..10_000_000_000,
        name(),
        name(),
        (optional(), optional()),
        0u16..=1000,
        shape,
        recorded,
    )
        .prop_map(
            |(
                submit,
                runtime,
                limit,
                user,
                account,
                (partition, qos),
                factor,
                shape,
                (wait, status, assumed),
            )| {
                let (nodes, parts, cpus, gpus, memory_mib) = shape;
                let each = Resources { cpus, gpus, memory_mib };
                let runtime = SimDuration::from_micros(runtime);
                let stand_in = runtime.max(SimDuration::from_secs(1));
                let spec = JobSpec {
                    user: user.into(),
                    account: account.into(),
                    qos: PerMille(factor),
                    terms: JobConstraints {
                        partition: partition.map(Arc::from),
                        qos: qos.map(Arc::from),
                        ..JobConstraints::default()
                    },
                    ..JobSpec::new(
                        JobId(0),
                        SimTime::from_micros(submit),
                        if assumed { stand_in } else { SimDuration::from_micros(limit) },
                        if nodes {
                            Shape::Nodes { nodes: parts, per_node: each }
                        } else {
                            Shape::Tasks { tasks: parts, per_task: each }
                        },
                    )
                };
                let recorded = Recorded {
                    wait: wait.map(SimDuration::from_micros),
                    status: Status::ALL[status],
                    limit_assumed: assumed,
                };
                (Job { spec: Arc::new(spec), truth: Truth::new(runtime) }, recorded)
            },
        )
}

/// Jobs in order, from an origin.
fn workload(jobs: Vec<(Job, Recorded)>, origin: u64) -> Workload {
    let mut jobs = jobs;
    jobs.sort_by_key(|(job, _)| job.spec.submit);
    let first = jobs.first().map_or(SimTime::ZERO, |(job, _)| job.spec.submit);
    for (number, (job, _)) in (1..).zip(&mut jobs) {
        let spec = Arc::make_mut(&mut job.spec);
        spec.id = JobId(number);
        spec.submit = SimTime::ZERO + spec.submit.since(first);
    }
    let (jobs, history) = jobs.into_iter().unzip();
    Workload { history, origin: SimTime::from_micros(origin), ..Workload::new("made", jobs) }
}

proptest! {
    /// Submission, runtime, processors, limit, user, group, queue, partition and status.
    #[test]
    fn swf_fields_round_trip(jobs in vec(job(), 1..40), origin in 0u64..2_000_000_000_000_000) {
        let mut workload = workload(jobs, origin);
        for recorded in &mut workload.history {
            // SWF only distinguishes completed, failed and canceled.
            recorded.status = match recorded.status {
                Status::Unknown | Status::Completed | Status::Cancelled => recorded.status,
                _ => Status::Failed,
            };
        }
        // Without a runtime, status 5 is a job that was canceled in the queue.
        for (job, recorded) in workload.jobs.iter_mut().zip(&workload.history) {
            if recorded.status == Status::Cancelled && Oracle::new().runtime(&job.truth).is_zero() {
                job.truth = Truth::new(SimDuration::from_secs(1));
            }
        }
        let again = back(&written(&workload, WriteFormat::Swf));
        prop_assert_eq!(held(&again, WriteFormat::Swf), held(&workload, WriteFormat::Swf));
        // Round-trip again, now that there are SWF comments and fields to preserve.
        let third = back(&written(&again, WriteFormat::Swf));
        prop_assert_eq!(held(&third, WriteFormat::Swf), held(&again, WriteFormat::Swf));
    }

    #[test]
    fn every_job_round_trips_through_tables_and_json(jobs in vec(job(), 1..40), origin in 0u64..2_000_000_000_000_000) {
        let mut workload = workload(jobs, origin);
        let again = back(&written(&workload, WriteFormat::Json));
        prop_assert_eq!(held(&again, WriteFormat::Json), held(&workload, WriteFormat::Json));
        for job in &mut workload.jobs {
            let spec = Arc::make_mut(&mut job.spec);
            spec.limit = spec.limit.max(SimDuration::from_secs(1));
        }
        let again = back(&written(&workload, WriteFormat::Csv));
        prop_assert_eq!(held(&again, WriteFormat::Csv), held(&workload, WriteFormat::Csv));
    }
}

#[test]
fn json_keeps_all_constraints() {
    let terms = JobConstraints {
        nice: -5,
        begin: SimTime::from_secs(100),
        after: vec![Dependency { job: JobId(1), kind: DependencyKind::AfterOk }],
        array: Some(ArrayTask { array: JobId(1), index: 3, throttle: 2 }),
        exclusive: true,
        features: vec!["avx".into()],
        reservation: Some("r".into()),
        ..JobConstraints::default()
    };
    let shape = Shape::Tasks { tasks: 1, per_task: Resources::cpus(1) };
    let spec = JobSpec { terms, ..JobSpec::new(JobId(2), SimTime::ZERO, SimDuration::from_secs(9), shape) };
    let job = Job { spec: Arc::new(spec), truth: Truth::new(SimDuration::from_secs(5)) };
    let made = Workload { origin: SimTime::from_secs(1000), ..Workload::new("terms", vec![job]) };
    let again = back(&written(&made, WriteFormat::Json));
    assert_eq!(held(&again, WriteFormat::Json), held(&made, WriteFormat::Json));
    let report = write(&made, WriteFormat::Csv, &mut Vec::new()).unwrap();
    assert_eq!(report.lost[&Lost::OtherTerms], (1, JobId(2)));
}

fn with_resources(resources: &str) -> String {
    let job = r#""id": 1, "submit_s": 0, "runtime_s": 5, "nodes": 1, "each": {"cpus": 0, "gpus": 0, "memory_mib": 0}"#;
    format!(
        r#"{{"format": "switchyard-jobs", "jobs": [{{{job}, "terms": {{"features": ["ib"]}}, "resources": {resources}}}]}}"#
    )
}

#[test]
fn json_keeps_named_resources() {
    let workload = back(&with_resources(r#"{"millicpu": 250, "rdma/ib": 1}"#));
    let text = written(&workload, WriteFormat::Json);
    assert!(
        text.contains(r#""resources":{"millicpu":250,"rdma/ib":1}"#) && !text.contains("gres/"),
        "{text}"
    );
    assert_eq!(back(&text).jobs[0].spec, workload.jobs[0].spec);
    let by_model = &back(&with_resources(r#"{"gpu:a100": 2}"#)).jobs[0].spec;
    assert_eq!((by_model.shape.total().gpus, &by_model.terms.gpu_models), (2, &vec!["a100".into()]));
    let error = read_text(&with_resources(r#"{"gpu:a100": 2, "gpu:t4": 1}"#)).unwrap_err().to_string();
    assert!(error.contains("jobs[0].resources: expected at most one gpu:MODEL"), "{error}");
}

#[test]
fn named_resources_reach_pods_and_nodes() {
    let workload = back(&with_resources(r#"{"millicpu": 250, "rdma/ib": 1}"#));
    let fleet = "name: x\nnodeClasses: [{name: a, count: 1, gpus: 2, resources: {rdma/ib: 2, 'gpu:t4': 1}}]";
    let fleet = switchyard_site::read_fleet_yaml("f", fleet).unwrap().build().unwrap();
    let trace = switchyard_traces::kubernetes::PodTrace::of_jobs(&workload, fleet).unwrap();
    let (job, ib) = (&trace.jobs[0], |count| [("rdma/ib", count)].into_iter().collect());
    assert_eq!((job.pods[0].requests.cpu_milli, job.pods[0].extended.clone()), (250, ib(1)));
    assert_eq!(trace.nodes[0].extended, ib(2));
    assert_eq!(job.job.spec.terms.resources, workload.jobs[0].spec.terms.resources);
}

#[test]
fn only_resources_that_the_cluster_lacks_are_removed() {
    let mut workload = back(&with_resources(r#"{"millicpu": 250, "rdma/ib": 1, "fpga": 1, "gpu:T4": 1}"#));
    let fleet = "name: x\nnodeClasses: [{name: a, count: 1, gpus: 2, resources: {rdma/ib: 2, 'gpu:t4': 1}}]";
    let fleet = switchyard_site::read_fleet_yaml("f", fleet).unwrap().build().unwrap();
    let mut report = switchyard_workload::Report::default();
    switchyard_workload::fit_terms(&mut workload, &fleet, &switchyard_model::Site::default(), &mut report);
    let terms = &workload.jobs[0].spec.terms;
    assert_eq!(terms.resources, [("millicpu", 250), ("rdma/ib", 1)].into_iter().collect());
    assert_eq!(terms.gpu_models, ["t4".into()]);
    assert_eq!(
        report.changes().collect::<Vec<_>>(),
        [
            "1 job: requested feature is not in this cluster; ignored (job 1, \"ib\").",
            "1 job: requested resource is not in this cluster; ignored (job 1, \"fpga\")."
        ]
    );
}

const PROFILED: &str = "id,submit,runtime,gpus,profile\n1,5,60,8,DP:compute=5s\n2,0,60,1,none\n3,7,60,1,\n";

fn profiles(workload: &Workload) -> Vec<Option<String>> {
    workload.jobs.iter().map(|job| Oracle::new().profile(&job.truth).map(String::from)).collect()
}

#[test]
fn profiles_stay_with_their_jobs_in_tables_and_json() {
    let workload = back(PROFILED);
    let expected = [Some("none".into()), Some("data-parallel:compute=5s".into()), None];
    assert_eq!(profiles(&workload), expected);
    for format in [WriteFormat::Csv, WriteFormat::Json] {
        assert_eq!(profiles(&back(&written(&workload, format))), expected);
    }
    let report = write(&workload, WriteFormat::Swf, &mut Vec::new()).unwrap();
    assert_eq!(report.lost[&Lost::Profile], (2, JobId(2)));
}

#[test]
fn an_invalid_profile_is_an_error_unless_the_column_means_something_else() {
    let error = |text: &str| read_text(text).unwrap_err().to_string();
    let expected = "expected a time from 1us to 3600s, found \"compute=0\"";
    assert!(error(&PROFILED.replace("5s", "0")).ends_with(&format!("line 2, field 5 (profile): {expected}")));
    assert!(error(&PROFILED.replace("DP:compute=5s", "data-paralel")).contains("(profile)"));
    let json = written(&back(PROFILED), WriteFormat::Json).replace("=5s", "=0");
    assert!(error(&json).contains("jobs[1].profile"));

    let (workload, report) = read_text(&PROFILED.replace("DP:compute=5s", "delay_60")).unwrap();
    assert_eq!(profiles(&workload), [None, None, None]);
    assert!(report.to_string().contains("The profile column is ignored"));
}
