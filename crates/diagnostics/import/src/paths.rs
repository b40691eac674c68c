//! Classifies files by their paths.

const DOCS: &[&str] = &["md", "mdx", "markdown", "rst", "adoc", "asciidoc", "html", "htm", "tex", "org", "qmd"];

/// The unsupported languages, with their file extensions and Markdown code block tags.
const OTHER_LANGUAGES: &[(&str, &[&str])] = &[
    ("Ruby source code", &["rb", "rake", "ruby"]),
    ("Rust source code", &["rs", "rust"]),
    ("Scala source code", &["scala", "sc"]),
    ("Groovy source code", &["groovy"]),
    ("Clojure source code", &["clj", "cljc", "clojure"]),
    ("PHP source code", &["php"]),
    ("C or C++ source code", &["c", "h", "cc", "cpp", "cxx", "hpp", "c++"]),
    ("Elixir or Erlang source code", &["ex", "exs", "erl", "elixir", "erlang"]),
    ("F# or Visual Basic source code", &["fs", "fsx", "vb", "fsharp"]),
    ("a notebook", &["ipynb"]),
    ("source code", &["swift", "dart", "lua", "pl", "pm", "perl", "hs", "haskell", "ml", "r", "jl", "zig", "bal"]),
];

/// Splits a path into the folder, without a trailing slash, and the file name.
pub(crate) fn split(path: &str) -> (&str, &str) {
    path.rsplit_once(['/', '\\']).unwrap_or(("", path))
}

/// Returns the file extension in lower case, or an empty string if there is none.
pub(crate) fn extension(path: &str) -> String {
    split(path).1.rsplit_once('.').map(|(_, extension)| extension.to_lowercase()).unwrap_or_default()
}

pub(crate) fn has_extension(path: &str, extensions: &[&str]) -> bool {
    extensions.contains(&extension(path).as_str())
}

/// Whether a path is in a folder, at any depth.
pub(crate) fn is_below(path: &str, folder: &str) -> bool {
    folder.is_empty() || path.strip_prefix(folder).is_some_and(|rest| rest.starts_with(['/', '\\']))
}

/// Returns the number of leading folders that two paths share.
pub(crate) fn closeness(left: &str, right: &str) -> usize {
    let folders = |path| split(path).0.split(['/', '\\']);
    folders(left).zip(folders(right)).take_while(|(left, right)| left == right).count()
}

/// Returns the folder of the Maven or Gradle module, if the path contains `src/main/`.
pub(crate) fn module(path: &str) -> Option<&str> {
    path.rfind("src/main/").or_else(|| path.rfind("src\\main\\")).map(|end| &path[..end])
}

pub(crate) fn is_documentation(path: &str) -> bool {
    let name = split(path).1.to_lowercase();
    has_extension(path, DOCS)
        || ["readme", "changelog", "license", "notice", "contributing"].contains(&name.trim_end_matches(".txt"))
}

pub(crate) fn is_script(path: &str) -> bool {
    has_extension(path, &["sh", "bash", "zsh", "ps1", "bat", "cmd", "mk"])
        || ["makefile", "justfile", "jenkinsfile"].contains(&split(path).1.to_lowercase().as_str())
}

pub(crate) fn is_env(path: &str) -> bool {
    path.ends_with(".env") || split(path).1.starts_with(".env.")
}

/// Whether Spring Boot or Quarkus would load the file, perhaps only with a profile.
pub(crate) fn is_application(path: &str) -> bool {
    let name = split(path).1;
    (name.starts_with("application.") || name.starts_with("application-"))
        && has_extension(path, &["properties", "yml", "yaml"])
}

pub(crate) fn is_compose(path: &str) -> bool {
    split(path).1.contains("compose") && has_extension(path, &["yml", "yaml"])
}

/// Whether the file may define variables that other files use. Such a file matters even if it does not mention Kafka.
pub(crate) fn holds_variables(path: &str) -> bool {
    is_env(path) || is_application(path) || is_compose(path) || has_extension(path, &["tf", "tfvars"])
}

/// Returns the display name of an unsupported language, given a file extension or the tag of a Markdown code block.
pub(crate) fn other_language(extension: &str) -> Option<&'static str> {
    OTHER_LANGUAGES.iter().find(|(_, extensions)| extensions.contains(&extension)).map(|(name, _)| *name)
}

/// Whether a file is source code, in either a supported or an unsupported language.
pub(crate) fn is_code(path: &str) -> bool {
    source_code::Language::of_file(path).is_some() || other_language(&extension(path)).is_some()
}

pub(crate) fn may_share_module(left: &str, right: &str) -> bool {
    module(left).zip(module(right)).is_none_or(|(left, right)| left == right)
}

/// The file in which the user supplies the values that cannot be read automatically.
pub const ANSWERS_FILE: &str = "logarium.toml";

/// Returns the folder of `path` if the file is a `logarium.toml`. The folder is empty or ends with a slash.
pub fn answers_folder(path: &str) -> Option<&str> {
    path.strip_suffix(ANSWERS_FILE).filter(|folder| folder.is_empty() || folder.ends_with('/'))
}
