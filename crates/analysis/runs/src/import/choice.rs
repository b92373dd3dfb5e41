//! Decides which files to use together when there are several of one kind.

use switchyard_inputs::input_file::InputFile;
use switchyard_model::SharedSort;

use super::kind::{Kind, Scope};
use super::{Entry, Import};

/// The maximum size of an unrecognized file that a `slurm.conf` may include.
const MOST_UNKNOWN_BYTES: u64 = 64 << 10;

impl Entry {
    /// Whether it is about the visitor's own cluster.
    const fn is_own_data(&self) -> bool {
        !self.is_sample
            && matches!(
                self.kind,
                Some(Kind::Trace(_) | Kind::Site | Kind::Fleet | Kind::Queues | Kind::Snapshot(..))
            )
    }
}

impl Import {
    pub(super) fn remove_older_samples(&mut self) {
        let newest = self.entries.iter().filter(|entry| entry.is_own_data()).map(|entry| entry.batch).max();
        self.entries.retain(|entry| !entry.is_sample || Some(entry.batch) > newest);
    }

    /// The entries of the `wanted` kinds, with the most recently added or selected last. While the sample is open, the
    /// visitor's earlier files stay in the list, but aren't used.
    pub(super) fn by_age(&self, wanted: fn(&Kind) -> bool) -> Vec<&Entry> {
        let has_sample = self.entries.iter().any(|entry| entry.is_sample);
        let usable = self.entries.iter().filter(|entry| !(has_sample && entry.is_own_data()));
        let mut found: Vec<_> = usable.filter(|entry| entry.kind.as_ref().is_some_and(wanted)).collect();
        found.shared_sort_by_key(|entry| entry.batch);
        found
    }

    pub(super) fn files_by_age(&self, wanted: fn(&Kind) -> bool) -> Vec<InputFile> {
        self.by_age(wanted).into_iter().map(|entry| entry.file.clone()).collect()
    }

    /// The files that may describe the cluster. A complete `slurm.conf` supersedes earlier ones and their
    /// folders.
    pub(super) fn site_files(&self) -> Vec<InputFile> {
        let mut all = self.by_age(|kind| matches!(kind, Kind::Site | Kind::Fleet | Kind::Refused(_)));
        let known = all.iter().filter(|entry| entry.kind == Some(Kind::Site));
        let texts: Vec<_> = known.map(|entry| (*entry, entry.text.to_ascii_lowercase())).collect();
        let lines = texts.iter().flat_map(|(_, text)| text.lines());
        let includes: Vec<_> =
            lines.filter_map(|line| line.trim().strip_prefix("include")?.split_whitespace().next()).collect();
        let is_included = |file: &InputFile| {
            includes.iter().any(|path| {
                switchyard_inputs::input_file::base_name(path).eq_ignore_ascii_case(file.base_name())
            })
        };
        let whole: Vec<_> = texts
            .iter()
            .filter(|(entry, text)| is_whole(&entry.file, text) && !is_included(&entry.file))
            .collect();
        if let Some((newest, _)) = whole.last() {
            for (old, _) in whole.iter().filter(|(old, _)| old.batch < newest.batch) {
                let folder = old
                    .file
                    .name
                    .strip_suffix(old.file.base_name())
                    .filter(|folder| !newest.file.name.starts_with(folder));
                all.retain(|entry| {
                    entry.file != old.file && folder.is_none_or(|folder| !entry.file.name.starts_with(folder))
                });
            }
        }
        let may_be_text =
            |file: &InputFile| file.stored.is_none() && file.size <= MOST_UNKNOWN_BYTES && !file.is_packed();
        all.retain(|entry| entry.refusal().is_none() || may_be_text(&entry.file) && is_included(&entry.file));
        all.into_iter().map(|entry| entry.file.clone()).collect()
    }

    /// The newest queue, node list or complete snapshot, plus the files that belong with it. Empty if there
    /// is none.
    pub(super) fn snapshot_parts(&self) -> Vec<InputFile> {
        let all = self.by_age(|kind| matches!(kind, Kind::Snapshot(..)));
        let scope = |entry: &Entry| {
            if let Some(Kind::Snapshot(scope, _)) = entry.kind { scope } else { Scope::Detail }
        };
        let Some(newest) = all.iter().rfind(|entry| scope(entry) != Scope::Detail) else { return Vec::new() };
        let mut parts: Vec<&Entry> = Vec::new();
        for entry in all.iter().filter(|entry| [scope(newest), Scope::Detail].contains(&scope(entry))) {
            // Only a complete snapshot replaces an older one. A part may span files, such as running and
            // pending jobs.
            if scope(entry) == Scope::Whole {
                parts.retain(|older| older.kind != entry.kind);
            }
            parts.push(entry);
        }
        if scope(newest) == Scope::Kubernetes {
            parts.extend(self.by_age(|kind| *kind == Kind::Queues));
        }
        parts.into_iter().map(|entry| entry.file.clone()).collect()
    }
}

/// Whether `text`, which must be lowercase, is a complete `slurm.conf` rather than an included fragment.
pub fn is_whole(file: &InputFile, text: &str) -> bool {
    let has =
        |keys: &[&str]| text.lines().any(|line| keys.iter().any(|key| line.trim_start().starts_with(key)));
    file.base_name() == "slurm.conf"
        || has(&["nodename", "include"])
            && has(&[
                "clustername",
                "slurmctldhost",
                "controlmachine",
                "scheduler",
                "selecttype",
                "prioritytype",
            ])
}
