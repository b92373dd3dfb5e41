//! The leader sends job starts and ends to the accounting database, and retries if it is unavailable.

use switchyard_model::SimDuration;

use super::LeaderController;
use crate::accounting::Sent;
use crate::cluster_state::ClusterState;
use crate::context::{ScheduledEvent, SimContext};
use crate::event::Event;

impl LeaderController {
    /// Sends the records that the database lacks. It runs on the leader's ticks, so it needs no timer events.
    pub(crate) fn keep_accounts(&mut self, cluster_state: &ClusterState, context: &mut SimContext) {
        let accounting = &mut context.accounting;
        if accounting.lacks(cluster_state) == 0
            || accounting.is_writing()
            || !self.acts
            || context.now < self.next_try
        {
            return;
        }
        match accounting.send(cluster_state, context.operations.accounting_is_stalled(context.now)) {
            Sent::Begun(write) => {
                let takes = SimDuration::from_micros(context.timing.accounting_micros);
                context.after(takes, ScheduledEvent::Accounted { write });
            }
            Sent::InVain { news } => {
                self.next_try =
                    context.now + SimDuration::from_micros(context.timing.accounting_retry_micros);
                if news {
                    context.emit(Event::AccountingSilent);
                }
            }
        }
    }
}
