//! Results per team, as text and as JSON.

use schemars::JsonSchema;
use serde::Serialize;
use switchyard_engine::teams::{TeamResult, TeamTable};
use switchyard_engine::trial::Trial;
use switchyard_format::{aligned, column_width};
use switchyard_model::JobId;

use super::WIDTH;

/// What a run adds to the JSON output if any policy has queues.
#[derive(Serialize, JsonSchema)]
pub(crate) struct Json<'a> {
    /// With queues, the results of each `team`.
    #[schemars(with = "serde_json::Value")]
    teams: &'a [TeamResult],
    /// With queues, their settings that aren't modeled.
    unmodeled_settings: &'a [String],
    /// With queues, jobs that kept evicting each other.
    eviction_loops: Vec<Loop<'a>>,
}

#[derive(Serialize, JsonSchema)]
struct Loop<'a> {
    /// When it was detected.
    at_s: f64,
    /// The jobs' IDs.
    #[schemars(with = "serde_json::Value")]
    jobs: &'a [JobId],
}

impl<'a> Json<'a> {
    pub(crate) fn of(trial: &'a Trial) -> Option<Json<'a>> {
        let loops = trial.queue_notes.eviction_loops.iter();
        (!trial.teams.is_empty()).then(|| Json {
            teams: &trial.teams,
            unmodeled_settings: &trial.queue_notes.unmodeled,
            eviction_loops: loops
                .map(|found| Loop { at_s: found.at.as_secs_f64(), jobs: &found.jobs })
                .collect(),
        })
    }
}

/// A table with the names on the left. Columns that don't fit continue in another block below.
pub(crate) fn table(table: &TeamTable) -> String {
    let width = |column| column_width(&table.rows, column);
    let mut blocks: Vec<Vec<usize>> = Vec::new();
    for column in 1..table.rows.first().map_or(0, Vec::len) {
        match blocks.last_mut() {
            Some(block)
                if block.iter().map(|&known| width(known) + 2).sum::<usize>() + width(column) <= WIDTH =>
            {
                block.push(column);
            }
            _ => blocks.push(vec![0, column]),
        }
    }
    let text = |block: &Vec<usize>| {
        let cells = |row: &Vec<String>| block.iter().filter_map(|&column| row.get(column).cloned()).collect();
        aligned(&table.rows.iter().map(cells).collect::<Vec<_>>())
    };
    blocks.iter().map(text).collect::<Vec<_>>().join("\n\n")
}
