//! Pipeline filters: `grep`, `head`, `tail`, `wc`, `sort`, `uniq`, `cut` and `awk`. They match the GNU tools
//! in the C locale.

use std::cmp::Ordering;

use switchyard_model::SharedSort;

use super::options::{Options, ranges, within};
use super::pattern::{Extent, Pattern, Syntax};
use super::table::{check_size, push_line};
use super::{Complaint, Printed, refuse};

fn joined(lines: &[&str]) -> String {
    let mut out = String::new();
    lines.iter().for_each(|line| push_line(&mut out, line));
    out
}

pub(super) fn cat(_: &Options<'_>, lines: &[&str]) -> Printed {
    Ok(joined(lines))
}

pub(super) fn grep(options: &Options<'_>, lines: &[&str]) -> Printed {
    let patterns = match (options.values("-e"), options.operands.len()) {
        (given, 0) if !given.is_empty() => given,
        (given, 1) if given.is_empty() => options.operands.clone(),
        _ => {
            return refuse!(
                "grep: expected one pattern and no file names. Quote the pattern if it contains spaces."
            );
        }
    };
    let syntax = match (options.has("-F"), options.has("-E") || options.tool == "egrep") {
        (true, _) => Syntax::Fixed,
        (_, true) => Syntax::Extended,
        _ => Syntax::Basic,
    };
    let extent = match (options.has("-x"), options.has("-w")) {
        (true, _) => Extent::Line,
        (_, true) => Extent::Word,
        _ => Extent::Any,
    };
    let pattern = Pattern::new(&patterns, syntax, extent, options.has("-i"))
        .map_err(|why| Complaint::new(format!("grep: {why}")))?;
    let context = |key| options.number(options.value(key).or(options.value("-C")).unwrap_or("0"));
    let (before, after) = (context("-B")?, context("-A")?);
    let most = options.number_of("-m")?.unwrap_or(usize::MAX);
    let selected = |place: &usize| pattern.find(lines[*place], 0).is_some() != options.has("-v");
    let hits: Vec<usize> = (0..lines.len()).filter(selected).take(most).collect();
    if options.has("-c") {
        return Ok(format!("{}\n", hits.len()));
    }
    let print = |out: &mut String, place: usize, text: &str| {
        if options.has("-n") {
            *out += &format!("{}{}", place + 1, if hits.binary_search(&place).is_ok() { ':' } else { '-' });
        }
        push_line(out, text);
    };
    let (mut out, mut printed) = (String::new(), 0);
    for &hit in &hits {
        if options.has("-o") {
            let (line, mut from) = (lines[hit], 0);
            while let Some((start, end)) = pattern.find(line, from) {
                from = end;
                if start < end {
                    print(&mut out, hit, &line[start..end]);
                } else {
                    from += line[end..].chars().next().map_or(1, char::len_utf8);
                }
            }
            check_size(&out)?;
            continue;
        }
        let first = hit.saturating_sub(before).max(printed);
        if first > printed && printed > 0 && (before, after) != (0, 0) {
            push_line(&mut out, "--");
        }
        printed = (hit + 1).saturating_add(after).min(lines.len());
        (first..printed).for_each(|place| print(&mut out, place, lines[place]));
    }
    Ok(out)
}

pub(super) fn head_or_tail(options: &Options<'_>, lines: &[&str]) -> Printed {
    let text = options.value("-n").unwrap_or("10");
    let count = options.number(text.strip_prefix('-').unwrap_or(text))?;
    let (all, others) = (lines.len(), lines.len().saturating_sub(count));
    let kept = match (options.tool, text.chars().next()) {
        ("head", Some('-')) => 0..others,
        ("head", _) => 0..count.min(all),
        (_, Some('+')) => count.saturating_sub(1).min(all)..all,
        _ => others..all,
    };
    Ok(joined(&lines[kept]))
}

pub(super) fn wc(options: &Options<'_>, lines: &[&str]) -> Printed {
    let words = lines.iter().map(|line| line.split_whitespace().count()).sum();
    let counts = [("-l", lines.len()), ("-w", words), ("-c", lines.iter().map(|line| line.len() + 1).sum())];
    let asked = counts.iter().filter(|(key, _)| options.has(key)).count();
    let width = if asked == 1 { 0 } else { 7 };
    let shown = counts.iter().filter(|(key, _)| asked == 0 || options.has(key));
    Ok(shown.map(|(_, count)| format!("{count:width$}")).collect::<Vec<_>>().join(" ") + "\n")
}

pub(super) fn uniq(options: &Options<'_>, lines: &[&str]) -> Printed {
    let mut out = String::new();
    for run in lines.chunk_by(|one, other| one == other) {
        if !options.has(if run.len() == 1 { "-d" } else { "-u" }) {
            if options.has("-c") {
                out += &format!("{:7} ", run.len());
            }
            push_line(&mut out, run[0]);
        }
    }
    Ok(out)
}

fn separator(options: &Options<'_>, key: &str) -> Result<Option<char>, Complaint> {
    let letter = |text: &str| {
        text.parse().map_err(|_| {
            Complaint::new(format!("{}: the delimiter must be a single character", options.tool))
        })
    };
    options.value(key).map(letter).transpose()
}

pub(super) fn cut(options: &Options<'_>, lines: &[&str]) -> Printed {
    let Some(list) = options.value("-f").xor(options.value("-c")) else {
        return refuse!("cut: you must specify one list of characters or fields");
    };
    let kept =
        ranges(list).filter(|_| !list.starts_with('0')).ok_or_else(|| options.invalid("list", list))?;
    let separator = separator(options, "-d")?.unwrap_or('\t');
    let mut out = String::new();
    for line in lines {
        if options.has("-c") {
            out.extend(
                line.chars().zip(1..).filter(|(_, place)| within(&kept, *place)).map(|(letter, _)| letter),
            );
            out.push('\n');
        } else if line.contains(separator) {
            let fields = line.split(separator).zip(1..).filter(|(_, place)| within(&kept, *place));
            push_line(
                &mut out,
                &fields.map(|(field, _)| field).collect::<Vec<_>>().join(&separator.to_string()),
            );
        } else if !options.has("-s") {
            push_line(&mut out, line);
        }
    }
    Ok(out)
}

/// Supports only programs that print columns, such as `{print $1, $NF}`.
pub(super) fn awk(options: &Options<'_>, lines: &[&str]) -> Printed {
    let program = options.operands.join(" ").replace(' ', "");
    let unsupported =
        || Complaint::new("awk: this terminal only supports programs like '{print $1, $NF}'".to_owned());
    let list =
        program.strip_prefix("{print$").and_then(|rest| rest.strip_suffix('}')).ok_or_else(unsupported)?;
    let mut columns = Vec::new();
    for column in list.split(",$") {
        columns.push(if column == "NF" {
            None
        } else {
            Some(column.parse::<usize>().map_err(|_| unsupported())?)
        });
    }
    let separator = separator(options, "-F")?.filter(|letter| *letter != ' ');
    let mut out = String::new();
    for line in lines {
        let mut fields: Vec<&str> = match separator {
            Some(separator) => line.split(separator).collect(),
            None => line.split_whitespace().collect(),
        };
        fields.insert(0, line);
        let field = |column: &Option<usize>| {
            fields.get(column.unwrap_or(fields.len() - 1)).copied().unwrap_or_default()
        };
        push_line(&mut out, &columns.iter().map(field).collect::<Vec<_>>().join(" "));
        check_size(&out)?;
    }
    Ok(out)
}

/// Fields `first` to `last`, counted from 1. Without a separator the blanks before a field belong to it.
fn fields(line: &str, separator: Option<char>, first: usize, last: usize) -> &str {
    let (mut field, mut in_blanks) = (1, true);
    let mut start = if first == 1 { 0 } else { line.len() };
    for (at, letter) in line.char_indices() {
        let was_blank = std::mem::replace(&mut in_blanks, letter.is_whitespace());
        if separator.map_or(in_blanks && !was_blank, |separator| letter == separator) {
            if field == last {
                return line.get(start..at).unwrap_or_default();
            }
            field += 1;
            if field == first {
                start = at + separator.map_or(0, char::len_utf8);
            }
        }
    }
    &line[start..]
}

/// The number that a text begins with, or 0.
fn leading_number(text: &str, with_unit: bool) -> f64 {
    let digits = |from: usize| from + text.bytes().skip(from).take_while(u8::is_ascii_digit).count();
    let whole = digits(usize::from(text.starts_with('-')));
    let (number, unit) =
        text.split_at(if text[whole..].starts_with('.') { digits(whole + 1) } else { whole });
    let power =
        "KMGTP".chars().position(|letter| with_unit && unit.starts_with(letter)).map_or(0, |place| place + 1);
    number.parse().unwrap_or(0.0) * (1u64 << (10 * power)) as f64
}

pub(super) fn sort(options: &Options<'_>, lines: &[&str]) -> Printed {
    let separator = separator(options, "-t")?;
    let is_flag = |letter| matches!(letter, 'n' | 'h' | 'r' | 'b');
    // For each key: whether it is reversed, and its value in each line.
    let mut keys: Vec<(bool, Vec<(f64, &str)>)> = Vec::new();
    for key in if options.has("-k") { options.values("-k") } else { vec!["1"] } {
        let field = |text: &str| {
            let number = text.trim_end_matches(is_flag).parse::<usize>().ok().filter(|number| *number > 0);
            number.ok_or_else(|| {
                options.invalid("key (expected FIELD[,FIELD], optionally followed by b, h, n or r)", key)
            })
        };
        let (first, last) = match key.split_once(',') {
            Some((first, last)) => (field(first)?, field(last)?),
            None => (field(key)?, usize::MAX),
        };
        // A key with its own flags ignores the global ones.
        let has =
            |flag: &str| if key.contains(is_flag) { key.contains(&flag[1..]) } else { options.has(flag) };
        let (numeric, human, trimmed) = (has("-n"), has("-h"), has("-b"));
        let values = lines.iter().map(|line| match fields(line, separator, first, last) {
            text if numeric || human => (leading_number(text.trim_start(), human), ""),
            text => (0.0, if trimmed { text.trim_start() } else { text }),
        });
        keys.push((has("-r"), values.collect()));
    }
    if !options.has("-u") && !options.has("-s") {
        keys.push((options.has("-r"), lines.iter().map(|line| (0.0, *line)).collect()));
    }
    let compare = |one: usize, other: usize| {
        let mut orders = keys.iter().filter_map(|(reversed, values)| {
            let order = values[one].partial_cmp(&values[other])?;
            Some(if *reversed { order.reverse() } else { order })
        });
        orders.find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
    };
    let mut order: Vec<usize> = (0..lines.len()).collect();
    order.shared_sort_by(|one, other| compare(*one, *other));
    order.dedup_by(|one, other| options.has("-u") && compare(*one, *other).is_eq());
    Ok(joined(&order.iter().map(|place| lines[*place]).collect::<Vec<_>>()))
}
