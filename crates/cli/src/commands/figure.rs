//! `switchyard figure`: the figures of an article as still pictures.

use std::path::{Path, PathBuf};

use switchyard_figure::{Attributes, Figure, FigureError, Theme, figures_in, findings, still};

use crate::exit::Exit;
use crate::failure::{Failure, refuse};
use crate::output::{Kind, Output};
use crate::{open, picture, show};

#[derive(Debug, clap::Args)]
pub(crate) struct FigureArgs {
    /// HTML or Markdown file with <switch-yard figure=...> elements or Hugo shortcodes, or `-` for standard input
    article: PathBuf,

    /// The figure with this id, or with this number, counted from 1
    #[arg(long)]
    id: Option<String>,

    /// Write to this .svg or .png file, or write each figure to ID.svg in this existing folder [default: standard output]
    #[arg(short, long, value_name = "PATH")]
    output: Option<PathBuf>,

    /// Width in pixels; below 600, the figure has its phone layout
    #[arg(long, default_value_t = 776, value_parser = clap::value_parser!(u32).range(320..=2_000))]
    width: u32,

    /// Colors; auto follows the reader's color scheme, and is light in a PNG
    #[arg(long, default_value = "auto", value_parser = ["auto", "light", "dark"])]
    theme: String,

    /// The lab file, for a figure that shows a lab
    #[arg(long, value_name = "FILE")]
    lab: Option<PathBuf>,
}

pub(crate) fn run(args: &FigureArgs) -> Result<Exit, Failure> {
    let folder = args.output.as_deref().filter(|path| path.is_dir());
    let file = Output::or_stdout(args.output.as_deref().filter(|_| folder.is_none()), Kind::Picture)?;
    let figures = chosen(args)?;
    if figures.len() > 1 && folder.is_none() {
        let ids: Vec<_> = figures.iter().map(|(id, _)| id.as_str()).collect();
        return refuse!(
            "there are several figures ({}); choose one with --id, or give --output a folder that exists",
            ids.join(", ")
        );
    }
    // A mistake in any figure leaves all files as they were.
    let pictures: Vec<String> =
        figures.iter().map(|(id, attributes)| draw(args, id, attributes)).collect::<Result<_, _>>()?;
    let in_folder = |folder: &Path| {
        let file =
            |(id, _): &(String, _)| Output::new("--output", &folder.join(format!("{id}.svg")), Kind::Picture);
        figures.iter().map(file).collect::<Result<Vec<_>, _>>()
    };
    let files = folder.map_or(Ok(Vec::from_iter(file)), in_folder)?;
    for (index, svg) in pictures.iter().enumerate() {
        match files.get(index) {
            Some(file) => picture::write(file, svg)?,
            None => show::result(svg.trim_end())?,
        }
    }
    Ok(Exit::Ok)
}

/// The figures to draw, each with its id. One without an id that can name a file is called `figure-N`.
fn chosen(args: &FigureArgs) -> Result<Vec<(String, Attributes)>, Failure> {
    let all = figures_in(&open::text_of(&args.article)?);
    if all.is_empty() {
        return Err(Failure::invalid(
            &args.article,
            &"it has no <switch-yard> element or shortcode with a figure attribute",
        ));
    }
    let is_file_name = |id: &&String| {
        !id.is_empty() && id.chars().all(|letter| letter.is_alphanumeric() || "-_".contains(letter))
    };
    let (mut ids, mut figures) = (Vec::new(), Vec::new());
    for (number, attributes) in (1..).zip(all) {
        let own = attributes.get("id").filter(is_file_name).filter(|id| !ids.contains(*id));
        let id = own.cloned().unwrap_or_else(|| format!("figure-{number}"));
        ids.push(id.clone());
        if args.id.as_ref().is_none_or(|wanted| *wanted == id || wanted.parse() == Ok(number)) {
            figures.push((id, attributes));
        }
    }
    if figures.is_empty() {
        return refuse!("--id matches no figure; choose one of {}", ids.join(", "));
    }
    Ok(figures)
}

fn draw(args: &FigureArgs, id: &str, attributes: &Attributes) -> Result<String, Failure> {
    let invalid = |error: FigureError| Failure::invalid(&args.article, &format!("{id}: {error}"));
    let mut figure = match findings::open(attributes).map_err(invalid)? {
        Some(figure) => figure,
        None if Figure::is_shared(attributes) => {
            let lab =
                Figure::lab_name(attributes).map(|name| lab_file(args.lab.as_deref(), &name)).transpose()?;
            Box::new(Figure::shared(attributes, lab.as_deref()).map_err(invalid)?)
        }
        None => Box::new(Figure::new(attributes).map_err(invalid)?),
    };
    while figure.work().map_err(invalid)? {}
    let theme = match args.theme.as_str() {
        "light" => Theme::Light,
        "dark" => Theme::Dark,
        _ => Theme::Auto,
    };
    let at = figure.playback().pictured;
    Ok(still(&mut *figure, at, args.width, theme))
}

fn lab_file(path: Option<&Path>, name: &str) -> Result<String, Failure> {
    path.map_or_else(
        || refuse!("this figure shows a lab; pass labs/{name}.json from the site with --lab"),
        open::text_of,
    )
}
