//! A test harness that draws the whole page without a browser and records the intents that it sends.
#![allow(dead_code)]

mod rooms;

use egui::{Rect, vec2};
use egui_kittest::Harness;
use switchyard_actions::accounts::Accounts;
use switchyard_actions::baseline::BaselineView;
use switchyard_actions::pace::Pace;
use switchyard_actions::queue::QueueFilter;
use switchyard_actions::thing::Thing;
use switchyard_actions::timeline::Timeline;
use switchyard_controls::intent::{Intent, LaneOf, Tab};
use switchyard_controls::location::{Facts, Location, Navigate, transition};
use switchyard_model::SimDuration;
use switchyard_panels::html::{Block, Element, set_rooms, take_html};
use switchyard_panels::{Outbox, PageUi, PageView, SetUp, Stage, TabView, Theme};
use switchyard_runs::run_source::RunSource;
use switchyard_sim::{Scenario, WorkloadSource, World};
use switchyard_terminal::Session;
use switchyard_view::action_bar::ActionBarView;
use switchyard_view::captions::{Caption, headline, story};
use switchyard_view::cards::Cards;
use switchyard_view::charts::ChartsView;
use switchyard_view::daemons::DaemonReport;
use switchyard_view::embed::{Controls, Surroundings};
use switchyard_view::inspector::InspectorView;
use switchyard_view::job_colors::JobColors;
use switchyard_view::ledger::LedgerView;
use switchyard_view::metrics::MetricsView;
use switchyard_view::options::ViewOptions;
use switchyard_view::scene_builder::SceneBuilder;
use switchyard_view::scenes::{Run, SceneViewer};
use switchyard_view::situation::{Context, Situation};
use switchyard_view::timeline::TimelineView;

/// A desktop, a low window and a phone.
pub(crate) const SIZES: [(f32, f32); 3] = [(1_280.0, 720.0), (800.0, 450.0), (390.0, 844.0)];

/// What the page is drawn from.
pub(crate) struct Screen {
    pub(crate) view: PageView,
    pub(crate) caption: Caption,
}

/// The state of the page under test.
pub(crate) struct Shown {
    pub(crate) screen: Screen,
    ui: PageUi,
    set: SetUp,
    theme: Theme,
    out: Outbox,
    /// The most recently sent intents.
    pub(crate) sent: Vec<Intent>,
    rooms: Vec<(String, Rect)>,
    pub(crate) blocks: Vec<Block>,
}

impl Shown {
    /// The last HTML element with this text or label.
    pub(crate) fn element(&self, name: &str) -> Option<&Element> {
        fn find<'a>(element: &'a Element, name: &str) -> Option<&'a Element> {
            let is_label = |child: &Element| element.tag == "button" && child.text == name;
            if element.text == name
                || attribute(element, "aria-label") == Some(name)
                || element.children.iter().any(is_label)
            {
                return Some(element);
            }
            element.children.iter().rev().find_map(|child| find(child, name))
        }
        self.blocks.iter().rev().find_map(|block| find(&block.content, name))
    }

    pub(crate) fn intents_of(&self, name: &str) -> Vec<Intent> {
        serde_json::from_str(attribute(self.element(name).unwrap(), "data-intents").unwrap()).unwrap()
    }

    /// The labels and buttons on the pictures, each with its place on the page.
    pub(crate) fn labels(&self) -> Vec<(Rect, &Element)> {
        let (mut labels, mut rest) =
            (Vec::new(), Vec::from_iter(self.blocks.iter().map(|block| &block.content)));
        while let Some(element) = rest.pop() {
            let room = self.rooms.iter().find(|(name, _)| attribute(element, "data-room") == Some(name));
            match room.filter(|_| element.tag == "div.painting") {
                Some((_, room)) => labels.extend(element.children.iter().map(|label| {
                    let [left, top, width, height] = ["--left", "--top", "--width", "--height"]
                        .map(|name| attribute(label, name).unwrap().trim_end_matches("px").parse().unwrap());
                    (Rect::from_min_size(room.min + vec2(left, top), vec2(width, height)), label)
                })),
                None => rest.extend(&element.children),
            }
        }
        labels
    }
}

pub(crate) fn attribute<'a>(element: &'a Element, name: &str) -> Option<&'a str> {
    element.attributes.iter().rfind(|(other, _)| *other == name).map(|(_, value)| value.as_str())
}

/// Reports a value as the browser does: what was typed into a field, or else the value of a button.
pub(crate) fn set(page: &Harness<'_, Shown>, name: &str, typed: Option<&str>) {
    let control = page.state().element(name).unwrap();
    let value = typed.or(attribute(control, "value")).unwrap();
    switchyard_panels::html::receive_value(
        &page.ctx,
        attribute(control, "data-sets").unwrap().into(),
        value.into(),
    );
}

/// Which parts of the page are open.
#[derive(Clone, Copy, Default)]
pub(crate) struct Open {
    pub(crate) tab: Option<Tab>,
    pub(crate) selected: Option<Thing>,
    pub(crate) message: Option<u64>,
    pub(crate) light: bool,
    pub(crate) lanes: LaneOf,
    pub(crate) part: QueueFilter,
}

/// The default cluster after `secs` seconds.
pub(crate) fn yard(secs: u64) -> World {
    let mut world = World::from_scenario(&Scenario::yard(5), None).unwrap().0;
    pass(&mut world, secs);
    world
}

/// A run of three jobs, at its end.
pub(crate) fn finished() -> World {
    let workload = WorkloadSource::Generate { name: "yard".into(), jobs: 3, seed: 5 };
    let (mut world, _) = World::from_scenario(&Scenario { workload, ..Scenario::yard(5) }, None).unwrap();
    while !world.is_done() {
        pass(&mut world, 600);
    }
    world
}

/// Lets time pass.
pub(crate) fn pass(world: &mut World, secs: u64) {
    let until = world.now() + SimDuration::from_secs(secs);
    world.run_until(until, u64::MAX);
}

/// Runs until a message with log entries is in flight.
pub(crate) fn until_entries(world: &mut World) -> u64 {
    loop {
        world.step();
        let flights = world.raft_flights();
        let sent = |body: &switchyard_raft::Body| matches!(body, switchyard_raft::Body::Append { entries, .. } if !entries.is_empty());
        if let Some((flight, _)) = flights.iter().find(|(_, message)| sent(&message.body)) {
            return flight.number;
        }
    }
}

/// The views and the caption that the app would make of a paused run.
pub(crate) fn screen(time: &Timeline, baseline: Option<&BaselineView>, open: Open) -> Screen {
    let world = time.world();
    let accounts = Accounts::of(world.jobs());
    let source = RunSource::yard(None, 5);
    let events = open.tab.map(Navigate::OpenDetails).into_iter().chain([Navigate::Preselect(open.selected)]);
    let location =
        events.fold(Location::home(), |at, event| transition(&at, event, &Facts::of_run(world, &source)).0);
    let options =
        ViewOptions { message: open.message, lanes: open.lanes, part: open.part, ..ViewOptions::default() };
    let inspector = open.selected.and_then(|thing| InspectorView::of(world, &accounts, thing));
    let tab_view = |tab| match (tab, baseline) {
        (Tab::Charts, Some(baseline)) => TabView::Charts(ChartsView::with_baseline(world, baseline)),
        _ => TabView::of(
            tab,
            time,
            &accounts,
            (&location, &options),
            &Session::default(),
            inspector.as_ref(),
            None,
        ),
    };
    let story = story(world, Context::of(&Scenario::yard(5), baseline));
    let now = Situation::of(world, Context::of(&Scenario::yard(5), baseline));
    let cost = story.as_ref().and_then(|story| story.cost.clone());
    let run = Run {
        twin: None,
        number: 0,
        scene: None,
        source: &source,
        time,
        goal: None,
        forecast: None,
        surveys: None,
        is_playing: false,
        colors: &JobColors::for_world(world),
    };
    let scene = SceneViewer::new(None).view(run, &now, story.as_ref(), true);
    let story = scene.caption.clone().or(story);
    let caption = inspector.as_ref().map(|view| Caption::of_selection(view, None)).or(story);
    let view = PageView {
        scene,
        gap: now
            .gap
            .as_ref()
            .and_then(|gap| switchyard_view::backfill_gap::BackfillGap::of(world, gap, &|_| 0)),
        cards: Cards::default(),
        breadcrumb: switchyard_view::breadcrumb::breadcrumb(&location, world, &Default::default()),
        location: location.clone(),
        options,
        bar: ActionBarView::of(world, Pace { playing: false, speed: 60.0, allowed: 60.0, reached: 60.0 }),
        metrics: MetricsView { cost, ..MetricsView::of(world, &now) },
        timeline: TimelineView::of(time),
        lab: None,
        diagram: None,
        present: None,
        legend: SceneBuilder::new(world.jobs()).job_colors().legend(),
        selected: open.selected,
        tab: open.tab.map(tab_view),
        inspector,
        baseline: baseline.cloned(),
        baseline_progress: None,
        ledger: (open.tab == Some(Tab::Charts))
            .then(|| LedgerView { daemons: DaemonReport::of(world, None), ..LedgerView::of(world) }),
        loading: None,
        menu: None,
        form: None,
        is_framed: false,
        has_manual: true,
        has_essay: true,
        hidden_tabs: switchyard_panels::hidden_tabs(world),
    };
    Screen {
        view,
        caption: caption.unwrap_or_else(|| {
            headline(world, Controls::Full, switchyard_actions::coloring::Coloring::Account, false)
        }),
    }
}

/// A harness for a world's page, after its layout has settled.
pub(crate) fn page(world: World, size: (f32, f32), open: Open) -> Harness<'static, Shown> {
    let theme = if open.light { Theme::Light } else { Theme::Dark };
    show(screen(&Timeline::new(world), None, open), size, theme)
}

/// Draws a screen until it is at rest, with the controls that its state asks for.
pub(crate) fn show(screen: Screen, size: (f32, f32), theme: Theme) -> Harness<'static, Shown> {
    let shown = Shown {
        screen,
        ui: PageUi::default(),
        set: SetUp::default(),
        theme,
        out: Outbox::default(),
        sent: Vec::new(),
        rooms: Vec::new(),
        blocks: Vec::new(),
    };
    let draw = |ui: &mut egui::Ui, shown: &mut Shown| {
        let (ctx, Screen { view, caption }) = (ui.ctx().clone(), &shown.screen);
        let around = Surroundings {
            controls: view.options.controls,
            full_screen: Some(false),
            ..Surroundings::default()
        };
        if !shown.set.follow(&ctx, shown.theme, around) {
            ctx.request_repaint();
            return;
        }
        shown.out.clear();
        shown.ui.ui(&ctx, view, caption, Stage { around, is_zoomed: false, is_moved: false }, &mut shown.out);
        shown.blocks = take_html(&ctx).blocks;
        let has = |name: &str| {
            shown
                .blocks
                .iter()
                .flat_map(|block| &block.region.attributes)
                .any(|(key, value)| *key == "data-room" && value == name)
        };
        shown.rooms = rooms::rooms(ctx.content_rect().size(), &has);
        set_rooms(&ctx, shown.rooms.clone());
        let sent = std::mem::take(&mut shown.out);
        if !sent.is_empty() {
            shown.sent = sent;
        }
    };
    let mut harness = Harness::builder().with_size(size).build_ui_state(draw, shown);
    harness.run_steps(5);
    harness
}
