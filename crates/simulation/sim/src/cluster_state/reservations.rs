//! The advance reservations that were created or deleted through the log.

use std::sync::Arc;

use switchyard_model::{AdvanceReservation, Site};

use super::{ClusterState, Op, Reply};

impl ClusterState {
    /// Creates a reservation, or deletes it if `reservation` is `None`. That also works for those in the scenario's site.
    pub(super) fn apply_reservation(
        &mut self,
        name: &Arc<str>,
        reservation: Option<&AdvanceReservation>,
    ) -> Reply {
        Arc::make_mut(&mut self.reservations).insert(Arc::clone(name), reservation.cloned());
        Reply::Accepted
    }
}

impl Op {
    /// Adds or removes the reservation that this request is about, if any. Doing so twice changes nothing more.
    pub(crate) fn change_reservations(&self, site: &mut Arc<Site>) {
        let (name, new) = match self {
            Op::CreateReservation(reservation) => (&reservation.name, Some(&**reservation)),
            Op::DeleteReservation(name) => (name, None),
            _ => return,
        };
        let reservations = &mut Arc::make_mut(site).reservations;
        reservations.retain(|reservation| reservation.name != *name);
        reservations.extend(new.cloned());
    }
}
