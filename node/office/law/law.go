// Package law keeps a library of texts of law, and searches it on the office's own machine. It quotes, and never
// generates. Package statute reads the files, and package ranking finds the articles.
//
// # Storage
//
// A text is one record with its number, title, day of force and relations, and one attachment with its compressed
// articles (file.go). The Word file or PDF isn't kept. A province writes a copy of the record for each of its communes,
// also for those that have yet to join, with the lowest priority. So a library travels behind the records on every
// carrier, and a release that doesn't know its collections only passes it on.
//
// Texts name each other by number, so they can be added in any order. What is replaced or amended is worked out at each
// reading, from the machine's own day, so a wrong clock leaves nothing behind. force.go has the effects by article.
// A text whose end has exceptions, or that was amended, stays in the search until an administrator confirms its end.
//
// # Cost
//
// The index is built in memory at the first question, and is dropped when nobody asks. Questions are never stored.
package law

import (
	"context"
	"io"
	"sync"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/law/statute"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// Files is the part of a node's attachments that the library uses.
type Files interface {
	Put(context.Context, io.Reader) (attach.Hash, int64, error)
	Open(attach.Hash) (*attach.File, error)
	Has(attach.Hash) (bool, error)
	IsDamaged(attach.Hash) bool
}

// Province is what a province needs to send its library.
type Province struct {
	Communes []places.Commune // all that it has
	SaveIn   downlink.SaveIn
}

// Service is the library of an office or a province.
type Service struct {
	part.Env
	Files    Files
	Province *Province // nil at an office

	saving sync.Mutex // held from choosing a text's id until it is saved

	listing sync.Mutex // guards listed
	listed  memo.Cache[uint64, []LawText]

	proposing sync.Mutex // guards proposed
	proposed  map[proposalKey]statute.Proposal

	ending     sync.Mutex             // guards exceptions
	exceptions map[attach.Hash]string // to the end of each text whose last day has passed

	searching sync.Mutex // guards what follows
	index     *index     // nil while nobody asks
	used      bool       // since the last look at whether it is idle
	built     loop.Signal
}

// New returns the library of a node.
func New(env part.Env, files Files, province *Province) *Service {
	return &Service{Env: env, Files: files, Province: province, built: loop.NewSignal(),
		proposed: map[proposalKey]statute.Proposal{}, exceptions: map[attach.Hash]string{}}
}

// Part declares the loop that frees the index.
func (s *Service) Part() part.Part {
	return part.Part{Name: "law", Loops: []loop.Loop{
		{Name: "law.idle", Run: s.dropIdleIndex, Wake: s.built, Next: s.nextLook},
	}}
}
