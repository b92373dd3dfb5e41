//! Remembers the trials of reclaim in which the victims took their room back, since a queue's other jobs try the same victims.
//!
//! If the victims are all in other subtrees, neither their order nor their places depend on which job is asking, up to that
//! job's turn. A job that is further back in its queue gets its turn no earlier, and placing more victims only takes up more
//! room. So it finds at most the free GPUs that the earlier job found.

use std::sync::Arc;

use switchyard_model::JobId;

use super::config::Eviction;
use super::request::{Request, Smallest};
use super::roster::Ticket;
use super::search::{Failure, Search};
use super::session::Session;
use super::trial::{Rejection, Victim};
use crate::PodKey;

/// The reclaim trials and searches that have failed since the cluster last changed.
#[derive(Default)]
pub(super) struct DeadEnds {
    trials: Vec<DeadEnd>,
    searches: FailedSearches,
}

/// The searches in which every trial was a dead end.
pub(super) type FailedSearches = Vec<(Question, Failure)>;

impl DeadEnds {
    /// Starts with the failed searches of an earlier cycle that ended with the same pods and shares.
    pub(super) const fn after(searches: FailedSearches) -> DeadEnds {
        DeadEnds { trials: Vec::new(), searches }
    }

    pub(super) fn into_searches(self) -> FailedSearches {
        self.searches
    }

    /// The cached failure of an identical search. A search ends if its first pod can't be placed, so the same pod and
    /// candidates lead to the same trials.
    pub(super) fn answer(&self, question: &Question) -> Option<Failure> {
        let is_repeated = |(earlier, _): &&(Question, Failure)| {
            earlier.asker.queue == question.asker.queue
                && earlier.asker.rank <= question.asker.rank
                && earlier.pod.whole == question.pod.whole
                && earlier.pod.uses_claims == question.pod.uses_claims
                && earlier.candidates == question.candidates
                && earlier.pod.spec == question.pod.spec
        };
        self.searches.iter().find(is_repeated).map(|(_, failure)| *failure)
    }

    pub(super) fn remember_answer(&mut self, question: Question, failure: Failure) {
        self.searches.push((question, failure));
    }
}

/// Everything that decides which trials a search proposes for the first of a job's identical pods.
#[derive(Clone, Debug)]
pub(super) struct Question {
    asker: Ticket,
    pod: Request,
    candidates: Vec<JobId>,
}

/// A trial in which the asking job didn't fit.
struct DeadEnd {
    asker: Ticket,
    victims: Vec<PodKey>,
    /// The GPUs that were free at the pending job's turn, on each node that had some.
    free: Vec<i64>,
}

impl Session<'_> {
    /// The key for caching a search's failure. `None` if more than the first pod matters, or if its trials can't be dead ends.
    pub(super) fn question(
        &self,
        asker: Ticket,
        pods: &[Request],
        candidates: &[Ticket],
    ) -> Option<Question> {
        let pod = pods.first().filter(|pod| pod.whole.gpu_milli > 0)?;
        let is_plain = self.entry(asker.job()).job.kai.topology.is_none()
            && pods.iter().all(|other| Arc::ptr_eq(&other.spec, &pod.spec));
        (is_plain && !self.log.is_exhaustive).then(|| Question {
            asker,
            pod: pod.clone(),
            candidates: candidates.iter().map(Ticket::job).collect(),
        })
    }

    /// Whether an earlier trial shows that the asking pods wouldn't fit. The victims are in ascending order.
    pub(super) fn is_dead_end(
        &self,
        search: &Search,
        asker: &Ticket,
        pods: &[Request],
        victims: &[&Victim],
    ) -> bool {
        let Some(Ok(place)) = self.find_dead_end(search, victims) else { return false };
        let DeadEnd { asker: earlier, free, .. } = &self.dead_ends.trials[place];
        let is_no_earlier =
            asker.rank > earlier.rank || asker.rank == earlier.rank && earlier.cost.is_within(asker.cost);
        is_no_earlier && self.is_too_little(free, pods)
    }

    /// Whether some pods surely don't fit on nodes with these free GPUs, and may be rejected without an attempt.
    pub(super) fn is_too_little(&self, free: &[i64], pods: &[Request]) -> bool {
        let need = Smallest::of(pods, self.nodes);
        // Pods that share GPUs are placed at random, and skipping a draw would change the later ones.
        let draws_nothing = pods.iter().all(|pod| pod.shared.is_none());
        draws_nothing
            && !self.log.is_exhaustive
            && need.size.gpu() > 0
            && free.iter().map(|free| free / need.size.gpu()).sum::<i64>() < need.count
    }

    /// Rejects a trial in which the asking job didn't fit beside these free GPUs, and remembers it for later jobs.
    pub(super) fn reject_for_room(
        &mut self,
        search: &Search,
        asker: Ticket,
        pods: &[Request],
        victims: &[&Victim],
        free: Vec<i64>,
    ) -> Rejection {
        let is_independent = |victim: &&Victim| {
            victim.binding.shared_gpus.is_empty()
                && self.transaction.tree.branches(asker.queue, self.entry(victim.key.job).queue).0
                    == asker.queue
        };
        let place = self.find_dead_end(search, victims).filter(|_| victims.iter().all(is_independent));
        let Some(place) = place else { return Rejection::AskerNotPlaced };
        let is_dead_end = self.is_too_little(&free, pods);
        let dead_end = DeadEnd { asker, victims: victims.iter().map(|victim| victim.key).collect(), free };
        match place {
            Ok(place) => self.dead_ends.trials[place] = dead_end,
            Err(place) => self.dead_ends.trials.insert(place, dead_end),
        }
        if is_dead_end { Rejection::DeadEnd } else { Rejection::AskerNotPlaced }
    }

    /// Where the dead end of a trial is or belongs, by queue, size and then victims. `None` if such trials aren't remembered.
    fn find_dead_end(&self, search: &Search, victims: &[&Victim]) -> Option<Result<usize, usize>> {
        // A job with a pod that needs no GPU opens more nodes to the victims.
        let is_usual = search.action == Eviction::Reclaim && search.nodes.len() == self.free.nodes.len();
        (is_usual && !self.log.is_exhaustive).then(|| {
            self.dead_ends.trials.binary_search_by(|known| {
                let keys = victims.iter().map(|victim| &victim.key);
                let size = (known.asker.queue, known.victims.len()).cmp(&(search.asker.queue, victims.len()));
                size.then_with(|| known.victims.iter().cmp(keys))
            })
        })
    }
}
