//! Each reason as a sentence.

use std::fmt;

use switchyard_model::{DependencyKind, Outcome, SimDuration};

use super::shortage::pieces;
use super::{LimitOf, Reason, ReservationProblem, Wording};
use crate::amount::Kind;
use crate::limits::{Excess, LimitScope, Limited};
use switchyard_format::counted;

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.write_sentence(&Wording::default(), f)
    }
}

impl Reason {
    /// The subject to prepend, such as "It" or "It is", to make the reason's short text a full sentence.
    pub(super) const fn implied_subject(&self) -> Option<&'static str> {
        match self {
            Reason::BehindHead { .. }
            | Reason::Dependency { .. }
            | Reason::Reservation { problem: ReservationProblem::Ahead { .. }, .. } => Some("It is"),
            Reason::NamedResource { .. }
            | Reason::PodsPending { .. }
            | Reason::Queued { .. }
            | Reason::NoQueue { .. }
            | Reason::EvictionLoop { .. }
            | Reason::Held
            | Reason::BeginTime { .. }
            | Reason::ArrayTaskLimit { .. }
            | Reason::PartitionDown { .. } => None,
            _ => Some("It"),
        }
    }

    pub(super) fn write_sentence(&self, wording: &Wording, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Reason::Resources(shortage) => shortage.fmt_sum_or_pieces(f),
            Reason::FragmentedResources(shortage) => shortage.fmt_pieces(f),
            Reason::ScatteredDomains { ask, free, domains, .. } => write!(
                f,
                "Needs {} in one NVSwitch domain; {} free across {}.",
                Kind::Gpus.count(ask.total.gpus.into()),
                are(*free),
                counted(*domains, "domain")
            ),
            Reason::NotIdle { nodes, idle, .. } => {
                write!(f, "Needs {} exclusively; {} idle.", counted(*nodes, "node"), are(*idle))
            }
            Reason::TooSpread { ask, most, .. } => {
                write!(f, "Needs {} on at most {}.", pieces(ask), counted(*most, "node"))
            }
            Reason::NamedResource { name, .. } => write!(f, "Not enough \"{name}\" is free."),
            Reason::Licences { name, asked, total, .. } if asked > total => {
                write!(f, "Can never run: needs {} for \"{name}\".", counted(*asked, "license"))
            }
            Reason::Licences { name, asked, free, .. } => {
                write!(f, "Needs {} for \"{name}\"; {} free.", counted(*asked, "license"), are(*free))
            }
            Reason::WouldDelayReservation { head, .. } => {
                write!(f, "Fits, but could delay {head}.", head = wording.names.job_phrase(*head))
            }
            Reason::BehindHead { head, .. } => {
                write!(f, "Queued behind {head}.", head = wording.names.job_phrase(*head))
            }
            Reason::NotReached { .. } => write!(f, "Fits, but the scheduler has not reached it yet."),
            Reason::NotChosen => write!(f, "Fits, but the scheduler didn't start it."),
            Reason::NodesUnavailable { ask, unavailable: 0, broken_gpus, .. } => {
                write!(f, "Needs {}; {} broken.", pieces(ask), gpus_are(*broken_gpus))
            }
            Reason::NodesUnavailable { ask, unavailable, broken_gpus, .. } => {
                let is = if *unavailable == 1 { "is" } else { "are" };
                write!(f, "Needs {}; {} {is} out of service", pieces(ask), counted(*unavailable, "node"))?;
                match broken_gpus {
                    0 => f.write_str("."),
                    _ => write!(f, ", and {} broken.", gpus_are(*broken_gpus)),
                }
            }
            Reason::ReservedNodes { ask, reservation, maintenance, .. } => {
                let kept = if *maintenance { "for maintenance" } else { "for other users" };
                write!(f, "Needs {}; nodes are reserved {kept} (\"{reservation}\").", pieces(ask))
            }
            Reason::NeverFits { ask } => write!(f, "Can never run on this cluster: needs {}.", pieces(ask)),
            Reason::BadConstraints { ask, wants, .. } => {
                write!(f, "Can never run: needs {} {wants}.", pieces(ask))
            }
            Reason::NoSuchDomain { ask, .. } => write!(
                f,
                "Can never run on this cluster: needs {} in one NVSwitch domain.",
                Kind::Gpus.count(ask.total.gpus.into())
            ),
            Reason::PodsPending { bound: 0, message: None, .. } => {
                f.write_str("A pod fits and is queued for scheduling.")
            }
            Reason::PodsPending { pods: 1, .. } => f.write_str("No node has room for its pod."),
            Reason::PodsPending { pods, bound: 0, .. } => {
                write!(f, "None of its {pods} pods are scheduled.")
            }
            Reason::PodsPending { pods, bound, held, .. } => {
                let held = if held.gpus > 0 {
                    Kind::Gpus.count(held.gpus.into())
                } else {
                    Kind::Cpus.count(held.cpus.into())
                };
                write!(f, "Partially scheduled: {bound} of {pods} pods {} {held}.", verb(*bound, "hold"))
            }
            Reason::Topology(problem) => write!(f, "{problem}"),
            Reason::Queued { text, .. } | Reason::NoQueue { problem: text } => f.write_str(text),
            Reason::EvictionLoop { jobs } => {
                f.write_str(&crate::EvictionLoop::sentence_with(jobs, &wording.names))
            }
            Reason::Component { other } => {
                write!(f, "Fits, but has to start together with job {other}.", other = wording.job(*other))
            }
            Reason::Held => f.write_str("Held by an operator."),
            Reason::BeginTime { at, requeued: false } => {
                write!(f, "Not eligible to start until {at}.", at = wording.time(*at))
            }
            Reason::BeginTime { at, requeued: true } => {
                write!(f, "Requeued; eligible again at {at}.", at = wording.time(*at))
            }
            Reason::Dependency { on, kind, .. } => {
                write!(f, "Waiting for job {on} to {}.", required(*kind), on = wording.job(*on))
            }
            Reason::DependencyNeverSatisfied { on, kind, .. } => {
                write!(f, "Can never run: needs job {on} to {}.", required(*kind), on = wording.job(*on))
            }
            Reason::ArrayTaskLimit { array, running, .. } => {
                write!(
                    f,
                    "Array {array} already has {} running.",
                    counted(*running, "task"),
                    array = wording.array(*array)
                )
            }
            Reason::PartitionDown { partition } => write!(f, "Partition \"{partition}\" is down."),
            Reason::UnknownPartition { partition } => {
                write!(f, "Can never run: partition \"{partition}\" does not exist.")
            }
            Reason::PartitionTimeLimit { partition, limit, .. } => {
                write!(f, "Requests {limit}, over the time limit of partition \"{partition}\".")
            }
            Reason::PartitionNodeLimit { partition, nodes, .. } => {
                write!(f, "Needs {}, over the limit of partition \"{partition}\".", counted(*nodes, "node"))
            }
            Reason::Limit { of, scope, excess } => fmt_limit(f, of, *scope, excess),
            Reason::Reservation { name, problem } => match problem {
                ReservationProblem::Ahead { .. } => write!(f, "Waiting for reservation \"{name}\" to begin."),
                ReservationProblem::Unknown => {
                    write!(f, "Can never run: reservation \"{name}\" does not exist.")
                }
                ReservationProblem::Over { .. } => {
                    write!(f, "Can never run: reservation \"{name}\" has ended.")
                }
                ReservationProblem::Denied => {
                    write!(f, "Can never run: no access to reservation \"{name}\".")
                }
                ReservationProblem::TooShort { .. } | ReservationProblem::Closing { .. } => {
                    write!(f, "Can never run: reservation \"{name}\" ends too soon.")
                }
            },
        }
    }
}

/// Formats a GPU count with its verb, such as "1 GPU is" or "3 GPUs are".
fn gpus_are(gpus: u32) -> String {
    format!("{} {}", Kind::Gpus.count(gpus.into()), if gpus == 1 { "is" } else { "are" })
}

/// A count with its verb: "none are", "1 is" or "3 are".
pub(super) fn are(n: u32) -> String {
    match n {
        0 => "none are".to_owned(),
        1 => "1 is".to_owned(),
        _ => format!("{n} are"),
    }
}

/// The form of `verb` that agrees with the count `n`, such as "runs" or "run".
fn verb(n: u32, verb: &str) -> String {
    format!("{verb}{}", if n == 1 { "s" } else { "" })
}

/// The verb for what a dependency requires of the other job.
pub(super) const fn required(kind: DependencyKind) -> &'static str {
    match kind {
        DependencyKind::After => "start",
        DependencyKind::AfterAny => "end",
        DependencyKind::AfterOk => "succeed",
        DependencyKind::AfterNotOk => "fail",
    }
}

/// How a job ended.
pub(super) const fn ended(outcome: Option<Outcome>) -> &'static str {
    match outcome {
        Some(Outcome::Completed) => "completed",
        Some(Outcome::TimeLimit) => "timed out",
        Some(Outcome::Failed) => "failed",
        Some(Outcome::NodeFail) => "lost a node",
        Some(Outcome::Preempted) => "was preempted",
        Some(Outcome::Cancelled) => "was canceled",
        None => "was canceled before it ran",
    }
}

fn fmt_limit(f: &mut fmt::Formatter<'_>, of: &LimitOf, scope: LimitScope, excess: &Excess) -> fmt::Result {
    let most = amount(excess.limited, excess.most);
    let whose = match scope {
        LimitScope::Job => "per job",
        LimitScope::User => "per user",
        LimitScope::Group => "in total",
        LimitScope::Account => "per account",
        LimitScope::Node => "per node",
    };
    if excess.asked > excess.most {
        write!(f, "Can never run: the limit for {of} is {most} {whose}.")
    } else {
        write!(f, "Would exceed the limit for {of}: {most} {whose}.")
    }
}

impl fmt::Display for LimitOf {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LimitOf::Qos(name) => write!(f, "QOS \"{name}\""),
            LimitOf::Account(name) => write!(f, "account \"{name}\""),
            LimitOf::User { user, account } => write!(f, "user \"{user}\" in account \"{account}\""),
        }
    }
}

/// Formats an amount of a limited quantity, such as "8 GPUs", "3 running jobs" or "1 h".
pub(super) fn amount(limited: Limited, n: u64) -> String {
    let counted = |noun| counted(n, noun);
    match limited {
        Limited::Jobs => counted("running job"),
        Limited::Cpus => Kind::Cpus.count(n),
        Limited::Gpus => Kind::Gpus.count(n),
        Limited::Memory => Kind::Memory.count(n),
        Limited::Nodes => counted("node"),
        Limited::Wall => SimDuration::from_secs(n).to_string(),
        Limited::GpusOfModel => format!("{} of that model", Kind::Gpus.count(n)),
        Limited::GenericResource => format!("{} of that GRES", counted("unit")),
        Limited::Licenses => counted("license"),
        Limited::Billing => counted("billing unit"),
        Limited::CpuMinutes => counted("CPU-minute"),
        Limited::GpuMinutes => counted("GRES-minute"),
        Limited::MemoryMinutes => counted("MiB-minute"),
        Limited::NodeMinutes => counted("node-minute"),
        Limited::BillingMinutes => counted("billing-minute"),
        Limited::LicenseMinutes => counted("license-minute"),
    }
}
