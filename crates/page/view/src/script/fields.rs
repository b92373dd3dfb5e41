//! The names that the editor offers, and a script's error in the words of the editor.

use switchyard_actions::words::capitalised;
use switchyard_scheduler::CustomError;

type Names = &'static [(&'static str, &'static str)];

const JOB: Names = &[
    ("gpus", "The job's GPUs, on all of its nodes together"),
    ("nodes", "The fewest nodes that the job fits on, or the nodes that it runs on"),
    ("pending_minutes", "How long the job has been pending"),
    ("limit_minutes", "The job's time limit. A scheduler never knows the real runtime"),
    ("team", "The account that submitted the job"),
    ("user", "The user who submitted the job"),
    ("cpus", "The job's CPUs, on all of its nodes together"),
    ("memory_gib", "The job's memory, on all of its nodes together"),
    ("remaining_minutes", "How much of the job's time limit is left"),
    ("attempt", "The attempt number, starting at 1"),
    ("id", "The job's ID"),
    ("attained_minutes", "How long the job has run, in all of its attempts"),
    ("attained_gpu_minutes", "The job's attained service: its GPUs times how long it has run"),
    ("running_minutes", "How long the job has been running since it was last started"),
    ("submit_minutes", "When the job was submitted"),
    ("is_running", "Whether the job is running"),
    ("qos", "The name of the job's QOS"),
    ("partition", "The name of the job's Slurm partition"),
    ("input_id", "The job's own ID in your table"),
];
const NODE: Names = &[
    ("idle_gpus", "The node's GPUs that no job uses"),
    ("idle_cpus", "The node's CPUs that no job uses"),
    ("idle_memory_gib", "The node's memory that no job uses"),
    ("gpus", "All of the node's GPUs"),
    ("cpus", "All of the node's CPUs"),
    ("memory_gib", "All of the node's memory"),
    ("rack", "The number of the node's rack, starting at 0"),
    ("id", "The number of the node, starting at 0"),
];
const CLUSTER: Names = &[
    ("pending", "The pending jobs, in queue order"),
    ("running", "The running jobs, in the order in which their time limits end"),
    ("fits(job)", "Whether a pending job can start now"),
    ("start(job)", "Starts a pending job that fits"),
    ("start(job, nodes)", "Starts a pending job on the nodes that you choose"),
    ("preempt(job)", "Stops a running job, which loses the work since its last checkpoint"),
    ("suspend(job)", "Stops a running job, which keeps all of its work"),
    ("wake_in(minutes)", "Asks for another call after that time, even if nothing happens"),
    ("idle_gpus", "The GPUs that no job uses"),
    ("idle_cpus", "The CPUs that no job uses"),
    ("idle_memory_gib", "The memory that no job uses"),
    ("nodes", "The nodes that are in service"),
    ("nodes_of(job)", "The nodes that a job runs on"),
    ("now_minutes", "The simulated time"),
];

/// For each function of a script, what the editor lists while the caret is in it.
pub(super) const BY_FUNCTION: [(&str, &str, Names); 3] = [
    ("priority", "A job has", JOB),
    ("node_score", "A node has", NODE),
    ("schedule", "The cluster has", CLUSTER),
];

/// An error as the editor shows it. Backticks mark code.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Explained {
    pub(super) message: String,
    /// What follows the message, with less emphasis.
    pub(super) hint: Option<String>,
    pub(super) column: Option<u32>,
    /// The field that was probably meant by the word at the error's column.
    pub(super) replacement: Option<&'static str>,
}

pub(super) fn explain(error: &CustomError, script: &str) -> Explained {
    if let Some(explained) = misspelling(error, script) {
        return explained;
    }
    let hint = error.job.map(|job| format!("This happened for job {job}."));
    Explained { message: sentence(&error.message), hint, column: error.column, replacement: None }
}

fn sentence(clause: &str) -> String {
    let (first, rest) = clause.split_at(clause.find(' ').unwrap_or(clause.len()));
    let is_code = BY_FUNCTION.iter().any(|(name, ..)| *name == first)
        || !first.contains(char::is_alphabetic)
        || first.contains(['.', '_']);
    let text = if is_code { format!("`{first}`{rest}") } else { capitalised(clause) };
    if text.ends_with('?') { text } else { format!("{}.", text.trim_end_matches('.')) }
}

fn misspelling(error: &CustomError, script: &str) -> Option<Explained> {
    let line = script.lines().nth(error.line?.checked_sub(1)? as usize)?;
    let (start, word, (owner, names)) = line.match_indices('.').find_map(|(dot, _)| {
        let word = line[dot + 1..].split(|c: char| !c.is_alphanumeric() && c != '_').next()?;
        let mut owners = [("job", JOB), ("node", NODE), ("cluster", CLUSTER)].into_iter();
        Some((dot + 1, word, owners.find(|(owner, _)| error.is_unknown_field(owner, word))?))
    })?;
    let fields = names.iter().map(|(name, _)| *name).filter(|name| !name.contains('('));
    let closest = fields
        .min_by_key(|name| difference(word, name))
        .filter(|name| difference(word, name) <= word.len() / 2)?;

    Some(Explained {
        message: format!("A {owner} has no field named `{word}`."),
        hint: Some(format!("Did you mean `{closest}`?")),
        column: Some(line[..start].chars().count() as u32 + 1),
        replacement: Some(closest),
    })
}

/// The Levenshtein distance, except that an abbreviation such as `limit` is close to `limit_minutes`.
fn difference(word: &str, name: &str) -> usize {
    if name.starts_with(word) { 1 } else { strsim::levenshtein(word, name) }
}
