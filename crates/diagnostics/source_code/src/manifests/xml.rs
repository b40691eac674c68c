//! Maven's and NuGet's manifests.

use std::collections::BTreeMap;

use quick_xml::events::{BytesStart, Event};

use super::java::{self, Dependency, Source};
use super::number::Number;
use super::version::Version;

/// The maximum length of a chain of property references.
const REFERENCES_MAX: usize = 8;

/// A text value and its line number.
type Field = (String, usize);

struct Element {
    name: String,
    /// The element's attributes, and its child elements that contain text.
    fields: BTreeMap<String, Field>,
}

impl Element {
    fn new(start: &BytesStart, line: usize) -> Element {
        let mut attributes = start.attributes();
        let attributes = attributes.with_checks(false).map_while(Result::ok);
        let fields = attributes.map(|it| (it.key.into_inner().to_owned(), (it.value.into_owned(), line))).collect();
        Element { name: start.name().into_inner().to_owned(), fields }
    }

    fn field(&self, names: &[&str]) -> Option<&Field> {
        names.iter().find_map(|name| self.fields.get(*name))
    }
}

/// Parses the XML elements up to the first error. Maven's profiles and plugins are skipped.
fn elements(text: &str) -> Vec<Element> {
    let mut reader = quick_xml::Reader::from_str(text);
    let (mut open, mut closed) = (Vec::<Element>::new(), Vec::new());
    let (mut line, mut counted) = (1, 0);
    loop {
        let position = reader.buffer_position() as usize;
        line += text.bytes().take(position).skip(counted).filter(|byte| *byte == b'\n').count();
        counted = position;
        let applies = open.get(1).is_none_or(|section| !matches!(section.name.as_str(), "profiles" | "build"));
        match reader.read_event() {
            Ok(Event::Start(start)) => open.push(Element::new(&start, line)),
            Ok(Event::Empty(start)) => closed.push(Element::new(&start, line)),
            Ok(Event::End(_)) => closed.extend(open.pop().filter(|_| applies)),
            Ok(Event::Text(text)) => {
                let text = text.into_inner();
                if let [.., parent, child] = &mut open[..]
                    && !text.trim().is_empty()
                {
                    parent.fields.insert(child.name.clone(), (text.trim().to_owned(), line));
                }
            }
            Ok(Event::Eof) | Err(_) => return closed,
            Ok(_) => {}
        }
    }
}

struct Properties<'a>(BTreeMap<&'a str, &'a Field>);

impl<'a> Properties<'a> {
    fn of(elements: &'a [Element], section: &str) -> Self {
        let fields = elements.iter().filter(|it| it.name == section).flat_map(|it| &it.fields);
        Properties(fields.map(|(name, field)| (name.as_str(), field)).collect())
    }

    /// Resolves property references of the form `${name}` or `$(name)`.
    fn resolve(&self, field: &'a Field) -> &'a Field {
        let next = |field: &&Field| self.0.get(field.0.strip_prefix('$')?.trim_matches(['{', '}', '(', ')'])).copied();
        std::iter::successors(Some(field), next).take(REFERENCES_MAX).last().unwrap_or(field)
    }
}

pub(super) fn maven(text: &str) -> Vec<Version> {
    let elements = elements(text);
    let properties = Properties::of(&elements, "properties");
    let shipped = elements.iter().filter(|it| {
        // Check the group id, because a project's own parent POM can have any name, even spring-kafka.
        let is_boot = it.name == "parent" && it.field(&["groupId"]).is_none_or(|it| it.0 == "org.springframework.boot");
        (it.name == "dependency" || is_boot) && it.field(&["scope"]).is_none_or(|it| it.0 != "test")
    });
    let declared = shipped.filter_map(|it| Some((Source::of(&it.field(&["artifactId"])?.0)?, it.field(&["version"])?)));
    let property = properties.0.get("kafka.version").map(|field| (Source::Property, *field));
    let mut dependencies = Vec::<Dependency>::new();
    for (source, field) in declared.chain(property) {
        let (requirement, line) = properties.resolve(field);
        // Some builds use `kafka.version` for the version of spring-kafka.
        let is_springs = |it: &Dependency| it.source == Source::SpringKafka && it.line == *line;
        if source != Source::Property || !dependencies.iter().any(is_springs) {
            dependencies.push(Dependency { source, requirement, line: *line });
        }
    }
    Vec::from_iter(java::version(&dependencies))
}

pub(super) fn nuget(text: &str) -> Vec<Version> {
    let elements = elements(text);
    let properties = Properties::of(&elements, "PropertyGroup");
    let version = |package: &Element| {
        package.field(&["Include", "Update", "id"]).filter(|name| name.0.eq_ignore_ascii_case("Confluent.Kafka"))?;
        let (requirement, line) = properties.resolve(package.field(&["VersionOverride", "Version", "version"])?);
        let version = Number::of_requirement(requirement)?.to_string();
        Some(Version::pinned("confluent-kafka-dotnet", version, *line))
    };
    elements.iter().filter_map(version).collect()
}
