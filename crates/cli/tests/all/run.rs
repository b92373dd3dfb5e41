//! `switchyard run`: the whole cluster from a scenario file.

use crate::common::{error_in, figures, file, lines_with, switchyard};

const SCENARIO: &str = r#"{
    "version": 1, "name": "a few jobs", "seed": 7, "policy": "easy",
    "workload": {"generate": {"name": "seed-lab-v01", "jobs": 12, "seed": 5}},
    "interventions": [{"at": "10 min", "do": {"crash_replica": "A"}}]
}"#;

#[test]
fn the_same_run_has_the_same_digest() {
    let scenario = file("few.json", SCENARIO);
    let first = figures(&["run", &scenario]);
    assert_eq!(
        (&first["jobs"], &first["finished"], &first["violations"]),
        (&12.into(), &12.into(), &0.into())
    );
    assert_eq!(first["digest"].as_str().unwrap().len(), 16);
    assert_eq!(figures(&["run", &scenario]), first);
    let other = figures(&["run", &scenario, "--seed", "8"]);
    assert_ne!(other["digest"], first["digest"]);
    assert_eq!(other["seed"], 8);
}

#[test]
fn a_run_can_be_stopped_at_a_time() {
    let scenario = file("until.json", SCENARIO);
    let figures = figures(&["run", &scenario, "--until", "900.5"]);
    assert_eq!(figures["simulated_s"], 900.5);
    assert!(figures["finished"].as_u64().unwrap() < 12);
}

#[test]
fn a_trace_is_found_beside_its_scenario_and_fitted_to_the_cluster() {
    file("beside.swf", "1 100 -1 50 4 -1 -1 4 60 -1 1 7 3 -1 -1 -1 -1 -1\n");
    let scenario = r#"{"version": 1, "name": "t", "seed": 1, "policy": "fcfs", "workload": {"trace": {"file": "beside.swf"}},
        "fleet": {"name": "f", "classes": [{"name": "n", "count": 2, "node": {"cpus": 4, "memory_mib": 1024}, "nodes_per_rack": 2}]}}"#;
    let said = switchyard(&["run", &file("beside.json", scenario)]);
    assert_eq!(said.code, 0, "{}", said.err);
    insta::assert_snapshot!(lines_with(&said.err, "1 job"), @"
    beside.swf: Read 1 job from 1 row (Standard Workload Format).
    Scaled to 2 nodes, 8 CPUs, 0 GPUs: 1 job in total.
    1 job: scaled by the ratio of the two cluster sizes (job 1).
    ");
    assert!(said.out.contains("digest"), "{}", said.out);
}

#[test]
fn a_bad_scenario_gives_a_message_and_an_exit_code() {
    let said = |name, text: &str| {
        let said = switchyard(&["run", &file(name, text)]);
        assert_eq!(said.code, 3, "{}", said.err);
        error_in(&said.err)
    };
    let key = said("key.json", &SCENARIO.replace("\"seed\": 7", "\"sead\": 7"));
    assert!(key.starts_with("error: key.json: scenario, line 2, column") && key.contains("sead"), "{key}");
    insta::assert_snapshot!(said("policy.json", &SCENARIO.replace("\"easy\"", "\"eazy\"")), @r#"error: policy.json: unknown policy "eazy"; choose one of fcfs, easy, slurm, kueue, volcano, kai. Less common policies: sjf, easy-machine, easy-aggregate, conservative, conservative-replan, conservative-machine, multifactor-v01-strict, multifactor-v01-easy, multifactor-strict, multifactor-easy, multifactor-slurm, kubernetes, kubernetes-pack, kube-scheduler, kube-scheduler-pack, first-fit-fifo, first-fit-random, first-fit-largest, first-fit-preempt, slurm-block, slurm-tree, volcano-binpack, srtf, rr, priority"#);
    let generator = said("generator.json", &SCENARIO.replace("seed-lab-v01", "lubin"));
    insta::assert_snapshot!(generator, @r#"error: generator.json: unknown generator "lubin"; choose one of seed-lab, seed-lab-v01, k8s-lab, k8s-lab-light, poisson, lublin, lublin-batch, lublin-interactive, lublin-typeless, yard, level"#);
}

/// Runs a scenario in which A leads from the first second on, and every message takes 10 ms.
fn led_by_a(name: &str, keys: &str, interventions: &str, flags: &[&str]) -> crate::common::Said {
    let text = format!(
        r#"{{"version": 1, "name": "{name}", {keys},
        "timing": {{"latency_micros": 10000, "jitter_micros": 0, "fsync_micros": 1000, "fsync_jitter_micros": 0}},
        "interventions": [{{"at": "1 s", "do": {{"campaign": "A"}}}}, {interventions}]}}"#
    );
    switchyard(&[&["run", &file(&format!("{name}.json"), &text)], flags].concat())
}

#[test]
fn a_transfer_at_any_moment_of_a_membership_change_leaves_a_leader() {
    let changes = [("remove_replica", "B", 4), ("remove_replica", "E", 4), ("add_replica", "F", 6)];
    for (order, replica, voters) in changes {
        for millis in (6_000..6_400).step_by(10) {
            let keys = format!(
                r#""spares": 1, "expect": [{{"by": "7.9 s", "that": "somebody_leads"}},
                {{"by": "20 s", "that": {{"voters": {voters}}}}}]"#
            );
            let interventions = format!(
                r#"{{"at": "6 s", "do": {{"order": {{"{order}": "{replica}"}}}}}},
                {{"at": "{millis} ms", "do": {{"transfer": "B"}}}}"#
            );
            let said = led_by_a("transfer", &keys, &interventions, &[]);
            assert_eq!(said.code, 0, "{order} {replica}, transfer at {millis} ms: {}", said.err);
        }
    }
}

#[test]
fn an_unreachable_learner_does_not_block_other_changes() {
    for (order, replica, voters) in [("remove_replica", "B", 4), ("add_replica", "G", 6)] {
        let keys = format!(r#""spares": 2, "expect": [{{"by": "40 s", "that": {{"voters": {voters}}}}}]"#);
        let interventions = format!(
            r#"{{"at": "4 s", "do": {{"partition": ["F"]}}}}, {{"at": "5 s", "do": {{"order": {{"add_replica": "F"}}}}}},
            {{"at": "8 s", "do": {{"order": {{"{order}": "{replica}"}}}}}}"#
        );
        let said = led_by_a("learner", &keys, &interventions, &[]);
        assert_eq!(said.code, 0, "{order}: {}", said.err);
    }
}

#[test]
fn a_disruption_is_noticed_after_a_term_without_a_leader() {
    let keys = r#""broken": ["pre_vote"], "expect": [{"by": "30 s", "that": {"breaks": "no_disruption"}}]"#;
    let said = led_by_a("disruption", keys, r#"{"at": "2 s", "do": {"partition": ["E"]}}"#, &[]);
    assert_eq!(said.code, 0, "{}", said.err);
}

#[test]
fn a_run_waits_for_the_answer_to_its_last_request() {
    for request in
        [r#"{"order": {"drain": "n0"}}"#, r#"{"set_policy": "fcfs"}"#, r#"{"set_backfill": false}"#]
    {
        let last = format!(r#"{{"at": "7 s", "do": {request}}}"#);
        let said = led_by_a("last-request", r#""replicas": 3"#, &last, &[]);
        assert_eq!(said.code, 0, "{request}: {}", said.err);
    }
    let lost = r#"{"at": "5 s", "do": {"crash_replica": "A"}}, {"at": "7 s", "do": {"set_backfill": false}}"#;
    let said = led_by_a("no-answer", r#""replicas": 1"#, lost, &[]);
    assert_eq!(said.code, 5, "{}", said.err);
    insta::assert_snapshot!(said.err.lines().last().unwrap(), @"Stopped at 1-00:18:26 because the simulation stalled: an operator request is still unanswered. Use --until to keep running.");
}

#[test]
fn events_are_complete_beyond_what_the_world_keeps_and_change_nothing() {
    let job = |at| format!(r#"{{"at": "{at} s", "nodes": 1, "runs": "0.5 s", "limit": "1 s"}}"#);
    let jobs: Vec<String> = (0..7_000).map(job).collect();
    let keys = format!(r#""replicas": 1, "workload": {{"jobs": [{}]}}"#, jobs.join(","));
    let run = |flags| led_by_a("long", &keys, r#"{"at": "2 h", "do": {"set_backfill": false}}"#, flags);
    let said = run(&["--events", "--json"]);
    let lines: Vec<serde_json::Value> =
        said.out.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    for kind in ["job_accepted", "job_started", "job_finished"] {
        assert_eq!(lines.iter().filter(|line| line["kind"] == kind).count(), jobs.len(), "{kind}");
    }
    assert!(lines.is_sorted_by_key(|line| line["at_s"].as_f64()));
    assert_eq!(lines.last().unwrap()["kind"], "backfill_set");
    assert!(said.err.contains(&run(&[]).out), "{}", said.err);
}

#[test]
fn events_say_why_a_stale_candidate_gets_no_vote() {
    let interventions = r#"{"at": "5 s", "do": {"crash_replica": "C"}}, {"at": "12 s", "do": {"crash_replica": "A"}},
        {"at": "12 s", "do": {"hold": {"on": "B > C", "only": "vote_request"}}}, {"at": "13 s", "do": {"restart_replica": "C"}}"#;
    let said = led_by_a(
        "stale",
        &format!(r#""replicas": 3, {ONE_JOB}"#),
        interventions,
        &["--events", "--until", "40"],
    );
    insta::assert_snapshot!(lines_with(&said.out, "B rejected"), @"00:00:14.947  Replica B rejected C's pre-vote request for term 2. C's log is behind: both end in term 1, but C's at index 2 and B's at index 4.");
}

const ONE_JOB: &str =
    r#""workload": {"jobs": [{"at": "10 s", "nodes": 1, "runs": "5 min", "limit": "5 min"}]}"#;

#[test]
fn events_name_no_user_where_a_job_has_none() {
    let said =
        led_by_a("no-user", ONE_JOB, r#"{"at": "5 s", "do": "make_storage_read_only"}"#, &["--events"]);
    insta::assert_snapshot!(lines_with(&said.out, "00:00:05.000"), @"00:00:05.000  You made the controller's state directory read-only.");
    insta::assert_snapshot!(lines_with(&said.out, "rejected"), @"00:00:10.041  A job was rejected: I/O error writing script/environment to file. It was not given a job ID.");
}

#[test]
fn events_do_not_say_that_a_running_lease_has_ended() {
    let interventions = r#"{"at": "15 s", "do": {"break_rule": "requeue_waits_for_the_lease"}},
        {"at": "20 s", "do": {"partition": ["n0"]}}"#;
    let said = led_by_a("early-requeue", ONE_JOB, interventions, &["--events", "--until", "60"]);
    assert!(
        !said.out.contains("lease of n1") && said.out.matches("leader marked").count() == 2,
        "{}",
        said.out
    );
}

#[test]
fn the_baseline_omits_the_latest_actions() {
    let yard = |name: &str, acts: &str| {
        let workload = r#""workload": {"generate": {"name": "yard", "jobs": 200, "seed": 56}}"#;
        let first = r#"{"at": "5 min", "do": {"crash_replica": "A"}}"#;
        file(name, &format!(r#"{{"version": 1, "name": "t", {workload}, "interventions": [{first}{acts}]}}"#))
    };
    let acts =
        r#", {"at": "10 min", "do": {"set_backfill": false}}, {"at": "10 min", "do": {"crash_node": "n0"}}"#;
    let (with, without) = (yard("with.json", acts), yard("without.json", ""));
    for from in ["0", "200"] {
        let both = figures(&["run", &with, "--from", from, "--until", "1800", "--baseline"]);
        let alone = figures(&["run", &without, "--from", from, "--until", "1800"]);
        for (course, run) in [(&both["baseline"]["with"], &both), (&both["baseline"]["without"], &alone)] {
            assert_eq!((&course["digest"], &course["waiting"]), (&run["digest"], &run["pending"]));
        }
        assert!(both["pending"].as_u64() > alone["pending"].as_u64());
    }
    assert!(figures(&["run", &with, "--until", "60", "--baseline"]).get("baseline").is_none());
}

#[test]
fn a_job_in_a_higher_partition_preempts_another() {
    let example = concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces/scenarios/preemption.json");
    let said = switchyard(&["run", example, "--events", "--json"]);
    assert_eq!(said.code, 0, "{}", said.err);
    let events: Vec<serde_json::Value> =
        said.out.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let seconds = |kind: &str| -> Vec<u64> {
        events
            .iter()
            .filter(|event| event["kind"] == kind)
            .map(|event| event["at_s"].as_f64().unwrap() as u64)
            .collect()
    };
    assert_eq!(seconds("job_preempted"), [120]);
    // Job 1 starts over when job 2 has run for its 3 minutes, and needs all of its 10 minutes again.
    assert_eq!(seconds("job_started"), [10, 120, 300]);
    assert_eq!(seconds("job_finished"), [300, 900]);

    let misspelled = std::fs::read_to_string(example)
        .unwrap()
        .replace(r#""partition": "urgent""#, r#""partition": "urgnet""#);
    let said = switchyard(&["run", &file("misspelled.json", &misspelled)]);
    insta::assert_snapshot!(said.error(3), @r#"error: misspelled.json: scenario: workload.jobs[1].partition: the site has no partition "urgnet"; it has batch, urgent"#);
}

#[test]
fn a_site_that_was_exported_in_the_jobs_file_gives_the_same_run() {
    let text = include_str!("../../../../traces/scenarios/preemption.json");
    let mut scenario: serde_json::Value = serde_json::from_str(text).unwrap();
    let site = scenario.as_object_mut().unwrap().remove("site");
    let each = serde_json::json!({"cpus": 8, "gpus": 8});
    let jobs = serde_json::json!({"format": "switchyard-jobs", "from_zero": true, "environment": {"site": site}, "jobs": [
        {"id": 1, "submit_s": 10, "runtime_s": 600, "limit_s": 900, "nodes": 4, "each": each},
        {"id": 2, "submit_s": 120, "runtime_s": 180, "limit_s": 300, "nodes": 2, "each": each, "terms": {"partition": "urgent"}}
    ]});
    file("exported-jobs.json", &jobs.to_string());
    scenario["workload"] = serde_json::json!({"trace": {"file": "exported-jobs.json", "as_is": true}});
    let exported = figures(&["run", &file("exported.json", &scenario.to_string())]);
    assert_eq!(exported["digest"], figures(&["run", &file("own-site.json", text)])["digest"]);
}

#[test]
fn a_quorum_returns_when_a_clog_ends_without_an_event() {
    let clog = r#"{"at": "30 s", "do": {"clog": {"on": "* > *", "for": "1 s"}}}"#;
    let said = led_by_a("clogged", ONE_JOB, clog, &["--events", "--json", "--until", "60"]);
    let lines: Vec<&str> = said.out.lines().filter(|line| line.contains("quorum_")).collect();
    assert_eq!(lines.len(), 2, "{}", said.out);
    assert!(lines[1].starts_with(r#"{"at_s":31.0"#), "{}", lines[1]);
}

#[test]
fn a_lost_majority_is_reported_even_if_the_leader_is_dead() {
    let kill = |replica| format!(r#"{{"at": "30 s", "do": {{"crash_replica": "{replica}"}}}}"#);
    let interventions =
        ["A", "B", "C"].map(kill).join(",") + r#", {"at": "50 s", "do": {"restart_replica": "B"}}"#;
    let run = |flags: &[&str]| led_by_a("lost-majority", ONE_JOB, &interventions, flags);
    let said = run(&["--events", "--json", "--until", "60"]);
    let lines: Vec<&str> = said.out.lines().filter(|line| line.contains("quorum_")).collect();
    assert_eq!(lines.len(), 2, "{}", said.out);
    assert!(lines[0].starts_with(r#"{"at_s":30.0,"kind":"quorum_lost""#));
    let lost: serde_json::Value = serde_json::from_str(lines[0]).unwrap();
    insta::assert_snapshot!(lost["text"].as_str().unwrap(), @"The control plane lost its quorum: 2 of 5 replicas are working, but a quorum needs 3.");
    assert!(lines[1].starts_with(r#"{"at_s":50.0,"kind":"quorum_restored""#));
    assert!(!said.err.contains("2 of 5") && said.err.contains(&run(&["--until", "60"]).out));
    insta::assert_snapshot!(lines_with(&led_by_a("no-majority", ONE_JOB, &interventions, &["--until", "40"]).out, "2 of 5"), @"quorum          lost: 2 of 5 replicas are working, but a quorum needs 3");
}
