//! Job options that control node sharing, and where and for how long a job may run.
//!
//! A test that names a recording reproduces a scenario recorded on Slurm 26.05.3, with times rounded to minutes.

use switchyard_model::{
    AdvanceReservation, JobConstraints, JobId, JobSpec, NodeId, Partition, Resources, Shape, SimDuration,
    SimTime, Site,
};
use switchyard_scheduler::{PlacementRule, Policy, Run, SlurmSettings};
use switchyard_traces::ReadOptions;

use super::by_hand::policies;
use super::{racks, run, spec, start_of};

/// Slurm with backfill cycles that plan to the second.
fn slurm() -> Policy {
    let mut settings = SlurmSettings::default();
    settings.set("SchedulerParameters", "bf_interval=5,bf_resolution=1").unwrap();
    settings.policy().unwrap()
}

fn on_nodes(nodes: u32, site: Site, jobs: &[JobSpec]) -> Run {
    run(racks(1, nodes).build().unwrap(), site, jobs, &slurm())
}

/// The minute in which each job starts.
fn minutes<const N: usize>(run: &Run) -> [u64; N] {
    std::array::from_fn(|index| start_of(run, index as u64 + 1).0 / 60)
}

fn with(mut spec: JobSpec, change: impl FnOnce(&mut JobConstraints)) -> JobSpec {
    change(&mut spec.terms);
    spec
}

fn reservation(name: &str, nodes: std::ops::Range<u32>, from: u64, to: u64) -> Site {
    let (start, end, nodes) = (SimTime::from_secs(from), SimTime::from_secs(to), nodes.map(NodeId).collect());
    let one = AdvanceReservation {
        name: name.into(),
        start,
        end,
        nodes,
        users: vec!["alice".into()],
        accounts: vec![],
    };
    Site { reservations: vec![one], ..Site::default() }
}

fn two_partitions() -> Site {
    let partition = |name, nodes: [u32; 2]| Partition::new(name, Some(nodes.map(NodeId).into()));
    Site { partitions: vec![partition("cpu", [0, 1]), partition("gpu", [2, 3])], ..Site::default() }
}

#[test]
fn options_are_keys_in_files_and_no_features() {
    let text = r#"{"segment": 8, "features": ["ib"], "switch_wait_s": 1.5, "spread_segments": false}"#;
    let terms: JobConstraints = serde_json::from_str(text).unwrap();
    let mut built = JobConstraints { features: vec!["ib".into()], ..JobConstraints::default() };
    built.options.switch_wait = Some(SimDuration::from_micros(1_500_000));
    built.options.segment = Some(8);
    assert_eq!((&terms, terms.features.len()), (&built, 1));
    let written = serde_json::to_value(&terms).unwrap();
    assert_eq!((&written["segment"], &written["features"]), (&8.into(), &vec!["ib"].into()));
    assert_eq!(serde_json::from_value::<JobConstraints>(written).unwrap(), terms);
    for (text, said) in [
        (r#"{"segmnet": 8}"#, "`segment`"),
        (r#"{"segment": 8, "segment": 4}"#, "duplicate field `segment`"),
        (r#"{"switch_wait_s": -1}"#, "0 or more seconds"),
    ] {
        let error = serde_json::from_str::<JobConstraints>(text).unwrap_err().to_string();
        assert!(error.contains(said), "{error}");
    }
}

#[test]
fn traces_carry_segments_and_switches() {
    let read = |text: &'static str| {
        let workload = switchyard_traces::read("jobs", text.as_bytes(), &ReadOptions::default()).unwrap().0;
        let options = |terms: &JobConstraints| {
            let wait = terms.options.switch_wait.map(SimDuration::as_secs_f64);
            (terms.options.segment, terms.options.switches, wait)
        };
        workload.jobs.iter().map(|job| options(&job.spec.terms)).collect::<Vec<_>>()
    };
    let expected = [(Some(8), None, None), (None, Some(2), Some(90.0))];
    assert_eq!(read("id,submit,runtime,nodes,segment,switches\n1,0,60,16,8,\n2,0,60,16,,2@1:30\n"), expected);
    let sacct = "JobID|State|Submit|Start|Elapsed|NCPUS|SubmitLine\n\
        1|COMPLETED|2026-01-01T00:00:00|2026-01-01T00:00:00|00:01:00|16|sbatch --segment=8 a.sh\n\
        2|COMPLETED|2026-01-01T00:00:00|2026-01-01T00:00:00|00:01:00|16|sbatch --switches=2@1:30 b.sh\n";
    assert_eq!(read(sacct), expected);
    assert_eq!(read("id,submit,runtime,nodes,segment\n1,0,60,16,retail\n"), [(None, None, None)]);
}

/// The recording `time-min`: maintenance begins in the fourth minute.
#[test]
fn backfill_lowers_a_time_limit_as_far_as_time_min() {
    let at_least = |id, minutes: u64| {
        with(spec(id, 1, 240), |terms| {
            terms.options.time_min = Some(SimDuration::from_secs(minutes * 60));
        })
    };
    let jobs = [spec(1, 3, 60), at_least(2, 2), spec(3, 1, 240), at_least(4, 3), spec(5, 1, 120)];
    let run = on_nodes(3, reservation("maint", 0..3, 220, 360), &jobs);
    assert_eq!(minutes(&run), [0, 1, 6, 6, 1]);
    let length =
        |id| run.spans.iter().find(|span| span.job == JobId(id)).map(|span| span.end.since(span.start));
    assert_eq!([length(2), length(4)], [120, 240].map(|secs| Some(SimDuration::from_secs(secs))));
}

/// The recording `heterogeneous`: job 5 would fit before the components 3 and 4, but Slurm doesn't backfill it.
#[test]
fn the_components_of_a_heterogeneous_job_start_together() {
    let to = |partition: &str, spec| with(spec, |terms| terms.partition = Some(partition.into()));
    let part = |spec| with(spec, |terms| terms.options.heterogeneous_job = Some("3".into()));
    let jobs = [
        spec(1, 2, 60),
        to("gpu", spec(2, 2, 240)),
        part(spec(3, 1, 120)),
        part(to("gpu", spec(4, 2, 120))),
        spec(5, 2, 120),
        spec(6, 2, 240),
    ];
    let run = on_nodes(4, two_partitions(), &jobs);
    assert_eq!(minutes(&run), [0, 0, 4, 4, 6, 8]);
    assert_eq!(start_of(&run, 3).0, start_of(&run, 4).0);
}

/// The recording `magnetic-reservation`.
#[test]
fn a_magnetic_reservation_attracts_the_jobs_of_its_users() {
    let of_alice = |spec| {
        let spec = JobSpec { user: "alice".into(), ..spec };
        with(spec, |terms| terms.options.magnetic_reservation = Some("team".into()))
    };
    let jobs = [
        spec(1, 2, 240),
        of_alice(spec(2, 2, 60)),
        spec(3, 1, 120),
        of_alice(spec(4, 2, 120)),
        of_alice(spec(5, 1, 120)),
        spec(6, 2, 60),
    ];
    let run = on_nodes(4, reservation("team", 2..4, 0, 1800), &jobs);
    assert_eq!(minutes(&run), [0, 0, 4, 1, 3, 6]);
    let elsewhere =
        on_nodes(4, reservation("team", 2..4, 0, 1800), &[1, 2].map(|id| of_alice(spec(id, 2, 60))));
    assert_eq!([1, 2].map(|id| start_of(&elsewhere, id)), [(0, "2-3".into()), (0, "0-1".into())]);
}

#[test]
fn a_job_with_several_partitions_starts_once_in_whichever_is_free_first() {
    let either = |spec| with(spec, |terms| terms.options.more_partitions = vec!["gpu".into()]);
    let gpu = with(spec(2, 2, 120), |terms| terms.partition = Some("gpu".into()));
    let run = on_nodes(
        4,
        two_partitions(),
        &[spec(1, 2, 600), gpu, either(spec(3, 2, 900)), either(spec(4, 2, 60))],
    );
    assert_eq!([3, 4].map(|id| start_of(&run, id)), [(120, "2-3".into()), (600, "0-1".into())]);
    assert_eq!(run.spans.len(), 4);
}

#[test]
fn exclusive_user_keeps_other_users_away_in_both_directions() {
    let job = |id, user: &str, exclusive| {
        let shape = Shape::Nodes { nodes: 1, per_node: Resources::cpus(1) };
        let spec = JobSpec { user: user.into(), shape, ..spec(id, 1, 60) };
        with(spec, |terms| terms.options.exclusive_user = exclusive)
    };
    let jobs = [job(1, "alice", true), job(2, "alice", false), job(3, "bob", false), job(4, "carol", true)];
    for policy in policies(PlacementRule::FirstFit) {
        let run = run(racks(1, 1).build().unwrap(), Site::default(), &jobs, &policy);
        assert_eq!(minutes(&run), [0, 0, 1, 2], "{}", policy.name);
    }
}

#[test]
fn exclusive_topo_keeps_other_jobs_out_of_the_block_in_both_directions() {
    let alone = |spec| with(spec, |terms| terms.options.exclusive_topology = true);
    let jobs = [alone(spec(1, 2, 60)), spec(2, 2, 600), alone(spec(3, 2, 60)), spec(4, 3, 60)];
    for policy in policies(PlacementRule::Block) {
        let run = run(racks(2, 4).build().unwrap(), Site::default(), &jobs, &policy);
        assert_eq!(minutes(&run), [0, 0, 1, 2], "{}", policy.name);
    }
}
