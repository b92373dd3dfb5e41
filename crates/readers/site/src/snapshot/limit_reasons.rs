//! Decodes Slurm's pending reasons about limits, such as `QOSMaxGRESPerUser`, into the setting that they refer to.
//!
//! # What the answer says
//!
//! For a reason such as `QOSMinGRES` or `AssocGrpBillingMinutes`, the answer names the setting, and its value if
//! the files have it. A job that breaks a minimum, or a limit per job or per node, will not start unless something
//! changes. Behind any other limit that the simulation doesn't reproduce, it has no reliable start time.

use super::reason_codes;

/// Where a limit is set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Holder {
    Qos,
    Association,
    Partition,
}

/// The limit behind a reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct LimitReason {
    pub(super) holder: Holder,
    /// The names of the setting, with the one that Slurm prints first. There are none if the reason is too general.
    pub(super) keys: Vec<String>,
    /// The prefix of the TRES items that the limit refers to, such as `gres/`.
    pub(super) tres: Option<&'static str>,
    /// What the reason means, as a clause.
    pub(super) meaning: String,
    pub(super) next_step: &'static str,
    /// Whether the job alone breaks the limit, so that waiting doesn't help.
    pub(super) is_permanent: bool,
}

/// Each resource's spelling in a pending reason, in a TRES list, and in our messages.
const RESOURCES: [(&str, &str, &str); 9] = [
    ("cpu", "cpu=", "CPUs"),
    ("gres", "gres/", "GPUs or other GRES"),
    ("mem", "mem=", "memory"),
    ("node", "node=", "nodes"),
    ("billing", "billing=", "billing units"),
    ("license", "license/", "licenses"),
    ("energy", "energy=", "energy"),
    ("bb", "bb/", "burst buffers"),
    ("unknown", "", "a resource"),
];

/// The reasons about a partition's limits, with their settings.
const OF_PARTITIONS: [(&str, &str); 6] = [
    ("PartitionTimeLimit", "MaxTime"),
    ("PartitionNodeLimit", "MinNodes MaxNodes"),
    ("PartitionDown", "State"),
    ("PartitionInactive", "State"),
    ("PartitionConfig", ""),
    ("MaxMemPerLimit", "MaxMemPerNode MaxMemPerCPU"),
];

impl LimitReason {
    /// Decodes a pending reason. Returns `None` if the reason isn't about a limit.
    pub(super) fn of(reason: &str) -> Option<LimitReason> {
        let listed = reason_codes::entry(reason);
        if let Some(&(names, _, meaning, next_step)) = listed
            && let Some((_, keys)) = OF_PARTITIONS.iter().find(|(name, _)| names.contains(name))
        {
            let (keys, meaning) = (keys.split_whitespace().map(String::from).collect(), meaning.to_owned());
            return Some(LimitReason {
                holder: Holder::Partition,
                keys,
                tres: None,
                meaning,
                next_step,
                is_permanent: true,
            });
        }
        let (holder, owner, rest) = match (reason.strip_prefix("QOS"), reason.strip_prefix("Assoc")) {
            (Some(rest), _) if !rest.starts_with("Not") && !rest.starts_with([' ', '_']) => {
                (Holder::Qos, "QOS", rest)
            }
            (_, Some(rest)) => (Holder::Association, "account or user", rest),
            _ if reason.starts_with("Max") && reason.contains("Per") => (Holder::Qos, "QOS", reason),
            _ => return None,
        };
        let mut limit = LimitReason {
            holder,
            keys: Vec::new(),
            tres: None,
            meaning: listed
                .map_or_else(|| format!("a limit of its {owner} blocks the job"), |entry| entry.2.to_owned()),
            next_step: "Wait for other jobs under that limit to end. If the job alone exceeds it, request less or ask an operator to raise it.",
            is_permanent: false,
        };
        limit.decode(&rest.to_ascii_lowercase(), owner);
        Some(limit)
    }

    /// Fills in what a name such as `maxgresperuser` says. Leaves it as it is if the name is unknown or truncated.
    fn decode(&mut self, name: &str, owner: &str) -> Option<()> {
        let (prefix, rest) = name.split_at_checked(3)?;
        let has = |word: &str| rest.contains(word);
        let resource = RESOURCES.into_iter().find(|(word, ..)| rest.starts_with(word));
        if prefix == "min" {
            let (_, tres, noun) = resource?;
            (self.keys, self.tres) = (vec!["MinTRES".to_owned(), "MinTRESPerJob".to_owned()], Some(tres));
            self.meaning = format!("the job is below its QOS's minimum request for {noun} (MinTRES)");
            self.is_permanent = true;
            self.next_step = "Resubmit it with at least that minimum, or use another QOS or partition.";
            return Some(());
        }
        // The setting's suffix as Slurm prints it and as one sets it, and our words for it.
        let (short, long, scope) = match prefix {
            "grp" => ("", "", "for all jobs together"),
            "max" if has("peruser") => ("PU", "PerUser", "per user"),
            "max" if has("peraccount") => ("PA", "PerAccount", "per account"),
            "max" if has("pernode") => ("PerNode", "PerNode", "per node"),
            "max" if has("perjob") => ("", "PerJob", "per job"),
            "max" if self.holder == Holder::Association && resource.is_none() => ("", "", "per user"),
            _ => return None,
        };
        let (setting, what) = match resource {
            Some((.., noun)) if has("runmin") => ("TRESRunMins", format!("the run-minutes of {noun}")),
            Some((.., noun)) if has("minutes") => ("TRESMins", format!("the minutes of {noun}")),
            Some((.., noun)) => ("TRES", noun.to_owned()),
            None if has("submit") => ("Submit", "submitted jobs".to_owned()),
            None if has("wall") => ("Wall", "wall time".to_owned()),
            None if rest.starts_with("jobs") => ("Jobs", "running jobs".to_owned()),
            None => return None,
        };
        let prefix = if prefix == "grp" { "Grp" } else { "Max" };
        self.keys = vec![format!("{prefix}{setting}{short}"), format!("{prefix}{setting}{long}")];
        self.tres = resource.map(|(_, tres, _)| tres);
        self.meaning =
            format!("the job would exceed its {owner}'s limit on {what} {scope} ({})", self.keys[0]);
        self.is_permanent = matches!(long, "PerJob" | "PerNode");
        self.next_step = match (setting, self.is_permanent) {
            ("Wall", true) => "It needs a time limit within that maximum, or another QOS or account.",
            ("TRESMins", true) => {
                "It needs a shorter time limit or a smaller request, or another QOS or account."
            }
            (_, true) => "Resubmit it with a request within that limit, or use another QOS or account.",
            ("Wall" | "TRESMins", false) => {
                "Past jobs count toward that limit, so ask an operator for a larger allocation, or request less."
            }
            ("Jobs" | "Submit", false) => {
                "Wait for other jobs under that limit to end, or cancel some of them."
            }
            _ => self.next_step,
        };
        Some(())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn a_reason_names_its_setting() {
        for (reason, key, tres, is_permanent) in [
            ("QOSMinGRES", "MinTRES", Some("gres/"), true),
            ("QOSMinCpuNotSatisfied", "MinTRES", Some("cpu="), true),
            ("QOSMaxNodePerJobLimit", "MaxTRES", Some("node="), true),
            ("QOSMaxMemoryPerNode", "MaxTRESPerNode", Some("mem="), true),
            ("QOSMaxCpuMinutesPerJobLimit", "MaxTRESMins", Some("cpu="), true),
            ("AssocMaxWallDurationPerJobLimit", "MaxWall", None, true),
            ("QOSMaxGRESPerUser", "MaxTRESPU", Some("gres/"), false),
            ("QOSMaxJobsPerUserLimit", "MaxJobsPU", None, false),
            ("QOSMaxSubmitJobPerUserLimit", "MaxSubmitPU", None, false),
            ("MaxCpuRunMinsPerAccount", "MaxTRESRunMinsPA", Some("cpu="), false),
            ("AssocMaxJobsLimit", "MaxJobs", None, false),
            ("AssocGrpBillingMinutes", "GrpTRESMins", Some("billing="), false),
            ("AssocGrpCPURunMinutesLimit", "GrpTRESRunMins", Some("cpu="), false),
            ("QOSGrpWallLimit", "GrpWall", None, false),
            ("PartitionTimeLimit", "MaxTime", None, true),
        ] {
            let limit = LimitReason::of(reason).unwrap();
            assert_eq!(
                (&*limit.keys[0], limit.tres, limit.is_permanent),
                (key, tres, is_permanent),
                "{reason}"
            );
        }
        for vague in ["QOSMaxCpuPe", "QOSUsageThreshold", "AssociationJobLimit", "QOS"] {
            assert!(LimitReason::of(vague).is_some_and(|limit| limit.keys.is_empty() && !limit.is_permanent));
        }
        for other in ["Priority", "QOSNotAllowed", "MaxPoweredUpNodes", ""] {
            assert_eq!(LimitReason::of(other), None);
        }
    }
}
