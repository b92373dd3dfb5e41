//! The workloads that the command line asks for.

use std::sync::Arc;

use switchyard_format::counted;
use switchyard_inputs::options::{InputArgs, ReplicateArgs};
use switchyard_inputs::{Error, Session, refuse};
use switchyard_queues::Queues;
use switchyard_workload::{Recipe, Workload};

use crate::replicate::Replicate;
use crate::setting::MachineOptions;

/// The trace, unless each workload is generated, and the workloads.
pub(super) fn load(
    machine_options: &mut MachineOptions,
    input: &InputArgs,
    args: &ReplicateArgs,
    session: &mut Session,
) -> Result<(Option<Arc<Workload>>, Vec<Replicate>), Error> {
    let spec = &machine_options.spec;
    let seeds = args.seeds.as_ref().map_or(vec![input.seed(spec)], |seeds| seeds.0.clone()).into_iter();
    let generated: Option<Vec<Replicate>> = match (spec.mix, input.generate) {
        (Some(_), _) if args.repeats.is_some() || args.slices.is_some() => {
            return refuse!("to run a mix several times, use --seeds, as in --seeds 0..9");
        }
        (Some(kind), _) => Some(seeds.map(|seed| Replicate::Mix(kind, seed)).collect()),
        (None, Some(recipe)) if args.repeats.is_none() => {
            Some(seeds.map(|seed| Replicate::Seed(Recipe { seed, ..recipe })).collect())
        }
        _ => None,
    };
    if let Some(replicates) = generated {
        input.check_options(spec, false)?;
        machine_options.set_queues(Queues::default(), session)?;
        return Ok((None, replicates));
    } else if args.seeds.is_some() && (!spec.sets_failures() || args.slices.is_some()) {
        return refuse!(
            "--seeds requires --generate or --mix; to split a trace into several workloads, use --slices, as in --slices 10"
        );
    }
    let trace = machine_options.load(input, session)?;
    let jobs = trace.jobs.len();
    let replicates = match (args.slices, args.repeats) {
        (Some(count), _) => slices(count, jobs)?,
        (None, Some(repeats)) => (0..repeats).map(Replicate::Repeat).collect(),
        (None, None) => match &args.seeds {
            Some(seeds) => {
                let repeats = seeds.0.iter().map(|seed| u32::try_from(*seed).map(Replicate::Repeat));
                let too_large =
                    |_| Error::Question(format!("--seeds must be at most {} for a trace", u32::MAX));
                repeats.collect::<Result<_, _>>().map_err(too_large)?
            }
            None => vec![Replicate::Whole],
        },
    };
    Ok((Some(Arc::new(trace)), replicates))
}

pub fn slices(count: u32, jobs: usize) -> Result<Vec<Replicate>, Error> {
    if count as usize > jobs {
        let (all, slices) = (counted(jobs, "job"), counted(count, "slice"));
        return refuse!("can't split {all} into {slices}; --slices must be at most {jobs}");
    }
    Ok((1..=count).map(|index| Replicate::nth_slice(index, count, jobs)).collect())
}
