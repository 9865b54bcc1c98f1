// Package sample generates half a year of a commune office's work, for trying out the program: 2,000 dossiers and 300
// petitions as of a given time, and the certified copies of the last few days.
//
// All data is synthetic. Names are combined from common parts. There are no identity numbers or e-mail addresses, and
// telephone numbers begin with 0000, which no real one does. No record says that it is generated: the page that shows
// it has to. The same seed, time and pack give the same records.
//
// The data is meant to be plausible. Certified copies are the most frequent procedure. Mornings and Mondays are busy,
// and nights and weekends are idle. Most work is finished on time and some late, while some is still open, overdue or
// waiting for papers. A few records have oddities that the pack's checks flag. The proportions are guesses, as are the
// terms of procedures for which no official text was available, so the data says nothing about any real office.
package sample

import (
	"cmp"
	"iter"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/records/schema"
)

// The size of the sample.
const (
	Dossiers  = 2000
	Petitions = 300
	Copies    = 400
	months    = 6
)

// Record is one generated record, as an officer would have left it.
type Record struct {
	Collection string
	Key        string         // the natural key to save it under; may be empty
	Values     map[string]any // Go values by field name
	Officer    string
	At         time.Time // when it was last touched; not after now
}

// Generate yields the office's records in the order of At. It generates dossiers, petitions and copies, as far as the
// commune's pack has these collections.
func Generate(seed uint64, now time.Time, pack *schema.Pack) iter.Seq[Record] {
	return func(yield func(Record) bool) {
		for _, r := range generate(seed, now, pack) {
			if !yield(r) {
				return
			}
		}
	}
}

func generate(seed uint64, now time.Time, pack *schema.Pack) []Record {
	// Each collection has its own random stream, so that generating more of one doesn't change the others.
	const dossierStream, petitionStream, copyStream = 1, 2, 3
	hours := newHours(now.In(pack.Zone()))
	var out []Record
	if _, ok := pack.Collection("dossiers"); ok {
		m := &maker{Rand: rand.New(rand.NewPCG(seed, dossierStream)), hours: hours}
		for range Dossiers {
			out = append(out, m.dossier(pack.CodeLists["ThuTuc"]))
		}
	}
	if _, ok := pack.Collection("petitions"); ok {
		m := &maker{Rand: rand.New(rand.NewPCG(seed, petitionStream)), hours: hours}
		for range Petitions {
			out = append(out, m.petition())
		}
	}
	if _, ok := pack.Collection("copies"); ok {
		m := &maker{Rand: rand.New(rand.NewPCG(seed, copyStream)), hours: hours}
		for range Copies {
			out = append(out, m.copies(feesOf(pack)))
		}
	}
	slices.SortStableFunc(out, func(a, b Record) int { return a.At.Compare(b.At) })
	return out
}

// maker generates random records.
type maker struct {
	*rand.Rand
	hours    *hours
	late     float64 // the share of work that is finished late; 0 means [usualLate]
	official int     // how many official codes were made up; no agency has them

	turn          time.Time
	lateAfterTurn float64 // unless it is 0, it replaces late for work that is due after turn
}

// usualLate is the share of the sample office's work that is finished late.
const usualLate = 0.1

// fate draws whether a piece of work is never finished, or finished late. The share that is never finished is given
// for the sample office, and grows or shrinks with the share that is late.
func (m *maker) fate(unfinished float64, due tick) (never, late bool) {
	share := cmp.Or(m.late, usualLate)
	if m.lateAfterTurn > 0 && m.hours.at(due).After(m.turn) {
		share = m.lateAfterTurn
	}
	x := m.Float64() * usualLate / share
	return x < unfinished, x < unfinished+usualLate
}

// chance is true with probability p.
func (m *maker) chance(p float64) bool { return m.Float64() < p }

// among draws one of the options.
func among[T any](m *maker, options []T) T { return options[m.IntN(len(options))] }

// weighted draws an index by weight.
func (m *maker) weighted(weights []float64) int {
	total := 0.0
	for _, w := range weights {
		total += w
	}
	x := m.Float64() * total
	for i, w := range weights {
		if x -= w; x < 0 {
			return i
		}
	}
	return len(weights) - 1
}

// record builds a record whose At is the latest of the given moments, which are the times of its past events.
func (m *maker) record(collection string, values map[string]any, moments ...time.Time) Record {
	at := slices.MaxFunc(moments, time.Time.Compare)
	return Record{Collection: collection, Values: values, Officer: onDuty(at), At: at}
}

// onDuty returns the officer who enters records on a day. Two officers alternate daily.
func onDuty(at time.Time) string {
	if at.YearDay()%2 == 0 {
		return Clerk
	}
	return Registrar
}
