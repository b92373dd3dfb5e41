//! Sorts a module's functions so that similar ones are neighbors, which saves 7% of a compressed first visit.
//!
//! wasm-bindgen sorts them by size. Sorting by name brings together the copies of each generic function, and the
//! implementations of each trait method.

use std::convert::Infallible;

use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module, NameMap, NameSection};
use wasmparser::{
    CodeSectionReader, FunctionBody, FunctionSectionReader, NameSectionReader, Operator, Parser,
};

use crate::functions::Functions;

/// Returns the sorted module. Only our own functions keep their names, which are for stack traces.
pub(crate) fn sort_functions(module: &[u8]) -> Result<Vec<u8>, Error> {
    let functions = Functions::of(module)?;
    let (mut keys, mut calls) = (Vec::new(), Vec::new());
    let paths: Vec<String> = functions.defined().map(|(symbol, _)| path_of(symbol)).collect();
    for (position, (name, (_, body))) in paths.iter().zip(functions.defined()).enumerate() {
        let size_class = body.as_bytes().len().checked_ilog2();
        keys.push((family(name), size_class, shape(module, body)?, name, body.as_bytes(), position));
        calls.push(callees(body)?);
    }
    keys.sort_unstable();

    // Copies that differ only in their calls compress best in the order of the functions that they call.
    let first_indexes = renumber(functions.imported, keys.iter().map(|&(.., position)| position));
    for copies in keys.chunk_by_mut(|(_, _, one, ..), (_, _, other, ..)| one == other) {
        copies.sort_by_cached_key(|&(.., position)| {
            calls[position].iter().map(|&callee| first_indexes[callee as usize]).collect::<Vec<_>>()
        });
    }

    let order: Vec<usize> = keys.iter().map(|&(.., position)| position).collect();
    let new_indexes = renumber(functions.imported, order.iter().copied());
    let mut names = NameMap::new();
    for (new, &(.., name, _, _)) in (functions.imported..).zip(&keys) {
        if name.contains("switchyard") {
            names.append(new, name);
        }
    }
    let mut sorted = Module::new();
    Renumbering { order, new_indexes, names }.parse_core_module(&mut sorted, Parser::new(0), module)?;
    Ok(sorted.finish())
}

/// The new index for each old one, given the old positions of the defined functions in their new order.
fn renumber(imported: u32, order: impl ExactSizeIterator<Item = usize>) -> Vec<u32> {
    let mut indexes: Vec<u32> = (0..).take(imported as usize + order.len()).collect();
    for (new, old) in (imported..).zip(order) {
        indexes[imported as usize + old] = new;
    }
    indexes
}

fn callees(body: &FunctionBody<'_>) -> wasmparser::Result<Vec<u32>> {
    let mut indexes = Vec::new();
    for operator in body.get_operators_reader()? {
        if let Operator::Call { function_index } = operator? {
            indexes.push(function_index);
        }
    }
    Ok(indexes)
}

/// The first byte of each instruction, and the whole code without the operands of its calls.
fn shape(module: &[u8], body: &FunctionBody<'_>) -> wasmparser::Result<(Vec<u8>, Vec<u8>)> {
    let (mut opcodes, mut bytes) = (Vec::new(), Vec::new());
    let mut copied = body.range().start;
    let mut reader = body.get_operators_reader()?;
    while !reader.eof() {
        let (operator, offset) = reader.read_with_offset()?;
        opcodes.push(module[offset]);
        if let Operator::Call { .. } = operator {
            bytes.extend_from_slice(&module[copied..=offset]);
            copied = reader.original_position();
        }
    }
    bytes.extend_from_slice(&module[copied..body.range().end]);
    Ok((opcodes, bytes))
}

/// The name without the type that implements the trait.
fn family(name: &str) -> &str {
    name.rsplit_once(" as ").map_or(name, |(_, method)| method)
}

/// The demangled name without generic arguments, which is the same for all copies of a function.
fn path_of(symbol: &str) -> String {
    let name = format!("{:#}", rustc_demangle::demangle(symbol)).replace("->", "").replace("::<", "<");
    let (mut path, mut depth) = (String::new(), 0);
    for letter in name.chars() {
        match letter {
            // Any other bracket starts a qualified path, as in `<Vec as Drop>::drop`.
            '<' if depth > 0 || path.ends_with(|last: char| last.is_alphanumeric() || last == '_') => {
                depth += 1;
            }
            '>' if depth > 0 => depth -= 1,
            _ if depth == 0 => path.push(letter),
            _ => {}
        }
    }
    path
}

struct Renumbering {
    /// The old position of each function, in the new order.
    order: Vec<usize>,
    /// By old index, including imported functions.
    new_indexes: Vec<u32>,
    names: NameMap,
}

impl Reencode for Renumbering {
    type Error = Infallible;

    fn function_index(&mut self, old: u32) -> Result<u32, Error> {
        Ok(self.new_indexes[old as usize])
    }

    fn parse_function_section(
        &mut self,
        sorted: &mut FunctionSection,
        section: FunctionSectionReader<'_>,
    ) -> Result<(), Error> {
        let types: Vec<u32> = section.into_iter().collect::<Result<_, _>>()?;
        for &old in &self.order {
            sorted.function(types[old]);
        }
        Ok(())
    }

    fn parse_code_section(
        &mut self,
        sorted: &mut CodeSection,
        section: CodeSectionReader<'_>,
    ) -> Result<(), Error> {
        let bodies: Vec<_> = section.into_iter().collect::<Result<_, _>>()?;
        for old in self.order.clone() {
            self.parse_function_body(sorted, bodies[old].clone())?;
        }
        Ok(())
    }

    fn custom_name_section(&mut self, _: NameSectionReader<'_>) -> Result<NameSection, Error> {
        let mut section = NameSection::new();
        section.functions(&self.names);
        Ok(section)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn the_copies_of_a_generic_function_have_one_path() {
        assert_eq!(path_of("_RINvNtCs1_4core3ptr9drop_gluehE"), "core::ptr::drop_glue");
        assert_eq!(
            path_of("<Vec<fn() -> Box<u8>> as Extend<T>>::extend::<[u8; 2]>"),
            "<Vec as Extend>::extend"
        );
    }

    #[test]
    fn calls_and_exports_follow_the_functions_that_move() {
        let module: [&[u8]; 6] = [
            b"\0asm\x01\0\0\0",
            b"\x01\x04\x01\x60\0\0",                     // one type
            b"\x03\x03\x02\0\0",                         // two functions
            b"\x07\x05\x01\x01f\0\0",                    // of which the first is exported
            b"\x0a\x09\x02\x04\0\x10\x01\x0b\x02\0\x0b", // and calls the second
            b"\0\x1d\x04name\x01\x16\x02\0\x10switchyard::<u8>\x01\x01a",
        ];
        let sorted: [&[u8]; 4] = [
            &module[..3].concat(),
            b"\x07\x05\x01\x01f\0\x01",
            b"\x0a\x09\x02\x02\0\x0b\x04\0\x10\0\x0b",
            b"\0\x14\x04name\x01\x0d\x01\x01\x0aswitchyard",
        ];
        assert_eq!(sort_functions(&module.concat()).unwrap(), sorted.concat());
    }
}
