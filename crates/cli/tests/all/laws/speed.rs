//! A job that has the cluster to itself, in as few NVLink domains as possible, takes its recorded runtime.

use switchyard_settings::{Group, table};

use super::{assert_near, check, number};

/// A last domain with few nodes has few NICs for the all-reduce of the gradients, which costs a little.
const TOLERANCE: f64 = 0.08;

#[test]
fn a_job_alone_takes_its_nominal_time_at_every_size() {
    check("alone", 16, |case| {
        let (gpus, profile) =
            (case.draw_hardware().node.gpus, case.one_of(&["dp", "tp", "moe", "moe:group=32", "mixed"]));
        // Other placement rules may spread a job, and these settings are meant to change its runtime or give it company.
        let policy = case.one_of(&["fcfs", "easy-machine", "conservative", "slurm", "slurm-block"]);
        let excluded = [
            &table::POLICY,
            &table::DISCIPLINE,
            &table::PLACEMENT,
            &table::SPEEDUP,
            &table::LOAD,
            &table::SERVICE,
        ];
        case.set("nodes", 288).set("policy", policy).set("profiles", profile);
        case.draw_pair(|setting| setting.group != Group::Failures && !excluded.contains(&setting));
        let rows: String =
            (1..=150).map(|nodes| format!("{},3600,{nodes},{gpus},1\n", 10_000 * nodes)).collect();
        case.write("jobs.csv", &format!("submit,runtime,nodes,gpus_per_node,cpus_per_node\n{rows}"));
        case.run(&["replay", "jobs.csv", "--starts=starts.csv"])?;
        let starts = case.read("starts.csv");
        assert_eq!(starts.lines().count(), 151);
        for row in starts.lines().skip(1) {
            let [start, end] =
                [2, 3].map(|column| row.split(',').nth(column).unwrap().parse::<f64>().unwrap());
            assert!((1.0..=1.0 + TOLERANCE).contains(&((end - start).round() / 3_600.0)), "{row}");
        }
        Some(())
    });
}

#[test]
fn restarts_do_not_slow_a_training_run_down() {
    check("restarts", 10, |case| {
        let size = case.between(3..=60);
        case.draw_hardware();
        case.set("nodes", 2 * size).set("run-nodes", size).set("mix", "training").set("load", "50%gpu");
        case.set("policy", "easy-machine")
            .set("failure-rate", 10)
            .set("repair", "1d")
            .set("checkpoint", "10min")
            .set("checkpoint-write", 0);
        let answer = case.json(&["compare", "--seeds=0", "--what-if=failure-rate=0"]).unwrap();
        for side in 0..2 {
            assert_near(number(&answer["bars"][0]["values"][side]), 30.0 * 86_400.0, TOLERANCE);
        }
        Some(())
    });
}
