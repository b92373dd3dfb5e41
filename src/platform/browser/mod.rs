//! The browser as the app's systems see it. `wasm` implements it with `web/shell/`, and the tests use a fake.
//!
//! Calls in the other direction are the `switchyard_*` functions. JavaScript may call those at any time, so they only fill
//! or read thread-local mailboxes, which systems empty or refresh.

#[cfg(target_arch = "wasm32")]
pub(crate) mod wasm;

use std::any::Any;
use std::sync::Arc;

use bevy::prelude::*;
use switchyard_inputs::input_file::InputFile;
use switchyard_panels::system_text::TextImage;
use switchyard_runs::run_source::RunSource;
use switchyard_view::embed::Surroundings;
use switchyard_worker::Module;

/// A handle to the browser.
#[derive(Resource, Clone, Deref)]
pub(crate) struct Browser(pub(crate) Arc<dyn Platform>);

/// Dropping it cancels a timeout.
pub(crate) type Timeout = Box<dyn Any>;

/// A downloaded file, or the reason that the download failed.
pub(crate) type Download = Result<Vec<u8>, LoadError>;

/// Why a file of the site can't be used.
pub(crate) struct LoadError {
    /// The HTTP status, if the server refused the request.
    pub(crate) status: Option<u16>,
    pub(crate) message: String,
}

impl From<String> for LoadError {
    fn from(message: String) -> Self {
        LoadError { status: None, message }
    }
}

/// What a visitor can leave and resume.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Saved {
    Lab,
    Incident,
    /// What the address doesn't contain, but a reload should keep.
    Tab,
}

/// What the app needs from a browser. Everything that returns no result is a [`Command`].
pub(crate) trait Platform: Send + Sync {
    fn run(&self, command: Command<'_>);

    fn surroundings(&self) -> Surroundings;
    /// The root font size, in CSS pixels.
    fn font_size(&self) -> Option<f32>;
    /// Whether the main pointer is a finger.
    fn has_touch(&self) -> bool;
    fn has_essay(&self) -> bool;
    fn has_manual(&self) -> bool;
    /// Whether the page has room for a lab's questions.
    fn has_controls(&self) -> bool;
    /// Unix time and the local offset from UTC, both in seconds.
    fn clock(&self) -> (u64, i32);
    /// Random bits for a new seed.
    fn random(&self) -> u64;

    /// The link that the page starts with, or an empty string.
    fn first_link(&self) -> String;
    fn link_in_address(&self) -> String;
    /// After a reload, the number of the current history entry and the saved history, as a JSON array.
    fn saved_history(&self) -> String;
    /// The number of the shell's own dialogs that are open.
    fn open_dialogs(&self) -> usize;
    /// The link that the author of an embedded figure gave it.
    fn figure_start(&self) -> Option<String>;
    /// Shows the card of a link that is being opened. Returns the button pressed since the last call, or an empty string.
    fn show_opening(&self, kind: &str, text: &str, progress: f64, covers: bool) -> String;

    /// The names of the labs that are `started` or `done`, separated by spaces.
    fn labs(&self, stage: &str) -> String;
    /// The text of the last [`Command::SavePlace`], or an empty string.
    fn saved_place(&self, kind: Saved, name: &str) -> String;
    /// Whether the visitor has selected some of the caption's text.
    fn is_caption_selected(&self) -> bool;
    /// Draws text with the system's fonts, and returns its RGBA pixels.
    fn rasterize(&self, image: &TextImage<'_>) -> Vec<u8>;
    /// Whether the lab with this file is part of the open assignment.
    fn is_assigned(&self, lab_file: &str) -> bool;
    /// The text in the script editor, if that is open and the text hasn't been run.
    fn script_draft(&self) -> Option<String>;
    /// The student's best script so far for this step of an assigned lab.
    fn assigned_script(&self, lab_file: &str, step: &str) -> Option<String>;

    /// The host page's next request.
    fn take_host_request(&self) -> Option<String>;
    fn is_host_report_due(&self) -> bool;

    fn set_timeout(&self, millis: u32, callback: Box<dyn FnOnce() + Send>) -> Timeout;
    /// Downloads a file of the site.
    fn fetch(&self, path: &str, done: Box<dyn FnOnce(Download)>);
    /// How many workers can run at the same time.
    fn cores(&self) -> usize;
    /// A failure to start arrives as a reply.
    fn start_worker(&self, module: Module, service: &str, source: &RunSource) -> Box<dyn WorkerPort>;
}

/// The page's connection to a worker, which exchanges JSON. Dropping it stops the worker.
pub(crate) trait WorkerPort: Send + Sync {
    /// Sends a request, with the bytes of these files attached.
    fn send(&self, request: &str, files: &[InputFile]);
    fn chunk(&self) -> Option<Vec<u8>>;
    fn progress(&self) -> Option<f32>;
    fn receive(&self) -> Option<String>;
}

/// Something that the app tells the browser to do.
#[derive(Debug)]
pub(crate) enum Command<'a> {
    /// Replaces the app with a failure page.
    Fail {
        kind: &'a str,
        detail: &'a str,
    },
    /// Sets the text of the live region, which screen readers read aloud.
    Announce(&'a str),
    /// Mirrors the panels as HTML for screen readers, given as JSON.
    ShowControls(&'a str),
    /// Updates the blocks of visible HTML, given as JSON.
    ShowText(&'a str),
    SetTheme {
        is_light: bool,
    },
    /// Fills the Script view, given as JSON.
    ShowScript(&'a str),
    /// Moves that view to a place given as JSON, or hides it.
    PlaceScript(&'a str),

    PickFile,
    PickFolder,
    /// Frees a large file that the shell stores under this ID.
    ReleaseFile(u32),
    Save {
        name: &'a str,
        mime: &'a str,
        bytes: &'a [u8],
    },
    SaveSvgAsPng {
        name: &'a str,
        svg: &'a str,
    },
    /// Saves part of the frame that was just drawn: left, top, width and height, as fractions of the canvas.
    SaveCanvas {
        name: &'a str,
        part: [f32; 4],
    },
    /// Opens the dialog for a picture or a clip, whose file gets this name and an extension.
    OpenStudio {
        name: &'a str,
        is_clip: bool,
    },
    /// The canvas has the frame that this dialog asked for.
    FrameDrawn,
    /// Moves a hero's pins to positions given as JSON.
    PlacePins(&'a str),
    Copy(&'a str),
    /// Like `Copy`, for a control that says by itself that it has copied.
    CopyQuietly(&'a str),

    /// Sets the fragment in the address bar.
    SetAddress(&'a str),
    /// Adds a history entry with this fragment.
    PushAddress(&'a str),
    /// Numbers the history entry that the next address belongs to.
    SetEntry(usize),
    /// Repeats the Back or Forward that has just led to this entry.
    SkipEntry {
        is_back: bool,
    },
    /// An empty title stands for the page's own.
    SetTitle(&'a str),
    /// Puts the index of a demonstration's slide in the address.
    SetSlide(usize),
    HideOpening,
    /// Says why a link failed. An empty string removes the message.
    ShowLinkError(&'a str),
    /// Opens the Share dialog. Without a fragment, `about` says why there is none.
    Share {
        fragment: &'a str,
        about: &'a str,
        report: &'a str,
        /// The `Options` of `web/shell/share.mjs`, as JSON.
        options: &'a str,
    },
    OpenManual,
    OpenInNewTab(&'a str),

    MarkLab {
        name: &'a str,
        stage: &'a str,
    },
    /// Stores where the visitor is. An empty text forgets it.
    SavePlace {
        kind: Saved,
        name: &'a str,
        text: &'a str,
    },
    /// Asks first, and then shows Learn again.
    ResetProgress,
    OpenAssignDialog,
    OpenRecorder,
    /// Opens the lab editor, with a copy of this lab file if there is one.
    OpenLabEditor(Option<&'a str>),
    OpenHandOutDialog,
    /// Stores the moves that a student has made in the lab with this file.
    RecordMoves {
        lab_file: &'a str,
        moves: Vec<String>,
        step: &'a str,
        is_finished: bool,
    },
    /// Tells the assignment that no lab is open anymore.
    LeftLab,

    /// Claims scrolling over these lists, and dragging while the pen is in use, from the host page.
    ClaimInput {
        lists: &'a [f32],
        has_pen: bool,
    },
    /// Gives the keyboard back to the host page.
    ReleaseKeyboard,
    ReportToHost {
        state: &'a str,
        events: &'a str,
        is_answer: bool,
    },
    RefuseHostRequest(&'a switchyard_view::host::Refusal),
}
