//! Models the collections and conversion functions of each language's standard library.

use super::recorder::{Recorder, positional};
use crate::graph::{Change, Id, Origin, ends_with};
use crate::syntax::Form;

/// The functions that create a collection by copying the contents of their arguments.
const COPIES: &[&str] = &[
    "Properties",
    "HashMap",
    "LinkedHashMap",
    "TreeMap",
    "ConcurrentHashMap",
    "Hashtable",
    "newHashMap",
    "ArrayList",
    "HashSet",
    "Dictionary",
    "dict",
    "OrderedDict",
    "copy.copy",
    "deepcopy",
    "copyOf",
    "structuredClone",
    "maps.Clone",
    "mapOf",
    "mutableMapOf",
    "hashMapOf",
    "linkedMapOf",
    "emptyMap",
    "Map.ofEntries",
    "ImmutableMap.builder",
];
const PAIRS: &[&str] = &["Map.of", "ImmutableMap.of", "singletonMap", "entry", "Pair", "KeyValuePair"];
const LISTS: &[&str] = &[
    "asList",
    "List.of",
    "Set.of",
    "ImmutableList.of",
    "singleton",
    "singletonList",
    "listOf",
    "mutableListOf",
    "setOf",
    "arrayOf",
    "List",
];
/// The functions that convert their argument without changing its meaning as a config value.
const CONVERSIONS: &[&str] = &[
    "valueOf",
    "toString",
    "parseInt",
    "parseLong",
    "parseBoolean",
    "str",
    "int",
    "int16",
    "int32",
    "int64",
    "float",
    "String",
    "Number",
    "Integer",
    "Itoa",
    "Optional.of",
    "Object.freeze",
    "unmodifiableMap",
    "requireNonNull",
];
/// The methods that convert their receiver without changing its meaning as a config value.
const VIEWS: &[&str] = &["toString", "ToString", "toInt", "toLong", "toShort", "intValue", "AsEnumerable", "asJava"];
const PUTS: &[&str] = &[
    "put",
    "setProperty",
    "set",
    "Set",
    "SetKey",
    "Add",
    "config",
    "withProperty",
    "producerProperty",
    "consumerProperty",
];

/// Evaluates a standard library call. Returns `None` for any other call.
pub(super) fn apply(recorder: &mut Recorder, call: Id, changes: &[(Change, usize)]) -> Option<Id> {
    let own = recorder.graph.call(call)?;
    let (name, path, receiver) = (own.name.clone(), own.path.clone(), own.receiver);
    let arguments = own.arguments.clone();
    function(recorder, &path, changes).or_else(|| method(recorder, receiver?, &name, &arguments, changes))
}

fn merges(changes: &[(Change, usize)]) -> Vec<(Change, usize)> {
    let merge = |change: &Change| if let Change::Add(id) = change { Change::Merge(*id) } else { change.clone() };
    changes.iter().map(|(change, line)| (merge(change), *line)).collect()
}

fn function(recorder: &mut Recorder, path: &str, changes: &[(Change, usize)]) -> Option<Id> {
    let is = |names: &[&str]| names.iter().any(|name| ends_with(path, name));
    let arguments = positional(changes);
    Some(match arguments[..] {
        // Skip `new Properties(defaults)`, because only some client versions apply those defaults.
        [_] if is(&["Properties"]) => return None,
        _ if is(COPIES) => recorder.collection(&merges(changes)),
        _ if is(LISTS) => recorder.collection(changes),
        [(map, _), (key, _)] if path == "delete" => return method(recorder, map, "remove", &[key], &[]),
        [(kind, _)] if path == "new" => {
            let Origin::Member(package, name) = &recorder.graph[kind].origin else { return None };
            let (package, name) = (*package, name.clone());
            recorder.call(Some(package), &name, &[])
        }
        _ if path == "make" => recorder.collection(&[]),
        _ if is(PAIRS) && arguments.len().is_multiple_of(2) => {
            let set =
                |pair: &[(Id, usize)]| (Change::Set { key: pair[0].0, value: pair[1].0, form: Form::Pair }, pair[0].1);
            let others = changes.iter().filter(|(change, _)| !matches!(change, Change::Add(_))).cloned();
            recorder.collection(&Vec::from_iter(arguments.chunks(2).map(set).chain(others)))
        }
        [(value, _)] if is(CONVERSIONS) && !path.ends_with(".String") => value,
        [_, ..] if path == "append" => recorder.collection(&[&merges(&changes[..1]), &changes[1..]].concat()),
        [(target, _), ..] if is(&["Object.assign", "maps.Copy"]) => {
            recorder.fill(target, &merges(&changes[1..]));
            target
        }
        _ => return None,
    })
}

fn method(
    recorder: &mut Recorder,
    receiver: Id,
    name: &str,
    arguments: &[Id],
    changes: &[(Change, usize)],
) -> Option<Id> {
    let is_collection = recorder.graph.is_collection(receiver);
    match (name, arguments) {
        (_, []) if VIEWS.contains(&name) => {}
        ("for", []) => {
            let mut items = if is_collection { recorder.contents(receiver) } else { Vec::new() };
            items.retain(|item| recorder.graph.is_object(*item));
            items.insert(0, recorder.unknown("a loop variable"));
            return Some(recorder.either(items));
        }
        ("build", []) if is_collection => {}
        (_, &[key, value]) if PUTS.contains(&name) => recorder.set(receiver, key, value, Form::Put(name.to_owned())),
        ("Set", &[pair]) => {
            let pair = recorder.graph.text(pair)?.to_owned();
            let (key, value) = pair.split_once('=')?;
            let (key, value) = (recorder.text(key), recorder.text(value));
            recorder.set(receiver, key, value, Form::Put("SetKey".into()));
        }
        ("putIfAbsent" | "setdefault" | "TryAdd", &[key, value]) => {
            recorder.change(receiver, Change::SetIfAbsent { key, value });
            return Some(recorder.unknown(format!("{name}()")));
        }
        ("remove" | "Remove" | "pop" | "replace", &[key, ..]) if is_collection => {
            let value = recorder.unknown(format!("{name}()"));
            recorder.change(receiver, Change::Set { key, value, form: Form::Index });
            return Some(value);
        }
        ("putAll" | "update" | "configs" | "addAll" | "extend", [] | [_]) => {
            recorder.fill(receiver, &merges(changes));
        }
        ("add" | "Add" | "append" | "push", _) if is_collection => recorder.fill(receiver, changes),
        ("copy" | "clone" | "toMap" | "toMutableMap" | "toProperties", []) | ("plus", _) => {
            let copy = recorder.collection(&[(Change::Merge(receiver), recorder.now.line)]);
            recorder.fill(copy, &merges(changes));
            return Some(copy);
        }
        _ => return None,
    }
    Some(receiver)
}

/// Evaluates an expression with operators. For collections, `a + b` and `a | b` merge the operands.
pub(super) fn operate(recorder: &mut Recorder, operands: Vec<Id>, operators: &[&str]) -> Id {
    let has_collection = operands.iter().any(|id| recorder.graph.is_collection(*id));
    if has_collection && operators.iter().all(|operator| matches!(*operator, "+" | "|")) {
        let line = recorder.now.line;
        return recorder.collection(&Vec::from_iter(operands.into_iter().map(|id| (Change::Merge(id), line))));
    }
    recorder.add(Origin::Operation(operands, operators.iter().map(|it| it.to_string()).collect()))
}
