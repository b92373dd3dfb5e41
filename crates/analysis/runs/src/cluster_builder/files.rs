//! What the visitor's files contribute to a planned cluster.
//!
//! # What each file fills in
//!
//! - **`slurm.conf`, with the files around it:** Nodes, partitions and scheduler. Generated jobs go to the
//!   partition with the most GPUs, and are shortened to its time limit.
//! - **`kubectl` dump or snapshot:** Nodes, which scheduler it has, and the queues of Kueue, Volcano or KAI. Its
//!   jobs and other settings are not used.
//! - **Manifests or the ConfigMap of Kueue, Volcano or KAI (`--queues`):** The scheduler and its queues. They also
//!   apply to a trace that you run without the form.
//! - **Job trace:** The workload, with its recorded sizes and load.
//! - **Hardware file:** The hardware.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_inputs::input_file::{InputFile, joint_checksum};
use switchyard_inputs::slurm_conf::SiteImport;
use switchyard_model::FleetSpec;

use crate::import::{QueueFiles, SizeQuestion};
use crate::run_source::RunSource;

/// The files of a plan. A link holds only their checksums.
#[derive(Clone, Debug, Default)]
pub struct PlanFiles {
    /// A `slurm.conf`, a fleet or a site, with the files beside them.
    pub site: Option<SiteImport>,
    /// A `kubectl` dump or another snapshot. Only its nodes and its kind of scheduler are used.
    pub snapshot: Option<RunSource>,
    /// A trace, with the cluster that fits it.
    pub trace: Option<(InputFile, FleetSpec)>,
    /// The prompt for the real cluster size, if the trace's cluster is a guess.
    pub size: Option<SizeQuestion>,
    /// The accounts in the trace.
    pub accounts: Vec<Arc<str>>,
    pub queues: Option<QueueFiles>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileChecksums {
    pub site: Option<u32>,
    pub snapshot: Option<u32>,
    pub trace: Option<u32>,
    #[serde(default)]
    pub queues: Option<u32>,
}

impl FileChecksums {
    pub fn is_empty(self) -> bool {
        self == Self::default()
    }
}

impl PlanFiles {
    pub fn checksums(&self) -> FileChecksums {
        let snapshot = |source: &RunSource| joint_checksum(&source.files().cloned().collect::<Vec<_>>());
        FileChecksums {
            site: self.site.as_ref().map(|site| joint_checksum(&site.files)),
            snapshot: self.snapshot.as_ref().map(snapshot),
            trace: self.trace.as_ref().map(|(file, _)| file.checksums.lf),
            queues: self.queues.as_ref().map(QueueFiles::checksum),
        }
    }

    /// Just the files that a link names.
    ///
    /// # Errors
    /// Says which one is missing.
    pub fn matching(&self, wanted: FileChecksums) -> Result<PlanFiles, &'static str> {
        let own = self.checksums();
        let differs = |wanted: Option<u32>, own| wanted.is_some() && wanted != own;
        if differs(wanted.site, own.site) {
            return Err(match wanted.trace {
                None => "Drop the slurm.conf that this run used, along with its related files.",
                trace if trace == own.trace => {
                    "The trace matches. Now drop the slurm.conf that this run used, along with its related files."
                }
                Some(_) => {
                    "Drop the trace and the slurm.conf that this run used, along with any related files."
                }
            });
        } else if differs(wanted.snapshot, own.snapshot) {
            return Err("Drop the kubectl dump or snapshot that this run used.");
        } else if differs(wanted.trace, own.trace) {
            return Err("Drop the trace that this run used.");
        } else if differs(wanted.queues, own.queues) {
            return Err("Drop the queue manifests that this run used.");
        }
        Ok(PlanFiles {
            site: wanted.site.and_then(|_| self.site.clone()),
            snapshot: wanted.snapshot.and_then(|_| self.snapshot.clone()),
            trace: wanted.trace.and_then(|_| self.trace.clone()),
            size: wanted.trace.and(self.size),
            accounts: wanted.trace.map(|_| self.accounts.clone()).unwrap_or_default(),
            queues: wanted.queues.and_then(|_| self.queues.clone()),
        })
    }

    pub fn conf_policy(&self) -> Option<&switchyard_scheduler::Policy> {
        self.site.as_ref()?.policy.as_ref()
    }

    /// The nodes that the files list.
    pub fn fleet(&self) -> Option<&FleetSpec> {
        let of_snapshot = || Some(&self.snapshot.as_ref()?.live()?.fleet_spec);
        self.site.as_ref().and_then(|site| site.fleet.as_ref()).or_else(of_snapshot)
    }

    /// Whether the cluster is guessed from the jobs of a trace.
    pub fn is_guess(&self) -> bool {
        self.size.is_some() && self.trace.is_some() && self.fleet().is_none()
    }

    /// The name of the main file that describes the cluster.
    pub fn cluster_file(&self) -> Option<&str> {
        let of_site = self.site.as_ref().and_then(|site| {
            let flags = site.flags();
            flags.iter().find(|(flag, _)| *flag == "--slurm-conf").or(flags.first()).map(|(_, file)| *file)
        });
        of_site.or_else(|| self.snapshot.as_ref()?.files().next()).map(InputFile::base_name)
    }
}
