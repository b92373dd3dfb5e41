//! How the engine hands its replays to threads or workers, which only execute them.

use switchyard_inputs::Error;

use crate::trial::Trial;

/// One replay, by its index in a batch.
pub type Task<'a> = &'a (dyn Fn(usize) -> Result<Trial, Error> + Sync);

/// Runs a batch of this many replays, in any order or in parallel, and returns their results in order.
pub type Executor<'a> = &'a mut dyn FnMut(usize, Task<'_>) -> Result<Vec<Trial>, Error>;

/// Runs one replay after the other.
pub fn in_order(count: usize, task: Task<'_>) -> Result<Vec<Trial>, Error> {
    (0..count).map(task).collect()
}
