//! The keys of Raft by hand: `example`, `replicas`, `logs`, `moves` and `step`.

use switchyard_actions::raft_by_hand::{Example, Logs, Move, REPLICAS, Script, Session};

use super::LinkError;
use super::values::items;

pub(super) fn read<'a>(value: &dyn Fn(&str) -> Option<&'a str>) -> Result<Script, LinkError> {
    let refusal = |why: String| LinkError::from(why.trim_end_matches('.').to_owned());
    let mut script = Script::default();
    if let Some(name) = value("example") {
        let example = Example::named(name)
            .ok_or_else(|| LinkError::value("example", name, "a name such as figure-8"))?;
        script = Script::of_example(example);
    } else if let Some(logs) = value("logs") {
        script.logs = Logs::from_link(logs).map_err(|why| refusal(format!("its logs are invalid. {why}")))?;
    } else if let Some(text) = value("replicas") {
        let count = text.parse().ok().filter(|count| REPLICAS.contains(count));
        script.logs =
            Logs::empty(count.ok_or_else(|| LinkError::value("replicas", text, "a number from 3 to 7"))?);
    }
    if let Some(moves) = value("moves") {
        let read = |text| {
            Move::read(text, script.logs.rows().len())
                .ok_or_else(|| LinkError::value("an item in moves", text, "a move, such as timeout:A"))
        };
        script.moves = items(moves).into_iter().map(read).collect::<Result<_, _>>()?;
    }
    script.position = value("step").and_then(|step| step.parse().ok()).unwrap_or(usize::MAX);
    Ok(Session::new(script).map_err(refusal)?.script().clone())
}

pub(super) fn write(script: &Script) -> [(&'static str, Option<String>); 5] {
    let Script { example, logs, moves, position } = script;
    let spelled: Vec<String> = moves.iter().map(Move::to_string).collect();
    [
        ("scene", Some("raft".to_owned())),
        ("example", example.map(|example| example.name.to_owned())),
        ("logs", (example.is_none() && *logs != Logs::default()).then(|| logs.to_link())),
        (
            "moves",
            if moves.is_empty() { example.map(|_| "none".to_owned()) } else { Some(spelled.join(",")) },
        ),
        ("step", (*position < moves.len()).then(|| position.to_string())),
    ]
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use crate::{Link, Writer};

    #[test]
    fn a_link_round_trips() {
        for keys in [
            "",
            "&logs=1.2,1,0&moves=timeout:A,duplicate:AB,deliver:AB2,on:pre_vote&step=2",
            "&example=figure-7&moves=none",
        ] {
            let text = format!("v=1&scene=raft{keys}");
            assert_eq!(Writer::default().write(&Link::read(&text).unwrap()).unwrap(), text);
        }
    }

    #[test]
    fn a_bad_link_names_the_cause() {
        let long = format!("moves={}heal", "heal,".repeat(1_000));
        for (keys, cause) in [
            ("moves=kill:A,timeout:A&step=0", "move 2 isn't possible. A is down"),
            ("replicas=3&moves=kill:D", "kill:D"),
            ("logs=2.1,0,0", "never decrease"),
            (&long, "1,000 steps"),
        ] {
            let error = Link::read(&format!("v=1&scene=raft&{keys}")).unwrap_err().to_string();
            assert!(error.contains(cause), "{error}");
        }
    }
}
