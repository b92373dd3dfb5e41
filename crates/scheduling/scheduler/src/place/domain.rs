//! Chooses the NVSwitch domain for a job whose GPUs should all be in one domain.

use std::cmp::Reverse;

use super::PlacementRule;
use super::candidate::{Candidate, Left, Level, Taken, order};
use super::subtree;
use super::view::PlacementView;

/// Places the whole job in one NVSwitch domain, chosen by `rule`. `None` if no domain has room.
pub(super) fn in_one(
    rule: PlacementRule,
    view: &PlacementView<'_>,
    candidates: &[Candidate],
) -> Option<Taken> {
    let (parts, each) = view.job.request.shape.parts();
    let pieces = pieces(view, candidates);
    let group = |candidate: &Candidate| Level::Domain.group(view.fleet, candidate);
    let room = |domain: &[Candidate]| domain.iter().map(|piece| u64::from(piece.parts)).sum::<u64>();
    let mut domains =
        pieces.chunk_by(|a, b| group(a) == group(b)).filter(|domain| room(domain) >= u64::from(parts));
    let order = order(each);
    let free = |domain: &[Candidate]| {
        let each_free = domain.iter().map(|piece| piece.left(each, 0, &order));
        each_free.fold(Left::default(), |sum, free| std::array::from_fn(|at| sum[at] + free[at]))
    };
    let domain = match rule {
        PlacementRule::FirstFit => domains.next(),
        PlacementRule::BestFit | PlacementRule::Consecutive => domains.min_by_key(|domain| free(domain)),
        PlacementRule::WorstFit => domains.min_by_key(|domain| Reverse(free(domain))),
        PlacementRule::Custom => domains.min_by_key(|domain| domain.iter().map(view.custom_rank()).min()),
        PlacementRule::Topology | PlacementRule::Domain | PlacementRule::Block | PlacementRule::Tree => {
            drop(domains);
            subtree::smallest_group(view, each, &Level::DOMAINS, &pieces, parts)
        }
        PlacementRule::LeastFragmentation => {
            let growth = |taken: &Taken| -> i64 {
                taken.iter().map(|(candidate, here)| view.growth(candidate, 0, *here)).sum()
            };
            let choices = domains.filter_map(|domain| {
                let taken = rule.choose_among(view, domain)?;
                Some((growth(&taken), free(domain), taken))
            });
            return choices.min_by_key(|(growth, free, _)| (*growth, *free)).map(|(.., taken)| taken);
        }
    };
    rule.choose_among(view, domain?)
}

/// Splits each candidate node into one candidate per NVSwitch domain, dropping those without room for the job.
fn pieces(view: &PlacementView<'_>, candidates: &[Candidate]) -> Vec<Candidate> {
    let mut pieces = Vec::with_capacity(candidates.len());
    for candidate in candidates {
        let domains = view.fleet.domains_at(candidate.node);
        pieces.extend(domains.filter_map(|domain| view.candidate(candidate.node, domain.gpus)));
    }
    pieces
}
