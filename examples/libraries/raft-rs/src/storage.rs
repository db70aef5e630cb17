//! What the library has written, in memory. It reads its log from here.
use crate::raft::eraftpb::{ConfState, Entry, HardState, Snapshot};
use crate::raft::{util::limit_size, Error, RaftState, Result, Storage, StorageError};
use whitewater::Start;

use crate::members::state_of;

#[derive(Default)]
pub struct Disk {
    /// What the node had written when it started.
    pub state: HardState,
    /// As of the last applied entry.
    members: ConfState,
    /// Its index is 0 if there is none.
    snapshot: Snapshot,
    /// The entries after the snapshot.
    entries: Vec<Entry>,
}

impl Disk {
    pub fn recover(start: Start) -> Self {
        let mut disk = Disk::default();
        (disk.state.term, disk.state.vote, disk.state.commit) = (start.term, start.vote.unwrap_or(0), start.commit);
        disk.members = state_of(start.members);
        if let Some(snapshot) = start.snapshot {
            disk.snapshot = disk.snapshot_of(snapshot);
        }
        disk.entries = start.entries.into_iter().map(entry_of).collect();
        disk
    }

    #[cfg(not(feature = "release-0-5"))]
    pub fn members(&self) -> &ConfState {
        &self.members
    }

    #[cfg(not(feature = "release-0-5"))]
    pub fn use_members(&mut self, members: ConfState) {
        self.members = members;
    }

    /// Whether the cluster has only one voter.
    #[cfg(not(feature = "release-0-5"))]
    pub fn is_single(&self) -> bool {
        self.members.voters.len() == 1
    }

    /// The last index that is part of the snapshot.
    pub fn compacted(&self) -> u64 {
        self.snapshot.get_metadata().index
    }

    /// Replaces the entries from the first one on.
    pub fn append(&mut self, entries: &[Entry]) {
        if let Some(first) = entries.first() {
            self.entries.truncate((first.index - self.compacted() - 1) as usize);
            self.entries.extend_from_slice(entries);
        }
    }

    /// Replaces the whole log by a snapshot of the leader.
    pub fn install(&mut self, snapshot: Snapshot) {
        self.entries.clear();
        self.members = snapshot.get_metadata().get_conf_state().clone();
        self.snapshot = snapshot;
    }

    /// Replaces the log up to a snapshot of this node.
    pub fn compact(&mut self, snapshot: whitewater::Entry) {
        self.entries.drain(..(snapshot.index - self.compacted()) as usize);
        self.snapshot = self.snapshot_of(snapshot);
    }

    fn snapshot_of(&self, snapshot: whitewater::Entry) -> Snapshot {
        let mut message = Snapshot::default();
        message.set_data(snapshot.data.into());
        let metadata = message.mut_metadata();
        (metadata.index, metadata.term) = (snapshot.index, snapshot.term);
        metadata.set_conf_state(self.members.clone());
        message
    }
}

fn entry_of(entry: whitewater::Entry) -> Entry {
    let mut message = Entry::default();
    (message.index, message.term, message.data) = (entry.index, entry.term, entry.data.into());
    #[cfg(not(feature = "release-0-5"))]
    if entry.is_own {
        message.set_entry_type(crate::raft::eraftpb::EntryType::EntryConfChangeV2);
    }
    message
}

impl Storage for Disk {
    fn initial_state(&self) -> Result<RaftState> {
        #[cfg(not(feature = "release-0-5"))]
        let mut state = RaftState::default();
        // This release has no other way to create one.
        #[cfg(feature = "release-0-5")]
        let mut state = crate::raft::storage::MemStorage::new().initial_state()?;
        (state.hard_state, state.conf_state) = (self.state.clone(), self.members.clone());
        Ok(state)
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        #[cfg(feature = "release-0-5")] max_size: u64,
        #[cfg(not(feature = "release-0-5"))] max_size: impl Into<Option<u64>>,
        #[cfg(feature = "release-0-7")] _: crate::raft::GetEntriesContext,
    ) -> Result<Vec<Entry>> {
        let first = self.compacted() + 1;
        if low < first {
            return Err(Error::Store(StorageError::Compacted));
        }
        let mut entries = self.entries[(low - first) as usize..(high - first) as usize].to_vec();
        limit_size(&mut entries, max_size.into());
        Ok(entries)
    }

    fn term(&self, index: u64) -> Result<u64> {
        let compacted = self.compacted();
        if index < compacted {
            return Err(Error::Store(StorageError::Compacted));
        }
        if index == compacted {
            return Ok(self.snapshot.get_metadata().term);
        }
        self.entries
            .get((index - compacted - 1) as usize)
            .map(|entry| entry.term)
            .ok_or(Error::Store(StorageError::Unavailable))
    }

    fn first_index(&self) -> Result<u64> {
        Ok(self.compacted() + 1)
    }

    fn last_index(&self) -> Result<u64> {
        Ok(self.compacted() + self.entries.len() as u64)
    }

    #[cfg(feature = "release-0-5")]
    fn snapshot(&self) -> Result<Snapshot> {
        Ok(self.snapshot.clone())
    }

    #[cfg(not(feature = "release-0-5"))]
    fn snapshot(&self, request_index: u64, #[cfg(feature = "release-0-7")] _to: u64) -> Result<Snapshot> {
        if self.compacted() == 0 || self.compacted() < request_index {
            return Err(Error::Store(StorageError::SnapshotTemporarilyUnavailable));
        }
        Ok(self.snapshot.clone())
    }
}
