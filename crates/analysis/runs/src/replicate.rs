//! Workloads of one kind: the same recipe with several seeds, or parts of one trace.

use std::fmt;

use sha2::{Digest, Sha256};
use switchyard_inputs::site_files::shift_downtime;
use switchyard_model::{SimTime, Site};
use switchyard_scheduler::Policy;
use switchyard_settings::mix::MixKind;
use switchyard_workload::{Recipe, Slice, TransformError, Workload};

/// One of the workloads of an experiment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Replicate {
    /// A workload generated from this recipe.
    Seed(Recipe),
    /// A workload mix, generated for the cluster with this seed.
    Mix(MixKind, u64),
    /// Slice number `index` (starting at 1) out of `of`, which has the trace's jobs `from..to`.
    Slice { index: u32, of: u32, from: u64, to: u64 },
    /// The whole trace.
    Whole,
    /// The whole trace with other random choices of the scheduler; counted from 0.
    Repeat(u32),
    /// The whole trace as a what-if runs it with this seed, which draws its failures and shifts its submit times.
    Shaken(u64),
}

impl Replicate {
    /// Slice number `index` when `jobs` jobs are split as evenly as possible into `of` slices.
    pub fn nth_slice(index: u32, of: u32, jobs: usize) -> Replicate {
        let end = |index: u32| u64::from(index) * jobs as u64 / u64::from(of.max(1));
        Replicate::Slice { index, of, from: end(index.saturating_sub(1)), to: end(index) }
    }

    /// Extracts this replicate's jobs from `trace`.
    pub fn cut_from(&self, trace: &Workload) -> Result<Workload, TransformError> {
        let mut part = trace.clone();
        if let &Replicate::Slice { from, to, .. } = self {
            Slice::Jobs { from, to }.apply(&mut part)?;
        }
        Ok(part)
    }

    /// The site of `trace`, with its recorded downtime on the clock of these jobs.
    pub fn site(&self, site: &Site, trace: Option<&Workload>) -> Site {
        let mut site = site.clone();
        if let &Replicate::Slice { from, .. } = self
            && let Some(first) = trace.and_then(|trace| trace.jobs.get(from as usize))
        {
            shift_downtime(&mut site, first.spec.submit.since(SimTime::ZERO));
        }
        site
    }

    /// The seed of a generated workload, or the number of a repeat.
    pub const fn seed(&self) -> Option<u64> {
        match self {
            Replicate::Seed(recipe) => Some(recipe.seed),
            Replicate::Mix(_, seed) | Replicate::Shaken(seed) => Some(*seed),
            Replicate::Repeat(repeat) => Some(*repeat as u64),
            _ => None,
        }
    }

    /// The slice number, if this is a slice.
    pub const fn slice(&self) -> Option<u32> {
        if let Replicate::Slice { index, .. } = self { Some(*index) } else { None }
    }

    /// The slice as text, such as `2/10`.
    pub fn part(&self) -> Option<String> {
        if let Replicate::Slice { index, of, .. } = self { Some(format!("{index}/{of}")) } else { None }
    }
}

/// The policy with the random choices of one repeat. Seeds follow the rule of k8s-gpu-scheduler-lab, so that its runs can be reproduced.
pub fn reseeded(policy: &Policy, seed: u64, repeat: u32) -> Policy {
    let mut policy = policy.clone();
    if let Some(own) = policy.discipline.seed_mut() {
        let digest = Sha256::digest(format!("k8slab-harness|{seed}|{repeat}"));
        let derived = digest.iter().take(4).fold(0, |number, byte| number << 8 | u64::from(*byte));
        *own = if repeat == 0 { seed } else { derived };
    }
    policy
}

impl fmt::Display for Replicate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Replicate::Seed(recipe) => write!(f, "seed {}", recipe.seed),
            Replicate::Mix(_, seed) | Replicate::Shaken(seed) => write!(f, "seed {seed}"),
            Replicate::Slice { index, of, .. } => write!(f, "slice {index}/{of}"),
            Replicate::Repeat(repeat) => write!(f, "repeat {repeat}"),
            Replicate::Whole => f.write_str("the whole trace"),
        }
    }
}
