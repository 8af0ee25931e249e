// Package wire defines the interface between the guest, which is the student's Raft compiled to WebAssembly, and the
// host that runs it. Both sides compile this package.
package wire

// An Op is a request from the guest to the host. It has two integer arguments and two byte strings, and returns an
// integer.
type Op uint32

const (
	Hello    Op = iota // (address of Shared)
	Next               // fills Shared.Input, and returns the number of inputs that were waiting
	Fetch              // fills the two strings with the payload of the last Input
	Drain              // Shared.Lines is full
	Made               // (address of the Raft's interface, whether ApplyMsg has snapshots) Make has returned
	Call               // (peer; method, arguments) returns the number of the call
	Reply              // (number of the request; reply)
	Save               // (state, snapshot)
	Applied            // (index; command as JSON) returns the size of a snapshot to take, or 0
	Compact            // fills the first string with that snapshot
	Snapped            // Snapshot has returned
	Install            // (index; snapshot)
	Started            // (number of the client request, whether the member is the leader)
	Observe            // this goroutine calls GetState, and is neither paused nor traced
	State              // (term, whether the member is the leader)
	Point              // (Place) returns a pause in milliseconds, 0 or Yield
	Resume             // the pause has ended
	Blocked            // (address of a lock)
	Locked             // (address of a lock)
	Unlocked           // (address of a lock)
	Spawn              // (number of goroutines)
	Turns              // (site, iterations without blocking) returns a sleep in milliseconds, or 0
	Variable           // (name, buffer) fills the buffer, and returns the size of the value or -1
)

// Yield is the result of Point that lets the other runnable goroutines go first.
const Yield = -1

// A Place is the kind of operation at which a goroutine may be paused.
type Place int

const (
	BeforeLock Place = iota
	AfterUnlock
	BeforeChannel
	BeforeCall
	AfterCall
	BeforeSave
	BeforeSnapshot
	Places
)

// An Input makes InputFile readable, which wakes the guest. That asks for it with Next, and fetches its two strings.
type Input struct {
	Kind   InputKind
	Number uint32
	Sizes  [2]uint32
}

type InputKind uint32

const (
	Boot     InputKind = iota // (state, snapshot)
	Request                   // (method, arguments)
	Response                  // (reply)
	Timeout                   // the call returns false
	Start                     // (command)
	GetState
)

const InputFile = 3

// TurnsPerCheck is the number of iterations of a loop between two Turns requests.
const TurnsPerCheck = 32

// A Line records that a goroutine began a statement. Site 0 means that it left the student's code.
type Line struct{ G, Goroutine, Site uint32 }

// Shared lies in the guest's memory, where the host reads and writes it. The guest records lines whether or not the
// debugger wants them, and the host does all tracing. So a traced run cannot differ from the run that it explains.
type Shared struct {
	Me, Members     uint32
	Epoch           uint32 // changes whenever all goroutines were blocked
	StatusAt        uint32 // the offset of the status in the runtime's g; the goroutine ID is 8 bytes further
	SampleType      uint32 // the address of a type descriptor
	SampleName      uint32 // the address of the text of that type's name
	Salt            uint32 // differs between members
	OffersSnapshots bool   // through CondInstallSnapshot
	Input           Input
	Count           uint32
	Lines           [1024]Line
}
