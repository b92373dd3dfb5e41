//! Digests that identify the inputs of an experiment.

use switchyard_model::RunDigest;
use switchyard_traces::kubernetes::PodTrace;
use switchyard_traces::{WriteFormat, write};
use switchyard_workload::Workload;

/// The digest of a workload's jobs.
pub fn of_jobs(workload: &Workload) -> String {
    let mut digest = Digesting::default();
    // Writing to a digest can't fail.
    let _ = write(workload, WriteFormat::Json, &mut digest);
    digest.finish()
}

/// The digest of `first` and the jobs of a trace of pods. It only has to be the same within one build.
pub fn of_pods(first: &dyn std::fmt::Debug, trace: &PodTrace) -> String {
    let mut digest = RunDigest::default();
    digest.absorb(format!("{first:?}").as_bytes());
    for job in &trace.jobs {
        digest.absorb(format!("{job:?}").as_bytes());
    }
    digest.to_string()
}

/// The digest of a value's JSON.
pub fn of(what: &impl serde::Serialize) -> String {
    let mut digest = RunDigest::default();
    digest.absorb(&serde_json::to_vec(what).unwrap_or_default());
    digest.to_string()
}

/// A writer that digests its input in fixed-size chunks, so that the result doesn't depend on how writes are
/// split.
#[derive(Default)]
struct Digesting {
    digest: RunDigest,
    piece: Vec<u8>,
}

const PIECE_BYTES: usize = 1 << 16;

impl Digesting {
    fn finish(mut self) -> String {
        self.digest.absorb(&self.piece);
        self.digest.to_string()
    }
}

impl std::io::Write for Digesting {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        let room = PIECE_BYTES - self.piece.len();
        let taken = bytes.get(..room.min(bytes.len())).unwrap_or_default();
        self.piece.extend_from_slice(taken);
        if self.piece.len() == PIECE_BYTES {
            self.digest.absorb(&self.piece);
            self.piece.clear();
        }
        Ok(taken.len())
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}
