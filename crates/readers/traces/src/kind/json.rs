//! Recognizes Switchyard's JSON files by their top-level keys.

use std::fmt;

use serde::Deserializer as _;
use serde::de::{IgnoredAny, MapAccess, Visitor};
use switchyard_json::plain_json;
use switchyard_site::parse::json::has_member;
use switchyard_workload::Format;

use super::FileKind;
use crate::unsupported;

/// The text from its first bracket on, if it is meant as JSON.
pub(crate) fn json_of(head: &str) -> Option<String> {
    let head = head.trim_start();
    // The file's own reader says to remove a code fence.
    let head = if head.starts_with("```") { head.split_once('\n')?.1.trim_start() } else { head };
    let plain = head.starts_with(['{', '[', '/', '#']).then(|| plain_json(head))?;
    let json = plain.trim_start();
    let is_list =
        json.strip_prefix('[').is_some_and(|rest| rest.trim_start().starts_with(['{', '[', '"', ']']));
    (is_list || json.starts_with('{')).then(|| json.to_owned())
}

/// The formats that may contain Kubernetes objects or a cluster, and so are recognized before those.
pub(super) fn own_format(json: &str) -> Option<FileKind> {
    let keys = Keys::of(json)?;
    Some(match () {
        () if keys.has("lab") || keys.has("steps") && keys.has("scenario") => FileKind::Lab,
        () if keys.has("incident") && keys.has("canary") => FileKind::Incident,
        () if keys.top_level.first().is_some_and(|key| key == "format") => FileKind::Jobs(Format::Json),
        () if keys.has_at_top("jobs nb_res") => return None,
        () if keys.has("interventions workload replicas expect policy hardware") => FileKind::Scenario,
        () if keys.has("base interconnect") || keys.has_at_top("gpu") => FileKind::Hardware,
        () if keys.has_at_top("version") && !keys.has_at_top("classes") => FileKind::Scenario,
        () => return None,
    })
}

/// The formats that share keys with Slurm's JSON, and so are recognized after it.
pub(super) fn cluster_file(json: &str) -> Option<FileKind> {
    let keys = Keys::of(json).filter(|keys| !keys.has_at_top("jobs"))?;
    match () {
        () if keys.has("classes") => Some(FileKind::FleetJson),
        () if keys.has("partitions qos associations licenses licences reservations") => Some(FileKind::Site),
        () => None,
    }
}

struct Keys<'a> {
    /// Those before the end of the text, or before its first syntax error.
    top_level: Vec<String>,
    /// The text, if it has a syntax error. Keys at any depth count then, so that the right reader reports the error.
    broken: Option<&'a str>,
}

impl<'a> Keys<'a> {
    /// `None` for a list, for JSON Lines, and for the output of Slurm and `kubectl`.
    fn of(json: &'a str) -> Option<Keys<'a>> {
        if !json.starts_with('{') || unsupported::is_json_lines(json) {
            return None;
        }
        let mut keys = Keys { top_level: Vec::new(), broken: None };
        let read = serde_json::Deserializer::from_str(json).deserialize_map(&mut keys);
        keys.broken = read.is_err_and(|error| !error.is_eof()).then_some(json);
        (!keys.has_at_top("apiVersion items meta")).then_some(keys)
    }

    /// Whether it has any of these keys, which are separated by spaces.
    fn has(&self, any: &str) -> bool {
        self.has_at_top(any)
            || self.broken.is_some_and(|json| any.split(' ').any(|key| has_member(json, key)))
    }

    fn has_at_top(&self, any: &str) -> bool {
        any.split(' ').any(|key| self.top_level.iter().any(|own| own == key))
    }
}

impl<'de> Visitor<'de> for &mut Keys<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut members: A) -> Result<(), A::Error> {
        while let Some(key) = members.next_key()? {
            self.top_level.push(key);
            members.next_value::<IgnoredAny>()?;
        }
        Ok(())
    }
}
