//! Finds functions that do exactly the same, so that a module needs only one of them.
//!
//! Generic code often compiles to the same instructions for different types, and each crate gets its own copy. Native linkers
//! call this identical code folding, but wasm-ld doesn't have it. Function pointers stay distinct, because they are table slots.

use std::collections::HashMap;

use wasmparser::{FunctionBody, Operator};

/// A function's code, with the functions that it calls set apart.
pub(crate) struct Code {
    /// The first byte of each instruction.
    pub(crate) opcodes: Vec<u8>,
    type_index: u32,
    /// The locals and instructions, without the operands of calls.
    pub(crate) bytes: Vec<u8>,
    callees: Vec<u32>,
}

impl Code {
    pub(crate) fn read(module: &[u8], type_index: u32, body: &FunctionBody<'_>) -> wasmparser::Result<Self> {
        let mut code = Code { opcodes: Vec::new(), type_index, bytes: Vec::new(), callees: Vec::new() };
        let mut copied = body.range().start;
        let mut reader = body.get_operators_reader()?;
        while !reader.eof() {
            let (operator, offset) = reader.read_with_offset()?;
            code.opcodes.push(module[offset]);
            if let Operator::Call { function_index } = operator {
                code.callees.push(function_index);
                code.bytes.extend_from_slice(&module[copied..=offset]);
                copied = reader.original_position();
            }
        }
        code.bytes.extend_from_slice(&module[copied..body.range().end]);
        Ok(code)
    }
}

/// For each function index, the lowest index of an identical function. The `imported` functions come first, and are all different.
///
/// Functions with the same instructions start in one group. Groups are then split until their members call the same groups,
/// which also works for recursive functions.
pub(crate) fn originals(imported: u32, defined: &[Code]) -> Vec<u32> {
    let mut originals: Vec<u32> = (0..imported).collect();
    let mut first = HashMap::with_capacity(defined.len());
    for (index, code) in (imported..).zip(defined) {
        originals.push(*first.entry((code.type_index, &code.bytes)).or_insert(index));
    }
    loop {
        let before = originals.clone();
        let callees = |index: u32| {
            defined[(index - imported) as usize].callees.iter().map(|&callee| before[callee as usize])
        };
        let mut new_groups = HashMap::new();
        for (index, original) in (0..).zip(&mut originals) {
            if index != *original && callees(index).ne(callees(*original)) {
                *original =
                    *new_groups.entry((*original, callees(index).collect::<Vec<_>>())).or_insert(index);
            }
        }
        if new_groups.is_empty() {
            return originals;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn calling(callee: u32) -> Code {
        Code { opcodes: Vec::new(), type_index: 0, bytes: b"\0\x10\x0b".to_vec(), callees: vec![callee] }
    }

    #[test]
    fn functions_are_identical_only_if_everything_that_they_call_is() {
        // Three chains of calls, of which the first and the last end in the same import.
        let chains = [0, 2, 3, 1, 5, 6, 0, 8, 9].map(calling);
        assert_eq!(originals(2, &chains), [0, 1, 2, 3, 4, 5, 6, 7, 2, 3, 4]);
    }

    #[test]
    fn recursive_functions_can_be_identical() {
        assert_eq!(originals(0, &[0, 1].map(calling)), [0, 0]);
    }

    #[test]
    fn functions_of_different_types_are_different() {
        assert_eq!(originals(1, &[calling(0), Code { type_index: 1, ..calling(0) }]), [0, 1, 2]);
    }
}
