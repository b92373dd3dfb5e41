//! Decides whether a submission's labs are the assigned ones. A submission contains its lab files, so a student can edit them.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use switchyard_lessons::lab::Lab;

use crate::assignment::{Assigned, Assignment};
use crate::check::Checked;
use crate::class::folded;
use crate::gradebook::Status;
use crate::submission::HandIn;

/// Each built-in lab, with the fingerprint of every version of it that a student may have played.
const BUILT_IN: &str = include_str!("built_in_labs.txt");

/// What an assignment asks for, or what a submission claims that it asks for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Rubric {
    title: String,
    version: u64,
    /// The name of each built-in lab, and the fingerprint of any other.
    labs: Vec<String>,
}

/// A hash of the lab's rules, which its wording doesn't affect.
pub fn fingerprint(lab: &Lab) -> String {
    let hash = Sha256::digest(lab.rules());
    format!("{:016x}", hash.iter().take(8).fold(0, |number, &byte| number << 8 | u64::from(byte)))
}

fn built_in_labs() -> impl Iterator<Item = (&'static str, &'static str)> {
    BUILT_IN.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once(' '))
}

/// The lab as the rubric of an assignment in this format version lists it.
fn identify(fingerprint: String, version: u64) -> String {
    let counts = |entry: &str| match entry.split_once(':') {
        Some((retired, last)) => retired == fingerprint && last.parse().is_ok_and(|last| version <= last),
        None => entry == fingerprint,
    };
    let built_in = built_in_labs().find(|(_, entries)| entries.split(' ').any(counts));
    built_in.map_or(fingerprint, |(name, _)| name.to_owned())
}

fn fingerprint_of_file(text: &str) -> Result<String, String> {
    Ok(fingerprint(&Lab::read(text).map_err(|problem| format!("A lab is invalid: {problem}."))?))
}

impl Rubric {
    pub(crate) fn new(hand_in: &HandIn, fingerprints: Vec<String>) -> Rubric {
        let labs = fingerprints.into_iter().map(|lab| identify(lab, hand_in.version)).collect();
        Rubric { title: hand_in.title.clone(), version: hand_in.version, labs }
    }

    /// # Errors
    /// When the assignment names a lab that isn't built in.
    pub fn of_assignment(assignment: &Assignment) -> Result<Rubric, String> {
        let labs = assignment.labs.iter().map(|lab| match lab {
            Assigned::File(text) => Ok(identify(fingerprint_of_file(text)?, assignment.version)),
            Assigned::Name(name) if built_in_labs().any(|(own, _)| own == name) => Ok(name.clone()),
            Assigned::Name(name) => Err(format!(
                "The lab \"{name}\" isn't built in. Give a submission of your own in place of the link."
            )),
        });
        let labs = labs.collect::<Result<_, _>>()?;
        Ok(Rubric { title: assignment.title.clone(), version: assignment.version, labs })
    }

    /// The rubric of the teacher's own submission.
    ///
    /// # Errors
    /// When one of its labs is invalid.
    pub fn of_submission(hand_in: &HandIn) -> Result<Rubric, String> {
        let labs = hand_in.labs.iter().map(|work| fingerprint_of_file(&work.file));
        Ok(Rubric::new(hand_in, labs.collect::<Result<_, _>>()?))
    }

    fn is_built_in(&self) -> bool {
        self.labs.iter().all(|lab| built_in_labs().any(|(name, _)| name == lab))
    }

    /// How many of the labs are the same, or `None` if they can't be compared one by one.
    fn shared_labs(&self, other: &Rubric) -> Option<usize> {
        let same = self.labs.iter().zip(&other.labs).filter(|(own, other)| own == other);
        ((self.version, self.labs.len()) == (other.version, other.labs.len())).then(|| same.count())
    }
}

/// The files, without the points that weren't earned on the `assigned` labs. If no assignment is given, only built-in
/// labs can be trusted, and the files with the same title must agree on them.
pub(crate) fn enforce(files: &[Checked], assigned: &[Rubric]) -> Vec<Checked> {
    let mut claims = BTreeMap::<String, BTreeSet<_>>::new();
    for claim in files.iter().filter_map(|file| file.rubric.as_ref()) {
        claims.entry(folded(&claim.title)).or_default().insert((claim.version, &claim.labs));
    }
    let enforced = |file: &Checked| {
        let Some(claim) = &file.rubric else { return file.clone() };
        let (title, key) = (&claim.title, folded(&claim.title));
        let candidates = assigned.iter().filter(|rubric| folded(&rubric.title) == key);
        match candidates.max_by_key(|rubric| rubric.shared_labs(claim)) {
            Some(rubric) if rubric.shared_labs(claim).is_some() => graded_on(rubric, claim, file, files),
            Some(_) => file.rejected(
                Status::OtherLabs,
                "Its number of labs or its format version differs from the assignment's.".to_owned(),
            ),
            None if !assigned.is_empty() => file.rejected(
                Status::NeedsAssignment,
                format!("The submissions for “{title}” aren't scored, because no assignment has that title."),
            ),
            None if !claim.is_built_in() => file.rejected(
                Status::NeedsAssignment,
                format!(
                    "The submissions for “{title}” aren't scored yet, because a lab in them isn't built in."
                ),
            ),
            None if claims[&key].len() > 1 => file.rejected(
                Status::NeedsAssignment,
                format!("The submissions for “{title}” aren't scored yet, because their labs differ."),
            ),
            None => file.clone(),
        }
    };
    files.iter().map(enforced).collect()
}

fn graded_on(rubric: &Rubric, claim: &Rubric, file: &Checked, all: &[Checked]) -> Checked {
    let mut graded = Checked { rubric: Some(rubric.clone()), ..file.clone() };
    for (index, assigned) in rubric.labs.iter().enumerate().filter(|&(index, lab)| *lab != claim.labs[index])
    {
        // The edited lab can't say what the assigned one is worth.
        let genuine = all.iter().find_map(|other| {
            let theirs = other.rubric.as_ref().filter(|theirs| theirs.version == rubric.version)?;
            other.labs.get(theirs.labs.iter().position(|lab| lab == assigned)?)
        });
        let Some(genuine) = genuine else {
            let lab = &file.rows[index].lab;
            let problem = format!("“{lab}” isn't the assigned lab, and no other submission has that lab.");
            return file.rejected(Status::OtherLabs, problem);
        };
        graded.labs[index] = genuine.untried();
        let row = &mut graded.rows[index];
        let title = &graded.labs[index].title;
        *row = row
            .rejected(Status::OtherLabs, format!("“{title}” was edited or replaced, so it earns no points."));
        row.lab.clone_from(title);
    }
    graded
}
