//! An implementation of the Raft consensus algorithm that uses no clock, disk or network.
//!
//! Replicas agree on one log of commands, as long as a majority of them are running and can communicate. A [`RawNode`] is
//! one replica, written as a pure state machine. Your code, the *driver*, gives it ticks, messages and proposals, and
//! carries out the work that it returns in a [`Ready`]. The same inputs and the same random number generator always give the
//! same outputs.
//!
//! # Example
//!
//! A group of one replica elects itself and commits a command. `examples/three_nodes.rs` runs a group of three.
//!
//! ```
//! use rand::SeedableRng;
//! use rand_chacha::ChaCha8Rng;
//! use switchyard_raft::{Config, RawNode, Restored, Role};
//!
//! /// Does the replica's pending work, and returns the commands that were committed.
//! fn drive(node: &mut RawNode<ChaCha8Rng>) -> Vec<Vec<u8>> {
//!     let mut commands = Vec::new();
//!     while node.has_ready() {
//!         let ready = node.ready();
//!         if let Some(write) = ready.persist {
//!             // A real driver makes the write durable first, and also sends messages.
//!             node.on_persisted(write.mark);
//!         }
//!         commands.extend(ready.committed.iter().map(|entry| entry.command().to_vec()));
//!     }
//!     commands
//! }
//!
//! let mut node = RawNode::new(Config::new(1, vec![1]), Restored::default(), ChaCha8Rng::seed_from_u64(7))?;
//! while node.role() != Role::Leader {
//!     node.tick();
//!     drive(&mut node);
//! }
//! node.propose(b"reserve gpu-0".as_slice().into())?;
//! assert_eq!(drive(&mut node), [b"reserve gpu-0"]);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # What the driver must do
//!
//! 1. Call [`RawNode::tick`] at regular intervals, [`RawNode::step`] for each message, and [`RawNode::propose`] for each command.
//! 2. While [`RawNode::has_ready`] is true, call [`RawNode::ready`] and handle the result:
//!    - Send [`Ready::messages`] immediately.
//!    - Write each [`Ready::persist`] atomically, in the order of the marks. Once a write is durable, send
//!      [`Persist::messages`] and call [`RawNode::on_persisted`]. Several writes can be in progress at once.
//!    - Load [`Ready::snapshot`] into the state machine, apply [`Ready::committed`] in order, and then serve [`Ready::reads`].
//! 3. Periodically pass the serialized state machine to [`RawNode::compact`], so that the log doesn't grow forever.
//! 4. After a crash, create a new [`RawNode`] from the durable state ([`Restored`]), with an empty state machine. Don't report
//!    writes from before the crash to the new node.
//!
//! The network may lose, duplicate, delay and reorder messages. The disk may lose writes that it hasn't acknowledged, but
//! nothing else.
//!
//! Some driver mistakes are caught. A message that is addressed to another replica is rejected with a [`StepError`], and a
//! mark that is unknown or already reported is ignored. Two mistakes can't be detected: reporting a write before it is
//! durable, and sending [`Persist::messages`] before their write is durable.
//!
//! # Messages
//!
//! | message | from | reply | is sent |
//! |---|---|---|---|
//! | [`Body::PreVote`] | pre-candidate | [`Body::PreVoteReply`] | once the term is durable |
//! | [`Body::Vote`] | candidate | [`Body::VoteReply`] | once term and own vote are durable |
//! | [`Body::VoteReply`] | anyone | | a grant once the vote is durable |
//! | [`Body::Append`] | leader | [`Body::AppendReply`] | at once; may overlap the leader's own write |
//! | [`Body::AppendReply`] | follower | | an acceptance once the entries are durable |
//! | [`Body::Snapshot`] | leader | [`Body::AppendReply`] | at once |
//! | [`Body::Heartbeat`] | leader | [`Body::HeartbeatReply`] | at once |
//! | [`Body::Read`] | anyone | [`Body::ReadReply`] | at once |
//! | [`Body::Confirm`] | leader | [`Body::ConfirmReply`] | at once |
//! | [`Body::TimeoutNow`] | leader | [`Body::Vote`] to all | at once |
//!
//! A message always carries the sender's own term, which is durable before the message is sent. The receiver adopts a higher
//! term from any message, except a pre-vote request and a vote request that it rejects because of leader stickiness.
//!
//! # Elections and leader stickiness
//!
//! When a replica's election timer fires, it first holds a pre-vote, without raising its term ([`Rule::PreVote`]). A replica
//! that has heard from a leader within `election_ticks` rejects both pre-votes and votes, in any term
//! ([`Rule::LeaderStickiness`]). The exception is a request from that leader, which shows that it has stepped down. A leader
//! that hasn't heard from a quorum for `election_ticks` steps down and stops sending heartbeats ([`Rule::CheckQuorum`]).
//!
//! Leader stickiness is what makes [`Status::quorum_contact`] a lease, so it must survive a restart. A restarted replica
//! doesn't know when it last heard from a leader. If it has ever seen a term, it therefore rejects votes for its first
//! `election_ticks`. A group's only voter needs no other votes, so it never waits.
//!
//! # Snapshots
//!
//! Each replica compacts its own log. A [`Persist`] with a snapshot atomically replaces both the snapshot and the log on
//! disk. If a follower needs entries that the leader has compacted, the leader sends its snapshot. Until the follower
//! accepts it, the leader sends only heartbeats, and after `election_ticks` it probes the follower's log again.
//!
//! # Membership changes
//!
//! [`RawNode::change_members`] appends a configuration entry, which takes effect on each replica as soon as it is in that
//! replica's log, committed or not. A change of voters goes through a joint configuration, in which elections, commits and
//! leases need a majority of both the old and the new voters. Learners receive the log but don't vote.
//!
//! A replica accepts messages from replicas outside its configuration, because its configuration may be out of date. It
//! counts only the votes and acknowledgments of the voters that it knows.
//!
//! To add a replica, start it with empty [`Config::voters`], add it as a learner, and make it a voter once it has caught up.
//! To remove a replica, keep it running until the change is committed.

mod config;
mod decision;
mod entries;
mod error;
mod message;
mod raw_node;
mod ready;
mod status;

mod basic;
mod candidate;
mod follower;
mod leader;
mod membership_change;
mod reads;
mod replicate;
mod restore;
mod rule;
mod snapshot;
mod transfer;

mod inflight;
mod log;
mod membership;
mod membership_log;
mod progress;
mod quorum;
mod unstable;

pub use config::{Config, ConfigError};
pub use decision::{Decision, DecisionKind, DecisionReason};
pub use error::{ChangeError, CompactError, NewError, ProposeError, ReadError, StepError, TransferError};
pub use log::Log;
pub use membership::{MemberChange, Membership};
pub use message::{AppendOutcome, Body, Entry, Index, Message, Payload, PeerId, Term};
pub use progress::ProgressState;
pub use raw_node::RawNode;
pub use reads::{Read, ReadMode};
pub use ready::{HardState, Persist, PersistMark, Ready, Restored};
pub use rule::{Rule, Rules};
pub use snapshot::Snapshot;
pub use status::{PeerStatus, Role, Status};
