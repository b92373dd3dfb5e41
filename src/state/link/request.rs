//! A link that is waiting to be opened, and what the history needs to know once it has.

use switchyard_actions::camera::Camera;
use switchyard_controls::location::Location;
use switchyard_link::{Base, Link, LinkError};
use switchyard_runs::question::Question;
use switchyard_view::host::Refusal;

use super::{RunLink, address};

pub(crate) struct Request {
    pub(crate) link: Box<Link>,
    /// Whether it only moves between the locations of the run that is shown.
    pub(crate) keeps_run: bool,
    /// See [`RunLink::has_dropped_demand`].
    pub(crate) has_dropped_demand: bool,
    /// Whether the link may contain a file that the visitor dropped.
    pub(crate) is_private: bool,
    /// An earlier location, which replaces the link's own, and its camera if the visitor had moved that by hand.
    pub(crate) returns_to: Option<(Location, Option<Camera>)>,
    /// The question that was in that location's form.
    pub(crate) question: Option<Question>,
    pub(crate) arrival: Arrival,
}

#[derive(Default)]
pub(crate) struct Arrival {
    /// The fragment as it was spelled, for the address bar. A link that may contain a private file has none.
    pub(crate) text: Option<String>,
    /// Whether the browser already has a history entry for the link.
    pub(crate) has_entry: bool,
    /// That entry, if the page has been there before.
    pub(crate) entry: Option<usize>,
    /// The earlier visit that the link continues.
    pub(crate) visit: Option<usize>,
}

pub(crate) fn refusal(error: LinkError) -> Refusal {
    let message = error.to_string();
    let action = if let LinkError::Action { at, reason, .. } = error { Some((at, reason)) } else { None };
    Refusal { code: "link", message, action }
}

impl Request {
    pub(crate) fn read(fragment: &str) -> Result<Request, Refusal> {
        let mut request = Request::of_link(Link::read_for_page(fragment).map_err(refusal)?);
        request.arrival.text = Some(fragment.split_once('#').map_or(fragment, |(_, after)| after).to_owned());
        Ok(request)
    }

    pub(crate) fn of_run(run: RunLink) -> Request {
        let RunLink { mut link, has_dropped_demand, is_private, .. } = run;
        // An incident's link has nothing but its number, and the visitor should get to read before time passes.
        if matches!(link.origin.base, Base::Incident(_)) {
            link.paused = Some(true);
        }
        Request { has_dropped_demand, is_private, ..Request::of_link(link) }
    }

    fn of_link(link: Link) -> Request {
        address::leave();
        let keeps_run = link.page.is_some();
        Request {
            link: Box::new(link),
            keeps_run,
            has_dropped_demand: false,
            is_private: false,
            returns_to: None,
            question: None,
            arrival: Arrival::default(),
        }
    }

    pub(crate) fn keeping_run(self) -> Request {
        Request { keeps_run: true, ..self }
    }
}
