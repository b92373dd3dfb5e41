//! Checks that the released addresses of the manual still lead to a page and a heading.

use std::collections::BTreeMap;

use super::links;

/// A line for each address in `released` that leads nowhere after the redirects of `book`, the text of `book.toml`.
pub(super) fn dead(released: &str, book: &str, pages: &BTreeMap<String, String>) -> Vec<String> {
    let redirects: BTreeMap<&str, &str> = book
        .lines()
        .filter_map(|line| line.strip_prefix("\"/")?.strip_suffix('"')?.split_once("\" = \""))
        .collect();
    let mut lines = Vec::new();
    for mut words in released.lines().filter(|line| !line.starts_with('#')).map(str::split_whitespace) {
        let Some(page) = words.next() else { continue };
        // Like a link, a redirect is relative to the page's folder.
        let name = page.rsplit('/').next().unwrap_or(page);
        let moved = redirects.get(page).unwrap_or(&name);
        for fragment in [String::new()].into_iter().chain(words.map(|anchor| format!("#{anchor}"))) {
            let old = format!("{page}{fragment}");
            // If a page became a section, the reader's anchor replaces that of the section.
            let target = moved.split('#').next().unwrap_or(moved);
            let new =
                redirects.get(old.as_str()).map_or(format!("{target}{fragment}"), |&new| new.to_owned());
            if let Some(problem) = links::problem(pages, page, &new, |_| false) {
                lines.push(format!("{old} was released, but {new} {problem}; add a redirect to book.toml"));
            }
        }
    }
    lines
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_anchor_follows_its_page_unless_it_has_its_own_redirect() {
        let pages = [("x/a.html", r#"<h2 id="kept">"#), ("y/b.html", r#"<h2 id="new">"#)];
        let pages = pages.map(|(name, page)| (name.to_owned(), page.to_owned())).into();
        let book = "\"/a.html\" = \"x/a.html#kept\"\n\"/a.html#moved\" = \"y/b.html#new\"";
        assert_eq!(
            dead("# comment\na.html kept moved lost\ny/b.html new\nc.html", book, &pages),
            [
                "a.html#lost was released, but x/a.html#lost doesn't match any heading; add a redirect to book.toml",
                "c.html was released, but c.html does not exist; add a redirect to book.toml",
            ]
        );
    }
}
