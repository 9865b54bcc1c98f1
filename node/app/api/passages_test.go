package api

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/filetext"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestASearchShowsThePassageOrSaysThatTheFileIsUnread(t *testing.T) {
	o := staffed(t)
	b := o.signIn("clerk")
	save := func(subject string) crdt.RecordID {
		values := map[string]any{
			"TrichYeu": subject, "NoiDungTep": "ve ho tich xa", "TepDaDoc": []string{"a"},
			"NgayDen": o.Now().UnixMilli(),
		}
		return testkit.Must(o.engine.Save(t.Context(), engine.Save{
			Officer: "lan", Class: crdt.ClassBulk, Keeper: schema.KeeperReading,
			Changes: []engine.Change{{Collection: "documents", Values: values}},
		}))[0]
	}
	o.must(filetext.Put(o.store, save("Read"), "a", "Về Hộ tịch xã"))
	o.must(filetext.Put(o.store, save("Apart"), "a", "Về tịch xã hộ"))
	save("Unread")
	save("Tịch của hộ")

	type item struct {
		Title   string
		Passage *workspace.Passage
	}
	passages := func(items []item) map[string]workspace.Passage {
		all := map[string]workspace.Passage{}
		for _, found := range items {
			if all[found.Title] = (workspace.Passage{Match: "none"}); found.Passage != nil {
				all[found.Title] = *found.Passage
			}
		}
		return all
	}
	want := map[string]workspace.Passage{
		"Read": {Before: "Về", Match: "Hộ tịch", After: "xã"}, "Unread": {}, "Tịch của hộ": {Match: "none"},
	}
	for _, text := range []string{"ho tich", "hộ tịch năm " + o.Now().Format("2006")} {
		var list struct{ Items []item }
		b.ask("POST", "/api/v0/collections/documents/search", fieldValues{"text": text}).is(200).read(&list)
		testkit.Equal(t, "the list for "+text, passages(list.Items), want)
	}
	var bar struct{ Groups []struct{ Items []item } }
	b.ask("POST", "/api/v0/find", fieldValues{"q": "ho tich xa"}).is(200).read(&bar)
	want = map[string]workspace.Passage{"Read": {Before: "Về", Match: "Hộ tịch xã"}, "Unread": {}, "Tịch của hộ": {}}
	testkit.Equal(t, "the search bar", passages(bar.Groups[len(bar.Groups)-1].Items), want)
}
