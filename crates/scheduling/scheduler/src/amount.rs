//! Formats amounts of CPUs, GPUs and memory for messages.

use switchyard_format::{counted, joined};
use switchyard_model::Resources;

/// A kind of resource.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Gpus,
    Cpus,
    Memory,
}

impl Kind {
    /// All kinds, scarcest first.
    pub(crate) const ALL: [Kind; 3] = [Kind::Gpus, Kind::Cpus, Kind::Memory];

    /// The first kind that `free` has too little of, or else the first kind that `need` requests.
    pub(crate) fn short(need: &Resources, free: &Resources) -> Kind {
        let is_short = |kind: &Kind| kind.of(free) < kind.of(need);
        let is_needed = |kind: &Kind| kind.of(need) > 0;
        let find = |is: &dyn Fn(&Kind) -> bool| Kind::ALL.into_iter().find(is);
        find(&is_short).or_else(|| find(&is_needed)).unwrap_or(Kind::Cpus)
    }

    /// The quantity of this resource in `amount`. Memory is in MiB.
    pub(crate) fn of(self, amount: &Resources) -> u64 {
        match self {
            Kind::Gpus => amount.gpus.into(),
            Kind::Cpus => amount.cpus.into(),
            Kind::Memory => amount.memory_mib,
        }
    }

    /// Formats an amount: "1 GPU", "12 CPUs", "64 GiB of memory".
    pub(crate) fn count(self, n: u64) -> String {
        match self {
            Kind::Gpus => counted(n, "GPU"),
            Kind::Cpus => counted(n, "CPU"),
            Kind::Memory if n >= 1024 && n.is_multiple_of(1024) => format!("{} GiB of memory", n / 1024),
            Kind::Memory => format!("{n} MiB of memory"),
        }
    }

    /// Formats a free amount, such as "No GPU is free" or "12 CPUs are free".
    pub(crate) fn free(self, n: u64) -> String {
        let amount = match (self, n) {
            (Kind::Gpus, 0) => "No GPU".to_owned(),
            (Kind::Cpus, 0) => "No CPU".to_owned(),
            (Kind::Memory, 0) => "No memory".to_owned(),
            _ => self.count(n),
        };
        let plural = self != Kind::Memory && n > 1;
        format!("{amount} {} free", if plural { "are" } else { "is" })
    }
}

/// Lists the nonzero resources: "2 GPUs, 8 CPUs and 64 GiB of memory".
pub(crate) fn list(amount: &Resources) -> String {
    let counted = Kind::ALL.into_iter().filter(|kind| kind.of(amount) > 0);
    let said: Vec<String> = counted.map(|kind| kind.count(kind.of(amount))).collect();
    if said.is_empty() { "nothing".to_owned() } else { joined(&said, "and") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_are_human_readable() {
        let amount = Resources { cpus: 8, gpus: 1, memory_mib: 65_536 };
        insta::assert_snapshot!(list(&amount), @"1 GPU, 8 CPUs and 64 GiB of memory");
        assert_eq!(list(&Resources::cpus(1)), "1 CPU");
        assert_eq!(list(&Resources::default()), "nothing");
        insta::assert_snapshot!(Kind::Cpus.free(0), @"No CPU is free");
        assert_eq!(Kind::Gpus.free(20), "20 GPUs are free");
        insta::assert_snapshot!(Kind::Memory.free(1500), @"1500 MiB of memory is free");
    }

    #[test]
    fn a_lacking_resource_is_named_before_a_sufficient_one() {
        let need = Resources { cpus: 8, gpus: 1, memory_mib: 0 };
        let free = |cpus, gpus| Resources { cpus, gpus, memory_mib: 0 };
        assert_eq!(Kind::short(&need, &free(4, 1)), Kind::Cpus);
        assert_eq!(Kind::short(&need, &free(4, 0)), Kind::Gpus);
        assert_eq!(Kind::short(&need, &free(8, 1)), Kind::Gpus);
    }
}
