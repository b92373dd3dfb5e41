//! Whether a column of CPUs, GPUs or memory counts them for each node or for the whole job.

use switchyard_format::shown;
use switchyard_text::error::ReadError;
use switchyard_text::sheet::Dialect;
use switchyard_text::sheet::heading::{self, is_among};

use super::columns::Columns;
use super::names::{Fit, Meaning, meaning_of};
use super::{slurm, values};

pub(super) const AMOUNTS: [Meaning; 3] = [Meaning::Cpus, Meaning::Gpus, Meaning::MemoryMib];
/// Columns that only a scheduler's own records have. Schedulers record totals.
const EXPORTED: &str = "nodelist hostlist exechost execvnode exitstatus exitcode";
/// The largest plausible number of GPUs per node.
const GPUS_PER_NODE_MAX: u64 = 16;

/// The scope that a resource amount applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Scope {
    /// Per node, or per task if there is no node count, or else for the whole job.
    Part,
    Task,
    Job,
}

impl Columns<'_> {
    pub(super) fn scope(&self, meaning: Meaning) -> Scope {
        let is_usual = |meaning| matches!(meaning_of(self.column_name(meaning)), Some((_, Fit::Usual(_))));
        let parts = if self.has(Meaning::Nodes) { Meaning::Nodes } else { Meaning::Tasks };
        let key = heading::parse(self.column_name(meaning)).0;
        let (is_named, are_parts_named) = (self.is_named(meaning), self.is_named(parts));
        match meaning {
            _ if let Some(scope) = slurm::gres_scope(&key) => scope,
            _ if key.contains("pertask") => Scope::Task,
            _ if key.contains("pernode") || key == "ppn" => Scope::Part,
            _ if self.has(Meaning::Procs) && self.column_name(meaning) != meaning.name() => Scope::Job,
            _ if is_named && are_parts_named => Scope::Part,
            _ if is_usual(meaning) || !are_parts_named && (is_usual(parts) || is_named) => Scope::Job,
            _ if self.is_export() && self.dialect() == Dialect::Any && self.may_be_totals(meaning) => {
                Scope::Job
            }
            _ => Scope::Part,
        }
    }

    fn is_export(&self) -> bool {
        self.has(Meaning::Nodes)
            && self.layout.names.iter().any(|name| is_among(&heading::key(name), EXPORTED))
    }

    /// The node count and the amount in each of the first rows that has both.
    fn amounts(&self, meaning: Meaning) -> impl Iterator<Item = (u64, u64)> {
        let places = self.place(Meaning::Nodes).zip(self.place(meaning));
        self.layout.sample.iter().filter_map(move |row| {
            let (nodes, amount) = places?;
            let (nodes, amount) = (values::count(row.get(nodes))?, values::count(row.get(amount))?);
            (nodes > 0 && amount > 0).then_some((nodes, amount))
        })
    }

    /// Whether every node of a job gets at least one, and most jobs divide evenly among their nodes.
    fn may_be_totals(&self, meaning: Meaning) -> bool {
        let spread = || self.amounts(meaning).filter(|(nodes, _)| *nodes > 1);
        let uneven = spread().filter(|(nodes, amount)| amount % nodes > 0).count();
        spread().all(|(nodes, amount)| amount >= nodes)
            && (meaning == Meaning::MemoryMib || 2 * uneven <= spread().count())
    }

    /// Whether the values suggest totals, in a column that is read per node.
    fn look_like_totals(&self, meaning: Meaning) -> bool {
        let spread = || self.amounts(meaning).filter(|(nodes, _)| *nodes > 1);
        let Some(largest) = spread().map(|(_, amount)| amount).max() else { return false };
        let on_one_node =
            self.amounts(meaning).filter(|(nodes, _)| *nodes == 1).map(|(_, amount)| amount).max();
        let grows_with_nodes = on_one_node
            .is_some_and(|most| largest > most && spread().all(|(nodes, amount)| amount / nodes <= most));
        spread().all(|(nodes, amount)| amount % nodes == 0)
            && (grows_with_nodes
                || self.is_export()
                || self.dialect() == Dialect::Any
                || meaning == Meaning::Gpus && largest > GPUS_PER_NODE_MAX)
    }

    /// The amounts next to a node count whose names don't say what they count.
    fn unscoped(&self) -> impl Iterator<Item = (Meaning, Scope)> {
        let applies = self.has(Meaning::Nodes) && self.dialect() != Dialect::Seconds;
        AMOUNTS.into_iter().zip(self.scopes).filter(move |&(meaning, _)| {
            let name = self.column_name(meaning);
            let mut values = self.place(meaning).into_iter().flat_map(|place| self.layout.values(place));
            let is_slurms =
                slurm::gres_scope(name).is_some() || values.any(|text| slurm::scoped_memory(text).is_some());
            applies
                && !(name.is_empty() || is_slurms || name == "ppn" || heading::parse(name).0.contains("per"))
        })
    }

    /// Refuses CPUs or GPUs that could be per node as well as per job.
    pub(super) fn check_scopes(&self, file: &str) -> Result<(), ReadError> {
        let procs = (Meaning::Procs, Scope::Job);
        let amounts = self.unscoped().chain((!self.is_named(Meaning::Procs)).then_some(procs));
        for (meaning, scope) in amounts.filter(|(meaning, _)| *meaning != Meaning::MemoryMib) {
            let name = self.column_name(meaning);
            let is_in_doubt = match scope {
                Scope::Job => self.amounts(meaning).any(|(nodes, amount)| amount < nodes),
                _ => self.look_like_totals(meaning),
            };
            if is_in_doubt && !heading::key(name).contains("total") {
                let amount = if meaning == Meaning::Gpus { "gpus" } else { "cpus" };
                let names = [format!("{amount}_per_node"), format!("{amount}_total")];
                return Err(ReadError::two_readings(
                    file,
                    name,
                    "could count per node or for the whole job",
                    names,
                ));
            }
        }
        Ok(())
    }

    /// How each amount is read, unless its name says so.
    pub(super) fn scope_notes(&self) -> impl Iterator<Item = String> {
        self.unscoped().map(|(meaning, scope)| {
            let (of, other) =
                if scope == Scope::Job { ("for the whole job", "_per_node") } else { ("per node", "_total") };
            let (amount, unit) =
                if meaning == Meaning::MemoryMib { ("memory", " and include the unit") } else { (meaning.name(), "") };
            let name = shown(self.column_name(meaning));
            format!("The column {name} is read as the amount {of}; to change that, rename it to {amount}{other}{unit}.")
        })
    }
}
