//! What a teacher needs besides the labs, without a server: assignments, submissions and recorded labs. See `docs/teach/class.md`.
//!
//! # Stored formats
//!
//! An assignment's link is `#assignment=DATA&v=1`. `DATA` is JSON, compressed like `z`, with `version` (1 if it is
//! missing), `title` and `labs`. Each lab is `{"name": "backfill.2"}` or `{"file": TEXT}`. A name without an edition
//! means the first one. A link to a student's work adds `work`, which is a submission's `labs` with empty files,
//! compressed in the same way.
//!
//! A submission has its format version in the attribute `data-switchyard-hand-in`. Its only `<script>` element holds
//! JSON with `version`, `name`, `id`, `title`, `date` (UTC), `labs`, and optionally a `partner` with a `name` and an
//! `id`. Each lab has these keys:
//!
//! - **`file`:** The whole lab file, so that checking doesn't depend on the site's labs. It only counts if its rules are those of the
//!   assigned lab.
//! - **`attempts`:** Lists of moves, as in a link's `path`.
//! - **`outcomes`:** For each attempt, its digest and its number of correct answers. Checking ignores them.
//! - **`times`:** When each attempt was last played, in milliseconds since 1970.
//! - **`scripts`:** For each challenge, its `step`, the best `script`, its `time`, and whether it `missed`
//!   the goal. A script that missed isn't run again.
//!
//! A version 1 submission has no `version`, `id`, `date`, `times` or `scripts`.
//!
//! The last line is a checksum of everything before `</script>`. Saving it with other line endings or as UTF-16 doesn't affect
//! it. Attempts that differ only in predictions are the same run, which is replayed once.
//!
//! The text form is the same JSON, compressed with zlib and encoded as Base64, between the lines
//! `BEGIN-SWITCHYARD-SUBMISSION` and `END-SWITCHYARD-SUBMISSION`. It must start within a file's first 16 KiB. HTML tags
//! and white space in it are ignored, so a course site's export of a text box works as it is.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

mod assignment;
mod check;
mod class;
mod export;
mod gradebook;
mod handout;
mod pasted;
mod recording;
mod replays;
mod report;
mod roster;
mod rubric;
mod score;
mod submission;

pub use assignment::{Assigned, Assignment, VERSION, lab_link};
pub use check::{Checked, Checker};
pub use class::{Bar, Chart, Class, Detail, LabSummary, Student};
pub use export::{Export, Format};
pub use gradebook::{COLUMNS, Gradebook, Row, Status, is_gradebook};
pub use handout::Handout;
pub use recording::{Listed, Recorded, Recording, Stop, StopAnswer, check_start};
pub use replays::Replays;
pub use roster::Column;
pub use rubric::{Rubric, fingerprint};
pub use score::{GradedStep, Kind, Standing};
pub use submission::{Author, HandIn, MOST_BYTES, Solution, Work, work_in_link, work_link};

/// Said wherever submissions are written or checked.
pub const DISCLAIMER: &str =
    "Checking a submission verifies its runs, not who made them or whether they had help.";
