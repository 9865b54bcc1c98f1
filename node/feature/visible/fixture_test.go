package visible_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

var viewers = map[string]*schema.Viewer{
	"nil":      nil,
	"chairman": {Names: []string{"chairman"}, Roles: []string{"lanh-dao"}, SeesResidents: true},
	"accused":  {Names: []string{"deputy"}, Roles: []string{"lanh-dao"}},
	"holder":   {Names: []string{"hoa"}},
	"clerk":    {Names: []string{"mai"}},
	"limited":  {Names: []string{"pao"}, Limit: schema.NewLimit(nil, []string{"1.001193"})},
	"token":    {}, // It covers only the petitions.
}

// sample is a record that exists twice, once deleted.
type sample struct {
	c           *schema.Collection
	values      values
	id, deleted crdt.RecordID
}

type office struct {
	*testkit.Node
	pack    *schema.Pack
	samples map[string]sample
	notes   []string // for the access log
}

func newOffice(t *testing.T) *office {
	o := &office{Node: testkit.NewWorld(t).Box("03646"), pack: testkit.Pack(t), samples: map[string]sample{}}
	add := func(name, collection string, v values) {
		c, _ := o.pack.Collection(collection)
		if c.KPI != nil {
			v[c.KPI.Received], v[c.KPI.Due] = testkit.Start.UnixMilli(), testkit.Start.AddDate(0, 0, 5).UnixMilli()
		}
		s := sample{c, v, o.Create(collection, v), o.Create(collection, v)}
		o.Write(engine.Change{Collection: collection, Record: &s.deleted, Delete: true})
		o.samples[name] = s
	}
	add("petition", "petitions", values{"NoiDung": "Đèn hỏng"})
	add("complaint", "petitions", values{"NoiDung": "Thử", "HanChe": true, "VeCanBo": "deputy", "CanBoXuLy": "hoa"})
	add("birth", "dossiers", values{"ChuHoSo": "Người Mẫu", "MaTTHC": "1.001193", "TrangThaiHoSo": "2"})
	add("land", "dossiers", values{"ChuHoSo": "Người Mẫu", "MaTTHC": "1.012766", "TrangThaiHoSo": "2"})
	add("resident", "residents", values{"HoTen": "Người Mẫu"})
	return o
}

func (o *office) config(who string, withheld ...schema.Right) visible.Config {
	cfg := visibletest.Config(o, o.pack, viewers[who], withheld...)
	cfg.BeyondToken = func(_ context.Context, c *schema.Collection) bool { return who == "token" && c.ID == "dossiers" }
	cfg.Saw = func(_ context.Context, inList bool, views ...*engine.View) {
		for _, v := range views {
			o.note(v.ID, map[bool]string{true: "listed", false: "opened"}[inList])
		}
	}
	cfg.Hid = func(_ context.Context, id crdt.RecordID, reason string) { o.note(id, "hid for "+reason) }
	return cfg
}

func (o *office) as(who string, withheld ...schema.Right) *visible.Records {
	return visible.New(o.config(who, withheld...))
}

func (o *office) note(id crdt.RecordID, what string) {
	for name, s := range o.samples {
		if id == s.id || id == s.deleted {
			o.notes = append(o.notes, fmt.Sprintf("%s: %s", name, what))
		}
	}
}

// edit saves a sample's title again.
func (s sample) edit() engine.Save {
	return saveOf(engine.Change{Collection: s.c.ID, Record: &s.id, Values: values{s.c.TitleField: "Đã sửa"}})
}

func saveOf(changes ...engine.Change) engine.Save {
	return engine.Save{Officer: "lan", Class: crdt.ClassRecords, Changes: changes}
}

// unreadable is an engine that fails to read any single record.
type unreadable struct {
	visible.Source
	err error
}

func (u unreadable) Get(context.Context, string, crdt.RecordID) (*engine.View, error) {
	return nil, u.err
}
