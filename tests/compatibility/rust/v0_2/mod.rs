//! The public names that the library crates gained between 0.1.0 and 0.2.0.

use switchyard_kube::KubeScheduler;
use switchyard_model::{CollectTree, SharedSort};
use switchyard_raft::Membership;
use switchyard_workload::generate::PythonRandom;

mod kube;
mod model;
mod raft;
mod scheduler;
mod sim;
mod workload;

// Generic methods can't be named without arguments, so they are not in the lists.
const _: fn(&KubeScheduler, &Membership, &mut PythonRandom, &mut [u32]) = |kube, members, random, numbers| {
    let _: bool = kube.has_room_for([].iter());
    let _: bool = members.has_quorum(|_| true);
    random.shuffle(numbers);
    numbers.shared_sort();
    numbers.shared_sort_by(u32::cmp);
    numbers.shared_sort_by_key(|number| *number);
    let _: std::collections::BTreeSet<u32> = numbers.iter().copied().collect_tree();
};
