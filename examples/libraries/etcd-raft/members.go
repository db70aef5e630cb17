package main

import (
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
	"whitewater"
)

// ChangeMembers proposes the difference between these members and the current ones. The library uses joint consensus if
// several members change, and ends it by itself.
func (n *node) ChangeMembers(members whitewater.Members) bool {
	change := &pb.ConfChangeV2{}
	add := func(kind pb.ConfChangeType, nodes []uint32, known []uint64) {
		for _, node := range nodes {
			if id := uint64(node); !slices.Contains(known, id) {
				change.Changes = append(change.Changes, &pb.ConfChangeSingle{Type: kind.Enum(), NodeId: &id})
			}
		}
	}
	add(pb.ConfChangeAddNode, members.Voters, n.members.GetVoters())
	add(pb.ConfChangeAddLearnerNode, members.Learners, n.members.GetLearners())
	staying := append(slices.Clone(members.Voters), members.Learners...)
	for _, id := range slices.Concat(n.members.GetVoters(), n.members.GetLearners()) {
		if !slices.Contains(staying, uint32(id)) {
			removal := &pb.ConfChangeSingle{Type: pb.ConfChangeRemoveNode.Enum(), NodeId: &id}
			change.Changes = append(change.Changes, removal)
		}
	}
	var err error
	n.do(func() { err = n.raft.ProposeConfChange(change) })
	return err == nil
}

// The library uses a change when it is applied.
func (n *node) applyChange(entry *pb.Entry) {
	change := new(pb.ConfChangeV2)
	must(proto.Unmarshal(entry.GetData(), change))
	n.members = n.raft.ApplyConfChange(change)
	n.host.UseMembers(entry.GetIndex(), whitewater.Members{
		Voters: idsOf(n.members.GetVoters()), OldVoters: idsOf(n.members.GetVotersOutgoing()),
		Learners: idsOf(n.members.GetLearners()),
	})
}

func isChange(entry *pb.Entry) bool { return entry.GetType() != pb.EntryNormal }

func stateOf(members whitewater.Members) *pb.ConfState {
	return &pb.ConfState{
		Voters: nodesOf(members.Voters), VotersOutgoing: nodesOf(members.OldVoters),
		Learners:  nodesOf(members.Learners),
		AutoLeave: proto.Bool(len(members.OldVoters) > 0),
	}
}

func nodesOf(ids []uint32) (nodes []uint64) {
	for _, id := range ids {
		nodes = append(nodes, uint64(id))
	}
	return nodes
}

func idsOf(nodes []uint64) (ids []uint32) {
	for _, node := range nodes {
		ids = append(ids, uint32(node))
	}
	return ids
}
