// Package tester holds the parts of the course's tester that a Raft may call. The builder adds each file to the
// student's package only if that lacks its declarations.
package tester

type Persister struct{ state, snapshot []byte }

func MakePersister() *Persister { return &Persister{} }

func (p *Persister) ReadRaftState() []byte { return append([]byte{}, p.state...) }
func (p *Persister) ReadSnapshot() []byte  { return append([]byte{}, p.snapshot...) }
func (p *Persister) RaftStateSize() int    { return len(p.state) }
func (p *Persister) SnapshotSize() int     { return len(p.snapshot) }

func (p *Persister) Save(state, snapshot []byte) {
	p.state, p.snapshot = append([]byte{}, state...), append([]byte{}, snapshot...)
}

// These are the names of 2022 and earlier.

func (p *Persister) SaveRaftState(state []byte)                  { p.Save(state, p.snapshot) }
func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.Save(state, snapshot) }
