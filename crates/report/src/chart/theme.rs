//! Colours of charts. In a report they are variables, so that the reader's light or dark mode decides.

/// The curves' colours for light and for dark: distinct for those who see few colours too (Okabe and Ito, adjusted).
const CURVES: [(&str, &str); 8] = [
    ("#1F5FBF", "#8EC3FF"),
    ("#C2410C", "#FFA45C"),
    ("#167A4F", "#7FE0B0"),
    ("#8A3FA0", "#D9A3EE"),
    ("#8A5F00", "#F4C550"),
    ("#0B7A8A", "#6FDCEB"),
    ("#B8325A", "#FF9DBB"),
    ("#4A5568", "#C3CEDF"),
];
pub const FAINT: (&str, &str) = ("#68707C", "#8B99AF");
pub const LINE: (&str, &str) = ("#DAD7CE", "#2A374D");
pub const INK: (&str, &str) = ("#1A2230", "#E9EEF6");

/// That of a curve, for light and for dark; after eight they repeat.
pub const fn curve(index: usize) -> (&'static str, &'static str) {
    CURVES[index % CURVES.len()]
}

/// The names of all colours with their values for light and dark.
fn named() -> impl Iterator<Item = (String, &'static str, &'static str)> {
    let curves =
        CURVES.iter().enumerate().map(|(index, (light, dark))| (format!("--c{index}"), *light, *dark));
    let rest = [("--ink", INK), ("--faint", FAINT), ("--grid", LINE)];
    curves.chain(rest.map(|(name, (light, dark))| (name.to_owned(), light, dark)))
}

/// The colours as declarations in CSS, for light and for dark.
pub(crate) fn declarations() -> (String, String) {
    let light = named().map(|(name, light, _)| format!("{name}:{light};")).collect();
    let dark = named().map(|(name, _, dark)| format!("{name}:{dark};")).collect();
    (light, dark)
}

/// A picture in light colours with variables in their place.
pub(crate) fn variables(svg: &str) -> String {
    named().fold(svg.to_owned(), |svg, (name, light, _)| {
        svg.replace(&format!("\"{light}\""), &format!("\"var({name})\""))
    })
}
