//! Finds the modules and names that a file imports.

use crate::graph::last_part;
use crate::language::Language;
use crate::tokens::{Kind, Token, find, walk};

pub(crate) struct Import {
    pub module: String,
    pub line: usize,
    /// The imported names, each as the local name and the original name in the module.
    pub names: Vec<(String, String)>,
}

impl Import {
    /// Whether the import is one of `modules` or one of their submodules.
    pub fn is_of(&self, modules: &[&str]) -> bool {
        let mut rests = modules.iter().filter_map(|module| self.module.strip_prefix(module));
        rests.any(|rest| rest.is_empty() || rest.starts_with(['.', '/']))
    }
}

pub(crate) fn read(tokens: &[Token], language: Language) -> Vec<Import> {
    let mut imports = Vec::new();
    walk(tokens, None, &mut |tokens, _| {
        for line in lines(tokens) {
            match language {
                Language::JavaScript | Language::TypeScript => imports.extend(script(line)),
                Language::Go if line[0].is("import") => {
                    let grouped = line.get(1).and_then(|second| second.group("("));
                    imports.extend(lines(grouped.unwrap_or(&line[1..])).filter_map(go));
                }
                Language::Python if line[0].is("from") => imports.extend(python(&line[1..])),
                _ if line[0].is_any(&["import", "using"]) && find(line, &["="]).is_none() => {
                    imports.extend(line[1..].split(|token| token.is(",")).filter_map(dotted));
                }
                _ => {}
            }
        }
    });
    imports
}

fn lines<'t, 'a>(tokens: &'t [Token<'a>]) -> impl Iterator<Item = &'t [Token<'a>]> {
    tokens.chunk_by(|last, next| next.indent.is_none() && !last.is(";"))
}

fn module_name(tokens: &[Token]) -> String {
    let own = tokens.iter().filter(|token| !token.is("static")).take_while(|token| !token.is_any(&["as", ";"]));
    own.map(|token| token.word().unwrap_or(token.mark())).collect()
}

fn dotted(tokens: &[Token]) -> Option<Import> {
    let (module, local) = (module_name(tokens), tokens.iter().rev().find_map(Token::word)?);
    Some(Import { names: vec![(local.to_owned(), last_part(&module).to_owned())], module, line: tokens[0].line })
}

fn python(tokens: &[Token]) -> Option<Import> {
    let at = find(tokens, &["import"])?;
    Some(Import { module: module_name(&tokens[..at]), line: tokens[0].line, names: names(&tokens[at + 1..]) })
}

fn go(tokens: &[Token]) -> Option<Import> {
    let module = tokens.iter().find_map(Token::text)?;
    let is_version = |part: &&str| part.strip_prefix('v').is_some_and(|number| number.parse::<u8>().is_ok());
    let package = module.rsplit('/').find(|part| !is_version(part))?.split('.').next()?.trim_end_matches("-go");
    let names = vec![(tokens[0].word().unwrap_or(package).to_owned(), package.to_owned())];
    Some(Import { module: module.to_owned(), line: tokens[0].line, names })
}

fn script(tokens: &[Token]) -> Option<Import> {
    tokens.windows(2).enumerate().find_map(|(at, pair)| {
        let (module, bound) = match pair[0].word()? {
            "from" => (pair[1].text()?, &tokens[1.min(at)..at]),
            "require" | "import" => (pair[1].group("(")?.first()?.text()?, tokens.get(1..2).unwrap_or_default()),
            _ => return None,
        };
        Some(Import { module: module.to_owned(), line: tokens[0].line, names: names(bound) })
    })
}

fn names(tokens: &[Token]) -> Vec<(String, String)> {
    let part = |part: &[Token]| match part.last().map(|last| &last.kind) {
        Some(Kind::Group(_, inner)) => names(inner),
        Some(Kind::Word(local)) => vec![(local.to_string(), part[0].word().unwrap_or(local).to_owned())],
        _ => Vec::new(),
    };
    tokens.split(|token| token.is_any(&[",", ";"])).flat_map(part).collect()
}
