//! What Slurm's `squeue` shows for each reason.

use switchyard_queues::StepKind;

use super::{LimitOf, Reason, ReservationProblem};
use crate::limits::{LimitScope, Limited};

impl Reason {
    /// The reason code that `squeue` would show. If Slurm would reject the job at submission, this is the closest code.
    pub const fn slurm_code(&self) -> &'static str {
        match self {
            Reason::Resources(_)
            | Reason::FragmentedResources(_)
            | Reason::ScatteredDomains { .. }
            | Reason::NamedResource { .. }
            | Reason::NotIdle { .. }
            | Reason::PodsPending { .. }
            | Reason::Component { .. }
            | Reason::TooSpread { .. } => "Resources",
            Reason::Queued { kind: StepKind::NoQuota, .. } => "AssocGrpGRES",
            Reason::Queued { kind: StepKind::NoRoom, .. } => "Resources",
            Reason::Queued { .. } | Reason::EvictionLoop { .. } => "Priority",
            Reason::NoQueue { .. } => "InvalidAccount",
            Reason::Topology(problem) => problem.slurm_code(),
            Reason::Licences { .. } => "Licenses",
            Reason::WouldDelayReservation { .. } | Reason::BehindHead { .. } => "Priority",
            Reason::NotReached { .. } | Reason::NotChosen => "None",
            Reason::NodesUnavailable { .. } => "ReqNodeNotAvail",
            Reason::ReservedNodes { maintenance: true, .. } => "ReqNodeNotAvail, Reserved for maintenance",
            Reason::ReservedNodes { .. } => "ReqNodeNotAvail, May be reserved for other job",
            Reason::NeverFits { .. }
            | Reason::BadConstraints { .. }
            | Reason::NoSuchDomain { .. }
            | Reason::UnknownPartition { .. } => "BadConstraints",
            Reason::Held => "JobHeldAdmin",
            Reason::BeginTime { .. } => "BeginTime",
            Reason::Dependency { .. } => "Dependency",
            Reason::DependencyNeverSatisfied { .. } => "DependencyNeverSatisfied",
            Reason::ArrayTaskLimit { .. } => "JobArrayTaskLimit",
            Reason::PartitionDown { .. } => "PartitionDown",
            Reason::PartitionTimeLimit { .. } => "PartitionTimeLimit",
            Reason::PartitionNodeLimit { .. } => "PartitionNodeLimit",
            Reason::Limit { of: LimitOf::Qos(_), scope, excess } => qos_code(*scope, excess.limited),
            Reason::Limit { scope, excess, .. } => association_code(*scope, excess.limited),
            Reason::Reservation { problem, .. } => match problem {
                ReservationProblem::Unknown | ReservationProblem::Over { .. } => "ReservationDeleted",
                _ => "Reservation",
            },
        }
    }
}

/// Slurm has the same codes for all generic resources.
const fn coded(limited: Limited) -> Limited {
    match limited {
        Limited::GpusOfModel | Limited::GenericResource => Limited::Gpus,
        other => other,
    }
}

const fn qos_code(scope: LimitScope, limited: Limited) -> &'static str {
    match (scope, coded(limited)) {
        (LimitScope::Node, Limited::Cpus) => "QOSMaxCpuPerNode",
        (LimitScope::Node, Limited::Gpus) => "QOSMaxGRESPerNode",
        (LimitScope::Node, Limited::Memory) => "QOSMaxMemoryPerNode",
        (LimitScope::Account, Limited::Jobs) => "MaxJobsPerAccount",
        (LimitScope::Account, Limited::Cpus) => "MaxCpuPerAccount",
        (LimitScope::Account, Limited::Gpus) => "MaxGRESPerAccount",
        (LimitScope::Account, Limited::Memory) => "MaxMemoryPerAccount",
        (LimitScope::Account, Limited::Nodes) => "MaxNodePerAccount",
        (LimitScope::Job, Limited::Cpus) => "QOSMaxCpuPerJobLimit",
        (LimitScope::Job, Limited::Gpus) => "QOSMaxGRESPerJob",
        (LimitScope::Job, Limited::Memory) => "QOSMaxMemoryPerJob",
        (LimitScope::Job, Limited::Nodes) => "QOSMaxNodePerJobLimit",
        (_, Limited::Wall) => "QOSMaxWallDurationPerJobLimit",
        (LimitScope::User, Limited::Jobs) => "QOSMaxJobsPerUserLimit",
        (LimitScope::User, Limited::Cpus) => "QOSMaxCpuPerUserLimit",
        (LimitScope::User, Limited::Gpus) => "QOSMaxGRESPerUser",
        (LimitScope::User, Limited::Memory) => "QOSMaxMemoryPerUser",
        (LimitScope::User, Limited::Nodes) => "QOSMaxNodePerUserLimit",
        (_, Limited::Jobs) => "QOSGrpJobsLimit",
        (LimitScope::Group, Limited::Cpus) => "QOSGrpCpuLimit",
        (LimitScope::Group, Limited::Gpus) => "QOSGrpGRES",
        (LimitScope::Group, Limited::Memory) => "QOSGrpMemLimit",
        (LimitScope::Group, Limited::Nodes) => "QOSGrpNodeLimit",
        (LimitScope::Group, Limited::CpuMinutes) => "QOSGrpCPURunMinutesLimit",
        (LimitScope::Group, Limited::GpuMinutes) => "QOSGrpGRESRunMinutes",
        _ => "QOSResourceLimit",
    }
}

/// A Slurm association belongs to one user, so per-user limits have the codes of group limits.
const fn association_code(scope: LimitScope, limited: Limited) -> &'static str {
    match (scope, coded(limited)) {
        (LimitScope::Node, Limited::Cpus) => "AssocMaxCpuPerNode",
        (LimitScope::Node, Limited::Gpus) => "AssocMaxGRESPerNode",
        (LimitScope::Node, Limited::Memory) => "AssocMaxMemPerNode",
        (LimitScope::Job, Limited::Cpus) => "AssocMaxCpuPerJobLimit",
        (LimitScope::Job, Limited::Gpus) => "AssocMaxGRESPerJob",
        (LimitScope::Job, Limited::Memory) => "AssocMaxMemPerJob",
        (LimitScope::Job, Limited::Nodes) => "AssocMaxNodePerJobLimit",
        (_, Limited::Wall) => "AssocMaxWallDurationPerJobLimit",
        (LimitScope::User, Limited::Jobs) => "AssocMaxJobsLimit",
        (_, Limited::Jobs) => "AssocGrpJobsLimit",
        (_, Limited::Cpus) => "AssocGrpCpuLimit",
        (_, Limited::Gpus) => "AssocGrpGRES",
        (_, Limited::Memory) => "AssocGrpMemLimit",
        (_, Limited::Nodes) => "AssocGrpNodeLimit",
        (LimitScope::Group, Limited::CpuMinutes) => "AssocGrpCPURunMinutesLimit",
        (LimitScope::Group, Limited::GpuMinutes) => "AssocGrpGRESRunMinutes",
        _ => "AssociationResourceLimit",
    }
}
