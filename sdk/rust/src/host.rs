//! The methods of the host. Those that request something add an effect to the answer.

use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::Arc;

use crate::constants::{effect, flag};
use crate::wire::out;
use crate::{About, Members};

/// What a node can use and request. Clones belong to the same node. It is `Send` and `Sync` because loggers and storage
/// traits often demand that, but there is only one thread.
#[derive(Clone)]
pub struct Host {
    pub(crate) now: Arc<AtomicU64>,
    pub(crate) random: Arc<AtomicU64>,
    pub(crate) is_steady: bool,
}

impl Host {
    /// The node's monotonic clock in microseconds.
    pub fn now(&self) -> u64 {
        self.now.load(Relaxed)
    }

    /// A random number.
    pub fn random(&self) -> u64 {
        if self.is_steady {
            // Each number is the previous one plus the golden ratio, so that no node is always the first to time out.
            let number = self.random.load(Relaxed);
            self.random.store(u64::from((number as u32).wrapping_add(0x9e37_79b9)), Relaxed);
            return number << 32;
        }
        let state = self.random.load(Relaxed).wrapping_add(0x9e37_79b9_7f4a_7c15);
        self.random.store(state, Relaxed);
        let mixed = (state ^ (state >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    /// A random number from 0 up to, but not including, `limit`.
    pub fn random_below(&self, limit: u64) -> u64 {
        ((u128::from(self.random()) * u128::from(limit)) >> 64) as u64
    }

    /// Sends a message to another node.
    pub fn send(&self, to: u64, about: About, body: &[u8]) {
        out(|out| {
            out.u8(effect::SEND);
            out.u32(to as u32);
            out.u8(about.kind as u8);
            out.u64(about.term);
            out.u32(about.entry_count as u32);
            out.u64(about.last_entry_term);
            let flags = (u8::from(about.granted) * flag::GRANTED)
                | (u8::from(about.match_index.is_some()) * flag::MATCHES)
                | (u8::from(about.snapshot.is_some()) * flag::HAS_SNAPSHOT);
            let (index, term) = about.snapshot.unwrap_or_default();
            out.u8(flags);
            out.u64(about.match_index.unwrap_or(index));
            out.u64(term);
            out.data(body);
        });
    }

    /// Replaces the previous state on disk. The records of all `put` methods are written together by the next
    /// [`Host::write`] or [`Host::write_and_wait`], and a crash keeps all of them or none.
    pub fn put_state(&self, term: u64, vote: Option<u64>, commit: u64) {
        out(|out| {
            out.u8(effect::PUT_STATE);
            out.u64(term);
            out.u32(vote.unwrap_or(0) as u32);
            out.u64(commit);
        });
    }

    /// Replaces the entries at `index` and later. `data` is what was given to [`crate::Node::propose`], or empty.
    pub fn put_entry(&self, index: u64, term: u64, data: &[u8]) {
        out(|out| out.entry(effect::PUT_ENTRY, index, term, false, data));
    }

    /// The same for data of the library itself, such as a change of the members. The host only stores it.
    pub fn put_own_entry(&self, index: u64, term: u64, data: &[u8]) {
        out(|out| out.entry(effect::PUT_ENTRY, index, term, true, data));
    }

    /// Removes the entry at `index` and all later ones.
    pub fn put_truncate(&self, index: u64) {
        out(|out| {
            out.u8(effect::PUT_TRUNCATE);
            out.u64(index);
        });
    }

    /// Replaces the log up to `index`.
    pub fn put_snapshot(&self, index: u64, term: u64, data: &[u8]) {
        out(|out| out.entry(effect::PUT_SNAPSHOT, index, term, false, data));
    }

    /// Keeps a text under a key of the library itself, and replaces the previous one. Checkers do not look at values,
    /// so put a state too, together with the last value of a new term or vote.
    pub fn put_value(&self, key: &str, value: &str) {
        out(|out| {
            out.u8(effect::PUT_VALUE);
            out.data(key.as_bytes());
            out.data(value.as_bytes());
        });
    }

    /// Writes the records. [`crate::Node::stored`] is called with this number when they are durable, unless it is 0.
    pub fn write(&self, write: u32) {
        out(|out| {
            out.u8(effect::WRITE);
            out.u32(write);
        });
    }

    /// Writes the records too. Everything that the node requests after it happens only when they are durable.
    pub fn write_and_wait(&self) {
        out(|out| out.u8(effect::WRITE_AND_WAIT));
    }

    /// Applies a committed entry. Entries come in order, and those without data can be left out.
    pub fn apply(&self, index: u64, data: &[u8]) {
        out(|out| {
            out.u8(effect::APPLY);
            out.u64(index);
            out.data(data);
        });
    }

    /// The node uses these members from now on. `index` is that of their entry in the log. Not needed for members from
    /// a snapshot.
    pub fn use_members(&self, index: u64, members: &Members) {
        out(|out| {
            out.u8(effect::USE_MEMBERS);
            out.u64(index);
            for nodes in [&members.voters, &members.old_voters, &members.learners] {
                out.u32(nodes.len() as u32);
                nodes.iter().for_each(|node| out.u32(*node as u32));
            }
        });
    }

    /// The read can be answered when this node has applied `index`.
    pub fn confirm_read(&self, id: u32, index: u64) {
        out(|out| {
            out.u8(effect::CONFIRM_READ);
            out.u32(id);
            out.u64(index);
        });
    }

    /// Calls [`crate::Node::wake`] when [`Host::now`] reaches this time. A later call replaces an earlier one.
    pub fn wake_at(&self, us: u64) {
        out(|out| {
            out.u8(effect::WAKE_AT);
            out.u64(us);
        });
    }

    /// Adds a line of the library's own log, which reports show beside the event.
    pub fn note(&self, line: &str) {
        out(|out| {
            out.u8(effect::NOTE);
            out.data(line.as_bytes());
        });
    }
}
