package host

import "orrery/goraft/reads"

// readValues holds the variables and files that the Raft has read in this life. Each is read only once.
type readValues struct {
	values      map[string]reads.Value
	hasNewReads bool

	recorded map[string]string // by this life, when it is being replayed
	fallback map[string]string // elsewhere in the run, or by the run that is being repeated after an edit
}

func (l *life) read(name string) reads.Value {
	if l.isLegacy {
		return reads.Value{Record: reads.Missing}
	}
	if _, isKnown := l.values[name]; !isKnown {
		l.values[name], l.hasNewReads = l.firstRead(name), true
	}
	return l.values[name]
}

func (l *life) firstRead(name string) reads.Value {
	if value, ok := l.recall(l.recorded, name); ok {
		return value
	}
	current := l.settings.Source.Read(name)
	if value, ok := l.recall(l.fallback, name); ok && current.Record == reads.Missing {
		return value
	}
	return current
}

func (l *life) recall(records map[string]string, name string) (reads.Value, bool) {
	if record, ok := records[name]; ok {
		return l.settings.Source.Recall(record)
	}
	return reads.Value{}, false
}

// variable implements wire.Variable.
func (l *life) variable(name, buffer []byte) int {
	value := l.read("$" + string(name))
	if !value.Exists() {
		return -1
	}
	copy(buffer, value.Data)
	return len(value.Data)
}

func (l *life) showReads() {
	if !l.hasNewReads {
		return
	}
	records := map[string]string{}
	for name, value := range l.values {
		records[name] = value.Record
	}
	l.hasNewReads = false
	l.emit(`{"show":{"external_reads":`, jsonOf(records), `}}`)
}
