//! Turns jobs and nodes into JavaScript objects. The order of the values must match `web/engine/views.js`.

use std::sync::{Mutex, PoisonError};

use switchyard::{ColumnValue, JobColumns, JobView, NodeView};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

#[wasm_bindgen]
extern "C" {
    /// The functions of `web/engine/views.js`.
    pub type Builders;

    #[wasm_bindgen(method, js_name = forTable)]
    fn for_table(this: &Builders, names: Vec<String>, hidden: Vec<String>) -> JobBuilder;

    #[wasm_bindgen(method)]
    fn node(this: &Builders, numbers: &[f64]) -> JsValue;

    type JobBuilder;

    #[wasm_bindgen(method)]
    fn job(
        this: &JobBuilder,
        numbers: &[f64],
        team: &str,
        user: &str,
        qos: &str,
        partition: &str,
        cells: Vec<JsValue>,
    ) -> JsValue;
}

pub(crate) struct Views {
    builders: Builders,
    /// The builder for the table of the last job.
    table: Mutex<Option<(JobColumns, JobBuilder)>>,
}

impl Views {
    pub(crate) const fn new(builders: Builders) -> Views {
        Views { builders, table: Mutex::new(None) }
    }

    pub(crate) fn job(&self, job: &JobView) -> JsValue {
        let (names, hidden) = (job.columns.names(), job.columns.hidden());
        let mut table = self.table.lock().unwrap_or_else(PoisonError::into_inner);
        table.take_if(|(known, _)| known.names() != names || known.hidden() != hidden);
        let (_, builder) = table.get_or_insert_with(|| {
            (job.columns.clone(), self.builders.for_table(names.to_vec(), hidden.to_vec()))
        });
        let numbers = [
            job.id.0 as f64,
            job.gpus.into(),
            job.cpus.into(),
            job.memory_gib,
            job.nodes.into(),
            job.pending_minutes,
            job.limit_minutes,
            job.remaining_minutes,
            job.attempt.into(),
            job.submit_minutes,
            job.is_running.into(),
            job.running_minutes,
            job.attained_minutes,
            job.attained_gpu_minutes,
        ];
        let cells = job.columns.iter().map(|(_, value)| value).chain([job.input_id()]).map(cell).collect();
        builder.job(&numbers, &job.team, &job.user, &job.qos, &job.partition, cells)
    }

    pub(crate) fn node(&self, node: &NodeView) -> JsValue {
        self.builders.node(&[
            node.id.0.into(),
            node.rack.into(),
            node.gpus.into(),
            node.cpus.into(),
            node.memory_gib,
            node.idle_gpus.into(),
            node.idle_cpus.into(),
            node.idle_memory_gib,
        ])
    }
}

fn cell(value: ColumnValue<'_>) -> JsValue {
    match value {
        ColumnValue::Bool(value) => value.into(),
        ColumnValue::Text(value) => value.into(),
        other => other.as_f64().map_or(JsValue::NULL, JsValue::from),
    }
}
