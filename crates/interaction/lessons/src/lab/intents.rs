//! The intents that a lab may send.
//!
//! A lab acts on its own run and chooses what is shown. It can't save files, open them, or start other runs.

use switchyard_controls::intent;

/// Defines the check and the JSON schema from one list of variants of [`intent::Intent`].
macro_rules! allowed {
    ($($(#[$doc:meta])* $name:ident $(($value:ty))?,)*) => {
        pub(super) const fn is_allowed(intent: &intent::Intent) -> bool {
            matches!(intent, $(intent::Intent::$name { .. })|*)
        }

        #[cfg(feature = "schemars")]
        #[derive(schemars::JsonSchema)]
        #[schemars(rename = "intent", rename_all = "snake_case")]
        #[allow(dead_code, reason = "only its schema is used")]
        pub(super) enum LabIntent {
            $($(#[$doc])* $name $(($value))?,)*
        }
    };
}

allowed! {
    Do(switchyard_sim::Command),
    KillLeader,
    Kill(switchyard_actions::thing::Thing),
    Restart(switchyard_actions::thing::Thing),
    Heal,
    ToggleBackfill,
    /// A command to run in the terminal.
    Enter(String),
    RunTo(switchyard_actions::timeline::StopCondition),
    Select(Option<switchyard_actions::thing::Thing>),
    Show(switchyard_actions::thing::Thing),
    /// Slides this node out of its rack, or closes it.
    OpenNode(Option<switchyard_model::NodeId>),
    Home,
    OpenTab(intent::Tab),
    CloseDetails,
    GanttBy(intent::LaneOf),
    ColourBy(switchyard_actions::coloring::Coloring),
    TakePen(Option<intent::CutDirection>),
    OpenMenu,
    CloseBaseline,
}
