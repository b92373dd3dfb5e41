//! Walks through the XML files inside a workbook.

use std::fmt::Display;
use std::io::{BufReader, Cursor, Read};

use quick_xml::escape::resolve_xml_entity;
use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};
use zip::ZipArchive;

use super::Problem;
use super::grid::Budget;

pub(super) fn damaged(problem: impl Display) -> Problem {
    format!("this workbook is damaged or unsupported ({problem}); save it again, or save the jobs as CSV")
}

/// What a walk comes across. Names have no namespace prefix.
pub(super) enum Step<'a> {
    Open(&'a str, &'a BytesStart<'a>),
    /// A closing tag, with the text since the last tag.
    Close(&'a str, &'a str),
}

pub(super) fn attribute(tag: &BytesStart<'_>, name: &str) -> Option<String> {
    let found =
        tag.attributes().with_checks(false).flatten().find(|it| it.key.local_name().as_ref() == name)?;
    Some(found.normalized_value(XmlVersion::Implicit1_0).ok()?.into_owned())
}

pub(super) struct Package<'a> {
    archive: ZipArchive<Cursor<&'a [u8]>>,
    budget: Budget,
    /// The bytes of all members that were read.
    expanded: u64,
}

impl<'a> Package<'a> {
    pub(super) fn open(bytes: &'a [u8]) -> Result<Self, Problem> {
        let archive = ZipArchive::new(Cursor::new(bytes)).map_err(damaged)?;
        Ok(Package { archive, budget: Budget::for_file(bytes.len()), expanded: 0 })
    }

    pub(super) fn walk(
        &mut self,
        member: &str,
        visit: &mut dyn FnMut(Step<'_>) -> Result<(), Problem>,
    ) -> Result<(), Problem> {
        let file = self.archive.by_name(member).map_err(|error| damaged(format!("{member}: {error}")))?;
        let size = file.size();
        self.expanded = self.expanded.saturating_add(size);
        self.budget.check(self.expanded)?;
        // Read one more byte than the member declares, so that the checksum is verified at the end.
        let mut reader = Reader::from_reader(BufReader::new(file.take(size + 1)));
        reader.config_mut().expand_empty_elements = true;
        let (mut buffer, mut text, mut depth) = (Vec::new(), String::new(), 0u64);
        loop {
            buffer.clear();
            match reader.read_event_into(&mut buffer).map_err(damaged)? {
                Event::Start(tag) => {
                    depth += 1;
                    text.clear();
                    visit(Step::Open(tag.local_name().as_ref(), &tag))?;
                }
                Event::End(tag) => {
                    depth = depth.saturating_sub(1);
                    visit(Step::Close(tag.local_name().as_ref(), &text))?;
                    text.clear();
                }
                Event::Text(part) => text.push_str(&part),
                Event::CData(part) => text.push_str(&part),
                Event::GeneralRef(name) => match name.resolve_char_ref().map_err(damaged)? {
                    Some(letter) => text.push(letter),
                    None => {
                        text.push_str(resolve_xml_entity(&name).ok_or_else(|| damaged("unknown entity"))?);
                    }
                },
                Event::Eof if depth > 0 => return Err(damaged(format!("{member} ends early"))),
                Event::Eof => return Ok(()),
                _ => {}
            }
        }
    }
}
