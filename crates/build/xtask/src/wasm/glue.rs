//! Turns wasm-bindgen's script into a function. The script serves one instance, and a page needs another after a crash.

use anyhow::{Context, Result};

/// Added to the `try` block that calls a Rust closure. WebKit hides the errors of another origin's scripts from the
/// window's `error` event, so a widget would never learn of a trap in a callback.
const NOTICE_ERROR: &str = "} catch (error) { modules['./host'].callbackFailed(error); throw error;";

/// A module whose default export takes the script's imports by module name and returns its exports.
pub fn as_function(script: &str) -> Result<String> {
    let (mut body, mut exports) = (String::new(), Vec::new());
    for line in script.lines() {
        if let Some(import) = line.strip_prefix("import ") {
            let (names, module) = import.split_once(" from ").with_context(|| format!("unexpected line: {line}"))?;
            let names = names.trim_start_matches("* as ").replace(" as ", ": ");
            body += &format!("const {names} = modules[{}];", module.trim_end_matches(';'));
        } else if line == "export { initSync, __wbg_init as default };" {
            exports.push("default: __wbg_init");
        } else if let Some(item) = line.strip_prefix("export ") {
            exports.push(item.split([' ', '(']).nth(1).with_context(|| format!("unexpected line: {line}"))?);
            body += item;
        } else if line.trim_start().starts_with("return f(") {
            body += line;
            body += NOTICE_ERROR;
        } else {
            body += line;
        }
        body.push('\n');
    }
    Ok(format!("export default function (modules) {{\n{body}return {{ {} }};\n}}\n", exports.join(", ")))
}

#[cfg(test)]
mod tests {
    use super::as_function;

    #[test]
    fn imports_become_an_argument_and_exports_the_result() {
        let script = "import { a as b } from './host';\nimport * as c from \"./d.js\"\nexport class E {}\n\
                      export function f() {}\nexport { initSync, __wbg_init as default };";
        let expected = "export default function (modules) {\nconst { a: b } = modules['./host'];\n\
                        const c = modules[\"./d.js\"];\nclass E {}\nfunction f() {}\n\n\
                        return { E, f, default: __wbg_init };\n}\n";
        assert_eq!(as_function(script).unwrap(), expected);
    }

    #[test]
    fn the_host_hears_of_an_error_in_a_closure() {
        let glue = as_function("try {\n  return f(a);\n} finally {\n}").unwrap();
        assert!(
            glue.contains("f(a);} catch (error) { modules['./host'].callbackFailed(error); throw error;\n} finally")
        );
    }
}
