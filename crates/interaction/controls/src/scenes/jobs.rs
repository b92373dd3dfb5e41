//! Jobs by hand. Each change to its table starts another run, so Undo keeps the earlier tables.

use std::sync::Arc;

use switchyard_actions::resolve::Act;
use switchyard_actions::words::{capitalised, counted, listed};
use switchyard_exercises::job_table::{EXAMPLES, JobTable, Rule, TableIntent};
use switchyard_model::SimTime;
use switchyard_runs::run_source::RunSource;

use super::{Definition, Driver, Exercise, JobPalette, OpenScene, Response, Scene, SceneRun, SceneSession};
use crate::page_command::{PageCommand, RunCommand, SceneCommand};

pub(super) static DEFINITION: Definition = Definition {
    session: Some(|keys| Ok(session(JobTable::read(keys)?))),
    display_keys: "paused=1",
    card_keys: "t=28min",
    palette: JobPalette::ByRow,
    ..Definition::new(
        "jobs",
        "Jobs by hand",
        "Type a few jobs and pick a policy.",
        SceneRun::Custom { opens_at: SimTime::ZERO },
    )
};

const CANNOT_RUN: &str = "these jobs can't be run";

fn session(table: JobTable) -> Box<dyn SceneSession> {
    Box::new(TableSession { table, earlier: Vec::new(), typing: None })
}

/// Opens the scene for a scenario that was saved from it.
pub fn recognize(source: &RunSource) -> Option<OpenScene> {
    Some(OpenScene { id: Scene::Jobs, session: Some(session(JobTable::of(source)?)) })
}

#[derive(Debug)]
pub struct TableSession {
    pub table: JobTable,
    /// Each earlier table, and the time that was shown with it.
    earlier: Vec<(JobTable, SimTime)>,
    typing: Option<Typing>,
}

/// Every keystroke in a field applies to the table as it was before the first, so that they are all one change.
#[derive(Debug)]
struct Typing {
    field: Arc<str>,
    before: (JobTable, SimTime),
    problem: Option<String>,
}

impl SceneSession for TableSession {
    fn keys(&self) -> Vec<(&'static str, String)> {
        self.table.entries()
    }

    fn handle(&mut self, command: &PageCommand, driver: &mut dyn Driver) -> Response {
        let PageCommand::Run(command) = command else { return Response::Ignored };
        let is_for_table = match command {
            // An action on the cluster is undone first.
            RunCommand::Undo => driver.world().interventions().is_empty(),
            RunCommand::Scene(SceneCommand::JobTable(_))
            | RunCommand::EditSetting { .. }
            | RunCommand::Restart
            | RunCommand::Act(Act::ToggleBackfill) => true,
            _ => is_fault_key(command),
        };
        if !is_for_table {
            return Response::Ignored;
        }
        let result =
            Editor { table: self.table.clone(), now: driver.now(), session: self, driver }.apply(command);
        Response::Handled(result.unwrap_or_else(Some).map(|clause| format!("{}.", capitalised(&clause))))
    }

    fn source(&self) -> Option<RunSource> {
        self.table.source()
    }

    fn exercise(&self) -> Option<Exercise<'_>> {
        Some(Exercise::Table(&self.table))
    }
}

/// A fault would replace the table with the ordinary cluster, which one stray key must not do.
const fn is_fault_key(command: &RunCommand) -> bool {
    matches!(
        command,
        RunCommand::Act(
            Act::Inject { .. }
                | Act::KillLeader
                | Act::KillOrRestartSelected
                | Act::PartitionNetwork { awaits_write: true }
        )
    )
}

/// Carries out one command.
struct Editor<'a> {
    driver: &'a mut dyn Driver,
    session: &'a mut TableSession,
    /// The table as it was before the command.
    table: JobTable,
    now: SimTime,
}

impl Editor<'_> {
    /// Both a remark and an error are clauses.
    fn apply(&mut self, command: &RunCommand) -> Result<Option<String>, String> {
        if let RunCommand::Scene(SceneCommand::JobTable(TableIntent::Type(field, text))) = command {
            return self.type_in(field, text).map(|()| None);
        }
        let (remark, table) = (self.finish_typing(), self.table.clone());
        match command {
            RunCommand::Undo => {
                let (table, at) = self.session.earlier.pop().ok_or("there is nothing to undo")?;
                self.show(&table, at)?;
            }
            RunCommand::Restart => self.show(&table, SimTime::ZERO)?,
            RunCommand::EditSetting { key, value } => {
                let edited = table.with(key, value)?;
                self.change(&edited, self.now)?;
                if self.table.rows.iter().any(|row| row.nodes > edited.nodes) {
                    return Ok(Some(format!(
                        "jobs that no longer fit now ask for {}",
                        counted(edited.nodes.into(), "node")
                    )));
                }
            }
            RunCommand::Act(Act::ToggleBackfill) => self.change(
                &table.under(if table.rule == Rule::Backfill { Rule::Fcfs } else { Rule::Backfill }),
                self.now,
            )?,
            _ if is_fault_key(command) => {
                return Err("this scene has no failures. Choose another one in Scenes".to_owned());
            }
            RunCommand::Scene(SceneCommand::JobTable(TableIntent::Add)) => {
                self.change(&table.with_another_job()?, self.now)?;
            }
            RunCommand::Scene(SceneCommand::JobTable(TableIntent::Remove(row))) => {
                self.change(&table.without(*row)?, self.now)?;
            }
            RunCommand::Scene(SceneCommand::JobTable(TableIntent::Example(index))) => {
                let example = JobTable::from_keys(EXAMPLES.get(*index).ok_or("there is no such example")?.1)?;
                self.change(&JobTable { hides_answers: table.hides_answers, ..example }, SimTime::ZERO)?;
            }
            RunCommand::Scene(SceneCommand::JobTable(TableIntent::Paste(field, text))) => {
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
            RunCommand::Scene(SceneCommand::JobTable(
                step @ (TableIntent::NextEvent | TableIntent::PreviousEvent),
            )) => {
                let at = table.event_from(self.now, *step == TableIntent::NextEvent);
                self.driver.pause();
                self.driver.go_to(at.ok_or("every job has ended")?);
            }
            _ => {}
        }
        Ok(remark)
    }

    fn type_in(&mut self, field: &Arc<str>, text: &str) -> Result<(), String> {
        let earlier = self.session.typing.take_if(|typing| typing.field == *field);
        self.finish_typing();
        let before = earlier.map_or((self.table.clone(), self.now), |typing| typing.before);
        let edited = before.0.clone().with(field, text);
        self.show(edited.as_ref().unwrap_or(&before.0), before.1)?;
        self.session.typing = Some(Typing { field: Arc::clone(field), before, problem: edited.err() });
        Ok(())
    }

    /// Returns why the field went back to its old value, if it did.
    fn finish_typing(&mut self) -> Option<String> {
        let Typing { before, problem, .. } = self.session.typing.take()?;
        self.session.earlier.extend((before.0 != self.table).then_some(before));
        problem
    }

    /// A new question starts at time 0, so that it gives no answer away.
    fn change(&mut self, table: &JobTable, at: SimTime) -> Result<(), String> {
        if *table != self.table {
            self.show(table, if table.hides_answers { SimTime::ZERO } else { at })?;
            self.session.earlier.push((self.table.clone(), self.now));
        }
        Ok(())
    }

    fn show(&mut self, table: &JobTable, at: SimTime) -> Result<(), String> {
        let (source, schedule) = table.source().zip(table.schedule()).ok_or(CANNOT_RUN)?;
        self.driver.start(source, at.min(schedule.end().moment())).map_err(|_| CANNOT_RUN)?;
        self.session.table = table.clone();
        Ok(())
    }
}
