//! The options of `sbatch` that are stored as a [`JobOption`](crate::JobOption), other than those for topology.

use crate::job_options::OptionKey;

/// The keys of the options in this file.
pub(crate) const KEYS: &[OptionKey] = &[];
