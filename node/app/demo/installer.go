package demo

import (
	"context"
	"crypto/ed25519"
	"errors"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
)

// installer updates a simulated office's machine. The real [updates.Machine] checks, fetches and
// stages a release, and chooses the hour. Only processes are modelled: [installer.launch] plays the launcher.
type installer struct {
	machine *updates.Machine
	desk    *reception.Desk
	keys    []ed25519.PublicKey
	room    string
	again   bool // the program has asked to be restarted
	waits   bool // for time to pass
}

// newInstaller returns the installer of an office's first machine, which runs releaseOld.
func (s *story) newInstaller(n *neighbour, desk *reception.Desk, e *engine.Engine, room string, memoryMiB int64) *installer {
	device := n.machines[0].keys.Device().String()
	i := &installer{desk: desk, keys: s.past.Roadmap().Releases.Keys, room: room}
	i.machine = &updates.Machine{
		Records: e, Save: e.Save, Node: i, Now: desk.Now, Wake: func() {}, Dir: room, Format: 1,
		Version: releaseOld, File: programFile(room, releaseOld),
		Self:    updates.Report{Device: device, Name: Nodes[founder].Title, System: system, MemoryMiB: memoryMiB},
		Carrier: &updates.Carrier{Records: e, Shelf: update.OpenShelf(filepath.Join(room, device), desk.Now), Device: device, Arrived: func() {}},
	}
	return i
}

func programFile(room, version string) string { return filepath.Join(room, "sample-"+version) }

// writeProgram makes the file that stands for a version's program.
func writeProgram(room, version string) (content []byte, err error) {
	content = []byte("sample " + version)
	return content, os.WriteFile(programFile(room, version), content, 0o600)
}

// follow runs the update as far as it can go now. It downloads from the province's shelf, which is nil when offline.
func (i *installer) follow(ctx context.Context, province *update.Shelf) (err error) {
	for more := true; more && err == nil; {
		switch i.waits, err = i.machine.Step(ctx); {
		case err != nil:
		case i.again:
			err = i.launch(ctx)
		case province != nil:
			more, err = i.fetch(province)
		default:
			more = false
		}
	}
	return err
}

func (i *installer) fetch(province *update.Shelf) (fetched bool, err error) {
	carrier := i.machine.Carrier
	wanted, err := carrier.Lacks(nil)
	if err != nil || wanted == nil {
		return false, err
	}
	part, _ := carrier.Part(wanted.Hash)
	piece, err := province.Piece(part, int64(wanted.Have), int(part.Size))
	if err != nil {
		return false, err
	}
	return true, carrier.Append(part, wanted.Have, uint64(part.Size), piece)
}

// launch simulates the launcher starting the current or trial release. The bad release dies at once in 1 GiB of RAM,
// and any release in half of that.
func (i *installer) launch(ctx context.Context) error {
	m, shelf := i.machine, i.machine.Carrier.Shelf
	state, err := shelf.State()
	i.again, m.Version = false, releaseOld
	if state.Running != nil {
		m.Version = state.Running.Version
	}
	if state.Trial && (state.Next.Version == releaseBad && m.Self.MemoryMiB <= 1024 || m.Self.MemoryMiB <= 512) {
		err = errors.Join(err, shelf.Fail(*state.Next, update.Start, "signal: killed"))
	} else if state.Trial {
		m.Version = state.Next.Version
	}
	m.File = programFile(i.room, m.Version)
	_, errProve := m.Prove(ctx, func(context.Context) error { return nil })
	return errors.Join(err, errProve)
}

// The methods of updates.Node.

func (i *installer) ProvinceKeys() []ed25519.PublicKey            { return i.keys }
func (i *installer) Reopens() bool                                { return true }
func (i *installer) Connected() bool                              { return false }
func (i *installer) Greet(context.Context, *update.Program) error { return nil }
func (i *installer) Again()                                       { i.again = true }

func (i *installer) Working() (bool, error) {
	calendar, err := i.desk.Calendar()
	return err != nil || calendar.Works(i.desk.Now(), updates.Peace), err
}
