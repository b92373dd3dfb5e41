//! The ranking of the levers as a drawing, for its figure.

use switchyard_drawing::{Color, LeverChart, LeverRow};

use super::{Findings, Group, Row, Waits};

impl Findings {
    /// `better` is the color of a shorter wait.
    pub fn lever_chart(&self, selected: Option<usize>, better: Color) -> LeverChart {
        let row = |row: &Row| LeverRow {
            group: row.group.map_or("", Group::title).to_owned(),
            name: row.name.clone(),
            effect: row.effect(),
            workloads: row.workloads.iter().skip(self.is_sliced.into()).map(Waits::change).collect(),
            is_clear: row.is_clear(),
            note: row.tally.clone(),
        };
        LeverChart {
            title: "Change in the mean wait".to_owned(),
            notes_title: "Workloads".to_owned(),
            rows: self.rows.iter().map(row).collect(),
            selected,
            better,
        }
    }
}
