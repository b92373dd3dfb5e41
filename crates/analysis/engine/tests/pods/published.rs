//! Checks the published results of k8s-gpu-scheduler-lab's reference model and slurm-scheduler-lab's S0, to
//! the printed digit.

use switchyard_model::FleetSpec;
use switchyard_runs::pods::{self, Ending};

use crate::{measure, policy, trace};

const COLUMNS: [&str; 12] = [
    "makespan_h",
    "utilisation",
    "mean_wait_s",
    "p95_wait_s",
    "fragmentation_a",
    "fragmentation_b",
    "fragmentation_c_node",
    "fragmentation_c_rack",
    "fragmentation_c_switch",
    "stranded_gang_gpu_h",
    "starvation",
    "size_wait_rho",
];

/// Describes the mismatch with a published row, if any. `published` has hours, percentages and minutes in the
/// order of `keys`, and `-` for unpublished values.
fn row(
    profile: &str,
    fleet: &FleetSpec,
    (name, repeats): (&str, u32),
    keys: &[&str],
    published: &str,
) -> Option<String> {
    let figure = measure(&trace(profile, fleet), name, None, repeats);
    let own = keys.iter().zip(published.split(' ')).map(|(key, printed)| {
        let decimals = printed.split_once('.').map_or(0, |(_, digits)| digits.len());
        let value = figure(key).mean
            * match *key {
                "mean_wait_s" | "p95_wait_s" => 1.0 / 60.0,
                key if key == "utilisation" || key.starts_with("fragmentation") => 100.0,
                _ => 1.0,
            };
        if printed == "-" { printed.to_owned() } else { format!("{value:.decimals$}") }
    });
    let own = own.collect::<Vec<_>>().join(" ");
    (own != published).then(|| format!("{name}:\n  ours      {own}\n  published {published}\n"))
}

#[test]
fn the_default_profile() {
    let rows = [
        ("D-fifo+queue=none", 1, "13.983 71.8 167.9 351.3 21.78 52.4 14.5 45.0 69.7 76.7 1.77"),
        ("D-largest+queue=none", 1, "15.13 66.3 226.1 419.5 0.00 49.4 21.2 48.0 58.5 80.0 0.53 -0.36"),
        ("D-random+queue=none", 1, "14.18 70.7 121.3 - 43.87 66.2 19.5 - - 264 17.02"),
        ("D-fifo", 1, "15.844 63.3 121.7 520.3 29.02 55.7 14.0 37.4 62.2 71.2 7.85 0.56"),
        ("D-largest", 1, "15.376 65.3 126.3 476 23.14 53.6 14.6 37.9 53.9 80.7 7.20 0.58"),
        ("D-random+draws=every-tick", 1, "17.06 58.8 119.7 506.5 28.8 54.4 14.1"),
        ("D-random", 5, "15.6 64.3 122 494 31.9 58.6 17.2 - - 282.7 19.14 0.68"),
        ("D-random+queue=none", 5, "- - - - - 63.6 19.4 - - - 17.51"),
        ("D-preempt", 1, "15.0 66.8 202 435 4.0 42.5 12.4 - - 71.3 1.59 0.28"),
        ("D-preempt+queue=none", 1, "- - - - - 48.4 13.6 - - - 1.66"),
    ];
    let fleet = FleetSpec::k8s_lab();
    let differing = rows.iter().filter_map(|(name, repeats, published)| {
        row("default", &fleet, (name, *repeats), &COLUMNS, published)
    });
    let evictions = row("default", &fleet, ("D-preempt", 1), &["lost_gpu_h"], "110.7");
    let differing: String = differing.chain(evictions).collect();
    assert!(differing.is_empty(), "{differing}");
}

#[test]
fn the_homogeneous_cluster() {
    let rows = [
        ("D-fifo", 1, "18.4", "16.3"),
        ("D-random", 5, "18.5", "22.5"),
        ("D-largest", 1, "25.2", "19.2"),
        ("D-preempt", 1, "17.3", "20.3"),
    ];
    let (fleet, keys) = (FleetSpec::k8s_lab_homogeneous(), ["fragmentation_b", "fragmentation_c_node"]);
    let mut differing = String::new();
    for (name, repeats, without, with) in rows {
        differing.extend(row(
            "default",
            &fleet,
            (&format!("{name}+queue=none"), repeats),
            &keys,
            &format!("{without} {without}"),
        ));
        differing.extend(row("default", &fleet, (name, repeats), &keys, &format!("{with} {with}")));
    }
    assert!(differing.is_empty(), "{differing}");
}

/// Waits are published in seconds: 623.428 and 5485.41; 612.61 and 3416.43. These rows were made with unrounded times, and the trace
/// has milliseconds as its file does, so some last digits are left out.
#[test]
fn the_light_profile() {
    let keys = [
        "makespan_h",
        "mean_wait_s",
        "p95_wait_s",
        "fragmentation_a",
        "fragmentation_c_node",
        "stranded_gang_gpu_h",
    ];
    let rows = [
        ("D-fifo", "9.298611 10.390 91.42 17.031599 14.707139 23.7417"),
        ("D-preempt", "9.6667 10.210 56.94 13.48 20.44065 18.911"),
        ("S0", "- 8.0 - - 19.2 0.0"),
    ];
    let differing: String = rows
        .iter()
        .filter_map(|(name, published)| row("light", &FleetSpec::k8s_lab(), (name, 1), &keys, published))
        .collect();
    assert!(differing.is_empty(), "{differing}");
}

/// The lab counts evicted pods, where `compare` counts the preempted attempts of jobs.
#[test]
fn evicted_pods() {
    for (profile, published) in [("default", 562), ("light", 74)] {
        let trace = trace(profile, &FleetSpec::k8s_lab());
        let schedule = pods::replay(&trace, &policy("D-preempt", None).discipline).unwrap();
        assert_eq!(schedule.spans.iter().filter(|span| span.ending == Ending::Evicted).count(), published);
    }
}
