//! FencedLock.tla in Rust, as a child process of the conformance engine. Standard library only.
//!
//! It has no snapshots, so the engine reaches each state by a reset and a replay. The protocol is in
//! docs/traces-and-ports.md.

use std::collections::BTreeMap;
use std::io::{self, BufRead, Write};

/// A lock that expires, and gives each holder a higher token.
#[derive(Default)]
struct Lock {
    holder: Option<String>,
    token: u64,
    held: BTreeMap<String, u64>,
    written: u64,
}

/// A step is taken, or refused for a reason.
type Step = Result<(), &'static str>;

fn require(guard: bool, reason: &'static str) -> Step {
    if guard {
        Ok(())
    } else {
        Err(reason)
    }
}

impl Lock {
    fn acquire(&mut self, client: &str) -> Step {
        require(self.holder.is_none(), "the lock is taken")?;
        self.holder = Some(client.to_owned());
        self.token += 1;
        self.held.insert(client.to_owned(), self.token);
        Ok(())
    }

    fn release(&mut self, client: &str) -> Step {
        require(self.holder.as_deref() == Some(client), "not the holder")?;
        self.holder = None;
        self.held.insert(client.to_owned(), 0);
        Ok(())
    }

    fn expire(&mut self) -> Step {
        self.holder = None;
        Ok(())
    }

    fn write(&mut self, client: &str) -> Step {
        let token = self.held[client];
        require(token > 0, "the client has no token")?;
        require(token >= self.written, "the token is stale")?;
        self.written = token;
        Ok(())
    }

    /// The variables of the specification, as a JSON object.
    fn project(&self) -> String {
        let held: Vec<String> = self
            .held
            .iter()
            .map(|(client, token)| format!(r#""{client}":{token}"#))
            .collect();
        format!(
            r#"{{"holder":"{}","token":{},"held":{{{}}},"written":{}}}"#,
            self.holder.as_deref().unwrap_or("None"),
            self.token,
            held.join(","),
            self.written
        )
    }
}

/// The text of a request from `start` to the next `end`. This suffices in place of a JSON parser, because requests
/// have no white space, and the names of this model need no escapes.
fn between<'a>(request: &'a str, start: &str, end: char) -> &'a str {
    request
        .split_once(start)
        .and_then(|(_, rest)| rest.split(end).next())
        .unwrap_or_else(|| panic!("no {start} in {request}"))
}

fn perform(lock: &mut Lock, request: &str) -> Step {
    let client = || between(request, r#""c":""#, '"');
    match between(request, r#""action":""#, '"') {
        "Acquire" => lock.acquire(client()),
        "Release" => lock.release(client()),
        "Write" => lock.write(client()),
        "Expire" => lock.expire(),
        action => panic!("unknown action {action}"),
    }
}

fn main() -> io::Result<()> {
    let mut lock = Lock::default();
    let mut out = io::stdout().lock();
    for line in io::stdin().lock().lines() {
        let request = line?;
        let fields = match between(&request, r#""op":""#, '"') {
            "reset" => {
                lock = Lock::default();
                for client in between(&request, r##""Clients":{"#set":["##, ']').split(',') {
                    lock.held.insert(client.trim_matches('"').to_owned(), 0);
                }
                r#""environment":["Expire"],"#.to_owned()
            }
            "perform" => match perform(&mut lock, &request) {
                Ok(()) => String::new(),
                Err(reason) => format!(r#""refused":"{reason}","#),
            },
            "project" => String::new(),
            op => panic!("unknown request {op}"),
        };
        let answer = format!("{{{fields}\"state\":{}}}\n", lock.project());
        out.write_all(answer.as_bytes())?;
        out.flush()?;
    }
    Ok(())
}
