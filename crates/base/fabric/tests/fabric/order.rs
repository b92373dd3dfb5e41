//! The incremental state always agrees with one that is built from scratch.

use std::collections::BTreeMap;

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use switchyard_fabric::{Effect, Health, Part};
use switchyard_model::{GpuSet, JobId, NodeId, Placement, Rate};

use crate::{changes, fabric, on, start};

const NODES: u32 = 8;
const HARDWARE: [&str; 4] = [
    r#"{"base": "dgx-h100", "network": {"nodes_per_leaf": 2, "spines": 2}}"#,
    r#"{"base": "dgx-h100", "network": {"nodes_per_leaf": 4, "spines": 2, "oversubscription": 7}}"#,
    r#"{"base": "pcie", "network": {"nodes_per_leaf": 4, "nics": 2, "rails": 1, "spines": 2, "oversubscription": 3}}"#,
    r#"{"base": "gb200-nvl72", "node": {"per_rack": 4}, "interconnect": {"nodes": 2},
        "network": {"nodes_per_leaf": 1, "spines": 2, "oversubscription": 2}}"#,
];
const PROFILES: [&str; 5] = ["", "none", "dp", "tp:group=2", "moe"];

#[derive(Clone, Debug)]
enum Action {
    /// Ends the job if it runs. Otherwise it starts on those of the wanted GPUs that are free.
    Toggle {
        id: u64,
        profile: usize,
        wanted: Vec<u8>,
    },
    Set(Part, Health),
}

fn action() -> impl Strategy<Value = Action> {
    let gpus = prop_oneof![Just(0), any::<u8>(), (0..8).prop_map(|gpu| 1u8 << gpu)];
    let toggle = (0..6u64, 0..PROFILES.len(), vec(gpus, NODES as usize));
    let part = (0..6usize, 0..NODES, 0..2u32).prop_map(|(kind, node, index)| {
        let parts =
            [Part::Gpu, Part::NvSwitch, Part::NvLink, Part::Nic].map(|part| part(NodeId(node), index));
        [&parts[..], &[Part::Leaf(node), Part::Spine(index)]].concat()[kind]
    });
    let health =
        prop_oneof![Just(Health::Healthy), Just(Health::Failed), (1..100u8).prop_map(Health::Degraded)];
    prop_oneof![
        3 => toggle.prop_map(|(id, profile, wanted)| Action::Toggle { id, profile, wanted }),
        1 => (part, health).prop_map(|(part, health)| Action::Set(part, health)),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn reported_effects_depend_only_on_the_jobs_and_faults(hardware in 0..HARDWARE.len(), actions in vec(action(), 1..30)) {
        let empty = fabric(HARDWARE[hardware], NODES);
        let mut live = empty.clone();
        let mut running: BTreeMap<u64, (usize, Placement, Effect)> = BTreeMap::new();
        for action in actions {
            match action {
                Action::Set(part, health) => prop_assert_eq!(live.set_health(part, health).is_ok(), live.check(part).is_ok()),
                Action::Toggle { id, .. } if running.remove(&id).is_some() => live.end(JobId(id)),
                Action::Toggle { id, profile, wanted } => {
                    let mut placement = on(0..NODES, 0..live.hardware().node.gpus);
                    for (share, wanted) in placement.0.iter_mut().zip(wanted) {
                        let held = running.values().map(|(_, other, _)| other.0[share.node.index()].gpus);
                        share.gpus = held.fold(share.gpus.intersection(GpuSet(wanted.into())), GpuSet::minus);
                    }
                    start(&mut live, id, PROFILES[profile], &placement);
                    running.insert(id, (profile, placement, Effect::Rate(Rate::NOMINAL)));
                }
            }
            for (id, effect) in changes(&mut live) {
                running.get_mut(&id).unwrap().2 = effect;
            }

            let mut fresh = empty.clone();
            live.faults().for_each(|(part, health)| fresh.set_health(part, health).unwrap());
            for (&id, (profile, placement, _)) in running.iter().rev() {
                start(&mut fresh, id, PROFILES[*profile], placement);
            }
            for (&id, (.., reported)) in &running {
                prop_assert_eq!(fresh.effect(JobId(id)).unwrap_or(Effect::Rate(Rate::NOMINAL)), *reported);
                let traffic = live.traffic(JobId(id));
                prop_assert_eq!(&traffic, &fresh.traffic(JobId(id)));
                if let Some(traffic) = traffic {
                    prop_assert!(traffic.best.total() <= traffic.repaired.total());
                    let line_rate = live.hardware().network.nic_gbit_per_s / 8.0;
                    prop_assert!(traffic.nics.iter().all(|nic| (0.0..=line_rate).contains(&nic.gb_per_s)));
                    let is_slow = traffic.now.total() > 1.01 * traffic.best.total();
                    prop_assert!(!is_slow || traffic.bottleneck.is_some(), "{:?}", traffic);
                }
            }
        }
    }
}
