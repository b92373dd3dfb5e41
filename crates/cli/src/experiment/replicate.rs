//! The workloads that the command line asks for.

use std::sync::Arc;

use switchyard_experiment::replicate::Replicate;
use switchyard_queues::Queues;
use switchyard_workload::{Recipe, Workload};

use crate::failure::{Failure, refuse};
use crate::options::input::InputArgs;
use crate::options::replicates::ReplicateArgs;
use crate::setting::MachineOptions;
use crate::show::Once;

/// The trace, unless each workload is generated, and the workloads.
pub(super) fn load(
    machine_options: &mut MachineOptions,
    input: &InputArgs,
    args: &ReplicateArgs,
    said: &mut Once,
) -> Result<(Option<Arc<Workload>>, Vec<Replicate>), Failure> {
    if let Some(recipe) = input.generate.filter(|_| args.repeats.is_none()) {
        input.check_options(false)?;
        machine_options.set_queues(Queues::default())?;
        let seeds = args.seeds.as_ref().map_or(vec![recipe.seed], |seeds| seeds.0.clone());
        return Ok((
            None,
            seeds.into_iter().map(|seed| Replicate::Seed(Recipe { seed, ..recipe })).collect(),
        ));
    } else if args.seeds.is_some() && (!machine_options.has_failures || args.slices.is_some()) {
        return refuse!(
            "--seeds requires --generate; to split a trace into several workloads, use --slices, as in --slices 10"
        );
    }
    let trace = machine_options.load(input, said)?;
    let jobs = trace.jobs.len();
    let replicates = match (args.slices, args.repeats) {
        (Some(slices), _) if slices as usize > jobs => {
            return refuse!("can't split {jobs} jobs into {slices} slices; --slices must be at most {jobs}");
        }
        (Some(of), _) => (1..=of).map(|index| Replicate::nth_slice(index, of, jobs)).collect(),
        (None, Some(repeats)) => (0..repeats).map(Replicate::Repeat).collect(),
        (None, None) => match &args.seeds {
            Some(seeds) => {
                let repeats = seeds.0.iter().map(|seed| u32::try_from(*seed).map(Replicate::Repeat));
                let too_large =
                    |_| Failure::Question(format!("--seeds must be at most {} for a trace", u32::MAX));
                repeats.collect::<Result<_, _>>().map_err(too_large)?
            }
            None => vec![Replicate::Whole],
        },
    };
    Ok((Some(Arc::new(trace)), replicates))
}
