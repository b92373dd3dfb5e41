//! Extended resources other than `nvidia.com/gpu`.

use std::sync::Arc;

use switchyard_kube::{Decision, KubeScheduler, Profile};
use switchyard_model::NamedResources;

use crate::{at, attempts_until, node, spec};

#[test]
fn a_pod_waits_for_an_extended_resource_until_its_holder_leaves() {
    let rdma = NamedResources::from_iter([("rdma/ib", 1)]);
    let (mut with_rdma, mut pod) = (node("b", 8), spec(1, 0));
    with_rdma.extended.add_all(&rdma);
    pod.extended.add_all(&rdma);
    let pod = Arc::new(pod);
    let mut scheduler = KubeScheduler::new(Profile::default(), vec![node("a", 8), with_rdma]);
    assert!(scheduler.has_room_for([&*pod].into_iter()));
    assert!(!scheduler.has_room_for([&*pod, &*pod].into_iter()));

    let first = scheduler.add_pod(Arc::clone(&pod), at(0.0));
    scheduler.add_pod(Arc::clone(&pod), at(0.0));
    let bound_until = |scheduler: &mut KubeScheduler, secs| {
        let attempts = attempts_until(scheduler, secs);
        attempts.iter().filter(|attempt| attempt.decision == Decision::Bound { node: 1 }).count()
    };
    assert_eq!(bound_until(&mut scheduler, 20.0), 1);
    let message = scheduler.why_not(&pod).unwrap();
    assert!(message.starts_with("0/2 nodes are available: 2 Insufficient rdma/ib."), "{message}");

    scheduler.remove_pod(first, at(20.0));
    assert_eq!(bound_until(&mut scheduler, 21.0), 1);
}
