//! An advance reservation in an intervention, with times and nodes spelled as in all other interventions.

use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use switchyard_model::{AdvanceReservation, NodeId, SimTime};

use super::file::is_default;
use crate::scenario_syntax;

#[derive(Serialize, Deserialize)]
#[serde(transparent)]
struct Node(#[serde(with = "scenario_syntax::node")] NodeId);

#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub(crate) struct ReservationFile {
    name: Arc<str>,
    #[serde(with = "scenario_syntax::moment")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
    start: SimTime,
    #[serde(with = "scenario_syntax::moment")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
    end: SimTime,
    #[cfg_attr(feature = "schemars", schemars(with = "Vec<crate::schema::Node>"))]
    nodes: Vec<Node>,
    #[serde(default, skip_serializing_if = "is_default")]
    users: Vec<Arc<str>>,
    #[serde(default, skip_serializing_if = "is_default")]
    accounts: Vec<Arc<str>>,
}

pub(crate) fn serialize<S: Serializer>(
    reservation: &AdvanceReservation,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let AdvanceReservation { name, start, end, nodes, users, accounts } = reservation.clone();
    let nodes = nodes.into_iter().map(Node).collect();
    ReservationFile { name, start, end, nodes, users, accounts }.serialize(serializer)
}

pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Box<AdvanceReservation>, D::Error> {
    let ReservationFile { name, start, end, nodes, users, accounts } =
        Deserialize::deserialize(deserializer)?;
    let nodes = nodes.into_iter().map(|node| node.0).collect();
    Ok(Box::new(AdvanceReservation { name, start, end, nodes, users, accounts }))
}
