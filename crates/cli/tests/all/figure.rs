//! `switchyard figure`: still pictures of an article's figures.

use crate::common::{error_in, file, scratch, switchyard};

const POST: &str =
    "{{< switchyard id=\"gap\" figure=\"gantt\" nodes=\"2\" t=\"600\" jobs=`\nruns=1h yours\n` >}}
<switch-yard id=\"../up\" figure=\"raft\"></switch-yard>";

#[test]
fn it_draws_one_figure_or_a_folder_of_them() {
    let post = file("figure-post.md", POST);
    let one = switchyard(&["figure", &post, "--id", "gap", "--theme", "dark", "--width", "360"]);
    insta::assert_snapshot!(one.out.split_once("<title>").unwrap().1.split_once("</title>").unwrap().0, @"Your job started at 00:00. It didn’t have to wait.");
    assert!(one.out.contains("width=\"360\"") && one.out.contains(".fill-surface{fill:#121a28}"));

    let folder = scratch("figure-folder");
    std::fs::create_dir_all(&folder).unwrap();
    assert_eq!(switchyard(&["figure", &post, "-o", folder.to_str().unwrap()]).code, 0);
    assert!(folder.join("gap.svg").exists() && folder.join("figure-2.svg").exists());

    let png = folder.join("slide.png");
    assert_eq!(switchyard(&["figure", &post, "--id", "2", "-o", png.to_str().unwrap()]).code, 0);
    assert!(std::fs::read(png).unwrap().starts_with(b"\x89PNG"));
}

#[test]
fn it_says_what_is_wrong() {
    let (good, bad) = (file("figure-good.md", POST), file("figure-bad.md", &POST.replace("1h", "60")));
    let gif = scratch("figure.gif");
    let refused = |arguments: &[&str]| {
        let said = switchyard(&[&["figure"], arguments].concat());
        assert_ne!(said.code, 0);
        error_in(&said.err)
    };
    insta::assert_snapshot!(refused(&[&good, "--id", "gap", "-o", gif.to_str().unwrap()]), @"error: can't write figure.gif: --output only writes .svg or .png files");
    insta::assert_snapshot!(refused(&[&good]), @"error: there are several figures (gap, figure-2); choose one with --id, or give --output a folder that exists");
    insta::assert_snapshot!(refused(&[&good, "--id", "3"]), @"error: --id matches no figure; choose one of gap, figure-2");
    insta::assert_snapshot!(refused(&[&bad, "--id", "gap"]), @r#"error: figure-bad.md: gap: jobs, line 1, runs: "60" is not valid; expected a time with a unit, such as 90s, 20min or 1.5h"#);
    insta::assert_snapshot!(refused(&[&file("figure-none.md", "Just text.")]), @"error: figure-none.md: it has no <switch-yard> element or shortcode with a figure attribute");
}
