//! What each faulty part does to running jobs.

use switchyard_fabric::{Collective, Effect, Fabric, Health, MeasureError, Part};
use switchyard_model::{GpuSet, JobId, NodeId, Rate};

use crate::{JOB, blamed, changes, fabric, on, start, step};

fn four_nodes() -> Fabric {
    let mut fabric = fabric("dgx-h100", 32);
    start(&mut fabric, 1, "data-parallel", &on(0..4, 0..8));
    fabric
}

#[test]
fn one_bad_part_slows_all_32_gpus() {
    let (nic, gpu) = (Part::Nic(NodeId(2), 5), Part::Gpu(NodeId(3), 0));
    let cases = [
        (nic, 50, "0.527", "NIC 5 on n03: Running at 200 of 400 Gb/s."),
        (nic, 25, "0.599", "NIC 5 on n03: Running at 100 of 400 Gb/s."),
        (gpu, 70, "0.719", "GPU 0 on n04: Running at 70% of full speed."),
        (Part::Leaf(2), 50, "0.527", "Leaf 2: Running at 200 of 400 Gb/s."),
        (
            Part::NvLink(NodeId(0), 1),
            50,
            "0.528",
            "NVLink of GPU 1 on n01: NVLink is running at 225 of 450 GB/s.",
        ),
        // The chip has 5 of a GPU's 18 links.
        (
            Part::NvSwitch(NodeId(1), 0),
            10,
            "0.513",
            "NVSwitch 0 on n02: NVLink is running at 338 of 450 GB/s.",
        ),
    ];
    let mut fabric = four_nodes();
    for (part, percent, seconds, reason) in cases {
        fabric.set_health(part, Health::Degraded(percent)).unwrap();
        assert_eq!(
            (step(&fabric), blamed(&fabric)),
            (seconds.into(), format!("{reason} All 32 GPUs wait for it."))
        );
        assert_eq!(format!("{:.3}", fabric.traffic(JOB).unwrap().repaired.total()), "0.507");
        assert_eq!(changes(&mut fabric).len(), 1);
        fabric.set_health(part, Health::Healthy).unwrap();
        assert_eq!(changes(&mut fabric), [(1, Effect::Rate(Rate::NOMINAL))]);
    }
}

#[test]
fn a_scattered_job_with_a_slow_nic_sends_12_gb_per_second_everywhere() {
    let mut fabric = fabric("dgx-h100", 32);
    start(&mut fabric, 1, "dp", &on(0..8, 4..8));
    fabric.set_health(Part::Nic(NodeId(7), 5), Health::Degraded(25)).unwrap();
    let traffic = fabric.traffic(JOB).unwrap();
    let steps = [traffic.now, traffic.repaired, traffic.best].map(|step| format!("{:.3}", step.total()));
    assert_eq!(steps, ["0.824", "0.527", "0.507"]);
    assert!(traffic.nics.iter().all(|nic| (nic.gb_per_s - 12.0).abs() < 1e-9));
}

#[test]
fn a_dead_nic_or_leaf_leaves_seven_eighths() {
    for (part, name) in [(Part::Nic(NodeId(1), 3), "NIC 3 on n02"), (Part::Leaf(3), "Leaf 3")] {
        let mut fabric = four_nodes();
        fabric.set_health(part, Health::Failed).unwrap();
        let reason = format!("{name}: Down. Other NICs carry its traffic. Each GPU gets 350 of 400 Gb/s.");
        assert_eq!((step(&fabric), blamed(&fabric)), ("0.509".into(), reason));
        assert!(fabric.traffic(JOB).unwrap().nics.iter().all(|nic| (nic.node, nic.nic) != (NodeId(1), 3)));
    }
}

#[test]
fn a_job_without_a_network_path_hangs_until_a_repair() {
    let mut fabric = four_nodes();
    start(&mut fabric, 2, "dp", &on(4..5, 0..8));
    for leaf in 0..8 {
        fabric.set_health(Part::Leaf(leaf), Health::Failed).unwrap();
    }
    assert_eq!(changes(&mut fabric), [(1, Effect::Rate(Rate::ZERO))]);
    insta::assert_snapshot!(blamed(&fabric), @"Leaf 0: Down. There is no other path, so the job hangs until it is repaired.");
    assert_eq!(fabric.measure(Collective::AllReduce, 1024, &on(6..8, 0..8)), Err(MeasureError::NoPath));
    fabric.set_health(Part::Leaf(7), Health::Healthy).unwrap();
    // One NIC per node, as if each node had one GPU.
    assert_eq!(step(&fabric), "0.824");
}

#[test]
fn a_spine_matters_only_when_the_uplinks_are_full() {
    let mut fabric = fabric(r#"{"base": "dgx-h100", "network": {"nodes_per_leaf": 4, "spines": 2}}"#, 8);
    for id in 0..2 {
        start(&mut fabric, id.into(), "dp", &on([id, id + 4], 0..8));
    }
    fabric.set_health(Part::Spine(1), Health::Failed).unwrap();
    assert_eq!(changes(&mut fabric), []);
    assert!(fabric.traffic(JOB).unwrap().uplinks.iter().all(|link| link.spine == 0));
    for id in 2..4 {
        start(&mut fabric, id.into(), "dp", &on([id, id + 4], 0..8));
    }
    assert_eq!(changes(&mut fabric).len(), 4);
    insta::assert_snapshot!(blamed(&fabric), @"Spine 1: Down, so the uplinks of leaf 0 are saturated. Each GPU gets 200 of 400 Gb/s.");
    fabric.set_health(Part::Spine(0), Health::Failed).unwrap();
    assert_eq!(fabric.rate(JOB), Rate::ZERO);
}

#[test]
fn a_failed_nvswitch_aborts_the_nvlink_jobs_of_its_whole_rack() {
    let mut fabric = fabric("gb200-nvl72", 36);
    start(&mut fabric, 1, "dp", &on(0..2, 0..4));
    start(&mut fabric, 2, "", &on(16..18, 0..1));
    start(&mut fabric, 3, "dp", &on(5..6, 0..1));
    start(&mut fabric, 4, "none", &on(6..7, 0..4));
    start(&mut fabric, 5, "dp", &on(18..20, 0..4));
    fabric.set_health(Part::NvSwitch(NodeId(9), 17), Health::Failed).unwrap();
    let chip = Part::NvSwitch(NodeId(0), 17);
    assert_eq!(changes(&mut fabric), [(1, Effect::Abort(chip)), (2, Effect::Abort(chip))]);
    assert_eq!((fabric.unusable(NodeId(17)), fabric.unusable(NodeId(18))), (GpuSet::first(4), GpuSet(0)));
    assert_eq!(fabric.part_name(chip), "NVSwitch 17 for n01 through n18");
    assert_eq!(
        fabric.measure(Collective::AllReduce, 1024, &on(9..10, 0..1)),
        Err(MeasureError::Failed(chip))
    );
    fabric.set_health(Part::NvSwitch(NodeId(3), 17), Health::Healthy).unwrap();
    assert_eq!(fabric.faults().count(), 0);
}

#[test]
fn a_failed_gpu_or_nvlink_affects_only_its_own_job() {
    for part in [Part::Gpu(NodeId(0), 2), Part::NvLink(NodeId(0), 2)] {
        let mut fabric = fabric("dgx-a100", 1);
        start(&mut fabric, 1, "tp", &on(0..1, 0..4));
        start(&mut fabric, 2, "tp", &on(0..1, 4..8));
        fabric.set_health(part, Health::Failed).unwrap();
        assert_eq!(changes(&mut fabric), [(1, Effect::Abort(part))]);
        assert_eq!((fabric.unusable(NodeId(0)), fabric.rate(JobId(2))), (GpuSet(0b100), Rate::NOMINAL));
    }
}

#[test]
fn parts_that_do_not_exist_are_refused() {
    let mut fabric = fabric("pcie", 2);
    let mut error = |part, health| fabric.set_health(part, health).unwrap_err().to_string();
    insta::assert_snapshot!(error(Part::NvSwitch(NodeId(0), 0), Health::Failed), @"NVSwitch 0 on n1 doesn't exist on this hardware");
    insta::assert_snapshot!(error(Part::Nic(NodeId(1), 4), Health::Failed), @"NIC 4 on n2 doesn't exist; valid numbers are 0 to 3");
    insta::assert_snapshot!(error(Part::Gpu(NodeId(9), 0), Health::Failed), @"GPU 0 on node 9 doesn't exist on this hardware");
    insta::assert_snapshot!(error(Part::Spine(0), Health::Degraded(0)), @"a degraded part runs at 1% to 99% of full speed, not 0%");
}

#[test]
fn without_failover_a_dead_nic_or_leaf_aborts_only_the_jobs_that_send_through_it() {
    for (part, nodes) in [(Part::Nic(NodeId(1), 3), 1), (Part::Leaf(3), 32)] {
        let mut fabric = fabric("dgx-h100", 32).with_nic_failover(false);
        start(&mut fabric, 1, "", &on(0..2, 2..4));
        start(&mut fabric, 2, "dp", &on(0..2, 4..8));
        start(&mut fabric, 3, "dp", &on(2..3, 0..8));
        start(&mut fabric, 4, "none", &on(3..5, 0..8));
        changes(&mut fabric);
        fabric.set_health(part, Health::Failed).unwrap();
        assert_eq!(changes(&mut fabric), [(1, Effect::Abort(part))]);
        assert_eq!((fabric.unusable(NodeId(1)), fabric.nodes_of(part).len()), (GpuSet(0b1000), nodes));
        fabric.set_health(part, Health::Healthy).unwrap();
        assert_eq!(fabric.unusable(NodeId(1)), GpuSet(0));
    }
}

/// Megatron training on two servers with 8 H100s each, after one NIC fails (Wang et al., arXiv 2512.25059, and
/// `fig/R2CC-Megatron.png` in github.com/r2cc-project/R-2CCL). Our profiles are the defaults, and aren't fitted to these jobs.
#[test]
fn a_dead_nic_compared_with_the_r2ccl_measurements() {
    // Tokens per second: healthy, standard NCCL, with failover, and with the traffic rebalanced.
    let measured = [("dp", [314_618.0, 0.0, 300_151.0, 310_516.0]), ("tp", [8_340.0, 0.0, 8_233.0, 8_309.0])];
    let losses = measured.map(|(profile, tokens): (_, [f64; 4])| {
        let [aborted, continued] = [false, true].map(|has_failover| {
            let mut fabric = fabric("dgx-h100", 2).with_nic_failover(has_failover);
            start(&mut fabric, 1, profile, &on(0..2, 0..8));
            fabric.set_health(Part::Nic(NodeId(0), 0), Health::Failed).unwrap();
            let steps = fabric.traffic(JOB).filter(|_| fabric.rate(JOB) > Rate::ZERO);
            steps.map_or(0.0, |steps| steps.repaired.total() / steps.now.total())
        });
        let shares =
            [tokens[1] / tokens[0], aborted, tokens[2] / tokens[0], tokens[3] / tokens[0], continued];
        shares.map(|share| format!("{:.2}", 100.0 * (1.0 - share))).join(" ")
    });
    assert_eq!(losses, ["100.00 100.00 4.60 1.30 0.00", "100.00 100.00 1.28 0.37 0.08"]);
}
