//! The text that the job list is searched for.

use std::fmt::Write;

use switchyard_model::{JobId, JobSpec, Names};

/// A lowercase query. It is stored inline, because the page's state is copied and compared in every frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Search {
    bytes: [u8; Search::CAPACITY],
    len: usize,
}

impl Default for Search {
    fn default() -> Self {
        Self::EMPTY
    }
}

impl Search {
    pub const CAPACITY: usize = 96;
    pub const EMPTY: Self = Search { bytes: [0; Self::CAPACITY], len: 0 };

    pub fn new(text: &str) -> Self {
        let text = text.trim().to_ascii_lowercase();
        let mut search = Search { len: text.floor_char_boundary(Self::CAPACITY), ..Self::default() };
        search.bytes[..search.len].copy_from_slice(&text.as_bytes()[..search.len]);
        search
    }

    pub fn text(&self) -> &str {
        str::from_utf8(&self.bytes[..self.len]).unwrap_or_default()
    }

    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// People also type a job the way the captions write it, as in "job 7".
    fn term(&self) -> &str {
        self.text().strip_prefix("job ").unwrap_or(self.text())
    }

    /// The job with exactly this name or number.
    pub(super) fn exact(&self, names: &Names) -> Option<JobId> {
        let term = Some(self.term()).filter(|term| !term.is_empty())?;
        let named = names.jobs().find(|(_, name)| name.eq_ignore_ascii_case(term)).map(|(job, _)| job);
        named.or_else(|| term.parse().ok().map(JobId).filter(|job| names.job(*job) == term))
    }

    /// Tests whether a job's name, team or user contains the text. A number only matches the start of a job's name.
    pub(super) fn matcher(&self, names: &Names) -> impl FnMut(&JobSpec) -> bool {
        let (term, has_names, mut name) = (self.term(), names.jobs().next().is_some(), String::new());
        let is_number = term.bytes().all(|byte| byte.is_ascii_digit());
        let contains = move |text: &str| {
            text.as_bytes().windows(term.len()).any(|part| part.eq_ignore_ascii_case(term.as_bytes()))
        };
        move |spec| {
            if term.is_empty() {
                return true;
            }
            if has_names {
                name = names.job(spec.id);
            } else {
                // Reusing the buffer saves an allocation for each job of a long trace.
                name.clear();
                let _ = write!(name, "{}", spec.id);
            }
            match is_number {
                true => name.starts_with(term),
                false => contains(&name) || contains(&spec.account) || contains(&spec.user),
            }
        }
    }
}
