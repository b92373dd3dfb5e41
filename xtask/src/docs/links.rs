//! Checks the addresses in the built manual. Links to other sites are not followed.

use std::collections::BTreeMap;

/// A line for each address that leads nowhere, is absolute, or loads something from another site.
pub(super) fn dead(pages: &BTreeMap<String, String>, exists: impl Fn(&str) -> bool) -> Vec<String> {
    let problem = |page: &str, tag: &str, address: &str| {
        let (path, anchor) = address.split_once('#').unwrap_or((address, ""));
        let path = path.split('?').next().filter(|path| !path.is_empty()).unwrap_or(page);
        if path.contains(':') {
            (!tag.starts_with("a ")).then_some("is loaded from another site")
        } else if path.starts_with('/') {
            Some("is not relative")
        } else if let Some(target) = pages.get(path.trim_start_matches("./")) {
            let found = anchor.is_empty() || tags(target).any(|tag| attribute(tag, " id=\"") == Some(anchor));
            (!found).then_some("doesn't match any heading")
        } else {
            (!exists(path)).then_some("does not exist")
        }
    };
    let mut lines = Vec::new();
    for (name, page) in pages {
        for tag in tags(page) {
            if let Some(address) = attribute(tag, " href=\"").or_else(|| attribute(tag, " src=\""))
                && let Some(problem) = problem(name, tag, address)
            {
                lines.push(format!("{name}: {address} {problem}"));
            }
        }
    }
    lines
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
