//! The adapter of the conformance test in Rust. It is no Raft: it answers each event as transcript.txt shows.

use std::sync::atomic::{AtomicU32, Ordering::Relaxed};

use whitewater::features::*;
use whitewater::{About, Entry, Host, Library, Members, MessageType, Node, Role, Settings, Start, Status};

whitewater::export!(Library {
    name: "conformance",
    start,
    features: READS
        | LEASES
        | CAMPAIGN
        | TRANSFER
        | SNAPSHOTS
        | LATE_CALLBACKS
        | MEMBERSHIP
        | JOINT_CHANGES
        | RESUMED_LEADERS,
    no_ticks: false,
    pre_vote: Some(true),
    check_quorum: Some(false),
    shortest_election_timeout_us: 5_000_000_000,
    leader_within_timeouts: 3,
});

struct Scripted {
    host: Host,
    id: u64,
    status: Status,
}

static STOPPED: AtomicU32 = AtomicU32::new(0);

fn start(host: Host, s: Start) -> Box<dyn Node> {
    let Settings { tick_us, election_ticks, heartbeat_ticks, pre_vote, check_quorum, lease_reads, .. } = s.settings;
    host.note(&format!("id {}, leads {}", s.id, s.leads));
    host.note(&format!(
        "settings {tick_us} {election_ticks} {heartbeat_ticks} {pre_vote} {check_quorum} {lease_reads} {} {}",
        s.settings.max_in_flight, s.settings.max_batch_bytes
    ));
    host.note(&format!("random {} {}", host.random_below(1024), host.random_below(1024)));
    if STOPPED.load(Relaxed) > 0 {
        host.note(&format!("stopped {}", STOPPED.load(Relaxed)));
    }
    host.use_members(0, &s.members);
    write_back(&host, &s);
    let status = Status { term: s.term, vote: s.vote, role: Role::Follower, leader: None, commit: s.commit };
    Box::new(Scripted { host, id: s.id, status })
}

fn write_back(host: &Host, s: &Start) {
    host.put_state(s.term, s.vote, s.commit);
    if let Some(snapshot) = &s.snapshot {
        host.put_snapshot(snapshot.index, snapshot.term, &snapshot.data);
    }
    for entry in &s.entries {
        let put = if entry.is_own { Host::put_own_entry } else { Host::put_entry };
        put(host, entry.index, entry.term, &entry.data);
    }
    s.values.iter().for_each(|(key, value)| host.put_value(key, value));
    host.write(0);
}

impl Drop for Scripted {
    fn drop(&mut self) {
        STOPPED.fetch_add(1, Relaxed);
    }
}

impl Node for Scripted {
    fn status(&self) -> Status {
        self.status
    }

    fn tick(&mut self) {
        self.status.role = Role::PreCandidate;
        self.host.wake_at((self.host.now() / 1000 + 1) * 1000);
    }

    fn wake(&mut self) {
        self.host.note("awake");
    }

    fn receive(&mut self, from: u64, body: &[u8]) {
        self.host.send(from, About::new(MessageType::Other, self.status.term), body);
    }

    fn propose(&mut self, data: &[u8]) -> bool {
        match data {
            b"fail" => panic!("on request"),
            b"refuse" => return false,
            _ => {}
        }
        self.status = Status { role: Role::Leader, leader: Some(self.id), ..self.status };
        self.host.put_state(self.status.term, Some(self.id), self.status.commit);
        self.host.put_entry(self.status.commit + 1, self.status.term, data);
        self.host.write(77);
        true
    }

    fn stored(&mut self, write: u32) {
        self.host.note(&format!("stored {write}"));
        self.host.apply(self.status.commit + 1, b"put");
        self.host.apply(self.status.commit + 2, b"");
        self.status.commit += 2;
    }

    fn read(&mut self, id: u32) {
        self.host.confirm_read(id, self.status.commit);
    }

    fn campaign(&mut self) {
        let term = self.status.term + 1;
        self.status = Status { term, vote: Some(self.id), role: Role::Candidate, leader: None, ..self.status };
        for about in [
            About { entry_count: 2, last_entry_term: 3, ..About::new(MessageType::AppendEntries, 1) },
            About { granted: true, ..About::new(MessageType::RequestVoteReply, 4) },
            About { match_index: Some(6), ..About::new(MessageType::AppendEntriesReply, 5) },
            About { snapshot: Some((8, 9)), ..About::new(MessageType::InstallSnapshot, 7) },
        ] {
            self.host.send(1, about, b"");
        }
        self.host.put_state(term, Some(self.id), self.status.commit);
        self.host.write_and_wait();
    }

    fn transfer(&mut self, to: u64) {
        self.status = Status { role: Role::Follower, leader: Some(to), ..self.status };
        self.host.put_truncate(self.status.commit + 1);
        self.host.write(0);
    }

    fn compact(&mut self, snapshot: Entry) {
        self.host.put_snapshot(snapshot.index, snapshot.term, &snapshot.data);
        self.host.write(0);
    }

    fn change_members(&mut self, members: Members) -> bool {
        if members.voters.is_empty() {
            return false;
        }
        self.host.use_members(self.status.commit, &members);
        true
    }
}
