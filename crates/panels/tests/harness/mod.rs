//! The whole page on a small world, drawn without a browser; what is pressed is answered with intents.
#![allow(dead_code, clippy::unwrap_used)]

use egui::Rect;
use egui_kittest::Harness;
use switchyard_panels::{Outbox, PageView, SetUp, TabView, Theme, Toast, page_ui};
use switchyard_sim::{Scenario, World};
use switchyard_view::accounts::Accounts;
use switchyard_view::card::CardView;
use switchyard_view::embed::Surroundings;
use switchyard_view::gantt::LaneOf;
use switchyard_view::inspector::InspectorView;
use switchyard_view::intent::{Intent, Tab};
use switchyard_view::pace::Pace;
use switchyard_view::page::PageState;
use switchyard_view::queue::QueueFilter;
use switchyard_view::scene_builder::SceneBuilder;
use switchyard_view::scene_state::Thing;
use switchyard_view::tape::TapeView;
use switchyard_view::terminal::Session;
use switchyard_view::timeline::Timeline;
use switchyard_view::topbar::TopbarView;

/// A desk, an embedded page, a phone.
pub(crate) const SIZES: [(f32, f32); 3] = [(1_280.0, 720.0), (800.0, 450.0), (390.0, 844.0)];

/// A page that is drawn again and again.
pub(crate) struct Shown {
    pub(crate) view: PageView,
    toast: Toast,
    set: SetUp,
    theme: Theme,
    out: Outbox,
    /// What was requested last.
    pub(crate) sent: Vec<Intent>,
    /// What is left to the scene.
    pub(crate) free: Rect,
}

/// What of the page is open.
#[derive(Clone, Copy, Default)]
pub(crate) struct Open {
    pub(crate) tab: Option<Tab>,
    pub(crate) selected: Option<Thing>,
    pub(crate) message: Option<u64>,
    pub(crate) light: bool,
    pub(crate) lanes: LaneOf,
    pub(crate) part: QueueFilter,
}

/// The yard of the first screen after `secs` seconds.
pub(crate) fn yard(secs: u64) -> World {
    let mut world = World::from_scenario(&Scenario::yard(5), None).unwrap().0;
    pass(&mut world, secs);
    world
}

/// Lets time pass.
pub(crate) fn pass(world: &mut World, secs: u64) {
    let until = world.now() + switchyard_model::SimDuration::from_secs(secs);
    world.run_until(until, u64::MAX);
}

/// Lets time pass until a replica has sent entries to another that are on their way.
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

/// The page of a world, at rest.
pub(crate) fn page(world: World, size: (f32, f32), open: Open) -> Harness<'static, Shown> {
    let accounts = Accounts::of(world.jobs());
    let time = Timeline::new(world);
    let world = time.world();
    let narrow = size.0 < switchyard_view::panel_layout::MIDDLE;
    let mut state = PageState::default();
    for intent in
        [Intent::ReadMessage(open.message), Intent::GanttBy(open.lanes), Intent::FilterQueue(open.part)]
    {
        state.apply(&intent, switchyard_view::panel_layout::Rect::default());
    }
    let inspector = open.selected.and_then(|thing| InspectorView::of(world, &accounts, thing));
    let session = Session::default();
    let tab_view = |tab| TabView::of(tab, &time, &accounts, &state, &session, inspector.as_ref(), None);
    let view = PageView {
        topbar: TopbarView::of(world, Pace { playing: false, speed: 60.0, reached: 60.0 }),
        tape: TapeView::of(&time),
        card: CardView::of(world),
        legend: SceneBuilder::new(world.jobs()).job_colours().legend(),
        selected: open.selected,
        tab: open.tab.map(tab_view),
        inspector: inspector.filter(|_| !narrow),
        lab: None,
        import: None,
        help: false,
        policies: false,
        menu: None,
    };
    let theme = if open.light { Theme::Light } else { Theme::Dark };
    let shown = Shown {
        view,
        toast: Toast::default(),
        set: SetUp::default(),
        theme,
        out: Outbox::default(),
        sent: Vec::new(),
        free: Rect::NOTHING,
    };
    let draw = |ui: &mut egui::Ui, shown: &mut Shown| {
        let ctx = ui.ctx().clone();
        if !shown.set.follow(&ctx, shown.theme, Surroundings::default()) {
            ctx.request_repaint();
            return;
        }
        shown.out.clear();
        shown.free = page_ui(&ctx, &shown.view, (&shown.toast, None), 0.0, &mut shown.out);
        let sent = shown.out.take();
        if !sent.is_empty() {
            shown.sent = sent;
        }
    };
    let mut harness = Harness::builder().with_size(size).build_ui_state(draw, shown);
    harness.run_steps(4);
    harness
}
