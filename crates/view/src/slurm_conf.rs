//! A dropped `slurm.conf`: the machines and the scheduler that it describes, for the job dumps that are dropped beside it.

use switchyard_model::{Fleet, FleetSpec};
use switchyard_scheduler::{Policy, SlurmSettings};
use switchyard_workload::{FileKind, SlurmConf, kind_of};

use crate::words::{counted, unit, units_of};

/// What the policy of a `slurm.conf` is called.
const POLICY: &str = "slurm-conf";

/// Notes that have room in the report on a dump.
const NOTES_SHOWN: usize = 3;

/// What a `slurm.conf` describes.
#[derive(Clone, Debug)]
pub struct SlurmConfImport {
    /// The file's name.
    pub file: String,
    /// Its nodes.
    pub fleet: FleetSpec,
    /// Its scheduler.
    pub policy: Policy,
    /// What of it isn't used, or not as it says; a sentence each.
    pub notes: Vec<String>,
    /// How many of them are about settings of the scheduler; these come first.
    of_settings: usize,
}

impl SlurmConfImport {
    /// Reads a file if it is a `slurm.conf`; nothing if it is something else. The error is a sentence.
    pub fn read(file: &str, bytes: &[u8]) -> Option<Result<SlurmConfImport, String>> {
        let is_conf = matches!(kind_of(file, bytes), Ok(FileKind::SlurmConf));
        is_conf.then(|| Self::of_text(file, &String::from_utf8_lossy(bytes)))
    }

    fn of_text(file: &str, text: &str) -> Result<SlurmConfImport, String> {
        let mut include =
            |other: &str| Err(format!("a page can't open {other}; put its lines into the file"));
        let conf = SlurmConf::read(file, text, &mut include).map_err(|error| format!("{error}."))?;
        let fleet = conf.fleet().ok_or_else(|| format!("{file} names no machines (NodeName=…)."))?;
        fleet.build().map_err(|error| format!("{file}: {error}."))?;
        let mut settings = SlurmSettings::default();
        let mut notes = Vec::new();
        for setting in &conf.settings {
            let refused = |error| format!("{}: {error}.", setting.at);
            let said = settings.set(setting.key, &setting.value).map_err(refused)?;
            notes.extend(said.iter().map(|note| format!("{}: {note}.", setting.at)));
        }
        let of_settings = notes.len();
        // What changes the schedule comes first.
        notes.extend(conf.notes().iter().map(ToString::to_string));
        let policy = settings.policy().map_err(|error| format!("{file}: {error}."))?;
        // Nobody is pushed out in the simulated world.
        let policy = Policy { name: POLICY.into(), preempt: None, ..policy };
        Ok(SlurmConfImport { file: file.to_owned(), fleet, policy, notes, of_settings })
    }

    /// What it is made of, and the first few things that are not as the file says.
    pub(crate) fn described(&self, fleet: &Fleet) -> String {
        let mut lines = vec![format!("{}: {}", self.file, about(fleet))];
        lines.extend(self.notes.iter().take(NOTES_SHOWN).cloned());
        if self.notes.len() > NOTES_SHOWN {
            let more = self.notes.len() - NOTES_SHOWN;
            lines.push(format!("And {more} more; on the command line, --slurm-conf lists them all."));
        }
        lines.join("\n")
    }

    /// What was read, what to do next, and which settings of the scheduler are not taken as they stand.
    pub fn news(&self) -> String {
        let machines = self.fleet.build().map(|fleet| about(&fleet)).unwrap_or_default();
        let read = format!("{}: {machines}, and its scheduler. Drop a job dump to run it there.", self.file);
        match self.notes.get(..self.of_settings).unwrap_or_default() {
            [] => read,
            [only] => format!("{read} Not taken as it stands: {only}"),
            [first, more @ ..] => format!("{read} Not taken as it stands: {first} And {} more.", more.len()),
        }
    }
}

/// Machines in a few words.
pub(crate) fn about(fleet: &Fleet) -> String {
    let all = u64::from(units_of(fleet, &fleet.capacity()));
    format!(
        "{}, {}, {}",
        counted(fleet.racks().len() as u64, "rack"),
        counted(fleet.nodes().len() as u64, "node"),
        counted(all, unit(fleet))
    )
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    const CONF: &str = "ClusterName=blue\nSchedulerType=sched/backfill\nSchedulerParameters=bf_interval=60\n\
        PreemptType=preempt/partition_prio\nNodeName=b[1-6] CPUs=64 Gres=gpu:4\nPartitionName=all Nodes=ALL Default=YES\nPreemptMode=REQUEUE\n";

    #[test]
    fn a_slurm_conf_gives_machines_and_a_scheduler() {
        let machine = SlurmConfImport::read("slurm.conf", CONF.as_bytes()).unwrap().unwrap();
        assert_eq!((&*machine.policy.name, machine.policy.preempt.is_none()), ("slurm-conf", true));
        let said =
            "slurm.conf: 2 racks, 6 nodes, 24 GPUs, and its scheduler. Drop a job dump to run it there.";
        assert_eq!(machine.news(), said);
    }

    #[test]
    fn what_is_not_taken_as_it_stands_is_told() {
        let text = CONF.replace("bf_interval=60", "bf_interval=often");
        let machine = SlurmConfImport::read("slurm.conf", text.as_bytes()).unwrap().unwrap();
        let said = machine.described(&machine.fleet.build().unwrap());
        let note = "line 3: bf_interval=often is not a number, so that its default 30 applies";
        assert!(said.contains(note), "{said}");
        assert!(
            machine.news().contains(note),
            "who drops the file alone is told as well: {}",
            machine.news()
        );
        for (value, read) in [("60s", "reads it as 60"), ("", "not a number"), ("1e3", "reads it as 1.")] {
            let text = CONF.replace("bf_interval=60", &format!("bf_interval={value}"));
            let machine = SlurmConfImport::read("slurm.conf", text.as_bytes()).unwrap().unwrap();
            assert!(machine.notes.iter().any(|note| note.contains(read)), "{value}: {:?}", machine.notes);
        }
    }

    #[test]
    fn other_files_are_none_and_nonsense_gets_a_sentence() {
        assert!(
            SlurmConfImport::read("a.swf", b"1 0 5 100 8 -1 -1 8 200 -1 1 3 1 -1 1 -1 -1 -1\n").is_none()
        );
        for (from, to, part) in [
            ("NodeName=b[1-6]", "NodeName=b[6-", "line 5"),
            ("ClusterName=blue", "Include nodes.conf", "nodes.conf"),
            ("CPUs=64", "CPUs=many", "line 5"),
        ] {
            let said =
                SlurmConfImport::read("slurm.conf", CONF.replace(from, to).as_bytes()).unwrap().unwrap_err();
            assert!(said.contains(part) && said.ends_with('.'), "{said}");
        }
    }
}
