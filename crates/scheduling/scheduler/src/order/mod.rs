//! Queue order: by arrival, by size, by a score, or by multifactor priority.

mod accounting;
mod calendar;
mod custom;
mod factors;
mod fairshare;
mod multifactor;
mod options;
mod past;
mod ranker;
mod score;
mod shares;
mod tres;

use serde::{Deserialize, Serialize};

use crate::custom::CustomOrder;
pub(crate) use score::score;

pub use factors::PriorityBreakdown;
pub use multifactor::{
    Charge, FairShare, Multifactor, PriorityError, SizeRule, TresWeights, UsageReset, Weights,
};
pub use options::PriorityOptions;
pub(crate) use options::{ByResource, Flag};
pub use past::PastAttempt;
pub(crate) use ranker::Ranker;
pub use shares::ShareRow;
pub(crate) use tres::Amounts;

/// The order of the queue. Ties are broken by arrival, then by job ID.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Order {
    /// By arrival (Slurm: `priority/basic`).
    #[default]
    Fifo,
    /// The shortest time limit first.
    Shortest,
    /// The most processors first (GPUs, where the cluster has any and the job wants some).
    Largest,
    /// The fewest processors first.
    Smallest,
    /// WFP3 (Tang et al. 2009): the highest (wait / limit)^3 x processors first.
    Wfp3,
    /// UNICEP (Tang et al. 2009): the highest wait / (log2(processors) x limit) first.
    Unicep,
    /// F1 (Carastan-Santos and de Camargo 2017): the lowest log10(limit) x processors + 870 log10(submit) first.
    F1,
    /// F2: the lowest sqrt(limit) x processors + 25,600 log10(submit) first.
    F2,
    /// F3: the lowest limit x processors + 6.86e6 log10(submit) first.
    F3,
    /// F4: the lowest limit x sqrt(processors) + 5.3e5 log10(submit) first.
    F4,
    /// By a weighted sum of factors (Slurm: `priority/multifactor`).
    Multifactor(Multifactor),
    /// By a [custom scheduler](crate::custom).
    #[serde(rename = "script")]
    #[cfg_attr(
        feature = "schemars",
        schemars(
            schema_with = "CustomOrder::schema",
            description = "The text of a Rhai script; see teach/schedulers.md. The object form adds the order that applies if the script has no priority function. With built_in, it is a textbook policy instead."
        )
    )]
    Custom(CustomOrder),
}

impl Order {
    /// The orders that have a name and no parameters.
    pub const NAMES: [&str; 10] =
        ["fifo", "shortest", "largest", "smallest", "wfp3", "unicep", "f1", "f2", "f3", "f4"];

    /// The order with this name.
    pub fn named(name: &str) -> Option<Order> {
        use Order::*;
        [Fifo, Shortest, Largest, Smallest, Wfp3, Unicep, F1, F2, F3, F4]
            .into_iter()
            .find(|order| order.name() == name)
    }

    /// The order's name.
    pub const fn name(&self) -> &'static str {
        match self {
            Order::Fifo => "fifo",
            Order::Shortest => "shortest",
            Order::Largest => "largest",
            Order::Smallest => "smallest",
            Order::Wfp3 => "wfp3",
            Order::Unicep => "unicep",
            Order::F1 => "f1",
            Order::F2 => "f2",
            Order::F3 => "f3",
            Order::F4 => "f4",
            Order::Multifactor(_) => "multifactor",
            Order::Custom(custom) => match custom.textbook() {
                Some(textbook) => textbook.order_name(),
                None => "custom",
            },
        }
    }
}
