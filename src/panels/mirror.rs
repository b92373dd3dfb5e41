//! Makes the page's views of the world, each as often as it is worth.

use bevy::prelude::*;
use switchyard_model::SimTime;
use switchyard_panels::{PageView, TabView};
use switchyard_view::automation::AutomationView;
use switchyard_view::captions::covers;
use switchyard_view::card::CardView;
use switchyard_view::charts::ChartsView;
use switchyard_view::colouring::Colouring;
use switchyard_view::events::{is_news, mark, sentence};
use switchyard_view::inspector::InspectorView;
use switchyard_view::intent::Tab;
use switchyard_view::legend::{LegendView, marks_of};
use switchyard_view::menu::MenuView;
use switchyard_view::pace::Pace;
use switchyard_view::page::PageState;
use switchyard_view::scenario_file;
use switchyard_view::scene_state::Thing;
use switchyard_view::tape::TapeView;
use switchyard_view::topbar::TopbarView;

use super::forecast::ForecastSteps;
use super::{News, Page, PageRect, Terminal};
use crate::baseline::Baseline;
use crate::compare::Comparison;
use crate::driver::{CheckCost, Simulation};
use crate::labs::Labs;
use crate::redraw::RedrawState;
use crate::scene::{CurrentScene, Selected};

/// Views that cost something are made at most this often, in seconds.
const EVERY: f64 = 0.1;

/// What the page shows now.
#[derive(Resource, Default)]
pub(super) struct Shown {
    pub page: Option<PageView>,
    made: Option<Made>,
}

/// What the costly views were made of.
#[derive(Clone, PartialEq)]
struct Made {
    run: u64,
    /// The moment of the baseline, and whether the scene shows it.
    baseline: Option<(SimTime, bool)>,
    in_lab: bool,
    /// Of the world, and of its forecast.
    steps: (u64, u64),
    /// What was done to the world: that counts while time stands still, too.
    interventions: usize,
    /// Which course of events is shown.
    branch: usize,
    /// What of the page is open, and the tab that this means on a page of this size.
    page: PageState,
    tab: Option<Tab>,
    selected: Vec<Thing>,
    colours: Colouring,
    /// Changes in the terminal.
    typed: u32,
    /// What the past may take.
    bound: u32,
    at: f64,
}

pub(super) fn refresh(
    simulation: Res<Simulation>,
    page: Res<Page>,
    terminal: Res<Terminal>,
    rect: Res<PageRect>,
    selected: Res<Selected>,
    time: Res<Time<Real>>,
    (cost, scene, forecast): (Res<CheckCost>, Res<CurrentScene>, Res<ForecastSteps>),
    (baseline, labs, comparison): (Res<Baseline>, Res<Labs>, Res<Comparison>),
    now_tab: Res<crate::now::Now>,
    mut shown: ResMut<Shown>,
) {
    let world = simulation.world();
    let open = page.0.open_tab(rect.0);
    let now = Made {
        run: simulation.run,
        baseline: baseline.view().map(|view| (view.difference.at, view.swapped)),
        in_lab: labs.view().is_some(),
        steps: (world.steps(), forecast.0),
        interventions: world.interventions().len(),
        branch: simulation.time.history().current(),
        page: page.0,
        tab: open,
        selected: selected.0.clone(),
        colours: simulation.scene_builder.job_colours().by,
        typed: terminal.0.changes(),
        bound: simulation.time.bound(),
        at: time.elapsed_secs_f64(),
    };
    let due = shown.made.as_ref().is_none_or(|made| {
        let asked = Made { steps: made.steps, baseline: made.baseline, at: made.at, ..now.clone() } != *made;
        asked || ((made.steps, made.baseline) != (now.steps, now.baseline) && now.at - made.at >= EVERY)
    });
    let playback = &simulation.playback;
    let pace = Pace { playing: playback.playing, speed: playback.pace, reached: playback.reached };
    let import = simulation.intake.dialog();
    let Shown { page: view, made } = &mut *shown;
    match view {
        // Time runs with every frame; that costs next to nothing.
        Some(view) if !due => {
            view.topbar.follow(world, pace);
            view.tape.follow(&simulation.time);
            view.import = import;
            view.help = page.0.help();
            view.policies = page.0.policies();
        }
        _ => {
            let accounts = simulation.scene_builder.accounts();
            let inspector = InspectorView::of_selection(world, accounts, &selected.0);
            let before = view.take().and_then(|view| view.tab);
            *view = Some(PageView {
                topbar: TopbarView::of(world, pace),
                tape: TapeView::of(&simulation.time),
                card: card(&simulation, &baseline, now.in_lab),
                lab: None,
                legend: LegendView {
                    marks: marks_of(&scene.0),
                    ..simulation.scene_builder.job_colours().legend()
                },
                selected: selected.thing(),
                tab: open.map(|tab| {
                    if let Some(baseline) = baseline.view().filter(|_| tab == Tab::Charts) {
                        return TabView::Charts(ChartsView::with_baseline(world, baseline));
                    }
                    if tab == Tab::Automation {
                        return TabView::Automation(AutomationView::of(world, baseline.view()));
                    }
                    let mut view = TabView::of(
                        tab,
                        &simulation.time,
                        accounts,
                        &page.0,
                        &terminal.0,
                        inspector.as_ref(),
                        before.as_ref(),
                    );
                    if let TabView::Events(events) = &mut view {
                        for line in &mut events.lines {
                            scenario_file::attribute(&mut line.words, &simulation.source.scenario, line.secs);
                        }
                    }
                    if let TabView::Invariants(invariants) = &mut view {
                        invariants.tell_cost(cost.0);
                    }
                    view
                }),
                inspector,
                import,
                help: page.0.help(),
                policies: page.0.policies(),
                menu: page.0.menu().map(|place| MenuView::of(world, place)),
            });
            *made = Some(now);
        }
    }
    let Some(view) = view else { return };
    (view.topbar.captions, view.topbar.projector) = (page.0.captions(), page.0.projector());
    if let Some(live) = simulation.live() {
        // The Now tab names days, and the other tabs count them.
        view.topbar.day = format!("{}, {}", live.clock.weekday(world.now()), view.topbar.day);
        view.topbar.fleet = switchyard_view::words::counted(live.fleet.nodes().len() as u64, "node");
    }
    view.topbar.manual = crate::link::has_manual();
    view.card.progress = baseline.progress();
    if view.lab.as_ref() != labs.view() {
        view.lab = labs.view().cloned();
    }
    if let Some(TabView::Compare(compare)) = &mut view.tab {
        *compare = comparison.view();
    }
    if let Some(TabView::Now(now)) = &mut view.tab {
        *now = now_tab.view();
    }
}

fn card(simulation: &Simulation, baseline: &Baseline, in_lab: bool) -> CardView {
    let mut card = CardView::of(simulation.world());
    card.previous.clone_from(&simulation.previous);
    card.baseline = baseline.view().cloned();
    if in_lab {
        card.summary = None;
    } else if simulation.is_scenario_file {
        scenario_file::tell(&mut card, &simulation.source.scenario, simulation.world());
    }
    card
}

/// Puts the last event that is worth it over the scene.
pub(super) fn tell_news(
    simulation: Res<Simulation>,
    time: Res<Time<Real>>,
    (page, labs): (Res<Page>, Res<Labs>),
    mut heard: Local<Option<(u64, usize, u64)>>,
    mut stood: Local<bool>,
    mut news: ResMut<News>,
    mut redraw: ResMut<RedrawState>,
) {
    let world = simulation.world();
    let told = world.events_dropped() + world.events().len() as u64;
    let (run, branch) = (simulation.run, simulation.time.history().current());
    // What happened before another run or branch came into sight is not news to interrupt for.
    let before = heard.replace((run, branch, told)).filter(|before| (before.0, before.1) == (run, branch));
    let fresh = before.map_or(0, |before| told.saturating_sub(before.2));
    let fresh = usize::try_from(fresh).unwrap_or(usize::MAX).min(world.events().len());
    let last = world
        .events()
        .iter()
        .rev()
        .take(fresh)
        .find(|record| is_news(&record.event) && !(page.0.captions() && covers(&record.event)));
    // A lab tells its own story.
    if let Some(record) = last.filter(|_| labs.view().is_none()) {
        let mut words = sentence(world, &record.event);
        scenario_file::attribute(&mut words, &simulation.source.scenario, record.at.as_secs_f64());
        news.0.tell(words, mark(world, &record.event), time.elapsed_secs_f64());
    }
    let now = time.elapsed_secs_f64();
    let stands = news.0.is_shown(now);
    if std::mem::replace(&mut *stood, stands) != stands {
        redraw.wake(now);
    }
}
