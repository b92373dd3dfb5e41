//! The finished Gantt chart of a table, as the solution of a hand-out.

use std::sync::Arc;

use switchyard_drawing::Canvas;
use switchyard_exercises::job_table::{JobTable, Schedule};

use super::{Solved, TableView};

impl TableView {
    pub fn draw_solution(table: &JobTable, schedule: &Schedule, canvas: &mut Canvas) {
        let solved = Solved {
            table: table.clone(),
            schedule: schedule.clone(),
            means: Vec::new(),
            node_names: (1..=table.nodes).map(|number| format!("n{number}").into()).collect(),
            sooner: None,
        };
        TableView { solved: Arc::new(solved), now: schedule.end() }.draw_gantt(canvas, canvas.bounds, false);
    }
}
