//! Just enough HTTP to serve files on localhost: one request per connection.
//!
//! `tower-http`'s `ServeDir` adds 23 CPU-seconds to the first build with `hyper`, and about 50 with `axum`. `tiny_http` can
//! leave one of several simultaneous connections unanswered.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::TcpStream;

/// A link can contain a whole lab, but browsers don't send addresses longer than this.
const MAX_REQUEST_BYTES: u64 = 4 << 20;

pub(super) struct Response {
    /// The code and its reason, such as `200 OK`.
    pub(super) status: &'static str,
    pub(super) headers: Vec<(&'static str, &'static str)>,
    /// Where a redirect leads.
    pub(super) location: Option<String>,
    pub(super) body: Vec<u8>,
}

impl Response {
    pub(super) fn ok(content_type: &'static str, body: impl Into<Vec<u8>>) -> Response {
        let headers = vec![("Content-Type", content_type)];
        Response { status: "200 OK", headers, location: None, body: body.into() }
    }

    pub(super) const fn redirect(location: String) -> Response {
        Response { status: "302 Found", headers: Vec::new(), location: Some(location), body: Vec::new() }
    }
}

/// Reads a request, and sends what `answer` returns for its URL.
pub(super) fn respond(mut stream: TcpStream, answer: impl FnOnce(&str) -> Response) -> io::Result<()> {
    let mut lines = BufReader::new((&stream).take(MAX_REQUEST_BYTES)).split(b'\n').map_while(Result::ok);
    let request = String::from_utf8_lossy(&lines.next().unwrap_or_default()).into_owned();
    let mut words = request.split(' ');
    let (method, url) = words.next().zip(words.next()).ok_or(io::ErrorKind::InvalidData)?;
    // Closing a connection with unread headers would reset it.
    lines.find(|line| line.trim_ascii().is_empty()).ok_or(io::ErrorKind::UnexpectedEof)?;

    let Response { status, headers, location, body } = answer(url);
    let headers = headers.into_iter().chain(location.as_deref().map(|location| ("Location", location)));
    let headers: String = headers.flat_map(|(name, value)| [name, ": ", value, "\r\n"]).collect();
    let head = format!("HTTP/1.0 {status}\r\n{headers}Content-Length: {}\r\n\r\n", body.len());
    stream.write_all(head.as_bytes())?;
    if method == "HEAD" { Ok(()) } else { stream.write_all(&body) }
}
