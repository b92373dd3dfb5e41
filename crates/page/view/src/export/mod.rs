//! Exports tables, images and the files needed to reproduce a run on the command line.

mod charts;
mod tables;

use switchyard_actions::baseline::BaselineView;
use switchyard_actions::words::{clock, day};
use switchyard_controls::intent::File;
use switchyard_drawing::svg;
use switchyard_format::{quoted, seconds};
use switchyard_inputs::Error;
use switchyard_model::SimTime;
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_sim::{Scenario, WorkloadSource, World};

use crate::charts::ChartsView;
use crate::scenes::SceneView;

/// Maximum characters of a scenario's name in titles and file names.
const NAME_LETTERS: usize = 40;

/// A row of the export dialog.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    pub title: &'static str,
    pub about: &'static str,
    pub files: &'static [File],
}

/// A snapshot of a run for export.
#[derive(Clone, Debug)]
pub struct Export {
    source: RunSource,
    world: World,
    pub digest: String,
    /// The scene's picture for a slide, as SVG.
    slide: Option<String>,
    /// Whether the cluster is only a backdrop, so that nothing else is worth saving.
    pub is_slide_only: bool,
    /// The world's name, if it is one side of a comparison. The run's scenario doesn't reproduce it then.
    pub side: Option<String>,
}

impl Export {
    pub fn of(source: &RunSource, world: &World) -> Self {
        // Finish all events at the current time, as `--until` does. A step may have stopped between them.
        let mut world = world.clone();
        world.run_until(world.now(), u64::MAX);
        Export {
            source: source.clone(),
            digest: world.digest().to_string(),
            world,
            slide: None,
            is_slide_only: false,
            side: None,
        }
    }

    /// Adds the scene's picture for a slide, if it has one.
    pub fn with_slide(self, scene: &SceneView, is_dark: bool) -> Self {
        let slide = scene.slide.as_ref().map(|chart| {
            let mut canvas = svg::canvas(1_280.0, 720.0);
            let page = canvas.bounds;
            (canvas.bounds, canvas.font) = (page.inset(32.0, 24.0), 20.0);
            chart.draw(&mut canvas);
            canvas.bounds = page;
            svg::picture(
                &chart.description(),
                canvas,
                if is_dark { svg::Theme::Dark } else { svg::Theme::Light },
            )
        });
        let side = scene.sides.as_ref().map(|view| view.sides[view.main].name.full.clone());
        Export { slide, side, is_slide_only: scene.cover.is_some(), ..self }
    }

    /// A title with the scenario name, seed and time reached.
    pub fn title(&self) -> String {
        let (name, now) = (charts::one_line(&self.source.scenario.name, NAME_LETTERS), self.world.now());
        let name = self.side.as_ref().unwrap_or(&name);
        format!("{name}, seed {}, up to day {}, {}", self.world.seed(), day(now), clock(now))
    }

    pub fn rows(&self, has_baseline: bool) -> Vec<Row> {
        let row = |title, about, files| Row { title, about, files };
        let charts =
            if has_baseline { "This run and its baseline." } else { "Utilization, jobs and wait times." };
        let scenario = match self.source.from {
            Some(_) => "Includes all your changes. Use the command to jump to this point.",
            None => "Includes all your changes. Drop it on this page to replay it.",
        };
        let mut rows = vec![
            row("Schedule", "When and where each job ran.", &[File::Starts][..]),
            row("Metrics", "Wait times, slowdown, utilization and GPU-hours so far.", &[File::Metrics]),
            row("Charts", charts, &[File::ChartsSvg, File::ChartsPng]),
            row("Scenario", scenario, &[File::Scenario]),
        ];
        if self.slide.is_some() {
            rows.insert(
                0,
                row("Slide", "The diagram alone, in the page's theme.", &[File::SlideSvg, File::SlidePng]),
            );
        }
        if self.is_slide_only {
            rows.truncate(1);
        }
        if self.world.has_hidden_faults() || self.side.is_some() {
            rows.pop();
            return rows;
        }
        let jobs = if self.world.input_table().names().is_empty() {
            "Keep this file in the same folder as the scenario."
        } else {
            "Keep it next to the scenario. It lacks your table's extra columns, so scripts can't read them."
        };
        rows.extend(self.has_jobs_file().then(|| row("Jobs", jobs, &[File::Jobs])));
        rows
    }

    /// The command that reproduces the run with the same digest.
    pub fn command(&self) -> String {
        if let (JobSource::Incident(ticket, _), true) = (&self.source.jobs, self.world.has_hidden_faults()) {
            let remark = if self.world.interventions().is_empty() { "" } else { " # without your test jobs" };
            return format!(
                "switchyard incident show {ticket} --until {}{remark}",
                seconds(self.world.now())
            );
        }
        let from = self.source.from.map(|from| format!(" --from {}", seconds(from))).unwrap_or_default();
        format!(
            "switchyard run {}{from} --until {}",
            quoted(&self.name(File::Scenario)),
            seconds(self.world.now())
        )
    }

    /// The file name. It includes part of the digest, because browsers rename duplicates and the command
    /// would then read the older file.
    pub fn name(&self, file: File) -> String {
        let name = charts::one_line(&self.source.scenario.name, NAME_LETTERS).to_ascii_lowercase();
        let words = name.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
        let ending = match file {
            File::Starts => "-starts.csv",
            File::Metrics => "-metrics.csv",
            File::ChartsSvg => "-charts.svg",
            File::ChartsPng => "-charts.png",
            File::SlideSvg => "-slide.svg",
            File::SlidePng => "-slide.png",
            File::Scene => "-scene.png",
            File::Scenario => ".json",
            File::Jobs => "-jobs.json",
        };
        if self.is_slide_only {
            return format!("raft{ending}");
        }
        words.chain(self.digest.get(..6)).collect::<Vec<_>>().join("-") + ending
    }

    /// A file's contents. The browser renders images, so this is SVG for the charts' PNG and empty for the scene.
    ///
    /// # Errors
    /// When the run isn't loaded, or has no trace to write.
    pub fn bytes(&self, file: File, baseline: Option<&BaselineView>) -> Result<Vec<u8>, String> {
        let world = &self.world;
        let contents = self.source.loaded_contents().map_err(|error| error.to_string())?;
        Ok(match file {
            File::Starts => {
                let origin = contents.map_or(SimTime::ZERO, |read| read.origin);
                tables::starts(world, origin).map_err(|error| error.to_string())?
            }
            File::Metrics => tables::metrics(world, &self.source.scenario.workload).into(),
            File::ChartsSvg | File::ChartsPng => {
                let both = baseline.map(|baseline| ChartsView::with_baseline(world, baseline));
                charts::sheet(&self.title(), &both.unwrap_or_else(|| ChartsView::of(world, world))).into()
            }
            File::SlideSvg | File::SlidePng => self.slide.clone().ok_or("this scene has no diagram")?.into(),
            File::Scene => Vec::new(),
            File::Scenario if world.has_hidden_faults() => {
                return Err("the scenario would reveal the answer; identify the root cause first".to_owned());
            }
            File::Scenario if self.side.is_some() => {
                return Err("a scenario can't hold two sides; share a link instead".to_owned());
            }
            File::Scenario => self.scenario().map_err(|error| error.to_string())?.to_json().into(),
            File::Jobs => self.source.loaded_jobs_file().map_err(|error| error.to_string())?.into(),
        })
    }

    fn has_jobs_file(&self) -> bool {
        matches!(self.source.scenario.workload, WorkloadSource::Trace { .. })
    }

    /// The scenario to export. Its expectations are dropped, because they assume a full run without user actions.
    fn scenario(&self) -> Result<Scenario, Error> {
        let mut scenario = Scenario { expect: Vec::new(), without: None, ..self.source.full_scenario()? };
        scenario.interventions =
            self.world.interventions().iter().chain(self.world.planned()).cloned().collect();
        scenario.until = scenario.until.map(|until| until.max(self.world.now()));
        if let WorkloadSource::Trace { file, as_is } = &mut scenario.workload {
            *file = self.name(File::Jobs).into();
            // The exported jobs have already been fitted to this fleet.
            if let Some(read) = self.source.loaded_contents()?.filter(|read| read.environment.is_some()) {
                *as_is = true;
                scenario.fleet = Some(read.fleet.clone());
            }
        }
        Ok(scenario)
    }
}

#[cfg(test)]
mod tests;
