//! The workloads of a resolved run: its trace or slices of it, or generated jobs for each seed.

use std::sync::Arc;

use switchyard_format::counted;
use switchyard_inputs::{Error, Session, refuse};
use switchyard_settings::Defaults;
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::mix::Mix;
use switchyard_settings::pool::Pool;
use switchyard_traces::kubernetes::PodTrace;
use switchyard_workload::{Recipe, Workload};

use super::ResolvedRun;
use crate::RunRequest;
use crate::recorded::{Calibration, History};
use crate::replicate::Replicate;

impl ResolvedRun {
    pub fn pods(&self) -> Option<&PodTrace> {
        self.trace.as_ref()?.pods.as_ref()
    }

    /// The seed of a single run, which is also the first seed of several.
    pub fn seed(&self) -> u64 {
        let of_recipe =
            self.request.input.generate.filter(|_| self.request.spec.mix.is_none()).map(|recipe| recipe.seed);
        of_recipe
            .or(self.request.spec.seed)
            .or(self.input_scenario.as_ref().map(|scenario| scenario.seed))
            .unwrap_or(0)
    }

    /// The seed of a workload's failures and random choices. Every policy gets the same one.
    pub fn seed_of(&self, replicate: &Replicate) -> u64 {
        match *replicate {
            Replicate::Seed(Recipe { seed, .. }) | Replicate::Mix(_, seed) | Replicate::Shaken(seed) => seed,
            Replicate::Repeat(repeat) if self.request.input.generate.is_some() => repeat.into(),
            Replicate::Repeat(index) | Replicate::Slice { index, .. } => {
                self.seed().wrapping_add(index.into())
            }
            Replicate::Whole => self.seed(),
        }
    }

    /// The workload mix, if the jobs come from one. A GPU load moves from `changes` into it.
    pub fn mix(&self, changes: &mut JobChanges) -> Result<Option<Mix>, Error> {
        let Some(mut mix) = self.request.spec.mix() else { return Ok(None) };
        if self.request.defaults == Defaults::Command {
            mix.load = Mix::STEADY_LOAD;
        } else {
            mix = mix.take_load(&mut self.request.spec.job_changes()).map_err(Error::Usage)?;
        }
        mix.load = self.load_next_to_services(mix).unwrap_or(mix.load);
        mix.take_load(changes).map(Some).map_err(Error::Usage)
    }

    /// All jobs of the first seed, before any changes to them.
    pub fn full_workload(&self) -> Result<Arc<Workload>, Error> {
        self.source_of(&Replicate::Whole, &mut self.cluster.job_changes.clone())
    }

    /// The jobs that a workload is taken from.
    pub(super) fn source_of(
        &self,
        replicate: &Replicate,
        changes: &mut JobChanges,
    ) -> Result<Arc<Workload>, Error> {
        let seed = match *replicate {
            Replicate::Seed(Recipe { seed, .. }) | Replicate::Mix(_, seed) => seed,
            _ => self.seed(),
        };
        let workload = if let Some(mix) = self.mix(changes)? {
            let conditions = &self.cluster.conditions;
            let pool = Pool::of(&self.fleet, &self.cluster.site)
                .with_queues(&conditions.queues, &conditions.services);
            mix.generate(&pool, seed).map_err(Error::Usage)?
        } else if let Some(recipe) = self.request.input.generate {
            match self.generated.as_ref().filter(|_| seed == recipe.seed) {
                Some(known) => known.clone(),
                None => self.request.generate(&Recipe { seed, ..recipe }, self.processors)?,
            }
        } else if let Some(scenario) = self.scenario() {
            let mut workload = match &self.trace {
                Some(trace) => Workload::clone(&trace.workload),
                None => Workload::new(&scenario.name, self.world_of(&scenario)?.0.jobs().to_vec()),
            };
            self.request.input.selection.cut(&mut workload)?;
            workload
        } else {
            return self
                .trace
                .as_ref()
                .map_or_else(|| refuse!("this run has no jobs"), |trace| Ok(Arc::clone(&trace.workload)));
        };
        Ok(Arc::new(workload))
    }

    /// One workload for each of these seeds, if the jobs are generated.
    pub fn generated_with(&self, seeds: &[u64]) -> Option<Vec<Replicate>> {
        let replicate = |&seed: &u64| match self.request.spec.mix {
            Some(kind) => Some(Replicate::Mix(kind, seed)),
            None => Some(Replicate::Seed(Recipe { seed, ..self.request.input.generate? })),
        };
        seeds.iter().map(replicate).collect()
    }

    /// The workloads that the request asks for, and the jobs that they share unless each is generated.
    pub fn replicates(&self) -> Result<(Vec<Replicate>, Option<Arc<Workload>>), Error> {
        let (args, spec) = (&self.request.replicates, &self.request.spec);
        let seeds = args.seeds.as_ref().map(|seeds| &seeds.0[..]);
        if spec.mix.is_some() && args.repeats.is_some() {
            return refuse!("to run a mix several times, use --seeds, as in --seeds 0..9");
        }
        if args.repeats.or(args.slices).is_none()
            && let Some(generated) = self.generated_with(seeds.unwrap_or(&[self.seed()]))
        {
            return Ok((generated, None));
        }
        let has_failures = spec.sets_failures() || self.cluster.conditions.reliability.has_failures();
        let whole = self.full_workload()?;
        let replicates = match (args.slices, args.repeats, seeds) {
            (Some(_), _, Some(_)) => return refuse!("--slices and --seeds can't be used together"),
            (Some(_), ..) if self.has_initial_state() => {
                return refuse!("a snapshot of a running cluster can't be split into parts");
            }
            (Some(count), ..) => slices(count, whole.jobs.len())?,
            (_, Some(repeats), _) => (0..repeats).map(Replicate::Repeat).collect(),
            (.., Some(seeds)) if has_failures => {
                let repeats = seeds.iter().map(|seed| u32::try_from(*seed).map(Replicate::Repeat));
                repeats
                    .collect::<Result<_, _>>()
                    .map_err(|_| Error::Usage(format!("--seeds must be at most {} for a trace", u32::MAX)))?
            }
            (.., Some(_)) => {
                return refuse!(
                    "--seeds requires --generate or --mix; to split a trace into several workloads, use --slices, as in --slices 10"
                );
            }
            _ => vec![Replicate::Whole],
        };
        Ok((replicates, Some(whole)))
    }

    /// The recorded waits of the trace, if replays can be compared with them.
    pub fn history(&self, session: &mut Session) -> Option<History> {
        let (input, changes) = (&self.request.input, &self.cluster.job_changes);
        let is_comparable =
            input.keeps_recorded_jobs(&self.request.spec) && !changes.scale && changes.speedup.is_none();
        let trace = self.trace.as_ref().filter(|_| is_comparable).and_then(|_| self.full_workload().ok());
        let history =
            trace.and_then(|trace| History::of(&trace, &self.fleet, &self.cluster.site, self.is_guess));
        if input.calibrate == Some(true) && history.is_none() {
            session.say("--calibrate has no effect, because the jobs have no recorded waits.".to_owned());
        }
        history
    }

    /// The outages and holds to try, if the request asks for a calibration.
    pub fn calibration(&self, history: &History) -> Option<Calibration> {
        let RunRequest { input, spec, excluded_outages, .. } = &self.request;
        input.calibrates(spec).then(|| history.calibration_without(excluded_outages))
    }
}

fn slices(count: u32, jobs: usize) -> Result<Vec<Replicate>, Error> {
    if count as usize > jobs {
        let (all, slices) = (counted(jobs, "job"), counted(count, "slice"));
        return refuse!("can't split {all} into {slices}; --slices must be at most {jobs}");
    }
    Ok((1..=count).map(|index| Replicate::nth_slice(index, count, jobs)).collect())
}
