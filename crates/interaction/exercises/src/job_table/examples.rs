//! The tables of the Examples menu.

/// Each example's title and link keys. Those on one node are from section 5.3 of Silberschatz, Galvin and Gagne, Operating
/// System Concepts, 10th edition.
pub const EXAMPLES: [(&str, &str); 7] = [
    ("Backfill on four nodes", ""),
    ("A large job starves", "policy=sjf&jobs=0:2:20,5:4:30,10:2:20,20:2:20,30:2:20,40:2:20"),
    ("The convoy effect", "nodes=1&policy=fcfs&quantum=4&jobs=0:1:24,0:1:3,0:1:3"),
    ("Shortest job first", "nodes=1&policy=sjf&quantum=4&jobs=0:1:6,0:1:8,0:1:7,0:1:3"),
    ("Shortest remaining time", "nodes=1&policy=srtf&quantum=4&jobs=0:1:8,1:1:4,2:1:9,3:1:5"),
    ("Round robin", "nodes=1&policy=rr&quantum=4&jobs=0:1:24,0:1:3,0:1:3"),
    (
        "Priority scheduling",
        "nodes=1&policy=priority&quantum=2&jobs=0:1:10:10:3,0:1:1:1:1,0:1:2:2:4,0:1:1:1:5,0:1:5:5:2",
    ),
];
