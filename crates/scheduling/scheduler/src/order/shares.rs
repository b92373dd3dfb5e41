//! The fair-share tree of accounts and users, each with its shares and usage.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::demo::is_demo_user;
use switchyard_model::{CollectTree, Site};

use super::multifactor::demo_shares;
use crate::Usage;

/// The root, an account or a user in the tree of fair shares (Slurm: a row of `sshare`).
#[derive(Clone, Debug, PartialEq)]
pub struct ShareRow {
    /// The account, or `root`.
    pub account: Arc<str>,
    /// The user; `None` for the account itself.
    pub user: Option<Arc<str>>,
    /// The depth below the root.
    pub depth: usize,
    /// The assigned shares.
    pub raw_shares: u32,
    /// The association's shares, as a fraction of the total for it and its siblings.
    pub norm_shares: f64,
    /// The [usage](Usage) of this entry and its descendants.
    pub raw_usage: f64,
    /// The association's usage as a fraction of its parent's.
    pub effective_usage: f64,
    /// The fair-share factor of the association's jobs, if it can have any.
    pub factor: Option<f64>,
}

/// The index of an account or user in the tree.
pub(super) type Place = usize;

/// An account or a user of an account.
#[derive(Clone, Debug)]
pub(super) struct Member {
    /// The parent's index, which is lower than its own. The root is its own parent.
    pub(super) parent: Place,
    pub(super) children: Vec<Place>,
    pub(super) shares: u32,
    /// The association's usage, including that of its descendants.
    pub(super) used: f64,
    /// The association's fair-share factor.
    pub(super) factor: f64,
}

impl Member {
    const fn new(parent: Place, shares: u32) -> Member {
        // A new member has no usage, so it gets the best factor.
        Member { parent, children: Vec::new(), shares, used: 0.0, factor: 1.0 }
    }
}

/// The fair-share tree. Jobs belong to its leaves, which are users, or accounts without users or subaccounts.
#[derive(Clone, Debug)]
pub(super) struct Shares {
    /// The root first, parents before their children.
    pub(super) members: Vec<Member>,
    accounts: BTreeMap<Arc<str>, Place>,
    users: BTreeMap<Place, BTreeMap<Arc<str>, Place>>,
    /// The leaf of each user in the usage ledger, in the ledger's order.
    on_the_books: Vec<Place>,
    /// Whether unlisted users always get their own leaf, instead of sharing the usage of an account with no
    /// children.
    by_user: bool,
    /// The demo accounts of the named policies that have had no job yet. As in slurm-scheduler-lab, they hold their shares
    /// from the start. They leave at the first job that isn't from a demo workload, so that they don't dilute real accounts.
    unused_demo: Vec<Place>,
}

pub(super) const ROOT: Place = 0;

impl Shares {
    /// Builds the tree from the site, with the `listed` accounts directly under the root. The site wins if
    /// both define an account.
    pub(super) fn new(listed: &BTreeMap<Arc<str>, u32>, site: &Site) -> Shares {
        let mut tree = Shares {
            members: vec![Member::new(ROOT, 1)],
            accounts: BTreeMap::new(),
            users: BTreeMap::new(),
            on_the_books: Vec::new(),
            by_user: listed.is_empty(),
            unused_demo: Vec::new(),
        };
        let is_demo = *listed == demo_shares();
        let mut accounts: BTreeMap<&Arc<str>, (Option<&Arc<str>>, u32)> = listed
            .iter()
            .filter(|_| !is_demo || site.associations.is_empty())
            .map(|(account, &shares)| (account, (None, shares)))
            .collect_tree();
        let of_accounts = site.associations.iter().filter(|association| association.user.is_none());
        accounts.extend(of_accounts.map(|one| (&one.account, (one.parent.as_ref(), one.shares))));
        tree.add_accounts(accounts);
        if is_demo && site.associations.is_empty() {
            tree.unused_demo.extend(tree.accounts.values());
        }
        for one in &site.associations {
            if let Some(user) = &one.user {
                let account = tree.account(&one.account);
                tree.add_user(account, user, one.shares);
            }
        }
        tree
    }

    /// Adds accounts, parents first. An unknown or cyclic parent is replaced by the root.
    fn add_accounts(&mut self, mut waiting: BTreeMap<&Arc<str>, (Option<&Arc<str>>, u32)>) {
        while !waiting.is_empty() {
            let before = waiting.len();
            let names: Vec<&Arc<str>> = waiting.keys().copied().collect();
            for name in names {
                let Some(&(parent, shares)) = waiting.get(name) else { continue };
                let above = parent.filter(|parent| *parent != name && waiting.contains_key(*parent));
                if above.is_none() {
                    let parent = parent.and_then(|parent| self.accounts.get(parent)).copied();
                    self.add_account(name, parent.unwrap_or(ROOT), shares);
                    waiting.remove(name);
                }
            }
            if waiting.len() == before
                && let Some((name, (_, shares))) = waiting.pop_first()
            {
                self.add_account(name, ROOT, shares);
            }
        }
    }

    fn add_account(&mut self, name: &Arc<str>, parent: Place, shares: u32) -> Place {
        let place = self.add(parent, shares);
        self.accounts.insert(Arc::clone(name), place);
        place
    }

    fn add_user(&mut self, account: Place, name: &Arc<str>, shares: u32) -> Place {
        let place = self.add(account, shares);
        self.users.entry(account).or_default().insert(Arc::clone(name), place);
        place
    }

    fn add(&mut self, parent: Place, shares: u32) -> Place {
        let place = self.members.len();
        self.members.push(Member::new(parent, shares));
        if let Some(parent) = self.members.get_mut(parent) {
            parent.children.push(place);
        }
        place
    }

    /// Finds an account, or adds it under the root with one share.
    fn account(&mut self, name: &Arc<str>) -> Place {
        if let Some(&place) = self.accounts.get(name) {
            self.unused_demo.retain(|unused| *unused != place);
            return place;
        }
        self.add_account(name, ROOT, 1)
    }

    /// Takes an unused top-level account out of the tree. It stays in `members`, because callers hold indexes into that.
    fn detach(&mut self, place: Place) {
        self.accounts.retain(|_, other| *other != place);
        self.members[ROOT].children.retain(|other| *other != place);
        self.members[place].shares = 0;
    }

    /// Finds the leaf for a user's jobs, or adds it with one share.
    pub(super) fn know(&mut self, account: &Arc<str>, user: &Arc<str>) -> Place {
        if !self.unused_demo.is_empty() && !is_demo_user(account, user) {
            std::mem::take(&mut self.unused_demo).into_iter().for_each(|place| self.detach(place));
        }
        let account = self.account(account);
        if !self.by_user && self.members.get(account).is_none_or(|account| account.children.is_empty()) {
            return account;
        }
        match self.users.get(&account).and_then(|users| users.get(user)) {
            Some(&place) => place,
            None => self.add_newcomer(account, user),
        }
    }

    /// Adds a user at their first job. Slurm would already know the user and rank them first in their account, so they
    /// start with the best factor among its users.
    fn add_newcomer(&mut self, account: Place, user: &Arc<str>) -> Place {
        let siblings =
            self.users.get(&account).filter(|_| self.by_user).into_iter().flat_map(BTreeMap::values);
        let best = siblings.map(|place| self.factor(Some(*place))).reduce(f64::max);
        let place = self.add_user(account, user, 1);
        if let (Some(member), Some(best)) = (self.members.get_mut(place), best) {
            member.factor = best;
        }
        place
    }

    /// All members, parents before their children.
    pub(super) fn rows(&self) -> Vec<ShareRow> {
        let mut names = BTreeMap::new();
        for (account, place) in &self.accounts {
            names.insert(*place, (account, None));
            for (user, place) in self.users.get(place).into_iter().flatten() {
                names.insert(*place, (account, Some(user)));
            }
        }
        let (normal, mut rows, mut stack) = (self.normal_shares(), Vec::new(), vec![(ROOT, 0)]);
        while let Some((place, depth)) = stack.pop() {
            let Some(member) = self.members.get(place) else { continue };
            stack.extend(member.children.iter().rev().map(|child| (*child, depth + 1)));
            let all = self.members.get(member.parent).map_or(0.0, |parent| parent.used);
            let name = names.get(&place);
            rows.push(ShareRow {
                account: name.map_or_else(|| "root".into(), |(account, _)| Arc::clone(account)),
                user: name.and_then(|(_, user)| user.cloned()),
                depth,
                raw_shares: member.shares,
                norm_shares: normal.get(place).copied().unwrap_or_default(),
                raw_usage: member.used,
                effective_usage: if all > 0.0 { member.used / all } else { 0.0 },
                factor: (place != ROOT && member.children.is_empty()).then_some(member.factor),
            });
        }
        rows
    }

    /// The tree entry whose fair-share factor applies to a user's jobs: the user's own, or else the account's.
    pub(super) fn owner(&self, account: &str, user: &str) -> Option<Place> {
        let account = *self.accounts.get(account)?;
        let user = self.users.get(&account).and_then(|users| users.get(user)).copied();
        Some(user.unwrap_or(account))
    }

    /// The fair-share factor of the jobs of `owner`.
    pub(super) fn factor(&self, owner: Option<Place>) -> f64 {
        owner.and_then(|owner| self.members.get(owner)).map_or(1.0, |member| member.factor)
    }

    /// Copies each member's usage from the ledger.
    pub(super) fn settle(&mut self, usage: &Usage) {
        self.members.iter_mut().for_each(|member| member.used = 0.0);
        // Users are never removed, so an unchanged count means unchanged users.
        if self.on_the_books.len() != usage.known() {
            self.on_the_books = usage.users().map(|(account, user, _)| self.know(account, user)).collect();
        }
        for (place, (_, _, used)) in self.on_the_books.iter().zip(usage.users()) {
            if let Some(member) = self.members.get_mut(*place) {
                member.used += used;
            }
        }
        for place in (ROOT + 1..self.members.len()).rev() {
            let Some(&Member { parent, used, .. }) = self.members.get(place) else { continue };
            if let Some(parent) = self.members.get_mut(parent) {
                parent.used += used;
            }
        }
    }

    /// Each member's shares as a fraction of the total for it and its siblings.
    pub(super) fn normal_shares(&self) -> Vec<f64> {
        let mut sums = vec![0_u64; self.members.len()];
        for member in self.members.iter().skip(1) {
            if let Some(sum) = sums.get_mut(member.parent) {
                *sum += u64::from(member.shares);
            }
        }
        let normal = |member: &Member| match sums.get(member.parent) {
            Some(&sum) if sum > 0 => f64::from(member.shares) / sum as f64,
            _ => 0.0,
        };
        let mut normal: Vec<f64> = self.members.iter().map(normal).collect();
        if let Some(root) = normal.first_mut() {
            *root = 1.0;
        }
        normal
    }
}
