//! Turns a link to Raft or Jobs by hand into the boards for a lab.

use serde::Serialize;
use serde_json::{Value, json};
use switchyard_controls::scenes::{Exercise, SceneSession};
use switchyard_lessons::lab::TableSpec;
use switchyard_link::Link;

#[derive(Debug, Serialize)]
pub struct Handout {
    /// The `board` on which students make moves. A Raft board has no goal yet, and jobs that fit no grid have `null`.
    pub board: Value,
    /// The `board` that asks for the waits, or for the replicas that could win an election.
    pub question: Value,
    /// Why no run could have produced the replicas' logs.
    pub warning: Option<String>,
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
                let mut board = json!({ "raft": { "logs": script.logs.to_link(), "moves": moves } });
                let mut keys = format!("logs={}&moves={}", script.logs.to_link(), moves.join(","));
                if let Some(names) = script.logs.names.to_link() {
                    keys += &format!("&names={names}");
                    board["raft"]["names"] = names.into();
                }
                Ok(Handout {
                    board,
                    question: json!({ "candidates": keys }),
                    warning: script.logs.warning(),
                    rounded_to: None,
                })
            }
            Some(Exercise::Table(table)) => {
                let (board, rounded_to) = TableSpec::of(table)
                    .map(|(table, rounded_to)| (json!({ "table": table }), rounded_to))
                    .unwrap_or_default();
                Ok(Handout {
                    board,
                    question: json!({ "waits": table.to_keys() }),
                    warning: None,
                    rounded_to,
                })
            }
            None => Err("Set up the exercise in Raft by hand or Jobs by hand first.".to_owned()),
        }
    }
}
