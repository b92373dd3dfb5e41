//! The names of the daemons, and sentences for what they find.

use switchyard_sim::World;
use switchyard_sim::operations::reaper::{Signature, Verdict};
use switchyard_sim::operations::{Daemon, Finding};

use crate::words::node_name;

pub const fn daemon_name(daemon: Daemon) -> &'static str {
    match daemon {
        Daemon::Reaper => "GPU reaper",
        Daemon::Validator => "Epilog validator",
        Daemon::Ports => "Port attribution",
    }
}

/// Describes a daemon's finding and its response.
pub fn sentence(world: &World, finding: &Finding) -> String {
    let name = |node| node_name(world.fleet(), node);
    let does =
        |enforced: bool, verb: &str| if enforced { format!("{verb}s") } else { format!("would {verb}") };
    match *finding {
        Finding::Waste { job, signature, verdict, enforced } => {
            let action = match verdict {
                Verdict::Cancel => format!(" and {} it", does(enforced, "cancel")),
                Verdict::Drain => format!(" and {} its nodes", does(enforced, "drain")),
                _ => String::new(),
            };
            format!(
                "The reaper flags {} as {}{action}.",
                world.names().job_phrase(job),
                if signature == Signature::Unknown { "wasteful" } else { signature.word() }
            )
        }
        Finding::UnfitGpu { node, job, ref reason, enforced } => {
            format!(
                "After {}, the validator {} {} ({reason}).",
                world.names().job_phrase(job),
                does(enforced, "drain"),
                name(node)
            )
        }
        Finding::PortErrors { node, job, per_second, enforced } => {
            let whose = job.map_or("not attributed to a job".to_owned(), |job| {
                format!("attributed to {}", world.names().job_phrase(job))
            });
            format!(
                "The exporter sees {per_second} errors per second on {}'s port ({whose}) and {} the node.",
                name(node),
                does(enforced, "drain")
            )
        }
        Finding::HealthCheckFailed { node } => {
            format!("The health check on {} timed out, so the node is drained.", name(node))
        }
    }
}
