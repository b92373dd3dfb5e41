//! Merges the settings from `scontrol show config`, from a few of its lines, and from a `slurm.conf`.

use std::collections::BTreeSet;

use switchyard_model::CollectTree;

use super::{Input, Kind};
use crate::slurm_conf::{SlurmConf, affects_scheduling, of_scheduler};
use crate::snapshot::record::Record;

fn split(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line.split_once('=')?;
    Some((key.trim(), value.trim().trim_end_matches(" sec").trim_end_matches(" min")))
}

/// Whether the line is a setting even without the banner of `scontrol show config`, which `grep` removes.
pub(super) fn is_setting(line: &str) -> bool {
    split(line).is_some_and(|(key, value)| {
        !value.contains(' ') && (affects_scheduling(key) || key == "SLURM_VERSION")
    })
}

/// Whether the line is a setting with the padding of `scontrol`, which the keys of jobs and partitions never have.
pub(super) fn is_printed(line: &str) -> bool {
    line.contains(" = ") && is_setting(line)
}

impl Input {
    pub(super) fn add_setting(&mut self, line: &str, place: Record) {
        if self.printed_settings.len() == 0 {
            self.printed_settings = place;
        }
        if let Some((key, value)) = split(line) {
            self.printed_settings.add(of_scheduler(key).unwrap_or(key), value);
        }
    }

    /// Fills in `settings`. A `slurm.conf` takes precedence, and defines the scheduler even by what it omits.
    pub(in crate::snapshot) fn merge_settings(&mut self, conf: Option<&SlurmConf>) {
        let printed = &self.printed_settings;
        self.settings = Record::new(&printed.file, printed.line);
        // The site already has the file's name and licenses, and the snapshot's are laid over those.
        let is_in_site =
            |key: &str| ["ClusterName", "Licenses"].iter().any(|own| own.eq_ignore_ascii_case(key));
        for (key, value) in conf.iter().flat_map(|conf| conf.pairs.iter().rev()) {
            if !is_in_site(key) {
                self.settings.add(key, value);
            }
        }
        for (key, value) in printed.pairs().filter(|(key, _)| conf.is_none() || of_scheduler(key).is_none()) {
            self.settings.add(key, value);
        }
    }

    /// Whether the settings let Slurm suspend one job to run another.
    pub(in crate::snapshot) fn suspends_jobs(&self) -> bool {
        let mut records = self.all(Kind::Partition).iter().chain([&self.settings]);
        records.any(|record| record.says("PreemptMode", "SUSPEND") || record.says("PreemptMode", "GANG"))
    }

    /// Adds the settings of partitions that only the snapshot's reader follows. What `scontrol` printed takes precedence.
    pub(in crate::snapshot) fn add_configured(&mut self, conf: &SlurmConf) {
        const KEYS: &str = "OverSubscribe QOS Exclusive ExclusiveUser ExclusiveTopo AllowAccounts DenyAccounts AllowQos \
            DenyQos AllowGroups RootOnly ReqResv MaxCPUsPerNode MaxCPUsPerSocket OverTimeLimit MinNodes \
            MaxMemPerNode MaxMemPerCPU Topology PreemptMode";
        let printed: BTreeSet<String> = (self.all(Kind::Partition).iter())
            .filter(|record| record.has("Nodes"))
            .map(|record| record.get("PartitionName").to_owned())
            .collect_tree();
        for (name, pairs) in conf.partition_pairs().filter(|(name, _)| !printed.contains(*name)) {
            let mut record = Record::new(&conf.name, 1);
            record.add("PartitionName", name);
            record.add("IsConfigured", "1");
            for (key, value) in pairs.iter().rev() {
                match KEYS.split(' ').find(|known| known.eq_ignore_ascii_case(key)) {
                    Some("OverSubscribe") => record.add("OverSubscribe", &value.to_ascii_uppercase()),
                    Some(key) => record.add(key, value),
                    None => {}
                }
            }
            self.add(Kind::Partition, record);
        }
    }
}
