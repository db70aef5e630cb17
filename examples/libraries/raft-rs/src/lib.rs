//! raft-rs, which TiKV uses. The adapter follows the library's documentation for asynchronous writes: the library hands
//! out messages that may leave only when a write is durable, and learns then that it is.
use std::collections::{BTreeMap, VecDeque};

use protobuf::Message as _;
#[cfg(feature = "release-0-5")]
extern crate raft_0_5 as raft;
#[cfg(feature = "release-0-6")]
extern crate raft_0_6 as raft;
#[cfg(feature = "release-0-7")]
extern crate raft_0_7 as raft;
use raft::eraftpb::{Entry, HardState, Message, MessageType, Snapshot};
use raft::{Config, RawNode, ReadOnlyOption, ReadState, SnapshotStatus, StateRole};
use whitewater::{features, Host, Library, Members, Node, Role, Start, Status};

#[cfg(not(feature = "release-0-5"))]
mod logger;
#[cfg_attr(feature = "release-0-5", path = "members_0_5.rs")]
mod members;
mod messages;
#[cfg_attr(feature = "release-0-5", path = "ready_0_5.rs")]
mod ready;
mod storage;
#[cfg(feature = "release-0-5")]
use ready::Renamed;
use storage::Disk;

whitewater::export!(Library {
    name: "raft-rs",
    start: |host, start| Box::new(RaftNode::start(host, start)),
    features: features::READS
        | features::LEASES
        | features::CAMPAIGN
        | features::TRANSFER
        | features::SNAPSHOTS
        | MEMBERSHIP,
    ..Library::default()
});

#[cfg(not(feature = "release-0-5"))]
const MEMBERSHIP: u32 = features::MEMBERSHIP | features::JOINT_CHANGES;
#[cfg(feature = "release-0-5")]
const MEMBERSHIP: u32 = 0;

struct RaftNode {
    host: Host,
    raft: RawNode<Disk>,
    election_ticks: usize,
    /// Counts the requests for reads if each one has a new context.
    attempts: Option<u32>,
    /// The numbers of the writes that are not durable yet, and the messages that wait for them.
    #[cfg_attr(feature = "release-0-5", allow(unused))]
    unwritten: VecDeque<(u64, Vec<Message>)>,
    /// For how many ticks a snapshot has been on its way to each node.
    snapshots: BTreeMap<u64, usize>,
}

impl RaftNode {
    fn start(host: Host, start: Start) -> Self {
        let settings = &start.settings;
        let config = Config {
            id: start.id,
            election_tick: settings.election_ticks,
            heartbeat_tick: settings.heartbeat_ticks,
            max_election_tick: usize::MAX, // See `draw_timeout`.
            applied: start.snapshot.as_ref().map_or(0, |snapshot| snapshot.index),
            max_size_per_msg: settings.max_batch_bytes,
            max_inflight_msgs: settings.max_in_flight,
            pre_vote: settings.pre_vote,
            check_quorum: settings.check_quorum,
            read_only_option: if settings.lease_reads { ReadOnlyOption::LeaseBased } else { ReadOnlyOption::Safe },
            ..Config::default()
        };
        let election_ticks = settings.election_ticks;
        let raft = ready::create(&config, Disk::recover(start), &host);
        let attempts = std::env::var_os("NEW_CONTEXTS").map(|_| 0);
        let mut node =
            RaftNode { host, raft, election_ticks, attempts, unwritten: VecDeque::new(), snapshots: BTreeMap::new() };
        node.proceed();
        node
    }

    /// Everything that the library wants to have on disk must reach its storage at once, but can be durable later.
    fn put(&mut self, snapshot: &Snapshot, entries: &[Entry], state: Option<&HardState>) {
        let disk = self.raft.mut_store();
        let metadata = snapshot.get_metadata();
        if metadata.index > 0 {
            self.host.put_snapshot(metadata.index, metadata.term, &snapshot.data);
            disk.install(snapshot.clone());
        }
        for entry in entries {
            if members::is_change(entry) {
                self.host.put_own_entry(entry.index, entry.term, &entry.data);
            } else {
                self.host.put_entry(entry.index, entry.term, &entry.data);
            }
        }
        disk.append(entries);
        if let Some(state) = state {
            self.host.put_state(state.term, some(state.vote), state.commit);
        }
    }

    fn confirm(&self, reads: &[ReadState]) {
        for ReadState { index, request_ctx } in reads {
            self.host.confirm_read(read_of(request_ctx), *index);
        }
    }

    fn apply(&mut self, entries: &[Entry]) {
        for entry in entries {
            if members::is_change(entry) {
                self.apply_change(entry);
            }
            self.host.apply(entry.index, &entry.data);
        }
    }

    /// The library draws election timeouts from a random number generator of its own. They must come from the host
    /// instead. The range for the library is so large that its own numbers can be told from those of the host.
    fn draw_timeout(&mut self) {
        let raft = &mut self.raft.raft;
        if raft.randomized_election_timeout() >= 2 * self.election_ticks {
            let more = self.host.random_below(self.election_ticks as u64) as usize;
            raft.set_randomized_election_timeout(self.election_ticks + more);
        }
    }

    /// The library waits for a report on each snapshot that it has sent. The adapter can't know whether one has
    /// arrived, so it reports a failure after an election timeout.
    fn give_up_snapshots(&mut self) {
        let (raft, limit) = (&mut self.raft, self.election_ticks);
        self.snapshots.retain(|to, ticks| {
            *ticks += 1;
            if *ticks > limit {
                raft.report_snapshot(*to, SnapshotStatus::Failure);
            }
            *ticks <= limit
        });
    }

    /// The library tells reads apart by a context, which must be unique in the cluster. When the host asks again for a
    /// read, the context is the same as before, unless the environment variable `NEW_CONTEXTS` is set.
    fn context_of(&mut self, read: u32) -> Vec<u8> {
        if let Some(attempts) = &mut self.attempts {
            *attempts += 1;
        }
        let parts = [read, self.raft.raft.id as u32, self.attempts.unwrap_or(0)];
        parts.iter().flat_map(|part| part.to_le_bytes()).collect()
    }

    fn send(&mut self, message: Message) {
        if message.get_msg_type() == MessageType::MsgSnapshot {
            self.snapshots.insert(message.to, 0);
        }
        self.host.send(message.to, messages::about(&message), &message.write_to_bytes().unwrap());
    }
}

impl Node for RaftNode {
    fn status(&self) -> Status {
        let raft = &self.raft.raft;
        let role = match raft.state {
            StateRole::Follower => Role::Follower,
            StateRole::PreCandidate => Role::PreCandidate,
            StateRole::Candidate => Role::Candidate,
            StateRole::Leader => Role::Leader,
        };
        Status {
            term: raft.term,
            vote: some(raft.vote),
            role,
            leader: some(raft.leader_id),
            commit: raft.raft_log.committed,
        }
    }

    fn tick(&mut self) {
        self.raft.tick();
        self.give_up_snapshots();
        self.proceed();
    }

    fn receive(&mut self, _from: u64, body: &[u8]) {
        let message = Message::parse_from_bytes(body).unwrap();
        // An error says that the library has ignored the message.
        let _ = self.raft.step(message);
        self.proceed();
    }

    fn propose(&mut self, data: &[u8]) -> bool {
        let accepted = self.raft.propose(vec![], data.to_vec()).is_ok();
        self.proceed();
        accepted
    }

    fn stored(&mut self, write: u32) {
        self.persisted(u64::from(write));
        self.proceed();
    }

    fn read(&mut self, id: u32) {
        let context = self.context_of(id);
        self.raft.read_index(context);
        self.proceed();
    }

    fn campaign(&mut self) {
        let _ = self.raft.campaign();
        self.proceed();
    }

    fn transfer(&mut self, to: u64) {
        self.raft.transfer_leader(to);
        self.proceed();
    }

    fn change_members(&mut self, members: Members) -> bool {
        let accepted = self.propose_change(members);
        self.proceed();
        accepted
    }

    fn compact(&mut self, snapshot: whitewater::Entry) {
        let disk = self.raft.mut_store();
        if snapshot.index <= disk.compacted() {
            return; // The library has installed a later one.
        }
        self.host.put_snapshot(snapshot.index, snapshot.term, &snapshot.data);
        self.host.write(0);
        disk.compact(snapshot);
    }
}

fn read_of(context: &[u8]) -> u32 {
    u32::from_le_bytes(context[..4].try_into().unwrap())
}

/// The library writes 0 for no node.
fn some(node: u64) -> Option<u64> {
    (node > 0).then_some(node)
}
