//! The public names of `switchyard-sim` at commit b4471711 that the earlier lists don't have.

use switchyard_sim::*;

types! {
    History: items(keep_within weight into_worlds start remove_branch rebuild_branch);
}
