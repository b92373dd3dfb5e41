//! The findings as drawings, for the page and for figures.

use switchyard_drawing::{Color, LeverChart, LeverRow, PairedChart};

use super::{Findings, Group, Row};

impl Findings {
    /// A column for each workload of `row`. `better` is the color of a shorter wait.
    pub fn paired_chart(&self, row: &Row, playing: Option<usize>, better: Color) -> PairedChart {
        let pair = |index: usize| {
            let name = match index {
                _ if Some(index) == playing => "Playing".to_owned(),
                0 if self.is_sliced => "All".to_owned(),
                _ => index.to_string(),
            };
            (name, row.workloads.get(index).map(|waits| waits.secs))
        };
        PairedChart {
            title: row.conclusion.clone(),
            metric: "Mean wait".to_owned(),
            pairs: (0..self.workloads).map(pair).collect(),
            selected: playing,
            better: row.workloads.iter().all(|waits| waits.is_comparable).then_some(better),
        }
    }

    pub fn lever_chart(&self, selected: Option<usize>, playing: Option<usize>, better: Color) -> LeverChart {
        let skipped = usize::from(self.is_sliced);
        let row = |row: &Row| LeverRow {
            group: row.group.map_or("", Group::title).to_owned(),
            name: row.name.clone(),
            effect: row.effect(),
            workloads: row.workloads.iter().skip(skipped).map(super::Waits::change).collect(),
            is_clear: row.is_clear(),
            note: row.tally.clone(),
        };
        LeverChart {
            title: "Change in the mean wait".to_owned(),
            notes_title: "Workloads".to_owned(),
            rows: self.rows.iter().map(row).collect(),
            selected,
            marked: playing.and_then(|workload| workload.checked_sub(skipped)),
            is_playable: playing.is_some(),
            better,
        }
    }
}
