//! Fetches the website's files asynchronously.

use std::cell::RefCell;

use switchyard_view::forecast::EXAMPLE;

use crate::platform::browser::{Browser, Download};

/// A path and its download result.
type Fetched = (String, Download);

thread_local! {
    static ARRIVED: RefCell<Vec<Fetched>> = const { RefCell::new(Vec::new()) };
}

/// Requests a file, which later comes out of [`arrived`] or [`take`].
pub(crate) fn request(browser: &Browser, path: &str) {
    let key = path.to_owned();
    browser.fetch(path, Box::new(|bytes| ARRIVED.with_borrow_mut(|arrived| arrived.push((key, bytes)))));
}

/// The lab downloads that have finished since the last call.
pub(super) fn arrived() -> Vec<Fetched> {
    ARRIVED.with_borrow_mut(|arrived| {
        arrived
            .extract_if(.., |(path, _)| {
                path != EXAMPLE && !crate::features::files::SAMPLE.contains(&path.as_str())
            })
            .collect()
    })
}

/// Takes the download for this path, if it has finished.
pub(crate) fn take(path: &str) -> Option<Download> {
    ARRIVED.with_borrow_mut(|arrived| Some(arrived.remove(arrived.iter().position(|one| one.0 == path)?).1))
}
