//! Updates the address bar shortly after a change settles, and periodically during continuous changes.

use std::cell::RefCell;

use switchyard_controls::intent::FullPage;
use switchyard_controls::location::{Location, Presentation};
use switchyard_link::{Link, Moment};

use super::shown;
use crate::platform::browser::{Browser, Command, Timeout};

const SETTLED_MS: u32 = 400;
/// Maximum delay before updating the URL. It is long because browsers record even replaced URLs in their history.
const LATEST_MS: u32 = 5_000;

#[derive(Default)]
struct Address {
    /// The previous frame's link, without the time if the run was playing.
    seen: Option<Link>,
    /// Whether the user has changed anything. Until then, the original URL is kept.
    follows: bool,
    settled: Option<Timeout>,
    latest: Option<Timeout>,
}

/// What the address has besides the run, or in its place.
#[derive(Clone, Copy, Default)]
struct Overlay {
    page: Option<FullPage>,
    presentation: Option<Presentation>,
}

impl Overlay {
    /// `run` is the link of the run, which is empty if that must stay out of the address bar.
    fn address(&self, run: String) -> String {
        match (self.page, self.presentation) {
            (Some(page), _) => page.link().to_owned(),
            (None, Some(presentation)) => {
                format!("{}&present={}", if run.is_empty() { "v=2" } else { &run }, presentation.name())
            }
            (None, None) => run,
        }
    }

    /// The address of a demonstration keeps the moment before it, so that opening it plays the demonstration again.
    const fn follows_run(&self) -> bool {
        self.page.is_none() && !matches!(self.presentation, Some(Presentation::Demonstration(_)))
    }
}

thread_local! {
    static ADDRESS: RefCell<Address> = RefCell::default();
    static OVERLAY: RefCell<Overlay> = RefCell::default();
}

/// Leaves the URL alone until the next change, because another link is opening.
pub(crate) fn leave() {
    ADDRESS.take();
}

/// Marks the URL as out of date.
pub(crate) fn mark_stale() {
    ADDRESS.set(Address { seen: Some(Link::default()), follows: true, ..Address::default() });
}

/// Restores the current run's URL after a link didn't open.
pub(crate) fn restore(browser: &Browser) {
    mark_stale();
    write(browser);
}

/// Updates the address of an entry that Back or Forward has led to, without changing what is shown.
pub(crate) fn refresh(browser: &Browser) {
    mark_stale();
    save(browser);
}

/// Brings the current history entry up to date before it is left, so that Back returns to this moment.
pub(crate) fn save(browser: &Browser) {
    if OVERLAY.with_borrow(Overlay::follows_run) {
        write(browser);
    }
}

/// Updates the address bar for a location. `given` is the link that led there, as it was spelled.
pub(crate) fn move_to(
    browser: &Browser,
    at: &Location,
    given: Option<String>,
    adds_entry: bool,
    has_moved: bool,
) {
    OVERLAY.set(Overlay { page: at.page(), presentation: at.presentation() });
    match (given, adds_entry) {
        (Some(text), true) => browser.run(Command::PushAddress(&text)),
        (Some(text), false) => browser.run(Command::SetAddress(&text)),
        (None, true) => publish(browser, Command::PushAddress(&fragment())),
        (None, false) if has_moved => publish(browser, Command::SetAddress(&fragment())),
        (None, false) => {}
    }
}

pub(crate) fn push(browser: &Browser) {
    publish(browser, Command::PushAddress(&fragment()));
}

fn publish(browser: &Browser, command: Command<'_>) {
    mark_stale();
    browser.run(command);
    // That address has the link of the last frame, whose run may just have been replaced.
    if OVERLAY.with_borrow(Overlay::follows_run) {
        ADDRESS.with_borrow_mut(|address| address.latest = Some(write_after(browser, 0)));
    }
}

fn fragment() -> String {
    OVERLAY.with_borrow(|overlay| overlay.address(shown::for_address()))
}

/// Tracks this frame's link. `touched` is whether the user caused the change.
pub(crate) fn follow(browser: &Browser, link: &Link, playing: bool, touched: bool) {
    if !OVERLAY.with_borrow(Overlay::follows_run) {
        return;
    }
    let now = Link { moment: if playing { Moment::default() } else { link.moment }, ..link.clone() };
    ADDRESS.with_borrow_mut(|address| {
        let changed = address.seen.as_ref().is_some_and(|seen| *seen != now);
        address.seen = Some(now);
        address.follows |= changed && touched;
        if address.follows && changed {
            address.settled = Some(write_after(browser, SETTLED_MS));
        }
        if address.follows && (changed || playing) {
            address.latest.get_or_insert_with(|| write_after(browser, LATEST_MS));
        }
    });
}

fn write_after(browser: &Browser, millis: u32) -> Timeout {
    let handle = browser.clone();
    browser.set_timeout(millis, Box::new(move || write(&handle)))
}

fn write(browser: &Browser) {
    ADDRESS.with_borrow_mut(|address| (address.settled, address.latest) = (None, None));
    browser.run(Command::SetAddress(&fragment()));
}
