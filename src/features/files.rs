//! Runs Your files: opens it for each drop, loads the sample, and has a worker read the jobs for its preview.

use std::cell::Cell;
use std::sync::Arc;
use std::time::Duration;

use bevy::prelude::*;
use switchyard_controls::intent::{FullPage, ImportIntent};
use switchyard_controls::location::Navigate;
use switchyard_inputs::input_file::base_name;
use switchyard_runs::import::{Answer, Request};
use switchyard_view::import::{Preview, PreviewCluster};
use switchyard_view::scenes::files::FilesScene;

use crate::app::{AppSystems, InputSource};
use crate::driver::{Reading, Simulation, offer_file};
use crate::features::hero::Hero;
use crate::features::labs::fetch;
use crate::platform::browser::{Browser, Command, Saved};
use crate::platform::clock::Instant;
use crate::state::extras::StateExtras;
use crate::state::page::{Navigator, Page};
use crate::state::redraw::RedrawState;

/// The paths of the sample job history and its configuration on the website.
pub(crate) const SAMPLE: [&str; 2] = ["sample/jobs.txt", "sample/slurm.conf"];
/// The name under which the tab remembers that Your files shows the sample.
const SAMPLE_KEY: &str = "sample";
/// How much of each frame goes into receiving the preview's jobs.
const BUDGET: Duration = Duration::from_millis(8);

thread_local! {
    static IS_FETCHING: Cell<bool> = const { Cell::new(false) };
}

#[derive(Resource, Default)]
pub(crate) struct Files {
    /// `None` while Your files is closed.
    pub(crate) scene: Option<FilesScene>,
    /// Increases whenever `scene` changes.
    pub(crate) revision: u32,
    pub(crate) preview: Option<(Arc<Preview>, PreviewCluster)>,
    /// The revision of the file list that the preview is for.
    previewed: Option<u32>,
    /// The preview has its own worker, so that actions never wait for it.
    reading: Reading,
}

pub(crate) fn plugin(app: &mut App) {
    app.insert_resource(Files::default());
    app.add_systems(Update, update.in_set(AppSystems::Gather).run_if(not(resource_exists::<Hero>)));
    app.add_systems(Update, load_sample.in_set(InputSource::Scripts));
}

/// Adds the sample to Your files, once it has arrived.
pub(crate) fn fetch_sample(browser: &Browser) {
    IS_FETCHING.set(true);
    SAMPLE.into_iter().for_each(|path| fetch::request(browser, path));
}

/// Fetches the sample for a link, unless it would replace a file of the same name. Returns whether it did.
pub(crate) fn fetch_missing_sample(browser: &Browser, simulation: &Simulation) -> bool {
    let is_missing = |path| simulation.imports.import.rows().iter().all(|row| *row.name != *base_name(path));
    let is_due = SAMPLE.into_iter().all(is_missing);
    if is_due {
        fetch_sample(browser);
    }
    is_due
}

pub(crate) fn is_fetching_sample() -> bool {
    IS_FETCHING.get()
}

fn load_sample(mut simulation: ResMut<Simulation>, mut arrived: Local<[Option<Vec<u8>>; 2]>) {
    for (path, slot) in SAMPLE.into_iter().zip(arrived.iter_mut()) {
        match fetch::take(path) {
            Some(Ok(bytes)) => *slot = Some(bytes),
            Some(Err(why)) => {
                IS_FETCHING.set(false);
                simulation
                    .imports
                    .import
                    .show_problem(&format!("The sample can't be opened: {}.", why.message));
            }
            None => {}
        }
    }
    if arrived.iter().all(Option::is_some) {
        IS_FETCHING.set(false);
        for (path, bytes) in SAMPLE.into_iter().zip(arrived.iter_mut().filter_map(Option::take)) {
            simulation.imports.import.expect_sample(base_name(path));
            offer_file(base_name(path), bytes);
        }
    }
}

/// Keeps the page and the file list in step. Navigation opens and closes the page, while drops and new runs do that to the list.
fn update(
    mut files: ResMut<Files>,
    (mut simulation, page, mut commands): (ResMut<Simulation>, Res<Page>, Commands),
    (browser, mut redraw): (Res<Browser>, ResMut<RedrawState>),
    mut extras: ResMut<StateExtras>,
) {
    let (imports, was_open) = (&mut simulation.imports, files.scene.is_some());
    match (page.page() == Some(FullPage::Files), imports.import.view().is_some()) {
        (true, false) if was_open => commands.navigate(Navigate::ShowPage(None)),
        (true, false) => {
            imports.apply(&browser, &ImportIntent::Show);
            // This is only still set after a reload.
            if !browser.saved_place(Saved::Tab, SAMPLE_KEY).is_empty() && imports.import.rows().is_empty() {
                fetch_sample(&browser);
            }
        }
        // The files are still read after the visitor leaves, because a link may need them.
        (false, true) if was_open => imports.import.close(),
        (false, true) => commands.navigate(Navigate::FilesArrived),
        _ => {}
    }
    let list = imports.import.view();
    let wanted = (list.is_some() && !imports.import.is_busy()).then(|| imports.import.revision());
    let mut preview = None;
    if std::mem::replace(&mut files.previewed, wanted) != wanted {
        files.reading = Reading::default();
        match list.as_ref().and_then(|list| imports.import.source(list.offers.first()?.choice, 0)) {
            _ if wanted.is_none() => files.preview = None,
            Some(source) if !source.is_loaded() => files.reading.begin(&browser, Request::Prepare(source)),
            source => preview = Preview::of(&imports.import, source.as_ref()),
        }
    }
    if files.reading.is_under_way() {
        redraw.wake();
        if let Some(answer) = files.reading.poll(Instant::now() + BUDGET) {
            (files.reading, files.preview) = (Reading::default(), None);
            // If the jobs can't be read, running them says why.
            if let Ok(Answer::Prepared(source)) = answer {
                preview = Preview::of(&imports.import, Some(&source));
            }
        }
    }
    extras.set("reading_preview", || files.reading.is_under_way().into());
    if let Some((preview, cluster)) = preview {
        files.preview = Some((Arc::new(preview), cluster));
        commands.navigate(Navigate::ClearFocus);
    }
    let progress = imports.progress().map(|(share, label)| (share, label.to_owned()));
    // A file's card changes its size once the file has been read, so the earlier cards stand in until then.
    let earlier = progress.as_ref().map(|_| files.scene.as_ref().map(|scene| Arc::clone(&scene.list)));
    let scene = list.map(|list| FilesScene {
        list: earlier.map_or(list, Option::unwrap_or_default),
        awaits_preview: progress.is_some() || files.reading.is_under_way(),
        progress,
        preview: files.preview.as_ref().map(|(preview, _)| Arc::clone(preview)),
    });
    if files.scene != scene {
        let shows_sample =
            scene.is_some() && switchyard_link::Files::of(&imports.import, None).has_sample_history();
        let text = if shows_sample { "1" } else { "" };
        browser.run(Command::SavePlace { kind: Saved::Tab, name: SAMPLE_KEY, text });
        files.scene = scene;
        files.revision += 1;
        redraw.wake();
    }
}
