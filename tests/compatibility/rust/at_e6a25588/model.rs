//! The public names of `switchyard-model` at commit e6a25588 that the earlier lists don't have.

use switchyard_model::*;

types! {
    JobColumns: items(id);
    Names: items(has_label);
}
