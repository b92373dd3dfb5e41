//! A large number with its label: what a fault has cost, or the result of a scene.

use crate::captions::Tone;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cost {
    pub label: &'static str,
    pub value: String,
    pub unit: String,
    /// How the number is calculated.
    pub detail: String,
    /// The metric's definition.
    pub about: &'static str,
    pub tone: Tone,
}
