//! Rebuilds the page's views from the world, each at its own refresh rate.

use bevy::ecs::system::SystemParam;
use bevy::prelude::*;
use switchyard_actions::coloring::Coloring;
use switchyard_actions::commands::attributed;
use switchyard_actions::pace::Pace;
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::camera::Projection;
use switchyard_cluster3d::shapes::CurrentScene;
use switchyard_controls::intent::Tab;
use switchyard_controls::location::Location;
use switchyard_panels::{PageView, TabView};
use switchyard_view::action_bar::ActionBarView;
use switchyard_view::backfill_gap::BackfillGap;
use switchyard_view::breadcrumb::breadcrumb;
use switchyard_view::captions::Topic;
use switchyard_view::cards::Cards;
use switchyard_view::charts::ChartsView;
use switchyard_view::daemons::{DaemonReport, trials};
use switchyard_view::diagram::DiagramView;
use switchyard_view::inference::InferenceView;
use switchyard_view::inspector::InspectorView;
use switchyard_view::ledger::LedgerView;
use switchyard_view::legend::{LegendView, marks_of};
use switchyard_view::menu::{MenuView, subject_of};
use switchyard_view::metrics::MetricsView;
use switchyard_view::options::ViewOptions;
use switchyard_view::scene_builder::Subject;
use switchyard_view::situation::Situation;
use switchyard_view::staging::examined;
use switchyard_view::timeline::TimelineView;

use super::inference::DayOutlook;
use super::start_times::ForecastSteps;
use crate::driver::{CheckCost, Simulation};
use crate::features::baseline::Baseline;
use crate::features::compare::Comparison;
use crate::features::labs::Labs;
use crate::features::present::Presenter;
use crate::features::terminal::Terminal;
use crate::platform::browser::Browser;
use crate::state::display::{CurrentPage, Observed};
use crate::state::page::Page;
use crate::views::captions::Captions;
use crate::views::situation::EVERY;

/// What the costly views were made of, besides the situation.
#[derive(Clone, PartialEq)]
pub(super) struct Made {
    forecast_steps: u64,
    location: Location,
    options: ViewOptions,
    colors: Coloring,
    is_playing: bool,
    /// The terminal's change counter.
    typed: u32,
    at: f64,
}

/// What the page's views are made from.
#[derive(SystemParam)]
pub(super) struct PageSources<'w> {
    simulation: Res<'w, Simulation>,
    observed: Res<'w, Observed>,
    captions: Res<'w, Captions>,
    scene: Res<'w, CurrentScene>,
    projection: Res<'w, Projection>,
    page: Res<'w, Page>,
    baseline: Res<'w, Baseline>,
    labs: Res<'w, Labs>,
    presenter: Res<'w, Presenter>,
    browser: Res<'w, Browser>,
    details: DetailsSources<'w>,
}

/// What only the views in Details need.
#[derive(SystemParam)]
pub(super) struct DetailsSources<'w> {
    terminal: Res<'w, Terminal>,
    check_cost: Res<'w, CheckCost>,
    comparison: Res<'w, Comparison>,
    outlook: NonSend<'w, DayOutlook>,
}

pub(super) fn refresh(
    sources: PageSources,
    forecast: Res<ForecastSteps>,
    time: Res<Time<Real>>,
    (mut shown, mut made): (ResMut<CurrentPage>, Local<Option<Made>>),
) {
    let PageSources { simulation, observed, page, details, .. } = &sources;
    let Some(situation) = &observed.situation else { return };
    let now = Made {
        forecast_steps: forecast.0,
        location: Location::clone(page),
        options: page.options,
        colors: simulation.scene_builder.job_colors().by,
        is_playing: simulation.playback.is_playing(),
        typed: details.terminal.0.changes(),
        at: time.elapsed_secs_f64(),
    };
    let due = made.as_ref().is_none_or(|made| {
        let asked = Made { forecast_steps: made.forecast_steps, at: made.at, ..now.clone() } != *made;
        asked
            || observed.is_changed()
            || made.forecast_steps != now.forecast_steps && now.at - made.at >= EVERY
    });
    let view = &mut shown.page;
    match view {
        // Update the clock every frame, which is cheap.
        Some(view) if !due => {
            view.bar.follow(simulation.world(), sources.pace());
            view.timeline.follow(simulation.timeline());
        }
        _ => {
            let earlier_tab = view.take().and_then(|view| view.tab);
            *view = Some(sources.build(situation, earlier_tab.as_ref()));
            *made = Some(now);
        }
    }
    if let Some(view) = view {
        sources.update_live_parts(view);
    }
}

impl PageSources<'_> {
    fn pace(&self) -> Pace {
        let playback = &self.simulation.playback;
        // A pause in slow motion keeps that speed on show, and with it the milliseconds.
        let allowed =
            if playback.is_playing() || playback.pace() < 1.0 { playback.pace() } else { playback.speed() };
        // Until the visitor chooses a speed, a scene may hurry through a long failure.
        let speed = playback.speed().max(allowed);
        Pace { playing: playback.is_playing(), speed, allowed, reached: playback.reached() }
    }

    /// Builds the costly views. `update_live_parts` fills in the rest.
    fn build(&self, situation: &Situation, earlier_tab: Option<&TabView>) -> PageView {
        let PageSources { simulation, scene, page, baseline, browser, .. } = self;
        let Observed { story, scene: scene_view, .. } = &*self.observed;
        let world = simulation.world();
        let open = page.details().filter(|_| scene_view.cover.is_none() && scene_view.panel.is_none());
        let accounts = simulation.scene_builder.accounts();
        let inspector = InspectorView::of_selection(world, accounts, page.selection());
        let subject = Subject { open: page.open_node(), thing: examined(world, page) };
        let mut subjects =
            story.iter().filter(|story| !story.focus.shows_gap).flat_map(|story| &story.focus.subjects);
        let in_caption =
            subjects.find_map(|thing| if let Thing::Job(job) = thing { Some(*job) } else { None });
        let period = scene_view.strip.as_ref().and_then(|strip| strip.period);
        let mut bar = ActionBarView::of(world, self.pace());
        if page.layers().settings {
            bar.daemons.trials = trials(world);
        }
        PageView {
            location: Location::clone(page),
            options: page.options,
            breadcrumb: breadcrumb(page, world, &scene.0),
            scene: scene_view.clone(),
            bar,
            metrics: MetricsView {
                cost: story.as_ref().and_then(|story| story.cost.clone()),
                references: baseline.choices().iter().map(|view| view.label.clone()).collect(),
                ..MetricsView::of(world, situation)
            },
            baseline: baseline.view().cloned(),
            baseline_progress: None,
            ledger: (open == Some(Tab::Charts) && !world.has_hidden_faults()).then(|| LedgerView {
                // A lab injects its fault in the same action that starts a daemon, so its baseline has neither.
                daemons: DaemonReport::of(world, baseline.view().filter(|_| self.labs.view().is_none())),
                ..LedgerView::of(world)
            }),
            hidden_tabs: switchyard_panels::hidden_tabs(world),
            is_framed: browser.surroundings().framed,
            has_manual: browser.has_manual(),
            has_essay: browser.has_essay(),
            timeline: match period.map(|period| (period.from, period.to)).or(simulation.excerpt()) {
                Some((from, to)) => TimelineView::over(simulation.timeline(), from, to),
                None => TimelineView::of(simulation.timeline()),
            },
            lab: None,
            diagram: None,
            present: None,
            form: page.layers().form.map(|kind| switchyard_view::forms::FormView::of(world, kind)),
            legend: LegendView {
                marks: marks_of(&scene.0),
                ..simulation.scene_builder.job_colors().legend()
            },
            selected: page.selected(),
            tab: open.map(|tab| self.build_tab(tab, inspector.as_ref(), earlier_tab)),
            gap: situation.gap.as_ref().and_then(|gap| {
                BackfillGap::of(world, gap, &|job| simulation.scene_builder.color_of(world, job))
            }),
            inspector,
            cards: Cards::of(world, simulation.scene_builder.job_colors(), subject, in_caption),
            loading: None,
            menu: page.layers().menu.map(|place| MenuView {
                subject: place.on.and_then(|thing| subject_of(&scene.0, &self.projection, thing)),
                ..MenuView::of(world, place)
            }),
        }
    }

    fn build_tab(&self, tab: Tab, inspector: Option<&InspectorView>, earlier: Option<&TabView>) -> TabView {
        let PageSources { simulation, page, baseline, details, .. } = self;
        let (world, time) = (simulation.world(), simulation.timeline());
        let mut view = match (tab, baseline.view()) {
            (Tab::Charts, Some(baseline)) => TabView::Charts(ChartsView::with_baseline(world, baseline)),
            (Tab::Inference, _) => {
                let outlook = details.outlook.0.as_ref().map(|(_, outlook)| outlook);
                TabView::Inference(InferenceView::of(world, time.history().world(), outlook).map(Box::new))
            }
            _ => {
                let accounts = simulation.scene_builder.accounts();
                // The job that the caption follows is open in the list, in place of its strip.
                let topic = self.observed.scene.caption.as_ref().map(|caption| caption.topic);
                let is_followed =
                    tab == Tab::Queue && matches!(topic, Some(Topic::YourJob(_) | Topic::YourChoice));
                let yours = world
                    .your_job()
                    .filter(|_| is_followed)
                    .and_then(|job| InspectorView::of(world, accounts, Thing::Job(job)));
                let inspector = inspector.or(yours.as_ref());
                TabView::of(
                    tab,
                    time,
                    accounts,
                    (page, &page.options),
                    &details.terminal.0,
                    inspector,
                    earlier,
                )
            }
        };
        if let TabView::Events(events) = &mut view {
            let prepared = simulation.prepared();
            for line in &mut events.lines {
                if let Some(switchyard_sim::Event::Intervened(command)) = &line.event {
                    line.words = attributed(world, &prepared, line.secs, command);
                }
            }
        }
        if let TabView::Raft(log) = &mut view
            && !simulation.playback.is_playing()
        {
            log.follow_messages(world);
        }
        if let TabView::Invariants(invariants) = &mut view {
            invariants.tell_cost(details.check_cost.0);
        }
        view
    }

    /// Updates what is cheap enough to follow in every frame.
    fn update_live_parts(&self, view: &mut PageView) {
        let PageSources { simulation, baseline, labs, presenter, details, .. } = self;
        let (world, scene_view) = (simulation.world(), &self.observed.scene);
        let is_in_files = simulation.imports.import.view().is_some();
        view.loading = simulation
            .imports
            .progress()
            .filter(|_| !is_in_files)
            .map(|(share, label)| (share, label.to_owned()));
        if let Some(live) = simulation.source.live() {
            // The forecast names days, and the other views count them.
            view.bar.day = Some(format!(
                "{}, day {}",
                live.clock.weekday(world.now()),
                switchyard_actions::words::day(world.now())
            ));
        }
        if let Some(cover) = &scene_view.cover {
            (view.bar.clock, view.timeline) = (cover.clock.clone(), cover.timeline.clone());
        }
        view.bar.can_check = simulation.source.has_recorded_waits();
        // The caption can change while the rest of the view doesn't.
        view.scene.controls.clone_from(&scene_view.controls);
        view.scene.hide_actions(self.page.options.hidden_actions);
        view.bar.offers_replay = simulation.has_played_excerpt();
        view.present = self.page.presentation().map(|_| presenter.view());
        view.choose_gold(self.captions.shown());
        view.baseline_progress = baseline.progress();
        if view.lab.as_ref() != labs.view() {
            view.lab = labs.view().cloned();
        }
        view.diagram =
            labs.view().and_then(|lab| DiagramView::of(lab, world, simulation.scene_builder.accounts()));
        if let Some(TabView::Compare(compare)) = &mut view.tab {
            *compare = details.comparison.view();
        }
        if is_in_files {
            (view.lab, view.diagram, view.form) = (None, None, None);
        }
    }
}
