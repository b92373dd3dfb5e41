//! What the host page, the browser and the visitor's system say about how the page should look.

/// How much of the page is shown around the scene.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Controls {
    #[default]
    Full,
    /// The caption, the scene and one row of actions.
    Minimal,
    /// The caption and the scene.
    None,
}

/// Settings and state from the host page, the browser and the operating system.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[allow(clippy::struct_excessive_bools, reason = "they are independent of each other")]
pub struct Surroundings {
    pub controls: Controls,
    pub framed: bool,
    pub light: bool,
    pub reduced_motion: bool,
    /// Whether the page was in view since the last frame.
    pub in_sight: bool,
    /// Whether the page is in full screen, or `None` if that isn't allowed.
    pub full_screen: Option<bool>,
    pub is_hero: bool,
}

impl Surroundings {
    /// Decodes the bit flags from `web/shell/guest.mjs`.
    pub fn from_bits(bits: u16) -> Self {
        let is_set = |place: u8| bits & (1 << place) != 0;
        Surroundings {
            controls: match (is_set(0), is_set(1)) {
                (true, _) => Controls::Minimal,
                (_, true) => Controls::None,
                _ => Controls::Full,
            },
            framed: is_set(2),
            light: is_set(3),
            reduced_motion: is_set(4),
            in_sight: is_set(5),
            full_screen: is_set(6).then_some(is_set(7)),
            is_hero: is_set(8),
        }
    }
}
