//! Turns a link to Raft or Jobs by hand into a board for a lab.

use serde::Serialize;
use serde_json::{Value, json};
use switchyard_actions::scenes::{Exercise, SceneSession};
use switchyard_lessons::lab::TableSpec;
use switchyard_link::Link;

#[derive(Debug, Serialize)]
pub struct Handout {
    /// A step's `board`. A Raft board has no goal yet.
    pub board: Value,
    /// If the times of the jobs were rounded up, the step in minutes.
    pub rounded_to: Option<u32>,
}

impl Handout {
    /// # Errors
    /// When the link leads to another scene.
    pub fn of_link(fragment: &str) -> Result<Self, String> {
        let session = Link::read(fragment).ok().and_then(|link| link.origin.scene?.open()?.session);
        match session.as_deref().and_then(SceneSession::exercise) {
            Some(Exercise::Replicas(script)) => {
                let moves: Vec<String> =
                    script.moves[..script.position].iter().map(ToString::to_string).collect();
                Ok(Handout {
                    board: json!({ "raft": { "logs": script.logs.to_link(), "moves": moves } }),
                    rounded_to: None,
                })
            }
            Some(Exercise::Table(table)) => {
                let (table, rounded_to) = TableSpec::of(table)
                    .map_err(|problem| format!("This can't be handed out: {problem}."))?;
                Ok(Handout { board: json!({ "table": table }), rounded_to })
            }
            None => Err("Set up the exercise in Raft by hand or Jobs by hand first.".to_owned()),
        }
    }
}
