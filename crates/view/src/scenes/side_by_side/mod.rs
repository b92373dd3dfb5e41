//! Side by side: two live clusters, and what whole replays say about them.

mod chooser;
mod divergence;
mod results;
mod sides;
mod surveys;
mod words;

use std::sync::Arc;

use switchyard_actions::scenes::side_by_side::Pair;
use switchyard_actions::scenes::side_by_side::examples::ExampleRun;

pub use self::chooser::SideOption;
use self::divergence::Search;
pub use self::sides::{Counts, SideView, SidesView};
pub use self::surveys::{Answer, Surveyor, Surveys};
pub use self::words::{blocker_note, job_note};
use super::{Button, Choice, Menu, Run, SceneControl, SceneModel, SceneView};
use crate::captions::Caption;
use crate::situation::Situation;

#[derive(Debug, Default)]
struct SideBySide {
    search: Search,
}

pub(super) fn model() -> impl SceneModel {
    SideBySide::default()
}

impl SceneModel for SideBySide {
    fn advance(&mut self, run: Run<'_>) -> bool {
        self.search.advance(run)
    }

    fn view(&self, run: Run<'_>, now: &Situation, story: Option<&Caption>) -> SceneView {
        let mut view = SceneView { name: run.heading(), is_precomputed: true, ..SceneView::default() };
        let Some(pair) = run.session::<Pair>() else { return view };
        let sides = SidesView::of(run, pair);
        view.caption = Some(words::caption(&sides, run, self.search.found, now, story));
        view.sides = Some(Arc::new(sides));
        view.controls.push(SceneControl::Button(Button {
            name: "Kill a node on both",
            about: "Crash the same node in both clusters",
            is_main: true,
            ..Button::KILL_NODE
        }));
        view.controls.extend(pair.example.and_then(|example| example.load).map(load));
        view.size = pair.example.and_then(|example| example.nodes).map(|nodes| size(nodes, pair));
        results::add_to(&mut view, run, pair);
        view
    }
}

fn load(current: u32) -> SceneControl {
    let about = "The GPU time that the jobs need, compared with what each cluster has. Changing it replays both sides.";
    SceneControl::Slider(Choice::new("Load", about, vec![50, 65, 80, 95, 110, 125], current, &|load| {
        (format!("{load}%"), Pair::edit("load", &load.to_string()))
    }))
}

fn size(current: u32, pair: &Pair) -> Menu {
    let may_differ = pair.sides.iter().any(|side| side.change.is_some() && !side.has_script());
    let label = |nodes| format!("{nodes} nodes{}", if may_differ { "" } else { " each" });
    Menu {
        label: label(current),
        about: "The size of the clusters. Jobs arrive faster on larger ones, so that the load stays the same.",
        items: ExampleRun::SIZES.map(|nodes| (label(nodes), Pair::edit("nodes", &nodes.to_string()))).into(),
    }
}
