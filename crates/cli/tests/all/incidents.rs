//! End-to-end tests of `switchyard incident` and `switchyard mcp`.

use std::io::{BufRead, BufReader, Write};
use std::process::{Command, Stdio};

use crate::common::{figures, file, lines_with, sentences_with, switchyard, switchyard_with};
use serde_json::{Value, json};

const S01: &str = include_str!("../../../simulation/incident/incidents/S01-accounting-backend-stall.json");

#[test]
fn in_every_incident_evidence_and_distractors_show_what_the_file_says() {
    let said = switchyard(&["incident", "check", "--seeds", "4"]);
    assert_eq!(said.code, 0, "{}{}", said.out, said.err);
    assert_eq!(said.out.matches(" 4 seeds").count(), 12, "{}", said.out);
}

#[test]
fn evidence_that_comes_too_early_or_proves_nothing_is_found() {
    let check = |name, from: &str, to: &str| {
        switchyard(&["incident", "check", "--from", &file(name, &S01.replace(from, to))])
    };
    let early = check("early.json", "\"5 s\"", "\"2 s\"");
    assert_eq!(early.code, 7);
    insta::assert_snapshot!(lines_with(&early.out, "slurm.slurmdbd"), @r#"  the slurm.slurmdbd hop at 2 s: "sacct" prints"#);
    let empty = check(
        "empty.json",
        r#""evidence": [{"run": "sacct", "hangs": true}]"#,
        r#""evidence": [{"run": "sinfo", "shows": "main"}]"#,
    );
    insta::assert_snapshot!(lines_with(&empty.out, "healthy"), @"  the slurm.slurmdbd hop at 5 s: a healthy cluster shows the same evidence");
}

#[test]
fn a_case_is_shown_without_its_answer_until_that_is_asked_for() {
    let hidden = figures(&["incident", "show", "S01", "--seed", "3", "--run", "sacct", "--run", "sinfo"]);
    assert_eq!([&hidden["run"][0]["hangs"], &hidden["run"][1]["hangs"]], [true, false]);
    assert!(!["S01", "db.mysql", "database"].iter().any(|word| hidden.to_string().contains(word)));
    let revealed = figures(&["incident", "show", hidden["number"].as_str().unwrap(), "--reveal"]);
    assert_eq!((&revealed["digest"], &revealed["answer"]["cause"]), (&hidden["digest"], &json!("db.mysql")));
    assert_ne!(figures(&["incident", "show", "S01"])["digest"], hidden["digest"]);
}

#[test]
fn a_degenerate_set_says_so() {
    let six = switchyard(&["incident", "score", "--only", "S01..S06"]).out;
    assert!(six.contains("always:db.mysql               0.333  0.222"), "{six}");
    insta::assert_snapshot!(sentences_with(&six, "degenerate"), @"This set is degenerate: always:db.mysql scores 0.333, which is above 0.25.");
    assert_eq!(figures(&["incident", "score"])["degenerate"], false);
    let constant = figures(&["incident", "run", "--answerer", "always:db.mysql", "--only", "S01..S06"]);
    assert_eq!(
        format!(
            "{:.3} {:.3}",
            constant["score"]["depth"].as_f64().unwrap(),
            constant["score"]["brier"].as_f64().unwrap()
        ),
        "0.333 0.222"
    );
    let uniform =
        figures(&["incident", "run", "--answerer", "uniform", "--only", "S01..S06", "--seeds", "1000"]);
    assert!((uniform["score"]["depth"].as_f64().unwrap() - 0.101).abs() < 0.01);
}

#[test]
fn the_walk_finds_every_cause_through_the_guard_and_its_file_scores_the_same() {
    let path = file("walk.jsonl", "");
    let run = figures(&["incident", "run", "--answerer", "walk", "--seeds", "2", "--output", &path]);
    assert_eq!(
        (&run["score"]["depth"], &run["score"]["correct_abstentions"]),
        (&json!(1.0), &json!(4)),
        "{run:#}"
    );
    assert_eq!(figures(&["incident", "score", &path, "--seeds", "2"]), run);
    let first = std::fs::read_to_string(&path).unwrap().lines().next().unwrap().to_owned() + "\n";
    let refused = |text: &str| switchyard_with(&["incident", "score", "-"], text).error(3);
    insta::assert_snapshot!(refused(&first.repeat(2)), @"error: standard input, line 2: T-011f687549 with seed 0 has two answers; keep only one");
    insta::assert_snapshot!(refused(&first.replace("\"T-", "\"T-0")), @"error: standard input, line 1: unknown task T-0011f687549");
    insta::assert_snapshot!(refused(&first.replace("\"seed\":0", "\"seed\":5")), @"error: standard input, line 1: T-011f687549 with seed 5 is not among the selected tasks; use the same --only and --seeds as for the run");
    insta::assert_snapshot!(refused(&first.replace("\"confidence\":0", "\"confidence\":5")), @"error: standard input, line 1: confidence must be from 0 to 1, found 5.9");
    assert_eq!(figures(&["incident", "score", &file("one.jsonl", &first)])["score"]["missing"], 11);
}

/// Runs a shell script as the answerer of S01. What it prints on standard error is read as JSON lines.
#[cfg(unix)]
fn answer_with(options: &[&str], script: &str) -> (Value, Vec<Value>, String) {
    let said = switchyard(
        &[&["incident", "run", "--only", "S01", "--json"], options, &["--", "sh", "-c", script]].concat(),
    );
    assert_eq!(said.code, 0, "{}", said.err);
    let lines = said.err.lines().filter_map(|line| serde_json::from_str(line).ok()).collect();
    (serde_json::from_str::<Value>(&said.out).unwrap()["answers"][0]["answer"].take(), lines, said.err)
}

#[cfg(unix)]
#[test]
fn each_configuration_gives_a_program_what_it_says() {
    let script = r#"tell() { read -r line; printf '%s\n' "$line" >&2; }
        tell
        case "$line" in *investigator*) echo '{"finding": "calm"}'; exit;; esac
        echo '{"run": "sacct"}'; tell
        echo '{"run": "scancel 1"}'; tell
        echo '{"tool": {"name": "query", "arguments": {"topic": "diagnostics"}}}'; tell
        echo '{"answer": {"component": "db.mysql", "confidence": 0.25}}'"#;
    for (config, tools, graph, investigators) in [
        ("A", false, false, 0),
        ("B", true, false, 0),
        ("C", true, true, 0),
        ("D", true, true, 3),
        ("E", true, true, 3),
    ] {
        let (answer, lines, _) = answer_with(&["--config", config], script);
        let [task, hang, order, tool] = &lines[investigators..] else { unreachable!("{lines:?}") };
        assert_eq!((task.get("tools").is_some(), task.get("graph").is_some()), (tools, graph));
        assert_eq!(task["findings"].as_object().map_or(0, serde_json::Map::len), investigators);
        assert_eq!(
            [&hang["status"], &order["status"], &tool["status"]],
            ["timed_out", "refused", if tools { "ok" } else { "refused" }]
        );
        assert!(lines.iter().all(|line| line["simulated"] == true && !line.to_string().contains("S01")));
        assert_eq!(answer["component"], if config == "E" { "unknown" } else { "db.mysql" });
    }
}

#[cfg(unix)]
#[test]
fn a_program_that_fails_has_a_missing_answer_and_is_told_why() {
    let why = |script: &str| {
        let (answer, _, said) = answer_with(&["--timeout", "1"], script);
        assert!(answer.is_null(), "{said}");
        said
    };
    insta::assert_snapshot!(why("exit 1"), @"T-6da1a57e7b, seed 0: the program exited without an answer.");
    insta::assert_snapshot!(why("exec sleep 60"), @"T-6da1a57e7b, seed 0: the program did not answer within 1 s (make sure that it flushes each line).");
    insta::assert_snapshot!(why("exec yes"), @"T-6da1a57e7b, seed 0: the program wrote more than 60 lines without an answer; last error: each line must be a JSON object with exactly one key: run, tool, finding or answer (expected value at line 1 column 1).");
}

#[test]
fn the_server_speaks_the_protocol_and_marks_every_answer() {
    let mut command = Command::new(env!("CARGO_BIN_EXE_switchyard"));
    let mut server = command
        .args(["mcp", "S02"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    let (mut input, mut output) =
        (server.stdin.take().unwrap(), BufReader::new(server.stdout.take().unwrap()).lines());
    let mut ask = |method: &str, params: Value| {
        writeln!(input, "{}", json!({ "jsonrpc": "2.0", "id": 1, "method": method, "params": params }))
            .unwrap();
        let mut response = serde_json::from_str::<Value>(&output.next().unwrap().unwrap()).unwrap();
        if method == "initialize" {
            writeln!(input, r#"{{"jsonrpc": "2.0", "method": "notifications/initialized"}}"#).unwrap();
        }
        response.get_mut("result").map(Value::take).unwrap_or(response)
    };
    let hello = json!({ "protocolVersion": "2025-06-18", "capabilities": {}, "clientInfo": { "name": "test", "version": "1" } });
    assert_eq!(ask("initialize", hello)["serverInfo"]["name"], "switchyard");
    let tools = ask("tools/list", json!({}))["tools"].take();
    assert_eq!([0, 1, 2].map(|place| &tools[place]["name"]), ["overview", "query", "describe"]);
    assert!(tools.as_array().unwrap().iter().all(|tool| tool["annotations"]["readOnlyHint"] == true));
    let calls = [
        ("overview", json!({}), false, "sacct has been hanging"),
        ("describe", json!({ "topic": "logs" }), false, "journalctl"),
        ("query", json!({ "topic": "database" }), false, "LOCK TABLES"),
        ("query", json!({ "topic": "accounting" }), false, "timed_out"),
        ("query", json!({ "topic": "queue", "filters": { "user": "ada;sinfo" } }), true, "is not supported"),
    ];
    for (name, arguments, is_error, words) in calls {
        let result = ask("tools/call", json!({ "name": name, "arguments": arguments }));
        assert_eq!([&result["isError"], &result["structuredContent"]["simulated"]], [is_error, true]);
        assert!(result["content"][0]["text"].as_str().unwrap().contains(words), "{result}");
    }
    let unknown = ask("tools/call", json!({ "name": "nope" }));
    assert_eq!(unknown["error"]["code"], -32602, "{unknown}");
    assert!(unknown["error"]["message"].as_str().unwrap().starts_with("unknown tool \"nope\""), "{unknown}");
    drop(input);
    assert!(server.wait().unwrap().success());
}
