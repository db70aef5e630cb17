//! Carries out what the library wants: the same steps as in its documentation of asynchronous writes.
use whitewater::Host;

use crate::raft::{Config, RawNode};
use crate::{logger, storage::Disk, RaftNode};

pub fn create(config: &Config, disk: Disk, host: &Host) -> RawNode<Disk> {
    RawNode::new(config, disk, &logger::new(host.clone())).expect("the configuration is valid")
}

impl RaftNode {
    /// Repeats the steps until the library wants nothing more.
    pub fn proceed(&mut self) {
        while self.raft.has_ready() {
            let mut ready = self.raft.ready();
            let (number, must_sync) = (ready.number(), ready.must_sync());
            let snapshot = ready.snapshot().get_metadata().index;
            self.confirm(ready.read_states());
            for message in ready.take_messages() {
                self.send(message);
            }
            self.put(ready.snapshot(), ready.entries(), ready.hs());
            self.apply(ready.committed_entries());
            let applied = ready.committed_entries().last().map_or(0, |entry| entry.index);
            self.unwritten.push_back((number, ready.take_persisted_messages()));
            self.raft.advance_append_async(ready);
            self.raft.advance_apply_to(applied);

            if !must_sync && self.unwritten.len() == 1 {
                // Nobody waits for a new commit index alone.
                self.host.write(0);
                self.persisted(number);
            } else if snapshot > 0 || self.raft.mut_store().is_single() {
                // Nothing may happen before these writes are durable. The library panics if it starts an election while
                // a snapshot is being written. The only node of a cluster leads as soon as it votes for itself.
                self.host.write_and_wait();
                self.persisted(number);
                self.raft.advance_apply_to(snapshot);
            } else {
                self.host.write(number as u32);
            }
        }
        self.draw_timeout();
    }

    /// Everything up to the write with this number is durable.
    pub fn persisted(&mut self, number: u64) {
        while self.unwritten.front().is_some_and(|(first, _)| *first <= number) {
            let (first, messages) = self.unwritten.pop_front().unwrap();
            for message in messages {
                self.send(message);
            }
            self.raft.on_persist_ready(first);
        }
    }
}
