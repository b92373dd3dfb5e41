//! Edits the table of Jobs by hand. Each change starts another run, so Undo keeps the earlier tables.

use std::sync::Arc;

use switchyard_actions::intent::Intent;
use switchyard_actions::job_table::{EXAMPLES, JobTable, Rule, TableIntent};
use switchyard_actions::words::capitalised;
use switchyard_actions::words::{counted, listed};
use switchyard_model::SimTime;

use super::{Notice, Simulation, new_run};

use crate::scene::Selected;

const CANNOT_RUN: &str = "these jobs can't be run";

#[derive(Default)]
pub(super) struct TableEdits {
    /// Each earlier table, and the time that was shown with it.
    earlier: Vec<(JobTable, SimTime)>,
    typing: Option<Typing>,
}

/// Every keystroke in a field applies to the table as it was before the first, so that they are all one change.
struct Typing {
    field: Arc<str>,
    before: (JobTable, SimTime),
    problem: Option<String>,
}

impl Simulation {
    /// Whether [`edit_table`](Self::edit_table) is what carries out this intent.
    pub(super) fn is_for_table(&self, intent: &Intent) -> bool {
        match intent {
            Intent::JobTable(_) => true,
            // An action on the cluster is undone first.
            Intent::Undo if !self.world().interventions().is_empty() => false,
            Intent::Undo | Intent::EditSetting { .. } | Intent::SameStartAgain | Intent::ToggleBackfill => {
                JobTable::of(&self.source).is_some()
            }
            _ => is_fault_key(intent) && JobTable::of(&self.source).is_some(),
        }
    }

    /// Returns what to tell the visitor.
    pub(super) fn edit_table(&mut self, intent: &Intent, selected: &mut Selected) -> Option<Notice> {
        let table = JobTable::of(&self.source)?;
        let mut edits = std::mem::take(&mut self.table_edits);
        let now = self.playback.goal.unwrap_or(self.world().now());
        let result = Editor { simulation: self, selected, edits: &mut edits, table, now }.apply(intent);
        self.table_edits = edits;
        result.unwrap_or_else(Some).map(|clause| Notice(format!("{}.", capitalised(&clause))))
    }
}

/// A fault would replace the table with the ordinary cluster, which one stray key must not do.
const fn is_fault_key(intent: &Intent) -> bool {
    matches!(
        intent,
        Intent::KillNode | Intent::KillLeader | Intent::KillOrRestartSelected | Intent::PartitionDuringWrite
    )
}

struct Editor<'a> {
    simulation: &'a mut Simulation,
    selected: &'a mut Selected,
    edits: &'a mut TableEdits,
    table: JobTable,
    now: SimTime,
}

impl Editor<'_> {
    /// Both a remark and an error are clauses.
    fn apply(&mut self, intent: &Intent) -> Result<Option<String>, String> {
        if let Intent::JobTable(TableIntent::Type(field, text)) = intent {
            return self.type_in(field, text).map(|()| None);
        }
        let (remark, table) = (self.finish_typing(), self.table.clone());
        match intent {
            Intent::Undo => {
                let (table, at) = self.edits.earlier.pop().ok_or("there is nothing to undo")?;
                self.show(&table, at)?;
            }
            Intent::SameStartAgain => self.show(&table, SimTime::ZERO)?,
            Intent::EditSetting { key, value } => {
                let edited = table.with(key, value)?;
                self.change(&edited, self.now)?;
                if self.table.rows.iter().any(|row| row.nodes > edited.nodes) {
                    return Ok(Some(format!(
                        "jobs that no longer fit now ask for {}",
                        counted(edited.nodes.into(), "node")
                    )));
                }
            }
            Intent::ToggleBackfill => self.change(
                &table.under(if table.rule == Rule::Backfill { Rule::Fcfs } else { Rule::Backfill }),
                self.now,
            )?,
            _ if is_fault_key(intent) => {
                return Err("this scene has no failures. Choose another one in Scenes".to_owned());
            }
            Intent::JobTable(TableIntent::Add) => self.change(&table.with_another_job()?, self.now)?,
            Intent::JobTable(TableIntent::Remove(row)) => self.change(&table.without(*row)?, self.now)?,
            Intent::JobTable(TableIntent::Example(index)) => {
                let example = JobTable::from_keys(EXAMPLES.get(*index).ok_or("there is no such example")?.1)?;
                self.change(&JobTable { hides_answers: table.hides_answers, ..example }, SimTime::ZERO)?;
            }
            Intent::JobTable(TableIntent::Paste(field, text)) => {
                let (table, columns) = table.with_pasted(field, text)?;
                self.change(&table, SimTime::ZERO)?;
                let columns: Vec<String> =
                    columns.iter().map(|column| column.title().to_lowercase()).collect();
                return Ok(Some(format!(
                    "pasted as {}. The table has {}",
                    listed(&columns),
                    counted(table.rows.len() as u64, "job")
                )));
            }
            Intent::JobTable(step @ (TableIntent::NextEvent | TableIntent::PreviousEvent)) => {
                let at = table.event_from(self.now, *step == TableIntent::NextEvent);
                self.simulation.playback.playing = false;
                self.simulation.go_to(at.ok_or("every job has ended")?);
            }

            _ => {}
        }
        Ok(remark)
    }

    fn type_in(&mut self, field: &Arc<str>, text: &str) -> Result<(), String> {
        let earlier = self.edits.typing.take_if(|typing| typing.field == *field);
        self.finish_typing();
        let before = earlier.map_or((self.table.clone(), self.now), |typing| typing.before);
        let edited = before.0.clone().with(field, text);
        self.show(edited.as_ref().unwrap_or(&before.0), before.1)?;
        self.edits.typing = Some(Typing { field: Arc::clone(field), before, problem: edited.err() });
        Ok(())
    }

    /// Returns why the field went back to its old value, if it did.
    fn finish_typing(&mut self) -> Option<String> {
        let Typing { before, problem, .. } = self.edits.typing.take()?;
        self.edits.earlier.extend((before.0 != self.table).then_some(before));
        problem
    }

    /// A new question starts at time 0, so that it gives no answer away.
    fn change(&mut self, table: &JobTable, at: SimTime) -> Result<(), String> {
        if *table != self.table {
            self.show(table, if table.hides_answers { SimTime::ZERO } else { at })?;
            self.edits.earlier.push((self.table.clone(), self.now));
        }
        Ok(())
    }

    fn show(&mut self, table: &JobTable, at: SimTime) -> Result<(), String> {
        let mut next = table.source().and_then(|source| Simulation::new(source).ok()).ok_or(CANNOT_RUN)?;
        next.playback.playing = false;
        next.go_to(at.min(table.schedule().ok_or(CANNOT_RUN)?.end().moment()));
        new_run::replace(self.simulation, next, self.selected);
        Ok(())
    }
}
