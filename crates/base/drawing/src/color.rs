//! Colors by role. Each painter chooses the actual values, so one drawing works on light and dark pages.

use crate::palette::{self, Themed, themed};

/// A color by its role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "docs/embed/figures.md lists the roles")]
pub enum Color {
    Ink,
    Muted,
    Surface,
    Yours,
    Running,
    Reserved,
    Backfilled,
    Failed,
    Baseline,
    Now,
    Leader,
    Good,
    Warning,
    /// The page behind a diagram that has no panel.
    Backdrop,
    /// Divider lines and empty tracks.
    Divider,
    /// The outline of a neutral box.
    Border,
    /// Secondary shapes. The contrast is too low for text.
    Faint,
    /// One of several things that are compared. The colors repeat after [`Color::SERIES`].
    Series(usize),
    /// An account's color in the scene.
    Account(u8),
    /// Text on an account's color.
    OnAccount(u8),
    /// A Raft term's color. The colors repeat after [`Color::TERMS`].
    Term(u64),
    /// Text on a term's color.
    OnTerm,
}

/// Based on Okabe and Ito's palette for color-blind readers.
const SERIES: [(&str, Themed); Color::SERIES] = [
    ("c0", palette::INFO),
    ("c1", themed(0xC2_410C, 0xFF_A45C)),
    ("c2", palette::GOOD),
    ("c3", themed(0x8A_3FA0, 0xD9_A3EE)),
    ("c4", palette::ACCENT_TEXT),
    ("c5", themed(0x0B_7A8A, 0x6F_DCEB)),
    ("c6", themed(0xB8_325A, 0xFF_9DBB)),
    ("c7", themed(0x4A_5568, 0xC3_CEDF)),
];

impl Color {
    /// The number of different series colors.
    pub const SERIES: usize = 8;
    /// The number of different term colors.
    pub const TERMS: u64 = palette::TERMS.len() as u64;

    /// The roles that the `<switch-yard>` element has CSS variables for. A figure can't use any others.
    pub const IN_FIGURES: [Color; 13] = [
        Color::Ink,
        Color::Muted,
        Color::Surface,
        Color::Yours,
        Color::Running,
        Color::Reserved,
        Color::Backfilled,
        Color::Failed,
        Color::Baseline,
        Color::Now,
        Color::Leader,
        Color::Good,
        Color::Warning,
    ];

    /// Its name in CSS classes and variables.
    pub const fn name(self) -> &'static str {
        self.css().0
    }

    /// Its default value on a light or dark page, such as `#1a2230`.
    pub fn hex(self, is_dark: bool) -> String {
        format!("#{:06x}", self.css().1.rgb(is_dark))
    }

    /// A value between the light and the dark one, for a page whose background is unknown.
    pub fn midtone(self) -> String {
        let Themed { light, dark } = self.css().1;
        let channel = |shift: u32| (2 * ((light >> shift) & 0xff) + ((dark >> shift) & 0xff)) / 3;
        format!("#{:02x}{:02x}{:02x}", channel(16), channel(8), channel(0))
    }

    /// The color for text on a solid fill of this color.
    pub const fn contrasting(self) -> Color {
        match self {
            Color::Account(number) => Color::OnAccount(number),
            Color::Term(_) => Color::OnTerm,
            Color::Backdrop | Color::Divider | Color::Border => Color::Ink,
            _ => Color::Surface,
        }
    }

    /// The color for text on the background that refers to a shape of this color. Some colors are too pale to read.
    pub const fn readable(self) -> Color {
        match self {
            Color::Account(_) | Color::Term(_) => Color::Ink,
            Color::Now => Color::Leader,
            other => other,
        }
    }

    /// The color's CSS name, and its light and dark values.
    const fn css(self) -> (&'static str, Themed) {
        match self {
            Color::Ink => ("ink", palette::INK),
            Color::Muted => ("muted", palette::MUTED),
            Color::OnAccount(_) => Color::OnTerm.css(),
            Color::Surface => ("surface", palette::SURFACE),
            Color::OnTerm => ("on-term", palette::ON_TERM),
            Color::Yours => ("yours", palette::YOURS),
            Color::Running => ("running", palette::RUNNING),
            Color::Reserved => ("reserved", palette::RESERVED),
            Color::Backfilled => ("backfilled", palette::BACKFILLED),
            Color::Failed => ("failed", palette::BAD),
            Color::Baseline => ("baseline", palette::INFO),
            Color::Now => ("now", palette::ACCENT),
            Color::Leader => ("leader", palette::ACCENT_TEXT),
            Color::Backdrop => ("backdrop", palette::BACKGROUND),
            Color::Divider => ("divider", palette::LINE),
            Color::Border => ("border", palette::STRONG_LINE),
            Color::Faint => ("faint", palette::FAINT),
            Color::Good => ("good", palette::GOOD),
            Color::Warning => ("warning", palette::WARNING),
            Color::Series(index) => SERIES[index % Color::SERIES],
            Color::Account(number) => {
                let index = number as usize % palette::ACCOUNTS.len();
                (
                    ["a0", "a1", "a2", "a3", "a4", "a5", "a6", "a7"][index],
                    themed(palette::ACCOUNTS[index], palette::ACCOUNTS[index]),
                )
            }
            Color::Term(term) => {
                let index = (term.saturating_sub(1) % Color::TERMS) as usize;
                (["t0", "t1", "t2", "t3", "t4", "t5", "t6", "t7", "t8", "t9"][index], palette::TERMS[index])
            }
        }
    }
}
