//! Reads the versions of client libraries from a project's package manifests.

mod gradle;
mod java;
mod number;
mod packages;
mod releases;
#[cfg(test)]
mod tests;
mod version;
mod xml;

pub use releases::{Release, old_versions, release};
pub use version::{Certainty, Version};

type Reader = fn(&str) -> Vec<Version>;

fn reader(path: &str) -> Option<Reader> {
    let path = path.to_ascii_lowercase();
    let mut parts = path.rsplit(['/', '\\']);
    let (name, folder) = (parts.next()?, parts.next());
    let lists_requirements = name.contains("requirements") || folder == Some("requirements");
    Some(match name {
        "pom.xml" => xml::maven,
        "gradle.properties" => gradle::script,
        "pyproject.toml" | "pipfile" => packages::python,
        "poetry.lock" | "uv.lock" => packages::python_lock,
        "package.json" => packages::npm,
        "go.mod" => packages::go,
        "directory.packages.props" | "packages.config" => xml::nuget,
        _ if name.ends_with(".csproj") => xml::nuget,
        _ if [".gradle", ".gradle.kts", ".versions.toml"].iter().any(|end| name.ends_with(end)) => gradle::script,
        _ if lists_requirements && (name.ends_with(".txt") || name.ends_with(".in")) => packages::python,
        _ => return None,
    })
}

pub fn is_manifest(name: &str) -> bool {
    reader(name).is_some()
}

/// Returns the library versions in a manifest. For a version range, the oldest version is used. A range without an
/// upper bound is ignored.
pub fn versions(name: &str, text: &str) -> Vec<Version> {
    reader(name).map_or_else(Vec::new, |read| read(text))
}
