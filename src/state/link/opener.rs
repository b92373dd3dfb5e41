//! The link that has been asked for, from the request until its run is on the page. `navigation` does the work.

use bevy::prelude::default;
use switchyard_link::Link;
use switchyard_view::host::Refusal;

use super::{Arrival, Request, RunLink, shown};
use crate::platform::browser::{Browser, Command};

#[derive(Default)]
pub(crate) enum OpenerState {
    #[default]
    Idle,
    Requested(Box<Request>),
    Working(Box<Request>),
    /// A host page has dropped the link, and the page still has to clean up after it.
    Dropped,
}

/// The resource that opens links, one at a time.
pub(crate) struct Opener {
    browser: Browser,
    pub(crate) state: OpenerState,
    /// The link that has opened, until the history has recorded it.
    pub(crate) arrival: Option<Arrival>,
    pub(crate) holds_first_picture: bool,
    pub(crate) failure: Option<Refusal>,
    /// The last link that was opened. The files in it aren't the visitor's own.
    pub(crate) linked: Link,
}

impl Opener {
    /// An opener that is working on the link with which the page starts, if there is a valid one. After a reload,
    /// `resumed` is newer than the address.
    pub(crate) fn at_start(browser: &Browser, resumed: Option<Request>) -> Opener {
        let mut opener = Opener {
            browser: browser.clone(),
            state: OpenerState::Idle,
            arrival: None,
            holds_first_picture: false,
            failure: None,
            linked: default(),
        };
        let (fragment, in_address) = (browser.first_link(), browser.link_in_address());
        // The first link only differs from the address after a crash, and is then the one to open.
        match resumed.filter(|_| fragment == in_address) {
            Some(request) => opener.start(request),
            None if fragment.is_empty() => {}
            None => opener.open(&fragment).unwrap_or_else(|problem| opener.fail(problem)),
        }
        if let OpenerState::Requested(request) = &mut opener.state
            && !request.keeps_run
        {
            opener.holds_first_picture = true;
            let has_own_file = fragment != in_address
                && has_new_file(&request.link, &Link::read(&in_address).unwrap_or_default());
            if has_own_file {
                (request.arrival.text, request.is_private) = (None, true);
            }
            shown::set(Some(RunLink::of(Link::clone(&request.link), has_own_file)));
        }
        opener
    }

    /// Whether the link contains a file that the visitor has dropped.
    pub(crate) fn is_new_file_in(&self, link: &Link) -> bool {
        has_new_file(link, &self.linked)
    }

    /// Starts opening a link, in place of any that is under way.
    pub(crate) fn open(&mut self, fragment: &str) -> Result<(), Refusal> {
        Request::read(fragment).map(|request| self.start(request))
    }

    /// Restarts an embedded figure from the link that its author gave it, unless the visitor's own file is running.
    /// Returns whether it did.
    pub(crate) fn restart_figure(&mut self) -> bool {
        let link = self.browser.figure_start().filter(|_| !shown::has_own_files());
        link.is_some_and(|link| self.open(&link).is_ok())
    }

    pub(crate) fn start(&mut self, mut request: Request) {
        // A link without a text is one that the page has kept of the reader's own run.
        request.link.is_embedded = request.arrival.text.is_some() && self.browser.surroundings().framed;
        request.link.questions &= self.browser.has_controls();
        (self.state, self.failure) = (OpenerState::Requested(Box::new(request)), None);
    }

    /// Drops the link that is under way, without reporting a failure.
    pub(crate) fn cancel(&mut self) {
        if self.is_opening() {
            self.state = OpenerState::Dropped;
        }
    }

    /// True from the request for another run until that is shown or has failed.
    pub(crate) fn is_opening(&self) -> bool {
        matches!(&self.state, OpenerState::Requested(request) | OpenerState::Working(request) if !request.keeps_run)
    }

    /// Whether the loading card should stay, because the scene below it isn't the link's run yet.
    pub(crate) const fn holds_first_picture(&self) -> bool {
        self.holds_first_picture
    }

    pub(crate) const fn take_arrival(&mut self) -> Option<Arrival> {
        self.arrival.take()
    }

    /// Why the last link didn't reach the screen.
    pub(crate) const fn take_failure(&mut self) -> Option<Refusal> {
        self.failure.take()
    }

    pub(crate) fn fail(&mut self, refusal: Refusal) {
        self.browser.run(Command::ShowLinkError(&refusal.message));
        self.failure = Some(refusal);
    }
}

/// Whether `link` contains a whole file that `known` doesn't.
fn has_new_file(link: &Link, known: &Link) -> bool {
    let base = &link.origin.base;
    base.is_file() && !base.is_variant_of(&known.origin.base)
        || link.hardware_files().iter().any(|hardware| !known.hardware_files().contains(hardware))
}
