//! Keeps the colors in style sheets, scripts and icons equal to the palette. `UPDATE_DOCS=1` rewrites them.
#![allow(clippy::disallowed_methods)]
#![allow(clippy::unwrap_used)]

use std::fs;
use std::path::Path;

use switchyard_drawing::palette::*;

/// A color that only one file has.
const OWN: u32 = u32::MAX;

/// Each entry lists the colors that directly follow some text, in the order of the file. Empty text matches them all.
fn sync(file: &str, entries: &[(&str, &[u32])]) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..").join(file);
    let old = fs::read_to_string(&path).unwrap();
    let is_color = |at: &usize| {
        old.get(*at..at + 6).is_some_and(|hex| hex.bytes().all(|digit| digit.is_ascii_hexdigit()))
    };
    let colors: Vec<usize> = old.match_indices('#').map(|(at, _)| at + 1).filter(is_color).collect();
    let mut new = old.clone();
    for (before, values) in entries {
        let places: Vec<_> =
            colors.iter().filter(|at| old[..**at - 1].trim_end().ends_with(before)).collect();
        assert_eq!(places.len(), values.len(), "the number of colors after `{before}` in {file}");
        for (&at, value) in places.into_iter().zip(*values).filter(|(_, value)| **value != OWN) {
            new.replace_range(at..at + 6, &format!("{value:06x}"));
        }
    }
    if !new.eq_ignore_ascii_case(&old) {
        assert!(
            std::env::var_os("UPDATE_DOCS").is_some(),
            "{file} differs from the palette; set UPDATE_DOCS=1"
        );
        fs::write(path, new).unwrap();
    }
}

const fn both(color: Themed) -> [u32; 2] {
    [color.light, color.dark]
}

#[test]
fn the_page_has_the_palette() {
    let themes = |color: Themed| [color.dark, color.light, color.light];
    sync(
        "web/page.css",
        &[
            ("--background:", &themes(BACKGROUND)),
            ("--panel:", &themes(PANEL)),
            ("--raised:", &themes(RAISED)),
            ("--line:", &themes(LINE)),
            ("--line-strong:", &themes(STRONG_LINE)),
            ("--ink:", &themes(INK)),
            ("--muted:", &themes(MUTED)),
            ("--accent:", &themes(ACCENT)),
            ("--gold:", &[ACCENT.dark]),
            ("--on-accent:", &[ON_ACCENT.dark]),
            ("--info:", &themes(INFO)),
            ("--good:", &themes(GOOD)),
            ("--bad:", &themes(BAD)),
            ("--warn:", &themes(WARNING)),
            ("--button:", &[RAISED.dark, WELL.light, WELL.light]),
            ("--button-line:", &[LINE.dark, STRONG_LINE.light, STRONG_LINE.light]),
        ],
    );
    sync("web/board.css", &[("135deg,", &[BAD.dark]), ("#000; background:", &[ACCOUNTS[7]])]);
    sync("web/share.css", &[("color:", &both(INK)), ("background:", &both(BACKGROUND))]);
    sync("web/app.webmanifest", &[("", &[BACKGROUND.dark, SURFACE.dark])]);
}

#[test]
fn embeds_have_the_palette() {
    let roles = [YOURS, RUNNING, RESERVED, BACKFILLED, BAD, INFO, ACCENT, ACCENT_TEXT, GOOD, WARNING];
    let hero = [ACCOUNTS[3], ACCOUNTS[0], ACCOUNTS[7]];
    sync("web/figure/style.js", &[("", roles.map(both).as_flattened())]);
    sync("web/figure/host.js", &[("", &[INK.dark, SURFACE.dark, INK.light])]);
    sync("web/figure/page.css", &[("", &both(INK))]);
    sync("web/embed/colors.js", &[("", &hero)]);
    sync("web/embed/hero.js", &[("running,", &hero[..1])]);
    sync("web/shell/share/embed.mjs", &[("", &[&both(SURFACE)[..], &hero].concat())]);
    sync(
        "web/embed.js",
        &[
            ("--ink:", &both(INK)),
            ("--ground:", &both(BACKGROUND)),
            ("--bar:", &[SURFACE.dark]),
            ("color:", &[ON_ACCENT.dark]),
            ("background:", &[ACCENT.dark]),
        ],
    );
}

#[test]
fn documents_have_the_palette() {
    sync(
        "web/essay/essay.css",
        &[
            ("--ink:", &both(INK)),
            ("--muted:", &both(MUTED)),
            ("--line:", &[OWN, LINE.dark]),
            ("--code:", &[OWN, SURFACE.dark]),
            ("-surface:", &[SURFACE.dark]),
            ("-yours:", &both(YOURS)),
            ("-running:", &both(RUNNING)),
            ("-reserved:", &both(RESERVED)),
            ("-backfilled:", &both(BACKFILLED)),
            ("-failed:", &both(BAD)),
            ("-baseline:", &both(INFO)),
            ("-leader:", &both(ACCENT_TEXT)),
            ("-good:", &both(GOOD)),
            ("-warning:", &both(WARNING)),
            ("stroke:", &[ACCENT.light]),
            ("background:", &[ACCENT.light]),
        ],
    );
    sync(
        "docs/theme/manual.css",
        &[
            ("--panel:", &[OWN, SURFACE.dark]),
            ("--raised:", &[OWN, RAISED.dark]),
            ("--line:", &[OWN, LINE.dark]),
            ("--line-strong:", &[OWN, STRONG_LINE.dark]),
            ("--fg:", &both(INK)),
            ("--muted:", &both(MUTED)),
            ("--accent:", &both(ACCENT)),
            ("--accent-text:", &both(ACCENT_TEXT)),
            ("--links:", &both(INFO)),
            ("--string:", &both(GOOD)),
            ("--search-mark-bg:", &[ACCENT.dark]),
            ("color:", &[ON_ACCENT.dark]),
        ],
    );
    sync(
        "crates/analysis/report/src/report/report.css",
        &[
            ("--muted:", &both(MUTED)),
            ("--panel:", &both(SURFACE)),
            ("--rule:", &[OWN, LINE.dark]),
            ("--good:", &both(GOOD)),
            ("--bad:", &both(BAD)),
            ("--note-rule:", &both(ACCENT)),
        ],
    );
    sync("crates/interaction/classroom/src/report.rs", &[("color:", &[INK.light, MUTED.light])]);
}

#[test]
fn the_poster_and_the_icons_have_the_palette() {
    let page = [BACKGROUND.dark, BACKGROUND.light, INK.dark, INK.light];
    sync("assets/poster/colors.mjs", &[("", &[&ACCOUNTS[..], &page, &[OWN; 16]].concat())]);
    sync("assets/poster/cluster.mjs", &[("', '", &[OWN, OWN, ACCENT.dark])]);
    sync("assets/icons/draw.mjs", &[("", &[SURFACE.dark])]);
    sync("assets/icons/icon.svg", &[("", &[SURFACE.dark, INK.dark, ACCENT.dark, INK.dark, ACCENT.dark])]);
    sync("web/essay/icon.svg", &[("", &[SURFACE.dark, INK.dark, ACCENT.dark, INK.dark, ACCENT.dark])]);
}
