//! Your files: what the opened files are ready for, and the ways to run them. The current run continues behind it.

use std::sync::Arc;

use switchyard_controls::intent::{FleetChoice, FullPage, ImportIntent, Intent};
use switchyard_format::count;
use switchyard_runs::import::FleetOffer;

use super::{ScenePanel, SceneView};
use crate::captions::{Caption, Offer, Topic};
use crate::import::{FilesView, Preview, Standing};

#[derive(Clone, Debug, PartialEq)]
pub struct FilesScene {
    pub list: Arc<FilesView>,
    /// The fraction that has been read and a label, while files are loading.
    pub progress: Option<(f32, String)>,
    pub preview: Option<Arc<Preview>>,
    /// Whether a preview is on its way, so that the page keeps room for it.
    pub awaits_preview: bool,
}

/// An item of "Other ways to run".
#[derive(Debug)]
pub struct OtherWay {
    pub label: String,
    pub about: String,
    pub intent: Intent,
}

impl FilesScene {
    pub fn view(self) -> SceneView {
        SceneView {
            name: Some(FullPage::Files.title()),
            caption: Some(self.caption()),
            panel: Some(ScenePanel::Files(self)),
            ..SceneView::default()
        }
    }

    fn caption(&self) -> Caption {
        let list = &self.list;
        let refused = list.rows.iter().filter(|row| row.standing == Standing::Refused).count();
        let (title, body) = match list.offers.first().map(|offer| offer.choice) {
            _ if self.progress.is_some() => ("Reading your files…", "They never leave this browser."),
            _ if list.rows.is_empty() => (
                "Simulate your own cluster.",
                "Drop your job history or a snapshot of your queue, or try a sample.",
            ),
            Some(FleetChoice::Now) => (
                "Your snapshot is ready for a forecast.",
                "You'll see when each pending job is likely to start.",
            ),
            Some(_) if let Some(sample) = list.trace.as_ref().filter(|trace| trace.is_sample) => (
                if sample.days == 7 {
                    "This sample is one week on a made-up cluster."
                } else {
                    "This sample comes from a made-up cluster."
                },
                "Replay it to see how the accuracy check works.",
            ),
            Some(_) if list.has_waits => (
                "Your job history is ready to replay.",
                "First, you'll see how close the simulated waits come to the real ones.",
            ),
            Some(_) => (
                "Your jobs are ready to replay.",
                "They have no recorded start times to compare the simulated waits with.",
            ),
            None if list.playable.is_some() => ("Your file is ready to play.", ""),
            None if refused == 1 && list.rows.len() == 1 => {
                ("This file can't be used.", "Its card says what is wrong.")
            }
            None if refused == list.rows.len() => {
                ("These files can't be used.", "Each card says what is wrong.")
            }
            None if list.can_plan => ("Your cluster needs some jobs.", list.hint),
            None => ("These files have no jobs to replay.", list.hint),
        };
        let is_partial = refused > 0 && refused < list.rows.len();
        let skipped = is_partial.then(|| format!("{} can't be used. ", count(refused as u64, "file")));
        Caption::new(Topic::Headline, title, skipped.unwrap_or_default() + body)
    }

    /// The one button in the bar.
    pub fn next_step(&self) -> Offer {
        let Some(offer) = self.list.offers.first().filter(|_| self.progress.is_none()) else {
            return match (&self.progress, self.list.can_plan) {
                (Some(_), _) => Offer::new("Cancel", Intent::Import(ImportIntent::Cancel)),
                (None, _) if let Some(name) = &self.list.playable => {
                    Offer::main("Play", Intent::Import(ImportIntent::Use(name.to_string())))
                }
                (None, true) => Offer::main("Generate jobs", Intent::ShowClusterBuilder(true)),
                (None, false) => Offer::main("Choose files", Intent::OpenFilePicker),
            };
        };
        let label = match self.preview.as_ref().and_then(|preview| preview.arrivals.as_ref()) {
            _ if offer.choice == FleetChoice::Now => "Open the forecast".to_owned(),
            Some(arrivals) => format!("Replay {}", count(arrivals.jobs, "job")),
            None => "Replay all jobs".to_owned(),
        };
        Offer::main(label, Intent::Import(ImportIntent::Run(offer.choice)))
    }

    pub fn other_ways(&self) -> Vec<OtherWay> {
        let offers = &self.list.offers;
        if offers.is_empty() || self.progress.is_some() {
            return Vec::new();
        }
        let watch = |offer: &FleetOffer| OtherWay {
            label: offer.button.clone(),
            about: format!("{}. {}", offer.about, offer.warning.as_deref().unwrap_or_default()),
            intent: Intent::Import(ImportIntent::Run(offer.choice)),
        };
        let replays = offers.iter().filter(|offer| offer.choice != FleetChoice::Now);
        let to_end = replays.enumerate().map(|(index, offer)| OtherWay {
            label: match offer.choice {
                FleetChoice::Derived if index > 0 => "Run all jobs on the trace's cluster",
                FleetChoice::Yard if index > 0 => "Run all jobs on the default cluster",
                FleetChoice::Described if index > 0 => "Run all jobs on your cluster",
                _ => "Run all jobs",
            }
            .to_owned(),
            about: "Go straight to the results.".to_owned(),
            intent: Intent::Import(ImportIntent::ToEnd(offer.choice)),
        });
        let build = OtherWay {
            label: "Use in a new cluster".to_owned(),
            about: "Change the hardware or the load, and ask what-if questions.".to_owned(),
            intent: Intent::ShowClusterBuilder(true),
        };
        offers.iter().skip(1).map(watch).chain(to_end).chain([build]).collect()
    }
}
