//! The output and exit status of a command.

/// What a command left on the screen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Printed {
    /// The exit status; 0 is success.
    pub exit: i32,
    /// Standard output, each line ended by a line feed.
    pub stdout: String,
    /// Standard error, each line ended by a line feed. Log lines of the tools are left out.
    pub stderr: String,
    /// How the streams interleave. Each pair is the length of standard output when a piece of standard error was
    /// written, and the end offset of that piece, in bytes. If empty, standard output came first.
    pub turns: Vec<(usize, usize)>,
}

impl Printed {
    /// Writes to standard output.
    pub fn out(&mut self, text: &str) {
        self.stdout.push_str(text);
    }

    /// Writes to standard error, after everything that was written before.
    pub fn err(&mut self, text: &str) {
        self.stderr.push_str(text);
        self.turns.push((self.stdout.len(), self.stderr.len()));
    }

    /// What was written, in order; true is standard error.
    pub fn parts(&self) -> Vec<(bool, &str)> {
        let mut parts = Vec::new();
        let (mut out, mut err) = (0, 0);
        for (out_end, err_end) in &self.turns {
            parts.push((false, &self.stdout[out..*out_end]));
            parts.push((true, &self.stderr[err..*err_end]));
            (out, err) = (*out_end, *err_end);
        }
        parts.push((false, &self.stdout[out..]));
        parts.push((true, &self.stderr[err..]));
        parts.retain(|(_, text)| !text.is_empty());
        parts
    }

    /// Both streams as a terminal shows them.
    pub fn text(&self) -> String {
        self.parts().into_iter().map(|(_, text)| text).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_streams_are_reported_in_the_order_of_writing() {
        let mut printed = Printed::default();
        printed.err("w\n");
        printed.out("a\n");
        printed.err("x\n");
        printed.err("y\n");
        printed.out("b\n");
        printed.stderr.push_str("z\n");
        assert_eq!(printed.text(), "w\na\nx\ny\nb\nz\n");
        assert_eq!(printed.parts()[0], (true, "w\n"));
        assert_eq!(Printed { stdout: "a".into(), stderr: "b".into(), ..Printed::default() }.text(), "ab");
    }
}
