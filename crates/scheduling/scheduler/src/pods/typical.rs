//! The typical pods of a workload and how fragmented a node is for them.
//!
//! After Weng et al., "Beware of Fragmentation: Scheduling GPU-Sharing Workloads with Fragmentation Gradient Descent"
//! (USENIX ATC 2023). Everything is counted in whole numbers, weighted with how often a shape occurs, and divided at the
//! very end: a difference of two states is exact, so that no rounding decides between nodes.

use std::collections::BTreeMap;
use std::ops::{AddAssign, SubAssign};

use switchyard_model::{PodRecord, SharedSort};

use super::shape::{NodeRoom, PodShape};

/// The shapes that most pods have, and how often each occurs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TypicalPods {
    /// The shapes and their pod counts, most frequent first. Ties go to the larger shape, in the order of [`PodShape`].
    shapes: Vec<(PodShape, u64)>,
    /// The number of pods that have a typical shape.
    total: u64,
}

impl TypicalPods {
    /// The minimum percentage of all pods that the typical shapes cover.
    pub const POPULARITY_PERCENT: u64 = 95;

    /// The most frequent shapes of `pods` until they make up [`Self::POPULARITY_PERCENT`] of all.
    pub fn of(pods: &[PodRecord]) -> TypicalPods {
        let mut counts: BTreeMap<PodShape, u64> = BTreeMap::new();
        for pod in pods {
            *counts.entry(PodShape::of(pod)).or_default() += 1;
        }
        let mut shapes: Vec<(PodShape, u64)> = counts.into_iter().collect();
        shapes.shared_sort_by(|(a, many), (b, more)| (more, b).cmp(&(many, a)));
        let mut total = 0;
        let enough = |total: u64| total * 100 >= pods.len() as u64 * TypicalPods::POPULARITY_PERCENT;
        let typical = shapes.into_iter().take_while(|(_, count)| {
            let more = !enough(total);
            total += if more { *count } else { 0 };
            more
        });
        let shapes = typical.collect();
        TypicalPods { shapes, total }
    }

    /// The shapes with how often each occurs.
    pub fn shapes(&self) -> impl Iterator<Item = (&PodShape, u64)> {
        self.shapes.iter().map(|(shape, count)| (shape, *count))
    }

    /// The number of pods that have a typical shape. Divide [`Fragments`] by it.
    pub const fn total(&self) -> u64 {
        self.total
    }

    /// Splits a node's free GPU capacity by whether typical pods could use it.
    ///
    /// Each shape is weighted by the number of pods that have it:
    /// - If it needs no GPU, all free capacity is unusable ([`xl`](Fragments::xl), or [`xr`](Fragments::xr) if CPU is
    ///   short too).
    /// - If it needs another GPU model, all free capacity is unusable ([`no_access`](Fragments::no_access)).
    /// - If it fits, GPUs with less free than its fraction are unusable ([`q2`](Fragments::q2)), and the rest is usable
    ///   ([`q3`](Fragments::q3)).
    /// - If it doesn't fit, all free capacity is unusable for lack of GPU and CPU ([`q1`](Fragments::q1)), GPU (`q2`)
    ///   or CPU ([`q4`](Fragments::q4)).
    pub fn fragments(&self, room: &NodeRoom) -> Fragments {
        let free = room.total_gpu_milli();
        let mut sum = Fragments::default();
        if free == 0 {
            return sum;
        }
        for (shape, count) in &self.shapes {
            sum.add(Verdict::of(shape, room), room, shape.gpu_milli, *count, free);
        }
        sum
    }
}

/// Whether a pod shape fits on a node, in the categories of the FGD paper.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Q1: neither GPU nor CPU suffices.
    LacksBoth,
    /// Q2: the GPUs don't suffice.
    LacksGpu,
    /// Q3: the pod fits.
    Fits,
    /// Q4: the CPU doesn't suffice.
    LacksCpu,
    /// XL: the pod needs no GPU and fits.
    CpuOnlyFits,
    /// XR: the pod needs no GPU, and the CPU doesn't suffice.
    CpuOnlyLacks,
    /// The node has the wrong GPU model.
    NoAccess,
}

impl Verdict {
    /// Classifies `shape` on a node whose free resources are `room`. Memory is ignored.
    pub fn of(shape: &PodShape, room: &NodeRoom) -> Verdict {
        let cpu = room.cpu_milli >= shape.cpu_milli;
        if shape.gpus == 0 {
            return if cpu { Verdict::CpuOnlyFits } else { Verdict::CpuOnlyLacks };
        }
        if !shape.accepts(&room.model) {
            return Verdict::NoAccess;
        }
        match (room.has_gpus(shape), cpu) {
            (true, true) => Verdict::Fits,
            (true, false) => Verdict::LacksCpu,
            (false, true) => Verdict::LacksGpu,
            (false, false) => Verdict::LacksBoth,
        }
    }
}

/// Free GPU capacity, split by whether typical pods can use it. Each field is in thousandths of a GPU times a number of
/// pods.
///
/// Dividing by [`TypicalPods::total`] gives the expected value for a typical pod. The seven fields then add up to the
/// free capacity.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Fragments {
    /// The node lacks both GPU and CPU for the pod.
    pub q1: u64,
    /// The node lacks GPU for the pod.
    pub q2: u64,
    /// The pod can use this capacity.
    pub q3: u64,
    /// The node lacks CPU for the pod.
    pub q4: u64,
    /// The pod needs no GPU and fits.
    pub xl: u64,
    /// The pod needs no GPU and lacks CPU.
    pub xr: u64,
    /// The node has the wrong GPU model for the pod.
    pub no_access: u64,
}

impl Fragments {
    /// All free GPU, usable or not.
    pub const fn idle(&self) -> u64 {
        self.fragmented() + self.q3
    }

    /// The unusable capacity, which the paper calls F(n).
    pub const fn fragmented(&self) -> u64 {
        self.q1 + self.q2 + self.q4 + self.xl + self.xr + self.no_access
    }

    fn add(&mut self, verdict: Verdict, room: &NodeRoom, share: u32, count: u64, free: u64) {
        let all = count * free;
        match verdict {
            Verdict::LacksBoth => self.q1 += all,
            Verdict::LacksGpu => self.q2 += all,
            Verdict::LacksCpu => self.q4 += all,
            Verdict::CpuOnlyFits => self.xl += all,
            Verdict::CpuOnlyLacks => self.xr += all,
            Verdict::NoAccess => self.no_access += all,
            Verdict::Fits => {
                let small = room.gpu_milli.iter().filter(|&&free| free < share);
                let lost = count * small.copied().map(u64::from).sum::<u64>();
                self.q2 += lost;
                self.q3 += all - lost;
            }
        }
    }
}

impl AddAssign for Fragments {
    fn add_assign(&mut self, other: Fragments) {
        self.q1 += other.q1;
        self.q2 += other.q2;
        self.q3 += other.q3;
        self.q4 += other.q4;
        self.xl += other.xl;
        self.xr += other.xr;
        self.no_access += other.no_access;
    }
}

impl SubAssign for Fragments {
    fn sub_assign(&mut self, other: Fragments) {
        self.q1 -= other.q1;
        self.q2 -= other.q2;
        self.q3 -= other.q3;
        self.q4 -= other.q4;
        self.xl -= other.xl;
        self.xr -= other.xr;
        self.no_access -= other.no_access;
    }
}
