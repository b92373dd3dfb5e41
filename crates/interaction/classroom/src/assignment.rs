//! An assignment: a title and some labs, all of it in a link.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_lessons::lab::{Lab, LabList};
use switchyard_link::{Link, LinkError, Writer, pack, unpack};

/// The latest version of assignments and submissions.
pub const VERSION: u64 = 4;
const KEY: &str = "assignment";
pub(crate) const MOST_LABS: usize = 40;
/// The maximum length of a title or a student's name.
const MOST_CHARACTERS: usize = 100;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assignment {
    /// The format version, which decides how submissions are scored. Version 1 is left out, because the page finds stored work by
    /// this JSON.
    #[serde(default = "first_version", skip_serializing_if = "is_first_version")]
    pub version: u64,
    pub title: String,
    pub labs: Vec<Assigned>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Assigned {
    /// One of the site's labs.
    Name(String),
    /// The contents of a lab file.
    File(String),
}

impl Assignment {
    /// The fragment of its link, without `#`.
    ///
    /// # Errors
    /// When it is incomplete, or too large for a link.
    pub fn link(&self) -> Result<String, String> {
        self.check()?;
        pack(KEY, &serde_json::to_string(self).map_err(|error| error.to_string())?).map_err(|_| {
            "These lab files don't fit in one link. Split them into several assignments.".to_owned()
        })
    }

    /// # Errors
    /// When the link is damaged.
    pub fn of_link(fragment: &str) -> Result<Self, String> {
        let text = unpack(KEY, fragment).map_err(|error| error.to_string())?;
        let assignment: Self = serde_json::from_str(&text).map_err(|_| LinkError::Damaged.to_string())?;
        assignment.check().map(|()| assignment)
    }

    fn check(&self) -> Result<(), String> {
        if !(1..=VERSION).contains(&self.version) {
            return Err("This assignment needs a newer version of Switchyard.".to_owned());
        }
        check_name("title", &self.title)?;
        if !(1..=MOST_LABS).contains(&self.labs.len()) {
            return Err(format!("Choose between 1 and {MOST_LABS} labs."));
        }
        self.labs.iter().try_for_each(|lab| match lab {
            Assigned::Name(name) => LabList::path_of(name).map(drop),
            Assigned::File(text) => lab_link(text).map(drop),
        })
    }
}

pub(crate) const fn first_version() -> u64 {
    1
}

pub(crate) const fn is_first_version(version: &u64) -> bool {
    *version == 1
}

pub(crate) fn check_name(what: &str, name: &str) -> Result<(), String> {
    if name.trim().is_empty() || name.chars().count() > MOST_CHARACTERS {
        return Err(format!("Enter a {what} of up to {MOST_CHARACTERS} characters."));
    }
    Ok(())
}

/// A lab file as it was read, and the fragment of a link that contains it.
///
/// # Errors
/// When the file is invalid, or too large for a link.
pub fn lab_link(text: &str) -> Result<(Arc<Lab>, String), String> {
    let lab = Arc::new(Lab::read(text).map_err(|problem| format!("The lab is invalid: {problem}."))?);
    let link = Writer::default().write(&Link::to_lab(Arc::clone(&lab))).map_err(|error| match error {
        LinkError::Limit(what) => {
            format!("The lab doesn't fit in a link, because links don't support {what}.")
        }
        other => other.to_string(),
    })?;
    Ok((lab, link))
}
