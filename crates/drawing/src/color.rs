//! Colors by role. Each painter chooses the actual values, so one drawing works on light and dark pages.

/// A color by its role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "docs/reference/figures.md lists the roles")]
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
    /// One of several things that are compared. The colors repeat after [`Color::SERIES`].
    Series(usize),
    /// An account's color in the scene.
    Account(u8),
    /// Text on an account's color.
    OnAccount(u8),
    /// A Raft term's color in the scene.
    Term(u64),
    /// Text on a term's color.
    OnTerm,
}

/// Based on Okabe and Ito's palette for color-blind readers.
const SERIES: [[&str; 3]; Color::SERIES] = [
    ["c0", "#1f5fbf", "#8ec3ff"],
    ["c1", "#c2410c", "#ffa45c"],
    ["c2", "#167a4f", "#7fe0b0"],
    ["c3", "#8a3fa0", "#d9a3ee"],
    ["c4", "#8a5f00", "#f4c550"],
    ["c5", "#0b7a8a", "#6fdceb"],
    ["c6", "#b8325a", "#ff9dbb"],
    ["c7", "#4a5568", "#c3cedf"],
];

impl Color {
    /// The number of different series colors.
    pub const SERIES: usize = 8;

    /// The roles that the `<switch-yard>` element has CSS variables for. A figure can't use any others.
    pub const IN_FIGURES: [Color; 11] = [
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
    ];

    /// Its name in CSS classes and variables.
    pub const fn name(self) -> &'static str {
        self.css()[0]
    }

    /// Its default value on a light or dark page, such as `#1a2230`.
    pub const fn hex(self, is_dark: bool) -> &'static str {
        self.css()[if is_dark { 2 } else { 1 }]
    }

    /// A value between the light and the dark one, for a page whose background is unknown.
    pub fn midtone(self) -> String {
        let [light, dark] =
            [false, true].map(|is_dark| u32::from_str_radix(&self.hex(is_dark)[1..], 16).unwrap_or(0));
        let channel = |shift: u32| (2 * ((light >> shift) & 0xff) + ((dark >> shift) & 0xff)) / 3;
        format!("#{:02x}{:02x}{:02x}", channel(16), channel(8), channel(0))
    }

    /// The color for text on a solid fill of this color.
    pub const fn contrasting(self) -> Color {
        match self {
            Color::Account(number) => Color::OnAccount(number),
            Color::Term(_) => Color::OnTerm,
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

    /// The name, the light value and the dark value. Outside the page, accounts and terms use the series colors.
    const fn css(self) -> [&'static str; 3] {
        match self {
            Color::Ink => ["ink", "#1a2230", "#e9eef6"],
            Color::Muted => ["muted", "#565f6e", "#a2afc4"],
            Color::Surface | Color::OnAccount(_) | Color::OnTerm => ["surface", "#ffffff", "#121a28"],
            Color::Yours => ["yours", "#c2226f", "#f078b8"],
            Color::Running => ["running", "#3567c2", "#4fa3f0"],
            Color::Reserved => ["reserved", "#7a3fc4", "#b39bf5"],
            Color::Backfilled => ["backfilled", "#17785f", "#3db89a"],
            Color::Failed => ["failed", "#be2f1a", "#ff7a66"],
            Color::Baseline => ["baseline", "#1f5fbf", "#8ec3ff"],
            Color::Now => ["now", "#e0a310", "#f4c550"],
            Color::Leader => ["leader", "#8a5f00", "#f4c550"],
            Color::Good => SERIES[2],
            Color::Warning => SERIES[1],
            Color::Series(index) => SERIES[index % Color::SERIES],
            Color::Account(number) => SERIES[number as usize % Color::SERIES],
            Color::Term(term) => SERIES[term as usize % Color::SERIES],
        }
    }
}
