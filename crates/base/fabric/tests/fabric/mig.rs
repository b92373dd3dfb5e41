//! MIG placements, and the typed GPUs that they become.

use std::collections::BTreeSet;

use switchyard_fabric::{Effect, Fabric, Hardware, Health, MigInstance, Part, Profile};
use switchyard_model::{FleetSpec, GpuSet, JobId, NodeId, Rate};

use crate::{JOB, changes, fabric, on, spec, start};

fn h100() -> Hardware {
    "dgx-h100".parse().unwrap()
}

fn divided(entries: &str) -> String {
    format!(r#"{{"base": "dgx-h100", "mig": [{entries}]}}"#)
}

fn maximal_layouts(hardware: &Hardware, layout: &[MigInstance], found: &mut BTreeSet<Vec<String>>) {
    let mut fits = hardware.mig_fits(layout.iter().map(|mig| mig.slot_mask()).sum());
    fits.retain(|mig| mig.profile.id != 15);
    if fits.is_empty() {
        found.insert(layout.iter().map(ToString::to_string).collect());
    }
    for mig in fits.into_iter().filter(|mig| layout.last().is_none_or(|last| last.start < mig.start)) {
        maximal_layouts(hardware, &[layout, &[mig]].concat(), found);
    }
}

#[test]
fn there_are_19_maximal_layouts_with_14_mixes() {
    let mut layouts = BTreeSet::new();
    maximal_layouts(&h100(), &[], &mut layouts);
    let mix = |layout: &Vec<String>| {
        let mut sizes: Vec<u8> = layout.iter().map(|mig| mig.as_bytes()[0]).collect();
        sizes.sort_unstable();
        sizes
    };
    assert_eq!((layouts.len(), layouts.iter().map(mix).collect::<BTreeSet<_>>().len()), (19, 14));
    for layout in layouts {
        divided(&format!(r#"{{"layout": {layout:?}}}"#)).parse::<Hardware>().unwrap().fleet(1).unwrap();
    }
}

#[test]
fn four_free_slices_may_fit_neither_a_3g_nor_a_4g() {
    let sizes = |used| h100().mig_fits(used).iter().map(|mig| mig.profile.slices).collect::<BTreeSet<_>>();
    assert_eq!(sizes(0b010_0011), [1, 2].into());
    assert_eq!(sizes(0b111_0000), [1, 2, 3, 4].into());
}

#[test]
fn profiles_are_named_by_the_memory_of_the_gpu() {
    let names = |hardware: &str| {
        let profiles = hardware.parse::<Hardware>().unwrap().mig_profiles();
        profiles.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(names("dgx-h100"), "1g.10gb 1g.20gb 2g.20gb 3g.40gb 4g.40gb 7g.80gb");
    assert_eq!(
        names(r#"{"base": "dgx-a100", "gpu": {"memory_gb": 40}}"#),
        "1g.5gb 1g.10gb 2g.10gb 3g.20gb 4g.20gb 7g.40gb"
    );
    assert_eq!(names("pcie"), "1g.24gb 2g.48gb 4g.96gb");
    let in_pcie = |gpu| format!(r#"{{"base": "pcie", "gpu": {{{gpu}}}}}"#);
    assert_eq!(names(&in_pcie(r#""model": "A30", "memory_gb": 24, "mig": true"#)), "1g.6gb 2g.12gb 4g.24gb");
    assert_eq!(names(&in_pcie(r#""model": "l40s", "memory_gb": 48"#)), "");
    let h100: Hardware = in_pcie(r#""model": "h100", "memory_gb": 80, "mig": true"#).parse().unwrap();
    assert_eq!(names(&serde_json::to_string(&h100).unwrap()), names("dgx-h100"));
}

/// The placements are those that `nvidia-smi mig -lgipp` prints: {0,3,6,9}:3, {0,6}:6 and {0}:12.
#[test]
fn an_rtx_pro_6000_has_four_slices() {
    let rtx = |layout| format!(r#"{{"base": "pcie", "mig": [{{"gpus": [0], "layout": [{layout}]}}]}}"#);
    let halves: Hardware = rtx(r#""2g.48gb", "2g.48gb""#).parse().unwrap();
    assert_eq!(halves.mig[0].layout.iter().map(|mig| mig.start).collect::<Vec<_>>(), [0, 6]);
    assert!(rtx(r#""2g.48gb", "2g.48gb", "1g.24gb""#).parse::<Hardware>().is_err());
    assert!(rtx(r#""1g.12gb""#).parse::<Hardware>().is_err());
    let mut fabric = fabric(&rtx(r#""1g.24gb@9""#), 1);
    start(&mut fabric, 1, "none", &on(0..1, 0..1));
    assert_eq!(fabric.rate(JOB), Rate::from_millionths(250_000));
}

#[test]
fn instances_become_typed_gpus_and_nodes_stay_in_place() {
    let text = divided(r#"{"nodes": ["n2"], "gpus": [1, 6], "layout": ["3g.40gb", "2g.20gb@0", "1g.10gb"]}"#);
    let hardware: Hardware = text.parse().unwrap();
    let spec = hardware.apply(&FleetSpec::yard()).unwrap();
    assert_eq!(hardware.apply(&spec).as_ref(), Ok(&spec));
    let (fleet, yard) = (spec.build().unwrap(), FleetSpec::yard().build().unwrap());
    assert_eq!((fleet.racks(), &*fleet.nodes()[1].name, fleet.capacity().gpus), (yard.racks(), "n02", 260));
    assert!(Fabric::new(&hardware, &yard).is_err());

    let fabric = Fabric::new(&hardware, &fleet).unwrap();
    for (model, start) in [("1g.10gb", 2), ("2g.20gb", 0), ("3g.40gb", 4)] {
        let units = fleet.gpus_of_models(NodeId(1), &[model.into()]).slots();
        let devices = units.map(|unit| fabric.device(NodeId(1), unit).unwrap());
        let found: Vec<_> = devices.map(|device| (device.gpu, device.mig.unwrap().to_string())).collect();
        assert_eq!(found, [1, 6].map(|gpu| (gpu, format!("{model}@{start}"))));
    }
    let whole = fabric.devices(NodeId(1)).iter().filter(|device| device.mig.is_none());
    assert_eq!(whole.map(|device| device.gpu).collect::<Vec<_>>(), [0, 2, 3, 4, 5, 7]);
}

#[test]
fn an_instance_slows_only_jobs_that_did_not_ask_for_one_and_fails_with_its_gpu() {
    let mut fabric = fabric(&divided(r#"{"gpus": [7], "layout": ["1g.10gb", "1g.10gb"]}"#), 1);
    start(&mut fabric, 1, "none", &on(0..1, 0..1));
    let mut asks = spec(2, 1);
    asks.terms.gpu_models = vec!["1g.10gb".into()];
    fabric.start(&asks, Some(Profile::NONE), &on(0..1, 1..2));
    assert_eq!((fabric.rate(JOB), fabric.rate(JobId(2))), (Rate::from_millionths(142_857), Rate::NOMINAL));
    let gpu = Part::Gpu(NodeId(0), 7);
    fabric.set_health(gpu, Health::Failed).unwrap();
    assert_eq!(changes(&mut fabric), [(1, Effect::Abort(gpu)), (2, Effect::Abort(gpu))]);
    assert_eq!(fabric.unusable(NodeId(0)), GpuSet(0b11));
}

#[test]
fn illegal_layouts_name_their_field() {
    let cases = [
        (
            r#"{"layout": ["3g.40gb@2"]}"#,
            "\"mig[0].layout[0]\" must be at a slot where 3g.40gb may start (0, 4)",
        ),
        (r#"{"layout": ["1g.5gb"]}"#, "\"mig[0].layout[0]\" must be one of 1g.10gb, "),
        (r#"{"layout": ["1g.10gb@0", "1g.10gb@5", "3g.40gb"]}"#, "\"mig[0].layout\" doesn't fit"),
        (r#"{"layout": []}"#, "\"mig[0].layout\" must be a list of MIG profiles"),
        (r#"{"gpus": [8], "layout": ["7g.80gb"]}"#, "\"mig[0].gpus[0]\" must be a whole number from 0 to 7"),
        (r#"{"nodes": ["n9"], "layout": ["7g.80gb"]}"#, "\"mig[0].nodes\" names \"n9\""),
        (
            r#"{"layout": ["7g.80gb"]}, {"gpus": [3], "layout": ["7g.80gb"]}"#,
            "\"mig[1].gpus\" assigns a second MIG layout to GPU 3 of n1",
        ),
    ];
    for (entries, expected) in cases {
        let error = divided(entries).parse::<Hardware>().and_then(|hardware| hardware.fleet(2)).unwrap_err();
        assert!(error.to_string().contains(expected), "{error}");
    }
}
