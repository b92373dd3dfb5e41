//! The parameters of the policies that schedule pods, as in `kube-scheduler+speed=60`.

use super::SettingError;
use crate::{Discipline, PodOrder, Policy};

/// Each key with the values that it takes.
const KEYS: [(&str, &str); 6] = [
    ("gangs", "\"wait\", and the policy must be kube-scheduler"),
    ("preempt", "\"never\", and the policy must be kube-scheduler"),
    ("speed", "an integer from 1 to 1000, and the policy must be kube-scheduler"),
    ("attempt", "from 0.1 to 1000 milliseconds, and the policy must be kube-scheduler"),
    ("queue", "1.32 for kube-scheduler, or none for a first-fit policy"),
    ("draws", "every-tick, and the policy must be first-fit-random"),
];

impl Policy {
    /// Sets a parameter of a policy that schedules pods. Returns `false` if `key` isn't such a parameter.
    pub(super) fn set_for_pods(&mut self, key: &str, value: &str) -> Result<bool, SettingError> {
        let Some(&(key, expected)) = KEYS.iter().find(|(known, _)| known.eq_ignore_ascii_case(key)) else {
            return Ok(false);
        };
        if !self.discipline.binds_pods() {
            return Err(self.no_part(key, "per-pod scheduling", "a policy such as kube-scheduler"));
        }
        match set(&mut self.discipline, key, value) {
            Some(()) => Ok(true),
            None => Err(SettingError::Value { key, expected, found: value.to_owned() }),
        }
    }
}

fn set(discipline: &mut Discipline, key: &str, value: &str) -> Option<()> {
    if let Discipline::FirstFit(first_fit) = discipline {
        match (key, value, &mut first_fit.order) {
            ("queue", "none", _) => first_fit.has_queue = false,
            ("draws", "every-tick", PodOrder::Random { draws_when_idle }) => *draws_when_idle = true,
            _ => return None,
        }
        return Some(());
    }
    let profile = discipline.profile_mut()?;
    match (key, value) {
        ("gangs", "wait") => *discipline = Discipline::Kubernetes(*profile),
        ("queue", "1.32") => profile.pops_from_backoff = false,
        ("preempt", "never") => profile.preemption = false,
        ("speed", _) => profile.speed = value.parse().ok().filter(|speed| (1..=1000).contains(speed))?,
        ("attempt", _) => {
            let millis: f64 = value.parse().ok().filter(|millis| (0.1..=1000.0).contains(millis))?;
            profile.attempt_micros = (millis * 1000.0) as u32;
        }
        _ => return None,
    }
    Some(())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn waiting_gangs_make_kube_scheduler_the_kubernetes_policy() {
        let mut policy = Policy::named("K0-pack").unwrap();
        policy.set("gangs", "wait").unwrap();
        assert_eq!(&*policy.name, "K0-pack+gangs=wait");
        assert_eq!(policy.discipline, Policy::named("kubernetes-pack").unwrap().discipline);
    }

    #[test]
    fn a_parameter_needs_its_policy_and_a_value_in_range() {
        let set = |name, key, value| Policy::named(name).unwrap().set(key, value).map_err(|e| e.to_string());
        assert!(
            set("kube-scheduler", "speed", "1000").is_ok() && set("D-random", "draws", "every-tick").is_ok()
        );
        assert!(set("easy", "gangs", "wait").unwrap_err().ends_with("such as kube-scheduler"));
        for (name, key, value) in [
            ("kube-scheduler", "speed", "0"),
            ("kube-scheduler", "attempt", "NaN"),
            ("kube-scheduler", "queue", "none"),
            ("first-fit-fifo", "draws", "every-tick"),
        ] {
            assert!(
                set(name, key, value).unwrap_err().starts_with(&format!("{key} must be")),
                "{name} {key}"
            );
        }
    }
}
