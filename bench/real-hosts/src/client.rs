//! A client that submits, cancels and looks up jobs, and retries at other replicas until it has an answer.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Result, bail};
use switchyard_model::{JobId, JobSpec, Resources, Shape, SimDuration, SimTime};
use switchyard_sim::{JobState, Op, Reply, Request};
use tokio::io::{AsyncWriteExt as _, BufReader};
use tokio::net::TcpStream;
use tokio::time::{sleep, timeout};

use crate::hosts::{HOSTS, address};
use crate::wire::{self, Answer, Call, Frame, Status};

pub(crate) const PORT: u16 = 7000;
/// The timeout of a call. It is short, so that many writes are retried while their first attempt is in progress.
const PATIENCE: Duration = Duration::from_millis(300);

/// A session's request number `seq`, which submits a job that no other request does.
pub(crate) fn submission(session: u64, seq: u64) -> (JobId, Request) {
    let job = JobId(session << 32 | seq);
    let shape = Shape::Nodes { nodes: 1, per_node: Resources { cpus: 8, gpus: 8, memory_mib: 0 } };
    let spec = JobSpec::new(job, SimTime::ZERO, SimDuration::from_secs(3_600), shape);
    (job, Request { session, seq, op: Op::Submit(Arc::new(spec)) })
}

/// A connection to one replica, which carries one call at a time.
pub(crate) struct Connection(BufReader<TcpStream>);

impl Connection {
    pub(crate) async fn open(address: SocketAddr) -> Result<Self> {
        let stream = TcpStream::connect(address).await?;
        stream.set_nodelay(true)?;
        Ok(Connection(BufReader::new(stream)))
    }

    pub(crate) async fn call(&mut self, call: Call) -> Result<Answer> {
        let mut bytes = Vec::new();
        wire::append(&mut bytes, &Frame::Call(call))?;
        self.0.write_all(&bytes).await?;
        wire::read(&mut self.0).await
    }

    /// Sends a write. Returns the reply, or else the leader that the replica knows of.
    pub(crate) async fn write(&mut self, request: Request) -> Result<Result<Reply, Option<u64>>> {
        match self.call(Call::Write(request)).await? {
            Answer::Written(reply) => Ok(Ok(reply)),
            Answer::NotLeader(leader) => Ok(Err(leader)),
            other => bail!("unexpected answer {other:?}"),
        }
    }

    pub(crate) async fn status(&mut self) -> Result<Status> {
        match self.call(Call::Status).await? {
            Answer::Status(status) => Ok(status),
            other => bail!("unexpected answer {other:?}"),
        }
    }
}

#[derive(Default)]
pub(crate) struct Client {
    /// The replica that it believes to be the leader.
    leader: usize,
    connections: [Option<Connection>; HOSTS],
    pub(crate) retries: u64,
}

impl Client {
    /// A connection whose call failed is dropped, since its answer may still come.
    async fn call(&mut self, host: usize, call: Call) -> Option<Answer> {
        let known = self.connections[host].take();
        let attempt = async {
            let mut connection = match known {
                Some(connection) => connection,
                None => Connection::open(address(host, PORT)).await?,
            };
            anyhow::Ok((connection.call(call).await?, connection))
        };
        let (answer, connection) = timeout(PATIENCE, attempt).await.ok()?.ok()?;
        self.connections[host] = Some(connection);
        Some(answer)
    }

    /// Repeats the same request until it is answered. Its session and number make it count only once.
    pub(crate) async fn write(&mut self, request: &Request) -> Reply {
        loop {
            self.leader = match self.call(self.leader, Call::Write(request.clone())).await {
                Some(Answer::Written(reply)) => return reply,
                Some(Answer::NotLeader(Some(leader))) => leader as usize % HOSTS,
                _ => (self.leader + 1) % HOSTS,
            };
            self.retries += 1;
            sleep(Duration::from_millis(20)).await;
        }
    }

    /// Asks one replica once. The outer `None` means that it didn't answer.
    #[allow(clippy::option_option, reason = "no answer differs from the answer that there is no such job")]
    pub(crate) async fn read(&mut self, host: usize, job: JobId) -> Option<Option<JobState>> {
        match self.call(host, Call::Read(job)).await? {
            Answer::Read(state) => Some(state),
            _ => None,
        }
    }
}
