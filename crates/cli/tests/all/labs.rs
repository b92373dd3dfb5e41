//! Checks that the numbers quoted in the labs match the command's output.

use switchyard_lessons::lab::{Lab, LabList};

use crate::common::{figures, switchyard, switchyard_with};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces/labs/");

/// A command line's output, with whitespace collapsed. Arguments may be single-quoted.
fn output(line: &str) -> String {
    let parts = line.strip_prefix("switchyard ").unwrap().split('\'').enumerate();
    let words = parts.flat_map(
        |(place, part)| if place % 2 == 1 { vec![part] } else { part.split_whitespace().collect() },
    );
    let words: Vec<String> = words.map(|word| word.replace("traces/labs/", FOLDER)).collect();
    let said = switchyard(&words.iter().map(String::as_str).collect::<Vec<_>>());
    assert_eq!(said.code, 0, "{line}: {}", said.err);
    said.out.split_whitespace().flat_map(|word| [word, " "]).collect()
}

fn numbers(text: &str) -> impl Iterator<Item = &str> {
    text.split([' ', '/', ',', '%']).filter(|word| word.parse::<f64>().is_ok())
}

#[test]
fn recorded_measurements_are_reproduced() {
    let bytes = |name: &str| std::fs::read(format!("{FOLDER}{name}.json")).unwrap();
    let list = LabList::read(&bytes("index")).unwrap().0;
    assert_eq!(
        list.iter().map(|entry| usize::from(entry.edition.unwrap_or(1))).sum::<usize>() + 2,
        switchyard_test_data::files_in(FOLDER).len(),
        "only the index and the glossary are unlisted"
    );
    for measured in list
        .iter()
        .filter_map(|entry| Lab::read(str::from_utf8(&bytes(&entry.name)).unwrap()).unwrap().measured)
    {
        let printed: String = measured.commands.iter().map(|line| output(line)).collect();
        assert!(!measured.rows.is_empty(), "{printed}");
        for (label, value, source) in &measured.rows {
            assert!(printed.contains(source), "{label}: no \"{source}\" in {printed}");
            let scale = if value.ends_with(" h") && !source.ends_with(" h") { 60.0 } else { 1.0 };
            let mut exact = numbers(source).map(|number| number.parse::<f64>().unwrap() / scale);
            for shown in numbers(value) {
                let digits = shown.split_once('.').map_or(0, |(_, digits)| digits.len());
                assert!(
                    exact.any(|exact| format!("{exact:.digits$}") == shown),
                    "{label}: {value} from {source}"
                );
            }
        }
    }
}

/// Checks results that the labs state in words instead of digits, such as "a quarter of an hour".
#[test]
fn the_small_cases_come_out_as_their_texts_say() {
    for (name, table) in [
        ("backfill", "Job 3 starts | 01:00 | 01:00 Mean wait | 34 min | 130 min"),
        (
            "time-limits",
            "Mean wait | 103 min | 7 min Job 2 starts | 01:00 | 01:14 Job 3 starts | 03:00 | 00:31",
        ),
        (
            "priorities",
            "Mean wait | 77 min | 173 min Large job starts | 02:30 | 01:00 Last job ends | 04:30 | 04:30",
        ),
        ("kubernetes", "Job 17's wait | 110 min | 35 min"),
        ("gangs", "Job 2 starts | 01:00 | 01:20"),
        (
            "fair-share",
            "Vision's mean wait | 30 min | 150 min Climate's mean wait | 89 min | 59 min Overall mean wait | 77 min | 77 min",
        ),
    ] {
        let printed = output(&format!("switchyard lab traces/labs/{name}.json"));
        assert!(printed.contains(table), "{printed}");
    }
}

#[test]
fn the_goal_on_many_jobs_can_be_met_and_has_the_waits_of_a_replay() {
    let hours = |more: &[&str]| {
        let args = [&["replay", "--generate", "seed-lab:300:1", "--policy", "seed-lab"], more].concat();
        figures(&args)["mean_wait_s"].as_f64().unwrap() / 3_600.0
    };
    let small_first =
        hours(&["--param", "PriorityWeightJobSize=100000", "--param", "PriorityFavorSmall=yes"]);
    let printed = output("switchyard lab traces/labs/priorities.json --press 'Size: small'");
    let (before, after) =
        printed.split_once(&format!("All jobs | {small_first:.1} h | {:.1} h", hours(&[]))).unwrap();
    assert!(before.contains("not met: Mean wait") && after.contains("h met: Mean wait"), "{printed}");
}

#[test]
fn a_label_matches_in_any_case_and_with_or_without_a_final_period() {
    let play = |label: &str| output(&format!("switchyard lab traces/labs/backfill.json --press {label}"));
    assert_eq!(play("Later"), play("later."));
}

#[test]
fn an_error_ends_with_its_location() {
    let said = switchyard_with(&["lab", "-"], "{\"lab\": 1,\n\"titel\": \"\"}");
    assert!(said.code == 3 && said.err.contains("line 2") && said.err.contains("`title`"), "{}", said.err);
    for args in [["--press", "Nowhere"], ["--measure", "nowhere:time"]] {
        let said = switchyard(&["lab", &format!("{FOLDER}leader-lost.json"), args[0], args[1]]);
        assert!(said.code == 3 && said.err.contains(args[1]), "{}", said.err);
    }
}

#[test]
fn released_editions_keep_their_options_and_rows() {
    let printed = output(
        "switchyard lab traces/labs/key-rotation.2.json --press 'Alert on: Test job' --press 'Then: Send key'",
    );
    assert!(printed.contains("The test job caught it"), "{printed}");
    let printed = output("switchyard lab traces/labs/priorities.2.json");
    assert!(printed.contains("Large job's priority"), "{printed}");
}
