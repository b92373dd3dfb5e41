//! Released names that have been replaced.

use crate::Reason;

impl Reason {
    /// The [`Display`](std::fmt::Display) sentence.
    #[deprecated(note = "JSON output has the same wording as text, so use `to_string`")]
    pub fn json_sentence(&self) -> String {
        self.to_string()
    }

    /// The [`remedy`](Reason::remedy).
    #[deprecated(note = "JSON output has the same wording as text, so use `remedy`")]
    pub fn json_remedy(&self) -> String {
        self.remedy()
    }
}
