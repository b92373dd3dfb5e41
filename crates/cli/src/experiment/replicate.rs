//! The workloads that the command line asks for.

use switchyard_experiment::replicate::Replicate;
use switchyard_workload::{Recipe, Workload};

use super::error::ExperimentError;
use crate::failure::Failure;
use crate::options::input::InputArgs;
use crate::options::replicates::ReplicateArgs;

/// Those that the options ask for; [`cut`] tells where slices begin and end.
pub(super) fn all(input: &InputArgs, args: &ReplicateArgs) -> Result<Vec<Replicate>, ExperimentError> {
    Ok(match (&input.generate, &args.seeds, args.slices) {
        (None, Some(_), _) => return Err(ExperimentError::SeedsOfTrace),
        (Some(recipe), Some(seeds), _) => {
            seeds.0.iter().map(|&seed| Replicate::Seed(Recipe { seed, ..*recipe })).collect()
        }
        (Some(recipe), None, _) => vec![Replicate::Seed(*recipe)],
        (None, _, Some(of)) => (1..=of).map(|index| Replicate::Slice { index, of, from: 0, to: 0 }).collect(),
        (None, _, None) => vec![Replicate::Whole],
    })
}

/// The slices with their ends: as equal in their numbers of jobs as can be.
pub(super) fn cut(replicates: Vec<Replicate>, trace: Option<&Workload>) -> Result<Vec<Replicate>, Failure> {
    let jobs = trace.map_or(0, |trace| trace.jobs.len());
    let ends = |replicate| match replicate {
        Replicate::Slice { of, .. } if of as usize > jobs => {
            Err(ExperimentError::Slices { slices: of, jobs }.into())
        }
        Replicate::Slice { index, of, .. } => Ok(Replicate::nth_slice(index, of, jobs)),
        other => Ok(other),
    };
    replicates.into_iter().map(ends).collect()
}
