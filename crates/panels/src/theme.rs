//! Dark or light: which of the two looks the page wears.

/// The look of the page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// A lit model at dusk.
    #[default]
    Dark,
    /// A paper model on a desk.
    Light,
}

impl Theme {
    #[must_use]
    pub const fn other(self) -> Self {
        match self {
            Theme::Dark => Theme::Light,
            Theme::Light => Theme::Dark,
        }
    }
}
