//! JSON, as much of it as a member needs: `Json::read(line)`, `event["on"]`, and `to_string()`.
use std::{collections::BTreeMap, fmt, ops::Index};

#[derive(Clone, Debug, PartialEq)]
pub enum Json {
    Null,
    Bool(bool),
    Number(i64),
    Text(String),
    List(Vec<Json>),
    Object(BTreeMap<String, Json>),
}

impl Json {
    /// A struct's fields for the debugger, taken from its `Debug` output. A field that is not JSON stays text.
    pub fn fields(value: &impl fmt::Debug) -> Json {
        let mut fields: Vec<(String, String)> = Vec::new();
        for line in format!("{value:#?}").lines().filter_map(|line| line.strip_prefix("    ")) {
            match (line.split_once(": "), fields.last_mut()) {
                (Some((name, rest)), _) if !line.starts_with(' ') => fields.push((name.into(), rest.into())),
                (_, Some((_, text))) => *text += line.trim(),
                _ => {}
            }
        }
        let value_of = |text: &str| {
            let text = text.trim_end_matches(',').replace(",]", "]").replace(",}", "}").replace(",)", ")");
            Json::read(&text).unwrap_or(Json::Text(text))
        };
        Json::Object(fields.into_iter().map(|(name, text)| (name, value_of(&text))).collect())
    }

    /// `None`: it isn't JSON, or has numbers that aren't whole.
    pub fn read(text: &str) -> Option<Json> {
        let mut reader = Reader {
            rest: text.trim_end(),
        };
        reader.value().filter(|_| reader.rest.is_empty())
    }

    pub fn text(&self) -> &str {
        if let Json::Text(text) = self {
            text
        } else {
            ""
        }
    }

    pub fn number(&self) -> i64 {
        if let Json::Number(number) = self {
            *number
        } else {
            0
        }
    }

    pub fn list(&self) -> &[Json] {
        if let Json::List(list) = self {
            list
        } else {
            &[]
        }
    }
}

/// What isn't there is `Null`.
impl Index<&str> for Json {
    type Output = Json;
    fn index(&self, key: &str) -> &Json {
        if let Json::Object(fields) = self {
            fields.get(key).unwrap_or(&Json::Null)
        } else {
            &Json::Null
        }
    }
}

impl fmt::Display for Json {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Json::Null => write!(out, "null"),
            Json::Bool(yes) => write!(out, "{yes}"),
            Json::Number(number) => write!(out, "{number}"),
            Json::Text(text) => write_text(text, out),
            Json::List(list) => write_all(out, '[', list, ']', |one, out| write!(out, "{one}")),
            Json::Object(fields) => write_all(out, '{', fields, '}', |(key, value), out| {
                write_text(key, out)?;
                write!(out, ": {value}")
            }),
        }
    }
}

fn write_all<T>(
    out: &mut fmt::Formatter,
    begin: char,
    all: impl IntoIterator<Item = T>,
    end: char,
    write_one: impl Fn(T, &mut fmt::Formatter) -> fmt::Result,
) -> fmt::Result {
    write!(out, "{begin}")?;
    for (i, one) in all.into_iter().enumerate() {
        if i > 0 {
            write!(out, ", ")?;
        }
        write_one(one, out)?;
    }
    write!(out, "{end}")
}

fn write_text(text: &str, out: &mut fmt::Formatter) -> fmt::Result {
    write!(out, "\"")?;
    for c in text.chars() {
        match c {
            '"' | '\\' => write!(out, "\\{c}")?,
            c if c < ' ' => write!(out, "\\u{:04x}", c as u32)?,
            c => write!(out, "{c}")?,
        }
    }
    write!(out, "\"")
}

struct Reader<'a> {
    rest: &'a str,
}

impl Reader<'_> {
    fn skips(&mut self, word: &str) -> bool {
        self.rest = self.rest.trim_start();
        let rest = self.rest.strip_prefix(word);
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }

    fn value(&mut self) -> Option<Json> {
        for (word, value) in [
            ("null", Json::Null),
            ("true", Json::Bool(true)),
            ("false", Json::Bool(false)),
        ] {
            if self.skips(word) {
                return Some(value);
            }
        }
        if self.skips("[") {
            let mut list = Vec::new();
            while !self.skips("]") {
                if !list.is_empty() && !self.skips(",") {
                    return None;
                }
                list.push(self.value()?);
            }
            return Some(Json::List(list));
        }
        if self.skips("{") {
            let mut fields = BTreeMap::new();
            while !self.skips("}") {
                if !fields.is_empty() && !self.skips(",") {
                    return None;
                }
                let Json::Text(key) = self.value()? else {
                    return None;
                };
                if !self.skips(":") {
                    return None;
                }
                fields.insert(key, self.value()?);
            }
            return Some(Json::Object(fields));
        }
        if self.skips("\"") {
            return self.text().map(Json::Text);
        }
        let end = self
            .rest
            .find(|c: char| c != '-' && !c.is_ascii_digit())
            .unwrap_or(self.rest.len());
        let (number, rest) = self.rest.split_at(end);
        self.rest = rest;
        number.parse().ok().map(Json::Number)
    }

    fn text(&mut self) -> Option<String> {
        let mut units: Vec<u16> = Vec::new(); // UTF-16, as \u has it
        loop {
            let mut chars = self.rest.chars();
            let mut next = chars.next()?;
            if next == '"' {
                self.rest = chars.as_str();
                return String::from_utf16(&units).ok();
            }
            if next == '\\' {
                next = chars.next()?;
                if next == 'u' {
                    units.push(u16::from_str_radix(chars.as_str().get(..4)?, 16).ok()?);
                    self.rest = &chars.as_str()[4..];
                    continue;
                }
                next = match next {
                    'n' => '\n',
                    't' => '\t',
                    'r' => '\r',
                    'b' => '\x08',
                    'f' => '\x0c',
                    c => c,
                };
            }
            units.extend_from_slice(next.encode_utf16(&mut [0; 2]));
            self.rest = chars.as_str();
        }
    }
}
