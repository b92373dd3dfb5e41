//! The short syntax for a generated workload: `NAME:JOBS:SEED` or `NAME:JOBS:SEED:PACE`.

use std::fmt;
use std::str::FromStr;

use switchyard_model::{Job, SimDuration, memory};
use thiserror::Error;

use super::seed_lab::{Limit, lab_jobs};
use super::{
    Generator, JOBS_MAX, K8S_LAB_GAP_SECS, K8S_LAB_LIGHT_GAP_SECS, Level, LublinJobs, Poisson,
    SEED_LAB_GAP_SECS, TooManyJobs, UnknownGenerator, k8s_lab, lublin, seed_lab, yard,
};
use crate::workload::{Recorded, Workload};

/// Which workload to generate. It is written and read as `NAME:JOBS:SEED` or `NAME:JOBS:SEED:PACE`: `seed-lab:4000:0:11.25`,
/// `poisson:1000000:1:95%`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recipe {
    /// The generator.
    pub generator: Generator,
    /// The number of jobs.
    pub jobs: u32,
    /// The seed.
    pub seed: u64,
    /// The rate at which jobs arrive.
    pub pace: Pace,
}

/// The rate at which jobs arrive.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pace {
    /// The generator's default rate.
    #[default]
    Usual,
    /// This mean time between submissions, written in seconds. `yard` doesn't accept it, because it has two rates.
    Gap(SimDuration),
    /// The rate that produces this load, in percent and written with `%`. Only `poisson` accepts it.
    Load(u32),
}

impl Pace {
    fn gap_secs(self) -> Option<f64> {
        match self {
            Pace::Gap(gap) => Some(gap.as_secs_f64()),
            Pace::Usual | Pace::Load(_) => None,
        }
    }
}

/// The reason that a recipe can't be parsed.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum RecipeError {
    /// The recipe doesn't have three or four parts.
    #[error(
        "expected NAME:JOBS:SEED (for example, seed-lab-v01:300:5) or NAME:JOBS:SEED:GAP, where GAP is the \
         mean time between submissions in seconds; found \"{found}\""
    )]
    Parts {
        /// The text that was given.
        found: String,
    },
    /// No such generator.
    #[error(transparent)]
    Generator(#[from] UnknownGenerator),
    /// The number of jobs is invalid.
    #[error("JOBS must be a whole number from 1 to 4294967295, as in seed-lab-v01:300:5; found \"{found}\"")]
    Jobs {
        /// The text that was given.
        found: String,
    },
    /// The seed is invalid.
    #[error("SEED must be a whole number, as in seed-lab-v01:300:5; found \"{found}\"")]
    Seed {
        /// The text that was given.
        found: String,
    },
    /// The pace is neither a time nor a percentage.
    #[error(
        "GAP must be the mean time between submissions in seconds, as in seed-lab:4000:0:11.25, or for \
         poisson a load in percent, as in poisson:4000:0:95%; found \"{found}\""
    )]
    Pace {
        /// The text that was given.
        found: String,
    },
    /// The generator has no mean gap between submissions that could be set.
    #[error("{generator} sets its own submission times; omit GAP")]
    NoGap { generator: Generator },
    /// The generator doesn't accept a load.
    #[error(
        "{generator} does not accept a load; specify the mean time between submissions in seconds, or use poisson"
    )]
    NoLoad { generator: Generator },
}

impl Recipe {
    /// A recipe with the generator's default arrival rate.
    pub const fn new(generator: Generator, jobs: u32, seed: u64) -> Recipe {
        Recipe { generator, jobs, seed, pace: Pace::Usual }
    }

    /// Generates the workload, and names it after the recipe.
    ///
    /// `procs` is the cluster's number of processors, if known. `poisson` uses it for its load, and defaults to
    /// [`Poisson::PROCS`]. `lublin` uses it for job sizes, and defaults to 128. The other generators ignore it.
    ///
    /// # Errors
    /// When the recipe has more than [`JOBS_MAX`] jobs, or more than the available memory holds.
    pub fn generate(&self, procs: Option<u32>) -> Result<Workload, TooManyJobs> {
        if self.jobs > JOBS_MAX || memory::shortfall(self.jobs.into(), memory::READ_BYTES, 0).is_some() {
            return Err(TooManyJobs { jobs: self.jobs });
        }
        let usual = self.generator.usual_procs();
        let procs = procs.or(usual).unwrap_or(Poisson::PROCS);
        let jobs = self.draw(procs);
        // The model of Lublin and Feitelson has no limits.
        let limit_assumed = self.generator.lublin().is_some();
        let recorded = Recorded { limit_assumed, ..Recorded::default() };
        Ok(Workload {
            made_for: self.generator.fleet(),
            declared_procs: usual.map(|_| procs),
            history: if limit_assumed { vec![recorded; jobs.len()] } else { Vec::new() },
            ..Workload::new(&self.to_string(), jobs)
        })
    }

    fn draw(&self, procs: u32) -> Vec<Job> {
        let Recipe { jobs, seed, .. } = *self;
        let gap = |usual| self.pace.gap_secs().unwrap_or(usual);
        match self.generator {
            Generator::SeedLab => seed_lab(jobs, seed, gap(SEED_LAB_GAP_SECS)),
            Generator::SeedLabV01 => lab_jobs(jobs, seed, gap(SEED_LAB_GAP_SECS), Limit::AsItComes),
            Generator::K8sLab => k8s_lab(jobs, seed, gap(K8S_LAB_GAP_SECS)),
            Generator::K8sLabLight => k8s_lab(jobs, seed, gap(K8S_LAB_LIGHT_GAP_SECS)),
            Generator::Poisson => {
                let usual = Poisson { gap_secs: self.pace.gap_secs(), ..Poisson::on(procs) };
                let load =
                    if let Pace::Load(percent) = self.pace { f64::from(percent) / 100.0 } else { usual.load };
                Poisson { load, ..usual }.jobs(jobs, seed)
            }
            Generator::Yard => yard(jobs, seed),
            Generator::Level => Level::FIRST_SCREEN.jobs(jobs, seed),
            Generator::Lublin
            | Generator::LublinBatch
            | Generator::LublinInteractive
            | Generator::LublinTypeless => {
                let which = self.generator.lublin().unwrap_or(LublinJobs::Both);
                lublin(which, jobs, seed, procs)
            }
        }
    }

    /// Parses the `PACE` part of a recipe.
    fn pace(generator: Generator, text: &str) -> Result<Pace, RecipeError> {
        let wrong = || RecipeError::Pace { found: text.to_owned() };
        if let Some(percent) = text.strip_suffix('%') {
            let percent = percent.parse().ok().filter(|&percent| percent > 0).ok_or_else(wrong)?;
            let known = generator == Generator::Poisson;
            return if known { Ok(Pace::Load(percent)) } else { Err(RecipeError::NoLoad { generator }) };
        }
        let gap = text.parse().ok().and_then(SimDuration::from_secs_f64).ok_or_else(wrong)?;
        let own = matches!(generator, Generator::Yard | Generator::Level) || generator.lublin().is_some();
        if own { Err(RecipeError::NoGap { generator }) } else { Ok(Pace::Gap(gap)) }
    }
}

impl FromStr for Recipe {
    type Err = RecipeError;

    fn from_str(text: &str) -> Result<Self, RecipeError> {
        let parts: Vec<&str> = text.split(':').collect();
        let (name, jobs, seed, pace) = match parts[..] {
            [name, jobs, seed] => (name, jobs, seed, None),
            [name, jobs, seed, pace] => (name, jobs, seed, Some(pace)),
            _ => return Err(RecipeError::Parts { found: text.to_owned() }),
        };
        let generator: Generator = name.parse()?;
        let wrong_jobs = || RecipeError::Jobs { found: jobs.to_owned() };
        Ok(Recipe {
            generator,
            jobs: jobs.parse().ok().filter(|&jobs| jobs > 0).ok_or_else(wrong_jobs)?,
            seed: seed.parse().map_err(|_| RecipeError::Seed { found: seed.to_owned() })?,
            pace: pace.map_or(Ok(Pace::Usual), |pace| Recipe::pace(generator, pace))?,
        })
    }
}

impl Recipe {
    /// Its spelling, with something else in place of its seed.
    pub fn text_with_seed(&self, seed: &dyn fmt::Display) -> String {
        let pace = match self.pace {
            Pace::Usual => String::new(),
            Pace::Gap(gap) => format!(":{}", gap.as_secs_f64()),
            Pace::Load(percent) => format!(":{percent}%"),
        };
        format!("{}:{}:{seed}{pace}", self.generator, self.jobs)
    }
}

impl fmt::Display for Recipe {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text_with_seed(&self.seed))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use crate::fleet_for;

    fn said(text: &str) -> String {
        text.parse::<Recipe>().unwrap_err().to_string()
    }

    #[test]
    fn a_recipe_round_trips() {
        for text in [
            "seed-lab:4000:0:11.25",
            "seed-lab-v01:300:5",
            "k8s-lab:800:0:0",
            "poisson:9:1:95%",
            "poisson:9:18446744073709551615",
        ] {
            assert_eq!(text.parse::<Recipe>().unwrap().to_string(), text);
        }
        let recipe: Recipe = "seed-lab:4000:0:11.25".parse().unwrap();
        assert_eq!(recipe.pace, Pace::Gap(SimDuration::from_millis(11_250)));
    }

    #[test]
    fn invalid_recipes_are_rejected_with_a_message() {
        assert!(said("seed-lab").starts_with("expected NAME:JOBS:SEED (for example, seed-lab-v01:300:5) or"));
        assert!(said("a:b:c:d:e").ends_with("found \"a:b:c:d:e\""));
        insta::assert_snapshot!(said("lubin:1:1"), @r#"unknown generator "lubin"; choose one of seed-lab, seed-lab-v01, k8s-lab, k8s-lab-light, poisson, lublin, lublin-batch, lublin-interactive, lublin-typeless, yard, level"#);
        assert!(said("yard:0:1").starts_with("JOBS must be a whole number from 1"));
        assert!(said("yard:1:-1").ends_with("found \"-1\""));
        for gap in ["-1", "nan", "inf", "1e300", "", "3s", "%", "0%", "-3%"] {
            assert!(said(&format!("seed-lab:1:1:{gap}")).starts_with("GAP must be the mean time"), "{gap}");
        }
        assert_eq!(said("lublin:1:1:90"), "lublin sets its own submission times; omit GAP");
        assert_eq!(said("yard:1:1:90"), "yard sets its own submission times; omit GAP");
        assert!(said("seed-lab:1:1:90%").starts_with("seed-lab does not accept a load;"));
    }

    #[test]
    fn every_generator_makes_jobs_in_order_that_fit_the_cluster_it_is_made_for() {
        for generator in Generator::ALL {
            let recipe = Recipe::new(generator, 300, 2);
            let workload = recipe.generate(Some(1024)).unwrap();
            assert_eq!(&*workload.name, recipe.to_string());
            assert_eq!(workload.jobs.len(), 300);
            assert!(workload.jobs.windows(2).all(|pair| pair[0].spec.submit <= pair[1].spec.submit));
            let fleet = fleet_for(&workload).build().unwrap();
            for job in &workload.jobs {
                let (parts, each) = job.spec.shape.parts();
                let nodes = fleet.nodes().iter().filter(|node| node.capacity.times(each) > 0).count();
                let room: u32 = fleet.nodes().iter().map(|node| node.capacity.times(each)).sum();
                let whole = matches!(job.spec.shape, switchyard_model::Shape::Nodes { .. });
                let most = if whole { nodes as u32 } else { room };
                assert!(parts <= most, "{generator}: {:?}", job.spec.shape);
            }
            assert_eq!(
                Recipe::new(generator, JOBS_MAX + 1, 0).generate(None).unwrap_err().jobs,
                JOBS_MAX + 1
            );
        }
    }

    #[test]
    fn a_zero_gap_submits_all_jobs_at_once() {
        for name in ["seed-lab", "seed-lab-v01", "k8s-lab", "k8s-lab-light", "poisson"] {
            let workload = format!("{name}:20:1:0").parse::<Recipe>().unwrap().generate(None).unwrap();
            assert!(workload.jobs.iter().all(|job| job.spec.submit.as_micros() == 0), "{name}");
        }
    }

    #[test]
    fn poisson_fits_its_load_to_the_cluster() {
        let last = |procs| {
            let workload = Recipe::new(Generator::Poisson, 500, 1).generate(procs).unwrap();
            (workload.declared_procs, workload.jobs.last().unwrap().spec.submit)
        };
        assert_eq!(last(None).0, Some(Poisson::PROCS));
        assert_eq!(last(Some(256)).0, Some(256));
        assert_ne!(last(Some(256)).1, last(Some(128)).1);
        let last_at = |text: &str| {
            let workload = text.parse::<Recipe>().unwrap().generate(Some(256)).unwrap();
            workload.jobs.last().unwrap().spec.submit.as_secs_f64()
        };
        assert_eq!(last_at("poisson:500:1:75%").to_bits(), last_at("poisson:500:1").to_bits());
        assert!((last_at("poisson:500:1:50%") / last_at("poisson:500:1:100%") - 2.0).abs() < 1e-6);
    }
}
