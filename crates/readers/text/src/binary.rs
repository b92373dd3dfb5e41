//! Files that aren't text: what each is, and what to do with it.

use crate::error::Description;

pub const SAVE: &str = "save the sheet with the jobs as CSV";
const UNPACK: &str = "extract it and use what it contains";
pub const ORIGINAL: &str = "provide the jobs as text, either a CSV table or the output of sacct --parsable2";
pub const TABLE: &str = "convert it to CSV with the columns submit, runtime (or start and end) and procs";

/// Binary formats, recognized by their magic bytes.
const BINARY: [(&[u8], Description); 14] = [
    (b"PK\x03\x04", ("a zip archive", UNPACK)),
    (b"7z\xbc\xaf", ("a 7z archive", UNPACK)),
    (b"Rar!\x1a", ("a RAR archive", UNPACK)),
    (b"\xd0\xcf\x11\xe0", ("an Excel workbook (xls) or another Office document", SAVE)),
    (
        b"PAR1",
        (
            "a Parquet file",
            "convert it to CSV, for example with switchyard convert FILE -o jobs.csv or pandas.read_parquet(FILE).to_csv('jobs.csv')",
        ),
    ),
    (
        b"ARROW1",
        (
            "an Arrow (Feather) file",
            "convert it to CSV, for example with pandas.read_feather(FILE).to_csv('jobs.csv')",
        ),
    ),
    (
        b"SQLite format 3",
        (
            "an SQLite database",
            "export its jobs as CSV, for example with sqlite3 -header -csv FILE 'select * from TABLE'",
        ),
    ),
    (b"\x89HDF", ("an HDF5 file", TABLE)),
    (b"%PDF-", ("a PDF document", ORIGINAL)),
    (b"{\\rtf", ("a rich text document (RTF)", "save it as plain text")),
    (b"\x89PNG", ("a PNG image", ORIGINAL)),
    (b"\xff\xd8\xff", ("a JPEG image", ORIGINAL)),
    (b"\xff\xfe\0\0", ("UTF-32 text", "save it as UTF-8")),
    (b"version https://git-lfs", ("a Git LFS pointer", "download the actual file with git lfs pull")),
];

/// Zip-based formats, recognized by a member's name.
const ZIPPED: [(&str, Description); 4] = [
    ("opendocument.spreadsheet", ("an OpenDocument spreadsheet (ods)", SAVE)),
    (
        "xl/work",
        (
            "an Excel workbook (xlsx)",
            "save the sheet with the jobs as CSV, or if it is a job trace, use the switchyard command, which reads xlsx",
        ),
    ),
    ("Index/Document.iwa", ("an Apple Numbers document", SAVE)),
    ("word/document", ("a Word document", ORIGINAL)),
];

pub(crate) fn kind_of(head: &[u8]) -> Option<Description> {
    let has_member = |name: &str| {
        head.starts_with(b"PK\x03\x04") && head.windows(name.len()).any(|part| part == name.as_bytes())
    };
    match head {
        [0x80, 4 | 5, 0x95, ..] => Some(("a Python pickle", TABLE)),
        _ if head.get(257..262) == Some(b"ustar") && head.contains(&0) => Some(("a tar archive", UNPACK)),
        _ => ZIPPED
            .iter()
            .find(|(name, _)| has_member(name))
            .map(|(_, kind)| *kind)
            .or_else(|| binary_by_start(head)),
    }
}

fn binary_by_start(head: &[u8]) -> Option<Description> {
    BINARY.iter().find(|(start, _)| head.starts_with(start)).map(|(_, kind)| *kind)
}
