//! openraft, on which Databend is built. Its tasks run on a runtime of our own, because a node may only act when the
//! simulator calls it.

mod network;
mod runtime;
mod state_machine;
mod storage;

use std::cell::OnceCell;
use std::future::Future;
use std::rc::Rc;
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use openraft::{AsyncRuntime, Config, SnapshotPolicy};
use whitewater::{features, About, Host, Library, MessageType, Node, Role, Settings, Start, Status};

use network::{Message, Network};
use runtime::{Executor, Runtime};
use state_machine::StateMachine;
use storage::Storage;

openraft::declare_raft_types!(
    pub Types: D = Vec<u8>, R = (), NodeId = u64, Node = (), SnapshotData = Vec<u8>, AsyncRuntime = Runtime
);
type Entry = openraft::Entry<Types>;
type LogId = openraft::LogId<u64>;
type Raft = openraft::Raft<Types>;
type Snapshot = openraft::Snapshot<Types>;
type Vote = openraft::Vote<u64>;

whitewater::export!(Library {
    name: "openraft",
    start,
    features: features::READS | features::CAMPAIGN | features::SNAPSHOTS | features::RESUMED_LEADERS,
    no_ticks: true,
    pre_vote: Some(false),
    check_quorum: Some(false),
    ..Library::default()
});

struct OpenraftNode {
    id: u64,
    host: Host,
    executor: Executor,
    storage: Storage,
    network: Network,
    /// Empty while the node starts.
    raft: Rc<OnceCell<Raft>>,
}

fn start(host: Host, start: Start) -> Box<dyn Node> {
    let (id, config) = (start.id, config(&start.settings));
    let (storage, network) = (Storage::new(host.clone(), &start), Network::new(host.clone()));
    let raft = Rc::new(OnceCell::new());
    let mut node = OpenraftNode {
        id,
        executor: Executor::new(host.clone()),
        storage: storage.clone(),
        network: network.clone(),
        raft: raft.clone(),
        host: host.clone(),
    };
    // Openraft looks at its clock at regular intervals. If all nodes started at the same time, they would always do it
    // at the same time, and start their elections together.
    let delay = Duration::from_micros(host.random_below(config.heartbeat_interval * 1500));
    node.executor.spawn(async move {
        Runtime::sleep(delay).await;
        let machine = StateMachine::new(host, storage.clone());
        let started = Raft::new(id, config, network, storage, machine).await.expect("it can read its storage");
        let _ = raft.set(started);
    });
    node.executor.run();
    Box::new(node)
}

/// A follower starts an election when it has heard nothing for the longest timeout, and then for a random one. Both
/// together are one to two of the simulator's election timeouts.
fn config(settings: &Settings) -> Arc<Config> {
    /// To create the default configuration, openraft parses an empty command line each time.
    static DEFAULTS: LazyLock<Config> = LazyLock::new(Config::default);
    let milliseconds = |ticks: usize| settings.tick_us * ticks as u64 / 1000;
    let config = Config {
        election_timeout_min: milliseconds(settings.election_ticks / 2) + 1,
        election_timeout_max: milliseconds(settings.election_ticks),
        heartbeat_interval: milliseconds(settings.heartbeat_ticks),
        snapshot_policy: SnapshotPolicy::Never,
        max_in_snapshot_log_to_keep: 0,
        install_snapshot_timeout: milliseconds(settings.election_ticks),
        // A call must end within a heartbeat interval, so messages must be short.
        max_payload_entries: (settings.max_batch_bytes / 50).clamp(1, 64),
        ..DEFAULTS.clone()
    };
    Arc::new(config.validate().expect("the simulator draws possible settings"))
}

impl OpenraftNode {
    /// Starts a task that uses openraft. While the node starts, it can't do anything.
    fn act<T: Future<Output = ()> + 'static>(&mut self, task: impl FnOnce(Raft) -> T) {
        if let Some(raft) = self.raft.get() {
            self.executor.spawn(task(raft.clone()));
            self.executor.run();
        }
    }
}

impl Node for OpenraftNode {
    fn status(&self) -> Status {
        self.storage.status()
    }

    fn wake(&mut self) {
        self.executor.woken();
        self.executor.run();
    }

    fn stored(&mut self, _: u32) {
        self.storage.written();
        self.executor.run();
    }

    fn receive(&mut self, from: u64, body: &[u8]) {
        let (network, body) = (self.network.clone(), body.to_vec());
        self.act(|raft| network.receive(raft, from, body));
    }

    fn propose(&mut self, data: &[u8]) -> bool {
        let data = data.to_vec();
        self.act(|raft| async move {
            // The simulator looks for the entry in the log, so it needs no result.
            let _ = raft.client_write_ff(data).await;
        });
        true
    }

    fn campaign(&mut self) {
        if self.status().role != Role::Leader {
            self.act(|raft| async move { raft.trigger().elect().await.expect("openraft has stopped") });
        }
    }

    fn compact(&mut self, snapshot: whitewater::Entry) {
        let storage = self.storage.clone();
        self.act(|raft| async move {
            storage.save_snapshot(storage.snapshot_of(&snapshot)).await;
            raft.trigger().snapshot().await.expect("openraft has stopped");
        });
    }

    fn read(&mut self, id: u32) {
        let Status { term, leader, .. } = self.status();
        // Without a leader or an answer, the simulator asks again.
        let Some(leader) = leader else { return };
        let (host, network, is_leader) = (self.host.clone(), self.network.clone(), leader == self.id);
        self.act(|raft| async move {
            if is_leader {
                if let Ok((Some(last), _)) = raft.get_read_log_id().await {
                    host.confirm_read(id, last.index);
                }
            } else {
                let about = About::new(MessageType::ReadIndex, term);
                if let Ok(Message::ReadIndexReply(index)) = network.call(leader, about, Message::ReadIndex).await {
                    host.confirm_read(id, index);
                }
            }
        });
    }
}
