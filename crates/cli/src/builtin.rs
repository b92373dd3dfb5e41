//! The files behind `--example`. They are copies of files in `traces/`, because a packaged crate can't include anything
//! from outside its own directory. `tests/all/readme.rs` checks that the copies are current.

/// An input file that is compiled into the command.
pub(crate) struct Builtin {
    pub(crate) name: &'static str,
    pub(crate) text: &'static str,
}

pub(crate) const SNAPSHOT: Builtin =
    Builtin { name: "example.txt", text: include_str!("../builtin/example.txt") };

pub(crate) const SCENARIO: Builtin =
    Builtin { name: "leader-lost.json", text: include_str!("../builtin/leader-lost.json") };
