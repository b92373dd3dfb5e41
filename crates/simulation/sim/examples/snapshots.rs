//! Measures the memory used by clones of the world, keeping one per simulated minute for a day.
//!
//! `cargo run --release -p switchyard-sim --example snapshots [simulated hours] [nodes]`
#![allow(clippy::disallowed_methods, clippy::disallowed_types)]
#![allow(clippy::unwrap_used, clippy::print_stdout, unsafe_code)]

use std::alloc::{GlobalAlloc, Layout, System};
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::time::{Duration, Instant};

use switchyard_model::{FleetSpec, SimTime};
use switchyard_sim::{Scenario, World};

/// Counts the bytes that are in use.
struct Counting;

static IN_USE: AtomicUsize = AtomicUsize::new(0);

// SAFETY: every call is forwarded unchanged to the system allocator.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        IN_USE.fetch_add(layout.size(), Relaxed);
        // SAFETY: the caller upholds the contract of `alloc`.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, place: *mut u8, layout: Layout) {
        IN_USE.fetch_sub(layout.size(), Relaxed);
        // SAFETY: the caller upholds the contract of `dealloc`.
        unsafe { System.dealloc(place, layout) }
    }
}

#[global_allocator]
static ALLOCATOR: Counting = Counting;

fn megabytes(bytes: usize) -> f64 {
    bytes as f64 / 1e6
}

fn main() {
    let hours: u64 = std::env::args().nth(1).map_or(24, |hours| hours.parse().unwrap());
    let mut scenario = Scenario::yard(5);
    if let Some(nodes) = std::env::args().nth(2) {
        let mut fleet = FleetSpec::yard();
        fleet.classes.iter_mut().for_each(|class| class.count = nodes.parse().unwrap());
        scenario.fleet = Some(fleet);
    }
    let (mut world, _) = World::from_scenario(&scenario, None).unwrap();
    println!("the world at its beginning: {:.1} MB", megabytes(IN_USE.load(Relaxed)));
    let mut copies = Vec::with_capacity(hours as usize * 60);
    let mut copying = Duration::ZERO;
    let before = IN_USE.load(Relaxed);
    for minute in 1..=hours * 60 {
        world.run_until(SimTime::from_secs(60 * minute), u64::MAX);
        let start = Instant::now();
        copies.push(world.clone());
        copying += start.elapsed();
        if minute % 180 == 0 {
            let more = IN_USE.load(Relaxed) - before;
            println!("{} h: {} copies, {:.1} MB with the world", minute / 60, copies.len(), megabytes(more));
        }
    }
    let each = copying / copies.len() as u32;
    let weighs = (IN_USE.load(Relaxed) - before) / copies.len();
    println!("a copy weighs {weighs} bytes; World::weight says {}", world.weight());
    println!("a copy takes {each:?}; {} of {} jobs ended", world.counts().finished, world.jobs().len());
}
