//! Each scene's leading number, strip and controls, once its predictions are done.

use switchyard_actions::timeline::Timeline;
use switchyard_controls::scenes::Scene;
use switchyard_runs::cluster_builder::PlanFiles;
use switchyard_runs::run_source::RunSource;
use switchyard_view::job_colors::JobColors;
use switchyard_view::scenes::{Run, SceneViewer};
use switchyard_view::situation::{Context, Situation};

use super::check::assert_laid_out;
use crate::harness::{Open, pass, screen};

#[test]
fn every_scene_fits_every_page() {
    let scenes = [
        (Scene::Llama3, 100),
        (Scene::Inference, 420),
        (Scene::Quotas, 228),
        (Scene::Nvl72, 11),
        (Scene::Jobs, 28),
    ];
    let screens = scenes.map(|(scene, minutes)| {
        let opened = scene.open().unwrap();
        let source = match scene.plan() {
            Some(plan) => RunSource::planned(&plan, &PlanFiles::default()).unwrap(),
            None => opened.session.as_ref().unwrap().source().unwrap(),
        };
        let mut world = source.loaded_world().unwrap();
        world.stop_checking();
        pass(&mut world, 60 * minutes);
        let (colors, now) =
            (JobColors::for_world(&world), Situation::of(&world, Context::of(&source.scenario, None)));
        let (time, mut open) = (Timeline::new(world), SceneViewer::new(Some(scene)));
        let run = Run {
            twin: None,
            number: 0,
            scene: Some(&opened),
            source: &source,
            time: &time,
            goal: None,
            forecast: None,
            surveys: None,
            is_playing: false,
            colors: &colors,
        };
        while open.advance(run) {}
        let mut screen = screen(&time, None, Open::default());
        screen.view.scene = open.view(run, &now, None, true);
        assert_eq!(
            screen.view.scene.lead.as_ref().unwrap().prediction.is_some(),
            !matches!(scene, Scene::Jobs | Scene::Quotas),
            "{scene:?}"
        );
        (scene.name().to_owned(), screen)
    });
    assert_laid_out(screens.into());
}
