//! What the presenter view shows, and its names in links.

/// The demonstrations, in the order in which the presenter view offers them.
const NAMES: [&str; 5] = ["election", "partition", "node-failure", "backfill", "quorums"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Presentation {
    Menu,
    Demonstration(usize),
}

impl Presentation {
    pub const DEMONSTRATIONS: usize = NAMES.len();

    pub fn read(name: &str) -> Option<Self> {
        let index = NAMES.iter().position(|known| *known == name);
        index.map(Self::Demonstration).or((name == "menu").then_some(Self::Menu))
    }

    /// The value of the `present` key.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Menu => "menu",
            Self::Demonstration(index) => NAMES[index],
        }
    }
}
