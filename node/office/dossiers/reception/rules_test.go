package reception

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// settings are records that were all made on 1 June 2026, by collection.
type settings map[string][]map[string]any

func (s settings) EachRecord(collection string, f func(crdt.RecordID, int64, map[string]any) error) error {
	for _, values := range s[collection] {
		if err := f(crdt.RecordID{}, time.Date(2026, 6, 1, 9, 0, 0, 0, deadline.Vietnam).UnixMilli(), values); err != nil {
			return err
		}
	}
	return nil
}

func (settings) Get(context.Context, string, crdt.RecordID) (*engine.View, error) {
	return nil, errors.ErrUnsupported
}

func (s settings) Search(context.Context, engine.Query) (engine.Page, error) {
	return engine.Page{}, nil
}
func (s settings) Work(context.Context, engine.Work) (engine.Page, error) { return engine.Page{}, nil }

func rule(kind, from, until, says string) map[string]any {
	return map[string]any{"Loai": kind, "TuNgay": from, "DenNgay": until, "CanCu": "QĐ 12", "NoiDung": says}
}

// The province's word counts over what ships from its first day on, and until its last; of the
// province's and the office's own the one with the later first day.
func TestTheProvincesWord(t *testing.T) {
	pack := testkit.Pack(t)
	const births = `{"Ma":"1.001193","DonVi":"working_days","ThoiHan":2}`
	own := map[string]any{"Ma": "1.001193", "DonVi": "working_days", "ThoiHan": int64(1)}
	for name, c := range map[string]struct {
		says     settings
		received string
		want     string
	}{
		"before its first day":         {settings{"province_rules": {rule("own_procedures", "2026-11-24", "", births)}}, "2026-11-23", "trong ngày, nhận trước 15:00 23/11 17:00"},
		"from its first day on":        {settings{"province_rules": {rule("own_procedures", "2026-11-25", "", births)}}, "2026-11-25", "2 ngày làm việc 27/11 17:00"},
		"after its last day":           {settings{"province_rules": {rule("own_procedures", "2026-11-01", "2026-11-24", births)}}, "2026-11-25", "trong ngày, nhận trước 15:00 25/11 17:00"},
		"taken back before it began":   {settings{"province_rules": {rule("own_procedures", "2026-11-01", "2026-10-31", births)}}, "2026-11-25", "trong ngày, nhận trước 15:00 25/11 17:00"},
		"over an older one of its own": {settings{"province_rules": {rule("own_procedures", "2026-11-01", "", births)}, "own_procedures": {own}}, "2026-11-25", "2 ngày làm việc 27/11 17:00"},
		"under a newer one of its own": {settings{"province_rules": {rule("own_procedures", "2026-05-01", "", births)}, "own_procedures": {own}}, "2026-11-25", "1 ngày làm việc 26/11 17:00"},
		"in clock hours": {settings{"province_rules": {
			rule("own_procedures", "2026-11-01", "", `{"Ma":"1.001193","DonVi":"clock_hours","ThoiHan":24}`),
		}}, "2026-11-27", "24 giờ kể cả ngày nghỉ 28/11 09:00"},
		"a day off and hours for a while": {settings{"province_rules": {
			rule("own_procedures", "2026-11-01", "", births), rule("office_days", "2026-11-26", "", `{"Ten":"Mưa lũ"}`),
			rule("office_hours", "2026-11-30", "2026-11-30", `{"Thu":["1"],"SangTu":"08:00","SangDen":"11:00"}`),
		}}, "2026-11-25", "2 ngày làm việc 30/11 11:00"},
	} {
		d := &Desk{Engine: c.says, Pack: func() *schema.Pack { return pack }, Now: time.Now}
		at, _ := time.ParseInLocation("2006-01-02 15:04", c.received+" 09:00", deadline.Vietnam)
		got, err := d.Due(Ask{Procedure: "1.001193", Received: at})
		if err != nil {
			t.Errorf("%s: %v", name, err)
		} else if got := fmt.Sprint(got.Term.Text().VI, got.At.In(deadline.Vietnam).Format(" 02/01 15:04")); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
