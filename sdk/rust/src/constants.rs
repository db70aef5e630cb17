//! `npm run generate` writes this file from the table of the library interface. Do not edit it.

// generated: constants
/// What a library can do beyond elections and replication.
pub mod features {
    /// A node can confirm a read without adding it to the log. Needs [`crate::Node::read`].
    pub const READS: u32 = 1;
    /// A leader may confirm reads by its lease, without asking other nodes. It includes `reads`. Needs
    /// [`crate::Node::read`].
    pub const LEASES: u32 = 2;
    /// A node can start an election on request. Needs [`crate::Node::campaign`].
    pub const CAMPAIGN: u32 = 4;
    /// A leader can hand over its leadership. Needs [`crate::Node::transfer`].
    pub const TRANSFER: u32 = 8;
    /// The library can compact its log. Needs [`crate::Node::compact`].
    pub const SNAPSHOTS: u32 = 16;
    /// The callbacks of writes may come late, and in another order than the writes.
    pub const LATE_CALLBACKS: u32 = 32;
    /// A leader can add or remove one member at a time, also as a learner, which has no vote. Needs
    /// [`crate::Node::change_members`].
    pub const MEMBERSHIP: u32 = 64;
    /// A leader can change several members at once. It includes `membership`. Needs [`crate::Node::change_members`].
    pub const JOINT_CHANGES: u32 = 128;
    /// A leader that restarts continues to lead in its term, without a new election.
    pub const RESUMED_LEADERS: u32 = 256;
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Role {
    /// The node follows a leader, or waits for one.
    Follower = 0,
    /// The node asks for votes.
    Candidate = 1,
    /// The node has won the election of its term.
    Leader = 2,
    /// The node asks for pre-votes, and is still in the term before.
    PreCandidate = 3,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum MessageType {
    /// A leader sends entries, or checks the log of a follower.
    AppendEntries = 0,
    /// A follower accepts or rejects entries.
    AppendEntriesReply = 1,
    /// A message of a leader that has no entries and is not `appendEntries`.
    Heartbeat = 2,
    /// A follower answers a heartbeat.
    HeartbeatReply = 3,
    /// A candidate asks for a vote.
    RequestVote = 4,
    /// A node grants or refuses its vote.
    RequestVoteReply = 5,
    /// A node asks whether it would get a vote in the next term.
    RequestPreVote = 6,
    /// A node grants or refuses a pre-vote.
    RequestPreVoteReply = 7,
    /// A leader sends a snapshot.
    InstallSnapshot = 8,
    /// A follower accepts or rejects a snapshot.
    InstallSnapshotReply = 9,
    /// A leader asks its successor to start an election.
    TimeoutNow = 10,
    /// A follower asks the leader for the index of a read.
    ReadIndex = 11,
    /// A leader sends the index of a read.
    ReadIndexReply = 12,
    /// Any other message.
    Other = 13,
}

pub(crate) const VERSION: u32 = 2;
pub(crate) const STATUS_LENGTH: usize = 25;

pub(crate) mod event {
    pub const DESCRIBE: u8 = 0;
    pub const START: u8 = 1;
    pub const STOP: u8 = 2;
    pub const TICK: u8 = 3;
    pub const WAKE: u8 = 4;
    pub const RECEIVE: u8 = 5;
    pub const PROPOSE: u8 = 6;
    pub const READ: u8 = 7;
    pub const CAMPAIGN: u8 = 8;
    pub const TRANSFER: u8 = 9;
    pub const COMPACT: u8 = 10;
    pub const STORED: u8 = 11;
    pub const CHANGE_MEMBERS: u8 = 12;
}

pub(crate) mod effect {
    pub const SEND: u8 = 1;
    pub const PUT_STATE: u8 = 2;
    pub const PUT_ENTRY: u8 = 3;
    pub const PUT_TRUNCATE: u8 = 4;
    pub const PUT_SNAPSHOT: u8 = 5;
    pub const WRITE: u8 = 6;
    pub const WRITE_AND_WAIT: u8 = 7;
    pub const APPLY: u8 = 8;
    pub const CONFIRM_READ: u8 = 9;
    pub const WAKE_AT: u8 = 10;
    pub const NOTE: u8 = 11;
    pub const REFUSE: u8 = 12;
    pub const FAIL: u8 = 13;
    pub const USE_MEMBERS: u8 = 14;
    pub const PUT_VALUE: u8 = 15;
}

pub(crate) mod flag {
    pub const GRANTED: u8 = 1;
    pub const MATCHES: u8 = 2;
    pub const HAS_SNAPSHOT: u8 = 4;
}
// end of generated
