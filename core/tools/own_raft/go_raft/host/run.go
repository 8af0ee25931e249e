// Package host runs a built program as one member, on Orrery's node protocol. It is the guest's whole operating
// system, with a virtual clock and seeded random bytes, and it plays the course's tester and network.
package host

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
	"github.com/tetratelabs/wazero/experimental"
	"github.com/tetratelabs/wazero/sys"

	"orrery/goraft/program"
)

type Streams struct {
	Events       io.Reader
	Replies, Log io.Writer
}

// A process serves one member through all of its restarts.
type process struct {
	Streams
	settings Settings
	manifest *program.Manifest
	sites    []siteFacts
	events   *bufio.Reader
	event    event // the latest
	ended    bool  // there are no more events
	memory   memory
	life     *life
}

// Run returns when the events end. A failure of the student's Raft is a reply, not an error.
func Run(folder string, settings Settings, streams Streams) error {
	manifest, err := program.ReadManifest(folder)
	if err != nil {
		return fmt.Errorf("%s is not a built program; expected the folder that `build` printed: %w", folder, err)
	}
	p := &process{Streams: streams, settings: settings, manifest: manifest, sites: factsOf(manifest.Sites)}
	p.events = bufio.NewReaderSize(streams.Events, 1<<16)
	p.memory.types = map[uint32]*goType{}
	ctx := experimental.WithMemoryAllocator(context.Background(), &p.memory)
	engine, module, err := program.Compile(ctx, folder)
	if err != nil {
		return err
	}
	defer engine.Close(ctx)
	if err := p.link(ctx, engine, module); err != nil {
		return err
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	for p.next(); !p.ended; {
		if p.event.on != "start" { // The member has failed, and Orrery has not restarted it.
			io.WriteString(p.Replies, "[]\n")
			p.next()
		} else if err := p.live(ctx, engine, module); err != nil {
			return err
		}
	}
	return p.event.err
}

// live runs a new instance until the next start event or a failure. No goroutine or global survives a restart.
func (p *process) live(ctx context.Context, engine wazero.Runtime, module wazero.CompiledModule) error {
	p.life = newLife(p)
	instance, err := engine.InstantiateModule(ctx, module, wazero.NewModuleConfig().WithName("").WithStartFunctions())
	if err != nil {
		return err
	}
	defer instance.Close(ctx)
	_, err = instance.ExportedFunction("_start").Call(ctx)
	exit := new(sys.ExitError)
	if errors.As(err, &exit) && exit.ExitCode() == discarded {
		return nil
	}
	if !p.life.failed {
		p.life.reportExit(err, exit.ExitCode())
	}
	p.life.reply()
	p.next()
	return nil
}

// These exit codes unwind the guest from within a host function.
const (
	discarded = 1000
	stopped   = 1001
)

func (p *process) link(ctx context.Context, engine wazero.Runtime, module wazero.CompiledModule) error {
	builders := map[string]wazero.HostModuleBuilder{}
	linked := map[string]bool{}
	for _, f := range module.ImportedFunctions() {
		space, name, _ := f.Import()
		if linked[name] {
			continue
		}
		linked[name] = true
		if builders[space] == nil {
			builders[space] = engine.NewHostModuleBuilder(space)
		}
		call := systemCall(name)
		if space == "orrery" {
			call = (*life).request
		}
		builders[space].NewFunctionBuilder().WithGoFunction(api.GoFunc(func(_ context.Context, stack []uint64) {
			stack[0] = uint64(uint32(call(p.life, stack)))
		}), f.ParamTypes(), f.ResultTypes()).Export(name)
	}
	for _, builder := range builders {
		if _, err := builder.Instantiate(ctx); err != nil {
			return err
		}
	}
	return nil
}
