//! Shows that a leader of openraft 0.9 can stop for good, with nothing but the library: cargo run
//!
//! Node 1 is real. This program answers for the nodes 2 and 3.
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering::SeqCst};
use std::sync::Arc;
use std::time::Duration;

use openraft::error::{InstallSnapshotError, NetworkError, RPCError, RaftError};
use openraft::network::{RPCOption, RaftNetwork, RaftNetworkFactory};
use openraft::raft::*;
use openraft::storage::Adaptor;
use openraft::{AnyError, Config, Raft, SnapshotPolicy, Vote};
use openraft_memstore::{BlockOperation, ClientRequest, IntoMemClientRequest, MemStore, TypeConfig};
use tokio::time::sleep;

static CAMPAIGNS: AtomicBool = AtomicBool::new(false);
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
        _: AppendEntriesRequest<TypeConfig>,
        _: RPCOption,
    ) -> Answer<AppendEntriesResponse<u64>> {
        if self.0 == 2 {
            return Ok(AppendEntriesResponse::Success);
        }
        // Node 3 is hard to reach. Later it answers that it has started an election.
        let campaigns = CAMPAIGNS.load(SeqCst);
        sleep(Duration::from_millis(40)).await;
        if campaigns {
            Ok(AppendEntriesResponse::HigherVote(Vote::new(100, 3)))
        } else {
            lost()
        }
    }
    async fn install_snapshot(
        &mut self,
        _: InstallSnapshotRequest<TypeConfig>,
        _: RPCOption,
    ) -> Answer<InstallSnapshotResponse<u64>, RaftError<u64, InstallSnapshotError>> {
        sleep(Duration::from_millis(40)).await;
        lost()
    }
}

#[tokio::main]
async fn main() {
    let config =
        Config { max_in_snapshot_log_to_keep: 0, snapshot_policy: SnapshotPolicy::Never, ..Default::default() };
    let store = MemStore::new_async().await;
    let (log, machine) = Adaptor::new(store.clone());
    let raft = Raft::new(1, Arc::new(config.validate().unwrap()), Network(0), log, machine).await.unwrap();
    raft.initialize(BTreeMap::from([(1, ()), (2, ()), (3, ())])).await.unwrap();
    raft.wait(None).current_leader(1, "leads").await.unwrap();
    for i in 0..10 {
        raft.client_write(ClientRequest::make_request("a", i)).await.unwrap();
    }
    // Removing the old log takes 300 ms.
    store.set_blocking(BlockOperation::PurgeLog, Duration::from_millis(300));
    raft.trigger().snapshot().await.unwrap();
    sleep(Duration::from_millis(20)).await;
    raft.trigger().heartbeat().await.unwrap();
    CAMPAIGNS.store(true, SeqCst);
    sleep(Duration::from_secs(2)).await;
    println!("{:?}", raft.metrics().borrow().running_state);
    println!("{:?}", raft.client_write(ClientRequest::make_request("a", 99)).await.map(|_| "written"));
}
