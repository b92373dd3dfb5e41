//! Plays the recordings of kueue.
