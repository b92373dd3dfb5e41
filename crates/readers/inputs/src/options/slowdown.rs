//! Options that define bounded slowdown.

use switchyard_model::SimDuration;
use switchyard_scheduler::SlowdownRule;
use switchyard_workload::Generator;
use switchyard_workload::Recipe;

/// Which bounded slowdown.
#[derive(Clone, Debug, Default)]
#[cfg_attr(feature = "clap", derive(clap::Args))]
#[cfg_attr(feature = "clap", command(next_help_heading = "Metrics"))]
pub struct SlowdownArgs {
    /// Definition of bounded slowdown [default: seed-lab for seed-lab workloads, otherwise classical]
    #[cfg_attr(feature = "clap", arg(long, value_enum, value_name = "RULE"))]
    pub slowdown: Option<SlowdownArg>,

    /// Minimum runtime used in bounded slowdown [default: 10s for classical, 60s for seed-lab]
    ///
    /// A bare number means seconds.
    #[cfg_attr(feature = "clap", arg(long, value_name = "DURATION", value_parser = switchyard_settings::duration::parse, allow_hyphen_values = true))]
    pub bsld_threshold: Option<SimDuration>,
}

impl SlowdownArgs {
    /// The bounded slowdown definition to use. `recipe` is `None` for a trace.
    pub fn rule(&self, recipe: Option<&Recipe>) -> SlowdownRule {
        let rule = self.slowdown.map_or(usual_slowdown(recipe), SlowdownArg::rule);
        self.bsld_threshold.map_or(rule, |threshold| rule.with_threshold(threshold))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
pub enum SlowdownArg {
    /// max(1, (end - submit) / max(runtime, 10 s))
    Classical,
    /// (end - submit) / max(runtime, 60 s)
    SeedLab,
}

impl SlowdownArg {
    pub const fn rule(self) -> SlowdownRule {
        match self {
            SlowdownArg::Classical => SlowdownRule::CLASSICAL,
            SlowdownArg::SeedLab => SlowdownRule::SEED_LAB,
        }
    }
}

/// The default bounded slowdown definition for a generated workload, or for a trace if `recipe` is `None`.
pub fn usual_slowdown(recipe: Option<&Recipe>) -> SlowdownRule {
    match recipe.map(|recipe| recipe.generator) {
        Some(Generator::SeedLab | Generator::SeedLabV01) => SlowdownRule::SEED_LAB,
        _ => SlowdownRule::CLASSICAL,
    }
}
