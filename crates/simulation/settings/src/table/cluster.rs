//! The settings that describe the nodes.

use super::{FILES_ARE_DROPPED, SCENARIO_HAS_CLUSTER, SCENARIO_HAS_JOBS, setting};
use crate::Defaults::{Command, LinkV1, NewVisit};
use crate::Group::Cluster;
use crate::{Effect, FrontEnd, Setting, Source, values};

pub static HARDWARE: Setting = Setting {
    help: "Hardware preset (dgx-a100, dgx-h100, dgx-b200, gb200-nvl72, pcie), hardware file, or none\n\n\
           Use --nodes to choose the size of the cluster. Jobs with a profile run at the speed that their placement allows.",
    example: "dgx-b200",
    defaults: &[(Command, "none"), (NewVisit, "dgx-h100")],
    effect: effect!(Conditions, |hardware, run| {
        // A scenario's own hardware keeps its NIC failover and its profiles, but new hardware starts with their defaults.
        if run.hardware.is_none() && hardware.is_some() {
            run.profiles = Command.spec().profiles.unwrap_or_default();
        }
        run.aborts_on_nic_failure |= run.hardware.is_none();
        run.hardware.clone_from(hardware);
    }),
    source: Source::TextOrFile,
    ..setting(
        Cluster,
        "hardware",
        "NAME|FILE",
        field!(hardware, values::hardware, |hardware| values::print_hardware(hardware.as_ref())),
    )
};

pub static PROFILES: Setting = Setting {
    help: "How jobs communicate: mixed, data-parallel, tensor-parallel, moe, trace, off, a list of rules, or a file [default: mixed]\n\n\
           Only has an effect with --hardware. A job's own profile takes precedence. With trace, other jobs get none.",
    example: "off",
    defaults: &[(Command, "mixed")],
    effect: effect!(Conditions, |profiles, run| run.profiles.clone_from(profiles)),
    source: Source::TextOrFile,
    ignored: |run| {
        if run.policy.discipline.is_per_pod() {
            return Some("the policy runs each pod on its own, so pods don't communicate");
        }
        run.conditions.hardware.is_none().then_some("the cluster has no hardware model (--hardware)")
    },
    ..setting(Cluster, "profiles", "RULES|FILE", field!(profiles, values::from_str))
};

const ONLY_NODES_FAIL: &str = "only whole nodes fail there; to fail a NIC, use a scenario or the web page";

pub static NIC_FAILOVER: Setting = Setting {
    help: "Whether other NICs take over from a failed one, so that its jobs don't abort [default: off, or that of a scenario with hardware]",
    example: "on",
    defaults: &[(Command, "off"), (LinkV1, "on"), (NewVisit, "off")],
    effect: effect!(Conditions, |nic_failover, run| run.aborts_on_nic_failure = !nic_failover),
    exceptions: &[
        (FrontEnd::Replay, ONLY_NODES_FAIL),
        (FrontEnd::Vary, ONLY_NODES_FAIL),
        (FrontEnd::WhatIf, ONLY_NODES_FAIL),
    ],
    ignored: |run| {
        // The page turns NIC failover off by default, so only warn if it was turned on.
        let is_wasted = run.spec.nic_failover == Some(true) && run.conditions.hardware.is_none();
        is_wasted.then_some("the cluster has no hardware model (--hardware)")
    },
    ..setting(
        Cluster,
        "nic-failover",
        "on|off",
        field!(nic_failover, values::switch, |on| values::print_switch(*on)),
    )
};

pub static SPEEDUP: Setting = Setting {
    help: "Your measured speedup of GPU jobs over their recorded runtimes, such as 1.8 or dgx-b200:1.8\n\n\
           Runtimes and time limits are divided by the factor. A factor with a name only applies on that hardware; use commas for \
           more. A sweep or what-if that changes the GPU needs such a factor.",
    example: "1.5",
    effect: Effect::Jobs(|spec, jobs| {
        jobs.speedup = spec.speedup.as_ref().and_then(|speedup| speedup.on(spec.hardware()));
    }),
    separator: Some(','),
    exceptions: &[SCENARIO_HAS_JOBS],
    ignored: |run| {
        if !run.has_gpus {
            return Some("it only applies to GPU jobs");
        }
        let factor = run.spec.speedup.as_ref()?.on(run.conditions.hardware.as_ref());
        factor.is_none().then_some("it doesn't name the cluster's hardware")
    },
    ..setting(Cluster, "speedup", "[HARDWARE:]FACTOR", field!(speedup, values::from_str))
};

pub static NODES: Setting = Setting {
    help: "Number of identical nodes (requires --cpus, --hardware or --fleet yard)",
    example: "6",
    effect: Effect::Nodes,
    ..setting(Cluster, "nodes", "N", field!(nodes, values::positive))
};

pub static CPUS: Setting = Setting {
    help: "CPUs per node",
    example: "4",
    effect: Effect::Nodes,
    exceptions: &[SCENARIO_HAS_CLUSTER],
    ..setting(Cluster, "cpus", "C", field!(cpus, values::positive))
};

pub static GPUS: Setting = Setting {
    help: "GPUs per node [default: 0]",
    example: "4",
    effect: Effect::Nodes,
    exceptions: &[SCENARIO_HAS_CLUSTER],
    ..setting(Cluster, "gpus", "G", field!(gpus, values::count))
};

pub static PROCS: Setting = Setting {
    help: "Simulate P nodes with one CPU each",
    example: "64",
    effect: Effect::Nodes,
    exceptions: &[
        SCENARIO_HAS_CLUSTER,
        (FrontEnd::WhatIf, "use nodes to change the size of the cluster"),
        (FrontEnd::Page, "use nodes with cpus=1 and gpus=0"),
    ],
    ..setting(Cluster, "procs", "P", field!(procs, values::positive))
};

pub static FLEET: Setting = Setting {
    help: "Built-in cluster (yard, seed-lab, k8s-lab, k8s-lab-homogeneous) or a cluster description file\n\n\
           The file is either JSON, like the `fleet` key of a scenario, or YAML in the format of k8s-gpu-scheduler-lab.",
    example: "yard",
    effect: Effect::Nodes,
    source: Source::Path,
    exceptions: &[SCENARIO_HAS_CLUSTER, FILES_ARE_DROPPED],
    ..setting(Cluster, "fleet", "NAME|FILE", field!(fleet, values::path))
};

pub static SITE: Setting = Setting {
    help: "Read partitions, QOS, associations, licenses and reservations from this file, overriding --slurm-conf",
    example: "site.json",
    source: Source::Path,
    exceptions: &[SCENARIO_HAS_CLUSTER, FILES_ARE_DROPPED],
    ..setting(Cluster, "site", "FILE.json", field!(site, values::path))
};

pub static PRICE: Setting = Setting {
    help: "Price of a GPU-hour in dollars, to show costs next to GPU-hours\n\n\
           To compare hardware, give each kind its own price, as in dgx-h100:2.50,dgx-b200:4. \
           The price only affects how results are reported. It never changes a schedule or a digest.",
    example: "2.50",
    exceptions: &[(FrontEnd::WhatIf, "it doesn't change the runs; set it for both sides with --price")],
    ignored: |run| (!run.has_gpus).then_some("the cluster has no GPUs"),
    ..setting(Cluster, "price", "DOLLARS", field!(price, values::from_str))
};
