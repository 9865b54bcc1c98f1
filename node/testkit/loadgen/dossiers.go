package loadgen

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Dossiers supplies any number of dossiers. It repeats those of the demo's office, each time with a new code.
type Dossiers struct {
	Collection *schema.Collection
	pack       crdt.Pack
	samples    []sample.Record
	procedures []string // all codes of the national list
}

// NewDossiers generates dossiers of the half year before now.
func NewDossiers(now time.Time) (*Dossiers, error) {
	pack, err := packs.Commune()
	if err != nil {
		return nil, err
	}
	d := &Dossiers{pack: crdt.Pack{ID: pack.ID, Version: pack.Version}}
	list, err := procedures.All()
	if err != nil {
		return nil, err
	}
	d.procedures = slices.Sorted(maps.Keys(list.Fields()))
	d.Collection, _ = pack.Collection("dossiers")
	for r := range sample.Generate(1, now, pack) {
		if r.Collection == d.Collection.ID {
			d.samples = append(d.samples, r)
		}
	}
	return d, nil
}

// Values returns the fields of an office's nth dossier.
func (d *Dossiers) Values(office, n int) map[string]any {
	const stride = 97 // Offices begin at different samples.
	values := maps.Clone(d.samples[(office*stride+n)%len(d.samples)].Values)
	values["MaHoSo"] = fmt.Sprintf("H29.%03d-%08d", office, n)
	if values["MaTrenCong"] != nil { // Samples come round again, and two dossiers with one code count as a duplicate.
		values["MaTrenCong"] = fmt.Sprintf("Z99.%03d-%08d", office, n)
	}
	if n%4 == 3 { // A real commune also has a long tail of rare procedures, each with sums of its own.
		chance := rand.New(rand.NewPCG(uint64(office), uint64(n)))
		values["MaTTHC"] = d.procedures[int(math.Pow(float64(len(d.procedures)), chance.Float64()))-1]
	}
	return values
}

// SQLiteSchema returns the statements that give SQLite the store's columns, indexes and searchable words.
func (d *Dossiers) SQLiteSchema() string {
	columns, indexes := []string{"n integer primary key"}, ""
	for _, f := range d.Collection.Fields {
		columns = append(columns, fmt.Sprintf("%q", f.Name))
		if f.Sortable || f.Filter {
			indexes += fmt.Sprintf("create index %q on dossiers (%q);\n", "by "+f.Name, f.Name)
		}
	}
	return "create table dossiers (" + strings.Join(columns, ", ") + ");\n" + indexes +
		"create virtual table words using fts5 (word, content='', detail=none);\n"
}

// create makes an entry into the save that creates a dossier.
func (d *Dossiers) create(entry *crdt.Entry, values map[string]any) error {
	record := crdt.NewRecord(entry.Log.Scope, d.Collection.ID, entry.RandomRef([8]byte{}))
	entry.Officer, entry.Pack, entry.Ops = "mot-cua", d.pack, []crdt.Op{record.Create(nil)}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		field, _ := d.Collection.Field(name)
		if !field.IsSet() && values[name] != nil {
			entry.Ops = append(entry.Ops, record.Assign(field.ID, field.Encode(values[name]), nil))
			continue
		}
		for _, item := range fields.List(name).Get(values) {
			element, err := field.EncodeElem(item)
			if err != nil {
				return err
			}
			entry.Ops = append(entry.Ops, record.Put(field.ID, element, true, nil))
		}
	}
	return nil
}
