//! When will my job start? It presents the answers of `crates/page/view/src/forecast/`.

mod chart;
mod partitions;
mod words;

use std::sync::Arc;

use switchyard_actions::thing::Thing;
use switchyard_controls::intent::{FullPage, Intent};
use switchyard_controls::scenes::Scene;
use switchyard_format::count;
use switchyard_scheduler::Reservation;

pub use self::chart::StartChart;
pub use self::partitions::PartitionSpan;
pub use self::words::{Summary, advice, try_label};
use super::{Menu, Run, SceneModel, ScenePanel, SceneView};
use crate::captions::{Caption, Note, Offer, Tone};
use crate::forecast::{ForecastView, LiveCluster};
use crate::situation::Situation;

#[derive(Debug)]
pub struct ForecastScene {
    pub live: Arc<LiveCluster>,
    pub forecast: Arc<ForecastView>,
    /// `None` until the first answer arrives.
    pub summary: Option<Summary>,
    pub chart: Option<StartChart>,
    /// The nodes that the job is waiting for, while the cluster shows the moment of the snapshot.
    pub highlight: Option<Reservation>,
    pub partitions: Vec<PartitionSpan>,
    /// Says why the job may start after its reservation, if it has one.
    pub reservation_note: Option<String>,
}

#[derive(Debug)]
struct Forecast;

pub(super) fn model() -> impl SceneModel {
    Forecast
}

impl SceneModel for Forecast {
    fn view(&self, run: Run<'_>, _: &Situation, _: Option<&Caption>) -> SceneView {
        let (name, world) = (Some(Scene::Forecast.title()), run.world());
        let Some((forecast, live)) = run.forecast.and_then(|view| Some((view, view.live.as_ref()?))) else {
            return SceneView { name, ..SceneView::default() };
        };
        let mut caption =
            words::in_this_run(forecast, live, world).unwrap_or_else(|| words::caption(forecast, live));
        let highlight =
            forecast.row().zip(forecast.blockers()).filter(|_| world.now() == live.initial.at).and_then(
                |(row, blockers)| {
                    let waits_for: Vec<_> = blockers.jobs.iter().map(|blocker| blocker.job).collect();
                    let (at, nodes) = (blockers.jobs.last()?.end, blockers.nodes.clone());
                    Some(Reservation { job: row.job, at, nodes, waits_for })
                },
            );
        if let Some(Reservation { job, nodes, .. }) = &highlight {
            let text =
                format!("{} that job {} could get", count(nodes.len() as u64, "node"), live.label(*job));
            caption
                .focus
                .notes
                .extend(nodes.last().map(|node| Note::at(Thing::Node(*node), Tone::Info, text)));
            caption.focus.subjects = nodes.iter().copied().map(Thing::Node).collect();
        }
        if forecast.is_sample {
            caption.offers.push(Offer::new("Use your own snapshot", Intent::ShowPage(Some(FullPage::Files))));
        }
        let scene = ForecastScene {
            live: Arc::clone(live),
            forecast: Arc::clone(forecast),
            summary: Summary::of(forecast, live),
            chart: StartChart::of(forecast, live, run.colors.accounts()),
            highlight,
            reservation_note: words::reservation_note(forecast, live, run.time.history().start()),
            partitions: PartitionSpan::all(world, world.now() == live.initial.at),
        };
        let items = [
            ("Open your own snapshot", Intent::ShowPage(Some(FullPage::Files))),
            ("Break this cluster", Intent::CloseDetails),
            ("Cluster settings", Intent::ShowPolicies(true)),
        ];
        SceneView {
            name,
            caption: Some(caption),
            panel: Some(ScenePanel::Forecast(Arc::new(scene))),
            size: Some(Menu {
                label: format!("Snapshot, {}", live.clock.date(live.initial.at)),
                about: "The snapshot that this forecast starts from",
                items: items.map(|(label, intent)| (label.to_owned(), intent)).into(),
            }),
            hides_scheduler: true,
            ..SceneView::default()
        }
    }
}
