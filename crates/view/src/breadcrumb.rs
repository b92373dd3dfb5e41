//! Where the visitor is. The header shows these levels, and Back and Escape go up through them.

use switchyard_actions::intent::{FullPage, Intent};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::thing_name;
use switchyard_sim::World;

use crate::page::PageState;

#[derive(Clone, Debug, PartialEq)]
pub struct Crumb {
    pub label: String,
    /// These lead to this level from any other one. They never change the run.
    pub intents: Vec<Intent>,
}

/// What the camera has zoomed in on.
#[derive(Clone, Debug, PartialEq)]
pub enum Zoom {
    Thing(Thing),
    Pod {
        index: u32,
        name: String,
    },
    /// The visitor zoomed in by hand.
    Free,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Breadcrumb {
    /// The name of the scene or lab, even while a page covers it.
    pub run_name: String,
    /// The place, followed by the levels within it.
    pub crumbs: Vec<Crumb>,
    /// Whether only a part of the cluster is in view.
    pub is_close_up: bool,
}

fn crumb(label: impl Into<String>, intents: impl Into<Vec<Intent>>) -> Crumb {
    Crumb { label: label.into(), intents: intents.into() }
}

impl Breadcrumb {
    pub fn of(
        run_name: &str,
        world: &World,
        page: &PageState,
        selected: Option<Thing>,
        zoom: Option<Zoom>,
    ) -> Self {
        let is_close_up = zoom.is_some()
            || page.open_node.is_some()
            || selected.is_some_and(|thing| thing.part().is_some());
        let crumbs = if let Some(page) = page.full_page {
            let parent = (page == FullPage::Glossary).then_some(FullPage::Learn);
            parent
                .into_iter()
                .chain([page])
                .map(|page| crumb(page.title(), [Intent::ShowPage(Some(page))]))
                .collect()
        } else if let Some((name, close)) = page.workspace() {
            let open =
                if page.replay_check { Intent::ShowReplayCheck(true) } else { Intent::ShowNewCluster(true) };
            vec![crumb(run_name, [close]), crumb(name, [open])]
        } else {
            let mut crumbs = vec![crumb(run_name, [Intent::Select(None), Intent::Home])];
            crumbs.extend(levels(world, page, selected, zoom));
            crumbs
        };
        Breadcrumb { run_name: run_name.to_owned(), crumbs, is_close_up }
    }

    /// The level above the current one.
    pub fn parent(&self) -> Option<&Crumb> {
        self.crumbs.iter().rev().nth(1)
    }
}

fn levels(world: &World, page: &PageState, selected: Option<Thing>, zoom: Option<Zoom>) -> Vec<Crumb> {
    let framing = |thing| {
        crumb(thing_name(world, thing), [Intent::OpenNode(None), Intent::Select(None), Intent::Show(thing)])
    };
    let (mut levels, innermost) = match (page.open_node.and_then(|node| world.fleet().node(node)), zoom) {
        (Some(node), _) => {
            let thing = Thing::Node(node.id);
            let inside =
                crumb(thing_name(world, thing), [Intent::Select(None), Intent::OpenNode(Some(node.id))]);
            (vec![framing(Thing::Rack(node.rack)), inside], Some(thing))
        }
        (None, Some(Zoom::Thing(thing))) => (vec![framing(thing)], Some(thing)),
        (None, Some(Zoom::Pod { index, name })) => {
            (vec![crumb(name, [Intent::Select(None), Intent::ShowPod(index)])], None)
        }
        (None, Some(Zoom::Free)) => (vec![crumb("Close-up", [Intent::Select(None)])], None),
        (None, None) => (Vec::new(), None),
    };
    let selected = selected.filter(|_| selected != innermost);
    levels.extend(selected.map(|thing| crumb(thing_name(world, thing), [Intent::Select(Some(thing))])));
    levels.extend(
        page.entry().map(|entry| crumb(format!("Entry {}", entry.index), [Intent::SelectEntry(Some(entry))])),
    );
    levels
}
