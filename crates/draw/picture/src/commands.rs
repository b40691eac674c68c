//! The commands that a click gives to the simulator.

use std::any::Any;
use std::fmt;
use std::rc::Rc;

/// A shared list of the engine's commands.
///
/// The key map loads without the engine, so this crate cannot name their type. `viewkit::click` is the only code that
/// puts commands in and takes them out. An action owns its commands, because it outlives its picture and is compared
/// with the actions of other pictures.
#[derive(Clone)]
pub struct Commands(Rc<dyn CommandList>);

trait CommandList: Any {
    fn equals(&self, other: &Commands) -> bool;
}

impl<C: PartialEq + 'static> CommandList for Vec<C> {
    fn equals(&self, other: &Commands) -> bool {
        other.get() == Some(self.as_slice())
    }
}

impl Commands {
    pub fn new<C: PartialEq + 'static>(commands: Vec<C>) -> Commands {
        Commands(Rc::new(commands))
    }

    /// Returns the commands, if they have the type `C`.
    pub fn get<C: 'static>(&self) -> Option<&[C]> {
        let list: &dyn Any = &*self.0;
        list.downcast_ref::<Vec<C>>().map(Vec::as_slice)
    }
}

impl PartialEq for Commands {
    fn eq(&self, other: &Commands) -> bool {
        self.0.equals(other)
    }
}

/// Formatting the commands themselves would add their `Debug` code to every download.
impl fmt::Debug for Commands {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("Commands")
    }
}

#[cfg(test)]
mod tests {
    use super::Commands;

    #[test]
    fn lists_are_compared_by_their_content() {
        let list = Commands::new(vec!["kill", "start"]);
        assert_eq!(list.get(), Some(&["kill", "start"][..]));
        assert_eq!(list, Commands::new(vec!["kill", "start"]));
        assert_ne!(list, Commands::new(vec!["kill"]));
    }
}
