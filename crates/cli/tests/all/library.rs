//! The library gives the same numbers as the command.

use serde_json::Value;
use switchyard::{Simulation, Table, WarningKind};

use crate::common::{figures, switchyard};
use crate::forecasts::dumps::{dump, ended, gpus, node};

const TRACES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces");

/// The command's JSON, and the same run for the library. `input` is the setting for the positional argument.
fn both(command: &str, input: &str, line: &str) -> (Value, Simulation) {
    let words: Vec<String> = line.split(' ').map(|word| word.replace("TRACES", TRACES)).collect();
    let (mut simulation, mut rest) = (Simulation::new(), words.iter().map(String::as_str).peekable());
    while let Some(word) = rest.next() {
        simulation = match word.strip_prefix("--") {
            Some(key) => simulation.set(key, rest.next_if(|next| !next.starts_with("--")).unwrap_or("on")),
            None => simulation.set(input, word),
        };
    }
    let arguments: Vec<&str> = [command].into_iter().chain(words.iter().map(String::as_str)).collect();
    (figures(&arguments), simulation)
}

/// Round-trips a value through JSON text, so that its floats match those parsed from the command's output.
fn reparsed(value: &Value) -> Value {
    serde_json::from_str(&value.to_string()).unwrap()
}

/// Returns how many of the table's values the command's rows have too.
fn count_same(table: &Table, rows: &Value) -> usize {
    assert_eq!(table.len(), rows.as_array().unwrap().len());
    let cells = table
        .columns()
        .flat_map(|(name, values)| (0..).zip(values).map(move |(row, value)| (name, row, value)));
    let pairs =
        cells.filter_map(|(name, row, value): (_, usize, _)| Some((name, value, rows[row].get(name)?)));
    pairs.inspect(|(name, own, other)| assert_eq!(reparsed(own), **other, "{name}")).count()
}

#[test]
fn replays_agree() {
    for line in [
        "--generate seed-lab:80:2 --policy multifactor-easy",
        "--generate yard:60:1 --policy easy --hardware dgx-h100 --nodes 16 --profiles mixed --failure-rate 900 --checkpoint 10m",
        "--generate k8s-lab:60:0 --policy kube-scheduler --load 1.5",
        "--generate yard:60:1 --policy easy --script TRACES/../crates/scheduling/scheduler/scripts/short-first.rhai",
        "TRACES/sample/jobs.txt --slurm-conf TRACES/sample/slurm.conf --slice 0..80 --overrun extend --bsld-threshold 5min",
    ] {
        let (page, simulation) = both("replay", "trace", line);
        let replay = simulation.replay().unwrap();
        assert_eq!(page["policy"], replay.policy());
        let shared = replay.metrics().iter().filter(|(id, _)| page.get(id).is_some());
        assert!(
            shared
                .inspect(|(id, value)| assert_eq!(
                    reparsed(value).as_f64(),
                    page[id].as_f64(),
                    "{line}: {id}"
                ))
                .count()
                >= 17
        );
    }
}

#[test]
fn comparisons_agree() {
    let (page, simulation) =
        both("compare", "trace", "--generate yard:40:0 --seeds 0..4 --policies fcfs,easy");
    let comparison = simulation.compare().unwrap();
    assert!(count_same(&comparison.runs, &page["runs"]) >= 200);
    let difference = &page["figures"][0]["policies"][1]["difference"];
    let own =
        ["difference", "low", "high"].map(|name| reparsed(&comparison.summary.column(name).unwrap()[1]));
    assert_eq!(
        own.each_ref(),
        [&difference["mean"], &difference["interval_95"][0], &difference["interval_95"][1]]
    );
}

#[test]
fn forecasts_agree() {
    let line = "TRACES/snapshots/example.txt --draws 2 --seed 3 --no-remedies --drain gpu[09-16]";
    let (page, simulation) = both("now", "snapshot", line);
    let forecast = simulation.forecast().unwrap();
    assert_eq!(reparsed(&forecast.details), page);
    assert_eq!(forecast.jobs.column("about").unwrap()[0], page["jobs"][0]["start"]["about"]);
}

#[test]
fn a_scenario_has_the_same_digest_however_it_is_stepped() {
    let (page, simulation) = both("run", "scenario", "TRACES/scenarios/preemption.json --seed 4");
    let mut cluster = simulation.cluster().unwrap();
    cluster.advance(45).unwrap();
    cluster.finish().unwrap();
    assert_eq!(page["digest"], cluster.state().digest);
}

#[test]
fn the_library_knows_every_flag_that_changes_a_result() {
    // The library returns tables instead of writing output, and has no what-if questions or backtests.
    let left_out = "help json full brief metrics horizon starts curves gantt html jobs all job user example script backtest moments what-if resize";
    type Call = fn(&Simulation) -> Option<switchyard::Error>;
    let calls: [(&str, Call); 3] = [
        ("replay", |simulation| simulation.replay().err()),
        ("compare", |simulation| simulation.compare().err()),
        ("now", |simulation| simulation.forecast().err()),
    ];
    for (command, call) in calls {
        let simulation = Simulation::new().set("unknown", 1);
        let simulation = if command == "now" { simulation } else { simulation.set("generate", "yard:1:1") };
        let message = call(&simulation).unwrap().to_string().replace('_', "-");
        let known: Vec<&str> = message.split([' ', ',']).chain(left_out.split(' ')).collect();
        let help = switchyard(&[command, "--help"]).out;
        let flags =
            help.lines().filter_map(|line| line.get(6..)?.strip_prefix("--")?.split([' ', '[']).next());
        let unknown: Vec<&str> = flags.filter(|flag| !known.contains(flag)).collect();
        assert_eq!(unknown, [""; 0], "{command}");
    }
}

#[test]
fn a_pod_that_fits_no_node_raises_a_warning() {
    for (largest, expected) in [(8, vec![]), (9, vec![WarningKind::DroppedJobs])] {
        let path = dump(&[node("n1", gpus(8)), ended("small", gpus(1)), ended("large", gpus(largest))]);
        let (sender, warnings) = std::sync::mpsc::channel();
        let simulation = Simulation::new().on_warning(move |kind, _| sender.send(kind).unwrap());
        simulation.set("trace", path.as_str()).set("policy", "kube-scheduler").replay().unwrap();
        assert_eq!(warnings.try_iter().collect::<Vec<_>>(), expected);
    }
}
