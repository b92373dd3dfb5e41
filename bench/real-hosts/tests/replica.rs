//! One replica on the loopback interface, which needs no root.
#![allow(clippy::unwrap_used, clippy::panic)]

#[path = "../src/wire.rs"]
mod wire;

use std::assert_matches;
use std::net::{SocketAddr, TcpListener};
use std::path::Path;
use std::process::{Child, Command};
use std::sync::Arc;
use std::time::Duration;

use switchyard_model::{JobId, JobSpec, Resources, Shape, SimDuration, SimTime};
use switchyard_sim::{JobState, Op, Reply, Request};
use tokio::io::AsyncWriteExt as _;
use tokio::net::TcpStream;
use wire::{Answer, Call, Frame};

struct Process(Child);

impl Drop for Process {
    fn drop(&mut self) {
        self.0.kill().unwrap();
        self.0.wait().unwrap();
    }
}

fn start(store: &Path, address: SocketAddr) -> Process {
    let settings = r#"{"tick_ms": 10, "election_ticks": 8, "heartbeat_ticks": 2, "snapshot_entries": 4}"#;
    let mut command = Command::new(env!("CARGO_BIN_EXE_real-hosts"));
    command
        .args(["replica", "--id", "0", "--settings", settings, &address.to_string(), "--store"])
        .arg(store);
    Process(command.spawn().unwrap())
}

/// Repeats the call until the replica is up and leads.
async fn call(address: SocketAddr, call: impl Fn() -> Call) -> Answer {
    for _ in 0..3_000 {
        if let Ok(mut stream) = TcpStream::connect(address).await {
            let mut bytes = Vec::new();
            wire::append(&mut bytes, &Frame::Call(call())).unwrap();
            stream.write_all(&bytes).await.unwrap();
            match wire::read(&mut stream).await {
                Ok(Answer::NotLeader(_)) | Err(_) => {}
                Ok(answer) => return answer,
            }
        }
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    panic!("the replica never answered");
}

#[tokio::test]
async fn jobs_survive_a_kill_in_the_snapshot_and_in_the_log_after_it() {
    let store = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("replica-{}.redb", std::process::id()));
    let address = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
    let submit = |seq: u64| {
        let shape = Shape::Nodes { nodes: 1, per_node: Resources { cpus: 1, gpus: 0, memory_mib: 0 } };
        let spec = JobSpec::new(JobId(seq), SimTime::ZERO, SimDuration::from_secs(60), shape);
        Call::Write(Request { session: 1, seq, op: Op::Submit(Arc::new(spec)) })
    };
    let first = start(&store, address);
    for seq in 1..=9 {
        assert_matches!(call(address, || submit(seq)).await, Answer::Written(Reply::Accepted));
    }
    drop(first);
    let second = start(&store, address);
    for job in 1..=10 {
        let Answer::Read(state) = call(address, || Call::Read(JobId(job))).await else {
            panic!("not a read")
        };
        assert_eq!(state, (job <= 9).then_some(JobState::Pending), "job {job}");
    }
    assert_matches!(
        call(address, || submit(9)).await,
        Answer::Written(Reply::Accepted),
        "a retry gets the first answer"
    );
    drop(second);
    std::fs::remove_file(store).unwrap();
}
