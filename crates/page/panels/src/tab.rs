//! What the open tab of Details shows.

use std::sync::Arc;

use switchyard_actions::accounts::Accounts;
use switchyard_actions::events::EventsView;
use switchyard_actions::thing::Thing;
use switchyard_actions::timeline::Timeline;
use switchyard_controls::intent::{Intent, JobIntent, Tab};
use switchyard_controls::location::Location;
use switchyard_sim::World;
use switchyard_terminal::{Session, TerminalView};
use switchyard_view::captions::{Caption, Topic};
use switchyard_view::charts::ChartsView;
use switchyard_view::compare::CompareView;
use switchyard_view::gantt::GanttView;
use switchyard_view::inference::InferenceView;
use switchyard_view::inspector::InspectorView;
use switchyard_view::invariants::InvariantsView;
use switchyard_view::jobs::JobsView;
use switchyard_view::options::ViewOptions;
use switchyard_view::queues::QueuesView;
use switchyard_view::raft::LogTable;

#[derive(Clone, Debug)]
#[allow(clippy::large_enum_variant, reason = "only one tab is open at a time")]
pub enum TabView {
    /// Metrics over time.
    Charts(ChartsView),
    /// Where and when jobs ran.
    Gantt(GanttView),
    Jobs(JobsView),
    /// The queues, if the scheduler has any.
    Queues {
        view: Option<QueuesView>,
        has_leader: bool,
    },
    /// One day of the services, if the run has any.
    Inference(Option<Box<InferenceView>>),
    /// The replicas' Raft logs.
    Raft(LogTable),
    /// The operator's command line.
    Terminal(TerminalView),
    /// The event log.
    Events(EventsView),
    /// The invariants and their violations.
    Invariants(InvariantsView),
    /// The report on several policies.
    Compare(Arc<CompareView>),
    /// The inspector of a selection that has no row in the job list.
    Selected(Option<InspectorView>),
}

impl TabView {
    /// Builds the view for `tab` at the displayed time. `inspector` describes the selection, and `before` is
    /// the previous view.
    pub fn of(
        tab: Tab,
        time: &Timeline,
        accounts: &Accounts,
        (location, options): (&Location, &ViewOptions),
        terminal: &Session,
        inspector: Option<&InspectorView>,
        before: Option<&TabView>,
    ) -> Self {
        let world = time.world();
        // An incident offers its checks in the inspector.
        let is_listed = |view: &InspectorView| {
            matches!(view.thing, Thing::Job(job) if world.cluster_state().job(job).is_some())
                && !world.has_hidden_faults()
        };
        match tab {
            Tab::Charts => TabView::Charts(ChartsView::of(world, time.history().world())),
            Tab::Gantt => TabView::Gantt(GanttView::of(world, accounts, options.lanes)),
            Tab::Selected if !inspector.is_some_and(is_listed) => TabView::Selected(inspector.cloned()),
            Tab::Queue | Tab::Selected => {
                let before = if let Some(TabView::Jobs(view)) = before { Some(view) } else { None };
                TabView::Jobs(JobsView::of(world, accounts, tab, options, inspector, before))
            }
            Tab::Queues => TabView::Queues {
                view: QueuesView::of(world, accounts),
                has_leader: world.leader().is_some(),
            },
            Tab::Inference => {
                TabView::Inference(InferenceView::of(world, time.history().world(), None).map(Box::new))
            }
            Tab::Raft => TabView::Raft(LogTable::of(world, location.entry(), options.message)),
            Tab::Terminal => TabView::Terminal(terminal.view()),
            Tab::Events => TabView::Events(EventsView::of(world, options.filter)),
            Tab::Invariants => TabView::Invariants(InvariantsView::of(world)),
            Tab::Compare => TabView::Compare(Arc::default()),
            Tab::Policy | Tab::Automation | Tab::Now | Tab::Script => {
                debug_assert!(false, "{tab:?} opens a scene or a menu, and never Details");
                TabView::Selected(None)
            }
        }
    }

    /// Whether the view has the page's gold button.
    pub fn has_main_button(&self) -> bool {
        match self {
            TabView::Jobs(view) => view.open.as_ref().is_some_and(|job| job.inspector.repair.is_some()),
            TabView::Raft(_) | TabView::Invariants(_) => true,
            _ => false,
        }
    }

    /// Keeps the caption from repeating this view's buttons, or from competing with its gold one.
    pub fn adjust_offers(&self, caption: &mut Caption) {
        let shows_selection =
            matches!(self, TabView::Selected(Some(_)) | TabView::Jobs(JobsView { open: Some(_), .. }));
        if shows_selection && caption.topic == Topic::Selection {
            caption.offers.retain(|offer| offer.intent == Intent::GoLive);
        } else if shows_selection {
            caption.offers.retain(|offer| {
                !matches!(offer.intent, Intent::ShowSubmitJob(_) | Intent::YourJob(JobIntent::Cancel))
            });
        }
        for offer in &mut caption.offers {
            offer.is_main &= !self.has_main_button();
        }
    }

    pub const fn tab(&self) -> Tab {
        match self {
            TabView::Charts(_) => Tab::Charts,
            TabView::Gantt(_) => Tab::Gantt,
            TabView::Jobs(_) => Tab::Queue,
            TabView::Queues { .. } => Tab::Queues,
            TabView::Inference(_) => Tab::Inference,
            TabView::Raft(_) => Tab::Raft,
            TabView::Terminal(_) => Tab::Terminal,
            TabView::Events(_) => Tab::Events,
            TabView::Invariants(_) => Tab::Invariants,
            TabView::Compare(_) => Tab::Compare,
            TabView::Selected(_) => Tab::Selected,
        }
    }
}

/// The views that have nothing to show for this run. Links, keys and messages can still open them.
pub fn hidden_tabs(world: &World) -> Vec<Tab> {
    let applies = [
        (Tab::Queues, world.policy().discipline.queue_kind().is_some()),
        (Tab::Inference, world.services().is_some()),
    ];
    applies.into_iter().filter(|(_, applies)| !applies).map(|(tab, _)| tab).collect()
}
