//! The login host, which sends submissions and operator requests one at a time.
//!
//! It retries each request, at another replica if necessary, until it gets a reply. Requests are numbered, so retries
//! are idempotent.
//!
//! # Retries
//!
//! It starts with replica A, follows redirects, and tries the next voter after each `client_retry_micros`, forever.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use imbl::OrdMap;
use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, JobSpec, ReplicaId, SimDuration, SimTime};
use switchyard_raft::ReadMode;

use crate::cluster_state::{Op, Reply, Request};
use crate::context::{ScheduledEvent, SimContext};
use crate::endpoint::Endpoint;
use crate::event::Event;
use crate::wire::Wire;

/// The session that all requests of the login host belong to.
const SESSION: u64 = 1;

/// How a replica ensures that a read reflects everything that was acknowledged before the read began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum ReadConsistency {
    /// The leader confirms its leadership with a quorum.
    #[default]
    Quorum,
    /// The leader trusts its lease, if it has one.
    Lease,
}

/// The login host.
#[derive(Clone, Debug)]
pub struct Login {
    waiting: VecDeque<Op>,
    asking: Option<Request>,
    tries: u32,
    next_seq: u64,
    leader: ReplicaId,
    refused: u32,
    questions: u64,
    /// Unanswered reads, each with the number of jobs known to be accepted when it was sent.
    curious: BTreeMap<u64, usize>,
    replies: OrdMap<JobId, (Reply, SimTime)>,
}

impl Login {
    pub(crate) fn new() -> Self {
        Login {
            waiting: VecDeque::new(),
            asking: None,
            tries: 0,
            next_seq: 1,
            leader: ReplicaId(0),
            refused: 0,
            questions: 0,
            curious: BTreeMap::new(),
            replies: OrdMap::new(),
        }
    }

    /// The number of requests without a reply.
    pub fn unanswered(&self) -> usize {
        self.waiting.len() + usize::from(self.asking.is_some())
    }

    /// The requests without a reply, oldest first.
    pub fn asked(&self) -> impl Iterator<Item = &Op> {
        self.asking.iter().map(|request| &request.op).chain(&self.waiting)
    }

    /// The number of requests that were rejected, for example for a duplicate job ID, a script that couldn't be saved,
    /// or an order for a job that has ended.
    pub const fn refused(&self) -> u32 {
        self.refused
    }

    /// The reply to this job's submission, and when it arrived. `None` until then.
    pub fn reply_to(&self, job: JobId) -> Option<(Reply, SimTime)> {
        self.replies.get(&job).copied()
    }

    /// The submissions that are not answered yet.
    pub(crate) fn submissions_mut(&mut self) -> impl Iterator<Item = &mut Arc<JobSpec>> {
        let ops = self.asking.iter_mut().map(|request| &mut request.op).chain(&mut self.waiting);
        ops.filter_map(|op| if let Op::Submit(spec) = op { Some(spec) } else { None })
    }

    pub(crate) fn ask(&mut self, op: Op, context: &mut SimContext) {
        self.waiting.push_back(op);
        self.ask_next(context);
    }

    /// Asks a replica how many jobs are accepted. The question or its answer may get lost.
    pub(crate) fn inquire(&mut self, at: ReplicaId, by: ReadConsistency, context: &mut SimContext) {
        self.questions += 1;
        self.curious.insert(self.questions, context.checker.promises());
        let by = match by {
            ReadConsistency::Quorum => ReadMode::Quorum,
            ReadConsistency::Lease => ReadMode::Lease,
        };
        context.send(Endpoint::Login, Endpoint::Replica(at), Wire::Ask { question: self.questions, by });
    }

    /// The number of reads that haven't been answered.
    pub fn unanswered_questions(&self) -> usize {
        self.curious.len()
    }

    /// The number of reads that were answered.
    pub fn answered_questions(&self) -> u64 {
        self.questions - self.curious.len() as u64
    }

    fn ask_next(&mut self, context: &mut SimContext) {
        if self.asking.is_some() {
            return;
        }
        let Some(op) = self.waiting.pop_front() else { return };
        self.asking = Some(Request { session: SESSION, seq: self.next_seq, op });
        self.next_seq += 1;
        self.tries = 0;
        self.send(context);
    }

    fn send(&mut self, context: &mut SimContext) {
        let Some(request) = &self.asking else { return };
        self.tries += 1;
        let seq = request.seq;
        let to = Endpoint::Replica(self.leader);
        context.send(Endpoint::Login, to, Wire::Request(request.clone()));
        let patience = SimDuration::from_micros(context.timing.client_retry_micros);
        context.after(patience, ScheduledEvent::Retry { seq, tries: self.tries });
    }

    pub(crate) fn retry(&mut self, seq: u64, tries: u32, context: &mut SimContext) {
        let same = self.asking.as_ref().is_some_and(|request| request.seq == seq) && self.tries == tries;
        if same {
            self.leader = context.next_replica(self.leader);
            self.send(context);
        }
    }

    pub(crate) fn receive(&mut self, from: Endpoint, wire: Wire, context: &mut SimContext) {
        match (wire, from) {
            (Wire::Reply { seq, reply }, _) => {
                context.checker.answered(seq, reply);
                let Some(request) = self.asking.take_if(|request| request.seq == seq) else { return };
                if let Op::Submit(spec) = &request.op {
                    self.replies.insert(spec.id, (reply, context.now));
                }
                match (reply, request.op) {
                    (Reply::Accepted, Op::Submit(spec)) => context.checker.promised(spec.id),
                    (Reply::Accepted, _) => {}
                    (refusal, op) => {
                        self.refused += 1;
                        if let (Reply::NotSaved, Op::Submit(spec)) = (refusal, op) {
                            context.emit(Event::SubmissionRefused(spec.id));
                        }
                    }
                }
                self.ask_next(context);
            }
            (Wire::Answer { question, accepted, newest }, Endpoint::Replica(replica)) => {
                let Some(promises) = self.curious.remove(&question) else { return };
                context.checker.shows(replica, accepted as usize, promises);
                context.emit(Event::Answered { replica, accepted, newest });
            }
            (Wire::NotLeader { leader: Some(leader) }, Endpoint::Replica(asked))
                if asked == self.leader && leader != asked =>
            {
                self.leader = leader;
                self.send(context);
            }
            _ => {}
        }
    }
}
