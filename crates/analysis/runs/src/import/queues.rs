//! Dropped manifests and configurations of Kueue, Volcano or KAI, which apply to a trace or a new cluster.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_inputs::Error;
use switchyard_inputs::input_file::{InputFile, checksum};
use switchyard_queues::Queues;
use switchyard_site::kubernetes::{has_queues, read_queues};

use crate::run_source::RunSource;
use crate::source_request::QUEUES_FILE;

/// Queues that were read from files.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct QueueFiles {
    /// The name of the first file.
    pub name: Arc<str>,
    pub files: Vec<InputFile>,
    pub queues: Arc<Queues>,
}

impl QueueFiles {
    pub(super) fn read(files: Vec<InputFile>) -> Result<QueueFiles, Error> {
        let texts = files.iter().map(InputFile::text).collect::<Result<Vec<_>, _>>()?;
        let named: Vec<(&str, &str)> =
            files.iter().zip(&texts).map(|(file, text)| (&*file.name, &**text)).collect();
        let queues = Arc::new(read_queues(&named)?);
        Ok(QueueFiles { name: files.first().map_or("", InputFile::base_name).into(), files, queues })
    }

    /// The queues in a `kubectl` dump, if it has any.
    pub(super) fn of_dump(source: &RunSource) -> Option<QueueFiles> {
        let queues = Arc::new(source.live()?.queues()?.clone());
        let files: Vec<InputFile> = source.files().cloned().collect();
        Some(QueueFiles { name: files.first()?.base_name().into(), files, queues })
    }

    /// Identifies the queues in a link, however their files were named and saved.
    pub fn checksum(&self) -> u32 {
        let mut value = serde_json::to_value(&*self.queues).unwrap_or_default();
        value.sort_all_objects();
        checksum(value.to_string().as_bytes())
    }

    /// The name of the policy that they were written for.
    pub fn policy(&self) -> Option<&'static str> {
        self.queues.scheduler().map(switchyard_queues::Kind::policy_name)
    }

    /// The same run with these queues, under their scheduler.
    pub fn applied_to(&self, mut source: RunSource) -> RunSource {
        source.request.spec.queues = Some(vec![QUEUES_FILE.to_owned()]);
        source.scenario = source.scenario.with_queues(Queues::clone(&self.queues));
        source.scenario.policy = self.policy().map_or(source.scenario.policy, Arc::from);
        source
    }
}

/// Whether a text has queues, but neither nodes nor pods. With those, it is part of a snapshot.
pub(super) fn has_only_queues(text: &str) -> bool {
    let has_key = |key: &str| text.contains(&format!("{key}:")) || text.contains(&format!("\"{key}\""));
    has_queues(text) && !["allocatable", "containers", "workload"].into_iter().any(has_key)
}
