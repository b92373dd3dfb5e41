//! Describes a shortage of resources.

use std::fmt;

use switchyard_model::{Resources, Shape};

use super::sentence::are;
use crate::Request;
use crate::amount::{Kind, list};
use switchyard_format::counted;

/// A job's request, compared with the resources that are free.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shortage {
    /// The job's request.
    pub ask: Request,
    /// How many of the job's nodes or tasks there is room for now.
    pub fits: u32,
    /// The total free resources of the nodes in service that the job may use.
    pub free: Resources,
    /// The number of nodes that have some of the scarce resource free.
    pub on_nodes: u32,
    /// The number of nodes that the job may use, or `None` if it may use all of them.
    pub among: Option<u32>,
}

impl Shortage {
    fn kind(&self) -> Kind {
        Kind::short(&self.ask.total, &self.free)
    }

    /// Whether a node's free resources (`node`) include any of the resource that the job is short of.
    pub(crate) fn counts(ask: &Request, all_free: &Resources, node: &Resources) -> bool {
        Kind::short(&ask.total, all_free).of(node) > 0
    }

    /// Describes the free amount of the scarce resource, such as "20 GPUs are free".
    pub(super) fn is_free(&self) -> String {
        self.kind().free(self.kind().of(&self.free))
    }

    /// Describes the nodes with free resources: "4 nodes", or "4 busy nodes" if the job needs idle nodes and there are none.
    pub(super) fn where_free(&self) -> String {
        let busy = self.ask.whole_nodes && self.fits == 0;
        counted(self.on_nodes, if busy { "busy node" } else { "node" })
    }

    /// " of the 4 nodes it can use", or nothing if the job may use all nodes.
    pub(super) fn of_those(&self) -> String {
        self.among.map_or_else(String::new, |among| match among {
            1 => " (the only one it can use)".to_owned(),
            _ => format!(" of the {among} nodes it can use"),
        })
    }

    /// " on the 4 nodes it can use", or nothing if the job may use all nodes.
    pub(super) fn on_those(&self) -> String {
        match self.among {
            Some(1) => " on the only node it can use".to_owned(),
            Some(among) => format!(" on the {among} nodes it can use"),
            None => String::new(),
        }
    }

    /// Writes the shortage as a total if the job requests tasks ("Needs 25 CPUs; 12 are free."), and otherwise as a node count.
    pub(super) fn fmt_sum_or_pieces(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.ask.shape, self.kind().of(&self.free)) {
            (Shape::Nodes { .. }, _) => self.fmt_pieces(f),
            (_, free) if self.kind() == Kind::Memory => match free {
                0 => write!(f, "Needs {}; none is free.", self.need()),
                _ => write!(f, "Needs {}; {}.", self.need(), self.is_free()),
            },
            (_, free) => write!(f, "Needs {}; {} free.", self.need(), are(free as u32)),
        }
    }

    /// The total of the resource that is short: "25 CPUs".
    fn need(&self) -> String {
        self.kind().count(self.kind().of(&self.ask.total))
    }

    /// Writes the shortage as a count of nodes or tasks, such as "Needs 4 nodes; 3 are free."
    pub(super) fn fmt_pieces(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let need = pieces(&self.ask);
        match (self.ask.whole_nodes, self.fits) {
            (true, fits) => write!(f, "Needs {need}; {} free.", are(fits)),
            (false, 0) => write!(f, "Needs {need}, but no node has that much free."),
            (false, fits) => write!(f, "Needs {need}; room for only {fits}."),
        }
    }
}

/// Describes a request, such as "4 nodes", "2 nodes with 4 GPUs each" or "3 tasks of 2 CPUs each".
pub(super) fn pieces(ask: &Request) -> String {
    let (parts, amount) = ask.shape.parts();
    let each = if parts == 1 { "" } else { " each" };
    match ask.shape {
        Shape::Nodes { .. } if ask.whole_nodes => counted(parts, "node"),
        Shape::Nodes { .. } => format!("{} with {}{each}", counted(parts, "node"), list(amount)),
        Shape::Tasks { .. } => format!("{} of {}{each}", counted(parts, "task"), list(amount)),
    }
}
