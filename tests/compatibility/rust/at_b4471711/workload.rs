//! The public names of `switchyard-workload` at commit b4471711 that the earlier lists don't have.

use switchyard_workload::*;

types! {
    snapshot::BlockingLimit: fields(has_value is_about_time);
}
