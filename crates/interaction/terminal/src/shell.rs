//! Splits a line into commands and words as a shell does, handling quotes, backslashes, pipes and `$USER`.

use super::{Complaint, refuse};

const LINE_BYTES_MAX: usize = 4_096;
const COMMANDS_MAX: usize = 16;

/// The commands of a pipeline, each with at least one word.
pub(super) fn pipeline(line: &str, user: &dyn Fn() -> String) -> Result<Vec<Vec<String>>, Complaint> {
    if line.len() > LINE_BYTES_MAX {
        return refuse!("bash: this terminal limits a line to {LINE_BYTES_MAX} bytes");
    }
    let (mut commands, mut words) = (Vec::new(), Vec::new());
    let (mut word, mut quote) = (None::<String>, None);
    let mut letters = line.chars();
    while let Some(letter) = letters.next() {
        let rest = letters.as_str();
        // Accept curly quotes, which come from phone keyboards and pasted text.
        let plain = match letter {
            '“' | '”' => '"',
            '‘' | '’' => '\'',
            other => other,
        };
        match (quote, plain) {
            (Some(open), _) if open == plain => quote = None,
            (None, '"' | '\'') => {
                quote = Some(plain);
                word.get_or_insert_default();
            }
            (None | Some('"'), '\\') if quote.is_none() || rest.starts_with(['"', '\\', '$', '`']) => {
                word.get_or_insert_default().push(letters.next().unwrap_or('\\'));
            }
            (None | Some('"'), '$' | '`')
                if rest.starts_with(|next| is_word(next) || next == '{' || next == '(') =>
            {
                let after = rest.strip_prefix("USER").filter(|after| !after.starts_with(is_word));
                let others =
                    || ["{USER}", "(whoami)", "whoami`"].iter().find_map(|name| rest.strip_prefix(name));
                let Some(after) = after.or_else(others) else {
                    return refuse!(
                        "bash: only $USER is expanded in this terminal. Use single quotes for a literal {letter}"
                    );
                };
                word.get_or_insert_default().push_str(&user());
                letters = after.chars();
            }
            (None, '#') if word.is_none() => break,
            // Errors already appear with the output.
            (None, '2') if word.is_none() && rest.starts_with(">&1") => letters = rest[">&1".len()..].chars(),
            (None, ';' | '&' | '<' | '>') => {
                return crate::misuse!(
                    "bash: '{letter}' is not supported in this terminal. Enter one command or pipeline at a time."
                );
            }
            (None, '|') => {
                words.extend(word.take());
                commands.push(std::mem::take(&mut words));
            }
            (None, _) if letter.is_whitespace() => words.extend(word.take()),
            _ => word.get_or_insert_default().push(letter),
        }
    }
    if let Some(open) = quote {
        return refuse!("bash: unexpected EOF while looking for matching `{open}'");
    }
    words.extend(word);
    if !(words.is_empty() && commands.is_empty()) {
        commands.push(words);
    }
    if commands.iter().any(Vec::is_empty) {
        return refuse!("bash: syntax error near unexpected token `|'");
    }
    if commands.len() > COMMANDS_MAX {
        return refuse!("bash: this terminal limits a pipeline to {COMMANDS_MAX} commands");
    }
    Ok(commands)
}

pub(super) fn is_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}
