//! `switchyard lab`: plays a lesson without the page.

use std::path::PathBuf;

use crate::exit::Exit;
use crate::failure::{Failure, refuse};
use crate::hand_ins;
use crate::legacy::{self, ComparisonArgs};
use crate::lesson::{self, LessonArgs};
use crate::open;

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct LabArgs {
    /// Lab file, `-` for standard input, or submissions (files or a folder)
    ///
    /// Submissions are replayed and listed in a table. Add `-o FILE` to save the results as CSV.
    #[arg(value_name = "FILE")]
    files: Vec<PathBuf>,

    /// The assignment that submissions are graded against
    ///
    /// Give its link in quotes, or a file with that link or a submission of your own. Repeat it for several assignments.
    /// Without it, submissions with the same title are only scored if they have the same labs.
    #[arg(long, value_name = "LINK|FILE")]
    assignment: Vec<String>,

    #[command(flatten)]
    lesson: LessonArgs,

    /// The help hides these.
    #[command(flatten)]
    comparison: ComparisonArgs,
}

pub(crate) fn run(args: &LabArgs) -> Result<Exit, Failure> {
    args.comparison.check_output_name()?;
    if args.files.iter().any(|path| hand_ins::is_one(path)) {
        if let Some(option) = args
            .comparison
            .report_option()
            .or(args.lesson.is_asked_for().then_some("--press, --script or --measure"))
        {
            return refuse!("{option} can't be used with submissions; use -o FILE to save a CSV");
        }
        return hand_ins::run(&args.files, &args.assignment, args.comparison.output());
    }
    if !args.assignment.is_empty() {
        return refuse!("--assignment needs submissions to grade; give their files or their folder");
    }
    let mut files =
        args.files.iter().map(|path| crate::session::new().open(path)).collect::<Result<Vec<_>, _>>()?;
    let Some(place) = files.iter().position(|file| args.lesson.is_asked_for() || lesson::is_one(&file.head))
    else {
        return legacy::run(&args.comparison, files);
    };
    let file = files.swap_remove(place);
    args.comparison.refuse_beside(
        &file,
        "a lab file",
        args.comparison.report_option().or((!files.is_empty()).then_some("other files")),
    )?;
    lesson::run(&args.lesson, &file.name, &open::rest_of(&file.path, file.reader)?)
}
