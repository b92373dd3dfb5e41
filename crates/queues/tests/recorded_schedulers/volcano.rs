//! Plays the recordings of volcano.
