//! Walks through the lines of a Slurm configuration file and the files that it includes.

use std::sync::Arc;

use switchyard_format::shown;

use super::Spot;
use super::error::SlurmConfError;
use super::lines::lines;
use super::pairs::pairs;

/// The maximum nesting depth of includes.
const DEPTH_MAX: usize = 16;
/// The maximum total number of includes, which could otherwise grow exponentially.
const INCLUDES_MAX: usize = 10_000;

/// A callback that returns an included file's text, or an error message.
pub(super) type Include<'a> = dyn FnMut(&str) -> Result<String, String> + 'a;

/// A callback for the pairs of a line. There is always at least one.
pub(super) type Line<'a> = dyn FnMut(&Spot, &[(&str, &str)]) -> Result<(), SlurmConfError> + 'a;

/// Calls `line` for each nonempty line.
pub(super) fn walk(
    name: &str,
    text: &str,
    include: &mut Include<'_>,
    line: &mut Line<'_>,
) -> Result<(), SlurmConfError> {
    Walk { include, line, cluster: None, includes: 0 }.file(&name.into(), text, 0)
}

struct Walk<'a> {
    include: &'a mut Include<'a>,
    line: &'a mut Line<'a>,
    /// What `%c` stands for: `ClusterName` in lower case (`parse_config.c`).
    cluster: Option<String>,
    includes: usize,
}

impl Walk<'_> {
    fn file(&mut self, name: &Arc<str>, text: &str, depth: usize) -> Result<(), SlurmConfError> {
        if let Some((before, _)) = text.split_once('\0') {
            let line = before.matches('\n').count() as u64 + 1;
            return Err(SlurmConfError::ZeroByte { at: Spot { file: Arc::clone(name), line } });
        }
        for one in lines(text) {
            let at = Spot { file: Arc::clone(name), line: one.number };
            let said = one.text.trim();
            if let Some(file) = included(said) {
                if depth == DEPTH_MAX {
                    return Err(SlurmConfError::TooDeep { at, file: file.to_owned(), depth });
                }
                let (path, text) = self.open(&at, file, depth)?;
                self.file(&path.into(), &text, depth + 1)?;
                continue;
            }
            let no_pair = |found: &str| SlurmConfError::NoPair { at: at.clone(), found: shown(found) };
            let pairs = pairs(said).map_err(no_pair)?;
            if let Some((_, cluster)) = pairs.iter().find(|(key, _)| key.eq_ignore_ascii_case("ClusterName"))
            {
                self.cluster = Some(cluster.to_ascii_lowercase());
            }
            if !pairs.is_empty() {
                (self.line)(&at, &pairs)?;
            }
        }
        Ok(())
    }

    /// The path and text of an included file: beside the file that names it, as in Slurm, or else beside the first file.
    fn open(&mut self, at: &Spot, written: &str, depth: usize) -> Result<(String, String), SlurmConfError> {
        let refused =
            |file: &str, problem| SlurmConfError::Include { at: at.clone(), file: file.to_owned(), problem };
        self.includes += 1;
        if self.includes > INCLUDES_MAX {
            return Err(refused(
                written,
                format!("at most {INCLUDES_MAX} files can be included; merge some of them"),
            ));
        }
        if self.cluster.is_none() && written.contains("%c") {
            return Err(refused(
                written,
                "%c expands to the cluster name; set ClusterName before this line".to_owned(),
            ));
        }
        let name = written.replace("%c", self.cluster.as_deref().unwrap_or_default());
        let path = match at.file.rsplit_once('/') {
            Some((folder, _)) if depth > 0 && !name.starts_with('/') => format!("{folder}/{name}"),
            _ => name.clone(),
        };
        match (self.include)(&path) {
            Ok(text) => Ok((path, text)),
            Err(problem) if path == name => Err(refused(&path, problem)),
            Err(problem) => {
                (self.include)(&name).map(|text| (name, text)).map_err(|_| refused(&path, problem))
            }
        }
    }
}

/// The file that an `Include` line names.
fn included(said: &str) -> Option<&str> {
    let (word, file) = said.split_once(char::is_whitespace)?;
    let file = file.trim().trim_matches('"');
    (word.eq_ignore_ascii_case("include") && !file.starts_with('=')).then_some(file)
}
