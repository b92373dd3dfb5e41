//! `fuzz SECONDS [SEED [PARSER]]` feeds mutated files to each parser. Any panic is a bug. `fuzz seeds FOLDER`
//! writes the unmodified files as `cargo fuzz` corpora, one folder per parser.
#![allow(clippy::disallowed_methods, clippy::disallowed_types)]
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, clippy::print_stdout)]

use std::path::Path;
use std::time::{Duration, Instant};

#[path = "../tests/fuzz/mod.rs"]
mod fuzz;

fn main() {
    let args: Vec<String> = std::env::args().skip(1).collect();
    if let [word, folder] = args.as_slice()
        && word == "seeds"
    {
        return seeds(Path::new(folder));
    }
    let number = |place: usize, usual: u64| {
        args.get(place).map_or(usual, |text| text.parse().expect("a whole number"))
    };
    let (secs, seed) = (number(0, 60), number(1, 1));
    let wanted = args.get(2);
    for target in fuzz::TARGETS.iter().filter(|target| wanted.is_none_or(|wanted| wanted == target.name)) {
        let mut last = Instant::now();
        let (end, mut slowest) = (last + Duration::from_secs(secs), Duration::ZERO);
        let done = target.run(seed, |_| {
            let now = Instant::now();
            slowest = slowest.max(now - last);
            last = now;
            now < end
        });
        println!("{}: {done} files in {secs} s, the slowest in {} ms", target.name, slowest.as_millis());
    }
}

fn seeds(folder: &Path) {
    for target in &fuzz::TARGETS {
        let folder = folder.join(target.name);
        std::fs::create_dir_all(&folder).expect("a folder");
        for (number, seed) in target.seeds.iter().enumerate() {
            std::fs::write(folder.join(format!("seed{number}")), seed).expect("a file");
        }
    }
}
