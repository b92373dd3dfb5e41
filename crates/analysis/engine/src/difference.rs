//! The first decision in which two schedules of the same jobs differ.

use std::collections::BTreeMap;

use switchyard_scheduler::{Run, Span};

/// A job start that appears in only one of two schedules.
#[derive(Debug)]
pub struct Difference<'a> {
    pub start: &'a Span,
    /// Whether the start is in the first of the two schedules.
    pub in_first: bool,
    /// The same attempt in the other schedule, where it starts later or on other nodes. `None` if it never
    /// starts there.
    pub otherwise: Option<&'a Span>,
}

/// The earliest difference between two runs, if any. Within an instant, different start times come before
/// different nodes, because they usually cause them.
pub fn first<'a>(first: &'a Run, second: &'a Run) -> Option<Difference<'a>> {
    let only_in = |own: &'a Run, other: &'a Run, in_first| {
        let mut theirs = BTreeMap::new();
        theirs.extend(other.spans.iter().map(|span| ((span.job, span.attempt), span)));
        own.spans.iter().filter_map(move |start| {
            let otherwise = theirs.get(&(start.job, start.attempt)).copied();
            let same = otherwise.is_some_and(|span| {
                span.start == start.start && span.placement.nodes().eq(start.placement.nodes())
            });
            (!same).then_some(Difference { start, in_first, otherwise })
        })
    };
    let all = only_in(second, first, false).chain(only_in(first, second, true));
    all.min_by_key(|one| (one.start.start, one.otherwise.is_some_and(|span| span.start == one.start.start)))
}
