package rowversion

import (
	"bytes"
	"encoding/base64"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/packs"
)

var origin = crdt.LogID{Device: crdt.Device{1}, Incarnation: crdt.Incarnation{2}}

func dossier(t testing.TB, stored, given map[string]any) Comparison {
	t.Helper()
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	c, _ := pack.Collection("dossiers")
	return Comparison{Pack: pack, Collection: c, Stored: stored, Given: given}
}

func sealed(t testing.TB, row Comparison, field, label string) string {
	t.Helper()
	f, _ := row.Collection.Field(field)
	m := New(row.Collection, row.Stored)
	m.Add(f, row.Stored[field], label)
	text, err := m.Seal(crdt.RecordID{3}, origin, "v1")
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func TestMarkCannotConfirmAGuessWithoutTheRecord(t *testing.T) {
	const phone = "0912000771"
	text := sealed(t, dossier(t, map[string]any{"SoDienThoai": phone}, nil), "SoDienThoai", phone)
	raw, err := base64.RawStdEncoding.DecodeString(text[strings.LastIndexByte(text, '.')+1:])
	if d := digestOf(phone); err != nil || bytes.Contains(raw, d[:]) || bytes.Contains(raw, []byte(phone)) {
		t.Errorf("the mark shows the telephone or its digest: %s, %v", text, err)
	}
	stranger := crdt.LogID{Device: origin.Device}
	if Open(text, []crdt.LogID{stranger}) != nil || Open(text, []crdt.LogID{stranger, origin}) == nil {
		t.Error("the mark must open with the log of its record, and with no other")
	}
}

func TestOldLabelOfARenamedCodeIsNoEdit(t *testing.T) {
	row := dossier(t, map[string]any{"GiaoCho": "lan"}, map[string]any{"GiaoCho": "Nguyễn Thị Lan"})
	m := Open(sealed(t, row, "GiaoCho", "Nguyễn Thị Lan"), []crdt.LogID{origin})
	if edits, _ := m.Edits(row); len(edits) > 0 {
		t.Errorf("got the edits %v", edits)
	}
}

func TestWhichStatusesGoBack(t *testing.T) {
	for step, want := range map[[2]string]bool{
		{"10", "4"}: true, {"10", "9"}: true, {"3", "4"}: true, {"4", "2"}: true,
		{"2", "4"}: false, {"9", "10"}: false, {"5", "4"}: false, {"4", "7"}: false,
	} {
		row := dossier(t, map[string]any{"TrangThaiHoSo": step[0]}, map[string]any{"TrangThaiHoSo": step[1]})
		if got := len(Losses(row, nil, nil)) > 0; got != want {
			t.Errorf("from %s to %s goes back: %v, want %v", step[0], step[1], got, want)
		}
	}
}

func TestDamagedMarkDoesNotOpen(t *testing.T) {
	text := sealed(t, dossier(t, map[string]any{"ChuHoSo": "Lê Thử"}, nil), "ChuHoSo", "Lê Thử")
	for n := range len(text) {
		if Open(text[:n], []crdt.LogID{origin}) != nil {
			t.Errorf("it opens when cut to %d bytes", n)
		}
	}
}

func TestEmptyCellsAddNoAllocationsToAMark(t *testing.T) {
	row := dossier(t, map[string]any{}, nil)
	allocations := func(columns int) float64 {
		return testing.AllocsPerRun(5, func() {
			m := New(row.Collection, row.Stored)
			for _, f := range row.Collection.Fields[:columns] {
				m.Add(f, nil, "")
			}
			if _, err := m.Seal(crdt.RecordID{3}, origin, "v1"); err != nil {
				t.Fatal(err)
			}
		})
	}
	if few, many := allocations(15), allocations(150); many > few+1 {
		t.Errorf("a mark of 15 cells takes %v allocations, and one of 150 takes %v", few, many)
	}
}
