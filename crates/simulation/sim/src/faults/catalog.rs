//! The fault catalog: one entry for each fault, with its target, effect, evidence and caption.
//!
//! To add a fault, add an entry at the end of `injected`, and regenerate the schemas. Scenario files, the
//! terminal, the page and the fault search all read this table. Set `announced` if the cluster reports the fault. If the fields
//! of [`FaultEntry`] can't express what it does, write a method in `world/injection.rs` and name it in `effect`.
//!
//! To give it a button, add one that sends `Intent::Inject` to `crates/page/view/src/scenes/controls.rs`, and list that in its scene.
//!
//! List a part fault in `docs/reference/scenario.md`. Then regenerate the manual's tables.

use serde::{Deserialize, Serialize};
use switchyard_fabric::Health::{Degraded, Failed};
use switchyard_model::GpuFault::{MemoryError, OffBus};

use super::entry::Component::{Controller, Database, Node, Storage};
use super::entry::When::{EveryMinute, OnAbort, Once, Repeated};
use super::entry::{FaultEntry, Jobs, Scope, Wording, action, did, inject, log, on, repair};
use super::{
    Silence::{CutOff, Killed},
    Target,
};
use crate::command::Command;
use crate::world::World;

/// Each entry is `Variant "word" Scope "name" "about" { fields that differ from the defaults }`.
macro_rules! catalog {
    (
        injected { $($kind:ident $word:literal $scope:ident $name:literal $about:literal $fields:tt)* }
        commands { $($commands:tt)* }
        hardware { $($part:ident $part_word:literal $part_scope:ident $part_name:literal $part_about:literal $part_fields:tt)* }
    ) => {
        catalog!(
            INJECTED { $($kind $word $scope $name $about $fields)* }
            COMMAND { $($commands)* }
            HARDWARE { $($part $part_word $part_scope $part_name $part_about $part_fields)* }
        );

        impl FaultKind {
            /// The kinds that `inject` accepts on any cluster.
            pub const ALL: &[FaultKind] = &[$(FaultKind::$kind,)*];
            /// The kinds that `inject` accepts on a cluster with modeled hardware.
            pub const HARDWARE: &[FaultKind] = &[$(FaultKind::$part,)*];
        }
    };
    ($($defaults:ident {
        $($kind:ident $word:literal $scope:ident $name:literal $about:literal { $($field:ident: $value:expr),* $(,)? })*
    })*) => {
        /// A kind of fault.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        #[serde(into = "&str", try_from = "String")]
        pub enum FaultKind {
            $($(#[doc = $about] $kind,)*)*
        }

        impl FaultKind {
            /// Every kind: the silent ones, those that have their own commands, and those of hardware parts.
            pub const CATALOG: &[FaultKind] = &[$($(FaultKind::$kind,)*)*];

            /// Its entry in the catalog.
            pub const fn entry(self) -> &'static FaultEntry {
                const ENTRIES: &[FaultEntry] = &[$($(FaultEntry {
                    word: $word, scope: Scope::$scope, name: $name, about: $about, $($field: $value,)* ..FaultEntry::$defaults
                },)*)*];
                &ENTRIES[self as usize]
            }
        }
    };
}

const XID_48: &str =
    "{xid} 48, An uncorrectable double bit error (DBE) has been detected on GPU in the framebuffer";

const XID_79: &str = "{xid} 79, GPU has fallen off the bus.";
const LINK_DOWN: &str = "mlx5_core ib{number}: Link down";

catalog! {
    injected {
        // The two delays of the database are from slurm-rca-bench (S01, which was measured, and S02). That of the storage is inferred.
        StorageStall "storage_stall" Cluster "stalled volume" "The volume that stores the accounting database stops responding to I/O." {
            component: Storage,
            stalls_accounting_after: Some(60),
            load: Some((Database, 4)),
            logs: &[
                log(Database, "kernel", Repeated(60, 180), "nfs: server storage not responding, still trying"),
                log(Database, "kernel", Repeated(150, 120), "INFO: task mariadbd:1412 blocked for more than 120 seconds."),
            ],
        }
        DatabaseStall "database_stall" Cluster "stalled database" "The database process stalls: sacct hangs, and jobs start late." {
            component: Database,
            stalls_accounting_after: Some(5),
        }
        DatabaseLock "database_lock" Cluster "table lock" "A session holds a write lock on the job table." {
            component: Database,
            stalls_accounting_after: Some(30),
        }
        RpcFlood "rpc_flood" Cluster "RPC flood" "Scripts that poll squeue and sinfo tie up all of the controller's threads." {
            slows_scheduler: true,
            load: Some((Controller, 16)),
            logs: &[log(Controller, "slurmctld", Repeated(0, 60), "server_thread_count over limit (256), waiting")],
        }
        StaleKeys "stale_keys" Cluster "stale authentication key"
            "The controller has a new key but the nodes still have the old one, so it rejects them." {
            logs: &[
                log(Controller, "slurmctld", Repeated(5, 60), "error: slurm_unpack_received_msg: MESSAGE_NODE_REGISTRATION_STATUS \
                    has authentication error: Invalid authentication credential"),
                log(Node, "slurmd", Repeated(5, 60), "error: Unable to register: Protocol authentication error"),
            ],
        }
        RandomFailures "random_failures" Cluster "random job failures" "One job in 50 fails without leaving any evidence." {}
        JobLimit "job_limit" Account "one-job limit" "The account can only run one job at a time (GrpJobs=1)." {
            effect: |world, _, _| world.set_job_limits(),
        }
        DriverHang "driver_hang" Node "hung driver" "The GPU driver hangs until the node restarts, and the node's jobs stall." {
            affects: Jobs::UsingGpus,
            speed: 0,
            ends_with_power: true,
            utilization: Some(0..1),
            logs: &[
                log(Node, "kernel", Once, "{xid} 119, Timeout after 6s of waiting for RPC response from GPU0 GSP!"),
                log(Node, "nhc", EveryMinute,
                    "ERROR:  nhc:  Health check failed:  Script timed out while executing \"check_nvsmi_healthmon\"."),
                log(Node, "kernel", Repeated(180, 120), "INFO: task nvidia-smi:9140 blocked for more than 120 seconds."),
            ],
        }
        // The example of ib-slurm-exporter drops from 4,200 to 900 samples per second.
        PortErrors "port_errors" Node "faulty fabric port"
            "The fabric port retransmits packets, so multi-node jobs run at one-fifth of their normal speed." {
            affects: Jobs::MultiNode,
            speed: 214,
            utilization: Some(17..26),
        }
        LogsLost "logs_lost" Node "lost logs" "The node's existing logs are lost." { in_menu: false }
        GpuEcc "gpu_ecc" Gpu "unreported ECC errors"
            "The GPU has uncorrectable memory errors and a failed row remap. Every job on it fails." {
            job_error: Some("RuntimeError: CUDA error: uncorrectable ECC error encountered"),
            gpu_reading: |gpu| (gpu.uncorrectable_sram, gpu.uncorrectable_dram, gpu.remap_failed) = (4, 2, true),
            logs: &[
                log(Node, "kernel", Once, XID_48),
                log(Node, "kernel", Once, "{xid} 64, Row Remapper Error: failed to record the remapping"),
            ],
        }
        GpuRemapPending "gpu_remap_pending" Gpu "pending row remap" "A row remap is pending until the next reset. Jobs are not affected." {
            ends_with_power: true,
            gpu_reading: |gpu| gpu.remap_pending = true,
            logs: &[log(Node, "kernel", Once, "{xid} 63, Row Remapper: New row marked for remapping, reset gpu to activate.")],
            in_menu: false,
        }
        GpuHot "gpu_hot" Gpu "overheating GPU" "The GPU runs at 91 °C and throttles slightly." {
            gpu_reading: |gpu| (gpu.celsius, gpu.software_slowdown, gpu.clock_mhz) = (91, true, gpu.clock_mhz.min(1_905)),
            in_menu: false,
        }
        GpuSlowdown "gpu_slowdown" Gpu "hardware slowdown" "Hardware throttling halves the GPU's clock and the speed of its job." {
            speed: 500,
            gpu_reading: |gpu| (gpu.hardware_slowdown, gpu.clock_mhz) = (true, gpu.clock_mhz.min(990)),
        }
        GpuNarrowLink "gpu_narrow_link" Gpu "degraded PCIe link" "The PCIe link reports x8 instead of x16. Jobs are not affected." {
            gpu_reading: |gpu| gpu.narrow_link = true,
            in_menu: false,
        }
        JobIdle "job_idle" Job "idle job" "The job holds its GPUs without running anything on them." { speed: 0, utilization: None }
        JobHung "job_hung" Job "hung job" "The job deadlocks while holding GPU memory." { speed: 0, utilization: Some(0..1) }
        JobStarved "job_starved" Job "data-starved job" "The job spends most of its time waiting for data." {
            speed: 80,
            utilization: Some(4..12),
        }
        TelemetryMissing "telemetry_missing" AnyNodes "missing telemetry" "The collector reports no samples." {}
        TelemetryLate "telemetry_late" AnyNodes "delayed telemetry" "The collector's samples are five minutes old." { in_menu: false }
        TelemetryUnreadable "telemetry_unreadable" AnyNodes "unreadable telemetry" "The collector reports [N/A] for every value." {
            in_menu: false,
        }
        TelemetryWrong "telemetry_wrong" AnyNodes "incorrect telemetry" "The collector always reports 0% utilization." { in_menu: false }
    }

    // These announced faults have their own variants of `Command`. A new fault doesn't need one.
    commands {
        ReplicaDown "crash_replica" Replica "crashed replica" "The process dies, and any data not yet synced to disk is lost." {
            silences: Some(Killed),
            effect: World::set_power,
            is_active: World::is_host_down,
            begin: action("Kill", did!("killed replica {target}."), on!(Replica(id) => CrashReplica(id))),
            end: action("Repair", did!("repaired replica {target}."), on!(Replica(id) => RestartReplica(id))),
            in_menu: false,
        }
        NodeDown "crash_node" Node "crashed node" "The node loses power, and its jobs die." {
            silences: Some(Killed),
            effect: World::set_power,
            is_active: World::is_host_down,
            begin: action("Kill", did!("killed node {target}."), on!(Node(id) => CrashNode(id))),
            end: action("Repair", did!("repaired node {target}."), on!(Node(id) => RestartNode(id))),
            in_menu: false,
        }
        GpuMemoryError "memory_error" Gpu "memory error" "The GPU has an uncorrectable ECC error until it is reset, and its job dies." {
            effect: |world, fault, phase| world.set_gpu(fault, phase, MemoryError),
            is_active: |world, fault| world.gpu_state(fault) == Some(MemoryError),
            logs: &[log(Node, "kernel", Once, XID_48)],
            begin: action("Inject memory error in GPU {gpu}", did!("injected a memory error in {target}."),
                on!(Gpu(node, gpu) => BreakGpu { node, gpu, fault: MemoryError })),
            end: action("Reset GPU {gpu}", did!("reset {target}."), on!(Gpu(node, gpu) => ResetGpu { node, gpu })),
        }
        GpuOffBus "off_bus" Gpu "disconnected GPU" "The GPU falls off the bus until its node restarts, and its job dies." {
            effect: |world, fault, phase| world.set_gpu(fault, phase, OffBus),
            is_active: |world, fault| world.gpu_state(fault) == Some(OffBus),
            logs: &[log(Node, "kernel", Once, XID_79)],
            begin: action("Disconnect GPU {gpu}", did!("disconnected {target}."),
                on!(Gpu(node, gpu) => BreakGpu { node, gpu, fault: OffBus })),
            end: action("", did!(""), |_| None),
        }
        Paused "pause" Host "paused process" "The process is suspended, so its timers and messages are delayed." {
            effect: World::set_paused,
            is_active: |world, fault| world.is_paused(fault.target.host()),
            begin: action("Pause process", did!("paused {target}."), |fault| Some(Command::Pause(fault.target.host()))),
            end: action("Resume process", did!("resumed {target}."), |fault| Some(Command::Resume(fault.target.host()))),
        }
        LeafDown "fail_leaf" Rack "failed leaf switch" "The hosts in the rack can't reach any other host, even within the rack." {
            silences: Some(CutOff),
            effect: World::set_leaf,
            is_active: |world, fault| matches!(fault.target, Target::Rack(rack) if world.network().dead_leaves().contains(&rack)),
            begin: action("Fail leaf switch", did!("took down the leaf switch in rack {target}."), on!(Rack(id) => FailLeaf(id))),
            end: action("Restore leaf switch", did!("restored the leaf switch in rack {target}."), on!(Rack(id) => RestoreLeaf(id))),
        }
        FeedDown "fail_feed" Feed "failed power feed" "The replicas and nodes in the feed's racks lose power." {
            silences: Some(Killed),
            effect: World::set_feed,
            is_active: |world, fault| matches!(fault.target, Target::Feed(feed) if world.dark_feeds().contains(&feed)),
            begin: action("Cut power feed", did!("cut power feed {target}."), on!(Feed(id) => FailFeed(id))),
            end: action("Restore power feed", did!("restored power feed {target}."), on!(Feed(id) => RestoreFeed(id))),
        }
        DatabaseFrozen "freeze_database" Cluster "frozen database" "The accounting database stops responding, without an error." {
            component: Database,
            effect: |world, _, phase| world.set_database_frozen(phase),
            is_active: |world, _| world.accounting().is_frozen(),
            begin: action("Freeze database", did!("froze the accounting database."), |_| Some(Command::FreezeDatabase)),
            end: action("Unfreeze database", did!("unfroze the accounting database."), |_| Some(Command::ThawDatabase)),
            caption: Some(NO_ACCOUNTING),
        }
        AccountingDown "crash_accounting" Cluster "crashed accounting daemon" "The accounting daemon dies. Its database is intact." {
            component: Database,
            effect: |world, _, phase| world.set_accounting_down(phase),
            is_active: |world, _| world.accounting().is_down(),
            begin: action("Kill daemon", did!("killed the accounting daemon."), |_| Some(Command::CrashAccounting)),
            end: action("Restart daemon", did!("restarted the accounting daemon."), |_| Some(Command::RestartAccounting)),
            caption: Some(NO_ACCOUNTING),
        }
        StorageReadOnly "make_storage_read_only" Cluster "read-only state directory" "The controller can't save the scripts of new jobs." {
            component: Storage,
            effect: |world, _, phase| world.set_storage_read_only(phase),
            is_active: |world, _| world.storage_is_read_only(),
            begin: action("Make read-only", did!("made the controller's state directory read-only."), |_| Some(Command::MakeStorageReadOnly)),
            end: action("Make writable", did!("made the controller's state directory writable again."), |_| Some(Command::MakeStorageWritable)),
            caption: Some([
                "The state directory is read-only, so new jobs are rejected.",
                "The controller can't save job scripts. Jobs that it has already accepted aren't affected.",
            ]),
        }
    }

    // The fabric decides what these do to jobs. The fatal errors follow NVIDIA's Fabric Manager guide.
    hardware {
        GpuFailed "gpu_failed" Gpu "failed GPU" "The GPU's job aborts and is requeued. The GPU is out of service until it is repaired." {
            health: Some(Failed),
            logs: &[log(Node, "kernel", Once, XID_79)],
            begin: inject("Fail GPU", did!("took down {target}.")),
            end: repair("Repair GPU", REPAIRED),
            caption: Some(["{target} failed.", "Any job on it aborts and is requeued. The node's other GPUs keep working."]),
        }
        GpuSlow "gpu_slow" Gpu "slow GPU" "The GPU runs at 70% of full speed, and its job's other GPUs wait for it." {
            announced: false,
            assumed: true,
            health: Some(Degraded(70)),
            gpu_reading: |gpu| (gpu.software_slowdown, gpu.clock_mhz) = (true, gpu.clock_mhz.min(1_386)),
            logs: &[log(Node, "nv-hostengine", Once, "Detected clock throttling due to thermal violation in GPU {number}.")],
            begin: inject("Slow down GPU", did!("slowed {target} to 70% of full speed.")),
            end: repair("Restore GPU speed", RESTORED),
            caption: Some(["{target} runs at 70% of full speed.", "In every step of a training job, all other GPUs wait for the slowest one."]),
        }
        NvSwitchFailed "nvswitch_failed" NvSwitch "failed NVSwitch"
            "Jobs that use NVLink abort. The node or NVL72 rack accepts no GPU jobs until it is repaired." {
            health: Some(Failed),
            logs: &[
                log(Node, "kernel", Once, "{sxid} 12020, Fatal, Link 28 egress sequence ID error")
                    .or_without_switch_driver("NVRM: Xid (PCI:0000:01:00): 149, NETIR_LINK_EVT Fatal XC0 i0 Link {link}"),
                log(Node, "kernel", OnAbort, "NVRM: Xid (PCI:0000:01:00): 45, Preemptive cleanup, due to previous errors"),
            ],
            begin: inject("Fail NVSwitch", did!("took down {target}.")),
            end: repair("Repair NVSwitch", REPAIRED),
            caption: Some([
                "{target} failed.",
                "Jobs that use NVLink there abort with a GPU error (Xid 45) and are requeued. No GPU job can start there until it is repaired.",
            ]),
        }
        NvLinkFailed "nvlink_failed" Gpu "failed NVLink" "A job that uses the link aborts. The GPU is out of service until the link is repaired." {
            health: Some(Failed),
            logs: &[
                log(Node, "kernel", Once, "{xid} 74, NVLink: fatal error detected on link 0")
                    .or_without_switch_driver("{xid} 149, NETIR_LINK_EVT Fatal XC0 i0 Link 00"),
                log(Node, "kernel", OnAbort, "{xid} 45, Preemptive cleanup, due to previous errors"),
            ],
            begin: inject("Fail NVLink", did!("took down an NVLink on {target}.")),
            end: repair("Repair NVLink", did!("repaired the NVLink on {target}.")),
            caption: Some([
                "An NVLink on {target} failed.",
                "A job that uses it aborts and is requeued. This GPU accepts no jobs, but the others still run at full speed.",
            ]),
        }
        NvLinkReplays "nvlink_replays" Gpu "NVLink replays" "The GPU's NVLinks retransmit packets and lose half their bandwidth." {
            announced: false,
            assumed: true,
            health: Some(Degraded(50)),
            logs: &[log(Node, "kernel", Repeated(0, 60), "nvidia-nvswitch0: SXid (PCI:0000:80:00.0): 20001, Non-fatal, Link {number} TX Replay Error")
                .or_without_switch_driver("{xid} 145, RLW_RXPIPE Nonfatal XC0 i0 Link 00")],
            begin: inject("Slow down NVLinks", did!("made the NVLinks on {target} retransmit packets.")),
            end: repair("Restore NVLink speed", did!("restored the NVLinks on {target} to full speed.")),
            caption: Some([
                "The NVLinks on {target} run at half speed.",
                "They retransmit corrupted packets. The job keeps running, but its collectives wait for the slowest link.",
            ]),
        }
        NicFailed "nic_failed" Nic "failed NIC"
            "A job that uses it aborts, unless NIC failover is on. Then the job's other NICs carry the traffic." {
            assumed: true,
            health: Some(Failed),
            logs: &[log(Node, "kernel", Once, LINK_DOWN)],
            begin: inject("Fail NIC", did!("took down {target}.")),
            end: repair("Repair NIC", REPAIRED),
            // What follows depends on NIC failover, so the page asks the fabric.
            caption: None,
        }
        NicSlow "nic_slow" Nic "slow NIC" "The NIC runs at a quarter of its speed, and collectives between nodes wait for it." {
            announced: false,
            assumed: true,
            health: Some(Degraded(25)),
            logs: &[log(Node, "kernel", Once, "mlx5_core ib{number}: Link up, width 1X (supported: 4X)")],
            begin: inject("Slow down NIC", did!("slowed {target} to a quarter of its speed.")),
            end: repair("Restore NIC speed", RESTORED),
            caption: Some([
                "{target} runs at a quarter of its speed.",
                "Collectives between nodes wait for the slowest NIC. Jobs on a single node aren't affected.",
            ]),
        }
        RailLeafFailed "leaf_failed" Leaf "failed rail leaf"
            "Every node on the leaf loses its NIC on that rail. Jobs that use one abort, unless NIC failover is on." {
            assumed: true,
            health: Some(Failed),
            logs: &[log(Node, "kernel", Once, LINK_DOWN), log(Controller, "opensm", Once, SWITCH_LOST)],
            begin: inject("Fail leaf switch", did!("took down {target}.")),
            end: repair("Repair leaf switch", REPAIRED),
            caption: None,
        }
        SpineFailed "spine_failed" Spine "failed spine" "Every leaf loses uplink capacity. Jobs slow down if their traffic exceeds the remaining capacity." {
            assumed: true,
            health: Some(Failed),
            logs: &[log(Controller, "opensm", Once, SWITCH_LOST)],
            begin: inject("Fail spine switch", did!("took down {target}.")),
            end: repair("Repair spine switch", REPAIRED),
            caption: Some([
                "{target} failed.",
                "The other spines carry its traffic. Jobs slow down only if the remaining uplinks are saturated.",
            ]),
        }
    }
}

const REPAIRED: Wording = did!("repaired {target}.");
const RESTORED: Wording = did!("restored {target} to full speed.");
const SWITCH_LOST: &str =
    "Reporting Generic Notice type:1 num:128 (Link state change); a switch was removed from the subnet";

const NO_ACCOUNTING: [&str; 2] = [
    "Accounting isn't responding, but jobs keep running.",
    "Only reporting depends on it. The backlog is {backlog} so far.",
];
