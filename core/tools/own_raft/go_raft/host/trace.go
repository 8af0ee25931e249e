package host

import (
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"time"

	"orrery/goraft/program"
)

// A tracer collects the trace effect for the debugger. It only reads, so a traced run equals an untraced one.
type tracer struct {
	lines      []program.Site
	sentFiles  bool
	state      map[string]string // as last sent
	goroutines string
}

const (
	mostLines           = 20_000 // in one step
	mostItems           = 200    // of one slice or map; a longer slice shows its end
	mostDepth           = 6
	mostGoroutinesShown = 100
)

func newTracer() *tracer { return &tracer{state: map[string]string{}} }

func (t *tracer) ran(site program.Site) {
	n := len(t.lines)
	if n == mostLines { // The end of the step is where a failure is.
		t.lines, n = slices.Delete(t.lines, 0, n/2), n-n/2
	}
	if n == 0 || t.lines[n-1].Line != site.Line || t.lines[n-1].File != site.File {
		t.lines = append(t.lines, site)
	}
}

func (l *life) emitTrace() {
	t, trace := l.tracer, map[string]any{}
	if !t.sentFiles {
		sources := map[string]string{}
		for _, file := range l.manifest.Files {
			sources[file.Name] = file.Text
		}
		t.sentFiles, trace["sources"] = true, sources
	}
	if runs := l.lineRuns(); runs != nil {
		trace["lines"] = runs
	}
	if state := l.changedState(); len(state) > 0 {
		trace["state"] = state
	}
	if list := jsonOf(l.goroutineList()); list != t.goroutines {
		t.goroutines, trace["goroutines"] = list, json.RawMessage(list)
	}
	l.emit(`{"trace":`, jsonOf(trace), `}`)
}

func jsonOf(v any) string {
	text, _ := json.Marshal(v)
	return string(text)
}

func (l *life) lineRuns() (runs [][]any) {
	for i, site := range l.tracer.lines {
		if i == 0 || site.File != l.tracer.lines[i-1].File {
			runs = append(runs, []any{l.manifest.Files[site.File].Name})
		}
		runs[len(runs)-1] = append(runs[len(runs)-1], site.Line)
	}
	l.tracer.lines = l.tracer.lines[:0]
	return runs
}

func (l *life) goroutineList() []map[string]string {
	list := []map[string]string{}
	if l.shared == nil {
		return list
	}
	live := l.liveGoroutines()
	for _, g := range live[:min(len(live), mostGoroutinesShown)] {
		state, site := l.activity(g), l.waitingAt(g).site
		if l.failed && g == l.running && (state == "is blocked" || site != g.site) {
			state, site = "runs", g.site
		}
		list = append(list, map[string]string{"name": l.nameOf(g), "state": state, "at": l.position(site)})
	}
	if more := len(live) - len(list); more > 0 {
		list = append(list, map[string]string{"name": fmt.Sprintf("%d more", more), "state": "", "at": ""})
	}
	return list
}

func (l *life) changedState() map[string]json.RawMessage {
	changed := map[string]json.RawMessage{}
	root := l.raft.target()
	if !root.isValid() || root.kind != reflect.Struct {
		return changed
	}
	for name, field := range l.fieldsOf(root, []value{root}) {
		if text := jsonOf(field); text != l.tracer.state[name] {
			l.tracer.state[name], changed[name] = text, json.RawMessage(text)
		}
	}
	return changed
}

// isShown leaves out what says nothing about the Raft's state: peers, the persister, loggers, timers and functions.
func (l *life) isShown(t *goType) bool {
	for depth := 0; t.elem != nil && depth < mostDepth; depth++ {
		t = t.elem
	}
	switch t.kind {
	case reflect.Func, reflect.UnsafePointer, reflect.Complex64, reflect.Complex128:
		return false
	case reflect.Struct:
		return t.name == "time.Time" || isLock(t) || strings.HasPrefix(t.name, "atomic.") ||
			l.isStudents(t) && !strings.HasSuffix(t.name, ".Persister") && t.name != "labrpc.ClientEnd"
	}
	return true
}

func isLock(t *goType) bool { return t.name == "simsync.Mutex" || t.name == "simsync.RWMutex" }

// fieldsOf converts a struct. The path holds the structs around it, and ends a cycle of pointers.
func (l *life) fieldsOf(v value, path []value) map[string]any {
	fields := map[string]any{}
	for i, f := range v.fields {
		if f.name != "_" && l.isShown(f.goType) && !slices.Contains(path, v.field(i).target()) {
			fields[f.name] = l.plain(v.field(i), path)
		}
	}
	return fields
}

// plain converts a value of the guest to one that encoding/json can write.
func (l *life) plain(v value, path []value) any {
	switch v = v.target(); {
	case !v.isValid():
		return nil
	case len(path) > mostDepth || !l.isShown(v.goType):
		return "(" + v.name + ")"
	case v.name == "time.Duration":
		return time.Duration(v.integer()).String()
	case v.isInteger():
		return v.integer()
	}
	switch v.kind {
	case reflect.Bool:
		return v.integer() != 0
	case reflect.Float32:
		return fmt.Sprint(math.Float32frombits(uint32(v.integer())))
	case reflect.Float64:
		return fmt.Sprint(math.Float64frombits(uint64(v.integer())))
	case reflect.String:
		return string(v.text()[:min(len(v.text()), 1000)])
	case reflect.Chan:
		return fmt.Sprintf("channel with %d queued", v.len())
	case reflect.Slice, reflect.Array:
		return l.plainList(v, append(path, v))
	case reflect.Map:
		return l.plainMap(v, append(path, v))
	}
	return l.plainStruct(v, append(path, v))
}

func (l *life) plainList(v value, path []value) any {
	if v.elem.kind == reflect.Uint8 {
		return fmt.Sprintf("%d bytes", v.len())
	}
	items := map[string]any{}
	list := []any{}
	for i := max(v.len()-mostItems, 0); i < v.len(); i++ {
		list = append(list, l.plain(v.index(i), path))
		if v.len() > mostItems {
			items[fmt.Sprint(i)] = list[len(list)-1]
		}
	}
	if v.len() > mostItems {
		return items
	}
	return list
}

func (l *life) plainMap(v value, path []value) any {
	pairs, ok := v.entries()
	if !ok || len(pairs) > mostItems {
		return fmt.Sprintf("map with %d entries", v.len())
	}
	object := map[string]any{}
	for _, pair := range pairs {
		object[fmt.Sprint(l.plain(pair[0], path))] = l.plain(pair[1], path)
	}
	return object
}

func (l *life) plainStruct(v value, path []value) any {
	switch {
	case v.name == "time.Time":
		return l.plainTime(uint64(v.field(0).integer()), v.field(1).integer())
	case isLock(v.goType):
		if h, isHeld := l.holdOf(v.at); isHeld {
			return fmt.Sprintf("locked by %s at %s", l.nameOf(h.holder), l.position(h.site))
		}
		return "unlocked"
	case v.name == "atomic.Bool":
		return v.field(len(v.fields)-1).integer() != 0
	case strings.HasPrefix(v.name, "atomic.") && len(v.fields) > 0:
		return l.plain(v.field(len(v.fields)-1), path)
	}
	return l.fieldsOf(v, path)
}

// plainTime decodes a time.Time, and shows it on Orrery's clock.
func (l *life) plainTime(wall uint64, seconds int64) any {
	const secondsTo1885, secondsTo1970 = 59453308800, 62135596800 // from the year 1
	if wall == 0 && seconds == 0 {
		return nil
	} else if wall>>63 != 0 {
		seconds = secondsTo1885 + int64(wall<<1>>31)
	}
	nanoseconds := (seconds-secondsTo1970)*1e9 + int64(wall&(1<<30-1))
	return fmt.Sprintf("at %d ms", (nanoseconds-wallEpoch-l.skew)/millisecond)
}
