//! Side by side: two live clusters, and what whole replays say about them.

mod chooser;
mod divergence;
mod results;
mod sides;
mod surveys;
mod words;

use std::sync::Arc;

use switchyard_controls::intent::{FullPage, Intent};
use switchyard_controls::scenes::side_by_side::examples::{self, ExampleRun};
use switchyard_controls::scenes::side_by_side::{Kind, LEFT, Pair, Proposal};

pub use self::chooser::SideOption;
use self::divergence::Search;
pub use self::results::LIST_TITLE;
use self::results::Results;
pub use self::sides::{Counts, SideView, SidesView};
pub use self::surveys::Surveys;
pub use self::words::{added_note, job_note, order_note};
use super::{Button, Choice, GroupedMenu, Menu, Run, SceneControl, SceneModel, SceneView};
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
        let (sides, results) = (SidesView::of(run, pair), Results::of(run, pair));
        view.caption = Some(words::caption(&sides, run, &results, self.search.found, now, story));
        view.sides = Some(Arc::new(sides));
        view.controls = controls(run, pair);
        view.size = pair.example.and_then(|example| example.nodes).map(|nodes| size(nodes, pair));
        results.add_to(&mut view, run);
        view
    }
}

fn controls(run: Run<'_>, pair: &Pair) -> Vec<SceneControl> {
    let examples =
        examples::ALL.iter().map(|example| (example.question.to_owned(), Pair::open_example(example.name)));
    let others = [
        ("Your files", Intent::ShowPage(Some(FullPage::Files))),
        ("Try a what-if", Intent::ShowClusterBuilder(true)),
    ];
    let mut controls = vec![
        SceneControl::GroupedMenu(add_a_change(run, pair)),
        SceneControl::Button(Button {
            name: "Kill a node on both",
            about: "Crash the same node in both clusters",
            ..Button::KILL_NODE
        }),
    ];
    controls.extend(pair.example.and_then(|example| example.load).map(load));
    controls.push(SceneControl::Menu(Menu {
        label: "Examples".to_owned(),
        about: "Open another comparison",
        items: examples.chain(others.map(|(label, intent)| (label.to_owned(), intent))).collect(),
    }));
    controls
}

fn add_a_change(run: Run<'_>, pair: &Pair) -> GroupedMenu {
    let left = match run.twin {
        Some(twin) if pair.main_side != LEFT => twin.time().world(),
        _ => run.world(),
    };
    let nodes = left.fleet().nodes().len() as u32;
    // A snapshot's jobs are already running on its nodes.
    let capacity = if run.source.is_snapshot() { Vec::new() } else { Proposal::of_capacity(nodes) };
    let schedulers = pair.left_policy(run.source).map(|policy| Proposal::of_schedulers(&policy));
    let proposals = [capacity, pair.settings(run.source), schedulers.unwrap_or_default()].concat();
    let item =
        |proposal: &Proposal| Some((proposal.title(), Pair::watch(&proposal.applied_to(&pair.sides[LEFT])?)));
    let group = |kind: Kind| {
        (kind.title(), proposals.iter().filter(|one| one.kind() == kind).filter_map(item).collect())
    };
    let mut groups: Vec<(_, Vec<_>)> = Kind::ALL.map(group).into();
    let all = (!pair.lists_all).then(|| ("Try every setting".to_owned(), Pair::list_all()));
    let clear = (pair.rows(run.source).len() > 1).then(|| ("Clear the list".to_owned(), Pair::clear_list()));
    groups.push(("", all.into_iter().chain(clear).collect()));
    groups.retain(|(_, items)| !items.is_empty());
    GroupedMenu {
        label: "Add a change",
        about: "Try one more change on the same jobs",
        groups,
        is_main: true,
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
