//! Runs tasks on several threads. The calling thread handles each result as it arrives.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError, mpsc};
use std::time::Duration;

use crate::{Error, Session, StopCheck};

/// How often a [`Pool`] asks whether to stop.
const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// The number of threads to use, which defaults to the number of cores.
pub fn threads(given: Option<u16>) -> usize {
    given.map_or_else(|| std::thread::available_parallelism().map_or(1, usize::from), usize::from)
}

/// Calls `work` for each of `tasks` on up to `threads` threads, and `done` with each result in the order of completion.
/// Stops at the first error of either.
pub fn each<T: Send, E: Send>(
    threads: usize,
    tasks: &[usize],
    work: impl Fn(usize) -> Result<T, E> + Sync,
    mut done: impl FnMut(usize, T) -> Result<(), E>,
) -> Result<(), E> {
    let next = AtomicUsize::new(0);
    let stop = AtomicBool::new(false);
    let (send, receive) = mpsc::channel();
    std::thread::scope(|scope| {
        for _ in 0..threads.min(tasks.len()) {
            let send = send.clone();
            let (next, stop, work) = (&next, &stop, &work);
            scope.spawn(move || {
                while !stop.load(Ordering::Relaxed)
                    && let Some(&task) = tasks.get(next.fetch_add(1, Ordering::Relaxed))
                {
                    if send.send((task, work(task))).is_err() {
                        break;
                    }
                }
            });
        }
        drop(send);
        let handled = receive.iter().try_for_each(|(task, result)| done(task, result?));
        stop.store(true, Ordering::Relaxed);
        handled
    })
}

/// The results of `work` for `0..count`, in that order. `tick` is called after each task.
pub fn map<T: Send, E: Send>(
    threads: usize,
    count: usize,
    work: impl Fn(usize) -> Result<T, E> + Sync,
    mut tick: impl FnMut(),
) -> Result<Vec<T>, E> {
    let mut done = BTreeMap::new();
    each(threads, &(0..count).collect::<Vec<_>>(), work, |task, result| {
        tick();
        done.insert(task, result);
        Ok(())
    })?;
    Ok(done.into_values().collect())
}

/// Runs batches of replays on threads, for a session whose stop check only works on its own thread, as Python's does.
pub struct Pool {
    threads: usize,
    should_stop: StopCheck,
    /// The stop flag for worker threads, which can't call the session's stop check.
    is_stopped: Arc<AtomicBool>,
}

impl Pool {
    /// Takes over the session's stop check, so create it before resolving a run. `given` is as in [`threads`].
    pub fn new(given: Option<u16>, session: &mut Session) -> Pool {
        let threads = if cfg!(target_family = "wasm") { 1 } else { threads(given) };
        let pool = Pool { threads, should_stop: session.stop_check(), is_stopped: Arc::default() };
        if threads > 1 {
            let is_stopped = Arc::clone(&pool.is_stopped);
            session.set_stop_check(Arc::new(move || is_stopped.load(Ordering::Relaxed)));
        }
        pool
    }

    /// The results of the tasks `0..count`, or the error of the first one that fails, whatever the number of threads.
    pub fn run<T: Send>(
        &self,
        count: usize,
        task: &(dyn Fn(usize) -> Result<T, Error> + Sync),
    ) -> Result<Vec<T>, Error> {
        let check = || if (self.should_stop)() { Err(Error::Interrupted) } else { Ok(()) };
        if cfg!(target_family = "wasm") || self.threads == 1 {
            return (0..count).map(|index| check().and_then(|()| task(index))).collect();
        }
        check()?;
        let errors = Mutex::new(BTreeMap::new());
        let work = |index: usize| {
            let is_stopped = self.is_stopped.load(Ordering::Relaxed);
            let result = if is_stopped { Err(Error::Interrupted) } else { task(index) };
            result.map_err(|error| {
                errors.lock().unwrap_or_else(PoisonError::into_inner).insert(index, error);
            })
        };
        let (send, receive) = mpsc::channel();
        let results = std::thread::scope(|scope| {
            scope.spawn(move || send.send(map(self.threads, count, work, || ()).ok()).is_ok());
            loop {
                match receive.recv_timeout(POLL_INTERVAL) {
                    Err(mpsc::RecvTimeoutError::Timeout) => {
                        self.is_stopped.fetch_or(check().is_err(), Ordering::Relaxed);
                    }
                    finished => break finished.ok().flatten(),
                }
            }
        });
        if self.is_stopped.swap(false, Ordering::Relaxed) {
            return Err(Error::Interrupted);
        }
        let first = errors.into_inner().unwrap_or_else(PoisonError::into_inner).into_values().next();
        results.ok_or(first.unwrap_or(Error::Interrupted))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_task_is_done_once_whatever_the_number_of_threads() {
        let tasks: Vec<usize> = (0..100).collect();
        for threads in [1, 3, 200] {
            let mut seen = Vec::new();
            let all = each(
                threads,
                &tasks,
                |task| Ok::<_, ()>(task * 2),
                |task, twice| {
                    seen.push((task, twice));
                    Ok(())
                },
            );
            seen.sort_unstable();
            assert_eq!((all, seen), (Ok(()), (0..100).map(|task| (task, task * 2)).collect()));
        }
    }

    #[test]
    fn a_pool_reports_the_first_task_that_fails_even_if_it_fails_last() {
        let has_failed = AtomicBool::new(false);
        let task = |index: usize| -> Result<(), Error> {
            while index == 0 && !has_failed.load(Ordering::Relaxed) {
                std::thread::yield_now();
            }
            has_failed.store(true, Ordering::Relaxed);
            Err(Error::Usage(index.to_string()))
        };
        let result = Pool::new(Some(2), &mut Session::default()).run(2, &task);
        assert_eq!(result.map_err(|error| error.to_string()), Err("0".to_owned()));
    }

    #[test]
    fn the_first_error_stops_it() {
        let tasks: Vec<usize> = (0..1000).collect();
        let mut handled = 0;
        let fails = |task| if task == 5 { Err("five") } else { Ok(()) };
        let end = each(1, &tasks, fails, |_, ()| {
            handled += 1;
            Ok(())
        });
        assert_eq!((end, handled), (Err("five"), 5));
        assert_eq!(each(2, &tasks, |_| Ok(()), |_, ()| Err("full")), Err("full"));
    }
}
