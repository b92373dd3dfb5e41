//! Why a link can't be opened or made, in one sentence.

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
    #[error("This link doesn't describe a run. A valid link looks like #v=1&lab=backfill.")]
    NoKeys,
    #[error("This link is incomplete or damaged. Ask the sender to resend it, and copy the whole link.")]
    Damaged,
    #[error("This link has a typo or is incomplete: {key} is \"{found}\", but should be {expected}.")]
    Value { key: String, found: String, expected: &'static str },
    #[error("Links don't support {0}. Export the run as a scenario file and send that instead.")]
    Limit(&'static str),
    #[error("This link can't be opened: {0}.")]
    Run(String),
}

impl LinkError {
    pub(super) fn value(key: &str, found: &str, expected: &'static str) -> Self {
        LinkError::Value { key: key.to_owned(), found: shortened(found, QUOTED_CHARS), expected }
    }
}

impl From<switchyard_inputs::Error> for LinkError {
    fn from(cause: switchyard_inputs::Error) -> Self {
        cause.to_string().into()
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
