//! When the address is rewritten: soon after a change has settled, and now and then while changes go on.

use std::cell::RefCell;

use gloo_timers::callback::Timeout;
use switchyard_link::{Link, Moment};

use super::{current, shell};

const SETTLED_MS: u32 = 400;
/// Seldom, since browsers note even a replaced address among the pages that were visited.
const LATEST_MS: u32 = 5_000;

#[derive(Default)]
struct Address {
    /// The last frame's link, without the moment if time passed.
    seen: Option<Link>,
    /// The visitor has changed something. Until then the address stays as it was given.
    follows: bool,
    settled: Option<Timeout>,
    latest: Option<Timeout>,
}

thread_local! {
    static ADDRESS: RefCell<Address> = RefCell::default();
}

/// Another link is being opened: the address stays until the next change.
pub(super) fn leave() {
    ADDRESS.take();
}

/// What will be shown is not what the address says.
pub(super) fn mark_stale() {
    ADDRESS.set(Address { seen: Some(Link::default()), follows: true, ..Address::default() });
}

/// A link has not come to the screen: the address is again that of the run that stays.
pub(super) fn restore() {
    mark_stale();
    write();
}

/// Takes this frame's link. `touched` tells a change by the visitor from one that the page made by itself.
pub(super) fn follow(link: &Link, playing: bool, touched: bool) {
    let now = Link { moment: if playing { Moment::default() } else { link.moment }, ..link.clone() };
    ADDRESS.with_borrow_mut(|address| {
        let changed = address.seen.as_ref().is_some_and(|seen| *seen != now);
        address.seen = Some(now);
        address.follows |= changed && touched;
        if address.follows && changed {
            address.settled = Some(Timeout::new(SETTLED_MS, write));
        }
        if address.follows && (changed || playing) {
            address.latest.get_or_insert_with(|| Timeout::new(LATEST_MS, write));
        }
    });
}

fn write() {
    ADDRESS.with_borrow_mut(|address| (address.settled, address.latest) = (None, None));
    shell::set_address(&current::for_address());
}
