//! Failures, repairs and spares against published figures.

use switchyard_model::{
    FailureCause, FailureSource, NodeEvent, NodeId, RecordedFault, Reliability, Repair, SimDuration, SimTime,
    SparePool,
};

const DAY: u64 = 86_400;

fn at_rate(rate: f64, repair: Repair) -> Reliability {
    let mut reliability = Reliability::default();
    (reliability.failure_rate, reliability.repair) = (rate, repair);
    reliability
}

fn failures(reliability: &Reliability, seed: u64, nodes: u32, days: u64) -> Vec<RecordedFault> {
    let mut source = FailureSource::new(reliability, seed, nodes);
    let mut failures = Vec::new();
    while let Some(at) = source.next_at().filter(|at| *at <= SimTime::from_secs(days * DAY)) {
        if let Some(NodeEvent::Failed { node, cause, until }) = source.pop(at) {
            failures.push(RecordedFault::new(node, at, until, cause));
        }
    }
    failures
}

/// Meta reports 419 interruptions in 54 days, 148 of them from faulty GPUs (arXiv 2407.21783, table 5).
#[test]
fn llama_3s_rate_gives_its_interruptions_and_causes() {
    let reliability = at_rate(Reliability::LLAMA3_RATE, Repair::Fixed(SimDuration::ZERO));
    let all: Vec<_> = (0..25).flat_map(|seed| failures(&reliability, seed, 2_048, 54)).collect();
    let gpus = all.iter().filter(|fault| fault.cause == FailureCause::Gpu).count();
    // Three standard errors of a Poisson count, averaged over 25 runs.
    assert!((all.len() as f64 / 25.0 - 419.0).abs() < 12.3, "{}", all.len());
    assert!((gpus as f64 / 25.0 - 148.0).abs() < 7.3, "{gpus}");
    assert_eq!(FailureCause::LLAMA3_COUNTS.iter().map(|(_, count)| count).sum::<u32>(), 419);
}

/// The InfiniteHBD trace has a median of 20 h, a mean of 133 h and a 90th percentile of 311 h.
#[test]
fn typical_repair_times_match_the_public_trace() {
    let faults = failures(&at_rate(5.0, Repair::Typical), 1, 2_000, 2_000);
    let mut hours: Vec<_> = faults.iter().map(|f| f.end.since(f.start).as_secs_f64() / 3_600.0).collect();
    hours.sort_by(f64::total_cmp);
    let mean = hours.iter().sum::<f64>() / hours.len() as f64;
    let figures = [
        (hours[hours.len() / 2], 20.0),
        (mean, 133.0),
        (Repair::Typical.mean().as_secs_f64() / 3_600.0, 133.0),
        (hours[hours.len() * 9 / 10], 311.0),
    ];
    for (drawn, recorded) in figures {
        assert!((drawn / recorded - 1.0).abs() < 0.1, "{drawn} against {recorded}");
    }
}

#[test]
fn a_node_fails_at_the_same_times_whatever_the_cluster_size_or_repair_time() {
    let typical = at_rate(50.0, Repair::Typical);
    let (small, mut large) = (failures(&typical, 7, 16, 100), failures(&typical, 7, 64, 100));
    large.retain(|fault| fault.node.0 < 16);
    assert_eq!(small, large);
    assert_ne!(small, failures(&typical, 8, 16, 100));
    let instant = failures(&at_rate(50.0, Repair::Fixed(SimDuration::ZERO)), 7, 16, 100);
    assert!(instant.len() > small.len(), "a node that is down can't fail");
    assert!(
        small
            .iter()
            .all(|a| instant.iter().any(|b| (a.node, a.start, a.cause) == (b.node, b.start, b.cause)))
    );
}

#[test]
fn lemons_fail_more_often_and_leave_other_nodes_alone() {
    let plain = at_rate(20.0, Repair::Fixed(SimDuration::ZERO));
    let mut sour = plain.clone();
    (sour.lemon_share, sour.lemon_factor) = (0.1, 5.0);
    let source = FailureSource::new(&sour, 3, 100);
    assert_eq!((0..100).filter(|node| source.is_lemon(NodeId(*node))).count(), 10);
    let split = |reliability| -> (Vec<_>, Vec<_>) {
        failures(reliability, 3, 100, 1_000).into_iter().partition(|fault| source.is_lemon(fault.node))
    };
    let (lemons, others) = split(&sour);
    assert_eq!(others, split(&plain).1);
    assert!((900..1_100).contains(&lemons.len()), "{}", lemons.len());
}

#[test]
fn overlapping_recorded_faults_are_one_outage_unless_repairs_are_instant() {
    let fault = |node, start, end| {
        RecordedFault::new(
            NodeId(node),
            SimTime::from_secs(start),
            SimTime::from_secs(end),
            FailureCause::Nic,
        )
    };
    let mut reliability = Reliability {
        fault_trace: vec![fault(1, 20, 50), fault(1, 10, 30), fault(9, 5, 6), fault(1, 50, 60)],
        ..Reliability::default()
    };
    assert_eq!(failures(&reliability, 0, 4, 1), [fault(1, 10, 50), fault(1, 50, 60)]);
    reliability.repair = Repair::Fixed(SimDuration::ZERO);
    assert_eq!(failures(&reliability, 0, 4, 1), [fault(1, 10, 10), fault(1, 20, 20), fault(1, 50, 50)]);
}

#[test]
fn spares_replace_failed_nodes_and_repaired_nodes_refill_the_pool() {
    let mut pool = SparePool::new(6, 2);
    assert_eq!(pool.fail(NodeId(5)), None, "a spare needs no replacement");
    assert_eq!((pool.fail(NodeId(0)), pool.fail(NodeId(1))), (Some(NodeId(4)), None));
    assert!(pool.repair(NodeId(5)), "the cluster is one node short");
    assert!(!pool.repair(NodeId(0)));
    assert_eq!(pool.standby().collect::<Vec<_>>(), [NodeId(0)]);
}

#[test]
fn impossible_settings_name_their_field() {
    let field = |change: fn(&mut Reliability)| {
        let mut reliability = Reliability::default();
        change(&mut reliability);
        reliability.validate(8).err().map(|error| error.field)
    };
    assert_eq!(field(|_| {}), None);
    assert_eq!(field(|r| r.failure_rate = f64::NAN), Some("failure_rate"));
    assert_eq!(field(|r| r.lemon_share = 1.5), Some("lemon_share"));
    assert_eq!(field(|r| r.lemon_factor = 0.5), Some("lemon_factor"));
    assert_eq!(field(|r| r.spares = 8), Some("spares"));
    assert_eq!(field(|r| r.checkpoint = Some(SimDuration::ZERO)), Some("checkpoint_secs"));
    assert_eq!(field(|r| r.restart = SimDuration::MAX), Some("restart_secs"));
}
