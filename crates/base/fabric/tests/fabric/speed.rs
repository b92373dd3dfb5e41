//! Speed by placement and by neighbors. The expected figures were computed separately from the formulas in the manual.

use switchyard_fabric::{Collective, Effect, Hardware, Limit, Profile};
use switchyard_model::{JobId, Placement, Rate, SimDuration};

use crate::{JOB, blamed, changes, fabric, on, start, step};

#[test]
fn the_same_32_gpus_in_three_placements() {
    let cases =
        [(4, 8, "86", "0.507", "5.001"), (8, 4, "166", "0.527", "5.003"), (32, 1, "660", "0.828", "5.043")];
    for (nodes, gpus, all_reduce_ms, short, long) in cases {
        let (mut fabric, placement) = (fabric("dgx-h100", 32), on(0..nodes, 0..gpus));
        let measured = fabric.measure(Collective::AllReduce, 16_000_000_000, &placement).unwrap();
        assert_eq!(format!("{:.0}", measured.time_us / 1000.0), all_reduce_ms);
        assert_eq!(
            measured,
            fabric.hardware().collective(Collective::AllReduce, 16_000_000_000, nodes, gpus)
        );
        start(&mut fabric, 1, "data-parallel:compute=5s", &placement);
        assert_eq!(step(&fabric), long);
        start(&mut fabric, 1, "data-parallel", &placement);
        assert_eq!(step(&fabric), short);
    }
}

#[test]
fn the_rate_is_the_best_step_divided_by_the_actual_one() {
    let mut fabric = fabric("dgx-h100", 32);
    start(&mut fabric, 1, "data-parallel", &on(0..32, 0..1));
    start(&mut fabric, 2, "", &on(0..32, 1..2));
    start(&mut fabric, 3, "none", &on(0..32, 2..3));
    let rate = fabric.rate(JOB);
    assert_eq!(changes(&mut fabric), [(1, Effect::Rate(rate))]);
    // Scattering makes the job take 63% longer.
    assert_eq!(rate.work_in(SimDuration::from_secs(1630)).as_secs_f64().round().to_string(), "999");
    insta::assert_snapshot!(blamed(&fabric), @"Placement: It is spread over 32 nodes but would fit in 4, so more traffic crosses the network.");
}

#[test]
fn a_job_across_two_nvl72_racks_waits_for_its_all_to_alls() {
    let mut fabric = fabric("gb200-nvl72", 72);
    let (one, two) = (on(0..16, 0..4), on((0..8).chain(18..26), 0..4));
    for (placement, millis, seconds, limit) in
        [(one, "0.64", "1.13", Limit::NvLink), (two, "3.39", "1.68", Limit::Network)]
    {
        let measured = fabric.measure(Collective::AllToAll, 256 << 20, &placement).unwrap();
        assert_eq!((&*format!("{:.2}", measured.time_us / 1000.0), measured.limit), (millis, limit));
        start(&mut fabric, 1, "mixture-of-experts", &placement);
        assert_eq!(format!("{:.2}", fabric.traffic(JOB).unwrap().now.total()), seconds);
    }
    let traffic = fabric.traffic(JOB).unwrap();
    let worth_waiting = 10.0 * (traffic.now.total() / traffic.best.total() - 1.0);
    assert_eq!(format!("{worth_waiting:.1}"), "4.9");
}

#[test]
fn packed_jobs_run_at_exactly_their_recorded_speed() {
    for name in Hardware::PRESETS {
        let mut fabric = fabric(name, 288);
        let gpus = fabric.hardware().node.gpus;
        for profile in ["none", "dp", "tp", "moe"] {
            for placement in
                [on(0..1, 0..1), on(0..1, 0..3), on(0..1, 0..gpus), on(0..2, 0..gpus), on(0..16, 0..gpus)]
            {
                start(&mut fabric, 1, profile, &placement);
                assert_eq!(
                    (fabric.rate(JOB), &*blamed(&fabric)),
                    (Rate::NOMINAL, ""),
                    "{name} {profile} {placement}"
                );
            }
        }
    }
}

#[test]
fn tensor_groups_that_straddle_nodes_are_slow() {
    let mut fabric = fabric("dgx-h100", 8);
    start(&mut fabric, 1, "tensor-parallel", &on(0..8, 0..1));
    // 320 all-reduces of 4.893 ms + 0.046 ms of latency + 0.615 ms between the two.
    assert_eq!(step(&fabric), "2.777");
    assert_eq!(fabric.traffic(JOB).unwrap().best, fabric.hardware().best_step(&Profile::TENSOR_PARALLEL, 8));
}

#[test]
fn crossing_a_non_blocking_spine_costs_nothing() {
    let mut fabric = fabric(r#"{"base": "dgx-h100", "network": {"nodes_per_leaf": 4}}"#, 32);
    for id in 0..4 {
        start(&mut fabric, id.into(), "moe", &on((id..32).step_by(4), 0..8));
    }
    assert_eq!(changes(&mut fabric), []);
    assert_eq!(fabric.traffic(JOB).unwrap().uplinks.len(), 64 * 16);
}

#[test]
fn two_rings_on_one_uplink_get_half_each() {
    // Each leaf has four nodes, and uplinks for one.
    let mut fabric =
        fabric(r#"{"base": "dgx-h100", "network": {"nodes_per_leaf": 4, "oversubscription": 4}}"#, 8);
    start(&mut fabric, 1, "dp", &on([0, 1, 4, 5], 0..8));
    assert_eq!((changes(&mut fabric), &*step(&fabric)), (vec![], "0.507"));
    let probe = on([2, 3, 6, 7], 0..8);
    let busy = fabric.measure(Collective::AllReduce, 16_000_000_000, &probe).unwrap();
    assert_eq!(format!("{:.0}", busy.time_us / 1000.0), "166");

    start(&mut fabric, 2, "dp", &probe);
    let slowed = Effect::Rate(fabric.rate(JOB));
    assert_eq!((changes(&mut fabric), &*step(&fabric)), (vec![(1, slowed), (2, slowed)], "0.527"));
    insta::assert_snapshot!(blamed(&fabric), @"Leaf 0: Its uplinks are shared with other jobs. Each GPU gets 200 of 400 Gb/s.");
    assert_eq!(fabric.measure(Collective::AllReduce, 16_000_000_000, &probe), Ok(busy));

    fabric.end(JobId(2));
    assert_eq!(changes(&mut fabric), [(1, Effect::Rate(Rate::NOMINAL))]);
}

#[test]
fn an_all_to_all_fills_oversubscribed_uplinks_by_itself() {
    let mut fabric =
        fabric(r#"{"base": "dgx-h100", "network": {"nodes_per_leaf": 4, "oversubscription": 4}}"#, 8);
    start(&mut fabric, 1, "moe", &on(0..8, 0..8));
    // Four GPUs on each leaf send 32/56 of their traffic up, so each gets 7/16 of a NIC.
    insta::assert_snapshot!(blamed(&fabric), @"Leaf 0: Its uplinks are oversubscribed 4:1. Each GPU gets 175 of 400 Gb/s.");
}

#[test]
fn jobs_on_neighboring_pcie_gpus_share_a_nic() {
    let mut fabric = fabric("pcie", 4);
    start(&mut fabric, 1, "dp", &on(0..4, 0..1));
    start(&mut fabric, 2, "dp", &on(0..4, 2..3));
    let alone = fabric.traffic(JOB).unwrap().now;
    start(&mut fabric, 3, "dp", &on(0..4, 1..2));
    assert_eq!(fabric.traffic(JobId(2)).unwrap().now, alone);
    assert!(fabric.traffic(JOB).unwrap().now.total() > 1.05 * alone.total());
    insta::assert_snapshot!(blamed(&fabric), @"NIC 0 on n1: Shared with another job. Each GPU gets 200 of 400 Gb/s.");
}

#[test]
fn only_rings_that_change_rails_reach_the_spines() {
    let mut fabric = fabric("dgx-h100", 32);
    start(&mut fabric, 1, "dp", &on(0..8, 0..4));
    let aligned = fabric.traffic(JOB).unwrap();
    assert_eq!((aligned.nvlinks.len(), aligned.nics.len(), aligned.uplinks.len()), (32, 32, 0));
    assert!(aligned.nics.iter().all(|nic| nic.leaf == nic.nic && (nic.gb_per_s - 48.0).abs() < 1e-9));

    start(&mut fabric, 1, "dp", &Placement([on(0..4, 0..4).0, on(4..8, 4..8).0].concat()));
    let crossed = fabric.traffic(JOB).unwrap();
    assert_eq!((crossed.now, crossed.uplinks.len()), (aligned.now, 8 * 16));
    assert!(crossed.uplinks.iter().all(|link| (link.gb_per_s - 3.0).abs() < 1e-9));
}
