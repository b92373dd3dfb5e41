//! Checks that the folders in `src/` form layers.

use super::Finding;
use super::files::File;

/// From the bottom up. A folder may use itself and those before it.
const LAYERS: [&str; 9] =
    ["platform", "state", "driver", "features", "views", "navigation", "output", "input", "host"];

pub(super) fn check(file: &File, findings: &mut Vec<Finding>) {
    let Some((folder, _)) = file.path.strip_prefix("src/").and_then(|path| path.split_once('/')) else {
        return;
    };
    if folder == "tests" {
        return;
    }
    let Some(rank) = LAYERS.iter().position(|layer| *layer == folder) else {
        return findings.push(Finding::new(
            file,
            0,
            "add this folder to the layers in xtask/src/tidy/app_layers.rs",
        ));
    };
    let is_top = file.path == format!("src/{folder}/mod.rs");
    for (number, line) in (1..).zip(file.text.lines()) {
        let code = line.split("//").next().unwrap_or(line);
        // `crate::{a, b}` and a relative path out of the folder would hide which folder is meant.
        if code.contains("crate::{") || code.contains(if is_top { "super::" } else { "super::super::" }) {
            findings.push(Finding::new(file, number, "import from each folder by its own `crate::` path"));
        }
        for above in LAYERS[rank + 1..].iter().filter(|above| code.contains(&format!("crate::{above}"))) {
            findings.push(Finding::new(
                file,
                number,
                format!("`{folder}` may not use `{above}`, which is a higher layer"),
            ));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(path: &str, text: &str) -> Vec<usize> {
        let mut findings = Vec::new();
        check(&File::new(path, text), &mut findings);
        findings.iter().map(|finding| finding.line).collect()
    }

    #[test]
    fn a_folder_may_only_use_those_below_it() {
        let text = "use crate::state::Page;\nuse crate::output::Look; \n// crate::input\nuse crate::{input, state};\n";
        assert_eq!(found("src/driver/run.rs", text), [2, 4]);
        assert_eq!(found("src/output/html.rs", text), [4]);
        assert_eq!(found("src/tests/mod.rs", text), [0; 0]);
        assert_eq!(found("src/driver/mod.rs", "use super::output::Look;"), [1]);
        assert_eq!(found("src/other/mod.rs", ""), [0]);
    }
}
