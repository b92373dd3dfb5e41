//! The switch for the scheduler's caches and shortcuts.
//!
//! A shortcut must not change any decision. Code that takes one asks [`are_on`] first, and otherwise does the work in full, so
//! that `tests.rs` can compare the two on random inputs. Outside this crate's unit tests, the answer is a constant.

#[cfg(test)]
mod random_case;
#[cfg(test)]
mod tests;

#[cfg(test)]
thread_local!(static ARE_ON: std::cell::Cell<bool> = const { std::cell::Cell::new(true) });

/// Whether a cached result may be used, and work may be skipped.
#[cfg(not(test))]
pub(crate) const fn are_on() -> bool {
    true
}

#[cfg(test)]
pub(crate) fn are_on() -> bool {
    ARE_ON.get()
}

/// Runs `work` without any shortcut, and with the reference implementations of Slurm's planners.
#[cfg(test)]
pub(crate) fn without<T>(work: impl FnOnce() -> T) -> T {
    ARE_ON.set(false);
    let result = work();
    ARE_ON.set(true);
    result
}
