//! Lists the functions of a WebAssembly module, with their names.

use std::collections::BTreeMap;

use wasmparser::{FunctionBody, KnownCustom, Name, Parser, Payload, TypeRef};

#[derive(Default)]
pub(crate) struct Functions<'a> {
    /// Imported functions are numbered first.
    pub(crate) imported: u32,
    /// The size of the module's data section.
    pub(crate) data_bytes: usize,
    bodies: Vec<FunctionBody<'a>>,
    names: BTreeMap<u32, &'a str>,
}

impl<'a> Functions<'a> {
    pub(crate) fn of(module: &'a [u8]) -> wasmparser::Result<Self> {
        let mut all = Self::default();
        for payload in Parser::new(0).parse_all(module) {
            match payload? {
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        all.imported += u32::from(matches!(import?.ty, TypeRef::Func(_)));
                    }
                }
                Payload::CodeSectionEntry(body) => all.bodies.push(body),
                Payload::DataSection(section) => all.data_bytes = section.range().len(),
                Payload::CustomSection(section) => {
                    let KnownCustom::Name(parts) = section.as_known() else { continue };
                    for part in parts {
                        let Name::Function(functions) = part? else { continue };
                        for function in functions {
                            let function = function?;
                            all.names.insert(function.index, function.name);
                        }
                    }
                }
                _ => {}
            }
        }
        Ok(all)
    }

    /// The name and body of each function that isn't imported. An unknown name is empty.
    pub(crate) fn defined(&self) -> impl Iterator<Item = (&'a str, &FunctionBody<'a>)> {
        let name = |index| self.names.get(&index).copied().unwrap_or_default();
        (self.imported..).map(name).zip(&self.bodies)
    }
}
