package definitions

import (
	"context"
	"io/fs"
	"log/slog"
	"os"
	"sync"
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

var (
	equal = testkit.Equal
	quiet = slog.New(slog.DiscardHandler)
)

func value[T any](v T, err error) T { return testkit.Must(v, err) }

// smallBase has what a province's register needs of the commune's pack. It loads in a fraction of the time.
var smallBase = sync.OnceValue(func() fs.FS {
	files := fstest.MapFS{"lists.yaml": {Data: []byte(`code_lists:
  Thon: {label: {vi: Thôn, en: Hamlets}, open: true}
  CanBo: {label: {vi: Cán bộ, en: Officers}, open: true}
`)}}
	for _, name := range []string{"00-pack.yaml", "84-province-registers.yaml", "86-acts.yaml"} {
		files[name] = &fstest.MapFile{Data: value(os.ReadFile("../../../packs/commune/" + name))}
	}
	return files
})

var smallPack = sync.OnceValues(func() (*schema.Pack, error) { return schema.Load(smallBase()) })

func smallPacks(overlays ...fs.FS) (*schema.Pack, error) {
	if len(overlays) == 0 {
		return smallPack()
	}
	return schema.Load(smallBase(), overlays...)
}

const houses = "tinh_nha_co_nguy_co_sat_lo"

// landslides returns a register as the page would send it.
func landslides() Definition {
	return Definition{
		Label: "Nhà có nguy cơ sạt lở",
		Fields: []Field{
			{ID: 1, Label: "Chủ hộ", Type: Name, Required: true},
			{ID: 2, Label: "Điện thoại", Type: Phone},
			{ID: 3, Label: "Thôn", Type: Hamlet},
			{ID: 4, Label: "Số người", Type: Integer, Unit: "người"},
			{ID: 5, Label: "Nguy cơ", Type: OneChoice, Choices: []Choice{{ID: 1, Label: "Rất cao"}, {ID: 2, Label: "Cao"}}},
			{ID: 6, Label: "Đã di dời", Type: Bool},
			{ID: 7, Label: "Ghi chú", Hint: "Nếu có", Type: Multiline, Personal: true},
		},
		Counts: []Count{
			{ID: 1, Label: "Số hộ", Kind: CountRecords, By: 5},
			{ID: 2, Label: "Người chưa di dời", Kind: CountSum, Field: 4, Where: []Condition{{Field: 6, Is: IsNo}}},
			{ID: 3, Label: "Đã di dời", Kind: CountShare, Where: []Condition{{Field: 6, Is: IsYes}}, By: 5,
				Target: new(int64(90)), Better: "high"},
		},
	}
}

// tracked adds an officer, a status and a deadline.
func tracked(d Definition) Definition {
	d.Fields = append(d.Fields,
		Field{ID: 20, Label: "Phụ trách", Type: Officer},
		Field{ID: 21, Label: "Tình hình", Type: Status, Choices: []Choice{
			{ID: 1, Label: "Mới"}, {ID: 2, Label: "Đang làm"}, {ID: 3, Label: "Xong", Closes: true},
		}},
		Field{ID: 22, Label: "Hạn", Type: Deadline})
	return d
}

// machine is a node with its loader.
type machine struct {
	*testkit.Node
	t       testing.TB
	commune string // empty at the province
	loader  *Loader
}

// open does what a node's start does.
func (m *machine) open() {
	pack, selection, err := Load(m.Store, smallPacks, quiet)
	testkit.Check(m.t, err)
	if pack == nil {
		pack = value(smallPacks())
	} else {
		m.RestartWith(pack)
	}
	m.loader = &Loader{Store: m.Store, Unfiltered: m.Node, Packs: smallPacks, Pack: pack, Loaded: selection, Log: quiet}
	if m.commune != "" {
		m.loader.Device = m.ID.String()
	}
}

// adopt does what the loader's loop does, and returns whether the node was reopened.
func (m *machine) adopt() bool {
	reopen := value(m.loader.Adopt(context.Background()))
	if reopen {
		m.open()
		equal(m.t, "it reopens again", value(m.loader.Adopt(context.Background())), false)
	}
	return reopen
}

// province is a province with its book, and the machines of its communes.
type province struct {
	*machine
	*Book
	world    *testkit.World
	machines []*machine
}

var codes = []string{"00001", "00002", "00003"}

func newProvince(t testing.TB) *province {
	p := &province{world: testkit.NewWorld(t)}
	p.world.Pack = value(smallPacks())
	p.machine = &machine{Node: p.world.Province(codes...), t: t}
	p.open()
	return p
}

// open also makes a new book, as a reopened server does.
func (p *province) open() {
	p.machine.open()
	p.Book = p.bookOf(p.machine)
}

func (p *province) bookOf(m *machine) *Book {
	return &Book{
		Env:   part.Env{Unfiltered: m.Engine, Scope: testkit.ProvinceScope, Audit: (&audit.Log{Engine: m.Engine}).Note},
		Packs: smallPacks, SaveIn: m.SaveIn, Program: "2.0",
		CatchUp:  func(context.Context) error { return nil },
		Communes: p.communes, MachineName: crdt.Device.String,
	}
}

func (p *province) communes() (all []downlink.Commune, err error) {
	for _, code := range codes {
		c := downlink.Commune{Code: code, Machines: map[crdt.Device]fleet.Machine{}}
		for _, m := range p.machines {
			if m.commune == code {
				c.Joined, c.Machines[m.ID] = true, fleet.Machine{}
			}
		}
		all = append(all, c)
	}
	return all, nil
}

func (p *province) box(commune string) *machine {
	m := &machine{Node: p.world.Box(commune), t: p.t, commune: commune}
	m.open()
	p.machines = append(p.machines, m)
	return m
}

// saveDraft saves a definition over whatever draft there is, and returns its ID.
func (p *province) saveDraft(d Definition) string {
	return value(p.SaveDraft(context.Background(), "long", d, value(p.registers())[d.ID].revision()))
}

func (p *province) trySend(d Definition, to ...string) error {
	id := p.saveDraft(d)
	return p.Send(context.Background(), "long", id, Sending{Revision: value(p.Detail(id)).Revision, Communes: to})
}

// publishTo sends a definition, and brings it into use at the province.
func (p *province) publishTo(d Definition, to ...string) {
	p.t.Helper()
	testkit.Check(p.t, p.trySend(d, to...))
	p.adopt()
	p.Book = p.bookOf(p.machine)
}

// contact syncs a machine, lets it adopt what has come, and brings its report back.
func (p *province) contact(m *machine) {
	p.world.Sync(p.Node, m.Node)
	m.adopt()
	p.world.Sync(p.Node, m.Node)
}

func (p *province) draft(id string) Definition { return value(p.Detail(id)).Draft.clone() }

// standing returns each commune's state, and the version that it uses.
func (p *province) standing(id string) (rows [][2]any) {
	for _, row := range value(p.Detail(id)).Communes {
		rows = append(rows, [2]any{row.State, row.Using})
	}
	return rows
}
