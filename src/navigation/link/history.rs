//! Gives each page, lab, scene and demonstration its own title and history entry.

use bevy::prelude::*;
use switchyard_actions::intent::{FullPage, Tab};
use switchyard_actions::scenes::Scene;
use switchyard_link::Presentation;
use switchyard_view::breadcrumb::Crumb;
use switchyard_view::present::DEMONSTRATIONS;

use super::{Opener, address};
use crate::driver::Simulation;
use crate::features::labs::Labs;
use crate::features::present::Presenter;
use crate::navigation::location::Location;
use crate::navigation::modes::Lesson;
use crate::output::panels::Page;
use crate::platform::browser::{Browser, Command};

const _: () = assert!(Presentation::DEMONSTRATIONS == DEMONSTRATIONS.len());

/// Where the visitor is. Moving to another place adds a history entry, and any other change only rewrites the current one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Place {
    #[default]
    Cluster,
    Page(FullPage),
    /// A lab or an incident, by its title.
    Lesson(String),
    Presenter(Presentation),
}

impl Place {
    /// `run` is the link of the run, which is empty if that must stay out of the address bar.
    pub(super) fn address(&self, run: String) -> String {
        match self {
            Place::Cluster | Place::Lesson(_) => run,
            Place::Page(page) => page.link().to_owned(),
            Place::Presenter(presentation) => {
                format!("{}&present={}", if run.is_empty() { "v=1" } else { &run }, presentation.name())
            }
        }
    }

    /// The address of a demonstration keeps the moment before it, so that opening it plays the demonstration again.
    pub(super) const fn follows_run(&self) -> bool {
        !matches!(self, Place::Page(_) | Place::Presenter(Presentation::Demonstration(_)))
    }

    fn title(&self, scene: Option<Scene>) -> String {
        match self {
            Place::Cluster => scene.filter(|scene| *scene != Scene::HOME).map_or("", Scene::title).to_owned(),
            Place::Page(page) => page.title().to_owned(),
            Place::Lesson(title) => title.clone(),
            Place::Presenter(Presentation::Menu) => "Present".to_owned(),
            Place::Presenter(Presentation::Demonstration(index)) => {
                format!("{} demo", DEMONSTRATIONS[*index].0)
            }
        }
    }
}

/// The place, the run's number, the tab and the name of the form that fills the page.
type Seen = (Place, u64, Option<Tab>, Option<&'static str>);

/// This runs before the current link is updated, so that link still describes the place that is being left.
pub(super) fn follow(
    (simulation, page, browser): (Res<Simulation>, Res<Page>, Res<Browser>),
    (labs, lesson, presenter): (Res<Labs>, Res<State<Lesson>>, Res<Presenter>),
    mut opener: NonSendMut<Opener>,
    mut seen: Local<Option<Seen>>,
) {
    if opener.is_opening() {
        return;
    }
    let place = match (page.0.full_page, labs.title()) {
        (Some(page), _) => Place::Page(page),
        (None, Some(title)) => Place::Lesson(title),
        // It isn't known yet whether the demonstration can start.
        (None, None) if page.0.projector && presenter.has_request() => return,
        (None, None) if page.0.projector => Place::Presenter(presenter.presentation()),
        (None, None) => Place::Cluster,
    };
    let (given, has_entry) = (opener.opened_text.take(), std::mem::take(&mut opener.has_entry));
    let workspace = page.0.workspace().map(|(name, _)| name);
    let now = (place.clone(), simulation.run_id, page.0.open_tab().or(page.0.scene_tab), workspace);
    if given.is_none() && seen.as_ref() == Some(&now) {
        return;
    }
    let opens_scene = given.as_ref().is_some_and(|text| Scene::ALL.iter().any(|scene| scene.link() == *text));
    let adds_entry =
        seen.replace(now).is_some_and(|(before, ..)| before != place || opens_scene) && !has_entry;
    if adds_entry {
        address::save(&browser);
    }
    browser.run(Command::SetRun(simulation.run_id));
    // Browsers store and sync titles too, so that of a dropped lab stays out.
    let is_dropped = labs.last().is_some_and(|(base, _)| base.is_file() && *base != opener.linked_base);
    let title = match place {
        Place::Lesson(_) if is_dropped && *lesson == Lesson::Lab => "Your lab".to_owned(),
        Place::Cluster if let Some(name) = workspace => name.to_owned(),
        _ => place.title(page.0.scene(simulation.scene().map(|scene| scene.id))),
    };
    address::move_to(&browser, place, given, adds_entry);
    browser.run(Command::SetTitle(&title));
}

/// Tells the browser which levels Back goes up through before it leaves the place.
pub(super) fn follow_levels(
    (location, page, lesson): (Res<Location>, Res<Page>, Res<State<Lesson>>),
    (opener, browser): (NonSend<Opener>, Res<Browser>),
    mut sent: Local<Vec<Crumb>>,
) {
    // Pages have their own entries. Labs and slides move the camera by themselves, which must add none.
    let is_directed = (lesson.is_active() || page.0.projector) && page.0.workspace().is_none();
    let levels = if page.0.full_page.is_some() || is_directed { &[][..] } else { &location.0.crumbs };
    if !opener.is_opening() && *sent != levels {
        *sent = levels.to_vec();
        let intents = Vec::from_iter(levels.iter().map(|level| &level.intents[..]));
        browser.run(Command::SetLevels(&serde_json::to_string(&intents).unwrap_or_default()));
    }
}
