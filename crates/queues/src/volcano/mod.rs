//! The rules of volcano.

mod options;

pub use options::{JobOptions, NetworkTopology, Phase};

use crate::QueueError;
use crate::engine::{Built, Setup};
use crate::manifest::Field;

pub(crate) const API_GROUP: &str = "volcano.sh";

const GPU: &str = "nvidia.com/gpu";

/// Reads a quantity that can't be negative.
fn amount(field: &Field<'_>) -> Result<Option<f64>, QueueError> {
    match field.number()? {
        Some(number) if !(0.0..1e19).contains(&number) => {
            Err(field.error("expected a number from 0 to 2^63"))
        }
        number => Ok(number),
    }
}

/// Names a field for the list of settings that aren't modeled.
fn setting(field: &Field<'_>) -> String {
    field.error("").to_string().trim_end_matches(": .").to_owned()
}

pub(crate) fn build(_: &Setup<'_>, _: bool) -> Result<Built, QueueError> {
    Err(QueueError::new("unfinished".to_owned()))
}
