//! Finds the recordings of one scheduler, and counts how many agree.
#![allow(clippy::disallowed_methods, clippy::disallowed_types)]

use std::path::{Path, PathBuf};
use std::{env, fs, io};

use serde_json::Value;

/// The share of stable random cases and exact traces that must agree.
const REQUIRED_SHARE: f64 = 0.98;

/// The folder of one scheduler.
pub(crate) struct Recordings(PathBuf);

impl Recordings {
    /// `None` if `SWITCHYARD_RECORDINGS` names a folder that only has other schedulers.
    pub(crate) fn of(scheduler: &str) -> Option<Recordings> {
        let Some(root) = env::var_os("SWITCHYARD_RECORDINGS") else {
            return Some(Recordings(switchyard_test_data::recording_path("schedulers").join(scheduler)));
        };
        // Cargo runs tests in the crate's folder, but a relative path is meant from the repository's.
        let root = switchyard_test_data::recording_path("../..").join(root);
        let has = |scheduler: &str| root.join(scheduler).is_dir();
        assert!(
            ["kueue", "volcano", "kai"].into_iter().any(has),
            "{} has no kueue, volcano or kai folder",
            root.display()
        );
        if !has(scheduler) {
            println!("{} has no recordings of {scheduler}.", root.display());
        }
        has(scheduler).then(|| Recordings(root.join(scheduler)))
    }

    /// The text of a file, whether it is stored as `name` or as `name.gz`.
    pub(crate) fn text(&self, name: &str) -> Option<String> {
        match fs::File::open(self.0.join(format!("{name}.gz"))) {
            Ok(file) => Some(io::read_to_string(flate2::read::GzDecoder::new(file)).unwrap()),
            Err(_) => fs::read_to_string(self.0.join(name)).ok(),
        }
    }

    pub(crate) fn json(&self, name: &str) -> Option<Value> {
        self.text(name).map(|text| serde_json::from_str(&text).unwrap())
    }

    /// A configuration file. A folder of extra cases may rely on the committed ones.
    pub(crate) fn config(&self, name: &str) -> Value {
        let committed = switchyard_test_data::recording_path("schedulers").join(self.0.file_name().unwrap());
        let text = self.text(name).or_else(|| Recordings(committed).text(name));
        serde_saphyr::from_str(&text.unwrap_or_else(|| panic!("{name} is missing"))).unwrap()
    }

    /// The entries of a subfolder, named as [`text`](Self::text) takes them.
    pub(crate) fn list(&self, folder: &str) -> Vec<String> {
        let entries = fs::read_dir(self.0.join(folder)).into_iter().flatten();
        let name = |entry: fs::DirEntry| {
            format!("{folder}/{}", entry.file_name().to_string_lossy().trim_end_matches(".gz"))
        };
        let mut names: Vec<String> =
            entries.map(|entry| name(entry.unwrap())).filter(|name| !name.contains("/.")).collect();
        names.sort();
        names
    }

    fn cases_in(&self, folder: &str) -> Vec<(String, Value)> {
        let mut cases = Vec::new();
        for name in self.list(folder) {
            match Path::new(&name).extension().and_then(|extension| extension.to_str()) {
                Some("json") => cases.push((name.clone(), self.json(&name).unwrap())),
                Some("jsonl") => {
                    let text = self.text(&name).unwrap();
                    let case = |(index, line)| {
                        (format!("{name}:{}", index + 1), serde_json::from_str(line).unwrap())
                    };
                    cases.extend(text.lines().enumerate().map(case));
                }
                _ => {}
            }
        }
        cases.retain(|(_, case)| case["steps"].is_array());
        cases
    }

    fn exact_traces(&self) -> Vec<(String, Value)> {
        let mut runs = self.list("trace");
        runs.retain(|run| {
            self.json(&format!("{run}/metrics.json")).is_some_and(|metrics| metrics["exact"] == true)
        });
        runs.into_iter().map(|run| (run.clone(), self.json(&format!("{run}/case.json")).unwrap())).collect()
    }

    /// Plays every case and prints the counts. `play` returns the first difference from the recording.
    ///
    /// All stable small cases must agree, and 98% of the stable random cases and of the exact traces. In the committed
    /// recordings, the stable cases that differ must be exactly the `exceptions`.
    pub(crate) fn check(&self, exceptions: &[&str], play: impl Fn(&Value) -> Result<(), String>) {
        let groups = [
            ("small cases", self.cases_in("cases"), 1.0),
            ("random cases", self.cases_in("random"), REQUIRED_SHARE),
            ("exact traces", self.exact_traces(), REQUIRED_SHARE),
        ];
        assert!(groups.iter().any(|(_, cases, _)| !cases.is_empty()), "{} has no cases", self.0.display());
        let (mut differing, mut holds) = (Vec::new(), true);
        for (group, cases, required) in groups {
            // Traces were recorded once, so they have no `stable` field.
            let (stable, unstable): (Vec<_>, Vec<_>) =
                cases.iter().partition(|(_, case)| case["stable"] == true || case["stable"].is_null());
            let before = differing.len();
            for (name, case) in &stable {
                if let Err(difference) = play(case) {
                    println!("{name}: {difference}");
                    differing.push(name.clone());
                }
            }
            let agreeing = stable.len() - (differing.len() - before);
            let mut also = 0;
            for (name, case) in &unstable {
                match play(case) {
                    Ok(()) => also += 1,
                    Err(_) => println!("{name} differs, and so did its repeats: {}", case["stable"]),
                }
            }
            println!(
                "{agreeing} of {} stable {group} agree, and {also} of {} unstable ones.",
                stable.len(),
                unstable.len()
            );
            holds &= agreeing as f64 >= required * stable.len() as f64;
        }
        assert!(holds, "too many recordings differ: {differing:?}");
        if env::var_os("SWITCHYARD_RECORDINGS").is_none() {
            assert_eq!(differing, exceptions);
        }
    }
}
