//! The public names of `switchyard-model` at commit 913973ea that the earlier lists don't have.

use switchyard_model::*;

types! {
    Autoscaler: items(end_at);
    ColumnValue<'static>: variants(Empty, Bool(_), Integer(_), Float(_), Text(_)) items(as_f64 as_str)
        traits(Copy Debug PartialEq);
    InputTable: items(NONE is_none names id_column utc_offset position id columns_of without_rows)
        traits(Clone Debug Default DeserializeOwned Eq Serialize);
    JobColumns: items(get names iter hidden) traits(Clone Debug Eq);
    Names: fields(yours) items(set_label job_phrase job_title);
    Service: fields(target date start) items(set_clock is_date mean_gpus peak_replicas limiting_partition);
    ServicePlan: items(for_live_run for_replay earliest_end);
}

// The list can't name generic methods.
const _: fn(&InputTable, JobId) -> InputTable = |table, job| table.only([job].into_iter());
