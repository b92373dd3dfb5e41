//! Collects the assumptions made while reading a snapshot. Each is recorded once, with what it applies to.
//!
//! # Time
//!
//! - **Snapshot time:** From the script, `last_update`, the date in `squeue -l`, or a job's start plus runtime.
//!   Otherwise the latest event, or when the files were saved.
//! - **Time zone:** From the script, or from one job in both text and JSON. Otherwise text keeps its times, and
//!   JSON uses your zone or UTC. Daylight saving changes are ignored.
//! - **Simulated time 0:** Local midnight before the first submission.
//! - **`UNLIMITED`:** Another year.
//! - **No time limit listed:** The partition's default or maximum. Otherwise a day, or twice the runtime so far.
//! - **Past its limit:** Ends in a minute, or after `OverTimeLimit`.
//!
//! # Running jobs and nodes
//!
//! - **Only totals listed:** They are divided to match what the nodes report.
//! - **No size listed:** A node's jobs share what is in use.
//! - **More in use than jobs hold (`PrivateData`, `squeue --me`):** A placeholder, `hidden1`, holds the rest for
//!   the partition's maximum time or a day, except for what jobs freed in the last two minutes. Hidden pending jobs
//!   make real starts later.
//! - **Jobs hold more than a node has:** Later jobs get what is left, and are skipped if no CPU is.
//! - **Ended or completing:** Skipped.
//! - **Suspended:** Holds nothing. It stays held if suspended manually, and is first in the queue with its remaining
//!   limit if preempted. Its priority tells which, or else `PreemptMode`.
//! - **Drained, failing or rebooting node:** Stays drained.
//! - **Down, unresponsive, invalid or future node:** Stays down, or drained if it runs jobs.
//! - **Powered-down node:** Boots instantly.
//! - **No node list:** No start time is given. In the scene, nodes are those that run jobs, plus enough for the
//!   widest pending job, sized by the jobs on similarly named nodes.
//! - **Several GPU models, MIG, shards or other GRES:** Each is a named resource. Other GRES count only if a
//!   pending job requests them.
//! - **`OverSubscribe=FORCE:N`:** The node has N times its CPUs, but one job gets no more than it really has.
//! - **`BLOCKED` node:** It belongs to the job with `--exclusive=topo` in its block until that job ends.
//! - **Reserved node, without a list of reservations:** Stays drained.
//! - **Licenses in use outside Slurm:** They stay in use.
//!
//! # Pending jobs
//!
//! - **`4711_[0-99%4]`:** One job per task, four at a time.
//! - **Held, or has a failed dependency:** Held.
//! - **Depends on an unlisted job:** Held if marked `(unfulfilled)`, otherwise satisfied.
//! - **Alternative dependencies (`?`):** Only the one that is likely to be satisfied first counts.
//! - **Several partitions:** It starts in whichever allows it and has room first, and is ranked in the one with the
//!   highest tier.
//! - **`--nodes=2-4`, `--nodes=2,4`:** It gets the fewest nodes that hold it, with an equal share on each.
//! - **`--threads-per-core`, `--ntasks-per-core`:** It holds the unused threads of its cores too.
//! - **`--time-min`:** Backfill may lower its limit this far.
//! - **`--exclusive`:** `OverSubscribe=NO` means exclusive only before Slurm 26.05, which has a separate
//!   `Exclusive` key. The `squeue --json` of 26.05 has neither, so only the submit line can tell.
//! - **`--segment`, `--spread-segments`, `--consolidate-segments`, `--switches`, `--exclusive=topo`:** They apply
//!   if the files have the topology.
//! - **`--nodelist`, `--exclude`:** Eligible nodes get a feature like `only:n1`, for up to 200 lists.
//! - **Uneven CPUs or GPUs per node:** Rounded up, CPUs to whole cores. `--gpus=10` alone becomes ten one-GPU
//!   tasks.
//! - **No size listed:** Per node, the median of the partition's running jobs, or all CPUs.
//! - **Heterogeneous job:** Its components start together.
//! - **Reservations:** Daily and weekly ones repeat for two weeks. A job tries the first magnetic reservation that
//!   admits it before other nodes.

use switchyard_format::shown;

use super::gaps::{Affects, GapKind, Gaps};

const EXAMPLES: usize = 3;

#[derive(Debug, Default)]
pub(super) struct Assumptions {
    all: Vec<Assumption>,
    pub(super) gaps: Gaps,
    pub(super) unread_jobs: Vec<String>,
    /// Made-up nodes that no answer is based on, so nothing is recorded about them.
    pub(super) unused_nodes: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Sentence {
    pub(super) text: &'static str,
    /// Whether it makes the whole forecast unreliable.
    pub(super) is_caution: bool,
}

impl From<&'static str> for Sentence {
    fn from(text: &'static str) -> Self {
        Sentence { text, is_caution: false }
    }
}

#[derive(Debug)]
struct Assumption {
    sentence: Sentence,
    examples: Vec<String>,
    more: u64,
    of_jobs: bool,
}

impl Assumptions {
    /// Records an assumption about the whole snapshot. Omit the sentence's final period.
    pub(super) fn say(&mut self, sentence: impl Into<Sentence>) {
        self.about(sentence, "");
    }

    /// Records an assumption about one node or name.
    pub(super) fn about(&mut self, sentence: impl Into<Sentence>, example: &str) {
        if !self.unused_nodes.iter().any(|node| node == example) {
            self.add(sentence.into(), example, false);
        }
    }

    /// Records an assumption about one job, marked so that its ID doesn't read as a count.
    pub(super) fn about_job(&mut self, sentence: impl Into<Sentence>, label: &str) {
        self.add(sentence.into(), label, true);
    }

    /// Something that belongs in the headline of the affected jobs. `command` supplies the missing facts, and may be empty.
    pub(super) fn gap(&mut self, kind: GapKind, affects: Affects<'_>, sentence: &str, command: &'static str) {
        self.gaps.add(kind, affects, sentence, command);
    }

    /// A fact that the files lack. `command` supplies it, and may be empty.
    pub(super) fn missing(&mut self, affects: Affects<'_>, sentence: &str, command: &'static str) {
        self.gap(GapKind::Missing, affects, sentence, command);
    }

    /// Records that some jobs in the files weren't read, which every headline has to say. Omit the final period.
    pub(super) fn unread(&mut self, sentence: &str) {
        self.unread_jobs.push(format!("{sentence}."));
    }

    /// A request or setting that the simulation doesn't follow. `what` continues "The simulation doesn't model".
    pub(super) fn unmodeled(&mut self, affects: Affects<'_>, what: &str) {
        self.gap(GapKind::Unmodeled, affects, what, "");
    }

    fn add(&mut self, sentence: Sentence, example: &str, of_jobs: bool) {
        let place = self.all.iter().position(|known| known.sentence == sentence).unwrap_or_else(|| {
            self.all.push(Assumption { sentence, examples: Vec::new(), more: 0, of_jobs });
            self.all.len() - 1
        });
        let known = &mut self.all[place];
        if example.is_empty() || known.examples.iter().any(|one| one == example) {
            return;
        }
        match known.examples.len() {
            EXAMPLES => known.more += 1,
            _ => known.examples.push(shown(example)),
        }
    }

    pub(super) fn sentences(&self) -> Vec<String> {
        self.all.iter().map(Assumption::words).collect()
    }

    pub(super) fn cautions(&self) -> Vec<String> {
        self.all.iter().filter(|one| one.sentence.is_caution).map(Assumption::words).collect()
    }
}

impl Assumption {
    fn words(&self) -> String {
        let Assumption { sentence: Sentence { text: sentence, .. }, examples, more, of_jobs } = self;
        let noun = match (examples.len(), of_jobs) {
            (0, _) => return format!("{sentence}."),
            (_, false) => "",
            (1, true) => "job ",
            (_, true) => "jobs ",
        };
        let more = if *more > 0 { format!(" and {more} more") } else { String::new() };
        format!("{sentence} ({noun}{}{more}).", examples.join(", "))
    }
}
