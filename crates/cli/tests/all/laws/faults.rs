//! A fault has the same consequences however it comes about, and spares never strand a job.

use serde_json::json;
use switchyard_model::{FailureSource, NodeEvent, Reliability, Repair, SimDuration, SimTime};
use switchyard_settings::{Group, table};

use super::case::Case;
use super::{assert_near, check, number};

#[test]
fn random_failures_equal_their_recording() {
    check("recorded", 12, |case| {
        case.draw_run(20);
        let own = ["failure-rate", "fault-trace", "repair", "lemons", "seed", "failure-seed", "shake"];
        case.draw_pair(|setting| !own.contains(&setting.key));
        let spares = case.between(0..=3);
        let random = case.set("spares", spares).set("failure-rate", 500).set("repair", "1h").replay()?;

        let mut settings = Reliability::default();
        (settings.failure_rate, settings.repair) = (500.0, Repair::Fixed(SimDuration::from_secs(3_600)));
        let mut source = FailureSource::new(&settings, 0, number(&random["nodes"]) as u32);
        let end = SimTime::from_secs(number(&random["makespan_s"]) as u64 + 2 * 86_400);
        let mut table = "node,start (s),end (s)\n".to_owned();
        while let Some((at, event)) = source.next_at().zip(source.pop(end)) {
            if let NodeEvent::Failed { node, until, .. } = event {
                table += &format!("{},{},{}\n", node.0, at.as_secs_f64(), until.as_secs_f64());
            }
        }
        case.write("recorded.csv", &table);
        case.unset("failure-rate");
        let recorded = case.set("fault-trace", "recorded.csv").replay().unwrap();
        for key in ["makespan_s", "mean_wait_s", "interruptions", "never_started"] {
            assert_near(number(&recorded[key]), number(&random[key]), 1e-6);
        }
        Some(())
    });
}

/// Jobs fill every node that isn't a spare, so one that is hit can only restart on a spare.
#[test]
fn injected_faults_get_spares_as_recorded_ones_do() {
    check("injected", 8, |case| {
        let (hardware, jobs, size) = (case.draw_hardware(), case.between(1..=2), case.between(1..=3));
        let (spares, index) = (case.between(1..=2), case.between(0..=jobs * size - 1));
        let node = format!("n{index}");
        let mut faults = vec![
            json!({"crash_node": node}),
            json!({"inject": {"fault": "gpu_failed", "node": node, "gpu": 1}}),
            json!({"break_gpu": {"node": node, "gpu": 1, "fault": "off_bus"}}),
        ];
        if hardware.has_nvlink() && hardware.interconnect.nodes == 1 {
            faults.push(json!({"inject": {"fault": "nvswitch_failed", "node": node, "nvswitch": 0}}));
        }
        let job = json!({"nodes": size, "runs": "10min", "limit": "1h"});
        let mut scenario = json!({"version": 1, "name": "law", "hardware": *hardware.name, "nodes": jobs * size + spares,
            "until": "14min", "workload": {"jobs": vec![job; jobs as usize]}});
        case.write("healthy.json", &scenario.to_string());
        scenario["interventions"] = json!([{"at": "100s", "do": case.one_of(&faults)}]);
        case.write("injected.json", &scenario.to_string());
        case.write("faults.csv", &format!("node,start (s),end (s)\n{index},100,9000\n"));
        case.set("spares", spares).draw_policy();
        let injected = case.json(&["run", "injected.json"])?;
        let recorded = case.json(&["run", "healthy.json", "--fault-trace=faults.csv"])?;
        // Requeues can differ, because the leader may start a job on a dead node before it notices the silence.
        for key in ["finished", "running", "pending"] {
            assert_eq!(injected[key], recorded[key], "{key}");
        }
        Some(())
    });
}

/// Draws a job that needs nearly all of the regular nodes, on a cluster whose spares are in other racks or have fewer GPUs.
fn draw_tight_run(case: &mut Case) {
    let (segment, spares) = (case.one_of(&[2, 3, 6, 9, 18]), case.one_of(&[1, 2, 5, 18]));
    let regular = 18 * case.between(1..=2);
    case.set("spares", spares);
    if case.between(0..=2) == 0 {
        case.set("hardware", "gb200-nvl72").set("nodes", regular + spares).set("policy", "slurm-block");
    } else {
        let class = |name, count, gpus| {
            json!({"name": name, "count": count, "nodes_per_rack": 18,
             "node": {"cpus": 64, "gpus": gpus, "memory_mib": 65_536}})
        };
        let classes = [class("a", regular, 4), class("b", 1, 2), class("c", spares, 4)];
        case.write("fleet.json", &json!({"name": "mixed", "classes": classes}).to_string());
        case.set("fleet", "fleet.json").set("spares", spares + 1).draw_policy();
    }
    let submit = case.one_of(&[0, 20_000]);
    case.write("jobs.csv", &format!("submit,runtime,nodes,gpus_per_node,cpus_per_node,segment\n0,60,1,4,1,\n{submit},36000,{regular},4,1,{segment}\n"));
    let mut faults = "node,start (s),end (s)\n".to_owned();
    for _ in 0..case.between(1..=4) {
        let start = case.between(1_000..=30_000);
        faults +=
            &format!("{},{start},{}\n", case.between(0..=regular - 1), start + case.between(600..=20_000));
    }
    case.write("outages.csv", &faults);
    case.set("fault-trace", "outages.csv").set("checkpoint", "1min");
}

#[test]
fn spares_never_strand_a_job() {
    check("spares", 16, |case| {
        draw_tight_run(case);
        case.draw_pair(|setting| {
            matches!(setting.group, Group::Policy) && *setting != table::POLICY
                || ["restart", "limits"].contains(&setting.key)
        });
        case.unset("fault-trace");
        case.replay().filter(|healthy| healthy["never_started"] == 0)?;
        let with = case.set("fault-trace", "outages.csv").replay()?;
        let without = case.set("spares", 0).replay()?;
        assert_eq!(with["usage"]["outcomes"], without["usage"]["outcomes"]);
        // The job may be on other nodes, so that other faults hit it. Each costs it a few minutes.
        assert!(number(&with["makespan_s"]) < number(&without["makespan_s"]) + 1_800.0);
        Some(())
    });
}

/// Pairs of nodes must share a rack, so replacing one node of a full rack takes two spares.
#[test]
fn a_live_cluster_activates_a_whole_segment_of_spares() {
    let case = Case::new("segment", 0);
    let mut scenario = json!({"version": 1, "name": "law", "hardware": "gb200-nvl72", "nodes": 21, "policy": "slurm-block",
        "until": "10min", "workload": {"jobs": [{"nodes": 18, "segment": 2, "runs": "5min", "limit": "1h"}]}});
    let faults =
        [json!({"crash_node": "n0"}), json!({"drain": {"node": "n0", "reason": "fan", "down": true}})];
    for fault in faults {
        scenario["interventions"] = json!([{"at": "100s", "do": fault}]);
        case.write("run.json", &scenario.to_string());
        assert_eq!(
            case.json(&["run", "run.json", "--spares=3", "--restart=0"]).unwrap()["finished"],
            1,
            "{fault}"
        );
    }
}
