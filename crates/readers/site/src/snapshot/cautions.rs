//! The assumptions that make a whole forecast unreliable.

use super::assumptions::Sentence;

const fn caution(text: &'static str) -> Sentence {
    Sentence { text, is_caution: true }
}

pub(super) const NO_JOBS: Sentence = caution("There is no list of jobs, so the queue is empty");
pub(super) const NO_NODES: Sentence = caution(
    "There is no list of nodes, so idle and out-of-service nodes are unknown. Add the output of scontrol show node",
);
pub(super) const NO_SUBMIT_TIMES: Sentence = caution(
    "Submit times aren't listed, so pending jobs are treated as submitted now and running jobs as submitted when they started",
);
pub(super) const NO_SIZES: Sentence = caution(
    "Pending jobs whose CPUs or GPUs aren't listed get as many per node as a typical running job in their partition, or all of a node's CPUs",
);
pub(super) const PARTITION_LIMITS: Sentence =
    caution("Jobs whose time limit isn't listed get their partition's limit");
pub(super) const GUESSED_LIMITS: Sentence = caution(
    "Jobs whose time limit isn't listed get a limit of one day or twice their runtime so far, whichever is longer",
);
pub(super) const NO_START_TIMES: Sentence =
    caution("Running jobs whose start time isn't listed are treated as starting now");
pub(super) const TRUNCATED_ARRAYS: Sentence = caution(
    "Lists of array tasks are truncated, so only the visible tasks are included. Use squeue -r to list them all",
);
pub(super) const APART: Sentence = caution(
    "The files were written more than five minutes apart and may disagree about which jobs are running",
);
pub(super) const TRUNCATED_LIST: Sentence =
    caution("A list is truncated, so jobs or nodes may be missing. Copy the file again");
pub(super) const SLURM_ERROR: Sentence = caution("Slurm reported an error, so some data may be missing");

/// Whether an assumption is important enough to show next to every result.
/// [`ClusterSnapshot::cautions`](super::ClusterSnapshot::cautions) lists those of a snapshot.
pub fn is_caution(assumption: &str) -> bool {
    let all = [
        NO_JOBS,
        NO_NODES,
        NO_SUBMIT_TIMES,
        NO_SIZES,
        PARTITION_LIMITS,
        GUESSED_LIMITS,
        NO_START_TIMES,
        TRUNCATED_ARRAYS,
        APART,
        TRUNCATED_LIST,
        SLURM_ERROR,
    ];
    // Examples may follow the sentence.
    all.iter().any(|sentence| assumption.starts_with(sentence.text))
}
