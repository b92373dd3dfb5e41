//! Hardware files: presets, overrides, errors, the schema, and existing clusters.
#![allow(clippy::disallowed_methods)]

use serde_json::{Value, json};
use switchyard_fabric::{Fabric, Hardware};
use switchyard_model::{FleetSpec, NodeId};
use switchyard_test_data::recording_path;

use crate::fabric;

fn h100() -> Hardware {
    "dgx-h100".parse().unwrap()
}

#[test]
fn hardware_is_stored_as_briefly_as_possible_and_read_back() {
    for name in Hardware::PRESETS {
        let preset: Hardware = name.to_uppercase().parse().unwrap();
        assert_eq!((json!(preset), &*preset.name), (json!(name), name));
        let standalone = Hardware::from_json(&preset.to_document().to_string()).unwrap();
        assert_eq!((&standalone, json!(standalone)), (&preset, preset.to_document()));
    }
    let text = "\u{feff}{\"base\": \"dgx-h100\",\r\n \"network\": {\"spines\": 16.0, \"hop_us\": 45},
        \"interconnect\": {\"nvls_gb_per_s\": null}}";
    let changed: Hardware = text.parse().unwrap();
    let stored = json!({ "base": "dgx-h100", "network": { "hop_us": 45.0 }, "interconnect": { "nvls_gb_per_s": null } });
    assert_eq!(json!(changed), stored);
    assert_eq!(serde_json::from_value::<Hardware>(stored).unwrap(), changed);
    assert_eq!(postcard::from_bytes::<Hardware>(&postcard::to_vec(&changed).unwrap()).unwrap(), changed);
    assert!(h100().is_preset() && !changed.is_preset());
}

#[test]
fn the_schema_has_the_parsers_fields_and_limits() {
    let schema = std::fs::read_to_string(recording_path("../../docs/hardware.schema.json")).unwrap();
    let schema: Value = serde_json::from_str(&schema).unwrap();
    let document = h100().to_document();
    for section in ["gpu", "node", "interconnect", "network"] {
        let fields = schema["properties"][section]["properties"].as_object().unwrap();
        assert!(fields.keys().eq(document[section].as_object().unwrap().keys()), "{section}");
        for (key, field) in fields.iter().filter(|(key, _)| document[section][key].is_number()) {
            let (least, most) = (&field["minimum"], &field["maximum"]);
            for bad in [json!(-1), json!(1e30), json!("8"), json!([])] {
                let error = h100().with(&json!({ section: { key: bad } })).unwrap_err().to_string();
                assert!(error.contains(&format!("\"{section}.{key}\" must be")), "{error}");
                assert!(error.contains(&format!("from {least} to {most},")), "{error}");
            }
        }
    }
}

#[test]
fn errors_name_the_field() {
    let cases = [
        (r#""node": {"gpus": 0}"#, "\"node.gpus\" must be a whole number from 1 to 64, but is 0"),
        (r#""node": {"gpus": 2.5}"#, "\"node.gpus\" must be a whole number"),
        (r#""gpu": {"tflops": NaN}"#, "line 1"),
        ("\n\"gpu\": {\n\"watts\": 1e999}", "line 3"),
        (r#""network": {"spine": 4}"#, "\"network.spine\" is not a known key; expected nics, "),
        (r#""netwrok": {}"#, "\"netwrok\" is not a known key"),
        (r#""gpu": 5"#, "\"gpu\" must be an object"),
        (r#""version": 2"#, "\"version\" must be 1"),
        (r#""gpu": {"model": "a:b"}"#, "\"gpu.model\" must be a name"),
        (r#""network": {"nics": 3}"#, "\"network.nics\" must be a divisor of node.gpus (8)"),
        (r#""network": {"rails": 3}"#, "\"network.rails\" must be a divisor of network.nics (8)"),
        (r#""network": {"nodes_per_leaf": 6}"#, "\"network.nodes_per_leaf\" must be a multiple or a divisor"),
        (r#""interconnect": {"nodes": 3}"#, "\"interconnect.nodes\" must be a divisor of node.per_rack"),
        (r#""interconnect": {"ring_gb_per_s": 900}"#, "\"interconnect.ring_gb_per_s\" must be at most"),
        (r#""interconnect": {"links_per_switch": [5, 0]}"#, "\"interconnect.links_per_switch[1]\" must be"),
        (r#""gpu": {"idle_watts": 701}"#, "\"gpu.idle_watts\" must be at most"),
        (r#""assumed": ["gpu.color"]"#, "\"assumed[0]\" must be a field"),
    ];
    for (fields, expected) in cases {
        let error =
            format!("{{\"base\": \"dgx-h100\", {fields}}}").parse::<Hardware>().unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
    }
    for (text, field) in
        [(r#"{"base": "dgx"}"#, "\"base\""), ("{}", "\"version\""), (r#"{"version": 1}"#, "\"name\"")]
    {
        assert!(text.parse::<Hardware>().unwrap_err().to_string().contains(field));
    }
}

#[test]
fn a_superpod_has_32_leaves_and_each_nic_goes_to_its_rail() {
    let fabric = fabric("dgx-h100", 128);
    assert_eq!((fabric.leaves(), fabric.spines()), (32, 16));
    let leaves = [(0, 5), (31, 5), (32, 5), (127, 7), (0, 8), (128, 0)]
        .map(|(node, nic)| fabric.leaf_of(NodeId(node), nic));
    assert_eq!(leaves, [Some(5), Some(5), Some(13), Some(31), None, None]);
    let watts = [0.0, 4.0, 8.0].map(|busy| fabric.hardware().node_watts(busy) as u32);
    assert_eq!(watts, [2200, 6200, 10_200]);
}

#[test]
fn existing_clusters_are_used_or_refused_with_a_reason() {
    assert_eq!(h100().apply(&FleetSpec::yard()), Ok(FleetSpec::yard()));
    // Its three switches get their own leaves, and its smaller nodes have fewer NICs.
    let mixed = Fabric::new(&h100(), &FleetSpec::k8s_lab().build().unwrap()).unwrap();
    assert_eq!(
        (mixed.leaves(), mixed.leaf_of(NodeId(25), 1), mixed.leaf_of(NodeId(25), 2)),
        (24, Some(17), None)
    );

    let nvl72: Hardware = "gb200-nvl72".parse().unwrap();
    let error = |spec: FleetSpec| nvl72.apply(&spec).unwrap_err().to_string();
    assert!(error(FleetSpec::yard()).contains("it has 4 GPUs per node, but the largest node, n01, has 8"));
    assert!(error(FleetSpec::processors(64)).ends_with("the cluster has no GPUs"));
    let small_racks = FleetSpec::uniform("c", 36, nvl72.fleet(1).unwrap().classes[0].node);
    assert!(error(small_racks).contains("domains have 18 nodes, but no rack has more than 4"));
    assert!(nvl72.fleet(0).is_err() && nvl72.fleet(u32::MAX).is_err());
}

#[test]
fn a_string_is_read_like_the_file_that_it_came_from() {
    let saved = "\u{feff}// Our cluster\r\n{\"base\": \"dgx-h100\",}\r\n";
    assert_eq!(saved.parse::<Hardware>().unwrap(), r#"{"base": "dgx-h100"}"#.parse().unwrap());
}
