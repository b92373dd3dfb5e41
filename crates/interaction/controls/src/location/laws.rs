//! Laws that hold at every location that a random sequence of intents leads to. `src/tests/navigation_laws.rs` has the
//! ones that need the whole app.
#![allow(clippy::unwrap_used)]

use proptest::prelude::*;
use switchyard_model::{JobId, NodeId, RackId};

use super::tests::Visitor;
use super::*;
use crate::intent::{Intent, PresentIntent};

fn intents() -> Vec<Intent> {
    let things = [
        Thing::Node(NodeId(1)),
        Thing::Slot(NodeId(1), 0),
        Thing::Rack(RackId(0)),
        Thing::Job(JobId(1)),
        Thing::Node(NodeId(999)),
    ];
    let tabs = [Tab::Queue, Tab::Raft, Tab::Selected, Tab::Policy, Tab::Script, Tab::Automation, Tab::Now];
    let pages = [FullPage::Learn, FullPage::Glossary, FullPage::Scenes, FullPage::Files];
    let mut all = vec![
        Intent::OpenScene(Scene::Quotas),
        Intent::OpenScene(Scene::Raft),
        Intent::GoHome,
        Intent::ShowPage(None),
        Intent::ToggleProjector,
        Intent::Present(PresentIntent::ToggleBlank),
        Intent::ToggleDock,
        Intent::CloseDetails,
        Intent::ToggleHelp,
        Intent::ShowMenu(Some(MenuPlace { on: None, at: (0.0, 0.0) })),
        Intent::TakePen(Some(CutDirection::Both)),
        Intent::SelectEntry(Some(EntryId { index: 1, term: 1 })),
        Intent::Home,
        Intent::Frame,
        Intent::ShowPod(0),
        Intent::Dismiss,
        Intent::Escape,
    ];
    for thing in things {
        all.extend([Intent::Select(Some(thing)), Intent::SelectAlso(thing), Intent::Show(thing)]);
        all.extend([Intent::LookAt(Some(thing)), Intent::OpenNode(thing.node())]);
    }
    let switches = [
        Intent::ShowClusterBuilder,
        Intent::ShowReplayCheck,
        Intent::ShowLegend,
        Intent::ShowPolicies,
        Intent::ShowSubmitJob,
    ];
    all.extend(switches.into_iter().flat_map(|switch| [switch(true), switch(false)]));
    all.extend(tabs.map(Intent::OpenTab));
    all.extend(pages.map(|page| Intent::ShowPage(Some(page))));
    all
}

/// Checks a law after each intent of a random sequence, which may be in a lesson or an embed.
fn check(law: impl Fn(&Visitor)) {
    let lesson =
        prop::option::weighted(0.3, prop::sample::select(vec![LessonKind::Lab, LessonKind::Incident]));
    let sequence = prop::collection::vec(prop::sample::select(intents()), 1..30);
    let start = Visitor::new();
    proptest!(|(sequence in sequence, lesson in lesson, is_framed in prop::bool::weighted(0.2))| {
        let mut visitor = start.clone();
        visitor.is_framed = is_framed;
        visitor.go(Navigate::LessonChanged(lesson.map(|kind| Lesson { kind, title: "Lesson".into() })));
        for intent in sequence {
            visitor.send(intent);
            law(&visitor);
        }
    });
}

#[test]
fn escape_reaches_a_fixed_point_without_cycling() {
    check(|visitor| {
        let (mut later, mut seen) = (visitor.clone(), Vec::new());
        while !seen.contains(&later.at) {
            seen.push(later.at.clone());
            later.send(Intent::Escape);
        }
        assert_eq!(seen.last(), Some(&later.at));
        assert!(!later.at.is_obscured() && later.levels() == [Level::Place], "{:?}", later.at);
        assert_eq!(later.at.place.lesson, visitor.at.place.lesson);
        if visitor.is_framed || visitor.at.is_in_lesson() || visitor.at.has_slides() {
            assert_eq!(later.at.scene(), visitor.at.scene());
        } else {
            assert!(later.at.is_home(), "{:?}", later.at);
        }
    });
}

#[test]
fn choosing_a_level_leaves_exactly_the_levels_up_to_it() {
    check(|visitor| {
        let levels = visitor.levels();
        for index in 0..levels.len() {
            let mut later = visitor.clone();
            later.send(Intent::OpenLevel(index));
            assert_eq!(later.levels(), levels[..=index]);
        }
    });
}

#[test]
fn opening_and_closing_the_help_or_the_legend_changes_nothing() {
    check(|visitor| {
        let Layers { help, legend, .. } = visitor.at.layers;
        for open in [Intent::ToggleHelp, Intent::ShowLegend(true)].into_iter().filter(|_| !help && !legend) {
            for close in [Intent::Escape, Intent::Dismiss] {
                let mut later = visitor.clone();
                later.send(open.clone()).send(close);
                assert_eq!(later.at, visitor.at);
            }
        }
    });
}

#[test]
fn a_link_restores_what_it_stores() {
    check(|visitor| {
        let (display, mut recipient) = (visitor.at.to_display(), visitor.clone());
        recipient.at = Location { place: visitor.at.place.clone(), ..Location::default() };
        recipient.go(Navigate::Linked(Box::new(display.clone())));
        assert_eq!(recipient.at.to_display(), Display { entry: recipient.at.entry(), ..display });
        assert_eq!((recipient.at.tool, recipient.at.selection()), (visitor.at.tool, visitor.at.selection()));
        // The settings take the place of Details in a link.
        if !visitor.at.layers.settings {
            assert_eq!(
                (recipient.at.details(), recipient.at.entry()),
                (visitor.at.details(), visitor.at.entry())
            );
        }
    });
}

#[test]
fn a_refusal_or_a_request_to_load_changes_nothing() {
    check(|visitor| {
        for intent in intents() {
            let crate::page_command::PageCommand::Navigate(event) = intent.into() else { continue };
            let (after, effects) = transition(&visitor.at, event, &visitor.facts());
            if effects.iter().any(|effect| matches!(effect, Effect::Refuse(_) | Effect::Load(_))) {
                assert_eq!((&after, effects.len()), (&visitor.at, 1));
            }
        }
    });
}

#[test]
fn the_focus_names_only_objects_of_the_run_that_has_loaded() {
    let smaller = Visitor::of(switchyard_actions::testing::world(1, Vec::new(), 1));
    check(|visitor| {
        let arrivals = [
            Navigate::Loaded(None),
            Navigate::Linked(Box::new(visitor.at.to_display())),
            Navigate::Restore(Box::new(visitor.at.clone())),
        ];
        let mut later = Visitor { at: visitor.at.clone(), ..smaller.clone() };
        for event in arrivals {
            later.go(event);
            let Focus { zoom, node, selection, .. } = &later.at.focus;
            let zoomed = if let Some(Zoom::Thing(thing)) = zoom { Some(*thing) } else { None };
            for thing in selection.iter().copied().chain(node.map(Thing::Node)).chain(zoomed) {
                switchyard_actions::resolve::known(later.facts().world, thing).unwrap();
            }
        }
    });
}
