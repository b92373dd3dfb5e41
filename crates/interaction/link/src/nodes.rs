//! How a link spells the nodes in its commands.
//!
//! Format 2 has their names. Which node has which name depends on the run, so those are looked up once it is loaded.

use std::sync::Arc;

use switchyard_actions::fragment::{Spelling, act, items, to_json};
use switchyard_model::{Fleet, SharedSort};
use switchyard_sim::node_names;

use super::values::lab_move;
use super::{Link, LinkError};

/// What a link knows about the names of its nodes.
#[derive(Clone, Debug, Default)]
pub enum Nodes {
    /// Nothing, so they are written as indexes.
    #[default]
    Unnamed,
    Of(Arc<Fleet>),
    /// The values of `i` and `path`, until [`Link::find_nodes`] has looked up the names in them.
    Unresolved {
        acts: Option<String>,
        path: Option<String>,
    },
}

/// The names follow from a link's origin, which is compared anyway.
impl PartialEq for Nodes {
    fn eq(&self, _: &Nodes) -> bool {
        true
    }
}

impl Link {
    /// Looks up the nodes that the link names. Until then, its commands may have the wrong ones.
    ///
    /// # Errors
    /// When the cluster has no node with one of the names.
    pub fn find_nodes(&mut self, fleet: &Arc<Fleet>) -> Result<(), LinkError> {
        if let Nodes::Unresolved { acts, path } =
            std::mem::replace(&mut self.nodes, Nodes::Of(Arc::clone(fleet)))
        {
            let spelling = Spelling::Names(Some(fleet));
            // The syntax was checked when the link was read.
            let unknown = |item: &str| {
                let (time, command) = item.split_once(':').unwrap_or_default();
                let problem = node_names::with_indexes(&to_json(command), Some(fleet)).err();
                LinkError::rejected(
                    switchyard_actions::fragment::moment(time).unwrap_or_default(),
                    &problem.unwrap_or_default(),
                )
            };
            if let Some(text) = acts.filter(|_| self.acts.is_some()) {
                let read =
                    items(&text).into_iter().map(|item| act(item, spelling).ok_or_else(|| unknown(item)));
                let mut acts = read.collect::<Result<Vec<_>, _>>()?;
                acts.shared_sort_by_key(|act| act.at);
                self.acts = Some(acts.into());
            }
            if let Some(text) = path {
                let read = items(&text)
                    .into_iter()
                    .map(|item| lab_move(item, spelling).ok_or_else(|| unknown(item)));
                self.path = read.collect::<Result<_, _>>()?;
            }
        }
        Ok(())
    }

    /// The names in a user's files stay out of links.
    pub(super) fn spelling(&self) -> Spelling<'_> {
        match &self.nodes {
            Nodes::Of(fleet) if !self.origin.has_own_files() => Spelling::Names(Some(fleet)),
            _ => Spelling::Names(None),
        }
    }
}
