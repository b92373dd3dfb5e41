//! Plays the recordings of kai.
