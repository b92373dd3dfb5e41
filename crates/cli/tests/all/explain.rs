//! `switchyard explain`: the same schedule as `replay`, stopped at one moment.

use crate::common::{error_in, figures, file, lines_with, switchyard};
use serde_json::json;

/// A trace for four CPUs. At 130, job 1 holds three until 160 at the latest, job 2 needs all four for 60 s,
/// and jobs 3 and 4 need one each.
const QUEUE: &str = "; MaxProcs: 4\n\
    1 100 -1 50 3 -1 -1 3 60 -1 1 7 3 -1 -1 -1 -1 -1\n\
    2 110 -1 60 4 -1 -1 4 60 -1 1 7 3 -1 -1 -1 -1 -1\n\
    3 120 -1 10 1 -1 -1 1 100 -1 1 7 3 -1 -1 -1 -1 -1\n\
    4 125 -1 10 1 -1 -1 1 20 -1 1 7 3 -1 -1 -1 -1 -1\n";

fn told(job: &str, at: &str) -> serde_json::Value {
    let trace = file(&format!("explain-{job}-{at}.swf"), QUEUE);
    figures(&["explain", job, "--at", at, &trace, "--procs", "4", "--policy", "easy"])
}

#[test]
fn a_pending_job_gets_a_reason_and_a_start_time() {
    let head = told("2", "130");
    // The reason is from the pass at 125, which backfilled job 4 until 145.
    assert_eq!(head["state"], "waiting");
    insta::assert_snapshot!(head["reason"].as_str().unwrap(), @"Needs 4 CPUs; none are free.");
    assert_eq!(head["slurm_code"], "Resources");
    assert_eq!(
        head["reservation"],
        json!({"at_s": 160.0, "nodes": ["n1", "n2", "n3", "n4"], "waits_for": [4, 1]})
    );
    assert_eq!((&head["predicted_start_s"], &head["ahead"]), (&160.0.into(), &json!([])));
    let third = told("3", "124");
    assert_eq!(third["slurm_code"], "Priority");
    assert_eq!(third["ahead"], json!([2]));
    insta::assert_snapshot!(third["would_start_it"].as_str().unwrap(), @"Job 2 has to start first. With a time limit of 36 s or less, this job would have started by now.");
    insta::assert_snapshot!(third["reason"].as_str().unwrap(), @"Fits, but could delay job 2.");
    assert_eq!(third["last_pass_s"], 120.0);
}

#[test]
fn running_ended_and_future_jobs_are_explained() {
    let running = told("4", "130");
    assert_eq!(
        (&running["state"], &running["start_s"], &running["end_s"]),
        (&"running".into(), &125.0.into(), &145.0.into())
    );
    assert_eq!(running["nodes"], json!(["n4"]));
    let ended = told("1", "150");
    assert_eq!(
        (&ended["state"], &ended["outcome"], &ended["end_s"]),
        (&"ended".into(), &"completed".into(), &150.0.into())
    );
    assert_eq!(told("4", "124")["state"], "not submitted");
    // A relative time: 30 s after the first submission.
    assert_eq!(told("4", "+30")["at_s"], 130.0);
}

#[test]
fn text_output_uses_sentences() {
    let trace = file("explain-table.swf", QUEUE);
    let said = switchyard(&["explain", "2", "--at", "130", &trace, "--procs", "4", "--policy", "easy"]);
    assert_eq!(said.code, 0, "{}", said.err);
    insta::assert_snapshot!(said.out, @"
    job              2
    at               130 s (00:00:30 after the first submission)
    policy           easy
    asks for         4 tasks of 1 CPU, for 60 s (1 min)
    submitted        110 s (00:00:10 after the first submission)
    state            waiting
    waited so far    20 s
    last pass        125 s (00:00:25 after the first submission)
    reason           Needs 4 CPUs; none are free.
    evidence         No CPU is free.
    would start it   Running jobs have to finish and free up resources.
    Slurm's code     Resources
    predicted start  160 s (00:01:00 after the first submission)
      as long as     every job runs to its time limit and no later job overtakes
                     this one; it may start earlier if jobs finish sooner
    reservation      160 s (00:01:00 after the first submission)
      on             n1, n2, n3, n4
      after          jobs 4, 1
    ahead of it      none
    ");
}

#[test]
fn priorities_are_broken_down_by_factor() {
    let lab = ["--generate", "seed-lab:300:5", "--policy", "seed-lab-easy"];
    let told = figures(&[&["explain", "100", "--at", "9000"], &lab[..]].concat());
    assert_eq!(told["state"], "waiting");
    let of = |name: &str| told["priority"][name].as_f64().unwrap();
    let sum =
        of("age") + of("fairshare") + of("job_size") + of("partition") + of("qos") + of("tres") - of("nice");
    assert!((of("priority") - sum.floor()).abs() < 1.0, "{told}");
    assert!(of("fairshare") > 0.0 && of("job_size") > 0.0);
}

/// A job explained as pending starts later in the replay, and one explained as running is also running in the replay.
#[test]
fn the_schedule_matches_replay() {
    let lab = ["--generate", "seed-lab-v01:60:5", "--policy", "seed-lab-v01"];
    let out = crate::common::scratch("explain-starts.csv");
    let said = switchyard(&[&["replay"], &lab[..], &["--starts", out.to_str().unwrap()]].concat());
    assert_eq!(said.code, 0);
    for row in std::fs::read_to_string(out).unwrap().lines().skip(1).step_by(7) {
        let cells: Vec<&str> = row.split(',').collect();
        let start: f64 = cells[2].parse().unwrap();
        let at = (start + 1.0).to_string();
        let told = figures(&[&["explain", cells[0], "--at", &at], &lab[..]].concat());
        assert_eq!((&told["start_s"], told["state"] != "waiting"), (&start.into(), true), "{row}");
        let before = (start - 1.0).max(0.0).to_string();
        let told = figures(&[&["explain", cells[0], "--at", &before], &lab[..]].concat());
        assert!(told["state"] == "waiting" || told["state"] == "not submitted", "{row}: {told}");
    }
}

/// Under FCFS, one CPU is free, which is enough for job 3 but not job 4. Job 3 also has to end within 40 s.
#[test]
fn backfill_is_advised_only_where_it_would_help() {
    let jobs = QUEUE.replace("10 1 -1 -1 1 20", "10 2 -1 -1 2 20");
    let remedy = |job, limit: u32| {
        let trace = file("explain-order.swf", &jobs.replace("-1 1 100 ", &format!("-1 1 {limit} ")));
        let args = ["explain", job, "--at", "130", &trace, "--procs", "4", "--policy", "fcfs"];
        figures(&args)["would_start_it"].as_str().unwrap().to_owned()
    };
    insta::assert_snapshot!(remedy("3", 30), @"Job 2 has to start first. With backfill, this job could go ahead of it.");
    insta::assert_snapshot!(remedy("3", 100), @"Job 2 has to start first.");
    insta::assert_snapshot!(remedy("4", 30), @"Job 2 has to start first.");
}

#[test]
fn tasks_of_arrays_are_named_as_squeue_shows_them() {
    let times = "2020-01-01T00:00:00|2020-01-01T00:00:00|01:00:00|01:00:00|COMPLETED|1|8";
    let dump = format!(
        "JobID|JobIDRaw|Submit|Start|Elapsed|Timelimit|State|NNodes|NCPUS\n100_1|101|{times}\n100_2|100|{times}\n"
    );
    let trace = file("explain-array.txt", &dump);
    let at = |job| switchyard(&["explain", job, "--at", "+10", &trace, "--policy", "easy", "--json"]);
    assert!(at("100_1").out.contains("\"job\": 101,") && at("100_2").out.contains("\"job\": 100,"));
    let unknown = at("100_3");
    insta::assert_snapshot!(unknown.error(2), @"error: job 100_3 not found in explain-array.txt, whose job IDs range from 100 to 101; a replay leaves out skipped rows, such as jobs that never ran");
}

/// For a trace with dates, both the arguments and the output use dates.
#[test]
fn moments_can_be_dates() {
    let jobs =
        "submit,runtime,limit,nodes,cpus\n2026-03-01 10:00:00,600,600,1,8\n2026-03-01 10:01:00,600,600,1,8\n";
    let trace = file("explain-dates.csv", jobs);
    let args = ["explain", "2", &trace, "--nodes", "1", "--cpus", "8", "--policy", "easy"];
    let said = switchyard(&[&args[..], &["--at", "2026-03-01T10:05"]].concat()).out;
    insta::assert_snapshot!(lines_with(&said, "10:10:00"), @"
    predicted start  2026-03-01 10:10:00 (00:10:00 after the first submission)
    reservation      2026-03-01 10:10:00 (00:10:00 after the first submission)
    ");
    let early = switchyard(&[&args[..], &["--at", "2026-02-28"]].concat());
    insta::assert_snapshot!(early.error(2), @"error: 2026-02-28 00:00:00 is before the first submission at 2026-03-01 10:00:00; use --at +SECS for a time relative to it");
}

#[test]
fn mistakes_get_an_error_message() {
    let trace = file("explain-mistakes.swf", QUEUE);
    let said = |args: &[&str]| {
        let said = switchyard(&[&["explain"], args, &[&trace, "--policy", "easy"]].concat());
        assert_eq!((said.code, said.out.as_str()), (2, ""), "{}", said.err);
        error_in(&said.err)
    };
    insta::assert_snapshot!(said(&["7", "--at", "130"]), @"error: job 7 not found in explain-mistakes.swf, whose job IDs range from 1 to 4; a replay leaves out skipped rows, such as jobs that never ran");
    insta::assert_snapshot!(said(&["1", "--at", "99"]), @"error: 99 s is before the first submission at 100 s; use --at +SECS for a time relative to it");
    insta::assert_snapshot!(said(&["1", "--at", "noon"]), @"error: invalid value 'noon' for '--at <TIME>': expected seconds on the trace's clock (3600), a duration after the first submission (+1h), or a date (2026-03-01T14:30)");
    assert!(said(&["1"]).contains("--at <TIME>"));
}

/// Slurm rounds job 2's reservation down to 3,600 s. With checkpoints, 50 min of work take 58 min, and 51 min take 61.
#[test]
fn the_advised_time_limit_allows_for_rounding_and_checkpoints() {
    let checkpoints = ["--policy=easy", "--checkpoint=10min", "--checkpoint-write=2min"];
    for (first, flags) in [(3_650, &["--policy=slurm"][..]), (3_600, &checkpoints)] {
        let explain = |limit: u32| {
            let rows = format!(
                "submit,runtime,limit,procs\n0,{first},{first},1\n0,3600,3600,2\n600,600,{limit},1\n"
            );
            figures(
                &[&["explain", "3", &file("explain-limit.csv", &rows), "--procs=2", "--at=600"], flags]
                    .concat(),
            )
        };
        let advice = explain(3_600)["would_start_it"].take();
        assert!(advice.as_str().unwrap().contains(" 50 min "), "{flags:?}: {advice}");
        assert_eq!(explain(3_000)["start_s"], 600.0, "{flags:?}");
    }
}

#[test]
fn a_job_can_be_named_as_its_file_names_it() {
    let processes = file("explain-names.csv", "process,arrival,burst\nP7,0,5\nP9,1,3\n");
    let sacct = file(
        "explain-steps.txt",
        "JobID|JobIDRaw|Submit|Start|End|NCPUS|State\n\
         10_1|11|2026-01-01T00:00:00|2026-01-01T00:00:00|2026-01-01T01:00:00|1|COMPLETED\n",
    );
    for (path, name, state) in [
        (&processes, "P7", "running"),
        (&processes, "P9", "waiting"),
        (&sacct, "10", "running"),
        (&sacct, "10_1.batch", "running"),
    ] {
        let said = switchyard(&["explain", name, path, "--procs=1", "--policy=fcfs", "--at=+2"]);
        assert!(said.out.split("\n\n").next().unwrap().contains(state), "{name}: {}{}", said.out, said.err);
    }
}
