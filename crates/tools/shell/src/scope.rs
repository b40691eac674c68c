//! What a subshell gets a copy of: variables, functions, aliases, arguments and the working directory.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::files::HOME;
use crate::interrupt::Interrupt;
use crate::limits::{NAMES_MAX, TEXT_BYTES_MAX, check};
use crate::syntax::Command;

/// The items of an array. An ordinary variable has one.
pub(crate) type Items = Rc<[String]>;

#[derive(Clone, Debug)]
pub(crate) struct Scope {
    /// Each value with its size in bytes.
    variables: BTreeMap<String, (Items, usize)>,
    pub functions: BTreeMap<String, Rc<Command>>,
    pub aliases: BTreeMap<String, Rc<str>>,
    /// `$1` and so on.
    pub arguments: Items,
    pub directory: String,
    pub options: Options,
}

/// The options of `set`. They end with the text that sets them, so that a pasted script does not affect the next one.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Options {
    pub errexit: bool,
    pub nounset: bool,
    pub pipefail: bool,
}

impl Default for Scope {
    fn default() -> Scope {
        let mut variables = BTreeMap::new();
        for (name, value) in [("HOME", HOME), ("USER", "user"), ("PATH", "/usr/bin:/opt/kafka/bin")] {
            variables.insert(name.to_string(), (Items::from([value.to_string()]), value.len()));
        }
        let (functions, aliases, arguments, options) = Default::default();
        Scope { variables, functions, aliases, arguments, directory: HOME.to_string(), options }
    }
}

impl Scope {
    pub(crate) fn get(&self, name: &str) -> Option<Items> {
        self.variables.get(name).map(|(items, _)| Rc::clone(items))
    }

    /// The value of a variable, or the first item of an array.
    pub(crate) fn text(&self, name: &str) -> Option<&str> {
        self.variables.get(name)?.0.first().map(String::as_str)
    }

    pub(crate) fn variables(&self) -> impl Iterator<Item = (&str, &str)> {
        self.variables.keys().filter_map(|name| Some((name.as_str(), self.text(name)?)))
    }

    /// Sets or unsets a variable.
    pub(crate) fn set(&mut self, name: &str, items: Option<Items>) -> Result<(), Interrupt> {
        let Some(items) = items else {
            self.variables.remove(name);
            return Ok(());
        };
        let size = name.len() + items.iter().map(|item| item.len() + 1).sum::<usize>();
        let replaced = self.variables.get(name).map(|(_, size)| *size);
        let total = self.variables.values().map(|(_, size)| size).sum::<usize>() - replaced.unwrap_or(0);
        check(self.variables.len() + usize::from(replaced.is_none()), NAMES_MAX, "variables")?;
        check(total + size, TEXT_BYTES_MAX, "bytes in variables")?;
        self.variables.insert(name.to_string(), (items, size));
        Ok(())
    }

    /// The characters that separate fields.
    pub(crate) fn separators(&self) -> String {
        self.text("IFS").unwrap_or(" \t\n").to_string()
    }
}
