package windowstatus

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/peers/attachsync"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAMainMachineReportsEachChangeOfOfficeHours(t *testing.T) {
	hours := []deadline.Span{{From: 7*60 + 30, To: 11 * 60}, {From: 13*60 + 30, To: 17 * 60}}
	calendar := &deadline.Calendar{
		Zone: deadline.Vietnam, Days: map[string]bool{"2026-09-02": false},
		Weeks: []deadline.Week{{Open: map[time.Weekday][]deadline.Span{time.Tuesday: hours, time.Wednesday: hours}}},
	}
	yes := func() bool { return true }
	r := Reporter{IsMain: yes, Protected: yes}
	for _, step := range []struct {
		name      string
		day, hour int
		failure   error
		want      string // empty if nothing is written
	}{
		{"night", 1, 5, nil, "false"},
		{"morning", 1, 7, nil, "true"},
		{"lunch", 1, 12, nil, ""},
		{"evening", 1, 19, nil, "false"},
		{"National Day", 2, 9, nil, ""},
		{"no calendar", 2, 10, errors.New("damaged"), "true"},
	} {
		var got strings.Builder
		r.Window = &got
		r.Now = func() time.Time { return time.Date(2026, 9, step.day, step.hour, 15, 0, 0, deadline.Vietnam).UTC() }
		r.Calendar = func() (*deadline.Calendar, error) { return calendar, step.failure }
		want := step.want
		if want != "" {
			want = fmt.Sprintf(`{"office":{"main":true,"protected":true,"office_hours":%s,"unsent":false}}`+"\n", want)
		}
		if err := r.report(t.Context()); !errors.Is(err, step.failure) || got.String() != want {
			t.Errorf("%s: got %q and %v, want %q", step.name, got.String(), err, want)
		}
	}
}

func TestAPCReportsAnAttachedFileAsUnsentUntilItIsFetched(t *testing.T) {
	world := testkit.NewWorld(t)
	box, pc := world.Box(testkit.Commune), world.Laptop(testkit.Commune)
	files := testkit.Must(attach.OpenStore(t.TempDir(), attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}))
	r := Reporter{
		Device: pc.ID, Scopes: []crdt.Scope{testkit.CommuneScope}, Store: pc.Store, Files: files, Unfiltered: pc.Engine,
	}
	want := func(when string, unsent bool) {
		t.Helper()
		testkit.Equal(t, "unsent "+when, testkit.Must(r.hasUnsent()), unsent)
	}
	const scan = "the scan of a petition"
	h, size, err := files.Put(t.Context(), strings.NewReader(scan))
	testkit.Check(t, err)
	want("while no record has the file", false)
	item := schema.File{Hash: h, Size: size, Type: "text/plain", Name: "scan.txt"}.Item()
	pc.Create("petitions", map[string]any{"NoiDung": "Đường hỏng", "TepDinhKem": []string{item}})
	world.Sync(pc, box)
	want("once the save is confirmed", true)
	peer := attachsync.Files{Attachments: files, Engine: func() *engine.Engine { return pc.Engine }, Sent: r.Fetched}
	for offset, unsent := range []bool{true, false} {
		_, _, err := peer.Piece(r.Scopes, h, uint64(offset*len(scan)/2), len(scan)/2)
		testkit.Check(t, err)
		want(fmt.Sprint("after piece ", offset), unsent)
		testkit.Equal(t, "the loop is woken", len(files.Sent()) > 0, !unsent)
	}
	_, _, err = files.Put(t.Context(), strings.NewReader(scan))
	testkit.Check(t, err)
	want("when the same file is attached again", false)
}

func TestAPCReportsAFileThatWasUnsentBeforeItsLastStart(t *testing.T) {
	for _, ending := range []string{"fetched", "at the province"} {
		world, dir := testkit.NewWorld(t), t.TempDir()
		box, pc := world.Box(testkit.Commune), world.Laptop(testkit.Commune)
		start := func() *Reporter {
			files := testkit.Must(attach.OpenStore(dir, attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}))
			scopes := []crdt.Scope{testkit.CommuneScope}
			return &Reporter{Device: pc.ID, Scopes: scopes, Store: pc.Store, Files: files, Unfiltered: pc.Engine}
		}
		want := func(when string, r *Reporter, unsent bool) {
			t.Helper()
			if got := testkit.Must(r.hasUnsent()); got != unsent {
				t.Errorf("%s, %s: unsent is %t", ending, when, got)
			}
		}
		r := start()
		h, size, err := r.Files.Put(t.Context(), strings.NewReader("the scan of a petition"))
		testkit.Check(t, err)
		item := schema.File{Hash: h, Size: size, Type: "text/plain", Name: "scan.txt"}.Item()
		pc.Create("petitions", map[string]any{"NoiDung": "Đường hỏng", "TepDinhKem": []string{item}})
		world.Sync(pc, box)
		want("before the start", r, true)
		want("after it", start(), true)
		r = start()
		want("after another", r, true)
		if ending == "fetched" {
			peer := attachsync.Files{Attachments: r.Files, Engine: func() *engine.Engine { return pc.Engine }, Sent: r.Fetched}
			_, _, err = peer.Piece(r.Scopes, h, 0, 1)
			testkit.Check(t, err)
			want("after its first piece", r, true)
			_, _, err = peer.Piece(r.Scopes, h, 1, int(size))
			testkit.Check(t, err)
		} else {
			testkit.Check(t, pc.ArrivedAtProvince([]attach.Hash{h}))
		}
		want("once it has left", r, false)
		want("after a further start", start(), false)
	}
}
