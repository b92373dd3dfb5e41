//! A replica's connections. Raft tolerates lost messages, so whatever can't be sent promptly is dropped.

use std::net::SocketAddr;
use std::time::Duration;

use anyhow::Result;
use switchyard_raft::Message;
use tokio::io::{AsyncWriteExt as _, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{mpsc, oneshot};
use tokio::time::{sleep, timeout};

use super::Event;
use crate::wire::{self, Frame};

const QUEUE: usize = 1_024;
const CONNECT_TIMEOUT: Duration = Duration::from_millis(250);
const WRITE_TIMEOUT: Duration = Duration::from_secs(5);

/// The queues of messages to the members, by their IDs.
pub(super) struct Peers(Vec<mpsc::Sender<Message>>);

impl Peers {
    pub(super) fn connect(members: &[SocketAddr]) -> Self {
        let queue = |address: &SocketAddr| {
            let (sender, receiver) = mpsc::channel(QUEUE);
            tokio::spawn(deliver(*address, receiver));
            sender
        };
        Peers(members.iter().map(queue).collect())
    }

    pub(super) fn send(&self, messages: Vec<Message>) {
        for message in messages {
            if let Some(queue) = self.0.get(message.to as usize) {
                drop(queue.try_send(message));
            }
        }
    }
}

/// Connects when there is something to send, and again whenever the connection has failed.
async fn deliver(address: SocketAddr, mut queue: mpsc::Receiver<Message>) -> Result<()> {
    let (mut connection, mut batch): (Option<TcpStream>, _) = (None, Vec::new());
    while queue.recv_many(&mut batch, QUEUE).await > 0 {
        let mut bytes = Vec::new();
        batch.drain(..).try_for_each(|message| wire::append(&mut bytes, &Frame::Raft(message)))?;
        // The peer never writes on this connection, so anything readable is its end. Writing first would lose a message.
        connection.take_if(|stream| !matches!(stream.try_read(&mut [0]), Err(error) if error.kind() == std::io::ErrorKind::WouldBlock));
        if connection.is_none() {
            connection =
                timeout(CONNECT_TIMEOUT, TcpStream::connect(address)).await.ok().and_then(Result::ok);
            connection.iter().try_for_each(|stream| stream.set_nodelay(true))?;
        }
        let Some(stream) = &mut connection else {
            sleep(Duration::from_millis(20)).await;
            continue;
        };
        if !matches!(timeout(WRITE_TIMEOUT, stream.write_all(&bytes)).await, Ok(Ok(()))) {
            connection = None;
        }
    }
    Ok(())
}

pub(super) async fn serve(listener: TcpListener, events: mpsc::UnboundedSender<Event>) {
    loop {
        if let Ok((stream, _)) = listener.accept().await {
            tokio::spawn(receive(stream, events.clone()));
        }
    }
}

async fn receive(stream: TcpStream, events: mpsc::UnboundedSender<Event>) -> Result<()> {
    stream.set_nodelay(true)?;
    let mut stream = BufReader::new(stream);
    let send = |event| events.send(event).map_err(|_| anyhow::anyhow!("the replica has stopped"));
    loop {
        match wire::read(&mut stream).await? {
            Frame::Raft(message) => send(Event::Message(message))?,
            Frame::Call(call) => {
                let (sender, answer) = oneshot::channel();
                send(Event::Call(call, sender))?;
                let mut bytes = Vec::new();
                wire::append(&mut bytes, &answer.await?)?;
                stream.write_all(&bytes).await?;
            }
        }
    }
}
