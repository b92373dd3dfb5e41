//! What the colors of jobs stand for.

use serde::{Deserialize, Serialize};

/// What a job's color stands for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Coloring {
    /// The account that the job is charged to.
    #[default]
    Account,
    /// The job ID, to distinguish adjacent jobs.
    Job,
    /// The job's scheduling state.
    State,
    /// The utilization of the job's node or, for a pending job, the fraction of a node that it requests.
    #[serde(alias = "utilization")]
    #[cfg_attr(feature = "schemars", schemars(extend("alias" = "utilization")))]
    Utilisation,
    /// The job's wait time.
    Wait,
    /// The term of the leader that started the job.
    Term,
}

/// A family of colors.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Palette {
    /// Eight distinct colors for categories.
    #[default]
    Kinds,
    /// A sequential scale from low to high.
    Steps,
    /// The colors of Raft terms, as used in the logs.
    Terms,
}

impl Coloring {
    pub const ALL: [Coloring; 6] = [
        Coloring::Account,
        Coloring::Job,
        Coloring::State,
        Coloring::Utilisation,
        Coloring::Wait,
        Coloring::Term,
    ];

    /// What the color stands for, in a word.
    pub const fn name(self) -> &'static str {
        match self {
            Coloring::Account => "team",
            Coloring::Job => "job",
            Coloring::State => "state",
            Coloring::Utilisation => "utilization",
            Coloring::Wait => "wait time",
            Coloring::Term => "Raft term",
        }
    }

    /// The palette that this coloring uses.
    pub const fn palette(self) -> Palette {
        match self {
            Coloring::Account | Coloring::Job | Coloring::State => Palette::Kinds,
            Coloring::Utilisation | Coloring::Wait => Palette::Steps,
            Coloring::Term => Palette::Terms,
        }
    }
}
