//! The configurations that are compared, by the names of k8s-gpu-scheduler-lab, with changes as in `K0+speed=60`.

use sha2::{Digest, Sha256};
use switchyard_kube::Profile;
use switchyard_scheduler::{Policy, ReplayError};
use switchyard_workload::LimitModel;
use switchyard_workload::kubernetes::PodTrace;

use super::reference::{self, Baseline};
use super::schedule::Schedule;
use super::{kube, slurm};

/// Each name with what it stands for.
pub const NAMES: [(&str, &str); 8] = [
    ("K0", "kube-scheduler 1.34 with its default configuration"),
    ("K0-pack", "kube-scheduler with bin packing: MostAllocated, GPUs 5 : CPU 1 : memory 1"),
    (OWN, "kube-scheduler with the profile from --scheduler-config"),
    ("S0", "Slurm with priorities and backfill; each job gets all of its nodes at once"),
    ("D-fifo", "Baseline: oldest pod first, on the first node that fits"),
    ("D-random", "Baseline: pods and nodes in random order"),
    ("D-largest", "Baseline: the pod with the most GPUs first"),
    ("D-preempt", "Baseline: highest priority first, preempting lower-priority jobs"),
];
/// Descriptive names, each with the name in [`NAMES`] that it stands for.
pub const ALIASES: [(&str, &str); 3] =
    [("kubernetes", "K0"), ("kubernetes-pack", "K0-pack"), ("slurm", "S0")];
/// The configuration of a given profile.
pub const OWN: &str = "K0-own";
/// What is compared unless others are named.
pub const USUAL: [&str; 8] =
    ["K0", "K0-pack", "K0+gangs=wait", "S0", "D-fifo", "D-random", "D-largest", "D-preempt"];

#[derive(Clone, Debug, PartialEq)]
enum Model {
    Kube { profile: Profile, gangs_wait: bool },
    Slurm { policy: Policy, limits: LimitModel },
    Reference { baseline: Baseline, has_queue: bool },
}

#[derive(Clone, Debug, PartialEq)]
pub struct Configuration {
    pub name: String,
    model: Model,
}

fn names<'a>() -> impl Iterator<Item = &'a str> {
    ALIASES.into_iter().chain(NAMES).map(|(name, _)| name)
}

fn resolved(name: &str) -> &str {
    ALIASES.iter().find(|(alias, _)| *alias == name).map_or(name, |(_, name)| name)
}

impl Configuration {
    /// `own` is the profile of [`OWN`].
    ///
    /// # Errors
    /// With the names or changes that there are.
    pub fn parse(text: &str, own: Option<Profile>) -> Result<Configuration, String> {
        let mut parts = text.split('+').map(str::trim);
        let given = parts.next().unwrap_or_default();
        let name = names().find(|name| name.eq_ignore_ascii_case(given)).unwrap_or(given);
        let kube = |profile| Model::Kube { profile, gangs_wait: false };
        let reference = |baseline| Model::Reference { baseline, has_queue: true };
        let mut model = match resolved(name) {
            "K0" => kube(Profile::default()),
            "K0-pack" => kube(Profile::bin_packing()),
            OWN => kube(own.ok_or(format!(
                "{OWN} requires --scheduler-config with a KubeSchedulerConfiguration file"
            ))?),
            "S0" => Model::Slurm {
                policy: Policy::named("seed-lab").map_err(|error| error.to_string())?,
                limits: LimitModel::AsGiven,
            },
            "D-fifo" => reference(Baseline::Fifo),
            "D-random" => reference(Baseline::Random { draws_when_idle: false }),
            "D-largest" => reference(Baseline::Largest),
            "D-preempt" => reference(Baseline::Preempt),
            _ => {
                let names = names().collect::<Vec<_>>().join(", ");
                return Err(format!(
                    "unknown scheduler \"{name}\"; choose one of {names}. Kueue, Volcano and KAI are not modeled"
                ));
            }
        };
        let mut name = name.to_owned();
        for change in parts {
            model
                .change(change)
                .map_err(|known| format!("unknown option \"{change}\" for {name}; {known}"))?;
            name = format!("{name}+{change}");
        }
        Ok(Configuration { name, model })
    }

    /// What a configuration of this name is, in a sentence.
    pub fn about(name: &str) -> String {
        let mut parts = name.split('+');
        let base = parts
            .next()
            .and_then(|base| NAMES.iter().find(|(name, _)| *name == resolved(base)))
            .map_or("", |(_, about)| about);
        let change = |change: &str| match change.split_once('=').unwrap_or((change, "")) {
            ("gangs", "wait") => "; pods wait for the rest of their job and are never preempted".to_owned(),
            ("speed", times) => format!("; replayed at {times} times the speed"),
            ("attempt", millis) => format!("; a failed attempt takes {millis} ms"),
            ("queue", "1.32") => "; with the 1.32 queue, which waits for every backoff to expire".to_owned(),
            ("queue", "none") => "; every pod is tried in every pass".to_owned(),
            (key, value) => format!("; {key} {value}"),
        };
        base.to_owned() + &parts.map(change).collect::<String>()
    }

    /// Whether its repeats can differ.
    pub fn draws(&self) -> bool {
        matches!(self.model, Model::Kube { .. } | Model::Reference { baseline: Baseline::Random { .. }, .. })
    }

    /// One run. Repeats differ in the scheduler's own random choices.
    ///
    /// # Errors
    /// When Slurm's model makes an impossible choice.
    pub fn run(&self, trace: &PodTrace, seed: u64, repeat: u32) -> Result<Schedule, ReplayError> {
        Ok(match &self.model {
            Model::Kube { profile, gangs_wait } => {
                let profile = Profile { seed: seed_of(seed, repeat), ..*profile };
                if *gangs_wait { kube::waiting(trace, profile) } else { kube::independent(trace, profile) }
            }
            Model::Slurm { policy, limits } => slurm::run(trace, policy, *limits)?,
            Model::Reference { baseline, has_queue } => {
                reference::run(trace, *baseline, *has_queue, seed_of(seed, repeat))
            }
        })
    }
}

impl Model {
    /// The error lists the changes that there are.
    fn change(&mut self, change: &str) -> Result<(), String> {
        match (self, change.split_once('=').unwrap_or((change, ""))) {
            (Model::Kube { gangs_wait, .. }, ("gangs", "wait")) => *gangs_wait = true,
            (Model::Kube { profile, .. }, ("queue", "1.32")) => profile.pops_from_backoff = false,
            (Model::Kube { profile, .. }, ("preempt", "never")) => profile.preemption = false,
            (Model::Kube { profile, .. }, ("speed", value)) if let Ok(speed @ 1..=1000) = value.parse() => {
                profile.speed = speed;
            }
            (Model::Kube { profile, .. }, ("attempt", value))
                if let Ok(millis @ 0.1..=1000.0) = value.parse::<f64>() =>
            {
                profile.attempt_micros = (millis * 1000.0) as u32;
            }
            (Model::Kube { .. }, _) => {
                return Err("choose from gangs=wait, queue=1.32, preempt=never, speed=N (1 to 1000) and \
                     attempt=MS (0.1 to 1000)"
                    .to_owned());
            }
            (Model::Slurm { limits, .. }, ("limits", value)) => {
                *limits = value.parse::<LimitModel>().map_err(|error| error.to_string())?;
            }
            (Model::Slurm { policy, .. }, ("policy", value)) if Policy::NAMES.contains(&value) => {
                *policy = Policy::named(value).map_err(|error| error.to_string())?;
            }
            (Model::Slurm { .. }, _) => {
                return Err(format!(
                    "use limits=MODEL (for example, limits=padded:3) or policy=NAME, where NAME is one of {}",
                    Policy::NAMES.join(", ")
                ));
            }
            (Model::Reference { has_queue, .. }, ("queue", "none")) => *has_queue = false,
            (
                Model::Reference { baseline: baseline @ Baseline::Random { .. }, .. },
                ("draws", "every-tick"),
            ) => {
                *baseline = Baseline::Random { draws_when_idle: true };
            }
            (Model::Reference { .. }, _) => {
                return Err("use queue=none; D-random also accepts draws=every-tick".to_owned());
            }
        }
        Ok(())
    }
}

/// The lab's rule for the seeds of repeats.
fn seed_of(seed: u64, repeat: u32) -> u64 {
    if repeat == 0 {
        return seed;
    }
    let digest = Sha256::digest(format!("k8slab-harness|{seed}|{repeat}"));
    digest.iter().take(4).fold(0, |number, byte| number << 8 | u64::from(*byte))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn an_alias_is_the_same_configuration_under_its_own_name() {
        let parsed = |text: &str| Configuration::parse(text, None).unwrap();
        for (alias, name) in ALIASES {
            assert_eq!(
                parsed(&alias.to_uppercase()),
                Configuration { name: alias.to_owned(), ..parsed(name) }
            );
            assert_eq!(Configuration::about(alias), Configuration::about(name));
        }
        assert_eq!(parsed("kubernetes+gangs=wait").model, parsed("K0+gangs=wait").model);
    }
}
