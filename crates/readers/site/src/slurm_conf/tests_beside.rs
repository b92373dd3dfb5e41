//! The files beside a `slurm.conf`, by hand: racks and switches, GPUs, contradictions, mistakes.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

use switchyard_model::{Fleet, NodeId, RackId};

use super::*;

const NODES: &str = "\
ClusterName=beta
TopologyPlugin=topology/tree
NodeName=c[1-4] CPUs=8 Gres=gpu:2
NodeName=g[1-4] CPUs=8 Gres=gpu
NodeName=login CPUs=2
";

fn no_include(_: &str) -> Result<String, String> {
    Err("there is no such file".to_owned())
}

fn conf(text: &str) -> SlurmConf {
    SlurmConf::read("slurm.conf", text, &mut no_include).unwrap()
}

fn topology(text: &str) -> Result<TopologyConf, String> {
    TopologyConf::read("topology.conf", text, &mut no_include).map_err(|error| error.to_string())
}

fn gres(text: &str) -> Result<GresConf, String> {
    GresConf::read("gres.conf", text, &mut no_include).map_err(|error| error.to_string())
}

/// The cluster of [`NODES`] with this topology, and the resulting notes.
fn with_topology(text: &str) -> (Fleet, Vec<String>) {
    let mut conf = conf(NODES);
    conf.set_topology(topology(text).unwrap());
    built(&conf)
}

fn with_gres(nodes: &str, text: &str) -> (Fleet, Vec<String>) {
    let mut conf = conf(nodes);
    conf.complete_gres(&gres(text).unwrap());
    built(&conf)
}

fn built(conf: &SlurmConf) -> (Fleet, Vec<String>) {
    (conf.fleet().unwrap().build().unwrap(), conf.notes().iter().map(ToString::to_string).collect())
}

/// By rack: its nodes, and the switch above.
fn racks(fleet: &Fleet) -> Vec<(Vec<&str>, u32)> {
    let name = |id: &NodeId| &*fleet.node(*id).unwrap().name;
    fleet
        .racks()
        .iter()
        .map(|rack| (rack.nodes.iter().map(name).collect(), fleet.switch_of(rack.id)))
        .collect()
}

fn gpus(fleet: &Fleet) -> Vec<(u32, Option<&str>)> {
    fleet.nodes().iter().map(|node| (node.capacity.gpus, node.gpu_model.as_deref())).collect()
}

#[test]
fn leaf_switches_are_racks_whatever_the_order_of_the_nodes() {
    let (fleet, said) = with_topology(
        "SwitchName=s0 Nodes=g[1-2],c1\nSwitchName=s1 Nodes=c[2-4] LinkSpeed=10\nSwitchName=s2 Nodes=g[3-4],login\n\
         SwitchName=left Switches=s[0-1]\nSwitchName=right Switches=s2\nSwitchName=top Switches=left,right\n",
    );
    let expected = [(vec!["c1", "g1", "g2"], 0), (vec!["c2", "c3", "c4"], 0), (vec!["g3", "g4", "login"], 1)];
    assert_eq!(racks(&fleet), expected);
    assert_eq!(fleet.nodes()[0].rack, RackId(0));
    assert_eq!(
        said,
        [
            "topology.conf, line 2: these settings don't affect scheduling (line numbers in parentheses): LinkSpeed (2)."
        ]
    );
}

#[test]
fn two_spines_are_one_switch_and_blocks_are_racks() {
    let leaves = "SwitchName=s0 Nodes=c[1-4]\nSwitchName=s1 Nodes=g[1-4],login\n";
    let (fleet, said) = with_topology(&format!(
        "{leaves}SwitchName=spine0 Switches=s[0-1]\nSwitchName=spine1 Switches=s[0-1]\n"
    ));
    assert_eq!(fleet.switches(), 1);
    assert_eq!(
        said,
        ["topology.conf, line 4: s0, s1: already connected to another switch, which takes precedence."]
    );
    let (fleet, said) =
        with_topology("BlockName=b0 Nodes=c[1-4]\nBlockName=b1 Nodes=g[1-4],login\nBlockSizes=4,8\n");
    assert_eq!((fleet.racks().len(), fleet.switches()), (2, 1));
    assert_eq!((&fleet.topology().block_sizes, said), (&vec![4, 8], vec![]));
}

#[test]
fn block_sizes_have_a_default_and_must_double() {
    let blocks =
        "BlockName=a Nodes=c[1-2]\nBlockName=b\nBlockName=c Nodes=c[3-4],login\nBlockName=d Nodes=g[1-4]\n";
    let (fleet, _) = with_topology(blocks);
    assert_eq!((&fleet.topology().block_sizes, fleet.topology().units.len()), (&vec![2, 4, 8], 4));
    for sizes in ["2,6", "4,2", "0", "two", ""] {
        let said = topology(&format!("{blocks}BlockSizes={sizes}\n")).unwrap_err();
        assert!(
            said.starts_with("topology.conf, line 5: BlockSizes must be a list of node counts"),
            "{said}"
        );
    }
}

#[test]
fn weights_count_only_under_a_topology_plugin() {
    let mut conf = conf("NodeName=a[1-2] Weight=5\nNodeName=b\n");
    assert!(built(&conf).1.iter().any(|said| said.contains("Weight on a NodeName line is not modeled")));
    conf.set_topology(topology("SwitchName=s Nodes=a[1-2],b\n").unwrap());
    let (fleet, said) = built(&conf);
    assert_eq!(fleet.topology().weights, [5, 5, 1]);
    assert!(said.iter().all(|said| !said.contains("Weight")), "{said:?}");
}

#[test]
fn mismatches_with_the_nodes_are_reported() {
    let (fleet, said) = with_topology("SwitchName=s0 Nodes=c[1-6]\nSwitchName=s1 Nodes=c4,g[1-3]\n");
    let expected = [(vec!["c1", "c2", "c3", "c4"], 0), (vec!["g1", "g2", "g3"], 1), (vec!["g4", "login"], 2)];
    assert_eq!(racks(&fleet), expected);
    assert_eq!(
        said,
        [
            "topology.conf, line 1: s0 lists nodes that are not in slurm.conf: c5, c6.",
            "topology.conf, line 2: c4: already connected to switch s0, which takes precedence.",
            "topology.conf, line 1: the switches form 2 disconnected trees. As in Slurm, a job can't span them.",
            "topology.conf, line 1: no switch is connected to g4, login; these nodes are placed in a separate rack.",
        ]
    );
    let (_, said) = built(&conf(NODES));
    assert_eq!(
        said,
        [
            "slurm.conf, line 2: TopologyPlugin=topology/tree is set but there is no topology.conf, so each rack has four nodes."
        ]
    );
    let deep = "SwitchName=a Nodes=c[1-4],g[1-4],login\nSwitchName=b Switches=a\nSwitchName=c Switches=b\nSwitchName=d Switches=c\n";
    assert_eq!(with_topology(deep).0.topology().path_up(0).count(), 4);
}

/// The shape of the manual page's example.
const YAML: &str = "\
---
- topology: trees
  tree:
    switches:
      - switch: top
        children: s[1-2]
      - switch: s1
        nodes: c[1-4]
      - switch: s2
        nodes: g[1-4],login
- topology: blocks
  cluster_default: false
  block:
    block_sizes:
      - 4
    blocks:
      - block: b1
        nodes: c[1-4],g[1-4]
- topology: none
  flat: true
";

#[test]
fn the_default_yaml_topology_is_used() {
    let (fleet, said) = with_topology(YAML);
    assert_eq!(
        racks(&fleet),
        [(vec!["c1", "c2", "c3", "c4"], 0), (vec!["g1", "g2", "g3", "g4", "login"], 0)]
    );
    assert_eq!(said, ["topology.conf, line 1: no partition uses these topologies: blocks, none."]);
    let (fleet, said) = with_topology(&YAML.replace("default: false", "default: true"));
    assert_eq!((fleet.racks().len(), fleet.switches()), (2, 2));
    assert_eq!(
        said,
        [
            "topology.conf, line 1: no partition uses these topologies: trees, none.",
            "topology.conf, line 17: no switch is connected to login; these nodes are placed in a separate rack.",
        ]
    );
    let (fleet, said) = with_topology("- {topology: t, flat: true, tree: {}, ring: {}}");
    assert_eq!(
        (fleet.racks().len(), &*said[0]),
        (3, "topology.conf, line 1: no switches or blocks are defined, so each rack has four nodes.")
    );
}

#[test]
fn yaml_may_have_aliases_merges_numbers_as_names_and_keys_without_values() {
    let (fleet, said) = with_topology(
        "- topology: 1
  cluster_default: yes
  block:
  ring: {rings: [{ring: r, nodes: c1}]}
  tree:
    switches:
      - &leaf {switch: 01, nodes: 'c[1-4]', children: }
      - <<: *leaf
        switch: 02
        nodes: g[1-4],login
      - {switch: top, children: '01,02'}
---
",
    );
    assert_eq!(
        racks(&fleet),
        [(vec!["c1", "c2", "c3", "c4"], 0), (vec!["g1", "g2", "g3", "g4", "login"], 0)]
    );
    assert_eq!(said, ["topology.conf, line 1: ring is not modeled, so the real schedule may differ."]);
}

#[test]
fn yaml_errors_are_reported_with_their_position() {
    for (old, new, expected) in [
        ("s[1-2]", "s[1-3]", "line 5: switch s3 is not defined; add it or correct the name"),
        (
            "c[1-4]\n",
            "c[1-\n",
            "line 7: nodes must be a list of names, such as n[01-16],login; found \"c[1-\"",
        ),
        ("children: s[1-2]", "nodes: x\n        children: s1", "line 5: top has both Nodes and Switches"),
        ("switch: s1", "swich: s1", "line 7, column 9: unknown field"),
        ("switch: s1", "switch: ''", "line 7, column 17: a name is missing"),
        ("- topology: none", "---\n- topology: none", "line 20, column 1: found a second YAML document"),
        ("switch: s1", "switch:", "line 7, column"),
        ("default: false", "default: maybe", "line 12, column 20: "),
        ("  flat: true", " flat: true", "line 20, column"),
    ] {
        let said = topology(&YAML.replacen(old, new, 1)).unwrap_err();
        assert!(said.starts_with(&format!("topology.conf, {expected}")), "{said}");
    }
}

#[test]
fn switches_that_make_no_tree_are_refused() {
    for (text, expected) in [
        ("SwitchName=a Switches=b", "1: switch b is not defined; add it or correct the name"),
        (
            "SwitchName=a Switches=b\nSwitchName=b Switches=a",
            "1: a is its own ancestor; switches must form a tree",
        ),
        ("SwitchName=a Switches=a", "1: a is its own ancestor; switches must form a tree"),
        (
            "SwitchName=a Nodes=n1\nSwitchName=a Nodes=n2",
            "2: switch a is already defined (topology.conf, line 1); switch names must be unique",
        ),
        (
            "SwitchName=a Nodes=n1\nSwitchName=b Nodes=n1 Switches=a",
            "2: b has both Nodes and Switches; move the nodes to their own leaf switch",
        ),
        (
            "SwitchName=a Nodes=n1\nBlockName=b Nodes=n1",
            "2: blocks and switches are mixed (topology.conf, line 1); a topology must use one or the other",
        ),
        (
            "SwitchName=a Nodes=n[1-",
            "1: Nodes must be a list of names, such as n[01-16],login; found \"n[1-\"",
        ),
    ] {
        assert_eq!(topology(text).unwrap_err(), format!("topology.conf, line {expected}"));
    }
}

#[test]
fn gpus_that_slurm_conf_leaves_open_are_filled_in() {
    let (fleet, said) = with_gres(
        NODES,
        "AutoDetect=off\nNodeName=c[1-2] Name=gpu Type=a100 File=/dev/nvidia0 Cores=0-3\n\
         NodeName=c[1-2] Name=gpu Type=a100 File=/dev/nvidia1 Cores=4-7\n\
         NodeName=g[1-4] Name=gpu Type=h100 File=/dev/nvidia[0-7]\nNodeName=g[1-4] Name=mps Count=800\n",
    );
    let (a100, h100) = ((2, Some("a100")), (8, Some("h100")));
    assert_eq!(gpus(&fleet), [a100, a100, (2, None), (2, None), h100, h100, h100, h100, (0, None)]);
    assert_eq!(
        said,
        [
            "gres.conf, line 4: g1, g2, g3, g4: using 8 GPUs, because slurm.conf, line 4 gives no count.",
            "gres.conf, line 2: Cores is not modeled, so the real schedule may differ. This also applies to 1 more line.",
            "gres.conf, line 5: Name=mps is not modeled, so the real schedule may differ.",
            "slurm.conf, line 2: TopologyPlugin=topology/tree is set but there is no topology.conf, so each rack has four nodes.",
        ]
    );
}

#[test]
fn a_line_without_nodes_applies_to_all_gpu_nodes() {
    let (fleet, _) = with_gres(NODES, "Name=gpu Type=t4 File=/dev/nvidia0,/dev/nvidia1");
    let t4 = (2, Some("t4"));
    assert_eq!(gpus(&fleet), [t4, t4, t4, t4, t4, t4, t4, t4, (0, None)]);
}

#[test]
fn nodes_that_only_gres_conf_names_are_reported() {
    let (_, said) = with_gres("NodeName=a CPUs=1 Gres=gpu:1", "NodeName=a,b,x[1-2] Name=gpu Count=1");
    assert_eq!(said, ["gres.conf, line 1: these nodes are not in slurm.conf: b, x1, x2."]);
}

#[test]
fn contradictions_are_reported_with_both_lines() {
    let (fleet, said) = with_gres(
        "NodeName=a CPUs=1 Gres=gpu:v100:4\nNodeName=b CPUs=1\nNodeName=c CPUs=1 Gres=gpu:2",
        "NodeName=a Name=gpu Type=a100 Count=2\nNodeName=b Name=gpu Count=1\n\
         NodeName=c Name=gpu Type=x\nNodeName=c Name=gpu Type=y",
    );
    assert_eq!(gpus(&fleet), [(4, Some("v100")), (0, None), (2, None)]);
    assert_eq!(
        said,
        [
            "gres.conf, line 1: a: 2 GPUs here but 4 in slurm.conf, line 1, which takes precedence (Slurm would drain these nodes).",
            "gres.conf, line 1: a: the GPU model is a100 here but v100 in slurm.conf, line 1, which takes precedence.",
            "gres.conf, line 2: b: 1 GPU, but no Gres=gpu in slurm.conf, line 2. As in Slurm, no GPUs are allocated.",
        ]
    );
}

#[test]
fn invalid_gres_conf_lines_are_refused() {
    for (text, expected) in [
        (
            "NodeName=a File=/dev/x",
            "expected Name=gpu, as in NodeName=n[1-4] Name=gpu Type=a100 File=/dev/nvidia[0-7]",
        ),
        (
            "Name=gpu File=/dev/nvidia[0-7] Count=4",
            "Count=4, but File lists 8 devices; correct or remove Count",
        ),
        ("Name=gpu Count=four", "Count must be a whole number; found \"four\""),
        ("Name=gpu File=", "File must be a list of devices, such as /dev/nvidia[0-7]; found \"\""),
        ("words", "expected Key=value, found \"words\""),
    ] {
        assert_eq!(gres(text).unwrap_err(), format!("gres.conf, line 1: {expected}"));
    }
}

proptest::proptest! {
    /// For any input, each node is in exactly one rack.
    #[test]
    fn any_topology_makes_a_cluster(
        words in proptest::collection::vec("(SwitchName=s[0-4] (Nodes=[cg]\\[1-[1-6]\\]|Switches=s[0-4],s[0-4]))?\n", 0..9),
        gpus in proptest::collection::vec("(NodeName=[cg][1-5] )?Name=gpu (Type=[ab])?( Count=[0-9])?\n", 0..5),
    ) {
        let mut conf = conf(NODES);
        if let Ok(topology) = topology(&words.concat()) {
            conf.set_topology(topology);
        }
        conf.complete_gres(&gres(&gpus.concat()).unwrap());
        proptest::prop_assert_eq!(built(&conf).0.nodes().len(), 9);
    }
}
