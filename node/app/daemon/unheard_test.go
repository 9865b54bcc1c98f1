//go:build integration

package daemon_test

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/registers/books"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// An office has a PC that works, one whose three dossiers never arrive, and a spare. Three weeks go by.
func TestUnheardPCIsANeedAndAGapUntilItSyncsOrIsNotInUse(t *testing.T) {
	t.Parallel()
	const commune = "01290"
	serverDir, officeDir := filepath.Join(t.TempDir(), "province"), filepath.Join(t.TempDir(), "office")
	testkit.Must(daemon.FoundProvince(t.Context(), serverDir, founding.ProvinceRequest{
		Province: "04", Officer: "Lò Thị Mẫu", Password: "mật khẩu quản trị", Passphrase: passphrase,
		HTTP: "127.0.0.1:0", Listen: ownAddress(), Practice: true,
	}, foundingOptions()))
	testkit.Must(daemon.Found(t.Context(), officeDir, officeRequest(), foundingOptions()))
	config := testkit.Must(datadir.ReadConfig(officeDir))
	config.Sync = nobodyThere(t) // Otherwise the first invitation reopens the node.
	testkit.Check(t, config.Write(officeDir))

	clock, opts := clocktest.New(t, time.Now().Round(0)), inviting()
	opts.Now, opts.Uptime = clock.System, clock.Uptime
	province, main := runningWith(t, serverDir, opts), runningWith(t, officeDir, opts)
	joinProvince(t, province, main)
	page := signIn(t, main)
	join := func(name string) (dir string) {
		code, address := page.invited()
		n := newcomer(t)
		testkit.Must(n.Join(t.Context(), officejoin.Request{Code: code, Address: address, Machine: name}, page.agreeing))
		eventually(t, "the end of the invitation", func() error {
			return differs(page.ask("GET", "office/invitation", nil)["state"], "joined")
		})
		page.ask("DELETE", "office/invitation", nil)
		return n.Dir
	}
	working, unheardDir, spareDir := runningWith(t, join("working"), opts), join("unheard"), join("spare")
	offline := office(t, unheardDir)
	for range 3 {
		testkit.Must(offline.Engine().Save(t.Context(), engine.Save{
			Officer: "mot-cua", Class: crdt.ClassRecords,
			Changes: []engine.Change{{
				Collection: "dossiers", Values: map[string]any{"ChuHoSo": "Lò Văn Mẫu", "MaTTHC": "1.001193"},
			}},
		}))
	}
	closed(t, offline)

	for range 21 {
		clock.Pass(24 * time.Hour)
		working.MeasureNow()
		main.MeasureNow()
		eventually(t, "the day's heartbeats", func() error {
			today := 0
			for _, m := range testkit.Must(province.Office(commune)).Machines {
				if m.SaidMS != nil && clock.System().Sub(time.UnixMilli(*m.SaidMS)) < time.Hour {
					today++
				}
			}
			return differs(today, 2)
		})
	}
	page = signIn(t, main)
	pages, provincePage := []*browser{page, signIn(t, working)}, signIn(t, province)
	// wantUnheard checks the needs at both of the office's machines and at the province, and the figures' coverage.
	wantUnheard := func(names ...string) {
		t.Helper()
		eventually(t, "the needs", func() error {
			for _, at := range pages {
				var all []lastseen.MachineAttendance
				testkit.Check(t, json.NewDecoder(at.get("office/attendance", "").Body).Decode(&all))
				var got []string
				for _, m := range all {
					if m.UnheardMS != 0 {
						got = append(got, m.Name)
					}
				}
				if err := differs(got, names); err != nil {
					return fmt.Errorf("at the office: %w", err)
				}
			}
			var got []string
			for _, need := range testkit.Must(province.Office(commune)).Office.Needs {
				if need.Kind == "unheard" {
					got = append(got, need.Machine)
				}
			}
			return differs(got, names)
		})
		eventually(t, "the book's machines", func() error {
			var book books.YearBook
			path := fmt.Sprint("collections/copies/books/", clock.System().Year()-1)
			testkit.Check(t, json.NewDecoder(page.get(path, "").Body).Decode(&book))
			isSpare := func(m books.BookMachine) bool { return m.Name == "spare" }
			return differs(slices.ContainsFunc(book.Machines, isSpare), slices.Contains(names, "spare"))
		})
		eventually(t, "the figures' coverage", func() error {
			var atOffice, atProvince overview.Explanation
			const figure = "figures/dossiers.received"
			testkit.Check(t, json.NewDecoder(page.get(figure, "").Body).Decode(&atOffice))
			testkit.Check(t, json.NewDecoder(provincePage.get(figure, "").Body).Decode(&atProvince))
			var missing, gaps []string
			for _, m := range atOffice.Reach.Missing {
				missing = append(missing, m.Name)
			}
			slices.Sort(missing)
			if atProvince.Reach.Coverage == nil {
				return fmt.Errorf("the province's figure has no coverage: %+v", atProvince)
			}
			for _, gap := range atProvince.Reach.Coverage.Gaps {
				gaps = append(gaps, gap.Reason)
			}
			desk := testkit.Must(overview.Open(province.Engine(), province.Pack(), testkit.Must(province.Writers())))
			toCentre, _, _ := desk.Cover()
			complete := page.ask("GET", "kpis", nil)["coverage"].(map[string]any)["complete"]
			n := min(len(names), 1)
			return differs(
				[]any{missing, strings.Join(gaps, " "), toCentre.Behind, complete},
				[]any{names, strings.Repeat("machine", n), n, n == 0})
		})
	}
	dossiers := func() (n int) {
		testkit.Check(t, province.Engine().Each("dossiers", func(map[string]any) error { n++; return nil }))
		return n
	}
	setInUse := func(inUse bool) {
		t.Helper()
		path := "office/machines/" + testkit.Must(datadir.ReadDevice(spareDir)).String() + "/use"
		page.ask("PUT", path, map[string]any{"in_use": inUse})
	}
	testkit.Equal(t, "the dossiers at the province", dossiers(), 0)
	wantUnheard("spare", "unheard")
	setInUse(false)
	wantUnheard("unheard")
	runningWith(t, unheardDir, opts)
	eventually(t, "the dossiers", func() error { return differs(dossiers(), 3) })
	wantUnheard()
	setInUse(true)
	wantUnheard("spare")

	// The PCs stay connected to the main machine, but that isn't being online.
	server := testkit.Must(datadir.ReadDevice(serverDir)).String()
	for _, state := range []string{"connected", "down", "connected"} {
		testkit.Check(t, main.Cut(server, state == "down"))
		for _, at := range pages {
			eventually(t, "the way to the province", func() error {
				return differs(at.ask("GET", "node", nil)["province_link"].(map[string]any)["state"], state)
			})
		}
	}
}

func differs(got, want any) error {
	if fmt.Sprint(got) != fmt.Sprint(want) {
		return fmt.Errorf("got %v, want %v", got, want)
	}
	return nil
}
