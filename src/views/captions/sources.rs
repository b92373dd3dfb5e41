//! Collects the captions that the page could show.

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::FullPage;
use switchyard_controls::location::Tool;
use switchyard_lessons::lab::{Diagram, LabView};
use switchyard_panels::{MIDDLE, TabView};
use switchyard_view::captions::{Caption, CaptionSources, Focus, Shot, Topic, headline, inside_node};

use super::{Captions, Explanation, Visit, seeking};
use crate::features::labs::Labs;
use crate::features::present::Presenter;
use crate::features::script::Scripting;
use crate::features::script_replay::Following;

/// Everything that may have a caption of its own.
#[derive(SystemParam)]
pub(super) struct Sources<'w, 's> {
    scene: Res<'w, CurrentScene>,
    labs: Res<'w, Labs>,
    presenter: Res<'w, Presenter>,
    scripting: Res<'w, Scripting>,
    following: NonSend<'w, Following>,
    explanation: Res<'w, Explanation>,
    seeking: Local<'s, seeking::Seeking>,
}

impl Sources<'_, '_> {
    pub(super) fn collect(&mut self, visit: &Visit, captions: &Captions, now: f64) -> CaptionSources {
        let Sources { scene, labs, presenter, scripting, following, explanation, seeking } = self;
        let Visit { simulation, observed, page, shown, .. } = visit;
        let (world, playing, details) =
            (simulation.world(), simulation.playback.is_playing(), visit.details());
        let has_touch = visit.window.width() < MIDDLE || visit.browser.has_touch();
        let headline = match simulation.scene().filter(|scene| scene.covers_cluster()) {
            Some(scene) => Caption::new(Topic::Headline, scene.id.title(), ""),
            None => {
                headline(world, page.options.controls, simulation.scene_builder.job_colors().by, has_touch)
            }
        };
        let inspector = shown.page.as_ref().and_then(|page| page.inspector.as_ref());
        let (lab, has_script) = (labs.view(), page.shows(Tool::Script));
        let describes_selection = observed
            .scene
            .panel
            .as_ref()
            .is_some_and(|panel| panel.describes(inspector.map(|view| view.thing)));
        let job_on_both_sides = || {
            let Thing::Job(job) = inspector?.thing else { return None };
            observed.scene.sides.as_ref()?.job_caption(simulation.as_run(), job)
        };
        let selection = || {
            job_on_both_sides()
                .or_else(|| inspector.map(|view| Caption::of_selection(view, page.open_node())))
                .or_else(|| Some(inside_node(world, page.open_node()?, has_touch)))
        };
        CaptionSources {
            files: observed.scene.caption.clone().filter(|_| page.page() == Some(FullPage::Files)),
            notice: captions.notice.as_ref().map(|(notice, _)| notice.clone()),
            seek: seeking.caption(simulation, now),
            explanation: explanation.caption(&scene.0),
            slide: presenter.caption(world.now()).filter(|_| !captions.is_selection_newer),
            replay: following.caption(simulation),
            challenge: lab
                .filter(|lab| lab.task.is_some())
                .and_then(|lab| scripting.state.challenge_caption(&lab.text, world, has_script)),
            lab_step: lab.map(|lab| lab_step(lab, world, playing)),
            raft_log: match details {
                Some(TabView::Raft(log)) if captions.is_selection_newer || page.entry().is_none() => {
                    log.caption(world)
                }
                _ => None,
            },
            scene_panel: observed
                .scene
                .caption
                .clone()
                .filter(|_| describes_selection && page.open_node().is_none()),
            selection: captions.is_selection_newer.then(selection).flatten(),
            script: scripting.state.caption(world, has_script, playing),
            story: observed.story.as_ref().unwrap_or(&headline).clone(),
            headline,
        }
    }
}

/// While a step plays, the whole scene is worth watching, so nothing is outlined.
fn lab_step(lab: &LabView, world: &switchyard_sim::World, playing: bool) -> Caption {
    if let Some(Diagram::Demand(_)) = lab.diagram {
        return Caption { focus: Focus::of_service(world), ..Caption::of_lab(lab) };
    }
    if let Some((thing, _)) = lab.investigation.as_ref().and_then(|view| view.subject.as_ref()) {
        let focus = Focus { shot: Shot::Close(*thing), subjects: vec![*thing], ..Focus::default() };
        return Caption { focus, ..Caption::of_lab(lab) };
    }
    if lab.sides.is_some() {
        let pinned_job =
            if let Some((Thing::Job(job), _)) = lab.pointers.first() { Some(*job) } else { None };
        return Caption { focus: Focus { pinned_job, ..Focus::default() }, ..Caption::of_lab(lab) };
    }
    let shot = lab.frame.map_or(Shot::Cluster, |(first, last)| Shot::Racks(first, last));
    Caption { focus: Focus { shot, ..Focus::of_pointers(&lab.pointers, !playing) }, ..Caption::of_lab(lab) }
}
