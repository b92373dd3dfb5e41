//! Example and property tests for slicing a workload, scaling its load and jittering its submit times.

use proptest::collection::vec;
use proptest::prelude::*;
use switchyard_model::{FleetSpec, SimTime};
use switchyard_traces::{ReadOptions, WriteFormat, read, write};
use switchyard_workload::{LoadScale, PartitionMove, Profile, Shake, Slice, Workload, scale_to};

use crate::common::read_text;

/// Jobs with these submissions, of one processor and 10 s each.
fn jobs(submits: &[u64]) -> Workload {
    let rows = submits
        .iter()
        .zip(1..)
        .map(|(submit, id)| format!("{id} {submit} 3 10 1 -1 -1 1 20 -1 1 7 3 -1 -1 {id} -1 -1\n"));
    read_text(&rows.collect::<String>()).unwrap().0
}

fn seen(workload: &Workload) -> Vec<(u64, f64)> {
    let at = |submit: SimTime| (submit + workload.origin.since(SimTime::ZERO)).as_secs_f64();
    workload.jobs.iter().map(|job| (job.spec.id.0, at(job.spec.submit))).collect()
}

fn sliced(slice: &str) -> Vec<(u64, f64)> {
    let mut workload = jobs(&[100, 200, 3700, 3700, 90_000]);
    slice.parse::<Slice>().unwrap().apply(&mut workload).unwrap();
    assert_eq!(workload.jobs[0].spec.submit, SimTime::ZERO);
    assert_eq!(workload.history.len(), workload.jobs.len());
    seen(&workload)
}

#[test]
fn slices_by_index_and_by_time() {
    assert_eq!(sliced("1..3"), [(2, 200.0), (3, 3700.0)]);
    assert_eq!(sliced("3.."), [(4, 3700.0), (5, 90_000.0)]);
    assert_eq!(sliced("..1"), [(1, 100.0)]);
    // Jobs 3 and 4 arrive exactly an hour after the first, and ranges are half-open.
    assert_eq!(sliced("0h..1h"), [(1, 100.0), (2, 200.0)]);
    assert_eq!(sliced("60m..1d"), [(3, 3700.0), (4, 3700.0)]);
    assert_eq!(sliced("100s.."), [(2, 200.0), (3, 3700.0), (4, 3700.0), (5, 90_000.0)]);
    for text in ["", "1", "2..1", "1..1", "1..2d", "a..b", "1x..2x", "-1..3"] {
        assert!(text.parse::<Slice>().unwrap_err().to_string().starts_with("expected FROM..TO"), "{text}");
    }
    let none = "10d..20d".parse::<Slice>().unwrap().apply(&mut jobs(&[0, 86_400])).unwrap_err();
    insta::assert_snapshot!(none.to_string(), @"test has no jobs in the slice 864000s..1728000s: its 2 jobs were submitted within 1 d");
}

#[test]
fn a_slice_keeps_the_trace_metadata() {
    let mut workload = jobs(&[100, 200, 300]);
    "1..".parse::<Slice>().unwrap().apply(&mut workload).unwrap();
    let mut out = Vec::new();
    write(&workload, WriteFormat::Swf, &mut out).unwrap();
    let out = String::from_utf8(out).unwrap();
    assert!(
        out.ends_with(
            "2 200 3 10 1 -1 -1 1 20 -1 1 7 3 -1 -1 2 -1 -1\n3 300 3 10 1 -1 -1 1 20 -1 1 7 3 -1 -1 3 -1 -1\n"
        ),
        "{out}"
    );
}

/// Three jobs of 10 s on one processor within 60 s ask for half of it.
#[test]
fn load_scales_by_factor_or_percentage() {
    let load = |text: &str| {
        let mut workload = jobs(&[100, 130, 160]);
        text.parse::<LoadScale>().unwrap().apply(&mut workload, 1).unwrap();
        seen(&workload)
    };
    assert_eq!(load("2"), [(1, 100.0), (2, 115.0), (3, 130.0)]);
    assert_eq!(load("100%"), load("2"));
    assert_eq!(load("0.5"), [(1, 100.0), (2, 160.0), (3, 220.0)]);
    for text in ["", "0", "-1", "nan", "inf", "1001", "0%", "x%", "100001%"] {
        assert!(
            text.parse::<LoadScale>().unwrap_err().to_string().starts_with("the load must be a factor"),
            "{text}"
        );
    }
    let at_once = "90%".parse::<LoadScale>().unwrap().apply(&mut jobs(&[5, 5]), 4).unwrap_err();
    assert!(at_once.to_string().starts_with("test can't be scaled to a load of 90%"));
}

proptest! {
    #[test]
    fn shaking_only_moves_submit_times_within_the_bound(
        gaps in vec(0u64..1_000, 1..60), by in 0u32..500, seed: u64,
    ) {
        let submits: Vec<u64> = gaps.iter().scan(50, |at, gap| { *at += gap; Some(*at) }).collect();
        let before = jobs(&submits);
        let mut after = before.clone();
        let shake: Shake = format!("{by}:{seed}").parse().unwrap();
        shake.apply(&mut after);
        let mut again = before.clone();
        shake.apply(&mut again);
        prop_assert_eq!(seen(&again), seen(&after));
        prop_assert!(after.jobs.windows(2).all(|pair| pair[0].spec.submit <= pair[1].spec.submit));
        prop_assert_eq!(after.jobs[0].spec.submit, SimTime::ZERO);
        let old = seen(&before);
        for (id, at) in seen(&after) {
            let was = old.iter().find(|(known, _)| *known == id).unwrap().1;
            prop_assert!((was - at).abs() <= f64::from(by) + 1e-6, "{} {}", was, at);
        }
        prop_assert_eq!(after.jobs.len(), before.jobs.len());
    }

    #[test]
    fn scaling_reaches_the_requested_load(gaps in vec(1u64..1_000, 2..60), percent in 1u32..300, procs in 1u32..64) {
        let submits: Vec<u64> = gaps.iter().scan(0, |at, gap| { *at += gap; Some(*at) }).collect();
        let mut workload = jobs(&submits);
        format!("{percent}%").parse::<LoadScale>().unwrap().apply(&mut workload, procs).unwrap();
        let found = Profile::of(&workload, procs).offered_load.unwrap();
        prop_assert!((found * 100.0 / f64::from(percent) - 1.0).abs() < 1e-3, "{}", found);
    }
}

#[test]
fn a_job_that_asks_for_a_gpu_model_by_name_keeps_its_size() {
    let fleet = r#"{"name": "mixed", "classes": [{"name": "n", "count": 1, "nodes_per_rack": 1,
        "node": {"cpus": 8, "gpus": 4}, "resources": {"gpu:a100": 2, "gpu:t4": 2}}]}"#;
    let fleet = serde_json::from_str::<FleetSpec>(fleet).unwrap().build().unwrap();
    let jobs = br#"{"format": "switchyard-jobs", "jobs": [
        {"id": 1, "submit_s": 0, "runtime_s": 60, "nodes": 1, "each": {"cpus": 1, "gpus": 1}},
        {"id": 2, "submit_s": 100, "runtime_s": 60, "nodes": 1, "each": {"cpus": 1}, "resources": {"gpu:a100": 1}}]}"#;
    let (workload, _) = read("jobs.json", jobs, &ReadOptions::default()).unwrap();
    let gpus: Vec<u32> =
        scale_to(&workload, &fleet).0.jobs.iter().map(|job| job.spec.shape.total().gpus).collect();
    assert_eq!(gpus, [4, 1]);
}

const JOBS: &str = "submit,runtime,cpus,nodes,partition\n0,9,1,1,a\n0,9,1,1,b\n0,9,1,1,c\n0,9,1,1,\n";

fn moved(moves: &[&str]) -> Result<Vec<String>, String> {
    let (mut workload, _) = read("jobs.csv", JOBS.as_bytes(), &ReadOptions::default()).unwrap();
    let moves: Vec<PartitionMove> = moves.iter().map(|text| text.parse().unwrap()).collect();
    PartitionMove::apply(&moves, &mut workload).map_err(|error| error.to_string())?;
    let partition =
        |job: &switchyard_model::Job| job.spec.terms.partition.as_deref().unwrap_or("-").to_owned();
    Ok(workload.jobs.iter().map(partition).collect())
}

#[test]
fn partitions_can_be_swapped_and_a_wildcard_maps_the_rest() {
    assert_eq!(moved(&["a=b", "b=a"]).unwrap(), ["b", "a", "c", "-"]);
    assert_eq!(moved(&["a=x", "*=y"]).unwrap(), ["x", "y", "y", "y"]);
}

#[test]
fn a_misspelled_partition_is_an_error() {
    insta::assert_snapshot!(moved(&["d=a"]).unwrap_err(), @r#"no job is in partition "d"; the jobs use these partitions: a, b, c"#);
    assert!("a".parse::<PartitionMove>().is_err() && "=a".parse::<PartitionMove>().is_err());
}
