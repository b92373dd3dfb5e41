//! `switchyard check`, and the verdicts of `switchyard run`.

use crate::common::{figures, file, lines_with, scratch, switchyard};

#[test]
fn a_search_prints_a_summary() {
    let found = figures(&["check", "--seeds", "20", "--from", "100"]);
    assert_eq!((&found["seeds"], &found["from"]), (&20.into(), &100.into()));
    assert!(found["events"].as_u64() > Some(10_000), "{found}");
    assert_eq!(found["failures"], serde_json::json!([]));
}

#[test]
fn a_broken_rule_becomes_a_scenario_that_run_repeats() {
    let folder = scratch("broken");
    std::fs::create_dir_all(&folder).unwrap();
    let rule = "requeue_waits_for_the_lease";
    let said = switchyard(&["check", "--sabotage", rule, "--scenarios", folder.to_str().unwrap()]);
    assert_eq!(said.code, 0, "{}", said.err);
    assert!(said.out.starts_with(rule) && said.out.contains("runs_once"), "{}", said.out);
    let path = folder.join(format!("{rule}.json"));
    let run = switchyard(&["run", path.to_str().unwrap()]);
    assert_eq!(run.code, 0, "{}", run.err);
    insta::assert_snapshot!(lines_with(&run.err, "twice"), @"00:00:36: A job ran twice: job 2 runs as attempt 2 on node 2 while attempt 1 runs on node 0");
    insta::assert_snapshot!(lines_with(&run.out, "1 of 1"), @"verdict         as expected (1 of 1)");
    // Without the broken rule, the expected violation doesn't occur.
    let text = std::fs::read_to_string(&path).unwrap().replace(&format!("[\"{rule}\"]"), "[]");
    let run = switchyard(&["run", &file("kept.json", &text)]);
    assert_eq!(run.code, 7, "{}", run.err);
}

#[test]
fn the_scenario_output_path_is_checked_before_the_search() {
    let folder = scratch("made").join("by").join("check");
    let said = switchyard(&["check", "--seeds", "1", "--scenarios", folder.to_str().unwrap()]);
    assert_eq!((said.code, folder.is_dir()), (0, true), "{}", said.err);
    let said = switchyard(&["check", "--seeds", "1", "--scenarios", &file("a-file", "")]);
    assert_eq!(said.code, 4, "{}", said.err);
    assert!(said.err.contains("can't write"), "{}", said.err);
}

#[test]
fn detecting_a_broken_rule_succeeds_even_if_jobs_never_end() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces/scenarios/raft/");
    let said = switchyard(&["run", &format!("{folder}c10-two-of-five.json"), "--without-rule"]);
    insta::assert_snapshot!(lines_with(&said.out, "1 of 1"), @"verdict         as expected (1 of 1)");
    assert!(said.out.contains("pending         1"), "{}", said.out);
    assert_eq!(said.code, 0, "{}", said.err);
}

#[test]
fn impossible_requests_are_reported() {
    let scenario = r#"{"version": 1, "name": "twice dead", "replicas": 3, "interventions": [
        {"at": "5 s", "do": {"crash_replica": "A"}}, {"at": "6 s", "do": {"crash_replica": "A"}}]}"#;
    let said = switchyard(&["run", &file("twice.json", scenario)]);
    assert_eq!((said.code, said.err.matches("skipped").count()), (0, 1), "{}", said.err);
    insta::assert_snapshot!(lines_with(&said.err, "00:00:06"), @"00:00:06: skipped an intervention: Replica A is already down.");
}

#[test]
fn a_scenario_about_consensus_alone_needs_no_jobs() {
    let scenario = |that: &str| {
        format!(
            r#"{{"version": 1, "name": "cut off", "replicas": 3,
                "interventions": [{{"at": "10 s", "do": {{"topology": "deaf_leader"}}}}],
                "expect": [{{"by": "30 s", "that": {that}}}]}}"#
        )
    };
    let said = switchyard(&["run", &file("leads.json", &scenario("\"somebody_leads\""))]);
    assert_eq!(said.code, 0, "{}", said.err);
    let said = switchyard(&["run", &file("nobody.json", &scenario("\"nobody_leads\""))]);
    insta::assert_snapshot!(lines_with(&said.err, "expected"), @"00:00:30: expected that there is no leader; B is the leader.");
    assert_eq!(said.code, 7);
}

#[test]
fn an_unknown_name_lists_the_valid_ones() {
    let said = switchyard(&["check", "--sabotage", "gravity"]);
    insta::assert_snapshot!(said.error(2), @r#"error: invalid value 'gravity' for '--sabotage <RULE>': unknown rule "gravity"; choose one of durable_votes, one_vote_per_term, up_to_date_votes, election_majority, current_votes, commit_majority, own_term_commits, durable_acks, cut_only_conflicts, pre_vote, leader_stickiness, check_quorum, reads_await_term, reads_ask_quorum, fresh_read_rounds, lease_from_sending, transfer_ends_lease, timely_transfers, ignore_old_rejections, watch_disk, joint_changes, one_change_at_a_time, acknowledge_after_fsync, stop_after_failed_fsync, verify_checksums, keep_acknowledged, new_file_durable_first, requeue_waits_for_the_lease, new_leaders_wait, agents_fence_themselves, leases_count_from_sending, stopped_stays_stopped, leaders_need_a_lease, leaders_catch_up, answers_wait_for_commit, requests_count_once, jobs_end_with_all_parts, requeued_jobs_hold_nothing, gangs_start_whole, reservations_hold, limits_not_runtimes, borrowing_limits_hold, or all"#);
    let scenario = r#"{"version": 1, "name": "x", "interventions": [{"at": "10 parsecs", "do": "heal"}]}"#;
    let said = switchyard(&["run", &file("parsecs.json", scenario)]);
    assert_eq!(said.code, 3);
    assert!(said.err.contains("line 1, column 65") && said.err.contains("such as \"2.5 s\""), "{}", said.err);
}

#[test]
fn the_documented_table_of_broken_rules_is_what_the_tool_prints() {
    let row = |found: &serde_json::Value| {
        let word = |key: &str| found[key].as_str().unwrap();
        let with = found["with"].as_str().map_or(String::new(), |with| format!(", with `{with}`"));
        let (seeds, deeds) = (&found["seeds"], &found["interventions"]);
        format!("| `{}`{with} | `{}` | {seeds} | {deeds} |", word("rule"), word("invariant"))
    };
    let check = |args: &[&str]| -> Vec<serde_json::Value> {
        serde_json::from_str(&switchyard(&[&["check", "--json", "--sabotage"], args].concat()).out).unwrap()
    };
    let page =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/broken-rules.md")).unwrap();
    let table = page.lines().skip_while(|line| !line.starts_with("| rule |")).skip(2);
    let documented: Vec<&str> = table.take_while(|line| line.starts_with('|')).collect();
    let rules = check(&["all", "--seeds", "1", "--steps", "1"]);
    assert_eq!(documented.len(), rules.len());
    for (line, rule) in documented.into_iter().zip(rules) {
        // To be quick, the search starts shortly before the documented seed. It would miss a much earlier hit.
        let seeds: u64 = line.split('|').nth(3).unwrap().trim().parse().unwrap();
        let from = seeds.saturating_sub(16);
        let rule = rule["rule"].as_str().unwrap();
        let mut found =
            check(&[rule, "--from", &from.to_string(), "--seeds", &(seeds - from).to_string()]).remove(0);
        found["seeds"] = found["seeds"].as_u64().map(|tried| from + tried).into();
        assert_eq!(line, row(&found), "update tests/broken-rules.md from `switchyard check --sabotage all`");
    }
}
