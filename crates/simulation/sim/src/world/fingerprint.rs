//! What each event contributes to the run's digest.

use switchyard_model::SimTime;

use crate::context::ScheduledEvent;
use crate::endpoint::Endpoint;
use crate::net::Network;

/// Encodes an event's time, its kind, and enough detail to distinguish it from others of that kind.
pub(super) fn fingerprint(at: SimTime, scheduled: &ScheduledEvent, net: &Network) -> [u8; 40] {
    let end = |endpoint: &Endpoint| match endpoint {
        Endpoint::Replica(id) => u64::from(id.0),
        Endpoint::Node(id) => 1 << 32 | u64::from(id.0),
        Endpoint::Login => 2 << 32,
    };
    let [kind, a, b, c] = match scheduled {
        ScheduledEvent::Arrives { flight } => net.flight(*flight).map_or([1, 0, 0, 0], |in_flight| {
            let [x, y] = in_flight.wire.fingerprint();
            [1 | end(&in_flight.from) << 8, end(&in_flight.to), x, y]
        }),
        ScheduledEvent::Tick { replica, epoch } => [2, replica.0.into(), (*epoch).into(), 0],
        ScheduledEvent::Synced { replica, epoch } => [3, replica.0.into(), (*epoch).into(), 0],
        ScheduledEvent::Pass { replica, epoch } => [4, replica.0.into(), (*epoch).into(), 0],
        ScheduledEvent::ReportDue { node, boot } => [5, node.0.into(), (*boot).into(), 0],
        ScheduledEvent::LeaseEnds { node, boot } => [6, node.0.into(), (*boot).into(), 0],
        ScheduledEvent::PartEnds { node, incarnation, part } => {
            [7, node.0.into(), (*incarnation).into(), part.job.0 ^ u64::from(part.attempt) << 48]
        }
        ScheduledEvent::Submit { next } => [8, (*next).into(), 0, 0],
        ScheduledEvent::Retry { seq, tries } => [9, *seq, (*tries).into(), 0],
        ScheduledEvent::GpusChanged { node, boot } => [11, node.0.into(), (*boot).into(), 0],
        ScheduledEvent::Accounted { write } => [10, (*write).into(), 0, 0],
        ScheduledEvent::Monitor => [12, 0, 0, 0],
        ScheduledEvent::Hidden { place } => [13, (*place).into(), 0, 0],
        ScheduledEvent::NodeFailures => [14, 0, 0, 0],
        ScheduledEvent::Scale => [15, 0, 0, 0],
    };
    let mut bytes = [0; 40];
    let words = [at.as_micros(), kind, a, b, c];
    for (place, word) in bytes.as_chunks_mut().0.iter_mut().zip(words) {
        *place = word.to_le_bytes();
    }
    bytes
}
