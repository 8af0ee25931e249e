// This minimal member elects a leader. It grants every vote and saves nothing, so your work starts there.
package main

import "encoding/json"
import "os"
import "slices"

type object = map[string]any

var me struct { // the debugger shows every field whose name starts with a capital letter
	Role        string
	Term, Votes float64
	Others      []any
}

func main() {
	in, out, traced := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout), false
	for event := (object{}); in.Decode(&event) == nil; event = (object{}) {
		effects := []object{{"set": "wake", "ms": []int{150, 300}}} // Orrery picks a random timeout in this range
		switch heard, _ := event["body"].(object); {
		case event["on"] == "start": // also sent after a crash, so reset all volatile state
			me.Others = slices.DeleteFunc(event["members"].([]any), func(name any) bool { return name == event["me"] })
			me.Role, me.Term, me.Votes, traced = "follower", 0, 0, event["trace"] == true
		case event["on"] == "timer" && me.Role == "leader":
			effects = []object{{"send": object{"type": "I lead", "term": me.Term}, "to": me.Others}, {"set": "wake", "ms": 50}}
		case event["on"] == "timer":
			me.Role, me.Term, me.Votes = "candidate", me.Term+1, 1
			effects = append(effects, object{"send": object{"type": "vote?", "term": me.Term}, "to": me.Others})
		case heard["type"] == "vote?":
			me.Term = max(me.Term, heard["term"].(float64))
			effects = append(effects, object{"send": object{"type": "vote"}, "to": event["sender"]})
		case heard["type"] == "I lead":
			me.Role, me.Term = "follower", heard["term"].(float64)
		case heard["type"] == "vote" && me.Role == "candidate" && int(me.Votes)+1 > (len(me.Others)+1)/2:
			me.Role, effects = "leader", []object{{"set": "wake", "ms": 0}}
		default: // a vote short of a majority, a late vote, or a client request
			me.Votes, effects = me.Votes+1, nil
		}
		if traced {
			effects = append(effects, object{"trace": object{"state": me}})
		}
		out.Encode(append(effects, object{"show": object{"role": me.Role, "term": me.Term}}))
	}
}
