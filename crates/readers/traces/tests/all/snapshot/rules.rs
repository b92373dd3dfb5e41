//! What holds for every snapshot that is read. Shared with the target in `fuzz/`.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_site::slurm_conf::SlurmConf;
use switchyard_site::snapshot::{ClusterSnapshot, SnapshotOptions};

/// Any text, by itself and with a configuration. Form feeds separate files.
pub(crate) fn any(text: &str) {
    let files: Vec<(&str, &str)> = text.split('\x0c').map(|text| ("f", text)).collect();
    let conf = "NodeName=n[0-3] CPUs=4 Gres=gpu:2\nPartitionName=cpu Nodes=n[0-1] MaxTime=60 QOS=part\n";
    let conf = SlurmConf::read("c", conf, &mut |_| Err(String::new())).unwrap();
    let fleet = conf.fleet().unwrap();
    let options = SnapshotOptions {
        site: Some(conf.site(&fleet.build().unwrap()).0),
        conf: Some(conf),
        ..SnapshotOptions::default()
    };
    let both =
        [ClusterSnapshot::read(&files, None), ClusterSnapshot::read_with(&files, Some(&fleet), &options)];
    both.iter().flatten().for_each(consistent);
}

pub(crate) fn consistent(snapshot: &ClusterSnapshot) {
    let (fleet, initial) = (snapshot.fleet.build().unwrap(), &snapshot.initial);
    let specs: BTreeMap<_, _> = snapshot.jobs.iter().map(|job| (job.spec.id, &job.spec)).collect();
    assert_eq!(specs.len(), snapshot.jobs.len());
    assert!(specs.keys().eq(snapshot.reported.keys()));
    assert!(snapshot.jobs.is_sorted_by_key(|job| (job.spec.submit, job.spec.id)));
    for spec in specs.values() {
        assert!(spec.submit <= initial.at && !spec.limit.is_zero(), "{spec:?}");
        // A pod can request part of a CPU, or none.
        assert!(snapshot.kubernetes || spec.shape.total().cpus > 0, "{spec:?}");
        assert!(spec.terms.after.iter().all(|one| one.job != spec.id && specs.contains_key(&one.job)));
    }
    let down: BTreeSet<_> = initial.unavailable.iter().filter(|one| one.down).map(|one| one.node).collect();
    let mut free: Vec<_> = fleet.nodes().iter().map(|node| node.capacity).collect();
    let (mut slots, mut running) = (BTreeSet::new(), BTreeSet::new());
    let mut held = BTreeMap::new();
    for one in &initial.running {
        let spec = specs[&one.job];
        assert!(running.insert(one.job));
        assert!(spec.submit <= one.start && one.start <= initial.at && initial.at < one.start + spec.limit);
        assert!(!one.placement.0.is_empty() && one.placement.0.is_sorted_by(|a, b| a.node < b.node));
        for share in &one.placement.0 {
            let (free, gpus) =
                (&mut free[share.node.index()], fleet.nodes()[share.node.index()].capacity.gpus);
            assert!(snapshot.kubernetes || share.cpus > 0);
            assert!(free.covers(&share.resources()) && !down.contains(&share.node));
            let mut named = spec.terms.resources.clone();
            named.add_all(&held.remove(&share.node).unwrap_or_default());
            held.insert(share.node, named);
            assert!(share.gpus.slots().all(|slot| slot < gpus && slots.insert((share.node, slot))));
            *free = free.minus(&share.resources());
        }
    }
    for (&node, held) in &held {
        assert!(fleet.free_beside(node, free[node.index()], held).is_ok(), "{node}: {held:?}");
    }
    assert!(initial.held.iter().all(|job| specs.contains_key(job) && !running.contains(job)));
    let is_pending = |job| specs.contains_key(job) && !running.contains(job);
    assert!(snapshot.gaps.iter().all(|gap| gap.jobs.is_sorted() && gap.jobs.iter().all(is_pending)));
    if let Some(quotas) = snapshot.site.quotas.clone() {
        let mut again = snapshot.site.clone();
        again.quotas = Some(quotas);
        assert_eq!(again, snapshot.site);
    }
    let members = snapshot.site.partitions.iter().flat_map(|one| one.nodes.iter().flatten());
    assert!(members.into_iter().all(|&node| fleet.node(node).is_some()));
}
