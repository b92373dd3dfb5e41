//! Links and assignments replay a lab's steps, so a built-in lab whose steps change gets a new file, such as `backfill.2.json`.

use switchyard_controls::intent::LabIntent;

use super::{Control, LabView};

/// The built-in labs that have several editions, each with its latest. Captions link to labs before their list has been downloaded, so this repeats the
/// `edition` keys of that list.
const REVISED: [(&str, u8); 20] = [
    ("backfill", 2),
    ("time-limits", 4),
    ("fair-share", 4),
    ("own-scheduler", 2),
    ("checkpoints", 4),
    ("leader-lost", 2),
    ("minority", 2),
    ("partition", 4),
    ("packing", 2),
    ("inference", 4),
    // The electives.
    ("priorities", 2),
    ("placement", 2),
    ("mig", 3),
    ("figure-8", 2),
    ("gangs", 2),
    ("quotas", 2),
    ("five-schedulers", 3),
    ("broken-storage", 2),
    ("key-rotation", 3),
    ("absent-evidence", 2),
];

/// A lab's name without its edition.
pub fn base_name(name: &str) -> &str {
    name.split_once('.').filter(|(_, edition)| edition.parse::<u8>().is_ok()).map_or(name, |(base, _)| base)
}

/// Adds the latest edition to a name that has none.
pub fn latest_edition(name: &str) -> String {
    REVISED
        .iter()
        .find(|(base, _)| *base == name)
        .map_or_else(|| name.to_owned(), |(_, edition)| format!("{name}.{edition}"))
}

impl LabView {
    /// On the first step of the built-in lab with this name, points out a later edition if there is one.
    pub fn offer_latest_edition(&mut self, name: &str) {
        let latest = latest_edition(base_name(name));
        if latest != name && latest != base_name(name) && !self.can_go_back && self.progress.is_none() {
            self.buttons.push(Control::staying("Try the latest edition", LabIntent::Open(latest)));
        }
    }
}
