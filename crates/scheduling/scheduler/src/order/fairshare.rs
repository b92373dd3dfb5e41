//! Fair-share factors, which favor users that have used less than their share.

use std::cmp::Ordering;

use switchyard_model::SharedSort;

use super::shares::{Member, Place, ROOT, Shares};
use super::{FairShare, Flag, Multifactor, PriorityOptions};

/// Computes each member's fair-share factor from its usage.
pub(super) fn assess(rule: FairShare, options: &PriorityOptions, shares: &mut Shares) {
    match rule {
        FairShare::Classic => classic(options, shares),
        FairShare::FairTree => FairTree::new(shares).rank(),
    }
}

/// Slurm's classic formula: F = 2^(-U/S).
///
/// S is the fraction of all shares: the product of the normalized shares from the root down. U is the
/// effective usage. Below an account, U = A + (U of the account - A)·s, where A is the member's own fraction
/// of usage and s its share among its siblings. So the siblings of a heavy user are penalized too.
fn classic(options: &PriorityOptions, shares: &mut Shares) {
    let normal = shares.normal_shares();
    let all = shares.members.first().map_or(0.0, |root| root.used);
    let dampening = f64::from(options.dampening.unwrap_or(1).max(1));
    // The share (S), effective usage (U) and actual usage (A) of each member.
    let mut parts: Vec<(f64, f64, f64)> = Vec::with_capacity(normal.len());
    for (place, (member, among_siblings)) in shares.members.iter_mut().zip(normal).enumerate() {
        let above = parts.get(member.parent).copied().unwrap_or((1.0, 1.0, 1.0));
        let own = if all > 0.0 { member.used / all } else { 0.0 };
        let (share, used) = match (place, member.parent) {
            (ROOT, _) => (1.0, own),
            (_, ROOT) => (among_siblings, own),
            _ if options.has(Flag::DepthOblivious) => {
                let share = above.0 * among_siblings;
                let both = own > 0.0 && share > 0.0;
                (
                    share,
                    if both {
                        share * depth_oblivious(above.1 / above.0, own / above.2 / among_siblings)
                    } else {
                        own
                    },
                )
            }
            _ => (above.0 * among_siblings, own + (above.1 - own) * among_siblings),
        };
        parts.push((share, used, own));
        member.factor = if share > 0.0 { libm::exp2(-(used / share / dampening)) } else { 0.0 };
    }
}

/// Combines the parent's U/S with a member's U/S among its siblings. The latter counts less if one is above 1
/// and the other below (`priority_multifactor.c`).
fn depth_oblivious(parent: f64, local: f64) -> f64 {
    let (above, own) = (libm::log2(parent), libm::log2(local));
    let distance = 5.0 * above * std::f64::consts::LN_2;
    libm::exp2(above + if above * own < 0.0 { own / (1.0 + distance * distance) } else { own })
}

/// Slurm's Fair Tree: an order of all users, from the top of the tree down.
struct FairTree<'a> {
    shares: &'a mut Shares,
    /// Each association's level fair share (Slurm's `LevelFS`): its normalized shares divided by its normalized usage
    /// among its siblings.
    levels: Vec<f64>,
}

/// Siblings that are being ranked, best first.
struct Siblings {
    sorted: Vec<Place>,
    /// How many of the siblings have been ranked.
    done: usize,
    /// Whether the first sibling is tied with the user that was ranked last.
    tied: bool,
}

impl<'a> FairTree<'a> {
    fn new(shares: &'a mut Shares) -> Self {
        let normal = shares.normal_shares();
        let level = |(member, share): (&Member, f64)| {
            let all = shares.members.get(member.parent).map_or(0.0, |parent| parent.used);
            if share <= 0.0 {
                0.0
            } else if member.used > 0.0 {
                share / (member.used / all)
            } else {
                f64::INFINITY
            }
        };
        let levels = shares.members.iter().zip(normal).map(level).collect();
        FairTree { shares, levels }
    }

    fn level(&self, place: Place) -> f64 {
        self.levels.get(place).copied().unwrap_or_default()
    }

    fn is_leaf(&self, place: Place) -> bool {
        self.shares.members.get(place).is_none_or(|member| member.children.is_empty())
    }

    /// Orders by level fair share, with users before accounts on a tie.
    fn compare(&self, a: Place, b: Place) -> Ordering {
        self.level(b).total_cmp(&self.level(a)).then(self.is_leaf(b).cmp(&self.is_leaf(a)))
    }

    fn siblings(&self, parents: &[Place], tied: bool) -> Siblings {
        let members = parents.iter().filter_map(|parent| self.shares.members.get(*parent));
        let mut sorted: Vec<Place> = members.flat_map(|parent| &parent.children).copied().collect();
        sorted.shared_sort_by(|a, b| self.compare(*a, *b));
        Siblings { sorted, done: 0, tied }
    }

    /// Ranks users from the top down. Tied users share a rank, and the next gets the rank of its position.
    /// The members of tied accounts compete as if they were siblings.
    fn rank(&mut self) {
        let places = self.shares.members.iter().flat_map(|member| &member.children);
        let leaves = places.filter(|place| self.is_leaf(**place)).count() as u32;
        let (mut left, mut rank) = (leaves, leaves);
        let mut stack = vec![self.siblings(&[ROOT], false)];
        while let Some(siblings) = stack.last_mut() {
            let Some(&place) = siblings.sorted.get(siblings.done) else {
                stack.pop();
                continue;
            };
            let before = siblings.done.checked_sub(1).and_then(|before| siblings.sorted.get(before));
            let tied = before.map_or(siblings.tied, |before| self.is_level(*before, place));
            if self.is_leaf(place) {
                siblings.done += 1;
                rank = if tied { rank } else { left };
                left = left.saturating_sub(1);
                if let Some(member) = self.shares.members.get_mut(place) {
                    member.factor = f64::from(rank) / f64::from(leaves);
                }
            } else {
                let rest = siblings.sorted.get(siblings.done..).unwrap_or_default();
                let level = rest.iter().take_while(|other| self.is_level(place, **other));
                let accounts: Vec<Place> = level.copied().collect();
                siblings.done += accounts.len();
                let below = self.siblings(&accounts, tied);
                stack.push(below);
            }
        }
    }

    fn is_level(&self, a: Place, b: Place) -> bool {
        self.level(a).total_cmp(&self.level(b)).is_eq()
    }
}

impl Multifactor {
    /// Whether the fair-share factor lags one period, because it is computed before usage is updated.
    pub(super) fn trails(&self) -> bool {
        self.fair_share == FairShare::Classic
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::float_cmp)] // exact, by hand
    use std::collections::BTreeMap;
    use std::sync::Arc;

    use super::*;
    use crate::Usage;
    use proptest::prelude::*;
    use switchyard_model::{Association, Limits, SimDuration, Site};

    /// The fair-share factors of top-level accounts with the given shares and usage, sorted by account name.
    fn flat(rule: FairShare, shares: &[(&str, u32)], used: &[(&str, f64)]) -> Vec<f64> {
        let mut usage = Usage::new(SimDuration::ZERO);
        used.iter().for_each(|&(account, amount)| usage.add(&account.into(), &"".into(), amount));
        let listed: BTreeMap<Arc<str>, u32> =
            shares.iter().map(|&(account, shares)| (account.into(), shares)).collect();
        let mut tree = Shares::new(&listed, &Site::default());
        tree.settle(&usage);
        assess(rule, &PriorityOptions::default(), &mut tree);
        let names: std::collections::BTreeSet<&str> =
            shares.iter().map(|row| row.0).chain(used.iter().map(|row| row.0)).collect();
        names.into_iter().map(|name| tree.factor(tree.owner(name, ""))).collect()
    }

    /// The cases of the formula's description: no usage, exactly the share, more, less, no shares.
    #[test]
    fn the_factor_follows_the_classic_formula() {
        let factors = |shares: &[_], used: &[_]| flat(FairShare::Classic, shares, used);
        assert_eq!(factors(&[("a", 1), ("b", 1)], &[]), [1.0, 1.0]);
        assert_eq!(factors(&[("a", 1), ("b", 3)], &[("a", 10.0), ("b", 30.0)]), [0.5, 0.5]);
        assert_eq!(factors(&[("a", 1), ("b", 1)], &[("a", 10.0)]), [0.25, 1.0]);
        assert_eq!(factors(&[("a", 0), ("b", 1)], &[("b", 10.0)]), [0.0, 0.5]);
    }

    #[test]
    fn an_account_that_is_not_listed_has_one_share() {
        let factors = |shares: &[_], used: &[_]| flat(FairShare::Classic, shares, used);
        assert_eq!(factors(&[("a", 1)], &[("a", 10.0), ("guest", 10.0)]), [0.5, 0.5]);
        assert_eq!(factors(&[], &[("a", 10.0), ("b", 0.0)]), [0.25, 1.0]);
    }

    #[test]
    fn the_fair_tree_of_one_level_ranks_by_share_over_usage() {
        let factors = |shares: &[_], used: &[_]| flat(FairShare::FairTree, shares, used);
        let three = [("a", 1), ("b", 1), ("c", 1)];
        assert_eq!(factors(&three, &[]), [1.0, 1.0, 1.0]);
        assert_eq!(factors(&three, &[("a", 5.0), ("b", 9.0), ("c", 1.0)]), [2.0 / 3.0, 1.0 / 3.0, 1.0]);
        // Competition ranking: the two that used nothing share the first rank, and the third is third.
        assert_eq!(factors(&three, &[("b", 9.0)]), [1.0, 1.0 / 3.0, 1.0]);
        assert_eq!(factors(&three, &[("a", 1.0), ("b", 9.0), ("c", 9.0)]), [1.0, 2.0 / 3.0, 2.0 / 3.0]);
        // 3/4 of the shares and 2/3 of the usage is better than 1/4 and 1/3; no shares at all is worst.
        assert_eq!(factors(&[("a", 1), ("b", 3)], &[("a", 1.0), ("b", 2.0)]), [0.5, 1.0]);
        assert_eq!(factors(&[("a", 0), ("b", 1)], &[("b", 2.0)]), [0.5, 1.0]);
    }

    fn member(account: &str, user: Option<&str>, parent: Option<&str>, shares: u32) -> Association {
        Association {
            account: account.into(),
            user: user.map(Into::into),
            parent: parent.map(Into::into),
            shares,
            limits: Limits::default(),
        }
    }

    fn tree(rule: FairShare, associations: Vec<Association>, used: &[(&str, &str, f64)]) -> Shares {
        let site = Site { associations, ..Site::default() };
        let mut usage = Usage::new(SimDuration::ZERO);
        used.iter().for_each(|&(account, user, amount)| usage.add(&account.into(), &user.into(), amount));
        let mut tree = Shares::new(&BTreeMap::new(), &site);
        tree.settle(&usage);
        assess(rule, &PriorityOptions::default(), &mut tree);
        tree
    }

    /// Physics with ada and bob, chemistry with cy and dan, half the cluster each.
    fn two_departments() -> Vec<Association> {
        vec![
            member("physics", None, Some("science"), 1),
            member("chemistry", None, Some("science"), 1),
            member("science", None, None, 1),
            member("physics", Some("ada"), None, 1),
            member("physics", Some("bob"), None, 1),
            member("chemistry", Some("cy"), None, 1),
            member("chemistry", Some("dan"), None, 1),
        ]
    }

    const USED: [(&str, &str, f64); 4] = [
        ("physics", "ada", 30.0),
        ("physics", "bob", 40.0),
        ("chemistry", "cy", 5.0),
        ("chemistry", "dan", 25.0),
    ];

    /// Everyone in the department that used less comes before everyone in the other, even dan before ada.
    #[test]
    fn in_the_fair_tree_an_account_decides_before_its_users() {
        let tree = tree(FairShare::FairTree, two_departments(), &USED);
        let factors = [("chemistry", "cy"), ("chemistry", "dan"), ("physics", "ada"), ("physics", "bob")];
        assert_eq!(
            factors.map(|(account, user)| tree.factor(tree.owner(account, user))),
            [1.0, 0.75, 0.5, 0.25]
        );
    }

    /// S = 1/4 for each. U of ada: science has 1, physics 0.7 + (1 - 0.7)/2 = 0.85, ada 0.3 + (0.85 - 0.3)/2 = 0.575.
    #[test]
    fn classic_fair_share_includes_sibling_usage_below_the_root() {
        let tree = tree(FairShare::Classic, two_departments(), &USED);
        let factor = |used: f64| libm::exp2(-(used / 0.25));
        for ((account, user), used) in
            [(("physics", "ada"), 0.575), (("physics", "bob"), 0.625), (("chemistry", "cy"), 0.35)]
        {
            assert!((tree.factor(tree.owner(account, user)) - factor(used)).abs() < 1e-12, "{user}");
        }
    }

    /// Physics has U/S = 1.4. Within it bob has 8/7, which counts fully, and ada 6/7, which counts to the power of 0.2611.
    #[test]
    fn depth_oblivious_and_dampened_factors() {
        let mut tree = tree(FairShare::Classic, two_departments(), &USED);
        let options =
            PriorityOptions { flags: vec![Flag::DepthOblivious], dampening: Some(2), ..Default::default() };
        assess(FairShare::Classic, &options, &mut tree);
        for (user, ratio) in [("bob", 1.6), ("ada", 1.3448)] {
            assert!(
                (tree.factor(tree.owner("physics", user)) - libm::exp2(-ratio / 2.0)).abs() < 1e-4,
                "{user}"
            );
        }
    }

    #[test]
    fn a_new_user_does_not_escape_the_usage_of_their_account() {
        let mut tree = tree(FairShare::FairTree, Vec::new(), &USED);
        let eve = tree.know(&"physics".into(), &"eve".into());
        assert_eq!(tree.factor(Some(eve)), 0.5);
        let rows: Vec<_> =
            tree.rows().iter().take(3).map(|row| (row.depth, row.raw_usage, row.factor)).collect();
        assert_eq!(rows, [(0, 100.0, None), (1, 30.0, None), (2, 5.0, Some(1.0))]);
    }

    /// The users of two departments with equal usage are ranked together.
    #[test]
    fn users_of_tied_accounts_compete_with_each_other() {
        let used = [
            ("physics", "ada", 10.0),
            ("physics", "bob", 40.0),
            ("chemistry", "cy", 10.0),
            ("chemistry", "dan", 40.0),
        ];
        let tree = tree(FairShare::FairTree, two_departments(), &used);
        let factors = [("physics", "ada"), ("chemistry", "cy"), ("physics", "bob"), ("chemistry", "dan")];
        assert_eq!(
            factors.map(|(account, user)| tree.factor(tree.owner(account, user))),
            [1.0, 1.0, 0.5, 0.5]
        );
    }

    #[test]
    fn unlisted_accounts_and_users_get_one_share() {
        let tree =
            tree(FairShare::FairTree, two_departments(), &[("physics", "eve", 1.0), ("guests", "gil", 1.0)]);
        // The guests and science accounts tie on shares and usage, so user gil is ranked together with science's subaccounts.
        assert_eq!(tree.factor(tree.owner("guests", "gil")), 4.0 / 6.0);
        // Chemistry used nothing.
        assert_eq!(tree.factor(tree.owner("chemistry", "cy")), 1.0);
        assert_eq!(tree.factor(tree.owner("physics", "ada")), 3.0 / 6.0);
        assert_eq!(tree.factor(tree.owner("physics", "eve")), 1.0 / 6.0);
    }

    #[test]
    fn cyclic_accounts_are_attached_to_the_root() {
        let circle = vec![
            member("a", None, Some("b"), 1),
            member("b", None, Some("a"), 1),
            member("c", None, Some("c"), 1),
        ];
        let tree = tree(FairShare::FairTree, circle, &[("b", "u", 1.0)]);
        assert_eq!(tree.members.len(), 5);
        assert_eq!(tree.factor(tree.owner("c", "")), 1.0);
        assert_eq!(tree.factor(tree.owner("b", "u")), 0.5);
    }

    proptest! {
        /// In a flat tree, a member's rank is the number of members that are no better than it.
        #[test]
        fn competition_ranking(used in prop::collection::vec(0u32..6, 1..20)) {
            let names: Vec<String> = (0..used.len()).map(|n| format!("{n:02}")).collect();
            let rows: Vec<(&str, f64)> = names.iter().map(String::as_str).zip(used.iter().map(|u| f64::from(*u))).collect();
            let factors = flat(FairShare::FairTree, &[], &rows);
            let n = used.len() as f64;
            for (used_here, factor) in used.iter().zip(factors) {
                let better = used.iter().filter(|other| *other < used_here).count() as f64;
                prop_assert!((factor - (n - better) / n).abs() < 1e-12);
            }
        }
    }
}
