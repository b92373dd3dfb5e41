//! The public names that `switchyard-raft` gained between 0.1.0 and 0.2.0.

use switchyard_raft::*;

use switchyard_raft::ProgressState as _;

types! {
    Config: literal(id voters election_ticks heartbeat_ticks max_entries_per_message max_bytes_per_message
        max_inflight max_inflight_bytes keep_entries max_write_ticks max_drift broken);
    Entry: literal(term index payload);
    HardState: literal(term vote commit);
    Membership: literal(voters outgoing learners);
    Message: literal(from to term body);
    PeerStatus: literal(id match_index next_index pace inflight contact);
    Persist: literal(hard_state snapshot entries mark messages);
    Read: literal(context index);
    Ready: literal(messages persist snapshot committed reads);
    Restored: literal(hard_state snapshot entries);
    Snapshot: literal(index term membership data);
    Status: literal(id role term vote leader membership commit applied first_index last_index durable_index
        election_elapsed election_timeout heartbeat_elapsed granted rejected peers quorum_contact);
}
