//! The link to what is shown, the address bar, and the link that is being opened.

pub(crate) mod address;
mod opener;
mod request;
pub(crate) mod shown;

pub(crate) use opener::{Opener, OpenerState};
pub(crate) use request::{Arrival, Request, refusal};
pub(crate) use shown::{RunLink, fragment, has_own_files, plan_link, share_plan, share_round, shown};
