//! Replaces one component of a policy by name.

use thiserror::Error;

use crate::{Discipline, Multifactor, Order, PlacementRule, Policy};

/// The error for an unknown order, discipline or placement name.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum PartError {
    /// No such order.
    #[error("unknown order \"{name}\"; choose one of {}, multifactor", Order::NAMES.join(", "))]
    Order {
        /// The name that was given.
        name: String,
    },
    /// No such discipline.
    #[error("unknown discipline \"{name}\"; choose one of {}", Discipline::NAMES.join(", "))]
    Discipline {
        /// The name that was given.
        name: String,
    },
    /// No such placement.
    #[error("unknown placement \"{name}\"; choose one of {}", PlacementRule::all().map(PlacementRule::name).collect::<Vec<_>>().join(", "))]
    Placement {
        /// The name that was given.
        name: String,
    },
}

impl Policy {
    /// The same policy with another order. `multifactor` keeps the policy's own multifactor settings if it has any, and
    /// otherwise uses those of slurm-scheduler-lab.
    ///
    /// # Errors
    /// When the name is neither `multifactor` nor one of [`Order::NAMES`].
    pub fn with_order(self, name: &str) -> Result<Policy, PartError> {
        let order = match (name, &self.order) {
            ("multifactor", own) if own.multifactor().is_some() => Some(own.clone()),
            ("multifactor", _) => Some(Order::Multifactor(Multifactor::seed_lab())),
            _ => Order::named(name),
        };
        let Some(order) = order else { return Err(PartError::Order { name: name.to_owned() }) };
        let said = (order != self.order).then(|| format!("order={}", order.name()));
        Ok(Policy { order, ..self.renamed(said) })
    }

    /// The same policy with another discipline. A policy that has it already keeps its parameters.
    ///
    /// # Errors
    /// When the name is none of [`Discipline::NAMES`].
    pub fn with_discipline(self, name: &str) -> Result<Policy, PartError> {
        let Some(discipline) = Discipline::named(name) else {
            return Err(PartError::Discipline { name: name.to_owned() });
        };
        if discipline.name() == self.discipline.name() {
            return Ok(self);
        }
        let said = Some(format!("discipline={}", discipline.name()));
        Ok(Policy { discipline, ..self.renamed(said) })
    }

    /// The same policy with another placement.
    ///
    /// # Errors
    /// When the name is that of no [rule](PlacementRule::all).
    pub fn with_placement(self, name: &str) -> Result<Policy, PartError> {
        let Some(placement) = PlacementRule::named(&name.replace('_', "-")) else {
            return Err(PartError::Placement { name: name.to_owned() });
        };
        let said = (placement != self.placement).then(|| format!("placement={}", placement.name()));
        Ok(Policy { placement, ..self.renamed(said) })
    }

    /// Appends a change to the policy's name, as in `easy+order=shortest`.
    pub(super) fn renamed(self, said: Option<String>) -> Policy {
        match said {
            Some(said) => Policy { name: format!("{}+{said}", self.name).into(), ..self },
            None => self,
        }
    }
}

impl Order {
    /// A one-sentence description.
    pub const fn sentence(&self) -> &'static str {
        match self {
            Order::Fifo => "Submission order.",
            Order::Shortest => "Shortest time limit first.",
            Order::Largest => "Most GPUs (or CPUs) first.",
            Order::Smallest => "Fewest CPUs first.",
            Order::Wfp3 => "WFP3: highest (wait / limit)^3 x CPUs first.",
            Order::Unicep => "UNICEP: highest wait / (log2(CPUs) x limit) first.",
            Order::F1 => "F1: lowest log10(limit) x CPUs + 870 log10(submit) first.",
            Order::F2 => "F2: lowest sqrt(limit) x CPUs + 25,600 log10(submit) first.",
            Order::F3 => "F3: lowest limit x CPUs + 6.86e6 log10(submit) first.",
            Order::F4 => "F4: lowest limit x sqrt(CPUs) + 5.3e5 log10(submit) first.",
            Order::Multifactor(_) => {
                "Slurm's multifactor priority: age, fair share, size, partition, QOS, resources, nice."
            }
            Order::Custom(_) => "The scheduler's own priority, highest first.",
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn named(name: &str) -> Policy {
        Policy::named(name).unwrap()
    }

    #[test]
    fn a_changed_policy_says_so_in_its_name() {
        let easy = named("easy").with_order("shortest").unwrap().with_placement("best-fit").unwrap();
        assert_eq!(&*easy.name, "easy+order=shortest+placement=best-fit");
        assert_eq!(
            (easy.order, easy.discipline, easy.placement),
            (Order::Shortest, Discipline::EasyCount, PlacementRule::BestFit)
        );
        let strict = named("seed-lab-easy").with_discipline("strict").unwrap();
        assert_eq!(&*strict.name, "seed-lab-easy+discipline=strict");
        assert_eq!(strict.order, named("seed-lab-off").order);
    }

    #[test]
    fn an_unchanged_part_keeps_the_policy_name() {
        let same = named("easy").with_order("fifo").unwrap().with_discipline("easy_count").unwrap();
        assert_eq!(same.with_placement("first_fit").unwrap(), named("easy"));
        let lab = named("seed-lab-v01");
        assert_eq!(lab.clone().with_order("multifactor").unwrap(), lab);
        let borrowed = named("easy").with_order("multifactor").unwrap();
        assert_eq!(borrowed.order, named("seed-lab-easy").order);
    }

    #[test]
    fn an_unknown_part_lists_the_valid_names() {
        let said = |result: Result<Policy, PartError>| result.unwrap_err().to_string();
        let order = said(named("easy").with_order("longest"));
        assert!(order.starts_with("unknown order \"longest\"; choose one of fifo, shortest,"), "{order}");
        assert!(order.ends_with(", multifactor"));
        let discipline = said(named("easy").with_discipline("easy"));
        assert!(discipline.starts_with("unknown discipline \"easy\"; choose one of strict, easy-count,"));
        let placement = said(named("easy").with_placement("random"));
        assert!(placement.starts_with("unknown placement \"random\"; choose one of first-fit,"));
    }
}
