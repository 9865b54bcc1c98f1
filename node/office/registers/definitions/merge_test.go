package definitions

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// history is a random life of one register: the province changes it, two machines of an office get the versions late
// or skip them, and each writes under the version that it has.
type history struct {
	*province
	*rand.Rand
	// written has every value that was saved, by record and field.
	written map[crdt.RecordID]map[string][]any
}

// TestRecordsWrittenUnderAnyVersionsMerge checks that all nodes end with the same records, and that each field shows a
// value that was written into it, under whichever version.
func TestRecordsWrittenUnderAnyVersionsMerge(t *testing.T) {
	playHistory(t, 0)
}

func playHistory(t *testing.T, seed uint64) {
	t.Parallel()
	h := &history{newProvince(t), rand.New(rand.NewPCG(seed, 0)), map[crdt.RecordID]map[string][]any{}}
	h.box(codes[0])
	h.box(codes[0])
	h.publishTo(landslides())
	h.contact(h.machines[0])
	for range 40 {
		h.step()
	}
	h.settle(t)
}

func pick[T any](r *rand.Rand, all []T) T { return all[r.IntN(len(all))] }

func (h *history) step() {
	h.world.Advance(time.Minute)
	switch m, n := pick(h.Rand, h.machines), h.IntN(20); {
	case n < 4:
		d := h.draft(houses)
		for range 3 {
			d = h.evolve(d)
		}
		testkit.Check(h.t, h.trySend(d, codes[0]))
	case n < 6:
		h.contact(m)
	case n < 10: // Records and versions arrive, but the machine doesn't reopen yet.
		h.world.Push(pick(h.Rand, h.machines).Node, m.Node)
	default:
		h.write(m)
	}
}

// evolve makes one random change, and keeps it if the rules allow it. They alone keep the history safe.
func (h *history) evolve(before Definition) Definition {
	d := before.clone()
	at := h.IntN(len(d.Fields))
	f, label := &d.Fields[at], fmt.Sprint("Tên ", h.IntN(30))
	types := slices.Sorted(maps.Keys(storedAs))
	switch h.IntN(10) {
	case 0, 1, 2:
		d.Fields = slices.Insert(d.Fields, at, Field{
			ID: 1 + h.IntN(40), Label: label, Type: pick(h.Rand, types), Required: h.IntN(2) == 0,
			Choices: []Choice{{ID: 1, Label: "Đầu"}, {ID: 2, Label: "Cuối", Closes: true}},
		})
	case 3:
		f.Label, f.Required = label, !f.Required
	case 4:
		f.Retired = !f.Retired
	case 5:
		f.Type = pick(h.Rand, types)
	case 6:
		d.Fields = slices.Delete(d.Fields, at, at+1)
	case 7:
		f.Choices = append(f.Choices, Choice{ID: 1 + h.IntN(9), Label: label})
	case 8:
		if len(f.Choices) > 0 {
			f.Choices[0].Retired = !f.Choices[0].Retired
			slices.Reverse(f.Choices)
		}
	case 9:
		d.Counts = d.Counts[:1+h.IntN(len(d.Counts))]
	}
	if d, problems, _, err := h.Check(d); err == nil && len(problems) == 0 {
		return d
	}
	return before
}

// write creates or edits a record with the form of the machine's version.
func (h *history) write(m *machine) {
	c, known := m.loader.Pack.Collection(houses)
	if !known {
		return
	}
	change, before := engine.Change{Collection: houses, Values: map[string]any{}}, map[string]any{}
	if all := m.All(houses); len(all) > 0 && h.IntN(3) > 0 {
		record := pick(h.Rand, all)
		change.Record, before = &record.ID, record.Values
	}
	for _, f := range c.Fields {
		if f.KeptBy == "" && !f.Retired && (f.Required && change.Record == nil || h.IntN(2) == 0) {
			change.Values[f.Name] = h.valueFor(f, m.loader.Pack)
		}
	}
	id := m.Write(change)
	if h.written[id] == nil {
		h.written[id] = map[string][]any{}
	}
	for name, v := range change.Values {
		if !alike(v, before[name]) {
			h.written[id][name] = append(h.written[id][name], v)
		}
	}
}

func alike(a, b any) bool { return fmt.Sprintf("%T %[1]v", a) == fmt.Sprintf("%T %[1]v", b) }

func (h *history) valueFor(f *schema.Field, pack *schema.Pack) any {
	n := h.Int64N(1000)
	word := fmt.Sprint("chữ ", n)
	if list := pack.CodeLists[f.List]; list != nil && !list.Open {
		word = pick(h.Rand, list.Items).Code
	}
	return map[schema.Type]any{
		schema.Text: word, schema.Multiline: word, schema.Code: word, schema.List: []string{word},
		schema.Integer: n, schema.Money: n, schema.Decimal: schema.Fixed(n), schema.Bool: n%2 == 0,
		schema.Date: fmt.Sprint(2000+n%26, "-03-04"), schema.Datetime: h.world.Now().UnixMilli() + n,
	}[f.Type]
}

func (h *history) settle(t *testing.T) {
	for _, m := range slices.Concat(h.machines, h.machines) {
		h.contact(m)
	}
	h.adopt()
	for _, m := range append(h.machines, h.machine) {
		records := m.All(houses)
		equal(t, "records", len(records), len(h.written))
		for _, record := range records {
			for name, candidates := range h.written[record.ID] {
				if shown := record.Values[name]; !slices.ContainsFunc(candidates, func(v any) bool { return alike(v, shown) }) {
					t.Errorf("%s shows %v, but %v were written", name, shown, candidates)
				}
			}
			equal(t, "the values", record.Values, value(h.Get(t.Context(), houses, record.ID)).Values)
		}
		m.verify()
		equal(t, "listed", m.found(engine.Query{}), len(records))
		equal(t, "counted", m.figure(houses, "Số hộ"), len(records))
	}
}
