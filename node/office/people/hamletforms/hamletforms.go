// Package hamletforms takes the forms that the heads of hamlets fill in on their phones into an office's registers.
//
// # The way of a form
//
// The office prints a slip for a hamlet. A phone that has scanned it sends forms to the province, which saves each as a
// record in the commune's scope, with its photos as ordinary attachments. They reach the office by any carrier. There
// an officer enters a form in its register, or returns it with a reason. Nothing counts before that.
//
// # Exactly once
//
// Only the province creates a form's record, under the ID that the phone has given it. The key of the record that it is
// entered as follows from that, so two machines that enter one form make one record.
//
// # Corrections and casualties
//
// A correction is a new form that names an old one of the same hamlet and kind. Unless it is returned, it is decided in
// place of the old one, has its photos, and is proposed as a change to its record. Such a chain is erased together.
//
// The office notes in each entered form its household's casualties, with no name. The office and the province count
// alike from the forms and these notes. The count is a range while two forms may be about one household, and while a
// correction with fewer dead waits.
//
// # Mistakes and erasures
//
// A return can be taken back. Deleting a record leaves its form entered, and an officer can then make the form wait
// again. Erasing or restricting a record erases its form, which keeps its state and can never be filled again.
// A correction that arrives later is erased too, unless its form was erased only for being settled.
//
// # Older programs
//
// A machine of 1.2.0 stores and passes on slips and forms without reading them.
package hamletforms

import (
	"context"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// Service has the slips and forms of one office.
type Service struct {
	part.Env
	Erasures Erasures
	Photos   *attach.Store
	// PhoneAddress returns where the province serves phones, or "" while it doesn't.
	PhoneAddress func(fields.Records) (string, error)
	// Officers returns those who can have drafts on this machine.
	Officers func() []auth.Officer
	// Requests returns the requests to hamlets that wait, so that a first page asks about hamlets once. It may be nil.
	Requests func() ([]HamletRequestLine, error)
	// Unprotected is set on a machine that may not save households.
	Unprotected bool
	// UnprotectedOthers names the office's other machines that aren't protected. It may be nil.
	UnprotectedOthers func() ([]string, error)

	deciding sync.Mutex // held from reading a form's state until the officer's decision is saved

	following sync.Mutex       // guards followed
	followed  *engine.Counters // when Follow last began a pass that has succeeded
}

// Erasures is the part of package erasures that forms need.
type Erasures interface {
	OrderAll(ctx context.Context, by auth.Officer, reason, collection string, ids []crdt.RecordID, fields []string) error
	Ordered(exceptFor string) (map[crdt.RecordID]bool, error)
}

// Part returns what the feature adds to a node.
func (s *Service) Part() part.Part {
	return part.Part{Name: "hamletforms", Loops: []loop.Loop{s.followLoop()}}
}
