//! Standard input, output and error of a command, and how redirections change them.

use std::cell::RefCell;
use std::rc::Rc;

use super::expand;
use super::interpreter::Interpreter;
use super::masking::mask;
use crate::interrupt::Interrupt;
use crate::syntax::Redirect;

#[derive(Clone)]
pub(super) struct Streams {
    pub input: Source,
    pub output: Sink,
    pub error: Sink,
}

#[derive(Clone)]
pub(super) enum Source {
    /// The lines that follow the command in the text.
    Keyboard,
    /// A text, and how many of its bytes have been read. The commands of a loop share it.
    Text(Rc<RefCell<(String, usize)>>),
}

#[derive(Clone)]
pub(super) enum Sink {
    Stdout,
    Stderr,
    Pipe(Rc<RefCell<String>>),
    File(Rc<str>),
    Null,
}

impl Source {
    pub(super) fn of(text: String) -> Source {
        Source::Text(Rc::new(RefCell::new((text, 0))))
    }
}

impl Streams {
    pub(super) const TERMINAL: Streams = Streams { input: Source::Keyboard, output: Sink::Stdout, error: Sink::Stderr };

    pub(super) fn with_input(&self, text: String) -> Streams {
        Streams { input: Source::of(text), ..self.clone() }
    }

    /// Applies one redirection.
    pub(super) async fn redirect(&mut self, shell: &mut Interpreter<'_>, redirect: &Redirect) -> Result<(), Interrupt> {
        match redirect {
            Redirect::Read(path) => match expand::text(shell, path, self).await?.as_str() {
                "/dev/stdin" => {}
                path => self.input = Source::of(shell.read_file(path)?),
            },
            Redirect::HereString(word) => {
                let text = expand::text(shell, word, self).await? + "\n";
                self.input = Source::of(mask(&text, &mut shell.dropped));
            }
            Redirect::HereDocument(body) => {
                let text = match body.get() {
                    Some(body) => expand::text(shell, body, self).await?,
                    None => String::new(),
                };
                self.input = Source::of(mask(&text, &mut shell.dropped));
            }
            Redirect::Write { descriptor, appends, path } => {
                let path = expand::text(shell, path, self).await?;
                *self.sink(*descriptor) = self.open(shell, &path, *appends)?;
            }
            Redirect::Duplicate { descriptor, target } => *self.sink(*descriptor) = self.sink(*target).clone(),
        }
        Ok(())
    }

    /// Opens a path for writing, which creates the file.
    pub(super) fn open(&self, shell: &mut Interpreter<'_>, path: &str, appends: bool) -> Result<Sink, Interrupt> {
        Ok(match path {
            "" => return Err(Interrupt::failed("the name of the file to write is empty")),
            "/dev/null" | "NUL" | "nul" => Sink::Null,
            "/dev/stdout" => self.output.clone(),
            "/dev/stderr" => self.error.clone(),
            "/dev/tty" => Sink::Stdout,
            _ => {
                let name = shell.file_name(path);
                let files = &mut shell.state.files;
                if appends { files.append(&name, "") } else { files.write(&name, "") }.map_err(Interrupt::Fatal)?;
                Sink::File(name.into())
            }
        })
    }

    fn sink(&mut self, descriptor: u8) -> &mut Sink {
        if descriptor == 2 { &mut self.error } else { &mut self.output }
    }
}
