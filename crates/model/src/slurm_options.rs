//! The options of `sbatch` that are stored as a [`JobOption`], other than those for placement.

use crate::JobOption;
use crate::job_options::OptionKey;

impl JobOption<u32> {
    /// What the job counts toward a limit on Slurm's `billing` resource. Without it, that is its number of CPUs.
    pub const BILLING: Self = Self::new("billing");
}

/// The keys of the options in this file.
pub(crate) const KEYS: &[OptionKey] = &[JobOption::BILLING.key];
