//! What the page shows of an investigation, between the caption and the action bar.

use std::sync::Arc;

use switchyard_actions::thing::Thing;

use super::key_clues::Finding;
use super::notebook::{Notebook, Place};
use super::output::Card;
use super::tools::Tool;
use crate::lab::Control;

#[derive(Clone, Debug, PartialEq)]
pub struct InvestigationView {
    /// The four starting checks. There are none in the steps where the student can't run any.
    pub checks: Vec<Tool>,
    /// What this step has above the cards.
    pub panel: Panel,
    pub notebook: Notebook,
    pub is_answered: bool,
    pub hint: Option<Hint>,
    /// The page scrolls to this place whenever the number changes.
    pub reveal: (u32, Place),
    /// What the picture shows, unless that is the whole cluster, and its name.
    pub subject: Option<(Thing, String)>,
    /// How many checks the student has run.
    pub checks_run: usize,
    /// The result of the last action, for screen readers.
    pub news: String,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Panel {
    None,
    /// Every check, under headings.
    MoreChecks(Vec<(String, Vec<Tool>)>),
    /// Rows of options, and what the chosen cause means.
    Causes(Vec<(String, Vec<Control>)>, &'static str),
    /// Why the student's answer was wrong, if it was, the chain of events, and the score from 0 to 1.
    Verdict(Option<(String, String)>, Vec<HopView>, f64),
    /// A heading, red herrings or repairs, and the check for the one that was chosen.
    Choices(&'static str, Vec<Control>, Option<Arc<Card>>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hint {
    pub text: String,
    pub check: Option<Tool>,
}

/// One step from the cause to the symptom.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HopView {
    pub time: String,
    pub title: String,
    pub text: String,
    pub finding: Finding,
    /// Whether the replay is showing it.
    pub is_current: bool,
}
