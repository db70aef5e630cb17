//! What a node stores: its vote, its log and its last snapshot. All of it is in memory, and each change is also written
//! to the simulated disk.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::fmt::Debug;
use std::ops::RangeBounds;
use std::rc::Rc;

use openraft::storage::{LogFlushed, RaftLogStorage};
use openraft::{
    CommittedLeaderId, EntryPayload, LeaderId, LogState, Membership, OptionalSend, RaftLogReader, SnapshotMeta,
    StorageError, StoredMembership,
};
use tokio::sync::{oneshot, watch};
use whitewater::{Host, Role, Start, Status};

use crate::{Entry, LogId, Snapshot, Types, Vote};

pub type Stored<T> = Result<T, StorageError<u64>>;

#[derive(Clone)]
pub struct Storage(Rc<Disk>);

struct Disk {
    host: Host,
    id: u64,
    members: StoredMembership<u64, ()>,
    status: Cell<Status>,
    /// Whether the node led its term when it crashed.
    leads: bool,
    log: RefCell<BTreeMap<u64, Entry>>,
    /// The last entry that openraft has removed because a snapshot contains it.
    purged: Cell<Option<LogId>>,
    snapshot: watch::Sender<Option<Snapshot>>,
    /// The tasks that wait for a write, and since when. Writes become durable in their order.
    waiting: RefCell<VecDeque<oneshot::Sender<()>>>,
}

impl Storage {
    pub fn new(host: Host, start: &Start) -> Self {
        // The simulator counts entries from 1. Entry 0 has the members and is the same on all nodes, so it is never
        // written.
        let members = Membership::from(start.members.voters.iter().map(|&id| (id, ())).collect::<BTreeMap<_, _>>());
        let first = Entry { log_id: LogId::default(), payload: EntryPayload::Membership(members.clone()) };
        let later = start.entries.iter().map(|entry| Entry {
            log_id: log_id(entry),
            payload: if entry.data.is_empty() { EntryPayload::Blank } else { EntryPayload::Normal(entry.data.clone()) },
        });
        let purged = start.snapshot.as_ref().map(log_id);
        let entries = purged.is_none().then_some(first).into_iter().chain(later);
        let status =
            Status { term: start.term, vote: start.vote, role: Role::Follower, leader: None, commit: start.commit };
        let storage = Storage(Rc::new(Disk {
            host,
            id: start.id,
            members: StoredMembership::new(Some(LogId::default()), members),
            status: Cell::new(status),
            leads: start.leads,
            log: RefCell::new(entries.map(|entry| (entry.log_id.index, entry)).collect()),
            purged: Cell::new(purged),
            snapshot: watch::Sender::new(None),
            waiting: RefCell::default(),
        }));
        storage.0.snapshot.send_replace(start.snapshot.as_ref().map(|snapshot| storage.snapshot_of(snapshot)));
        storage
    }

    /// It follows from the stored votes, because openraft's own metrics are out of date while it waits for the disk.
    pub fn status(&self) -> Status {
        self.0.status.get()
    }

    pub fn members(&self) -> StoredMembership<u64, ()> {
        self.0.members.clone()
    }

    pub fn snapshot(&self) -> Option<Snapshot> {
        self.0.snapshot.borrow().clone()
    }

    pub fn snapshot_of(&self, snapshot: &whitewater::Entry) -> Snapshot {
        let meta = SnapshotMeta {
            last_log_id: Some(log_id(snapshot)),
            last_membership: self.members(),
            snapshot_id: snapshot.index.to_string(),
        };
        Snapshot { meta, snapshot: Box::new(snapshot.data.clone()) }
    }

    pub async fn save_snapshot(&self, snapshot: Snapshot) {
        let last = snapshot.meta.last_log_id.expect("a snapshot contains entries");
        self.0.host.put_snapshot(last.index, last.leader_id.term, &snapshot.snapshot);
        self.0.snapshot.send_replace(Some(snapshot));
        self.write().await;
    }

    async fn write_status(&self, status: Status) {
        self.0.status.set(status);
        self.0.host.put_state(status.term, status.vote, status.commit);
        self.write().await;
    }

    /// Writes the records that were put, and waits until they are durable.
    pub async fn write(&self) {
        let (sender, receiver) = oneshot::channel();
        self.0.waiting.borrow_mut().push_back(sender);
        self.0.host.write(1);
        receiver.await.expect("the storage exists as long as openraft");
    }

    /// The oldest write is durable.
    pub fn written(&self) {
        let sender = self.0.waiting.borrow_mut().pop_front().expect("a task waits");
        let _ = sender.send(());
    }
}

fn log_id(entry: &whitewater::Entry) -> LogId {
    LogId::new(CommittedLeaderId::new(entry.term, 0), entry.index)
}

impl RaftLogReader<Types> for Storage {
    async fn try_get_log_entries<R: RangeBounds<u64> + Clone + Debug + OptionalSend>(
        &mut self,
        range: R,
    ) -> Stored<Vec<Entry>> {
        Ok(self.0.log.borrow().range(range).map(|(_, entry)| entry.clone()).collect())
    }
}

impl RaftLogStorage<Types> for Storage {
    type LogReader = Self;

    async fn get_log_reader(&mut self) -> Self {
        self.clone()
    }

    async fn get_log_state(&mut self) -> Stored<LogState<Types>> {
        let last_purged_log_id = self.0.purged.get();
        let last = self.0.log.borrow().values().next_back().map(|entry| entry.log_id);
        Ok(LogState { last_purged_log_id, last_log_id: last.or(last_purged_log_id) })
    }

    async fn save_vote(&mut self, vote: &Vote) -> Stored<()> {
        let LeaderId { term, voted_for } = vote.leader_id;
        let old = self.status();
        let status = Status {
            term,
            // A node that follows a leader stores the leader's vote in place of its own. This is no second vote.
            vote: old.vote.filter(|_| old.term == term).or(voted_for),
            role: match voted_for == Some(self.0.id) {
                true if vote.committed => Role::Leader,
                true => Role::Candidate,
                false => Role::Follower,
            },
            leader: voted_for.filter(|_| vote.committed),
            commit: old.commit,
        };
        self.write_status(status).await;
        Ok(())
    }

    /// If the vote had won, openraft continues to lead as soon as it knows that.
    async fn read_vote(&mut self) -> Stored<Option<Vote>> {
        let status = self.status();
        let Status { term, vote, .. } = status;
        if self.0.leads {
            self.0.status.set(Status { role: Role::Leader, leader: vote, ..status });
        }
        Ok((term > 0).then_some(Vote { leader_id: LeaderId { term, voted_for: vote }, committed: self.0.leads }))
    }

    /// The state machine is not on the disk. Without the commit index, a leader that restarts would answer reads with
    /// old values.
    async fn save_committed(&mut self, committed: Option<LogId>) -> Stored<()> {
        let commit = committed.map_or(0, |last| last.index);
        self.write_status(Status { commit, ..self.status() }).await;
        Ok(())
    }

    async fn read_committed(&mut self) -> Stored<Option<LogId>> {
        let last = self.0.log.borrow().get(&self.status().commit).map(|entry| entry.log_id);
        Ok(last.or(self.0.purged.get()))
    }

    async fn append<I: IntoIterator<Item = Entry> + OptionalSend>(
        &mut self,
        entries: I,
        flushed: LogFlushed<Types>,
    ) -> Stored<()>
    where
        I::IntoIter: OptionalSend,
    {
        for entry in entries {
            // Openraft's own entries have no data.
            let data = if let EntryPayload::Normal(data) = &entry.payload { data.as_slice() } else { &[] };
            self.0.host.put_entry(entry.log_id.index, entry.log_id.leader_id.term, data);
            self.0.log.borrow_mut().insert(entry.log_id.index, entry);
        }
        self.write().await;
        flushed.log_io_completed(Ok(()));
        Ok(())
    }

    async fn truncate(&mut self, first: LogId) -> Stored<()> {
        self.0.log.borrow_mut().split_off(&first.index);
        self.0.host.put_truncate(first.index);
        self.write().await;
        Ok(())
    }

    /// On the disk, the snapshot replaces these entries. Openraft may call this before the state machine has saved it.
    async fn purge(&mut self, last: LogId) -> Stored<()> {
        let mut snapshot = self.0.snapshot.subscribe();
        let is_saved =
            |saved: &Option<Snapshot>| saved.as_ref().is_some_and(|saved| saved.meta.last_log_id >= Some(last));
        snapshot.wait_for(is_saved).await.expect("the storage exists as long as openraft");
        let later = self.0.log.borrow_mut().split_off(&(last.index + 1));
        self.0.log.replace(later);
        self.0.purged.set(Some(last));
        Ok(())
    }
}
