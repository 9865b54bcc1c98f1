package centre

import (
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestOnlyWhatWasSeenGoes(t *testing.T) {
	must := func(err error) {
		t.Helper()
		testkit.Check(t, err)
	}
	pack := testkit.Pack(t)
	now := func() time.Time { return time.Date(2026, 3, 4, 0, 0, 0, 0, time.UTC) }
	open := func(scope crdt.Scope) *engine.Engine {
		return testkit.Engine(t, testkit.Key("box"), engine.Config{Scopes: []crdt.Scope{scope}, Now: now}).Engine
	}
	office := open("c/01290")
	post := &Post{Province: places.Province{Code: "04", Name: "Tỉnh Cao Bằng"}, Pack: func() *schema.Pack { return pack }, From: office, Envoy: open("c/04"), Now: now}
	save := func(c engine.Change) *crdt.RecordID {
		c.Collection = "petitions"
		ids, err := office.Save(t.Context(), engine.Save{Officer: "thu", Class: crdt.ClassRecords, Changes: []engine.Change{c}})
		must(err)
		return &ids[0]
	}
	petition := func(code, field string, value any) *crdt.RecordID {
		values := map[string]any{"MaPhanAnh": code, "NoiDung": "riêng tư", "TrangThai": "published", "NgayTiepNhan": now().UnixMilli()}
		values[field] = value
		return save(engine.Change{Values: values})
	}
	want := func(when, texts string) {
		t.Helper()
		got := ""
		must(post.Withdraw(t.Context()))
		must(post.Envoy.Each(Records, func(v map[string]any) error { got += fmt.Sprint(v["Xa"], ": ", v["NoiDung"]); return nil }))
		if got != texts {
			t.Errorf("%s the envoy has %q; want %q", when, got, texts)
		}
	}
	petition("restricted", "HanChe", true)
	petition("about conduct", "LinhVuc", "conduct")
	petition("about an officer", "VeCanBo", "thu")
	petition("unpublished", "TrangThai", "resolved")
	stays, changes := petition("stays", "NguoiGui", "Hoàng Văn Kín"), petition("changes", "HanChe", false)
	deleted, emptied := petition("deleted", "HanChe", false), petition("emptied", "HaiLong", "good")
	list, err := post.List()
	if must(err); len(list.Waiting) != 4 {
		t.Fatalf("the list is %+v", list.Waiting)
	}
	want("before anybody agrees", "")

	save(engine.Change{Record: changes, Values: map[string]any{"HaiLong": "good"}})
	sent, err := post.Send(t.Context(), []string{list.Waiting[0].Mark, list.Waiting[1].Mark, list.Waiting[2].Mark, list.Waiting[3].Mark})
	if must(err); sent != 3 {
		t.Errorf("%d went; want the three that are as they were seen", sent)
	}
	save(engine.Change{Record: deleted, Delete: true})
	save(engine.Change{Record: emptied, Values: map[string]any{"HaiLong": nil}})
	want("after a deletion, and a value that was taken out,", "Xã Bảo Lâm: Mã phản ánh: stays\nNgày tiếp nhận: 04/03/2026 07:00")
	save(engine.Change{Record: stays, Values: map[string]any{"HanChe": true}})
	want("after a restriction", "")
}
