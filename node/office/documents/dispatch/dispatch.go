// Package dispatch sends issued documents from one office of a province to another.
//
// # The way of a document
//
// A commune saves one dispatch for each addressee: a record in its own scope that names the outgoing document and some
// of its files. The province reads the document from that same scope, and adds a record to the addressee's register of
// incoming documents. It then writes in the dispatch what has become of that record. A province's own document is a
// record in its own scope, and is delivered in the same way. All of this travels as ordinary records and attachments.
//
// # Exactly once
//
// Only the province creates the addressee's record, under a key that follows from the dispatch, and never if that key
// has had one. The dispatch's key follows from the document and the addressee. So it doesn't matter how many machines
// an office has, or which of them is restored. A server that has gone back in time waits until it has heard from the
// addressee, as package restore describes.
//
// # What the province believes
//
// The sender is the scope that the dispatch was signed in, and the issuer's name follows from that. The document and
// its files must be that scope's. A reply is linked only if the first sender's own records say that it wrote to this
// commune. An office can still write anything in its own register, but that reaches nobody else.
//
// A file counts as a scope's if one of its records names the hash, as everywhere in syncing. So a dispatch passes on
// only what its sender could fetch from the province anyway.
//
// # Older programs
//
// An office of the previous release has the incoming register, so it gets the entry and the files, and can number it.
// It has no step for returning it. An older province relays nothing, and dispatches wait until it is updated.
package dispatch

import (
	"context"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// Service sends the documents of a commune or a province.
type Service struct {
	part.Env
	// InProvince reports whether an office has joined its province.
	InProvince func() bool
	Province   *Province // nil at an office

	sending sync.Mutex // held from looking for earlier dispatches until the new ones are saved
	relay   relayState // used only by the relay's loop
}

// Province is what a province needs to deliver documents.
type Province struct {
	Code   string
	Joined func() ([]places.Commune, error)
	SaveIn downlink.SaveIn
	// ApplyErasures obeys the orders to erase that have arrived.
	ApplyErasures func(context.Context) error
	// Erase checks the reason, calls tell, and then erases one of the province's own documents.
	Erase func(ctx context.Context, by auth.Officer, id crdt.RecordID, reason string, tell func() error) error
	// PutFile stores an attachment.
	PutFile func(context.Context, io.Reader) (attach.Hash, int64, error)
}

// relayEvery is how often the relay looks for receipts and for changes in the registers.
const relayEvery = 3 * time.Second

// Part returns what the feature adds to a node.
func (s *Service) Part() part.Part {
	p := part.Part{Name: "dispatch"}
	if s.Province == nil {
		p.Queues = []queues.Source{s.waitingArrivals}
	} else {
		p.Loops = []loop.Loop{{
			Name: "dispatch.relay", Run: s.Relay, Watch: []string{dispatches.Name()}, Every: relayEvery,
			LeaderOnly: true, Backoff: loop.Backoff{Max: 15 * time.Second},
		}}
	}
	return p
}

// DispatchOffice is a commune or a province.
type DispatchOffice struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

func (s *Service) office(code string) DispatchOffice {
	return DispatchOffice{code, overview.OfficeName(s.Pack(), code)}
}

// neighbours returns the province of a commune, and its other communes. It returns none for any other code.
func neighbours(code string) (province string, others []places.Commune) {
	own, isCommune := places.Find(code)
	if !isCommune {
		return "", nil
	}
	_, all, _ := places.FindProvince(own.Province.Code)
	return own.Province.Code, slices.DeleteFunc(slices.Clone(all), func(c places.Commune) bool { return c.Code == code })
}

func has(communes []places.Commune, code string) bool {
	return slices.ContainsFunc(communes, func(c places.Commune) bool { return c.Code == code })
}

// held returns a record of a scope, even a deleted one. It returns nil if there is none, or if it is another scope's.
func (s *Service) held(collection string, scope crdt.Scope, id crdt.RecordID) (*engine.Held, error) {
	c, known := s.Pack().Collection(collection)
	if !known {
		return nil, nil
	}
	record, err := s.Unfiltered.GetHeld(c, id)
	if node.CodeOf(err) == node.NotFound || err == nil && record.Scope != scope {
		return nil, nil
	}
	return &record, err
}

// idIn returns the ID that a field names, or one that no record has.
func idIn(text string) crdt.RecordID {
	id, err := crdt.ParseRecordID(text)
	if err != nil {
		return crdt.RecordID{}
	}
	return id
}
