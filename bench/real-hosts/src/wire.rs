//! What replicas and clients send each other: postcard messages, each after its length.

use anyhow::{Result, ensure};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use switchyard_model::JobId;
use switchyard_raft::{Index, Message};
use switchyard_sim::{JobState, Reply, Request};
use tokio::io::{AsyncRead, AsyncReadExt as _};

/// The maximum message size in bytes. It must fit a whole snapshot.
const LARGEST_FRAME: u32 = 256 << 20;

#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Frame {
    Raft(Message),
    Call(Call),
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Call {
    Write(Request),
    /// A linearizable read, which any replica can answer.
    Read(JobId),
    Status,
    /// The replica's own state, whether or not it is current.
    Dump,
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Answer {
    Written(Reply),
    Read(Option<JobState>),
    /// Try again, at this replica if one is known.
    NotLeader(Option<u64>),
    Status(Status),
    Dump(Vec<u8>),
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct Status {
    pub(crate) is_leader: bool,
    pub(crate) term: u64,
    pub(crate) applied: Index,
}

pub(crate) fn append(buffer: &mut Vec<u8>, value: &impl Serialize) -> Result<()> {
    let bytes = postcard::to_vec(value)?;
    buffer.extend(u32::try_from(bytes.len())?.to_be_bytes());
    buffer.extend(bytes);
    Ok(())
}

pub(crate) async fn read<T: DeserializeOwned>(stream: &mut (impl AsyncRead + Unpin)) -> Result<T> {
    let length = stream.read_u32().await?;
    ensure!(length <= LARGEST_FRAME, "a message of {length} bytes is too large");
    let mut bytes = vec![0; length as usize];
    stream.read_exact(&mut bytes).await?;
    Ok(postcard::from_bytes(&bytes)?)
}
