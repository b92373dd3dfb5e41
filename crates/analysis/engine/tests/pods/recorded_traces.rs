//! Compares with whole traces recorded on the real scheduler: the best nodes for each placement, and each
//! run's metrics.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;
use switchyard_kube::{Amounts, KubeScheduler, PodSpec, Profile};
use switchyard_model::{FleetSpec, SimTime};
use switchyard_site::kubernetes::read_scheduler_configuration;
use switchyard_test_data::{recording, recordings_in};

use crate::{measure, trace};

fn table(run: &str, name: &str) -> Vec<Vec<String>> {
    let text = recording(&format!("{run}/{name}"));
    text.lines().skip(1).map(|line| line.split(',').map(str::to_owned).collect()).collect()
}

#[test]
fn the_best_nodes_of_each_placement() {
    let nodes = trace("light", &FleetSpec::k8s_lab()).nodes;
    let (mut equal, mut all) = (0, 0);
    for run in recordings_in("kubernetes/trace/runs") {
        let gpus: BTreeMap<String, u64> = table(&run, "pods.csv")
            .iter()
            .map(|row| (format!("j{}-p{}", row[0], row[1]), row[4].parse().unwrap()))
            .collect();
        let (mut scheduler, mut bound) =
            (KubeScheduler::new(Profile::default(), nodes.clone()), BTreeMap::new());
        for row in table(&run, "decisions.csv") {
            if row[2] == "free" {
                scheduler.remove_pod(bound.remove(&row[3]).unwrap(), SimTime::ZERO);
            } else if row[2] == "choose" {
                let pod = PodSpec::new(Amounts { cpu_milli: 1000, memory_bytes: 0, gpus: gpus[&row[3]] });
                let mut best: Vec<&str> =
                    scheduler.scores(&pod).best().iter().map(|place| &*nodes[*place as usize].name).collect();
                best.sort_unstable();
                (equal, all) = (equal + u32::from(best.join("|") == row[7]), all + 1);
                let chosen = nodes.iter().position(|node| *node.name == row[4]).unwrap() as u32;
                bound.insert(
                    row[3].clone(),
                    scheduler.add_bound_pod(Arc::new(pod), chosen, SimTime::ZERO, SimTime::ZERO),
                );
            }
        }
    }
    eprintln!("{equal} of {all} placements have the same best nodes");
    assert!(all > 8000 && f64::from(equal) >= 0.999 * f64::from(all));
}

/// The real runs are few, and two of them can agree by chance; so the standard deviation is the larger of theirs and ours, and a
/// makespan is known to ten seconds. In the runs `default_v132` the machine was busy, and a failed attempt took 3.5 ms.
#[test]
fn the_measured_means_are_within_two_standard_deviations() {
    let summary: Value = serde_json::from_str(&recording("kubernetes/trace/summary.json")).unwrap();
    let (profile, _) =
        read_scheduler_configuration("", &recording("kubernetes/trace/scheduler.yaml"), "").unwrap();
    let keys = [
        "makespan_h",
        "utilisation",
        "mean_wait_s",
        "p95_wait_s",
        "fragmentation_a",
        "fragmentation_b",
        "fragmentation_c_node",
        "stranded_gang_gpu_h",
    ];
    let mut outside = Vec::new();
    for (jobs, version) in [("light", "1.34"), ("light", "1.32"), ("default", "1.34"), ("default", "1.32")] {
        let group = format!("{jobs}_v{}", version.replace('.', ""));
        let profile = Some(Profile { max_unschedulable_secs: 5, ..profile });
        let attempt = if group == "default_v132" { 3.5 } else { 1.5 };
        let queue = if version == "1.32" { "+queue=1.32" } else { "" };
        let name = format!("K0+speed=60{queue}+attempt={attempt}");
        let own = measure(&trace(jobs, &FleetSpec::k8s_lab()), &name, profile, 20);
        for key in keys {
            let (own, real) = (own(key), &summary["groups"][&group][key]);
            let (mean, sd) = (real["mean"].as_f64().unwrap(), real["sd"].as_f64().unwrap());
            let distance = (own.mean - mean).abs() / sd.max(own.sd.unwrap()).max(mean * 10.0 / 33_000.0);
            eprintln!(
                "{group} {key}: ours {:.4} ± {:.4}, real {mean:.4} ± {sd:.4}, {distance:.1} apart",
                own.mean,
                own.sd.unwrap()
            );
            outside.extend((distance > 2.0).then(|| format!("{group} {key}")));
        }
    }
    assert_eq!(outside, [""; 0]);
}

#[test]
fn a_replay_at_60_times_the_speed_strands_far_more() {
    let trace = trace("default", &FleetSpec::k8s_lab());
    let stranded = |name| measure(&trace, name, None, 5)("stranded_gang_gpu_h").mean;
    let (real_time, compressed) = (stranded("K0"), stranded("K0+speed=60"));
    assert!(compressed > 1.5 * real_time, "{real_time} and {compressed}");
}
