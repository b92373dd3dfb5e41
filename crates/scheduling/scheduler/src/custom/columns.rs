//! Exposes the extra columns of the input job table to custom schedulers in Rhai, Python and JavaScript.

use switchyard_model::{ColumnValue, InputTable};

use super::JobView;

impl JobView {
    pub(super) fn in_table(mut self, table: &InputTable) -> JobView {
        self.columns = table.columns_of(self.id);
        // If the job has no account, use the table's `team` column, which the `team` field would otherwise shadow.
        if matches!(&*self.team, "" | "unknown")
            && let Some(ColumnValue::Text(team)) = self.columns.get("team")
        {
            self.team = team.into();
        }
        self
    }

    /// The job's own ID in its table, such as `bert` or `4711_3`. Without one, this is [`id`](Self::id).
    pub fn input_id(&self) -> ColumnValue<'_> {
        // An exported results table has an `input_id` column, which takes precedence.
        self.columns.get("input_id").unwrap_or_else(|| match self.columns.id() {
            ColumnValue::Empty => ColumnValue::Integer(self.id.0.cast_signed()),
            own => own,
        })
    }

    /// The error message for a name that is neither one of the job's `fields` nor one of its columns.
    pub fn unknown_field(&self, name: &str, fields: &[&str]) -> String {
        let columns = self.columns.names();
        let reason = if ["pending", "running", "fits"].contains(&name) {
            "only a schedule function gets the cluster, and a function by itself is a priority".to_owned()
        } else if self.columns.hidden().iter().any(|hidden| hidden == name) {
            "that column is hidden, because it records how the job really ran; a scheduler can't know a job's real \
             runtime, only its limit_minutes"
                .to_owned()
        } else if !columns.is_empty() {
            format!("its extra columns are {}, and its fields are {}", columns.join(", "), listed(fields))
        } else if ["run", "duration"].iter().any(|word| name.contains(word)) && !name.contains("predict") {
            "a scheduler can't know a job's real runtime, only its limit_minutes".to_owned()
        } else {
            return no_such_field("job", name, fields);
        };
        format!("a job has no field \"{name}\"; {reason}")
    }
}

pub(super) fn no_such_field(owner: &str, name: &str, fields: &[&str]) -> String {
    format!("a {owner} has no field \"{name}\"; it has {}", listed(fields))
}

fn listed(fields: &[&str]) -> String {
    fields.iter().copied().filter(|field| *field != "columns").collect::<Vec<_>>().join(", ")
}
