//! The random choices that the real schedulers make.

use rand::RngExt as _;
use switchyard_model::{JobId, Stream};

use crate::PodKey;

/// What is being chosen, and from which options.
#[derive(Clone, Copy, Debug)]
pub enum Subject<'a> {
    /// One of several equally good nodes for a pod.
    Node(PodKey, &'a [u32]),
    /// The next node to search for victims for a pod.
    VictimNode(PodKey, &'a [u32]),
    /// The next of these pods to look at as a victim for a pod.
    Victim(PodKey, &'a [PodKey]),
    /// One of several equally good topology domains for a job, by name.
    Domain(JobId, &'a [&'a str]),
    /// One of several equally full shared GPUs on a node.
    SharedGpu(PodKey, u32, &'a [u32]),
    /// The next of these jobs to look at.
    Job(&'a [JobId]),
    /// The next of these queues to look at, by their index in the scheduler's status.
    Queue(&'a [usize]),
}

/// A source of random choices. The product uses a seeded [`Stream`]; tests supply the choices of a recording.
pub trait Draws {
    /// Returns an index below `count`, the number of options in `subject`, which is at least 1.
    fn pick(&mut self, subject: Subject<'_>, count: usize) -> usize;
}

impl Draws for Stream {
    fn pick(&mut self, _: Subject<'_>, count: usize) -> usize {
        // A `usize` would give different draws in the browser.
        if count > 1 { self.random_range(0..count as u32) as usize } else { 0 }
    }
}
