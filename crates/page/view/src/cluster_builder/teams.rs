//! The table of teams in the New cluster form. Every edit gives the new text of the whole `teams` field.

use std::sync::Arc;

use switchyard_actions::words::{counted, grouped};
use switchyard_queues::Team;
use switchyard_settings::cluster_plan::MOST_TEAMS;

/// The names of new teams, unless a trace has its own accounts.
const NAMES: [&str; 6] = ["climate", "genomics", "language", "robotics", "speech", "vision"];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TeamTable {
    /// Each team's name, quota and borrowing limit, as they were typed.
    pub rows: Vec<[String; 3]>,
    /// The label of the button that adds teams, and the field's text after it is pressed.
    pub add: Option<(&'static str, String)>,
    pub summary: String,
}

impl TeamTable {
    /// The heading and the tooltip of each column.
    pub const COLUMNS: [(&str, &str); 3] = [
        ("Name", "The name of the team's queue. Jobs go to the queue named after their account."),
        ("Quota", "The GPUs that the team owns"),
        (
            "May borrow",
            "How many idle GPUs the team may borrow beyond its quota. Leave it empty for no limit.",
        ),
    ];

    /// `text` may be invalid, and `teams` is the last valid value. `accounts` are those of the trace, if there is one.
    pub(super) fn of(text: &str, teams: &[Team], accounts: &[Arc<str>], gpus: u32) -> TeamTable {
        let cells = |team: &str| {
            let (name, amounts) = team.split_once('=').unwrap_or((team, ""));
            let (quota, borrow) = amounts.split_once('+').unwrap_or((amounts, ""));
            [name, quota, borrow].map(str::to_owned)
        };
        let rows: Vec<_> = text.split(',').filter(|team| !team.is_empty()).map(cells).collect();
        let owned: u64 = teams.iter().map(|team| u64::from(team.quota)).sum();
        let summary = match rows.len() {
            0 => "One queue for all jobs".to_owned(),
            _ => format!("{} of {} assigned", grouped(owned), counted(gpus.into(), "GPU")),
        };
        let label = if rows.is_empty() { "Add teams" } else { "Add a team" };
        let added = with_more(teams, accounts, gpus).filter(|_| rows.len() == teams.len());
        let add = added.map(|teams| (label, teams.iter().map(Team::to_string).collect::<Vec<_>>().join(",")));
        TeamTable { rows, add, summary }
    }

    pub fn edit(&mut self, row: usize, column: usize, typed: &str) -> String {
        self.rows[row][column] = typed.replace([',', '=', '+'], "");
        text_of(&self.rows)
    }

    pub fn without(&self, row: usize) -> String {
        let mut rows = self.rows.clone();
        rows.remove(row);
        text_of(&rows)
    }
}

fn text_of(rows: &[[String; 3]]) -> String {
    let team = |[name, quota, borrow]: &[String; 3]| match borrow.trim() {
        "" | "any" => format!("{name}={quota}"),
        _ => format!("{name}={quota}+{borrow}"),
    };
    rows.iter().map(team).collect::<Vec<_>>().join(",")
}

/// Adds a team for each account that has none, or else one team (two at first). Equal quotas that cover the cluster stay so.
fn with_more(teams: &[Team], accounts: &[Arc<str>], gpus: u32) -> Option<Vec<Team>> {
    let is_new = |name: &String| !name.is_empty() && teams.iter().all(|team| team.name != *name);
    let mut names: Vec<String> = accounts.iter().map(ToString::to_string).filter(is_new).collect();
    if names.is_empty() {
        let numbered = (NAMES.len() + 1..).map(|number| format!("team-{number}"));
        let all = NAMES.into_iter().map(str::to_owned).chain(numbered);
        names = all.filter(is_new).take(if teams.is_empty() { 2 } else { 1 }).collect();
    }
    let count = teams.len() + names.len();
    let is_even = teams.iter().all(|team| team.quota == gpus / teams.len() as u32);
    let unassigned = teams.iter().fold(gpus, |left, team| left.saturating_sub(team.quota));
    let mut all = teams.to_vec();
    all.extend(names.iter().map(|name| Team::new(name, unassigned / names.len() as u32)));
    all.iter_mut().filter(|_| is_even).for_each(|team| team.quota = gpus / count as u32);
    (count <= MOST_TEAMS).then_some(all)
}
