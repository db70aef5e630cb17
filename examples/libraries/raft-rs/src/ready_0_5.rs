//! The steps for releases before 0.6.0, which have no asynchronous writes. The library says whether a write must be
//! durable before its messages leave.
use whitewater::Host;

use crate::raft::{Config, RawNode};
use crate::{storage::Disk, RaftNode};

pub fn create(config: &Config, disk: Disk, _: &Host) -> RawNode<Disk> {
    let state = disk.state.clone();
    let mut raft = RawNode::new(config, disk, vec![]).expect("the configuration is valid");
    // This release returns to the first term if the log is empty.
    raft.raft.load_state(&state);
    raft
}

impl RaftNode {
    /// Repeats the steps until the library wants nothing more.
    pub fn proceed(&mut self) {
        while self.raft.has_ready() {
            let mut ready = self.raft.ready();
            self.put(ready.snapshot(), ready.entries(), ready.hs());
            if ready.must_sync() {
                self.host.write_and_wait();
            } else {
                self.host.write(0);
            }
            for message in ready.messages.drain(..) {
                self.send(message);
            }
            self.confirm(ready.read_states());
            self.apply(ready.committed_entries.as_deref().unwrap_or_default());
            self.raft.advance(ready);
        }
        self.draw_timeout();
    }

    pub fn persisted(&mut self, _number: u64) {}
}

/// Names that later releases have changed.
pub trait Renamed {
    fn randomized_election_timeout(&self) -> usize;
}

impl Renamed for crate::raft::Raft<Disk> {
    fn randomized_election_timeout(&self) -> usize {
        self.get_randomized_election_timeout()
    }
}
