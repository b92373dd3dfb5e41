//! Handles interruption by Ctrl-C or by a batch scheduler's termination signal.

use std::fs::File;
use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, Once, PoisonError};
use std::{io, process};

use crate::exit::Exit;
use crate::show;

struct OnInterrupt {
    say: String,
    remove: Option<PathBuf>,
}

/// Sets the message to print before exiting on an interrupt.
pub(crate) fn announce(text: String) {
    on_interrupt().say = text;
}

/// Creates the file that an interrupt deletes. The handler waits meanwhile, so it can't miss the file.
pub(crate) fn create_partial_file(
    create: impl FnOnce() -> io::Result<(PathBuf, File)>,
) -> io::Result<(PathBuf, File)> {
    let mut state = on_interrupt();
    create().inspect(|(path, _)| state.remove = Some(path.clone()))
}

pub(crate) fn forget_partial_file() {
    on_interrupt().remove = None;
}

/// Makes a write past `ulimit -f` fail like any other, instead of ending the program.
#[cfg_attr(unix, allow(unsafe_code, reason = "the standard library can't ignore a signal"))]
pub(crate) fn survive_file_size_limit() {
    #[cfg(unix)]
    // SAFETY: ignoring a signal installs no code.
    unsafe {
        libc::signal(libc::SIGXFSZ, libc::SIG_IGN);
    }
}

fn on_interrupt() -> MutexGuard<'static, OnInterrupt> {
    static STATE: Mutex<OnInterrupt> = Mutex::new(OnInterrupt { say: String::new(), remove: None });
    static HANDLER: Once = Once::new();
    HANDLER.call_once(|| {
        let under_nohup = ignore_hangup();
        // Without a handler the program still ends, only silently.
        let _ = ctrlc::set_handler(|| {
            let state = on_interrupt();
            let _ = state.remove.as_ref().map(std::fs::remove_file);
            show::say(&state.say);
            process::exit(Exit::Interrupted as i32);
        });
        if under_nohup {
            ignore_hangup();
        }
    });
    STATE.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Ignores SIGHUP, and returns whether it was already ignored.
#[cfg(unix)]
#[allow(unsafe_code, reason = "no safe interface tells whether a signal is ignored")]
fn ignore_hangup() -> bool {
    // SAFETY: ignoring a signal installs no code, and the previous handler is only compared.
    unsafe { libc::signal(libc::SIGHUP, libc::SIG_IGN) == libc::SIG_IGN }
}

#[cfg(not(unix))]
const fn ignore_hangup() -> bool {
    false
}
