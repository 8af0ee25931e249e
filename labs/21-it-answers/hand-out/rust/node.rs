//! This minimal member elects a leader. It grants every vote and saves nothing, so your work starts there.
mod json;
use json::Json;

#[derive(Debug, Default)]
struct Node { others: Vec<Json>, role: &'static str, term: i64, votes: usize } // the debugger shows every field

fn main() {
    let (mut me, mut traced) = (Node::default(), false);
    for line in std::io::stdin().lines() {
        let event = Json::read(&line.unwrap()).expect("each line is an event");
        let (heard, mut to) = (&event["body"], Json::List(me.others.clone()));
        let (mut say, mut wait) = ("", "[150, 300]"); // Orrery picks a random timeout in this range
        match (event["on"].text(), heard["type"].text()) {
            ("start", _) => { // also sent after a crash, so reset all volatile state
                me = Node { others: event["members"].list().to_vec(), role: "follower", ..Node::default() };
                me.others.retain(|name| *name != event["me"]);
                traced = event["trace"] == Json::Bool(true);
            }
            ("timer", _) if me.role == "leader" => (say, wait) = ("I lead", "50"),
            ("timer", _) => (say, me.role, me.term, me.votes) = ("vote?", "candidate", me.term + 1, 1),
            (_, "vote?") => (say, to, me.term) = ("vote", event["sender"].clone(), me.term.max(heard["term"].number())),
            (_, "I lead") => (me.role, me.term) = ("follower", heard["term"].number()),
            (_, "vote") if me.role == "candidate" && me.votes >= (me.others.len() + 1) / 2 => {
                (me.role, wait) = ("leader", "0")
            }
            _ => (me.votes, wait) = (me.votes + 1, ""), // a vote short of a majority, a late vote, or a client request
        }
        print!(r#"[{{"show": {{"role": "{}", "term": {}}}}}"#, me.role, me.term);
        if !say.is_empty() {
            print!(r#", {{"send": {{"type": "{say}", "term": {}}}, "to": {to}}}"#, me.term);
        }
        if !wait.is_empty() {
            print!(r#", {{"set": "wake", "ms": {wait}}}"#);
        }
        if traced {
            print!(r#", {{"trace": {{"state": {}}}}}"#, Json::fields(&me));
        }
        println!("]");
    }
}
