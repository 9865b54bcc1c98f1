package schema_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/node/records/schema"
)

// loadRoles loads a pack with further keys in its head, and a role for each line of keys.
func loadRoles(head string, roles ...string) (*schema.Pack, error) {
	text := fmt.Sprintf("pack: {id: p, version: 1, label: {vi: P, en: P}, utc_offset: \"+07:00\"%s}\nroles:\n", head)
	for _, keys := range roles {
		text += fmt.Sprintf("  - {%s, label: {vi: V, en: R}, hint: {vi: V, en: R}, rights: [read]}\n", keys)
	}
	return schema.Load(fstest.MapFS{"pack.yaml": {Data: []byte(text)}})
}

func TestDeskFollowsThePack(t *testing.T) {
	released := []string{"id: mot-cua", "id: chuyen-mon"}
	declared := []string{"id: mot-cua", "id: door, desk: counter", "id: land, desk: specialist"}
	for _, c := range []struct {
		name       string
		pack, held []string
		want       string
	}{
		{"a counter in a pack for 1.2.0", released, []string{"mot-cua"}, schema.DeskCounter},
		{"a specialist in a pack for 1.2.0", released, []string{"chuyen-mon"}, schema.DeskSpecialist},
		{"a declared desk", declared, []string{"land"}, schema.DeskSpecialist},
		{"both desks", declared, []string{"land", "door"}, schema.DeskCounter},
		{"a released id beside declared desks", declared, []string{"mot-cua"}, ""},
	} {
		pack, err := loadRoles("", c.pack...)
		if err != nil {
			t.Fatal(err)
		}
		if got := pack.Desk(c.held); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestLoadRefusesAnUnknownDeskAndARecordNamedInOneLanguage(t *testing.T) {
	_, err := loadRoles(", record: {vi: việc}", "id: door, desk: window")
	for _, key := range []string{"roles[0].desk", "pack.record"} {
		if err == nil || !strings.Contains(err.Error(), key) {
			t.Errorf("the error doesn't name %s: %v", key, err)
		}
	}
}

func TestClearedRolesFollowThePack(t *testing.T) {
	for _, c := range []struct {
		name       string
		pack, want []string
	}{
		{"a commune's pack for 1.2.0", []string{"id: lanh-dao", "id: tinh-giam-sat"}, []string{"lanh-dao", "tinh-giam-sat"}},
		{"the Front's pack for 1.2.0", []string{"id: thuong-truc, oversees: true", "id: tinh-giam-sat"}, nil},
		{"a declared role", []string{"id: lanh-dao", "id: chief, cleared: true"}, []string{"chief"}},
	} {
		pack, err := loadRoles("", c.pack...)
		if err != nil {
			t.Fatal(err)
		}
		if got := pack.ClearedRoles(); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}
