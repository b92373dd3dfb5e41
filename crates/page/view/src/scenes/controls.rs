//! The kinds of controls that a scene can have, and the buttons that scenes share.

use switchyard_actions::operations::Failure;
use switchyard_controls::intent::{Cut, Intent, JobIntent};
use switchyard_controls::switch::SwitchView;

/// One control in the action bar. A scene's main control is gold.
#[derive(Clone, Debug, PartialEq)]
pub enum SceneControl {
    Button(Button),
    Switch {
        switch: SwitchView,
        is_main: bool,
    },
    /// A slider. Unless it is the main control, a small page moves it to the menu.
    Slider(Choice),
    Stepper(Choice),
    /// Shows all options side by side.
    Segments(Choice),
    Menu(Menu),
    GroupedMenu(GroupedMenu),
}

impl SceneControl {
    pub const fn is_main(&self) -> bool {
        match self {
            SceneControl::Button(Button { is_main, .. })
            | SceneControl::Switch { is_main, .. }
            | SceneControl::GroupedMenu(GroupedMenu { is_main, .. }) => *is_main,
            SceneControl::Slider(choice) | SceneControl::Stepper(choice) | SceneControl::Segments(choice) => {
                choice.is_main
            }
            SceneControl::Menu(_) => false,
        }
    }

    /// Leaves the gold to a button elsewhere on the page.
    pub const fn demote(&mut self) {
        if let SceneControl::Button(Button { is_main, .. })
        | SceneControl::Switch { is_main, .. }
        | SceneControl::GroupedMenu(GroupedMenu { is_main, .. }) = self
        {
            *is_main = false;
        }
    }
}

/// A button that opens a list.
#[derive(Clone, Debug, PartialEq)]
pub struct Menu {
    pub label: String,
    pub about: &'static str,
    pub items: Vec<(String, Intent)>,
}

/// A menu with a heading for each group. A group without one follows a divider.
#[derive(Clone, Debug, PartialEq)]
pub struct GroupedMenu {
    pub label: &'static str,
    pub about: &'static str,
    pub groups: Vec<(&'static str, Vec<(String, Intent)>)>,
    pub is_main: bool,
}

/// What the buttons of a presenter's clicker do.
#[derive(Clone, Debug, PartialEq)]
pub struct Clicker {
    pub back: Intent,
    pub next: Intent,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Button {
    pub name: &'static str,
    /// Its label where there is little room.
    pub short: &'static str,
    pub icon: ButtonIcon,
    pub about: &'static str,
    pub intent: Intent,
    pub is_main: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ButtonIcon {
    None,
    Cross,
    Crown,
    Partition,
    Plus,
    Next,
    /// The failure's own icon, or one for its repair.
    Failure {
        failure: Failure,
        is_active: bool,
    },
}

impl Button {
    pub(super) const KILL_NODE: Button = Button {
        name: "Kill a node",
        short: "Kill node",
        icon: ButtonIcon::Cross,
        about: "Crash a node that is running a large job",
        intent: Intent::KillNode,
        is_main: false,
    };
    pub(super) const KILL_LEADER: Button = Button {
        name: "Kill the leader",
        short: "Kill leader",
        icon: ButtonIcon::Crown,
        about: "Crash the Raft leader and watch the others elect a new one",
        intent: Intent::KillLeader,
        is_main: false,
    };
    pub(super) const PARTITION: Button = Button {
        name: "Partition the network",
        short: "Partition",
        icon: ButtonIcon::Partition,
        about: "Cut off the leader from most of the other replicas",
        intent: Intent::CutOff(Cut::Leader),
        is_main: false,
    };
    pub const ADD_JOB: Button = Button {
        name: "Add a job",
        short: "Add a job",
        icon: ButtonIcon::Plus,
        about: "Submit a job of your own, and follow it through the queue",
        intent: Intent::YourJob(JobIntent::Add),
        is_main: false,
    };
}

/// A setting with a few values in order.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub name: &'static str,
    pub about: &'static str,
    /// Each value's label, and the intent that sets it.
    pub options: Vec<(String, Intent)>,
    pub current: usize,
    /// The option that the prediction is about.
    pub predicted: Option<usize>,
    pub is_main: bool,
}

impl Choice {
    /// `values` are in ascending order. The current one is added if it is missing, as it may be after opening a link.
    pub(crate) fn new<T: Ord + Copy>(
        name: &'static str,
        about: &'static str,
        mut values: Vec<T>,
        current: T,
        option: &dyn Fn(T) -> (String, Intent),
    ) -> Self {
        let current = values.binary_search(&current).unwrap_or_else(|index| {
            values.insert(index, current);
            index
        });
        Choice {
            name,
            about,
            options: values.into_iter().map(option).collect(),
            current,
            predicted: None,
            is_main: false,
        }
    }

    /// Makes it the main control, with a tick on the option that is predicted.
    pub(super) fn main(self, prediction: Option<&super::Prediction>) -> Self {
        let predicted =
            prediction.and_then(|it| self.options.iter().position(|option| option.1 == it.intent));
        Choice { predicted, is_main: true, ..self }
    }

    pub fn value(&self) -> &str {
        &self.options[self.current].0
    }

    /// The intent that picks this option, unless it is the current one.
    pub fn pick(&self, index: usize) -> Option<Intent> {
        self.options.get(index).filter(|_| index != self.current).map(|(_, intent)| intent.clone())
    }
}
