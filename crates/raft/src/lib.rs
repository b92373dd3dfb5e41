//! A Raft consensus core without clock, disk or network.
//!
//! Replicas agree on one log of commands, as long as a majority of them lives and can talk. [`RawNode`] is one
//! replica: a pure state machine. Its driver gives it ticks, messages and proposals, and carries out what it hands back
//! in [`Ready`]. The same inputs and the same random generator always give the same outputs.
//!
//! # The driver's duties
//!
//! 1. Call [`RawNode::tick`] at a steady pace, [`RawNode::step`] for each message, [`RawNode::propose`] for each command.
//! 2. While [`RawNode::has_ready`], take [`RawNode::ready`] and
//!    - send [`Ready::messages`], at once;
//!    - write [`Ready::persist`] in the order of the marks, each one all or nothing. When a write is durable, send
//!      [`Persist::messages`] and call [`RawNode::on_persisted`]. Further writes may be handed over meanwhile;
//!    - put [`Ready::snapshot`] in place of the state machine's state, apply [`Ready::committed`] to it, in order, and then
//!      answer [`Ready::reads`] from it.
//! 3. From time to time, hand the state machine's image to [`RawNode::compact`], so that the log doesn't grow for ever.
//! 4. After a crash, start a new [`RawNode`] with what is durable ([`Restored`]) and an empty state machine.
//!    Completions of writes from before the crash are not for the new one.
//!
//! Messages may be lost, repeated, delayed and reordered at will. The disk may lose what wasn't acknowledged; it may not lose
//! anything else.
//!
//! Some mistakes of a driver are caught: a message for another replica or from a stranger is refused ([`StepError`]), a mark that
//! was never handed out, or belongs to a finished write, is ignored. Two things can't be noticed from inside: a write that is reported before it is
//! durable, and a [`Persist::messages`] that is sent before its write.
//!
//! # Messages
//!
//! | message | from | answered with | leaves |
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
//! The header's term is always the sender's own term, durable before the message leaves. A higher term is adopted from every
//! message except a pre-vote, and except a vote that is refused because of leader stickiness.
//!
//! # Elections and leader stickiness
//!
//! A replica whose timer fires asks first ([`Rule::PreVote`]), without raising its term. A replica
//! that heard from a leader less than `election_ticks` ago refuses both kinds of votes, in whatever term they are asked,
//! unless it is that leader who asks (then it has stepped down: [`Rule::LeaderStickiness`]); and a leader that has heard no quorum for
//! `election_ticks` steps down and falls silent ([`Rule::CheckQuorum`]). Leader stickiness is what makes [`Status::quorum_contact`] a lease, so it must survive
//! a restart: a replica that has ever seen a term refuses votes during its first `election_ticks`, since it forgets whom it heard.
//! The only voter of a group asks nobody, so it never waits for this.
//!
//! # Snapshots
//!
//! Each replica shortens its own log. Its disk then holds the snapshot and what is left of the log, written in one piece:
//! a [`Persist`] with a snapshot replaces both. A follower that lacks what the leader's log has forgotten is sent the leader's
//! snapshot; until it accepts, it gets heartbeats only, and after `election_ticks` it is asked where it stands.
//!
//! # Members
//!
//! [`RawNode::change_members`] changes the group by an entry of the log, which counts as soon as it is *in* a log, committed or not.
//! When voters change, a joint configuration comes first: elections, commits and leases then need a majority of the old
//! voters and one of the new. Learners get the log but don't count. Messages of strangers are heard, because a replica may learn last
//! who is in the group; whose word counts is decided by the configuration of the one who counts.
//! To add a replica, start it with no [`Config::voters`], make it a learner, and a voter once it has caught up. To remove one,
//! let it run until the change is committed.

mod config;
mod deprecated;
mod entries;
mod error;
mod message;
mod raw_node;
mod ready;
mod status;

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

mod history;
mod inflight;
mod log;
mod membership;
mod progress;
mod quorum;
mod unstable;

pub use config::{Config, ConfigError};
pub use deprecated::*;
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
