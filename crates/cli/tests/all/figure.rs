//! `switchyard figure`: still pictures of an article's figures.

use crate::common::{file, scratch, switchyard};

const POST: &str =
    "{{< switchyard id=\"gap\" figure=\"gantt\" nodes=\"2\" t=\"600\" jobs=`\nruns=1h yours\n` >}}
<switch-yard id=\"../up\" figure=\"raft\"></switch-yard>";

#[test]
fn it_draws_one_figure_or_a_folder_of_them() {
    let post = file("figure-post.md", POST);
    let one = switchyard(&["figure", &post, "--id", "gap", "--theme", "dark", "--width", "360"]);
    assert!(
        one.out.contains("<title>Your job started at 00:00. It didn’t have to wait.</title>"),
        "{}",
        one.err
    );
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
    let cases: [(&[&str], &str); 5] = [
        (&[&good, "--id", "gap", "-o", gif.to_str().unwrap()], "only writes .svg or .png files"),
        (&[&good], "several figures (gap, figure-2)"),
        (&[&good, "--id", "3"], "choose one of gap, figure-2"),
        (&[&bad, "--id", "gap"], "gap: jobs, line 1, runs: \"60\" is not valid"),
        (&[&file("figure-none.md", "Just text.")], "no <switch-yard> element"),
    ];
    for (arguments, message) in cases {
        let said = switchyard(&[&["figure"], arguments].concat());
        assert!(said.code != 0 && said.err.contains(message), "{}", said.err);
    }
}
