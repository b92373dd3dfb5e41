//! How the engine hands its replays to threads or workers, which only execute them.

use switchyard_inputs::Error;

/// One replay, by its index in a batch.
pub type Task<'a, T> = &'a (dyn Fn(usize) -> Result<T, Error> + Sync);

/// Runs a batch of this many replays, in any order or in parallel, and returns their results in order.
pub type Executor<'a, T> = &'a mut dyn FnMut(usize, Task<'_, T>) -> Result<Vec<T>, Error>;

/// Runs one replay after the other.
pub fn in_order<T>(count: usize, task: Task<'_, T>) -> Result<Vec<T>, Error> {
    (0..count).map(task).collect()
}
