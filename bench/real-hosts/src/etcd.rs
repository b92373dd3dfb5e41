//! Starts etcd with our timeouts, and calls it over gRPC as its own clients do. Two calls are too few to need generated code.

use anyhow::{Context as _, Result, ensure};
use bytes::Bytes;
use h2::client::SendRequest;
use tokio::net::TcpStream;

use crate::hosts::{HOSTS, address, disk};
use crate::replica::Settings;

const CLIENT_PORT: u16 = 2379;
const PEER_PORT: u16 = 2380;

/// etcd's tick is its heartbeat interval, so with the same tick it sends twice as many heartbeats as we do.
pub(crate) fn arguments(host: usize, settings: &Settings) -> Vec<String> {
    let url = |host, port| format!("http://{}", address(host, port));
    let members: Vec<String> = (0..HOSTS).map(|peer| format!("m{peer}={}", url(peer, PEER_PORT))).collect();
    vec![
        format!("--name=m{host}"),
        format!("--data-dir={}", disk(host).join("etcd").display()),
        format!("--listen-peer-urls={}", url(host, PEER_PORT)),
        format!("--initial-advertise-peer-urls={}", url(host, PEER_PORT)),
        format!("--listen-client-urls={}", url(host, CLIENT_PORT)),
        format!("--advertise-client-urls={}", url(host, CLIENT_PORT)),
        format!("--initial-cluster={}", members.join(",")),
        format!("--heartbeat-interval={}", settings.tick_ms),
        format!("--election-timeout={}", settings.tick_ms * u64::from(settings.election_ticks)),
        format!("--snapshot-count={}", settings.snapshot_entries),
        "--pre-vote=true".to_owned(),
    ]
}

pub(crate) struct Connection {
    sender: SendRequest<Bytes>,
    host: usize,
}

impl Connection {
    pub(crate) async fn open(host: usize) -> Result<Self> {
        let stream = TcpStream::connect(address(host, CLIENT_PORT)).await?;
        stream.set_nodelay(true)?;
        let (sender, connection) = h2::client::handshake(stream).await?;
        tokio::spawn(connection);
        Ok(Connection { sender, host })
    }

    async fn call(&mut self, method: &str, message: &[u8]) -> Result<Vec<u8>> {
        let request =
            http::Request::post(format!("http://{}/etcdserverpb.{method}", address(self.host, CLIENT_PORT)));
        let request = request.header("content-type", "application/grpc").header("te", "trailers").body(())?;
        let (response, mut stream) = self.sender.clone().ready().await?.send_request(request, false)?;
        stream.send_data(
            [&[0][..], &u32::try_from(message.len())?.to_be_bytes(), message].concat().into(),
            true,
        )?;
        let (mut body, mut reply) = (response.await?.into_body(), Vec::new());
        while let Some(chunk) = body.data().await {
            let chunk = chunk?;
            body.flow_control().release_capacity(chunk.len())?;
            reply.extend(chunk);
        }
        let trailers = body.trailers().await?.unwrap_or_default();
        ensure!(trailers.get("grpc-status").is_some_and(|status| status == "0"), "etcd refused {method}");
        Ok(reply.get(5..).context("the reply is too short")?.to_vec())
    }

    pub(crate) async fn put(&mut self, key: &[u8], value: &[u8]) -> Result<()> {
        ensure!(key.len().max(value.len()) < 128, "a length must fit in one byte");
        self.call("KV/Put", &[&[0x0a, key.len() as u8], key, &[0x12, value.len() as u8], value].concat())
            .await
            .map(drop)
    }

    /// Compares `StatusResponse.leader` (field 4) with `header.member_id` (field 2 of field 1).
    pub(crate) async fn is_leader(&mut self) -> Result<bool> {
        let status = self.call("Maintenance/Status", &[]).await?;
        let member = field(field(&status, 1).context("the status has no header")?, 2);
        Ok(member.is_some() && member == field(&status, 4))
    }
}

/// The bytes of a field in a Protocol Buffers message that has only varints and length-delimited fields.
fn field(mut message: &[u8], wanted: u64) -> Option<&[u8]> {
    let length_of_varint = |bytes: &[u8]| bytes.iter().position(|byte| *byte < 0x80).map(|last| last + 1);
    let take_varint = |bytes: &mut &[u8]| {
        let varint = bytes.split_off(..length_of_varint(bytes)?)?;
        Some(varint.iter().rev().fold(0, |value: u64, byte| value << 7 | u64::from(byte & 0x7f)))
    };
    loop {
        let key = take_varint(&mut message)?;
        let length =
            if key & 7 == 0 { length_of_varint(message)? } else { take_varint(&mut message)? as usize };
        let value = message.split_off(..length)?;
        if key >> 3 == wanted {
            return Some(value);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::field;

    #[test]
    fn fields_are_found_after_varints_and_strings() {
        // Field 1 is the varint 150 and field 2 the string "hi", as in the encoding guide of Protocol Buffers.
        let message = [0x08, 0x96, 0x01, 0x12, 0x02, b'h', b'i', 0x20, 0x07];
        assert_eq!(
            [1, 2, 4, 5].map(|number| field(&message, number)),
            [Some(&[0x96, 0x01][..]), Some(b"hi"), Some(&[7]), None]
        );
    }
}
