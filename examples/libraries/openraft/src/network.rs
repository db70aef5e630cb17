//! Openraft's remote procedure calls as messages. Each call has a number, which its reply repeats. Openraft itself
//! gives up calls that take too long.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::future::Future;
use std::rc::Rc;

use openraft::error::{Fatal, NetworkError, RPCError, RaftError, ReplicationClosed, StreamingError};
use openraft::network::{RPCOption, RaftNetwork, RaftNetworkFactory};
use openraft::raft::{AppendEntriesRequest, AppendEntriesResponse, SnapshotResponse, VoteRequest, VoteResponse};
use openraft::{AnyError, AsyncRuntime, OptionalSend, SnapshotMeta};
use serde::{Deserialize, Serialize};
use tokio::sync::oneshot;
use whitewater::{About, Host, MessageType};

use crate::runtime::Runtime;
use crate::{Raft, Snapshot, Types, Vote};

type Called<T> = Result<T, RPCError<u64, (), RaftError<u64>>>;

#[derive(Serialize, Deserialize)]
pub enum Message {
    AppendEntries(AppendEntriesRequest<Types>),
    AppendEntriesReply(AppendEntriesResponse<u64>),
    RequestVote(VoteRequest<u64>),
    RequestVoteReply(VoteResponse<u64>),
    InstallSnapshot(Vote, SnapshotMeta<u64, ()>, Vec<u8>),
    InstallSnapshotReply(SnapshotResponse<u64>),
    /// Not part of openraft: a node asks the leader up to where it must apply the log before it answers a read.
    ReadIndex,
    ReadIndexReply(u64),
}

#[derive(Clone)]
pub struct Network(Rc<Calls>);

struct Calls {
    host: Host,
    /// The calls without a reply.
    open: RefCell<BTreeMap<u64, oneshot::Sender<Message>>>,
    last: Cell<u64>,
}

impl Network {
    pub fn new(host: Host) -> Self {
        // A reply to a call from before a crash must not match a later call. A node makes fewer than a million calls in
        // a microsecond, so the time of its start leads to numbers that it has never used.
        let last = Cell::new(host.now() << 20);
        Network(Rc::new(Calls { host, open: RefCell::default(), last }))
    }

    fn send(&self, to: u64, about: About, call: u64, message: Message) {
        let body = postcard::to_stdvec(&(call, message)).expect("all messages can be serialized");
        self.0.host.send(to, about, &body);
    }

    pub async fn call(&self, to: u64, about: About, message: Message) -> Called<Message> {
        let (call, reply) = self.open();
        self.send(to, about, call, message);
        reply.await.map_err(|error| RPCError::Network(NetworkError::new(&error)))
    }

    fn open(&self) -> (u64, oneshot::Receiver<Message>) {
        let (sender, receiver) = oneshot::channel();
        let call = self.0.last.get() + 1;
        self.0.last.set(call);
        let mut open = self.0.open.borrow_mut();
        // Openraft has given up the others.
        open.retain(|_, sender| !sender.is_closed());
        open.insert(call, sender);
        (call, receiver)
    }

    /// Answers a call of another node, or ends one of this node.
    pub async fn receive(self, raft: Raft, from: u64, body: Vec<u8>) {
        let (call, message): (u64, Message) =
            postcard::from_bytes(&body).expect("it comes from a node of this version");
        match message {
            Message::RequestVote(request) => {
                let VoteRequest { vote, last_log_id } = request;
                let reply = raft.vote(request).await.expect("openraft has stopped");
                let mut about = About::new(MessageType::RequestVoteReply, reply.vote.leader_id.term);
                // A node also repeats a vote that it has only heard of, while it refuses its own because of its longer
                // log.
                about.granted = reply.vote == vote && reply.last_log_id <= last_log_id;
                self.send(from, about, call, Message::RequestVoteReply(reply));
            }
            Message::AppendEntries(request) => {
                let mut about = About::new(MessageType::AppendEntriesReply, request.vote.leader_id.term);
                let last = request.entries.last().map(|entry| entry.log_id).or(request.prev_log_id);
                let reply = raft.append_entries(request).await.expect("openraft has stopped");
                match reply {
                    AppendEntriesResponse::Success => about.match_index = Some(last.map_or(0, |last| last.index)),
                    AppendEntriesResponse::PartialSuccess(last) => about.match_index = last.map(|last| last.index),
                    AppendEntriesResponse::Conflict => {}
                    AppendEntriesResponse::HigherVote(vote) => about.term = vote.leader_id.term,
                }
                self.send(from, about, call, Message::AppendEntriesReply(reply));
            }
            Message::InstallSnapshot(vote, meta, data) => {
                let last = meta.last_log_id;
                let snapshot = Snapshot { meta, snapshot: Box::new(data) };
                let reply = raft.install_full_snapshot(vote, snapshot).await.expect("openraft has stopped");
                let mut about = About::new(MessageType::InstallSnapshotReply, reply.vote.leader_id.term);
                about.match_index = last.filter(|_| reply.vote == vote).map(|last| last.index);
                self.send(from, about, call, Message::InstallSnapshotReply(reply));
            }
            Message::ReadIndex => {
                // Otherwise it does not lead, or can't reach a majority.
                if let Ok((Some(last), _)) = raft.get_read_log_id().await {
                    let about = About::new(MessageType::ReadIndexReply, last.leader_id.term);
                    self.send(from, about, call, Message::ReadIndexReply(last.index));
                }
            }
            reply => {
                if let Some(sender) = self.0.open.borrow_mut().remove(&call) {
                    // Openraft may have given up the call.
                    let _ = sender.send(reply);
                }
            }
        }
    }
}

/// The calls of openraft itself to one node.
pub struct Connection {
    network: Network,
    to: u64,
}

impl RaftNetworkFactory<Types> for Network {
    type Network = Connection;
    async fn new_client(&mut self, to: u64, _: &()) -> Connection {
        Connection { network: self.clone(), to }
    }
}

impl RaftNetwork<Types> for Connection {
    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<Types>,
        _: RPCOption,
    ) -> Called<AppendEntriesResponse<u64>> {
        let mut about = About::new(MessageType::AppendEntries, request.vote.leader_id.term);
        about.entry_count = request.entries.len();
        about.last_entry_term = request.entries.last().map_or(0, |entry| entry.log_id.leader_id.term);
        match self.network.call(self.to, about, Message::AppendEntries(request)).await? {
            Message::AppendEntriesReply(reply) => Ok(reply),
            _ => unreachable!("replies are of the type of their call"),
        }
    }

    async fn vote(&mut self, request: VoteRequest<u64>, _: RPCOption) -> Called<VoteResponse<u64>> {
        let about = About::new(MessageType::RequestVote, request.vote.leader_id.term);
        match self.network.call(self.to, about, Message::RequestVote(request)).await? {
            Message::RequestVoteReply(reply) => Ok(reply),
            _ => unreachable!("replies are of the type of their call"),
        }
    }

    /// Openraft leaves it to this method to give up after a while.
    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: Snapshot,
        _cancel: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        option: RPCOption,
    ) -> Result<SnapshotResponse<u64>, StreamingError<Types, Fatal<u64>>> {
        let mut about = About::new(MessageType::InstallSnapshot, vote.leader_id.term);
        about.snapshot = snapshot.meta.last_log_id.map(|last| (last.index, last.leader_id.term));
        let message = Message::InstallSnapshot(vote, snapshot.meta, *snapshot.snapshot);
        match Runtime::timeout(option.hard_ttl(), self.network.call(self.to, about, message)).await {
            Ok(Ok(Message::InstallSnapshotReply(reply))) => Ok(reply),
            _ => Err(StreamingError::Network(NetworkError::new(&AnyError::error("no reply")))),
        }
    }
}
