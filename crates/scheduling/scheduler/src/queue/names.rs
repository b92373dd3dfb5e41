//! The names and one-sentence descriptions of the disciplines.

use switchyard_queues::Kind;

use super::{Discipline, SlurmParams};

impl Discipline {
    /// The disciplines by name.
    pub const NAMES: [&str; 8] = [
        "strict",
        "easy-count",
        "easy-machine",
        "easy-aggregate",
        "conservative",
        "conservative-replan",
        "conservative-machine",
        "slurm",
    ];

    /// The discipline with this name, using Slurm's defaults for any parameters. `_` is accepted in place of `-`.
    pub fn named(name: &str) -> Option<Discipline> {
        Some(match name.replace('_', "-").as_str() {
            "strict" => Discipline::Strict,
            "easy-count" => Discipline::EasyCount,
            "easy-machine" => Discipline::EasyMachine,
            "easy-aggregate" => Discipline::EasyAggregate,
            "conservative" => Discipline::Conservative,
            "conservative-replan" => Discipline::ConservativeReplan,
            "conservative-machine" => Discipline::ConservativeMachine,
            "slurm" => Discipline::Slurm(SlurmParams::default()),
            _ => return None,
        })
    }

    /// The discipline's name.
    pub const fn name(&self) -> &'static str {
        match self {
            Discipline::Strict => "strict",
            Discipline::EasyCount => "easy-count",
            Discipline::EasyMachine => "easy-machine",
            Discipline::EasyAggregate => "easy-aggregate",
            Discipline::Conservative => "conservative",
            Discipline::ConservativeReplan => "conservative-replan",
            Discipline::ConservativeMachine => "conservative-machine",
            Discipline::Slurm(_) => "slurm",
            Discipline::Kubernetes(_) => "kubernetes",
            Discipline::KubeScheduler(_) => "kube-scheduler",
            Discipline::FirstFit(_) => "pod-baseline",
            Discipline::Queues(kind) => kind.policy_name(),
            Discipline::Custom => "custom",
        }
    }

    /// A one-sentence description.
    pub const fn sentence(&self) -> &'static str {
        match self {
            Discipline::Strict => "No backfill: jobs start strictly in queue order.",
            Discipline::EasyCount => {
                "EASY backfill: the first blocked job gets a reservation, based on total free resources."
            }
            Discipline::EasyMachine => "EASY backfill: the first blocked job reserves specific nodes.",
            Discipline::EasyAggregate => {
                "EASY backfill with the aggregate shadow time of slurm-scheduler-lab 0.1."
            }
            Discipline::Conservative => {
                "Every job has a reservation, which moves earlier when resources free up."
            }
            Discipline::ConservativeReplan => {
                "Every job has a reservation, and all reservations are recomputed at every event."
            }
            Discipline::ConservativeMachine => {
                "Every job reserves specific nodes, and its reservation moves earlier when resources free up."
            }
            Discipline::Slurm(_) => {
                "Slurm: a strict main scheduling pass at every event, plus periodic backfill cycles."
            }
            Discipline::Queues(Kind::Kueue) => {
                "Kueue admits jobs by quota, and kube-scheduler binds their pods."
            }
            Discipline::Queues(_) => {
                "Queues share the cluster by quota, and all pods of a job are bound together."
            }
            Discipline::Custom => "The scheduler's own rule decides which jobs start.",
            Discipline::FirstFit(_) => "Every five seconds, each pod is bound to the first node that fits.",
            Discipline::Kubernetes(_) | Discipline::KubeScheduler(_) => {
                "kube-scheduler: each pod of a job is bound independently, as soon as it fits."
            }
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn names_are_those_of_scenario_files() {
        for name in Discipline::NAMES {
            let discipline = Discipline::named(name).unwrap();
            assert_eq!(discipline.name(), name);
            let written = serde_json::to_value(discipline).unwrap();
            let tag = written.as_str().or_else(|| written.as_object()?.keys().next().map(String::as_str));
            assert_eq!(tag, Some(name.replace('-', "_").as_str()));
            assert_eq!(Discipline::named(tag.unwrap()), Some(discipline));
        }
        assert_eq!(Discipline::named("easy"), None);
    }
}
