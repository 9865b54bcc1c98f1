// Package windowstatus tells the desktop window what it must know about its node while nobody is signed in.
//
// The window uses it to decide whether the node goes on after closing, and whether the PC may sleep. Each status is a
// line of JSON on the pipe that only the window reads. A window ignores lines that it doesn't know.
package windowstatus

import (
	"context"
	"encoding/json"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// margin widens the office hours, so that they include the lunch break and those who come early or stay late.
const margin = 90 * time.Minute

type status struct {
	Main        bool `json:"main"`
	Protected   bool `json:"protected"`
	OfficeHours bool `json:"office_hours"` // only on a main machine
	Unsent      bool `json:"unsent"`       // only on other machines
}

// Reporter writes the status when the node starts, and whenever it changes.
type Reporter struct {
	Window     io.Writer
	Device     crdt.Device
	Scopes     []crdt.Scope
	Store      *store.Store
	Files      *attach.Store
	Unfiltered *engine.Engine
	IsMain     func() bool
	Protected  func() bool
	Calendar   func() (*deadline.Calendar, error)
	Now        func() time.Time

	written *status

	mu      sync.Mutex           // guards fetched
	fetched map[attach.Hash]bool // since the start
	wake    loop.Signal
}

// Part returns the reporter's loop.
func (r *Reporter) Part() part.Part {
	report := loop.Loop{Name: "window.status", Run: r.report, Every: time.Minute, InStep: true}
	if !r.IsMain() {
		r.wake = loop.NewSignal()
		report.Changed, report.Wake = append(report.Changed, r.Unfiltered.Changed, r.Files.Sent), r.wake
	}
	return part.Part{Name: "window", Loops: []loop.Loop{report}}
}

// report writes a status even if a part of it can't be read. The PC then stays awake, or closing warns.
func (r *Reporter) report(context.Context) (err error) {
	now := status{Main: r.IsMain(), Protected: r.Protected()}
	if now.Main {
		var calendar *deadline.Calendar
		calendar, err = r.Calendar()
		now.OfficeHours = err != nil || calendar.Works(r.Now(), margin)
	} else {
		now.Unsent, err = r.hasUnsent()
	}
	if r.written == nil || *r.written != now {
		if err := json.NewEncoder(r.Window).Encode(map[string]status{"office": now}); err != nil {
			return err
		}
		r.written = &now
	}
	return err
}

// hasUnsent reports whether this machine may have made a save for which no other machine has signed, or attached a file
// that none has fetched.
func (r *Reporter) hasUnsent() (unsent bool, err error) {
	if files, err := r.unsentFiles(); len(files) > 0 || err != nil {
		return true, err
	}
	err = r.Store.View(func(tx *store.Tx) error {
		return tx.Logs(func(log store.Log) error {
			if unsent || log.ID.Device != r.Device || log.Head.Seq == log.Dropped.Seq {
				return nil
			}
			receipts, err := r.Unfiltered.Receipts(log.ID.Scope)
			unsent = !slices.ContainsFunc(receipts, func(receipt *identity.Receipt) bool {
				head, _ := receipt.Head(log.ID)
				return receipt.Signer != r.Device && head.Seq >= log.Head.Seq
			})
			return err
		})
	})
	return unsent || err != nil, err
}
