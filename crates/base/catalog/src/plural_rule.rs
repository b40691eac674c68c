//! Evaluates the `Plural-Forms` header, in which a C expression selects the plural form for a count `n`.

/// gettext has no limit, but no language needs more than six forms.
const FORMS_MAX: usize = 100;
/// Limits the depth of an expression. The longest real rules have about 300 characters.
const LENGTH_MAX: usize = 600;
/// A rule is tried with the counts up to this one when it is read.
const TRIED_COUNT_MAX: u64 = 1_000;

/// The binary operators, from the lowest precedence to the highest.
const OPERATORS: [&[(&str, Operator)]; 6] = [
    &[("||", |a, b| u64::from(a != 0 || b != 0))],
    &[("&&", |a, b| u64::from(a != 0 && b != 0))],
    &[("==", |a, b| u64::from(a == b)), ("!=", |a, b| u64::from(a != b))],
    &[
        ("<=", |a, b| u64::from(a <= b)),
        (">=", |a, b| u64::from(a >= b)),
        ("<", |a, b| u64::from(a < b)),
        (">", |a, b| u64::from(a > b)),
    ],
    &[("+", u64::wrapping_add), ("-", u64::wrapping_sub)],
    &[
        ("*", u64::wrapping_mul),
        ("/", |a, b| a.checked_div(b).unwrap_or(0)),
        ("%", |a, b| a.checked_rem(b).unwrap_or(0)),
    ],
];

type Operator = fn(u64, u64) -> u64;

pub struct PluralRule {
    /// The number of plural forms.
    pub forms: usize,
    /// The expression, without white space.
    expression: String,
}

impl PluralRule {
    /// Parses a header's value such as `nplurals=2; plural=(n != 1);`. As in gettext, its two parts may be in any order.
    pub fn parse(header: &str) -> Result<PluralRule, String> {
        let header = header.replace([' ', '\t'], "");
        let field = |name: &str| header.split_once(name)?.1.split([';', '\n']).next();
        let digits = field("nplurals=").and_then(|rest| rest.split(|sign: char| !sign.is_ascii_digit()).next());
        let forms = digits.and_then(|digits| digits.parse().ok());
        let forms = forms.filter(|forms| (1..=FORMS_MAX).contains(forms));
        let forms = forms.ok_or_else(|| format!("Plural-Forms needs nplurals, as a number from 1 to {FORMS_MAX}."))?;
        let expression = field("plural=").filter(|it| it.len() <= LENGTH_MAX && evaluate(it, 0).is_some());
        let expression = expression.ok_or("Plural-Forms needs a valid expression, such as plural=(n != 1).")?;
        let rule = PluralRule { forms, expression: expression.to_owned() };
        match (0..=TRIED_COUNT_MAX).find(|count| rule.form(*count) >= forms) {
            Some(count) => Err(format!("For n = {count}, Plural-Forms selects a form beyond nplurals={forms}.")),
            None => Ok(rule),
        }
    }

    /// Returns the index of the plural form for a count.
    pub fn form(&self, count: u64) -> usize {
        evaluate(&self.expression, count).and_then(|form| form.try_into().ok()).unwrap_or(usize::MAX)
    }
}

/// Returns the value of an expression, or `None` if its syntax is wrong.
fn evaluate(expression: &str, count: u64) -> Option<u64> {
    let mut evaluator = Evaluator { rest: expression, count };
    evaluator.conditional().filter(|_| evaluator.rest.is_empty())
}

struct Evaluator<'a> {
    rest: &'a str,
    count: u64,
}

impl Evaluator<'_> {
    fn take(&mut self, token: &str) -> bool {
        self.rest.strip_prefix(token).map(|rest| self.rest = rest).is_some()
    }

    fn conditional(&mut self) -> Option<u64> {
        let condition = self.binary(0)?;
        if !self.take("?") {
            return Some(condition);
        }
        let if_true = self.conditional().filter(|_| self.take(":"))?;
        let if_false = self.conditional()?;
        Some(if condition == 0 { if_false } else { if_true })
    }

    fn binary(&mut self, level: usize) -> Option<u64> {
        let Some(operators) = OPERATORS.get(level) else { return self.operand() };
        let mut value = self.binary(level + 1)?;
        while let Some((_, apply)) = operators.iter().find(|(token, _)| self.take(token)) {
            value = apply(value, self.binary(level + 1)?);
        }
        Some(value)
    }

    fn operand(&mut self) -> Option<u64> {
        if self.take("n") {
            Some(self.count)
        } else if self.take("!") {
            Some(u64::from(self.operand()? == 0))
        } else if self.take("(") {
            self.conditional().filter(|_| self.take(")"))
        } else {
            let (digits, rest) = self.rest.split_at(self.rest.bytes().take_while(u8::is_ascii_digit).count());
            self.rest = rest;
            digits.parse().ok()
        }
    }
}
