//! Changes of the members of the cluster. The library uses a change when it is applied.
use protobuf::Message as _;
use whitewater::Members;

use crate::raft::eraftpb::{ConfChangeSingle, ConfChangeType, ConfChangeV2, ConfState, Entry, EntryType};
use crate::raft::StateRole;
use crate::RaftNode;

impl RaftNode {
    /// Proposes the difference between these members and the current ones. The library uses joint consensus if several
    /// members change, and ends it by itself.
    pub fn propose_change(&mut self, members: Members) -> bool {
        let current = members_of(self.raft.mut_store().members());
        let mut changes = Vec::new();
        let mut change = |kind, nodes: &[u64], known: &[&[u64]]| {
            for node in nodes.iter().filter(|node| !known.iter().any(|known| known.contains(node))) {
                let mut single = ConfChangeSingle::default();
                single.set_change_type(kind);
                single.node_id = *node;
                changes.push(single);
            }
        };
        change(ConfChangeType::AddNode, &members.voters, &[&current.voters]);
        change(ConfChangeType::AddLearnerNode, &members.learners, &[&current.learners]);
        for known in [&current.voters, &current.learners] {
            change(ConfChangeType::RemoveNode, known, &[&members.voters, &members.learners]);
        }
        let mut proposal = ConfChangeV2::default();
        proposal.set_changes(changes.into());
        self.raft.propose_conf_change(vec![], proposal).is_ok()
    }

    pub fn apply_change(&mut self, entry: &Entry) {
        let change = ConfChangeV2::parse_from_bytes(&entry.data).unwrap();
        let state = self.raft.apply_conf_change(&change).unwrap();
        let members = members_of(&state);
        self.host.use_members(entry.index, &members);
        self.raft.mut_store().use_members(state);
        // The library relies on its user to shut down a leader that was removed.
        let raft = &mut self.raft.raft;
        if raft.state == StateRole::Leader
            && !members.voters.contains(&raft.id)
            && !members.old_voters.contains(&raft.id)
        {
            raft.become_follower(raft.term, 0);
        }
    }
}

pub fn is_change(entry: &Entry) -> bool {
    entry.get_entry_type() != EntryType::EntryNormal
}

pub fn state_of(members: Members) -> ConfState {
    let mut state = ConfState::default();
    state.auto_leave = !members.old_voters.is_empty();
    (state.voters, state.voters_outgoing, state.learners) = (members.voters, members.old_voters, members.learners);
    state
}

fn members_of(state: &ConfState) -> Members {
    let sorted = |nodes: &[u64]| {
        let mut nodes = nodes.to_vec();
        nodes.sort_unstable();
        nodes
    };
    Members {
        voters: sorted(&state.voters),
        old_voters: sorted(&state.voters_outgoing),
        learners: sorted(&state.learners),
    }
}
