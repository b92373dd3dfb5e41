//! Updates the address bar shortly after a change settles, and periodically during continuous changes.

use std::cell::RefCell;

use switchyard_link::{Link, Moment};

use super::current;
use super::history::Place;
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

thread_local! {
    static ADDRESS: RefCell<Address> = RefCell::default();
    static PLACE: RefCell<Place> = RefCell::default();
}

/// Leaves the URL alone until the next change, because another link is opening.
pub(super) fn leave() {
    ADDRESS.take();
}

/// Marks the URL as out of date.
pub(super) fn mark_stale() {
    ADDRESS.set(Address { seen: Some(Link::default()), follows: true, ..Address::default() });
}

/// Restores the current run's URL after a link didn't open.
pub(super) fn restore(browser: &Browser) {
    mark_stale();
    write(browser);
}

/// Brings the current history entry up to date before it is left, so that Back returns to this moment.
pub(super) fn save(browser: &Browser) {
    if PLACE.with_borrow(Place::follows_run) {
        write(browser);
    }
}

/// Updates the address bar for a new place. `given` is the link that led to the place, as it was spelled.
pub(super) fn move_to(browser: &Browser, place: Place, given: Option<String>, adds_entry: bool) {
    PLACE.set(place);
    match (given, adds_entry) {
        (Some(text), true) => browser.run(Command::PushAddress(&text)),
        (Some(text), false) => browser.run(Command::SetAddress(&text)),
        (None, true) => push(browser),
        (None, false) => {}
    }
}

pub(super) fn push(browser: &Browser) {
    mark_stale();
    browser.run(Command::PushAddress(&fragment()));
    // The pushed address is the link of the last frame, whose run a lab may just have replaced.
    if PLACE.with_borrow(Place::follows_run) {
        ADDRESS.with_borrow_mut(|address| address.latest = Some(write_after(browser, 0)));
    }
}

fn fragment() -> String {
    PLACE.with_borrow(|place| place.address(current::for_address()))
}

/// Tracks this frame's link. `touched` is whether the user caused the change.
pub(super) fn follow(browser: &Browser, link: &Link, playing: bool, touched: bool) {
    if !PLACE.with_borrow(Place::follows_run) {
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
