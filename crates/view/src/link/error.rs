//! Why a link can't be opened or made, in one sentence.

use thiserror::Error;

/// So much of a link's own text is quoted in a sentence.
const QUOTED_CHARS: usize = 40;
const CAUSE_CHARS: usize = 300;

#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum LinkError {
    #[error("This link was made by a newer Switchyard (format {0}); open it on the site that it came from.")]
    Newer(u64),
    #[error("This link names no run; one that does looks like #v=1&lab=backfill.")]
    NoKeys,
    #[error("This link was cut short or changed on its way; ask for it again, and copy all of it.")]
    Damaged,
    #[error("This link is mistyped or cut short: {key} is \"{found}\", and should be {expected}.")]
    Value { key: String, found: String, expected: &'static str },
    #[error("A link can't have {0}; send the run as a file instead (Export, Scenario).")]
    Limit(&'static str),
    #[error("This link can't be opened: {0}.")]
    Run(String),
}

impl LinkError {
    pub(super) fn value(key: &str, found: &str, expected: &'static str) -> Self {
        LinkError::Value { key: key.to_owned(), found: shortened(found, QUOTED_CHARS), expected }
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
