//! Runs the examples of the manual. `CONTRIBUTING.md` says how they are marked.
#![cfg(unix)]

use std::path::Path;
use std::process::Command;
use std::{env, fs};

use crate::docs::{root, text_of};

/// The pages whose examples aren't run here. The first is read by the tests of `switchyard_figure`, and the others by
/// browser tests.
const OTHER_PAGES: [&str; 5] =
    ["embed/figures.md", "embed/element.md", "embed/hosting.md", "embed/recipes.md", "reference/messages.md"];

struct Block<'a> {
    line: usize,
    /// The comment above the code block, split at its colon.
    mark: Option<(&'a str, &'a str)>,
    language: &'a str,
    text: String,
}

fn blocks(page: &str) -> Vec<Block<'_>> {
    let mut lines = (1..).zip(page.lines());
    let (mut blocks, mut above) = (Vec::new(), "");
    while let Some((line, text)) = lines.next() {
        if let Some(language) = text.trim_start().strip_prefix("```") {
            let mark =
                above.strip_prefix("<!-- ").and_then(|rest| rest.strip_suffix(" -->")?.split_once(": "));
            let inside = lines.by_ref().take_while(|(_, text)| text.trim() != "```");
            blocks.push(Block {
                line,
                mark,
                language,
                text: inside.flat_map(|(_, text)| [text, "\n"]).collect(),
            });
        }
        above = text;
    }
    blocks
}

/// Whether the output matches the example, in which a `...` line matches any number of lines.
fn matches(shown: &[&str], printed: &[&str]) -> bool {
    match shown {
        [] => printed.is_empty(),
        ["...", rest @ ..] => (0..=printed.len()).any(|skipped| matches(rest, &printed[skipped..])),
        [line, rest @ ..] => printed.first() == Some(line) && matches(rest, &printed[1..]),
    }
}

/// The standard output of a script that must succeed.
fn shell(script: &str, folder: &Path) -> Result<String, String> {
    let programs = Path::new(env!("CARGO_BIN_EXE_switchyard")).parent().unwrap();
    let path = format!("{}:{}", programs.display(), env::var("PATH").unwrap());
    let mut command = Command::new("sh");
    let ran = command.args(["-ec", script]).env("PATH", path).current_dir(folder).output().unwrap();
    if !ran.status.success() {
        return Err(format!("{script}\n{}: {}", ran.status, String::from_utf8_lossy(&ran.stderr)));
    }
    Ok(String::from_utf8(ran.stdout).unwrap())
}

fn session(text: &str, folder: &Path) -> Result<(), String> {
    let text = text.strip_prefix("$ ").ok_or("begin a command with `$ `")?.replace("\\\n", "");
    text.split("\n$ ").try_for_each(|case| {
        let lines: Vec<_> = case.lines().collect();
        let printed = shell(lines[0], folder)?;
        let is_same = matches(&lines[1..], &printed.lines().map(str::trim_end).collect::<Vec<_>>());
        is_same.then_some(()).ok_or_else(|| format!("{} prints\n{printed}", lines[0]))
    })
}

fn run(block: &Block<'_>, page: &str, folder: &Path) -> Result<(), String> {
    match (block.mark, block.language) {
        (Some(("not run", _)), _) => Ok(()),
        (Some(("file", name)), _) => {
            fs::write(folder.join(name), &block.text).map_err(|error| error.to_string())
        }
        (Some(("tested in", test)), _) => text_of(test)
            .contains(page)
            .then_some(())
            .ok_or_else(|| format!("{test} does not read this page")),
        (Some(("part of", file)), _) => {
            let bare = |text: &str| text.split_whitespace().collect::<String>();
            bare(&text_of(file))
                .contains(&bare(&block.text))
                .then_some(())
                .ok_or_else(|| format!("{file} differs"))
        }
        (_, "sh") => shell(&block.text, folder).map(drop),
        (_, "console") => session(&block.text, folder),
        _ => Err("nothing tests this block; CONTRIBUTING.md lists the marks".to_owned()),
    }
}

fn failures(page: &str) -> Vec<String> {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("docs").join(page);
    if folder.exists() {
        fs::remove_dir_all(&folder).unwrap();
    }
    fs::create_dir_all(&folder).unwrap();
    for name in ["traces", "crates"] {
        std::os::unix::fs::symlink(root().join(name), folder.join(name)).unwrap();
    }
    let failure =
        |block: &Block<'_>| Some(format!("docs/{page}:{}: {}", block.line, run(block, page, &folder).err()?));
    blocks(&text_of(&format!("docs/{page}"))).iter().filter_map(failure).collect()
}

#[test]
fn every_example_works_or_says_why_it_is_not_run() {
    let pages = crate::docs::pages().filter(|page| !OTHER_PAGES.contains(&page.as_str()));
    let failures: Vec<_> = pages.flat_map(|page| failures(&page)).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
fn wrong_examples_are_noticed() {
    let works = |text: &str| run(&blocks(text)[0], "none.md", &root()).is_ok();
    assert!(works("```console\n$ seq 4\n1\n...\n4\n```"));
    for wrong in [
        "```console\n$ seq 4\n1\n...\n3\n```",
        "```sh\nswitchyard replai\ntrue\n```",
        "```json\n{}\n```",
        "<!-- part of: Cargo.toml -->\n```toml\n[nothing]\n```",
    ] {
        assert!(!works(wrong), "{wrong}");
    }
}
