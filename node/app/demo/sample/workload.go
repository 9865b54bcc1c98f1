package sample

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/records/schema"
)

// Workload describes the work of one office among many.
type Workload struct {
	Since               time.Time // the day on which it began to register work, at most six months ago
	Dossiers, Petitions float64   // how many it receives on a working day, on average
	Late                float64   // the share of its work that is finished late, above 0

	Turn          time.Time
	LateAfterTurn float64 // unless it is 0, it replaces Late for work that is due after Turn
}

// Records generates the office's dossiers and petitions as they stand at now, in the order of At.
func (w Workload) Records(seed uint64, now time.Time, pack *schema.Pack) (records []Record) {
	const stream = 5
	m := &maker{Rand: rand.New(rand.NewPCG(seed, stream)), hours: newHours(now.In(pack.Zone())), late: w.Late}
	m.turn, m.lateAfterTurn = w.Turn, w.LateAfterTurn
	days := 0.0
	for i := range m.hours.load {
		if m.hours.days[i].Before(w.Since) {
			m.hours.load[i] = 0
		} else {
			days++
		}
	}
	for range int(days * w.Dossiers) {
		records = append(records, m.dossier(pack.CodeLists["ThuTuc"]))
	}
	for range int(days * w.Petitions) {
		r := m.petition()
		r.Values["LinhVuc"] = kindOf(r.Values)
		records = append(records, r)
	}
	slices.SortStableFunc(records, func(a, b Record) int { return a.At.Compare(b.At) })
	return records
}
