//! Why a link can't be opened or made, in one sentence.

use switchyard_controls::scenes::KeyError;
use switchyard_model::SimTime;
use thiserror::Error;

/// The number of characters of a link to quote in an error.
const QUOTED_CHARS: usize = 40;
const CAUSE_CHARS: usize = 300;

#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum LinkError {
    #[error(
        "This link was created by a newer version of Switchyard (format {0}). Open it on the site it came from."
    )]
    Newer(u64),
    #[error("This link doesn't describe a run. A valid link looks like #v=2&lab=backfill.")]
    NoKeys,
    #[error("This link is incomplete or damaged. Ask the sender to resend it, and copy the whole link.")]
    Damaged,
    #[error("This link has a typo or is incomplete: {key} is \"{found}\", but should be {expected}.")]
    Value { key: String, found: String, expected: &'static str },
    #[error("Links don't support {0}. Export the run as a scenario file and send that instead.")]
    Limit(&'static str),
    #[error("This link can't be opened: {0}.")]
    Run(String),
    /// The error is in one of the link's actions.
    #[error("{error}")]
    Action {
        at: SimTime,
        /// Why the cluster rejected it, or `None` if it can't be read.
        reason: Option<String>,
        error: Box<LinkError>,
    },
}

impl LinkError {
    pub(super) fn rejected(at: SimTime, reason: &str) -> Self {
        let reason = shortened(reason.trim_end_matches('.'), CAUSE_CHARS);
        let error = format!(
            "its action at {} s was rejected ({reason})",
            switchyard_actions::fragment::moment_text(at)
        );
        LinkError::Action { at, reason: Some(reason), error: Box::new(error.into()) }
    }

    /// Adds the time of an action that can't be read, if it has one.
    pub(super) fn in_action(self) -> Self {
        let LinkError::Value { found, .. } = &self else { return self };
        match found.split_once(':').and_then(|(at, _)| switchyard_actions::fragment::moment(at)) {
            Some(at) => LinkError::Action { at, reason: None, error: Box::new(self) },
            None => self,
        }
    }

    pub(super) fn value(key: &str, found: &str, expected: &'static str) -> Self {
        LinkError::Value { key: key.to_owned(), found: shortened(found, QUOTED_CHARS), expected }
    }
}

impl From<switchyard_inputs::Error> for LinkError {
    fn from(cause: switchyard_inputs::Error) -> Self {
        cause.to_string().into()
    }
}

impl From<KeyError> for LinkError {
    fn from(cause: KeyError) -> Self {
        match cause {
            KeyError::Value { key, found, expected } => LinkError::value(key, &found, expected),
            KeyError::Other(clause) => clause.into(),
        }
    }
}

impl From<String> for LinkError {
    fn from(cause: String) -> Self {
        LinkError::Run(shortened(cause.trim_end_matches('.'), CAUSE_CHARS))
    }
}

fn shortened(text: &str, most: usize) -> String {
    let kept = text.chars().take(most).map(|c| if c.is_control() { ' ' } else { c });
    kept.chain(text.chars().nth(most).map(|_| '…')).collect()
}
