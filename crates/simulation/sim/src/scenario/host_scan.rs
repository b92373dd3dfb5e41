//! Finds the hosts that a JSON text mentions, so that they can be spelled differently without moving anything to another line.

use std::ops::Range;

use serde_json::Deserializer;

/// Stands for a list in a path of keys.
const LIST: &str = "[]";

/// A JSON string that holds one host, or the two ends of a link.
struct Mention {
    range: Range<usize>,
    text: String,
    is_link: bool,
}

/// A host that can't be renamed.
pub(super) struct Refusal {
    /// Where it is in the text, in bytes.
    pub(super) offset: usize,
    pub(super) problem: String,
}

/// What a host is replaced by.
pub(super) enum Spelling {
    Name(String),
    Index(u32),
}

/// Returns `None` to leave a host as it is.
pub(super) type Rename<'a> = dyn FnMut(&str) -> Result<Option<Spelling>, String> + 'a;

pub(super) struct HostScan<'a> {
    json: &'a str,
    /// The scenario's version, and where that digit is.
    version: Option<(u32, usize)>,
    mentions: Vec<Mention>,
}

impl<'a> HostScan<'a> {
    /// Scans a scenario, or a lab that contains one.
    pub(super) fn of_file(json: &'a str) -> Self {
        HostScan::new(json, Vec::new())
    }

    pub(super) fn of_command(json: &'a str) -> Self {
        HostScan::new(json, vec!["do".to_owned()])
    }

    /// `path` has the keys that lead to the text. The scan ends at a syntax error, which the parser reports later.
    fn new(json: &'a str, mut path: Vec<String>) -> Self {
        let (mut scan, mut end) = (HostScan { json, version: None, mentions: Vec::new() }, 0);
        while let Some(start) = json[end..].find(['"', '{', '}', '[', ']']).map(|skipped| end + skipped) {
            end = start + 1;
            match &json[start..end] {
                "{" => path.push(String::new()),
                "[" => path.push(LIST.to_owned()),
                "}" | "]" => drop(path.pop()),
                _ => {
                    let mut strings = Deserializer::from_str(&json[start..]).into_iter::<String>();
                    let Some(Ok(text)) = strings.next() else { break };
                    end = start + strings.byte_offset();
                    match (json[end..].trim_start().strip_prefix(':'), path.last_mut()) {
                        (Some(value), Some(key)) => {
                            *key = text;
                            scan.note_version(&path, value.trim_start());
                        }
                        _ => scan.note_host(&path, start..end, text),
                    }
                }
            }
        }
        scan
    }

    /// `rest` is the end of the text, from the value at `path` on.
    fn note_version(&mut self, path: &[String], rest: &str) {
        if path == ["version"] || path == ["scenario", "version"] {
            let digits = rest.split(|letter: char| !letter.is_ascii_digit()).next().unwrap_or_default();
            self.version = digits.parse().ok().map(|version| (version, self.json.len() - rest.len()));
        }
    }

    fn note_host(&mut self, path: &[String], range: Range<usize>, text: String) {
        let path: Vec<&str> = path.iter().map(String::as_str).collect();
        // The manifests in a change of queues can have any keys.
        let is_in_command = path.contains(&"do") && !path.contains(&"set_queues");
        let is_link = match path[..] {
            // The groups on a lab's board are pairs of a label and a list of hosts.
            [.., "faults", "hosts", LIST, LIST, LIST] => false,
            _ if !is_in_command => return,
            [.., "crash_node" | "restart_node" | "node" | "pause" | "resume" | "drain" | "of"]
            | [.., "partition" | "mute" | "heal_side" | "nodes", LIST] => false,
            [.., "cut_link" | "heal_link" | "on"] => true,
            _ => return,
        };
        self.mentions.push(Mention { range, text, is_link });
    }

    pub(super) fn version(&self) -> Option<u32> {
        self.version.map(|(version, _)| version)
    }

    /// The text with its hosts renamed, and with `version` in place of the scenario's own, which has one digit too.
    pub(super) fn renamed(&self, version: u32, rename: &mut Rename<'_>) -> Result<String, Refusal> {
        let mut json = self.json.to_owned();
        if let Some((_, at)) = self.version {
            json.replace_range(at..=at, &version.to_string());
        }
        let (mut renamed, mut end) = (String::with_capacity(json.len()), 0);
        for mention in &self.mentions {
            let refusal = |problem| Refusal { offset: mention.range.start, problem };
            renamed += &json[end..mention.range.start];
            renamed += &mention.renamed(rename).map_err(refusal)?.to_string();
            end = mention.range.end;
        }
        Ok(renamed + &json[end..])
    }
}

impl Mention {
    fn renamed(&self, rename: &mut Rename<'_>) -> Result<serde_json::Value, String> {
        // A node's name can contain a hyphen too.
        let split = |separator: &'static str| Some((self.text.split_once(separator)?, separator.trim()));
        let Some(((from, to), way)) = [">", " - ", "-"].into_iter().find_map(split).filter(|_| self.is_link)
        else {
            return Ok(match rename(&self.text)? {
                Some(Spelling::Name(name)) => name.into(),
                Some(Spelling::Index(index)) => index.into(),
                None => self.text.as_str().into(),
            });
        };
        let mut end = |word: &str| {
            rename(word).map(|spelling| match spelling {
                Some(Spelling::Name(name)) => name,
                Some(Spelling::Index(index)) => index.to_string(),
                None => word.to_owned(),
            })
        };
        Ok(format!("{} {way} {}", end(from.trim())?, end(to.trim())?).into())
    }
}
