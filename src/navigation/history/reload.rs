//! Carries the history across a reload, so that the run, Back and Forward are as they would be without one.
#![expect(unreachable_pub, reason = "wasm-bindgen exports public functions only")]

use serde::{Deserialize, Serialize};
use switchyard_controls::scenes::Scene;
use switchyard_link::{Link, Writer};

use super::{Entry, HISTORY, History};
use crate::platform::browser::Browser;
use crate::state::link::{Request, RunLink, shown};

#[derive(Serialize, Deserialize)]
struct SavedHistory {
    entries: Vec<Entry>,
    current: Option<usize>,
    visits: Vec<Option<String>>,
    home: Option<usize>,
    scenes: Vec<(Scene, usize)>,
    has_opened_files: bool,
}

/// The history as JSON, which `web/shell/history.mjs` keeps in the tab while the page is hidden.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_history() -> String {
    HISTORY.with_borrow(|history| serde_json::to_string(&history.saved()).unwrap_or_default())
}

/// Restores the history from before a reload. Returns the way back to the browser's current entry.
pub(in crate::navigation) fn restore(browser: &Browser) -> Option<Request> {
    HISTORY.take();
    let (index, saved): (usize, SavedHistory) = serde_json::from_str(&browser.saved_history()).ok()?;
    let SavedHistory { entries, current, visits, home, scenes, has_opened_files } = saved;
    shown::note_opened_files(has_opened_files);
    let entry = entries.get(index)?.clone();
    let read = |text: Option<String>| Some(RunLink::of(Link::read_for_page(&text?).ok()?, false));
    let visits = visits.into_iter().map(read).collect();
    let history = History { entries, current: Some(index), visits, visit: None, home, scenes };
    let run = history.run_of(&entry);
    HISTORY.set(history);
    let mut request = match run {
        Some(run) => Request::of_run(run),
        None => Request::read(&Some(browser.link_in_address()).filter(|link| !link.is_empty())?).ok()?,
    };
    (request.link.page, request.link.present) = (entry.location.page(), entry.location.presentation());
    // The run's link has the view of the entry that the page was left from.
    request.returns_to = (current != Some(index)).then_some((entry.location, None));
    (request.arrival.has_entry, request.arrival.entry) = (true, Some(index));
    request.arrival.visit = Some(entry.visit);
    Some(request)
}

impl History {
    fn saved(&self) -> SavedHistory {
        let write = |link: &Link| Writer::default().write_with_scripts(link).ok();
        let of_run = |run: Option<&RunLink>| write(&run.filter(|run| !run.contains_own_file)?.link);
        let mut visits: Vec<_> = self.visits.iter().map(|run| of_run(run.as_ref())).collect();
        let is_in_form = self.current.is_some_and(|index| self.entries[index].location.has_builder());
        if let Some((visit, run_id)) = self.visit.filter(|_| !is_in_form)
            && let Some(latest) = shown().filter(|run| run.run_id == run_id)
        {
            visits[visit] = of_run(Some(&latest));
        }
        // A form's link starts the cluster that it describes, which must not take the place of the run behind the form.
        let mut entries = self.entries.clone();
        for (index, entry) in entries.iter_mut().enumerate().filter(|(_, entry)| entry.location.has_builder())
        {
            entry.visit = visits.len();
            visits.push(shown::form().filter(|_| self.current == Some(index)).as_ref().and_then(write));
        }
        let (scenes, has_opened_files) = (self.scenes.clone(), shown::has_opened_files());
        SavedHistory { entries, current: self.current, visits, home: self.home, scenes, has_opened_files }
    }
}
