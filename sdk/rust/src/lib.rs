//! Tests a Raft library written in Rust. An adapter is a package of its own that describes the library:
//!
//! ```ignore
//! whitewater::export!(Library {
//!     name: "my-raft",
//!     start: |host, start| Box::new(MyNode::new(host, start)),
//!     ..Library::default()
//! });
//! ```
//!
//! Its manifest contains:
//!
//! ```toml
//! [lib]
//! crate-type = ["cdylib"]
//!
//! [dependencies]
//! whitewater = { path = "PATH/TO/whitewater/sdk/rust" }
//! ```
//!
//! Build it with `cargo build --release` and run `whitewater campaign --system ./target/release/libmyraft.so`.
//! With `--target wasm32-wasip1`, the result is a WebAssembly module: `--system
//! ./target/wasm32-wasip1/release/myraft.wasm`.
//!
//! The simulator calls the methods of a node one at a time, from one thread. They must not use clocks, random numbers,
//! threads, files or sockets: the methods of [`Host`] replace them. A panic ends the run with a violation that shows
//! its message. The hash maps of the standard library have a random order, so use `BTreeMap` where the order matters.

use std::collections::BTreeMap;

mod constants;
mod export;
mod host;
mod node;
mod wire;

pub use constants::{features, MessageType, Role};
pub use export::call;
pub use host::Host;
pub use node::Node;

/// Describes a Raft library.
pub struct Library {
    /// In kebab-case.
    pub name: &'static str,
    /// Starts a node, for the first time or after a crash.
    pub start: fn(Host, Start) -> Box<dyn Node>,
    /// What the library can do beyond elections and replication: a sum of the constants in [`features`].
    pub features: u32,
    /// Whether nodes use [`Host::wake_at`] and have no ticks.
    pub no_ticks: bool,
    /// Settings that the library can't change. `None`: it can.
    pub pre_vote: Option<bool>,
    pub check_quorum: Option<bool>,
    /// The shortest election timeout that makes sense, for a library that waits for fixed times in some places.
    /// Messages take up to 10 ms, and syncs up to 20 ms.
    pub shortest_election_timeout_us: u64,
    /// How soon a leader returns that lost contact for a short time, as a number of election timeouts. It is checked
    /// with PreVote, and if the election timeout is at least four seconds. 0: after very many.
    pub leader_within_timeouts: u32,
}

impl Default for Library {
    fn default() -> Self {
        Library {
            name: "",
            start: |_, _| panic!("the library has no start"),
            features: 0,
            no_ticks: false,
            pre_vote: None,
            check_quorum: None,
            shortest_election_timeout_us: 0,
            leader_within_timeouts: 0,
        }
    }
}

/// What a node knows when it starts.
#[derive(Clone, Debug)]
pub struct Start {
    pub id: u64,
    /// As of the snapshot. Without one: those that the cluster starts with. The node itself may join later.
    pub members: Members,
    pub settings: Settings,
    /// What the node had written before it crashed.
    pub term: u64,
    pub vote: Option<u64>,
    pub commit: u64,
    pub snapshot: Option<Entry>,
    /// The entries after the snapshot.
    pub entries: Vec<Entry>,
    /// Whether it led `term` when it last wrote its state.
    pub leads: bool,
    /// What was given to [`Host::put_value`].
    pub values: BTreeMap<String, String>,
}

/// Lists are in ascending order.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Members {
    pub voters: Vec<u64>,
    /// During joint consensus, the previous voters, of whom a majority is needed too.
    pub old_voters: Vec<u64>,
    pub learners: Vec<u64>,
}

#[derive(Clone, Debug)]
pub struct Settings {
    pub tick_us: u64,
    /// A follower that hears from no leader for this many ticks, or for up to twice as many, starts an election.
    pub election_ticks: usize,
    pub heartbeat_ticks: usize,
    pub pre_vote: bool,
    pub check_quorum: bool,
    pub lease_reads: bool,
    pub max_in_flight: usize,
    pub max_batch_bytes: u64,
}

/// An entry of the log, or a snapshot that replaces the log up to `index`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Entry {
    pub index: u64,
    pub term: u64,
    /// What was given to [`Node::propose`], or nothing.
    pub data: Vec<u8>,
    /// The data belongs to the library, for example a change of the members. The host only stores it.
    pub is_own: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Status {
    pub term: u64,
    pub vote: Option<u64>,
    pub role: Role,
    pub leader: Option<u64>,
    pub commit: u64,
}

/// What a message means. Checkers compare it with what the node has written.
#[derive(Clone, Copy, Debug)]
pub struct About {
    pub kind: MessageType,
    pub term: u64,
    /// Of `AppendEntries`.
    pub entry_count: usize,
    pub last_entry_term: u64,
    /// Of replies to vote and pre-vote requests.
    pub granted: bool,
    /// Of `AppendEntriesReply` and `InstallSnapshotReply`: the node has the leader's log up to here. `None`: it
    /// rejects.
    pub match_index: Option<u64>,
    /// Of `InstallSnapshot`: its index and term.
    pub snapshot: Option<(u64, u64)>,
}

impl About {
    pub fn new(kind: MessageType, term: u64) -> Self {
        About { kind, term, entry_count: 0, last_entry_term: 0, granted: false, match_index: None, snapshot: None }
    }
}
