//! Runs the whole app natively, one `App::update()` at a time, and drives it as the page's scripts do.
#![allow(clippy::unwrap_used, clippy::panic)]

mod close_up;
mod details;
mod embed;
mod fake_browser;
mod findings;
mod four_actions;
mod history;
mod idle;
mod intents;
mod links_and_files;
mod long_visits;
mod modes;
mod navigation;
mod navigation_laws;
mod opening;
mod pointing;
mod present;
mod random_actions;
mod recorded;
#[path = "../../crates/page/panels/tests/panels/harness/rooms.rs"]
mod rooms;
mod scenes;
mod scripts;
mod touch;
mod truth;

use std::sync::Arc;
use std::time::Duration;

use bevy::prelude::*;
use bevy::time::TimeUpdateStrategy;
use bevy_window::WindowPlugin;
use serde_json::Value;
use switchyard_controls::intent::Intent;

use self::fake_browser::FakeBrowser;
use crate::driver::Simulation;
use crate::host::exports::{switchyard_act, switchyard_state};
use crate::navigation::link::switchyard_revisit;
use crate::platform::browser::Browser;
use crate::state::display::CurrentPage;
use crate::state::page::Page;

const FRAME: Duration = Duration::from_millis(20);
/// How long a test waits for a condition before it fails.
const MAX_FRAMES: u32 = 500;

/// The app in a fake browser. Its mailboxes are thread-local, so a thread can have only one at a time.
struct TestApp {
    app: App,
    browser: Arc<FakeBrowser>,
    /// The layout that was last reported.
    rooms: String,
}

impl TestApp {
    /// The default cluster, paused.
    fn paused() -> Self {
        let mut app = Self::in_browser(FakeBrowser::default());
        app.act([Intent::Pause]);
        app
    }

    /// The app after its first frame.
    fn in_browser(browser: FakeBrowser) -> Self {
        let mut app = Self::before_first_frame(browser);
        app.frame();
        app
    }

    fn before_first_frame(browser: FakeBrowser) -> Self {
        let browser = Arc::new(browser);
        let mut app = App::new();
        app.add_plugins(WindowPlugin::default());
        app.insert_resource(Browser(browser.clone()));
        app.add_plugins(crate::app::plugin);
        // This has to come after the plugins, which insert the wall clock.
        app.insert_resource(TimeUpdateStrategy::ManualDuration(FRAME));
        TestApp { app, browser, rooms: String::new() }
    }

    fn frame(&mut self) {
        // The app publishes its state only while a script keeps asking for it.
        switchyard_state();
        self.app.update();
        self.lay_out();
    }

    fn lay_out(&mut self) {
        let world = self.app.world_mut();
        let size = world.query::<&bevy_window::Window>().single(world).unwrap().size();
        let contents = self.browser.contents();
        let has = |name: &str| {
            contents.blocks.values().any(|block| block["region"]["attributes"]["data-room"] == name)
        };
        let rooms = rooms::rooms(egui::vec2(size.x, size.y), &has).into_iter();
        let rooms = rooms.map(|(name, room)| (name, [room.left(), room.top(), room.right(), room.bottom()]));
        let json = serde_json::to_string(&Vec::from_iter(rooms)).unwrap();
        if self.rooms != json {
            assert!(crate::input::html::switchyard_html("rooms", "", &json));
            self.rooms = json;
        }
    }

    /// Sends these intents and runs one frame.
    fn act(&mut self, intents: impl IntoIterator<Item = Intent>) {
        for intent in intents {
            assert_eq!(switchyard_act(&serde_json::to_string(&intent).unwrap()), None);
        }
        self.frame();
    }

    #[track_caller]
    fn run_until(&mut self, condition: impl Fn(&Value) -> bool) {
        for _ in 0..MAX_FRAMES {
            self.frame();
            if condition(&self.state()) {
                return;
            }
        }
        panic!(
            "the condition never held; the last state was {}; link error: {}",
            self.state(),
            self.browser.contents().link_error
        );
    }

    fn state(&self) -> Value {
        serde_json::from_str(&switchyard_state()).unwrap()
    }

    fn simulation(&self) -> &Simulation {
        self.app.world().resource()
    }

    fn page(&self) -> &Page {
        self.app.world().resource()
    }

    /// Runs until links, labs, files and seeks are done.
    #[track_caller]
    fn settle(&mut self) {
        for _ in 0..MAX_FRAMES {
            (0..3).for_each(|_| self.frame());
            let (state, Simulation { playback, imports, .. }) = (self.state(), self.simulation());
            let is_seeking = playback.goal().is_some()
                || playback.is_playing() && playback.fast_forward_target().is_some();
            if state["opening"] == false
                && state["lab"]["ready"] != false
                && !is_seeking
                && !imports.is_busy()
            {
                return;
            }
        }
        panic!("the page never comes to rest: {}", self.state());
    }

    /// Sends an intent, and waits for its effects.
    fn press(&mut self, intent: Intent) -> &mut Self {
        self.act([intent]);
        self.settle();
        self
    }

    /// Presses the browser's Back or Forward. Returns whether the page is still the one that is shown.
    fn go(&mut self, is_back: bool) -> bool {
        loop {
            let Some((fragment, entry)) = self.browser.go(is_back) else { return false };
            assert_eq!(switchyard_revisit(&fragment, entry), None);
            self.settle();
            if !std::mem::take(&mut self.browser.contents().skips_entry) {
                return true;
            }
        }
    }

    fn breadcrumb(&self) -> String {
        self.app.world().resource::<CurrentPage>().page.as_ref().unwrap().breadcrumb.join(" / ")
    }

    fn digest(&self) -> String {
        self.simulation().world().digest().to_string()
    }
}

/// Runs a test with another app.
fn in_new_tab<T: Send>(address: &str, test: impl FnOnce(&mut TestApp) -> T + Send) -> T {
    let browser = FakeBrowser::default();
    browser.contents().address = address.to_owned();
    in_browser(browser, test)
}

/// Runs a test with the app that a reload would start.
fn after_reload<T: Send>(app: &TestApp, test: impl FnOnce(&mut TestApp) -> T + Send) -> T {
    in_browser(app.browser.reloaded(), test)
}

fn in_browser<T: Send>(browser: FakeBrowser, test: impl FnOnce(&mut TestApp) -> T + Send) -> T {
    let visit = || {
        let mut app = TestApp::in_browser(browser);
        app.settle();
        test(&mut app)
    };
    std::thread::scope(|scope| scope.spawn(visit).join().unwrap())
}
