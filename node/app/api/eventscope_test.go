package api

import (
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// changeAfter returns the data of the first event that a save causes.
func (b *tab) changeAfter(save func()) string {
	l := b.listen()
	save()
	l.wants("event: change")
	return l.next()
}

func TestAChangeEventNamesItsRegisterUnlessARecordIsRestricted(t *testing.T) {
	b := newOffice(t).signIn("lan")
	var saved map[string]any
	data := b.changeAfter(func() { saved = b.create("Đường hỏng") })
	if !strings.HasSuffix(data, `"only":{"registers":["petitions"],"delivered":false}}`) {
		t.Errorf("after a save, the event has %s", data)
	}
	data = b.changeAfter(func() {
		change := map[string]any{"version": saved["version"], "values": map[string]any{"HanChe": true}}
		b.ask("PATCH", fmt.Sprint("/api/v0/collections/petitions/records/", saved["id"]), change).is(200)
	})
	if strings.Contains(data, "only") {
		t.Errorf("after a restriction, the event has %s", data)
	}
}

func TestAChangeIsNarrowedOnlyIfNoRightOrRuleCanHaveChanged(t *testing.T) {
	pack := newOffice(t).cfg.Pack()
	after := func(c engine.Counters) string { return fmt.Sprint(changeMark{c, pack}.since(changeMark{pack: pack})) }
	saved := func(register string) string {
		return after(engine.Counters{Revisions: map[string]uint64{"dossiers": 1, register: 1}})
	}
	for _, register := range []string{"officers", "restricted_access", "erasures", "office_hours"} {
		testkit.Equal(t, register, saved(register), "<nil>")
	}
	for _, register := range bookkeeping {
		testkit.Equal(t, register, saved(register), "&{[dossiers "+register+"] false}")
	}
	testkit.Equal(t, "a receipt", after(engine.Counters{HubReceipts: 1}), "&{[] true}")
	testkit.Equal(t, "a revocation", after(engine.Counters{General: 1}), "<nil>")
	testkit.Equal(t, "another pack", changeMark{pack: pack}.since(changeMark{}), nil)
}
