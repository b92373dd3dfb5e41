//! Write a scheduler looks like the ordinary cluster. Its editor is a view in Details.

pub(super) use super::cluster::model;
