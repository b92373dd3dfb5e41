//! The accounts and users of the demo workloads. Their generators draw from them, and fair share recognizes them.

/// The accounts of the `seed-lab` and `k8s-lab` workloads, each with its share of the jobs. Each one has a single user of
/// the same name.
pub const LAB_ACCOUNTS: [(&str, f64); 3] = [("research", 0.50), ("trading", 0.35), ("infra", 0.15)];

/// The accounts of the `yard` workload, each with its percentage of the jobs.
pub const YARD_ACCOUNTS: [(&str, u32); 8] = [
    ("climate", 18),
    ("fluids", 9),
    ("genomics", 13),
    ("language", 22),
    ("materials", 10),
    ("robotics", 8),
    ("seismic", 9),
    ("vision", 11),
];

/// The users of the `yard` workload.
pub const YARD_USERS: [&str; 6] = ["ada", "emil", "ines", "kaya", "noor", "yuki"];

/// Whether a job with this account and user looks like one from a demo workload.
pub fn is_demo_user(account: &str, user: &str) -> bool {
    user == account && LAB_ACCOUNTS.iter().any(|(name, _)| *name == account)
        || YARD_USERS.contains(&user) && YARD_ACCOUNTS.iter().any(|(name, _)| *name == account)
}
