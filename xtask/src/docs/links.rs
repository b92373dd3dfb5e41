//! Checks the links in the built manual. External links are not followed.

use std::collections::BTreeMap;

/// One message for each URL that is broken, is absolute or loads a resource from another site.
pub(super) fn dead(pages: &BTreeMap<String, String>, exists: impl Fn(&str) -> bool) -> Vec<String> {
    let mut lines = Vec::new();
    for (name, page) in pages {
        for tag in tags(page) {
            let Some(address) = attribute(tag, " href=\"").or_else(|| attribute(tag, " src=\"")) else {
                continue;
            };
            let problem = if address.split(['#', '?']).next().is_some_and(|path| path.contains(':')) {
                (!tag.starts_with("a ")).then_some("is loaded from another site")
            } else {
                problem(pages, name, address, &exists)
            };
            lines.extend(problem.map(|problem| format!("{name}: {address} {problem}")));
        }
    }
    lines
}

/// What is wrong with an address on `page` that stays within the site.
fn problem(
    pages: &BTreeMap<String, String>,
    page: &str,
    address: &str,
    exists: impl Fn(&str) -> bool,
) -> Option<&'static str> {
    let (path, anchor) = address.split_once('#').unwrap_or((address, ""));
    let path = match path.split('?').next().unwrap_or_default() {
        "" => page.to_owned(),
        path if path.starts_with('/') => return Some("is not relative"),
        path => resolve(page, path),
    };
    let Some(target) = pages.get(&path) else { return (!exists(&path)).then_some("does not exist") };
    let found = anchor.is_empty() || tags(target).any(|tag| attribute(tag, " id=\"") == Some(anchor));
    (!found).then_some("doesn't match any heading")
}

/// Turns a path that is relative to `page` into one that is relative to the manual's folder.
fn resolve(page: &str, path: &str) -> String {
    let mut parts: Vec<&str> = page.split('/').collect();
    parts.pop();
    for part in path.split('/') {
        match part {
            "." => {}
            ".." if parts.last().is_some_and(|last| *last != "..") => drop(parts.pop()),
            part => parts.push(part),
        }
    }
    parts.join("/")
}

fn tags(page: &str) -> impl Iterator<Item = &str> {
    page.split('<').filter_map(|rest| Some(rest.split_once('>')?.0))
}

fn attribute<'a>(tag: &'a str, opening: &str) -> Option<&'a str> {
    Some(tag.split_once(opening)?.1.split_once('"')?.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(page: &str) -> Vec<String> {
        let pages = [("a.html", page), ("b.html", r#"<h2 id="there">id="text"</h2>"#)];
        dead(&pages.map(|(name, page)| (name.to_owned(), page.to_owned())).into(), |path| path == "c.png")
    }

    #[test]
    fn sound_addresses_and_quoted_markup_pass() {
        let page = r##"<a id="here" href="#here"><a href="b.html#there"><img src="c.png">
            <a href="https://example.org/"><code>&lt;script src="embed.js"&gt;</code>"##;
        assert_eq!(found(page), [""; 0]);
    }

    #[test]
    fn paths_are_relative_to_their_page() {
        assert_eq!(resolve("tasks/a.html", "b.html"), "tasks/b.html");
        assert_eq!(resolve("tasks/a.html", "../models/b.html"), "models/b.html");
        assert_eq!(resolve("tasks/a.html", "../../embed.js"), "../embed.js");
    }

    #[test]
    fn each_mistake_is_named() {
        for (page, line) in [
            (r#"<a href="b.html#text">"#, "b.html#text doesn't match any heading"),
            (r##"<a href="#there">"##, "#there doesn't match any heading"),
            (r#"<img src="d.png">"#, "d.png does not exist"),
            (r#"<a href="/b.html">"#, "/b.html is not relative"),
            (r#"<link href="https://example.org/a">"#, "https://example.org/a is loaded from another site"),
        ] {
            assert_eq!(found(page), [format!("a.html: {line}")]);
        }
    }
}
