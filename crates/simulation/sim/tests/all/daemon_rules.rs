//! The daemons' rules without a world: the reaper on seeded streams of telemetry, and the validator's demos.

use rand::RngExt as _;
use switchyard_model::{JobId, SimTime, stream};
use switchyard_sim::operations::GpuReading;
use switchyard_sim::operations::attribution::{Attribution, attribute};
use switchyard_sim::operations::reaper::{Allocation, Reaper, Reason, Sample, Signature, Verdict};
use switchyard_sim::operations::validator::{Probe, Severity, validate};

const MINUTE: u64 = 60;

/// Utilization, memory, power, and whether there are processes.
type Load = (u32, u32, u32, bool);
const WORKING: Load = (95, 60_000, 650, true);
const IDLE: Load = (0, 0, 55, false);
const HUNG: Load = (0, 60_000, 120, true);
const STARVED: Load = (7, 60_000, 150, true);

fn sample(secs: u64, (utilisation, memory_mib, watts, has_processes): Load) -> Sample {
    let (utilisation, memory_mib, watts) = (Some(utilisation), Some(memory_mib), Some(watts));
    Sample {
        at: SimTime::from_secs(secs),
        utilisation,
        memory_mib,
        watts,
        has_processes: Some(has_processes),
    }
}

fn job(samples: &[Option<Sample>], is_drained: bool) -> Allocation<'_> {
    Allocation { job: JobId(1), start: SimTime::ZERO, samples, is_drained }
}

/// The test's own record of a telemetry stream. Times are in seconds.
#[derive(Debug, Default)]
struct Record {
    /// The load from `onset` on; `None` for a job that works in bursts to its end.
    waste: Option<Load>,
    onset: u64,
    drain_fails: bool,
    /// Cycles in which a node's sample was missing, unreadable or old.
    holes: Vec<u64>,
    verdicts: Vec<(u64, Verdict)>,
    drained_at: Option<u64>,
}

/// Plays eight hours of jittered cycles. The collector is unreliable during the first three.
fn play(seed: u64, acts_on_absent_evidence: bool) -> Record {
    let mut chance = stream(seed, "telemetry");
    let (waste, onset) = (
        [None, Some(IDLE), Some(HUNG), Some(STARVED)][seed as usize % 4],
        chance.random_range(0..90 * MINUTE),
    );
    let mut record = Record { waste, onset, drain_fails: chance.random_bool(0.3), ..Record::default() };
    let nodes = chance.random_range(1..=4_usize);
    let troubles: Vec<_> = (0..chance.random_range(0..4))
        .map(|_| {
            let (from, lasts) =
                (chance.random_range(0..100 * MINUTE), chance.random_range(MINUTE..80 * MINUTE));
            (from..from + lasts, chance.random_range(0..=nodes), chance.random_range(0..3))
        })
        .collect();
    let mut reaper = Reaper::default();
    for cycle in 1..240 {
        let now = cycle * 2 * MINUTE + chance.random_range(0..20);
        let samples: Vec<_> = (0..nodes)
            .map(|node| {
                let load = match waste {
                    Some(load) if now >= onset => load,
                    // A job counts as working even if only one node is busy, in one cycle out of seven.
                    None if (node, cycle % 7) != (0, 0) => HUNG,
                    _ => WORKING,
                };
                match troubles
                    .iter()
                    .find(|(time, on, _)| time.contains(&now) && (*on == node || *on == nodes))
                {
                    None => Some(sample(now, load)),
                    Some((_, _, 0)) => None,
                    Some((_, _, 1)) => Some(Sample::of(SimTime::from_secs(now), &[None])),
                    Some((time, ..)) => Some(sample(time.start.saturating_sub(4 * MINUTE), IDLE)),
                }
            })
            .collect();
        record.holes.extend(troubles.iter().any(|(time, ..)| time.contains(&now)).then_some(now));
        let allocation = job(&samples, record.drained_at.is_some());
        let Ok(breach) = reaper.judge(&allocation, SimTime::from_secs(now), acts_on_absent_evidence) else {
            continue;
        };
        record.verdicts.push((now, breach.verdict));
        if breach.verdict == Verdict::Drain && !record.drain_fails {
            record.drained_at.get_or_insert(now);
        }
    }
    record
}

#[test]
fn in_300_streams_no_healthy_job_is_hurt_and_all_waste_is_found_in_its_time() {
    let mut cancelled = 0;
    for seed in 0..300 {
        let record = play(seed, false);
        let Record { waste, onset, drain_fails, ref holes, ref verdicts, drained_at } = record;
        let furthest = match waste {
            None => Verdict::Healthy,
            Some(IDLE) if !drain_fails => Verdict::Cancel,
            Some(IDLE | HUNG) => Verdict::Drain,
            Some(_) => Verdict::Alert,
        };
        assert_eq!(
            verdicts.iter().map(|one| one.1).max().unwrap_or_default(),
            furthest,
            "{seed}: {record:?}"
        );
        // Evidence counts from the onset, the end of the warm-up or the last telemetry gap, whichever is latest.
        let clean_since = |at: u64| {
            holes.iter().copied().filter(|hole| *hole < at).max().unwrap_or(0).max(onset).max(15 * MINUTE)
        };
        for (stage, dwell) in
            [(Verdict::Alert, 17 * MINUTE), (Verdict::Drain, 60 * MINUTE), (Verdict::Cancel, 240 * MINUTE)]
        {
            let reached = || verdicts.iter().filter(|one| one.1 >= stage).map(|one| one.0);
            assert!(
                reached().all(|at| at >= clean_since(at) + dwell),
                "{seed}: {stage:?} too early in {record:?}"
            );
            // Three cycles with their jitter: the first sample, the end of the window, and the cycle that acts.
            let due = clean_since(u64::MAX) + dwell.max(20 * MINUTE) + 7 * MINUTE;
            assert!(
                stage > furthest || reached().any(|at| at <= due),
                "{seed}: {stage:?} too late in {record:?}"
            );
        }
        assert!(verdicts.first().is_none_or(|first| first.1 == Verdict::Alert), "{seed}");
        if let Some((at, _)) = verdicts.iter().find(|one| one.1 == Verdict::Cancel) {
            assert!(*at >= drained_at.unwrap() + 20 * MINUTE, "{seed}");
            cancelled += 1;
        }
    }
    assert!(cancelled > 30, "{cancelled}");
}

#[test]
fn without_the_rule_the_same_streams_drain_healthy_jobs() {
    let hurt = (0..300)
        .step_by(4)
        .filter(|seed| play(*seed, true).verdicts.iter().any(|one| one.1 >= Verdict::Drain));
    assert!(hurt.count() >= 3);
}

/// The verdicts of a steady load with a cycle each minute, by minute from 0.
fn steady(load: Load, drained_from: u64) -> Vec<Result<(Signature, Verdict), Reason>> {
    let mut reaper = Reaper::default();
    let mut cycle = |minute| {
        let samples = [Some(sample(minute * MINUTE, load))];
        reaper.judge(&job(&samples, minute >= drained_from), SimTime::from_secs(minute * MINUTE), false)
    };
    (0..400).map(|minute| cycle(minute).map(|breach| (breach.signature, breach.verdict))).collect()
}

#[test]
fn the_stages_come_at_32_and_75_and_255_minutes() {
    let idle = steady(IDLE, 76);
    assert_eq!(
        [idle[14], idle[15], idle[31]],
        [Err(Reason::WarmUp), Err(Reason::TooShort), Err(Reason::TooShort)]
    );
    let verdicts = [32, 74, 75, 254, 255].map(|minute| idle[minute].unwrap().1);
    assert_eq!(verdicts, [Verdict::Alert, Verdict::Alert, Verdict::Drain, Verdict::Drain, Verdict::Cancel]);
    let late = steady(IDLE, 300);
    assert_eq!([319, 320].map(|minute| late[minute].unwrap().1), [Verdict::Drain, Verdict::Cancel]);
}

#[test]
fn the_thresholds_are_15_and_1_percent_of_use_5_of_memory_and_60_watts() {
    let signature = |load| steady(load, 0)[40].map(|breach| breach.0);
    assert_eq!(signature((15, 60_000, 200, true)), Err(Reason::Alive));
    assert_eq!(
        [14, 1].map(|utilisation| signature((utilisation, 60_000, 200, true))),
        [Ok(Signature::Starved); 2]
    );
    assert_eq!(
        [4_078, 4_077].map(|memory| signature((0, memory, 200, true))),
        [Ok(Signature::Hung), Ok(Signature::Unknown)]
    );
    assert_eq!(
        [59, 60].map(|watts| signature((0, 0, watts, false))),
        [Ok(Signature::Idle), Ok(Signature::Unknown)]
    );
}

#[test]
fn a_requeued_job_starts_over() {
    let mut reaper = Reaper::default();
    let mut cycle = |minute, start| {
        let samples = [Some(sample(minute * MINUTE, IDLE))];
        let allocation = Allocation { start: SimTime::from_secs(start * MINUTE), ..job(&samples, false) };
        reaper.judge(&allocation, SimTime::from_secs(minute * MINUTE), false).err()
    };
    assert_eq!((0..40).map(|minute| cycle(minute, 0)).last(), Some(None));
    assert_eq!([cycle(41, 40), cycle(56, 40)], [Some(Reason::WarmUp), Some(Reason::TooShort)]);
}

fn gpu(change: fn(&mut GpuReading)) -> Probe {
    let mut gpu = GpuReading::default();
    change(&mut gpu);
    Probe::Read(gpu)
}

/// epilog-gpu-validator's demos. Its original rules also drained a node for a narrow link.
#[test]
fn the_eight_demos_give_their_exit_codes() {
    let demos = [
        (gpu(|_| {}), Severity::Ok, 0),
        (gpu(|gpu| gpu.remap_pending = true), Severity::Transient, 0),
        (gpu(|gpu| (gpu.celsius, gpu.software_slowdown) = (91, true)), Severity::Transient, 0),
        (gpu(|gpu| gpu.narrow_link = true), Severity::Unknown, 0),
        (gpu(|gpu| gpu.hardware_slowdown = true), Severity::Degraded, 1),
        (gpu(|gpu| gpu.uncorrectable_dram = 2), Severity::Fatal, 1),
        (gpu(|gpu| gpu.remap_failed = true), Severity::Fatal, 1),
        (Probe::Unreadable, Severity::Unknown, 0),
    ];
    for (probe, severity, exit_code) in demos {
        let report = validate(&[(0, probe)], true, false);
        assert_eq!((report.severity, report.exit_code), (severity, exit_code), "{probe:?}");
        assert_eq!(validate(&[(0, probe)], false, false).exit_code, 0);
    }
}

#[test]
fn a_report_has_a_status_and_only_the_worst_reasons() {
    let (sound, slow) = (gpu(|_| {}), gpu(|gpu| gpu.hardware_slowdown = true));
    let status = |probes: &[Probe], enforce| {
        validate(&(0..).zip(probes.iter().copied()).collect::<Vec<_>>(), enforce, false).status
    };
    assert_eq!(
        [status(&[], true), status(&[sound], true), status(&[slow], false)],
        ["no-gpus", "ok", "would-drain"]
    );
    assert_eq!(
        [status(&[Probe::Unreadable], true), status(&[sound, Probe::Unreadable], true)],
        ["not-checked", "partially-checked"]
    );
    let report =
        validate(&[(3, gpu(|gpu| gpu.remap_failed = true)), (2, slow), (1, Probe::Absent)], true, false);
    assert_eq!((report.status, &*report.reason), ("drained", "gpu1:absent,gpu3:remap-failure"));
    assert_eq!(
        validate(&(0..64).map(|slot| (slot, slow)).collect::<Vec<_>>(), true, false).reason.len(),
        200
    );
    let limits = [
        gpu(|gpu| gpu.corrected = 1_000),
        gpu(|gpu| gpu.corrected = 1_001),
        gpu(|gpu| gpu.memory_mib = 4_078),
        gpu(|gpu| gpu.uncorrectable_lifetime = 1),
    ];
    assert_eq!(limits.map(|probe| validate(&[(0, probe)], true, false).exit_code), [0, 1, 1, 0]);
    assert_eq!(validate(&[(0, Probe::Unreadable)], true, true).exit_code, 1);
}

#[test]
fn a_port_is_attributed_to_a_job_only_while_it_is_the_sole_user() {
    let (one, two) = ([JobId(1)], [JobId(1), JobId(2)]);
    assert_eq!(attribute(Some(&one), false), Attribution::Job(JobId(1)));
    assert_eq!(
        [attribute(Some(&two), false), attribute(None, false)],
        [Attribution::Device(2), Attribution::Unknown]
    );
    assert_eq!(attribute(Some(&two), true), Attribution::Job(JobId(1)));
}
