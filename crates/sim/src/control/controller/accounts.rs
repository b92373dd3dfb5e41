//! The leader and the accounting: it sends the starts and ends that the database lacks, and tries again if nobody takes them.

use switchyard_model::SimDuration;

use super::LeaderController;
use crate::accounting::Sent;
use crate::cluster_state::ClusterState;
use crate::context::{ScheduledEvent, SimContext};
use crate::event::Event;

impl LeaderController {
    /// Sends what there is to send. It comes with the ticks of the leader's clock, so that nothing has to happen for it while there is
    /// nothing to say.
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
                    context.tell(Event::AccountingSilent);
                }
            }
        }
    }
}
