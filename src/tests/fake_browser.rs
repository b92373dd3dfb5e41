//! A browser that serves the site's files from the repository, runs workers synchronously, and records what it is told.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, VecDeque};
use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, Weak};

use serde_json::Value;
use switchyard_inputs::input_file::InputFile;
use switchyard_panels::system_text::TextImage;
use switchyard_runs::run_source::RunSource;
use switchyard_view::embed::{Controls, Surroundings};
use switchyard_worker::{Module, Output, Server, json};

use crate::navigation::history::reload::switchyard_history;
use crate::platform::browser::{Command, Download, LoadError, Platform, Saved, Timeout, WorkerPort};

type Callback = Mutex<Option<Box<dyn FnOnce() + Send>>>;

#[derive(Default)]
pub(super) struct FakeBrowser(Mutex<Contents>);

#[derive(Default)]
pub(super) struct Contents {
    /// The fragment in the address bar.
    pub(super) address: String,
    /// The earlier entries of the history, oldest first, each with its address and its number.
    pub(super) history: Vec<(String, usize)>,
    /// The later entries, nearest last.
    forward: Vec<(String, usize)>,
    /// The number of the current entry, and the one that the next address gets.
    entry: [usize; 2],
    pub(super) skips_entry: bool,
    pub(super) title: String,
    pub(super) link_error: String,
    pub(super) shared_links: Vec<String>,
    pub(super) saved_files: Vec<String>,
    pub(super) host_requests: VecDeque<String>,
    pub(super) host_answers: Vec<String>,
    /// Whether this is a figure in a host page, for a visitor who prefers reduced motion.
    pub(super) is_still_figure: bool,
    pub(super) controls: Controls,
    /// The link that an embed's author gave it.
    pub(super) figure_start: Option<String>,
    /// The blocks of HTML on the page, by name.
    pub(super) blocks: BTreeMap<String, Value>,
    /// What the tab keeps across a reload, by name.
    pub(super) tab_storage: BTreeMap<String, String>,
    pub(super) open_dialogs: usize,
    /// The options of the Share dialog that was opened last.
    pub(super) share_options: Value,
    saved_history: String,
    timeouts: Vec<Weak<Callback>>,
}

impl Contents {
    /// Returns the entry that was current.
    fn enter(&mut self, address: String) -> (String, usize) {
        let next = self.entry[1];
        (std::mem::replace(&mut self.address, address), std::mem::replace(&mut self.entry[0], next))
    }
}

impl FakeBrowser {
    /// What is left of the tab when the page is reloaded now.
    pub(super) fn reloaded(&self) -> FakeBrowser {
        let before = self.contents();
        FakeBrowser(Mutex::new(Contents {
            address: before.address.clone(),
            history: before.history.clone(),
            forward: before.forward.clone(),
            entry: [before.entry[0]; 2],
            tab_storage: before.tab_storage.clone(),
            saved_history: format!("[{},{}]", before.entry[0], switchyard_history()),
            ..Contents::default()
        }))
    }

    /// Moves to the previous or the next entry, if there is one, and returns it.
    pub(super) fn go(&self, is_back: bool) -> Option<(String, usize)> {
        let Contents { history, forward, address, entry, open_dialogs, .. } = &mut *self.contents();
        *open_dialogs = open_dialogs.saturating_sub(1);
        let (from, to) = if is_back { (history, forward) } else { (forward, history) };
        let next = from.pop()?;
        to.push((std::mem::replace(address, next.0.clone()), std::mem::replace(&mut entry[0], next.1)));
        Some(next)
    }

    pub(super) fn contents(&self) -> MutexGuard<'_, Contents> {
        self.0.lock().unwrap()
    }

    /// Runs every timeout that hasn't been canceled.
    pub(super) fn fire_timeouts(&self) {
        let timeouts = std::mem::take(&mut self.contents().timeouts);
        for callback in timeouts.iter().filter_map(|timeout| timeout.upgrade()?.lock().unwrap().take()) {
            callback();
        }
    }
}

impl Platform for FakeBrowser {
    fn run(&self, command: Command<'_>) {
        let mut contents = self.contents();
        match command {
            Command::Fail { kind, detail } => panic!("the app failed ({kind}): {detail}"),
            Command::SetEntry(entry) => contents.entry[1] = entry,
            Command::SkipEntry { .. } => contents.skips_entry = true,
            Command::SetAddress(fragment) => _ = contents.enter(fragment.to_owned()),
            Command::PushAddress(fragment) => {
                let left = contents.enter(fragment.to_owned());
                contents.history.push(left);
                contents.forward.clear();
            }
            Command::ShowText(update) => {
                let update: Value = serde_json::from_str(update).unwrap();
                for block in update["changed"].as_array().unwrap() {
                    contents.blocks.insert(block["name"].as_str().unwrap().to_owned(), block.clone());
                }
                contents
                    .blocks
                    .retain(|name, _| update["names"].as_array().unwrap().iter().any(|shown| shown == name));
            }
            Command::SavePlace { kind: Saved::Tab, name, text } => {
                contents.tab_storage.insert(name.to_owned(), text.to_owned());
            }
            Command::SetTitle(title) => contents.title = title.to_owned(),
            Command::ShowLinkError(message) => contents.link_error = message.to_owned(),
            Command::Share { fragment, options, .. } => {
                contents.shared_links.push(fragment.to_owned());
                contents.share_options = serde_json::from_str(options).unwrap();
            }
            Command::Save { name, .. } => contents.saved_files.push(name.to_owned()),
            Command::ReportToHost { state, is_answer: true, .. } => {
                contents.host_answers.push(state.to_owned());
            }
            _ => {}
        }
    }

    fn surroundings(&self) -> Surroundings {
        let Contents { is_still_figure, controls, .. } = *self.contents();
        let framed = is_still_figure || controls != Controls::Full;
        Surroundings {
            in_sight: true,
            framed,
            reduced_motion: is_still_figure,
            controls,
            ..Surroundings::default()
        }
    }

    fn has_touch(&self) -> bool {
        false
    }

    fn font_size(&self) -> Option<f32> {
        None
    }

    fn has_essay(&self) -> bool {
        true
    }

    fn has_manual(&self) -> bool {
        true
    }

    fn has_controls(&self) -> bool {
        true
    }

    fn clock(&self) -> (u64, i32) {
        (1_800_000_000, 0)
    }

    fn random(&self) -> u64 {
        4_500
    }

    fn first_link(&self) -> String {
        self.link_in_address()
    }

    fn link_in_address(&self) -> String {
        self.contents().address.clone()
    }

    fn saved_history(&self) -> String {
        self.contents().saved_history.clone()
    }

    fn open_dialogs(&self) -> usize {
        self.contents().open_dialogs
    }

    fn figure_start(&self) -> Option<String> {
        self.contents().figure_start.clone()
    }

    fn show_opening(&self, _: &str, _: &str, _: f64, _: bool) -> String {
        String::new()
    }

    fn is_caption_selected(&self) -> bool {
        false
    }

    fn rasterize(&self, image: &TextImage<'_>) -> Vec<u8> {
        vec![0; 4 * image.pixels[0] * image.pixels[1]]
    }

    fn saved_place(&self, kind: Saved, name: &str) -> String {
        self.contents()
            .tab_storage
            .get(name)
            .filter(|_| matches!(kind, Saved::Tab))
            .cloned()
            .unwrap_or_default()
    }

    fn labs(&self, _: &str) -> String {
        String::new()
    }

    fn script_draft(&self) -> Option<String> {
        None
    }

    fn assigned_script(&self, _: &str, _: &str) -> Option<String> {
        None
    }

    fn is_assigned(&self, _: &str) -> bool {
        false
    }

    fn take_host_request(&self) -> Option<String> {
        self.contents().host_requests.pop_front()
    }

    fn is_host_report_due(&self) -> bool {
        false
    }

    fn set_timeout(&self, _: u32, callback: Box<dyn FnOnce() + Send>) -> Timeout {
        let timeout = Arc::new(Mutex::new(Some(callback)));
        self.contents().timeouts.push(Arc::downgrade(&timeout));
        Box::new(timeout)
    }

    fn fetch(&self, path: &str, done: Box<dyn FnOnce(Download)>) {
        let folder = if path.starts_with("incidents/") { "crates/simulation/incident" } else { "traces" };
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder).join(path);
        done(
            std::fs::read(file).map_err(|error| LoadError { status: Some(404), message: error.to_string() }),
        );
    }

    fn cores(&self) -> usize {
        2
    }

    fn start_worker(&self, module: Module, service: &str, source: &RunSource) -> Box<dyn WorkerPort> {
        let files = &mut source.files().map(|file| file.bytes.to_vec());
        let server = match module {
            Module::Page => Server::baseline(&json(source), files).unwrap(),
            Module::Engine => Server::start(service, &json(source), files).unwrap(),
        };
        WORKERS.with_borrow_mut(|workers| {
            let id = workers.last_key_value().map_or(0, |(last, _)| last + 1);
            workers.insert(id, FakeWorker { server, chunks: VecDeque::new(), replies: VecDeque::new() });
            Box::new(Port(id))
        })
    }
}

thread_local! {
    /// A `Server` is not `Send`, so a port holds only its ID.
    static WORKERS: RefCell<BTreeMap<u32, FakeWorker>> = RefCell::default();
    static IS_STALLED: Cell<bool> = const { Cell::new(false) };
}

/// Makes this test's workers ignore all further requests, for a test that doesn't need their slow replies.
pub(super) fn stall_workers() {
    IS_STALLED.set(true);
}

/// The number of workers that this test's app has started and not stopped.
pub(super) fn running_workers() -> usize {
    WORKERS.with_borrow(BTreeMap::len)
}

struct FakeWorker {
    server: Server,
    chunks: VecDeque<Vec<u8>>,
    replies: VecDeque<String>,
}

struct Port(u32);

impl Port {
    fn with<T>(&self, action: impl FnOnce(&mut FakeWorker) -> T) -> T {
        WORKERS.with_borrow_mut(|workers| action(workers.get_mut(&self.0).unwrap()))
    }
}

impl WorkerPort for Port {
    fn send(&self, request: &str, files: &[InputFile]) {
        if IS_STALLED.get() {
            return;
        }
        self.with(|FakeWorker { server, chunks, replies }| {
            replies.push_back(server.handle(
                request,
                &mut files.iter().map(|file| file.bytes.to_vec()),
                &mut |interim| {
                    if let Output::Chunk(bytes) = interim {
                        chunks.push_back(bytes.to_vec());
                    }
                },
            ));
        });
    }

    fn chunk(&self) -> Option<Vec<u8>> {
        self.with(|worker| worker.chunks.pop_front())
    }

    fn progress(&self) -> Option<f32> {
        None
    }

    fn receive(&self) -> Option<String> {
        self.with(|worker| worker.replies.pop_front())
    }
}

impl Drop for Port {
    fn drop(&mut self) {
        WORKERS.with_borrow_mut(|workers| workers.remove(&self.0));
    }
}
