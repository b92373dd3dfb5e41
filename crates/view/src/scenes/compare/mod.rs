//! Side by side: two live clusters, and what whole replays say about them.

mod results;

use switchyard_actions::scenes::compare::Pair;

use super::{Button, Run, SceneControl, SceneModel, SceneView};
use crate::captions::Caption;
use crate::situation::Situation;

#[derive(Debug)]
struct SideBySide;

pub(super) fn model() -> impl SceneModel {
    SideBySide
}

impl SceneModel for SideBySide {
    fn view(&self, run: Run<'_>, _: &Situation, _: Option<&Caption>) -> SceneView {
        let mut view = SceneView { name: run.heading(), ..SceneView::default() };
        let Some(pair) = run.session::<Pair>() else { return view };
        view.controls.push(SceneControl::Button(Button { is_main: true, ..Button::KILL_NODE }));
        results::add_to(&mut view, run, pair);
        view
    }
}
