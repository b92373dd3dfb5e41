//! `switchyard lab`: plays a lesson without the page.

use std::path::PathBuf;

use switchyard_traces::FileKind;
use switchyard_workload::Format;

use crate::exit::Exit;
use crate::failure::{Failure, refuse};
use crate::hand_ins;
use crate::lesson::{self, LessonArgs};

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct LabArgs {
    /// Lab file, `-` for standard input, or submissions (files or a folder)
    ///
    /// Submissions are replayed and listed in a table. Add `-o FILE` to save the results as CSV.
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,

    /// The assignment that submissions are graded against
    ///
    /// Give its link in quotes, or a file with that link or a submission of your own. Repeat it for several assignments.
    /// Without it, only built-in labs are scored, and only if submissions with the same title have the same ones.
    #[arg(long, value_name = "LINK|FILE")]
    assignment: Vec<String>,

    #[command(flatten)]
    lesson: LessonArgs,

    /// Save the results of checking submissions as CSV
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

pub(crate) fn run(args: &LabArgs) -> Result<Exit, Failure> {
    if let Some(form @ ("json" | "yaml" | "wide")) = args.output.as_ref().and_then(|path| path.to_str()) {
        return refuse!("-o takes a file name, such as grades.csv, not a format such as {form}");
    }
    if args.files.iter().any(|path| hand_ins::is_one(path)) {
        if args.lesson.is_asked_for() {
            return refuse!(
                "--press, --script or --measure can't be used with submissions; use -o FILE to save a CSV"
            );
        }
        return hand_ins::run(&args.files, &args.assignment, args.output.as_deref());
    }
    if !args.assignment.is_empty() {
        return refuse!("--assignment needs submissions to grade; give their files or their folder");
    }
    if args.output.is_some() {
        return refuse!("--output needs submissions to grade; give their files or their folder");
    }
    let [path] = &args.files[..] else {
        return refuse!(
            "give one lab file or any number of submissions; to compare schedulers, use `switchyard compare`"
        );
    };
    let session = crate::session::new();
    let mut file = session.open(path)?;
    match file.kind {
        // Any unknown JSON object is tried as a Batsim workload.
        Ok(FileKind::Lab | FileKind::Jobs(Format::Batsim)) => {}
        Ok(FileKind::Jobs(_) | FileKind::Pods | FileKind::Snapshot(_)) | Err(_) => {
            let problem = "it is neither a lab nor a submission. To compare schedulers on jobs or pods, use `switchyard compare`";
            return Err(Failure::in_file(file.name(), problem.to_owned()));
        }
        Ok(other) => return Err(other.misplaced(file.name()).into()),
    }
    let text = session.rest_of(&mut file.source)?;
    lesson::run(&args.lesson, file.name(), &text)
}
