//! The parts of `switchyard lab`.

pub(crate) mod input;
pub(crate) mod lesson;
pub(crate) mod rows;
