//! Changes to the pages that mdBook writes. It escapes `<` in text, so searching for a tag finds only markup.
//!
//! `site` is the way from a page up to the folder that holds the manual, such as `../../`.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};

/// Replaces each span from `open` through `close` with the result of calling `change` on its contents. `None`
/// leaves the span unchanged.
fn replace(page: &str, open: &str, close: &str, mut change: impl FnMut(&str) -> Option<String>) -> String {
    let mut parts = page.split(open);
    let mut result = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.split_once(close).and_then(|(inside, rest)| Some((change(inside)?, rest))) {
            Some((changed, rest)) => result.extend([&changed, rest]),
            None => result.extend([open, part]),
        }
    }
    result
}

/// Turns HTML comments into captions if they name an example's file or say why it isn't tested.
pub(super) fn with_captions(page: &str) -> String {
    replace(page, "<!-- ", " -->", |comment| {
        let caption = match comment.split_once(": ")? {
            ("file", name) => name.to_owned(),
            ("not run", why) => format!("Not run by the tests: {why}."),
            _ => return None,
        };
        Some(format!("<p class=\"caption\">{}</p>", caption.replace('&', "&amp;").replace('<', "&lt;")))
    })
}

/// Runs each HTML example that follows the comment `<!-- live -->`, right below its code.
///
/// The site's own script replaces the example's, and its styles move into `files` like inline scripts.
pub(super) fn with_live_examples(page: &str, site: &str, files: &mut BTreeMap<String, String>) -> String {
    replace(page, "<!-- live -->", "</code></pre>", |block| {
        let (_, code) = block.rsplit_once('>')?;
        let entities = [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&amp;", "&")];
        let markup =
            entities.iter().fold(code.to_owned(), |text, (entity, plain)| text.replace(entity, plain));
        let markup = replace(&markup, "<script", "</script>", |_| Some(String::new()));
        let markup = replace(&markup, "<style>", "</style>", |style| {
            Some(format!("<link rel=\"stylesheet\" href=\"{}\">", add_file(style, "css", site, files)?))
        });
        Some(format!("{block}</code></pre><script src=\"{site}embed.js\"></script>{markup}"))
    })
}

/// Moves inline scripts into `files`, since a host may send the page's content security policy for the whole folder.
pub(super) fn without_inline_scripts(page: &str, site: &str, files: &mut BTreeMap<String, String>) -> String {
    replace(page, "<script>", "</script>", |script| {
        Some(format!("<script src=\"{}\"></script>", add_file(script, "js", site, files)?))
    })
}

/// Adds a file that is named after its contents, and returns its address relative to the page.
fn add_file(text: &str, extension: &str, site: &str, files: &mut BTreeMap<String, String>) -> Option<String> {
    let mut hasher = DefaultHasher::new();
    text.hash(&mut hasher);
    let name = format!("setup-{:08x}.{extension}", hasher.finish() >> 32);
    files.insert(name.clone(), text.to_owned());
    Some(format!("{}{name}", site.strip_prefix("../")?))
}

/// Replaces the two kinds of generated `style` attributes, which the content security policy forbids.
pub(super) fn without_inline_styles(page: &str) -> String {
    page.replace("<div style=\"clear: both\">", "<div class=\"clear\">")
        .replace("<th style=\"text-align: ", "<th align=\"")
        .replace("<td style=\"text-align: ", "<td align=\"")
}

/// Rewrites links that leave `docs/`. Links into `web/` point to the site's copy, and others become plain
/// text. Broken links are left for the link check to report.
pub(super) fn without_repository_links(
    page: &str,
    site: &str,
    in_site: impl Fn(&str) -> bool,
    in_repository: impl Fn(&str) -> bool,
) -> String {
    replace(page, &format!("<a href=\"{site}"), "</a>", |link| {
        let (address, rest) = link.split_once('"')?;
        let (_, text) = rest.split_once('>')?;
        let path = address.split(['#', '?']).next()?;
        if path.strip_prefix("web/").is_some_and(&in_site) {
            return Some(format!("<a href=\"{site}{}</a>", link.strip_prefix("web/")?));
        }
        // The glossary links to labs, which only a manual next to the page can open.
        if path == "index.html" {
            return Some(if in_site(path) { format!("<a href=\"{site}{link}</a>") } else { text.to_owned() });
        }
        // mdBook has turned `.md` into `.html`.
        let path =
            [path.to_owned(), path.replace(".html", ".md")].into_iter().find(|path| in_repository(path))?;
        Some(if text.contains(path.trim_end_matches('/')) {
            text.to_owned()
        } else {
            format!("{text} (<code>{path}</code> in the repository)")
        })
    })
}

/// Adds a link to the menu bar.
pub(super) fn with_link_to_app(page: &str, site: &str) -> String {
    let place = "<div class=\"right-buttons\">";
    page.replace(
        place,
        &format!("{place}<a class=\"open-app\" href=\"{site}index.html\">Open the simulator</a>"),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_out_of_the_manual() {
        let in_repository = |path: &str| ["NOTES.md", "web/b.html"].contains(&path);
        for (link, wanted) in [
            (r#"<a href="../web/a.html#x">A</a>"#, r#"<a href="../a.html#x">A</a>"#),
            (r#"<a href="../web/b.html">B</a>."#, "B (<code>web/b.html</code> in the repository)."),
            (r#"See <a href="../NOTES.html#x">NOTES.md</a>"#, "See NOTES.md"),
            (r#"<a href="../gone.rs">C</a>"#, r#"<a href="../gone.rs">C</a>"#),
        ] {
            assert_eq!(without_repository_links(link, "../", |path| path == "a.html", in_repository), wanted);
        }
    }

    #[test]
    fn only_marked_examples_are_live() {
        let block = "<pre><code>&lt;switch-yard t=&quot;1&quot;&gt;</code></pre>";
        let live = r#"<script src="../embed.js"></script><switch-yard t="1">"#;
        assert_eq!(
            with_live_examples(&format!("{block}<!-- live -->{block}"), "../", &mut BTreeMap::new()),
            format!("{block}{block}{live}")
        );
    }

    #[test]
    fn a_live_example_loses_its_script_and_links_to_its_styles() {
        let block =
            "<pre><code>&lt;script src=a&gt;&lt;/script&gt;&lt;style&gt;p {}&lt;/style&gt;</code></pre>";
        let mut files = BTreeMap::new();
        let page = with_live_examples(&format!("<!-- live -->{block}"), "../", &mut files);
        let (name, style) = files.pop_first().unwrap_or_default();
        assert_eq!(style, "p {}");
        assert_eq!(
            page,
            format!(r#"{block}<script src="../embed.js"></script><link rel="stylesheet" href="{name}">"#)
        );
    }

    #[test]
    fn only_marks_of_examples_become_captions() {
        let page = with_captions("<!-- file: a<b.json --><!-- generated: keys -->");
        assert_eq!(page, "<p class=\"caption\">a&lt;b.json</p><!-- generated: keys -->");
    }
}
