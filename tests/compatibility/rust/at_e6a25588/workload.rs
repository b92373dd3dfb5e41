//! The public names of `switchyard-workload` at commit e6a25588 that the earlier lists don't have.

use switchyard_workload::*;

types! {
    ReadError: items(SITE_FILE);
    kubernetes::Dump: items(skipped_pods);
}
