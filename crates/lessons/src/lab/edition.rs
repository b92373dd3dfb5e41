//! Links and assignments replay a lab's steps, so a built-in lab whose steps change gets a new file, such as `backfill.2.json`.

use switchyard_actions::intent::LabIntent;

use super::{Control, LabView};

/// The built-in labs that have a second edition. Captions link to labs before their list has been downloaded, so this repeats the
/// `edition` keys of that list.
const REVISED: [&str; 9] = [
    "backfill",
    "time-limits",
    "fair-share",
    "checkpoints",
    "leader-lost",
    "minority",
    "partition",
    "packing",
    "inference",
];

/// A lab's name without its edition.
pub fn base_name(name: &str) -> &str {
    name.split_once('.').filter(|(_, edition)| edition.parse::<u8>().is_ok()).map_or(name, |(base, _)| base)
}

/// Adds the latest edition to a name that has none.
pub fn latest_edition(name: &str) -> String {
    if REVISED.contains(&name) { format!("{name}.2") } else { name.to_owned() }
}

impl LabView {
    /// On the first step of the built-in lab with this name, points out a later edition if there is one.
    pub fn offer_latest_edition(&mut self, name: &str) {
        if REVISED.contains(&name) && !self.can_go_back && self.progress.is_none() {
            self.buttons
                .push(Control::staying("Try the hands-on edition", LabIntent::Open(latest_edition(name))));
        }
    }
}
