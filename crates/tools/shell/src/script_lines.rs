//! Tells shell commands from records, in a paste that has neither prompts nor `^C` to mark where a producer's input ends.
//!
//! A command's name is not enough, because `cat food` and `export finished` are fine records. The rest of the line has
//! to look like that command's arguments.

use secrets::{is_secret_name, redact};

use crate::files::base_name;
use crate::syntax::leading_name;

/// Programs that take a subcommand.
const WITH_SUBCOMMAND: &str = "apt apt-get aws az brew confluent dnf docker docker-compose gcloud gh git gradle helm \
    kubectl minikube mvn nerdctl npm oc pip pip3 podman podman-compose rpk systemctl terraform vault yum";
const SUBCOMMANDS: &str = "add api-key apply auth build checkout clean clone cluster compose config configure \
    container cp create delete describe down exec get group images init inspect install kafka kill kv local login \
    logs network package pause port-forward ps pull push restart rm rollout run scale secret services start status \
    stop topic unpause up update upgrade volume";
/// Programs whose names are not English words, so that any short line which starts with one is a command.
const UNMISTAKABLE: &str = "chmod chown jps keytool ls mkdir mongosh netstat nohup openssl pkill pwd redis-cli rm \
    rmdir scp sqlplus ssh sudo unzip wget xargs";
/// Programs that need an option, a path or a redirection to count.
const OTHER_PROGRAMS: &str = ". awk bash cat clear cp curl cut declare diff echo env eval exit find go grep head history \
    java jq kill less ln make more mv mysql nano nc node ping printf ps psql python python3 read sed seq set sh sleep \
    sort source tail tar tee telnet time timeout touch vi vim watch wc which zsh";
/// The last words of variables that say where a cluster is and what to use in it.
const USUAL_VARIABLES: &str = "bin bootstrap broker brokers classpath dir group home host partitions path port server \
    servers topic topics";
const SCRIPT_ENDINGS: [&str; 5] = [".sh", ".bat", ".cmd", ".ps1", ".py"];

/// What decides about an assignment, besides its own line.
#[derive(Clone, Copy)]
pub(crate) struct Surroundings<'a> {
    /// The start of the text after the line.
    pub following: &'a str,
    /// The line before it is blank or a comment.
    pub is_set_apart: bool,
    /// The producer splits its lines at `=`.
    pub has_equals_separator: bool,
}

/// Whether a line is clearly a shell command, possibly one that is commented out.
pub(crate) fn is_command(line: &str, around: Surroundings<'_>) -> bool {
    let line = line.trim();
    let line = line.strip_prefix('#').map_or(line, str::trim_start);
    let code = [" #", "&&", "||", "; "].iter().fold(line, |code, end| code.split(end).next().unwrap_or(code));
    let words: Vec<&str> = code.split_whitespace().collect();
    let Some((first, arguments)) = words.split_first() else { return false };
    let Some(name) = assigned_name(first) else { return runs_program(&words, line, around) };
    let assignments = words.iter().take_while(|word| assigned_name(word).is_some()).count();
    is_assignment(name, code, around)
        || arguments.iter().any(|word| is_script(word))
        || runs_program(&words[assignments..], line, around)
}

/// Whether a line may hold a credential and is no plausible record: an exported variable, a secret config, or a comment
/// with a secret.
pub(crate) fn is_sensitive(line: &str) -> bool {
    let line = line.trim();
    let is_export = line.strip_prefix("export ").is_some_and(|rest| assigned_name(rest.trim_start()).is_some());
    let is_config = |name: &str| name.contains('.') && name.split('.').all(is_program_name);
    let name = line.split_once('=').map_or("", |(name, _)| name.trim_end());
    is_export || (is_config(name) && is_secret_name(name)) || (is_comment(line) && redact(line).is_some())
}

fn runs_program(words: &[&str], line: &str, around: Surroundings<'_>) -> bool {
    let Some((first, arguments)) = words.split_first() else { return false };
    let program = if first.contains("bin/") { base_name(first) } else { first };
    let has_shell_arguments = arguments.iter().any(|word| is_shell_argument(word));
    let second = arguments.first().copied().unwrap_or_default();
    match program {
        "export" | "set" | "declare" | "readonly" | "local" | "alias" if assigned_name(second).is_some() => true,
        "export" | "unset" | "setx" => is_upper_case_name(second),
        "cd" | "pushd" => arguments.len() <= 1 || second.starts_with(['"', '\'', '/']),
        "sleep" if arguments.len() == 1 => second.starts_with(|first: char| first.is_ascii_digit() || first == '$'),
        "for" | "while" | "until" | "if" => opens_block(line, around.following),
        "echo" | "exit" | "clear" if around.is_set_apart => true,
        _ if is_listed(WITH_SUBCOMMAND, program) => is_listed(SUBCOMMANDS, second) || has_shell_arguments,
        _ if is_listed(UNMISTAKABLE, program) => arguments.len() <= 2 || has_shell_arguments || program == "sudo",
        _ if is_listed(OTHER_PROGRAMS, program) => arguments.iter().take(3).any(|word| is_shell_argument(word)),
        _ => is_script(first) || first.starts_with("$env:") || (is_program_name(program) && has_option(arguments)),
    }
}

/// Whether a line is a comment. A hashtag and `#1 fan` are records.
pub(crate) fn is_comment(line: &str) -> bool {
    line.trim().strip_prefix('#').is_some_and(|text| {
        !text.starts_with(char::is_alphanumeric) || (text.contains(' ') && !text.starts_with(char::is_numeric))
    })
}

/// Whether a variable has a name such as `BROKER` or `KAFKA_HOME`.
pub(crate) fn is_usual_variable(name: &str) -> bool {
    is_listed(USUAL_VARIABLES, &name.rsplit('_').next().unwrap_or(name).to_ascii_lowercase())
}

fn is_assignment(name: &str, code: &str, around: Surroundings<'_>) -> bool {
    let value = &code[name.len() + 1..];
    let is_upper_case = is_upper_case_name(name);
    // A lone `password=example` may be a record.
    let is_secret = is_secret_name(name) && (is_upper_case || name.contains('_'));
    let is_used = [format!("${name}"), format!("${{{name}")].iter().any(|usage| {
        let mut rests = around.following.split(usage).skip(1);
        rests.any(|rest| !rest.starts_with(|next: char| next.is_alphanumeric() || next == '_'))
    });
    let is_one_word = value.starts_with(['"', '\'']) || !value.trim_end().contains(' ');
    let is_variable = is_upper_case && (name.contains('_') || is_usual_variable(name) || around.is_set_apart);
    is_secret || is_used || value.contains("$(") || (is_variable && is_one_word && !around.has_equals_separator)
}

fn opens_block(line: &str, following: &str) -> bool {
    let next = following.split_whitespace().next().unwrap_or_default();
    let continues = |keyword: &str| next == keyword || line.split(';').skip(1).any(|part| is_listed(part, keyword));
    continues("do") && !line.starts_with("if") || continues("then") && line.contains(['[', '-'])
}

/// An option, a path, a URL, a file name, a variable, a quoted text or an operator.
fn is_shell_argument(word: &str) -> bool {
    let is_option =
        word.strip_prefix('-').is_some_and(|rest| rest.starts_with(|it: char| it.is_alphabetic() || it == '-'));
    let is_variable = word.strip_prefix('$').is_some_and(|rest| !rest.starts_with(|it: char| it.is_ascii_digit()));
    let has_extension = word.rsplit_once('.').is_some_and(|(_, extension)| {
        extension.len() > 1 && extension.starts_with(|first: char| first.is_ascii_lowercase())
    });
    let is_path = word.contains('/') && word.contains(char::is_alphabetic);
    is_option || is_variable || has_extension || is_path || word.starts_with(['"', '\'', '|', '<', '>', '~'])
}

/// `start.sh`, `./gradlew` or `bin/connect-standalone`.
fn is_script(word: &str) -> bool {
    let is_path = word.chars().all(|letter| letter.is_alphanumeric() || "._-/\\~${}%".contains(letter));
    let is_in_place = word.starts_with("./") || word.starts_with("bin/") || word.contains("/bin/");
    is_path && (SCRIPT_ENDINGS.iter().any(|end| word.ends_with(end)) || is_in_place && is_program_name(base_name(word)))
}

fn is_program_name(word: &str) -> bool {
    word.starts_with(|first: char| first.is_ascii_lowercase())
        && word.chars().all(|letter| letter.is_ascii_alphanumeric() || matches!(letter, '-' | '_'))
}

/// Whether `-p` or `--name` comes first, or after up to three subcommands. That gives away a program of any name.
fn has_option(arguments: &[&str]) -> bool {
    let word = arguments.iter().take(4).find(|word| !is_program_name(word));
    match word.map(|word| word.as_bytes()) {
        Some([b'-', b'-', first, ..]) => first.is_ascii_lowercase(),
        Some([b'-', letter]) => letter.is_ascii_alphabetic(),
        _ => false,
    }
}

fn assigned_name(word: &str) -> Option<&str> {
    Some(leading_name(word)).filter(|name| !name.is_empty() && word[name.len()..].starts_with('='))
}

fn is_upper_case_name(word: &str) -> bool {
    !word.is_empty() && leading_name(word) == word && !word.contains(char::is_lowercase)
}

fn is_listed(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|listed| listed == word)
}

#[cfg(test)]
mod tests {
    use super::*;

    const AROUND: Surroundings<'_> =
        Surroundings { following: "kcat -t $name\n", is_set_apart: false, has_equals_separator: false };

    #[test]
    fn clear_commands_are_recognized() {
        let lines = r#"export DB_PASSWORD=x
            export token="a b"
            export PATH
            # export API_KEY=x
            unset KAFKA_OPTS
            set KAFKA_HOME=C:\kafka
            $env:TOKEN = "x"
            PASSWORD=x
            db_password=x
            BROKER=localhost:9092
            KAFKA_OPTS="-Da=1 -Db=2"
            name=orders
            id=$(date +%s)
            PGPASSWORD=x psql -h db
            A=1 ./start.sh
            cd
            cd kafka
            cd .. # up
            cd kafka && ls
            cd "Program Files"
            ls
            mkdir data
            sudo systemctl stop kafka now
            source ~/.bashrc
            . ./env.sh
            sleep 5
            docker ps
            docker compose up -d
            kubectl -n kafka get pods
            curl -u admin:x localhost:8083
            curl https://example.org
            /usr/bin/curl -s localhost
            cat server.properties
            cat > f <<EOF
            echo "done"
            echo done > log
            tail -f logs/server.log
            java -jar app.jar
            ./gradlew run
            bin/zookeeper-server-start.sh config/zookeeper.properties
            kafka-acls --list
            sshpass -p x ssh host
            mytool user add --login ann:x
            SIGNING_KEY=x MODE=dev java -jar app.jar
            PW=x
            aws configure set aws_secret_access_key x
            for i in 1 2; do"#;
        for line in lines.lines() {
            assert!(is_command(line, AROUND), "{line}");
        }
    }

    #[test]
    fn records_that_resemble_commands_stay_records() {
        let lines = r#"export finished
            export of 12 parcels started
            cd player for sale
            cat
            cat food
            echo chamber
            docker is great
            git gud
            sleep well
            set temperature to 21.5
            time 12:30
            make 1/2 a cake
            find -3 degrees
            parcel sent -- finally
            see you -Ann
            user=ann likes java
            exit
            for you; done
            if it rains; then we stay
            kill $5 bills
            user=ann
            password=example
            STATUS=OK
            USER_ID=5 ACTION=login
            ann:export A=1
            {"command": "cd kafka"}
            GET /index.html 200
            /api/users
            ./notes.txt
            #kafka
            # of parcels: 3"#;
        for line in lines.lines() {
            assert!(!is_command(line, AROUND), "{line}");
        }
        assert!(!is_command("USER_1=login", Surroundings { has_equals_separator: true, ..AROUND }));
    }
}
