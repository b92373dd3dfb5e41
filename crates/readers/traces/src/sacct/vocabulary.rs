//! The cluster, partition and QOS names seen in a dump. There are few, so they help to choose the right
//! reading of a row whose text contains separators.

use super::columns::{Column, Columns};

const FEW: [Column; 3] = [Column::Cluster, Column::Partition, Column::Qos];
/// The maximum number of names kept per column.
const NAMES_MAX: usize = 32;

/// Names by column, in the order of [`FEW`].
#[derive(Debug, Default)]
pub(super) struct Vocabulary([Vec<String>; FEW.len()]);

impl Vocabulary {
    /// Records the names in a well-formed row.
    pub(super) fn learn(&mut self, fields: &[&str], columns: &Columns) {
        for (column, known) in FEW.into_iter().zip(&mut self.0) {
            let Some(name) = columns.index(column).and_then(|index| fields.get(index)) else { continue };
            if known.len() < NAMES_MAX && !name.is_empty() && !known.iter().any(|known| known == name) {
                known.push((*name).to_owned());
            }
        }
    }

    /// In how many columns a row has a name that is known.
    pub(super) fn familiar(&self, fields: &[&str], columns: &Columns) -> usize {
        let is_known = |(column, known): (Column, &Vec<String>)| {
            let name = columns.index(column).and_then(|index| fields.get(index));
            name.is_some_and(|name| known.iter().any(|known| known == name))
        };
        FEW.into_iter().zip(&self.0).filter(|&pair| is_known(pair)).count()
    }
}
