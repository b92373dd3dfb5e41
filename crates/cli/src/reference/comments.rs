//! The parts of the manual that are copied from source files, so that each rule is written once, next to its code.
//!
//! A page asks for a section of a module's comment with a part named `PATH#HEADING`. `PATH` alone stands for the text
//! between the comment's summary and its first heading.

use super::{assert_current, table, text_of};

/// A section of the module comment in `source`, as Markdown. It is empty if there is no such section.
fn section(source: &str, wanted: &str) -> String {
    let comment = source.lines().map_while(|line| line.strip_prefix("//!"));
    let (mut text, mut heading, mut is_code) = (String::new(), "", false);
    for line in comment.skip_while(|line| !line.is_empty()) {
        let line = line.strip_prefix(' ').unwrap_or(line);
        if line.starts_with("```") {
            is_code = !is_code;
        } else if let Some(next) = line.strip_prefix("# ").filter(|_| !is_code) {
            heading = next;
        } else if heading == wanted {
            // Formulas are indented, because the manual's tests take a fenced block for an example to run.
            text.extend([if is_code && !line.is_empty() { "    " } else { "" }, line, "\n"]);
        }
    }
    text.trim().to_owned()
}

fn copied(name: &str) -> String {
    let (path, heading) = name.split_once('#').unwrap_or((name, ""));
    let text = section(&text_of(path), heading);
    assert!(!text.is_empty(), "the manual includes {name}, which doesn't exist");
    assert!(
        !["`]", ".rs`", "`docs/", " docs/", "](crate::"].iter().any(|pointer| text.contains(pointer)),
        "the manual includes {name}, so it can't refer to Rust items or source files"
    );
    text
}

fn chapters() -> Vec<String> {
    let contents = text_of("docs/SUMMARY.md");
    contents.lines().filter_map(|line| Some(line.split_once("](")?.1.strip_suffix(')')?.to_owned())).collect()
}

#[test]
fn module_comments() {
    for page in chapters() {
        let text = text_of(&format!("docs/{page}"));
        let names =
            text.lines().filter_map(|line| line.strip_prefix("<!-- generated: ")?.strip_suffix(" -->"));
        let parts: Vec<_> =
            names.filter(|name| name.contains("/src/")).map(|name| (name, copied(name))).collect();
        assert_current(&page, &parts);
    }
}

#[test]
fn no_page_links_to_a_rust_file() {
    for page in chapters() {
        for link in text_of(&format!("docs/{page}")).split("](../").skip(1) {
            let path = link.split([')', '#']).next().unwrap();
            assert!(!path.contains("src/"), "docs/{page} links to {path}; include its comment instead");
        }
    }
}

/// The reader's table is private, so this takes the two strings of each row from its source.
#[test]
fn column_names() {
    let source = text_of("crates/readers/traces/src/table/names.rs");
    let (rows, _) = source.split_once("const MEANINGS").unwrap().1.split_once("\n];").unwrap();
    let rows = rows.split("(Meaning::").skip(1).map(|row| {
        [1, 3].map(|index| {
            let names = row.split('"').nth(index).unwrap().split_whitespace().filter(|name| *name != "\\");
            names.map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ")
        })
    });
    assert_current("reference/formats.md", &[("names", table(["Standard names", "Common names"], rows))]);
}

/// The library's types whose members another page describes, with that page and its section.
const SHARED_TYPES: [(&[&str], &str, &str); 6] = [
    (&["Job", "Idle", "Node", "ClusterView"], "scripts.md", "what-a-script-sees"),
    (&["Jobs", "InputColumns", "JobRow", "Replay"], "results.md", "jobs"),
    (&["WhatIf"], "results.md", "what-if"),
    (&["Comparison"], "results.md", "comparisons"),
    (&["Forecast"], "results.md", "forecasts"),
    (&["State"], "python.md", "state"),
];

/// Asserts that `page` names each member of the interface in `code`.
fn assert_members(page: &str, code: &[&str]) {
    let text = text_of(&format!("docs/reference/{page}"));
    for line in code[1..].iter().map(|line| line.trim()).filter(|line| line.starts_with(char::is_alphabetic))
    {
        let member = line.trim_start_matches("readonly ").split([':', '?', '(']).next().unwrap();
        let is_named = text.split('`').any(|quoted| quoted.split([':', '(']).next() == Some(member));
        assert!(is_named, "describe {member} in docs/reference/{page}");
    }
}

/// Gives each of the library's declarations a heading, and turns the comment above it into a paragraph.
#[test]
fn javascript_declarations() {
    const PATH: &str = "web/engine/api.d.ts";
    let source = text_of(PATH);
    let mut lines = source.lines().filter(|line| !line.is_empty() && !line.starts_with("//"));
    let (mut functions, mut types, mut shared) = (String::new(), String::new(), Vec::new());
    while let Some(comment) = lines.next() {
        let about = comment.strip_prefix("/** ").and_then(|rest| rest.strip_suffix(" */"));
        assert!(about.is_some(), "{PATH} needs a one-line comment above {comment}");
        let mut code = vec![lines.next().unwrap()];
        if code[0].ends_with('{') {
            code.extend(lines.by_ref().take_while(|line| *line != "}").chain(["}"]));
        }
        let words: Vec<_> = code[0].trim_start_matches("export ").split([' ', '(']).collect();
        if let Some((_, page, section)) = SHARED_TYPES.iter().find(|(names, ..)| names.contains(&words[1])) {
            assert_members(page, &code);
            shared.push([format!("[`{}`]({page}#{section})", words[1]), about.unwrap().to_owned()]);
            continue;
        }
        let (part, call) = if words[0] == "function" { (&mut functions, "()") } else { (&mut types, "") };
        let (name, about, code) = (words[1], about.unwrap(), code.join("\n"));
        *part +=
            &format!("### `{name}{call}`\n\n{about}\n\n<!-- part of: {PATH} -->\n```ts\n{code}\n```\n\n");
    }
    let shared = table(["Type", "Description"], shared);
    assert_current(
        "reference/javascript.md",
        &[("functions", functions), ("types", types), ("shared", shared)],
    );
}

#[test]
fn a_section_ends_at_the_next_heading_outside_code() {
    let source = "//! Summary\n//!\n//! First\n//! # A\n//! Text\n//! ```\n//! # x\n//! ```\n//! # B\n//! Last\nmod a;";
    let sections = ["", "A", "B", "x"].map(|heading| section(source, heading));
    assert_eq!(sections, ["First", "Text\n    # x", "Last", ""]);
}
