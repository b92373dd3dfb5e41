//! The world at a site: it starts jobs as a replay does, preempts through faults, and begins from a given state.

mod case;
mod equality;
mod initial;
mod ledger;
mod preemption;
