//! Finds the warning that best explains why the nodes that a pod needs have no room for it.

use switchyard_format::shown;

use super::{Candidate, Problem, problems_of, requests, resource_name};
use crate::kubernetes::ListedPod;
use crate::kubernetes::diagnosis::{autoscaling, warnings};
use crate::kubernetes::events::EventLog;
use crate::kubernetes::resources::is_accelerator;

/// Parts of the names of the pods that make a node's GPUs available.
const DEVICE_SOFTWARE: [&str; 5] =
    ["driver-daemonset", "driver-installer", "container-toolkit", "dra-driver", "device-plugin"];

/// What the cluster reports about the nodes that a pod is meant for, their device software, or the pods that hold their devices.
pub(super) fn node_warning(pod: &ListedPod, all: &[Candidate<'_>], events: &EventLog) -> Option<String> {
    let (wanted, device) =
        (requests(pod), pod.named.iter().map(|(name, _)| name).find(|name| is_accelerator(name)));
    let is_anywhere = device.is_some_and(|device| all.iter().any(|node| node.should_offer(device)));
    // Each node with whether something other than its jobs keeps the pod off it.
    let mut nodes = Vec::new();
    for node in all {
        let is_by_design = |problem: &Problem| match problem {
            Problem::TooSmall(resource, _) => {
                node.allocatable.get(resource) > 0 || is_anywhere && !node.should_offer(resource)
            }
            problem => matches!(problem, Problem::Label(..)),
        };
        let problems = problems_of(pod, &wanted, node);
        if !problems.iter().any(is_by_design) {
            nodes.push((node, !problems.is_empty() || !node.listed.unhealthy.is_empty()));
        }
    }
    let of_software = DEVICE_SOFTWARE.iter().filter(|_| !pod.named.is_empty()).find_map(|part| {
        let others =
            nodes.iter().filter(|(_, is_unusable)| *is_unusable).flat_map(|(node, _)| &node.troubled);
        others.filter(|other| other.name.contains(part)).find_map(|other| {
            Some(format!("The pod {} {}", shown(&other.label()), other.diagnosis.startup_problem.as_ref()?))
        })
    });
    let of_holder = || {
        let device = device?;
        let holder =
            nodes.iter().flat_map(|(node, _)| &node.troubled).find(|other| other.named.get(device) > 0)?;
        let lead =
            format!("The pod {} holds {} that it needs", shown(&holder.label()), resource_name(device));
        Some(match &holder.diagnosis.startup_problem {
            Some(problem) => format!("{lead}, and {problem}"),
            None => format!("{lead}. {}", holder.diagnosis.warning.as_ref()?),
        })
    };
    // A warning about a node without GPUs says little about why there are none.
    let names = nodes.iter().map(|(node, is_unusable)| {
        (
            &*node.listed.node.name,
            *is_unusable && (is_anywhere || !autoscaling::is_in_managed_cluster(&node.listed.node)),
        )
    });
    of_software.or_else(|| warnings::of_nodes(names, events)).or_else(of_holder)
}
