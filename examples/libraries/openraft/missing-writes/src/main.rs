//! Shows that a follower of openraft 0.9 can lose acknowledged writes, with nothing but the library: cargo run
//! --release
//!
//! The nodes 1 and 3 are real. This program answers for node 2. At the end, node 3 has applied the last entry, but not
//! all before it. Then it panics.
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering::SeqCst};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use openraft::error::{InstallSnapshotError, NetworkError, RPCError, RaftError};
use openraft::network::{RPCOption, RaftNetwork, RaftNetworkFactory};
use openraft::raft::*;
use openraft::storage::Adaptor;
use openraft::{AnyError, Config, Raft, Vote};
use openraft_memstore::{ClientRequest, IntoMemClientRequest, MemStore, TypeConfig};
use tokio::time::sleep;

static NODE_3: OnceLock<Raft<TypeConfig>> = OnceLock::new();
/// Whether node 1 reaches the nodes 2 and 3.
static REACHES: [AtomicBool; 2] = [AtomicBool::new(true), AtomicBool::new(true)];
static IS_SLOW: AtomicBool = AtomicBool::new(false);
type Answer<T, E = RaftError<u64>> = Result<T, RPCError<u64, (), E>>;
fn lost<T, E: std::error::Error>() -> Answer<T, E> {
    Err(RPCError::Network(NetworkError::new(&AnyError::error("lost"))))
}

struct Network(u64);
impl RaftNetworkFactory<TypeConfig> for Network {
    type Network = Network;
    async fn new_client(&mut self, to: u64, _: &()) -> Network {
        Network(to)
    }
}
impl RaftNetwork<TypeConfig> for Network {
    async fn vote(&mut self, request: VoteRequest<u64>, _: RPCOption) -> Answer<VoteResponse<u64>> {
        if self.0 == 2 {
            Ok(VoteResponse::new(request.vote, None, true))
        } else {
            lost()
        }
    }
    async fn append_entries(
        &mut self,
        mut request: AppendEntriesRequest<TypeConfig>,
        _: RPCOption,
    ) -> Answer<AppendEntriesResponse<u64>> {
        if !REACHES[self.0 as usize - 2].load(SeqCst) {
            sleep(Duration::from_millis(10)).await;
            return lost();
        }
        if self.0 == 2 {
            return Ok(AppendEntriesResponse::Success);
        }
        let node_3 = NODE_3.get().expect("it runs");
        if request.entries.len() < 2 || !IS_SLOW.load(SeqCst) {
            return Ok(node_3.append_entries(request).await.expect("it runs"));
        }
        // Openraft allows a network to send only the first entries of a long message.
        request.entries.truncate(1);
        let sent = request.entries[0].log_id;
        node_3.append_entries(request).await.expect("it runs");
        sleep(Duration::from_millis(300)).await;
        Ok(AppendEntriesResponse::PartialSuccess(Some(sent)))
    }
    async fn install_snapshot(
        &mut self,
        _: InstallSnapshotRequest<TypeConfig>,
        _: RPCOption,
    ) -> Answer<InstallSnapshotResponse<u64>, RaftError<u64, InstallSnapshotError>> {
        lost()
    }
}

async fn start(id: u64) -> (Raft<TypeConfig>, Arc<MemStore>) {
    let config = Config {
        heartbeat_interval: 500,
        election_timeout_min: 1000,
        election_timeout_max: 2000,
        enable_elect: false,
        ..Default::default()
    };
    let store = MemStore::new_async().await;
    let (log, machine) = Adaptor::new(store.clone());
    (Raft::new(id, Arc::new(config.validate().unwrap()), Network(0), log, machine).await.unwrap(), store)
}

#[tokio::main]
async fn main() {
    let (node_3, store_3) = start(3).await;
    let _ = NODE_3.set(node_3);
    let (node_1, store_1) = start(1).await;
    node_1.initialize(BTreeMap::from([(1, ()), (2, ()), (3, ())])).await.unwrap();
    node_1.wait(None).current_leader(1, "leads").await.unwrap();
    sleep(Duration::from_millis(100)).await;

    // The entries 2 to 9 are written while the others can't be reached. Then node 3 gets the first of them, and node 2
    // all.
    REACHES.iter().for_each(|reaches| reaches.store(false, SeqCst));
    IS_SLOW.store(true, SeqCst);
    let writes: Vec<_> = (2..10)
        .map(|i| {
            let node_1 = node_1.clone();
            tokio::spawn(
                async move { node_1.client_write(ClientRequest::make_request(&format!("write {i}"), 0)).await },
            )
        })
        .collect();
    for reaches in REACHES.iter().rev() {
        sleep(Duration::from_millis(100)).await;
        reaches.store(true, SeqCst);
    }
    for write in writes {
        write.await.unwrap().expect("it is acknowledged");
    }

    // Node 2 becomes leader, and node 1 compacts its log.
    let last = node_1.metrics().borrow().last_applied;
    let heartbeat = AppendEntriesRequest {
        vote: Vote::new_committed(2, 2),
        prev_log_id: last,
        entries: vec![],
        leader_commit: last,
    };
    node_1.append_entries(heartbeat).await.unwrap();
    node_1.trigger().snapshot().await.unwrap();
    node_1.wait(None).metrics(|metrics| metrics.snapshot == last, "has a snapshot").await.unwrap();
    node_1.trigger().purge_log(6).await.unwrap();

    // Although it does not lead, it continues to send entries to node 3.
    IS_SLOW.store(false, SeqCst);
    sleep(Duration::from_secs(1)).await;
    for (id, store) in [(1, store_1), (3, store_3)] {
        let machine = store.get_state_machine().await;
        let mut writes: Vec<_> = machine.client_status.keys().collect();
        writes.sort();
        println!("node {id} has applied entry {}: {writes:?}", machine.last_applied_log.unwrap().index);
    }
}
