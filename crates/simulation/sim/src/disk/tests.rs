//! Tests that either a snapshot or the log that it replaces always survives.

use switchyard_raft::{Membership, Payload, Snapshot};

use super::*;

fn entry(index: Index) -> Entry {
    Entry { term: 1, index, payload: Payload::Command(vec![7; 30].into()) }
}

fn write(disk: &mut Disk, snapshot: Option<Snapshot>, entries: Vec<Entry>) {
    let hard_state = HardState { term: 1, vote: Some(0), commit: 0 };
    let mark = postcard::from_bytes(&[1]).unwrap();
    let persist = Persist { hard_state, snapshot, entries, mark, messages: Vec::new() };
    disk.write(persist, SimTime::ZERO, SimDuration::ZERO).unwrap();
}

/// Entries 1 to 3 are synced; a snapshot of them and entry 4 are written.
fn with_snapshot_under_way(rule: Option<DiskRule>) -> Disk {
    let mut disk = Disk::new(ReplicaId(0), 1);
    rule.into_iter().for_each(|rule| disk.break_rule(rule));
    write(&mut disk, None, vec![entry(1)]);
    write(&mut disk, None, vec![entry(2), entry(3)]);
    disk.synced().unwrap().unwrap();
    disk.synced().unwrap().unwrap();
    let membership = Membership { voters: vec![0], outgoing: Vec::new(), learners: Vec::new() };
    let snapshot = Snapshot { index: 3, term: 1, membership, data: vec![9; 5_000].into() };
    write(&mut disk, Some(snapshot), vec![entry(4)]);
    disk
}

fn after_crash(mut disk: Disk) -> Result<(Option<Index>, Vec<Index>), Damage> {
    disk.crash();
    let (log, _) = disk.recover()?;
    let entries = log.entries.iter().map(|entry| entry.index).collect();
    Ok((log.snapshot.map(|snapshot| snapshot.index), entries))
}

#[test]
fn until_a_snapshot_is_durable_the_old_log_stays() {
    let mut disk = with_snapshot_under_way(None);
    assert_eq!(after_crash(disk.clone()), Ok((None, vec![1, 2, 3])));
    disk.synced().unwrap().unwrap();
    assert_eq!(after_crash(disk.clone()), Ok((Some(3), vec![4])));
    write(&mut disk, None, vec![entry(5)]);
    disk.synced().unwrap().unwrap();
    assert_eq!(after_crash(disk), Ok((Some(3), vec![4, 5])));
}

#[test]
fn dropping_the_old_file_first_may_lose_both() {
    let disk = with_snapshot_under_way(Some(DiskRule::NewFileDurableFirst));
    assert_eq!(after_crash(disk).unwrap_err().readable, 0);
}
