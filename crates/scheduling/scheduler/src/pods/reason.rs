//! The main reason that a pod is unschedulable, with the counts that support it.

use std::fmt;

/// The reason that a pod fits on no node.
///
/// [`Display`](fmt::Display) gives a one-sentence summary, and [`PodReason::evidence`] gives the supporting counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PodReason {
    /// No node of the cluster could hold the pod, even when empty.
    NeverFits(Refusals),
    /// The pod requests more than the total that is free on all nodes with an acceptable GPU model.
    Resources(Refusals),
    /// Enough is free in total, but not on any single node.
    Fragmented(Refusals),
}

/// The number of nodes that rejected a pod, by cause. Each node counts once, under the first field that applies.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Refusals {
    /// Nodes with the wrong GPU model.
    pub model: u32,
    /// Nodes with too little GPU and too little CPU (quadrant Q1 in the FGD paper).
    pub both: u32,
    /// Nodes with too little GPU (quadrant Q2 in the FGD paper).
    pub gpu: u32,
    /// Nodes with too little CPU (quadrant Q4 in the FGD paper).
    pub cpu: u32,
    /// Nodes that only lack memory.
    pub memory: u32,
    /// The free GPU capacity on nodes with an acceptable model, in thousandths of a GPU.
    pub free_gpu_milli: u64,
    /// The pod's request, in thousandths of a GPU.
    pub ask_gpu_milli: u64,
}

impl PodReason {
    /// The reason in one word.
    pub const fn code(&self) -> &'static str {
        match self {
            PodReason::NeverFits(_) => "NeverFits",
            PodReason::Resources(_) => "Resources",
            PodReason::Fragmented(_) => "FragmentedResources",
        }
    }

    /// The number of nodes that rejected the pod, by cause.
    pub const fn refusals(&self) -> &Refusals {
        match self {
            PodReason::NeverFits(refusals)
            | PodReason::Resources(refusals)
            | PodReason::Fragmented(refusals) => refusals,
        }
    }

    /// The supporting counts as a sentence, such as "0 of 3 nodes can take it: 1 lacks GPU, 2 lack CPU."
    pub fn evidence(&self) -> String {
        let refusals = self.refusals();
        let parts = [
            (refusals.model, "has a different GPU model", "have a different GPU model"),
            (refusals.both, "lacks GPU and CPU", "lack GPU and CPU"),
            (refusals.gpu, "lacks GPU", "lack GPU"),
            (refusals.cpu, "lacks CPU", "lack CPU"),
            (refusals.memory, "lacks memory", "lack memory"),
        ];
        let said: Vec<String> = parts
            .iter()
            .filter(|(count, _, _)| *count > 0)
            .map(|(count, one, many)| format!("{count} {}", if *count == 1 { one } else { many }))
            .collect();
        let nodes: u32 = parts.iter().map(|(count, _, _)| count).sum();
        if nodes == 0 {
            return "There are no nodes.".to_owned();
        }
        format!("0 of {nodes} nodes are available: {}.", said.join(", "))
    }
}

impl fmt::Display for PodReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Refusals { free_gpu_milli, ask_gpu_milli, .. } = *self.refusals();
        let (ask, free) = (gpus(ask_gpu_milli), free(free_gpu_milli));
        match self {
            PodReason::NeverFits(_) => f.write_str("It does not fit on any node, even an empty one."),
            PodReason::Resources(_) if free_gpu_milli < ask_gpu_milli => {
                write!(f, "Needs {ask}; {free}.")
            }
            PodReason::Resources(_) => f.write_str("Not enough CPU or memory is free."),
            PodReason::Fragmented(_) if ask_gpu_milli > 0 => {
                write!(f, "Needs {ask} on one node; {free}, but no node has all the resources it needs.")
            }
            PodReason::Fragmented(_) => {
                f.write_str("Enough resources are free in total, but no node has all the resources it needs.")
            }
        }
    }
}

/// Formats thousandths of a GPU, such as "8 GPUs" or "0.47 GPU".
fn gpus(milli: u64) -> String {
    format!("{} GPU{}", amount(milli), if milli > 1000 { "s" } else { "" })
}

/// Formats free GPU capacity, such as "none are free" or "0.5 is free".
fn free(milli: u64) -> String {
    match milli {
        0 => "none are free".to_owned(),
        1..=1000 => format!("{} is free", amount(milli)),
        _ => format!("{} are free", amount(milli)),
    }
}

/// Thousandths of a GPU as GPUs.
fn amount(milli: u64) -> String {
    match (milli / 1000, milli % 1000) {
        (whole, 0) => whole.to_string(),
        (whole, rest) => format!("{whole}.{rest:03}").trim_end_matches('0').to_owned(),
    }
}
