//! Puts the errors of `serde_json` in the user's terms: the key instead of a Rust type.

use super::shown;

/// What is wrong with `text`, without the line and column, which `error` has.
///
/// A value of the wrong type gives `classes[0].count: expected a whole number, found "4"`.
pub fn json_problem(text: &str, error: &serde_json::Error) -> String {
    let message = error.to_string();
    let problem = message.rsplit_once(" at line ").map_or(&*message, |(problem, _)| problem);
    let mismatch = problem.strip_prefix("invalid type: ").or_else(|| problem.strip_prefix("invalid value: "));
    let Some((found, expected)) = mismatch.and_then(|rest| rest.rsplit_once(", expected ")) else {
        return problem.to_owned();
    };
    let problem = format!("expected {}, found {}", plain_type(expected), plain_value(found));
    match path_at(text, error.line(), error.column()) {
        path if path.is_empty() => problem,
        path => format!("{path}: {problem}"),
    }
}

/// Like `json_problem`, but prefixed with the line and column.
pub fn json_message(text: &str, error: &serde_json::Error) -> String {
    format!("line {}, column {}: {}", error.line(), error.column(), json_problem(text, error))
}

fn plain_type(expected: &str) -> &str {
    match expected {
        "u8" => "a whole number from 0 to 255",
        "u16" => "a whole number from 0 to 65,535",
        "u32" => "a whole number from 0 to 4,294,967,295",
        "u64" | "usize" => "a whole number, 0 or more",
        "i32" => "a whole number from -2,147,483,648 to 2,147,483,647",
        "i64" => "a whole number",
        "f32" | "f64" => "a number",
        "a boolean" => "true or false",
        "a sequence" => "a list",
        _ if expected == "a map" || expected.starts_with("struct ") => "an object",
        _ => expected,
    }
}

fn plain_value(found: &str) -> String {
    if let Some(quoted) = found.strip_prefix("string \"") {
        return format!("\"{}\"", shown(quoted.strip_suffix('"').unwrap_or(quoted)));
    }
    match found {
        "sequence" => "a list",
        "map" => "an object",
        "unit value" => "null",
        _ => found.split('`').nth(1).unwrap_or(found),
    }
    .to_owned()
}

/// One level of nesting.
enum Step<'a> {
    /// In an object. The key is `None` before its colon.
    Key(Option<&'a [u8]>),
    Index(usize),
}

/// The keys and indexes that lead to a position, such as `classes[0].count`.
fn path_at(text: &str, line: usize, column: usize) -> String {
    let line_start: usize = text.split_inclusive('\n').take(line.saturating_sub(1)).map(str::len).sum();
    let before = &text.as_bytes()[..text.len().min(line_start + column)];
    let (mut steps, mut string, mut bytes) = (Vec::new(), 0..0, before.iter().enumerate());
    while let Some((at, byte)) = bytes.next() {
        match (byte, steps.last_mut()) {
            (b'"', _) => {
                string = at + 1..at + 1;
                while let Some((at, byte)) = bytes.next().filter(|(_, byte)| **byte != b'"') {
                    string.end = at + 1;
                    if *byte == b'\\' {
                        bytes.next();
                    }
                }
            }
            // The parser may have read the first character of the value that it refuses.
            (b'{' | b'[', _) if at + 1 == before.len() => {}
            (b'{', _) => steps.push(Step::Key(None)),
            (b'[', _) => steps.push(Step::Index(0)),
            (b'}' | b']', _) => _ = steps.pop(),
            (b':', Some(Step::Key(key))) => *key = Some(&before[string.clone()]),
            (b',', Some(Step::Index(index))) => *index += 1,
            _ => {}
        }
    }
    let written = |step: &Step<'_>| match step {
        Step::Key(Some(key)) => format!(".{}", shown(&String::from_utf8_lossy(key))),
        Step::Key(None) => String::new(),
        Step::Index(index) => format!("[{index}]"),
    };
    steps.iter().map(written).collect::<String>().trim_start_matches('.').to_owned()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::FleetSpec;

    use super::*;

    fn problem(classes: &str) -> String {
        let text = format!("{{\"name\": \"a[\\\"{{é\",\n \"classes\": {classes}}}");
        json_problem(&text, &serde_json::from_str::<FleetSpec>(&text).unwrap_err())
    }

    #[test]
    fn a_wrong_value_is_named_by_its_path() {
        let good = r#"{"name": "n", "count": 1, "nodes_per_rack": 1, "node": {"cpus": 8}}"#;
        insta::assert_snapshot!(problem("3"), @"classes: expected a list, found 3");
        insta::assert_snapshot!(problem("{}"), @"classes: expected a list, found an object");
        assert_eq!(problem("[true]"), "classes[0]: expected an object, found true");
        insta::assert_snapshot!(problem(&format!(r#"[{good}, {{"resources": {{"rdma/ib": -1}}}}]"#)), @"classes[1].resources.rdma/ib: expected a whole number, 0 or more, found -1");
        insta::assert_snapshot!(problem(r#"[{"node": {"cpus": "8"}}]"#), @r#"classes[0].node.cpus: expected a whole number from 0 to 4,294,967,295, found "8""#);
    }

    #[test]
    fn other_errors_only_lose_their_position() {
        assert_eq!(problem("[}"), "expected value");
    }
}
