//! The silent faults on the page: what each is called, where it is, and where it is offered. Hidden ones are not shown.

use switchyard_model::Fleet;
use switchyard_sim::World;
use switchyard_sim::operations::{Fault, FaultKind, Scope};

use crate::thing::Thing;
use crate::words::{gpu_name, node_name};

/// The faults that last and may be shown, oldest first.
pub fn shown(world: &World) -> impl DoubleEndedIterator<Item = &Fault> {
    world.operations().active().iter().map(|outage| &outage.fault).filter(|_| !world.has_hidden_faults())
}

/// What stands for its target in the scene.
pub const fn thing_of(fault: &Fault) -> Thing {
    match (fault.kind, fault.node, fault.job) {
        (_, Some(node), _) => Thing::Node(node),
        (_, _, Some(job)) => Thing::Job(job),
        (FaultKind::StorageStall, ..) => Thing::Storage,
        (FaultKind::DatabaseStall | FaultKind::DatabaseLock, ..) => Thing::Accounting,
        _ => Thing::Signal,
    }
}

pub const fn name(kind: FaultKind) -> &'static str {
    match kind {
        FaultKind::StorageStall => "stalled volume",
        FaultKind::DatabaseStall => "stalled database",
        FaultKind::DatabaseLock => "table lock",
        FaultKind::RpcFlood => "RPC flood",
        FaultKind::StaleKeys => "stale authentication key",
        FaultKind::RandomFailures => "random job failures",
        FaultKind::JobLimit => "one-job limit",
        FaultKind::DriverHang => "hung driver",
        FaultKind::PortErrors => "faulty fabric port",
        FaultKind::LogsLost => "lost logs",
        FaultKind::GpuEcc => "unreported ECC errors",
        FaultKind::GpuRemapPending => "pending row remap",
        FaultKind::GpuHot => "overheating GPU",
        FaultKind::GpuSlowdown => "hardware slowdown",
        FaultKind::GpuNarrowLink => "narrow PCIe link",
        FaultKind::JobIdle => "idle job",
        FaultKind::JobHung => "hung job",
        FaultKind::JobStarved => "starved job",
        FaultKind::TelemetryMissing => "missing telemetry",
        FaultKind::TelemetryLate => "late telemetry",
        FaultKind::TelemetryUnreadable => "unreadable telemetry",
        FaultKind::TelemetryWrong => "incorrect telemetry",
        _ => kind.word(),
    }
}

/// `hung driver (n03)`.
pub fn described(fleet: &Fleet, fault: &Fault) -> String {
    let target = match fault {
        Fault { node: Some(node), gpu: Some(gpu), .. } => gpu_name(fleet, *node, *gpu),
        Fault { node: Some(node), .. } => node_name(fleet, *node),
        Fault { job: Some(job), .. } => format!("job {job}"),
        Fault { account: Some(account), .. } => format!("account {account}"),
        _ if fault.kind.scope() == Scope::AnyNodes => "all nodes".to_owned(),
        _ => return name(fault.kind).to_owned(),
    };
    format!("{} ({target})", name(fault.kind))
}

/// Those that the menu of a thing offers; the terminal has all.
pub fn offered(world: &World, thing: Thing) -> Vec<Fault> {
    use FaultKind::*;
    let kinds: &[FaultKind] = match thing {
        Thing::Node(_) => &[DriverHang, PortErrors, TelemetryMissing],
        Thing::Slot(..) => &[GpuEcc, GpuSlowdown],
        Thing::Job(_) => &[JobIdle, JobHung, JobStarved, JobLimit],
        Thing::Signal => &[RpcFlood, StaleKeys, RandomFailures],
        Thing::Storage => &[StorageStall],
        Thing::Accounting => &[DatabaseStall, DatabaseLock],
        _ => &[],
    };
    let on = |kind: &FaultKind| {
        let mut fault = Fault::new(*kind);
        match thing {
            Thing::Node(node) => fault.node = Some(node),
            Thing::Slot(node, slot) => {
                (fault.node, fault.gpu) =
                    (Some(node), Some(crate::thing::gpus_of_slot(world, node, slot).start));
            }
            Thing::Job(job) if *kind == JobLimit => {
                fault.account = world.job(job).map(|job| job.spec.account.clone());
            }
            Thing::Job(job) => fault.job = Some(job),
            _ => {}
        }
        fault
    };
    kinds.iter().map(on).collect()
}

/// Whether the storage can be seen to be read-only.
pub fn storage_looks_read_only(world: &World) -> bool {
    world.storage_is_read_only() && !world.has_hidden_faults()
}
