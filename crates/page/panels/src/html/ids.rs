//! The IDs of HTML controls and menus. Labels can't serve as IDs, because they change and can repeat.
//!
//! The browser knows an ID by its `Debug` form.

#[derive(Clone, Copy, Debug)]
#[allow(dead_code, reason = "the fields are only read through Debug")]
pub(crate) enum ControlId<'a> {
    OpenMenu,
    ColorOptions,
    ThemeOptions,
    About,
    /// By its index among the scene's controls.
    SceneSlider(usize),
    SceneSliderRelease(usize),
    Terminal,

    JobSize,
    JobDuration,
    JobUnit,
    JobProfile,
    JobReservation,
    ReservationName,
    ReservationNodes,
    ReservationStart,
    ReservationDuration,
    ReservationPurpose,
    SubmitForm,

    BuilderSettings,
    BuilderMore,
    BuilderStart,
    /// By the key of its row.
    BuilderField(&'a str),
    BuilderSlider(&'a str),
    TeamCell {
        team: usize,
        column: usize,
    },
    QuestionArgument,

    SnapshotHelp,
    /// By the name of the file.
    FileNotes(&'a str),
    NoteLines {
        file: &'a str,
        section: usize,
    },
    /// Other files lead to another guess, which gets a new field.
    RealSize {
        guess: u64,
    },
    Replay,
    /// Another chart starts without a selection.
    ChartSelection {
        periods: usize,
        outages: usize,
    },

    ForecastSearch,
    ForecastOrder,
    /// The visitor's choice lasts until an answer calls for another default.
    ForecastSection {
        default: usize,
    },
    ForecastChangeKind,
    ForecastChange(usize),
    ForecastTry,

    LabCommand,
    LabAnimation,
    CopyCard(usize),
    RepeatedLine {
        card: usize,
        line: usize,
    },
    RaftLogs,
    /// `web/shell/job-table.mjs` sets this.
    JobTableField,
}

#[derive(Clone, Copy, Debug)]
#[allow(dead_code, reason = "the fields are only read through Debug")]
pub(crate) enum MenuId<'a> {
    Main,
    Context,
    About,
    Speed,
    Clock,
    Partition,
    /// By its index among the scene's controls.
    SceneControl(usize),
    ClusterSize,
    Demonstrations,
    Policy,
    Changes,
    MoreChanges,
    ChartParts,
    Side(usize),
    OtherWays,
    PendingJobs,
    WhatIf,
    Quotas,
    BuilderShare,
    /// By the key and the label of its row, because Scheduler and Policy set the same key.
    BuilderField(&'a str, &'a str),
    Question,
    RaftMessages,
}

impl ControlId<'_> {
    pub(crate) fn key(self) -> String {
        format!("{self:?}")
    }
}

impl MenuId<'_> {
    pub(crate) fn key(self) -> String {
        format!("{self:?}")
    }
}
