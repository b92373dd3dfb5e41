//! A run's contact with the outside: where its files come from, where its notes go, and whether it should stop.

use std::collections::BTreeMap;
use std::io::{self, BufRead, BufReader, Cursor};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::SystemTime;

use switchyard_traces::Keep;

use crate::{WarningKind, WarningListener};

const BUFFER_BYTES: usize = 1 << 18;
const HAS_SYSTEM: bool = cfg!(not(target_family = "wasm"));

/// Called often during a run, which ends with [`Error::Interrupted`](crate::Error::Interrupted) if it returns true.
pub type StopCheck = Arc<dyn Fn() -> bool + Send + Sync>;

/// By default, a session reads from the disk, collects its notes, and never stops a run.
#[derive(Clone)]
pub struct Session {
    /// In-memory files, which hide the files with the same paths on the disk.
    in_memory: BTreeMap<PathBuf, Arc<[u8]>>,
    notes: Notes,
    listener: fn(&str),
    on_read: fn(&Path),
    should_stop: StopCheck,
    on_warning: WarningListener,
    keep: Keep,
    has_schedulers: bool,
}

/// Any read of a file can add a note, and the runs of a sweep share one session.
#[derive(Default)]
struct Notes(Mutex<Vec<String>>);

impl Notes {
    fn lock(&self) -> MutexGuard<'_, Vec<String>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Clone for Notes {
    fn clone(&self) -> Notes {
        Notes(Mutex::new(self.lock().clone()))
    }
}

impl Default for Session {
    fn default() -> Session {
        Session {
            in_memory: BTreeMap::new(),
            notes: Notes::default(),
            listener: |_| (),
            on_read: |_| (),
            should_stop: Arc::new(|| false),
            on_warning: Arc::new(|_, _| ()),
            keep: Keep::Nothing,
            has_schedulers: false,
        }
    }
}

impl Session {
    /// Also passes each new note to `listener`.
    #[must_use]
    pub fn with_listener(self, listener: fn(&str)) -> Session {
        Session { listener, ..self }
    }

    /// Passes the path of each file that is opened to `on_read`.
    #[must_use]
    pub fn with_read_listener(self, on_read: fn(&Path)) -> Session {
        Session { on_read, ..self }
    }

    pub fn set_stop_check(&mut self, should_stop: StopCheck) {
        self.should_stop = should_stop;
    }

    pub fn stop_check(&self) -> StopCheck {
        Arc::clone(&self.should_stop)
    }

    /// Asks for at least this much of the tables that are read from now on.
    pub fn keep(&mut self, keep: Keep) {
        self.keep = self.keep.max(keep);
    }

    /// Says whether a run has a custom scheduler. Only then is it worth the memory to keep a table's extra columns.
    pub const fn expect_schedulers(&mut self, has_any: bool) {
        self.has_schedulers |= has_any;
    }

    pub const fn has_schedulers(&self) -> bool {
        self.has_schedulers
    }

    pub const fn kept(&self) -> Keep {
        if self.has_schedulers { Keep::Columns } else { self.keep }
    }

    /// The callback for warnings that are only of use while a long run is under way, and so aren't recorded.
    pub const fn listener(&self) -> fn(&str) {
        self.listener
    }

    /// Records a note, unless it has come up before: many runs have the same to say.
    pub fn say(&self, note: String) {
        let mut notes = self.notes.lock();
        if !notes.contains(&note) {
            (self.listener)(&note);
            notes.push(note);
        }
    }

    pub fn set_warning_listener(&mut self, listener: WarningListener) {
        self.on_warning = listener;
    }

    pub fn warning_listener(&self) -> WarningListener {
        Arc::clone(&self.on_warning)
    }

    /// Passes a warning to the library's listener. The command has none, because its notes and results say the same.
    pub fn warn(&self, kind: WarningKind, message: &str) {
        (self.on_warning)(kind, message);
    }

    pub fn say_all(&self, notes: impl IntoIterator<Item = String>) {
        notes.into_iter().for_each(|note| self.say(note));
    }

    pub fn into_notes(self) -> Vec<String> {
        std::mem::take(&mut self.notes.lock())
    }

    pub fn add_file(&mut self, path: PathBuf, contents: Arc<[u8]>) {
        self.in_memory.insert(path, contents);
    }

    pub fn is_file(&self, path: &Path) -> bool {
        self.in_memory.contains_key(path) || path.is_file()
    }

    pub fn exists(&self, path: &Path) -> bool {
        self.in_memory.contains_key(path) || path.exists()
    }

    /// A folder's entries, if it exists.
    pub fn entries_of(&self, folder: &Path) -> Option<Vec<PathBuf>> {
        let own: Vec<_> =
            self.in_memory.keys().filter(|path| path.parent() == Some(folder)).cloned().collect();
        if !own.is_empty() {
            return Some(own);
        }
        Some(folder.join(".").read_dir().ok()?.flatten().map(|entry| entry.path()).collect())
    }

    /// The Unix time at which a file was last changed, or else the current time where there is a clock.
    pub fn written_at(&self, path: Option<&Path>) -> Option<u64> {
        let on_disk = path.filter(|path| !self.in_memory.contains_key(*path));
        let changed = on_disk.and_then(|path| path.metadata().ok()?.modified().ok());
        let written = changed.or_else(|| HAS_SYSTEM.then(SystemTime::now))?;
        Some(written.duration_since(SystemTime::UNIX_EPOCH).ok()?.as_secs())
    }

    /// Opens a file for reading, without decoding it. Every input is opened here.
    pub fn raw(&self, path: &Path) -> io::Result<Box<dyn BufRead>> {
        if let Some(contents) = self.in_memory.get(path) {
            return Ok(Box::new(Cursor::new(Arc::clone(contents))));
        } else if !HAS_SYSTEM {
            return Err(io::Error::new(io::ErrorKind::NotFound, "no file with this name was passed in"));
        }
        (self.on_read)(path);
        if path.as_os_str() == "-" {
            return Ok(Box::new(BufReader::with_capacity(BUFFER_BYTES, io::stdin())));
        }
        let file = std::fs::File::open(path)?;
        if file.metadata().is_ok_and(|data| data.is_dir()) {
            return Err(io::ErrorKind::IsADirectory.into());
        }
        Ok(Box::new(BufReader::with_capacity(BUFFER_BYTES, file)))
    }
}
