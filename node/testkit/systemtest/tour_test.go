//go:build linux && integration

package systemtest

import (
	"fmt"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

// startTour starts the demo of `make run`, and returns its link's secret and its signed-in pages.
func startTour(t *testing.T, dir string) (p *process, secret string, pages []*page) {
	t.Helper()
	p = spawn(t, "demo", "--tour", "--dir", dir, "--listen", "127.0.0.1:0", "--json")
	var told struct {
		opened
		Tour string `json:"tour"`
	}
	testkit.Check(t, p.tell(&told))
	_, secret, _ = strings.Cut(told.Tour, "#key=")
	if len(told.Nodes) != 6 || len(secret) != 32 {
		t.Fatalf("it printed %s", p.out.String())
	}
	return p, secret, told.pages(t)
}

// The scene "tour" follows the link in a browser.
func TestTheTourIsCompleteWhenItIsAnnouncedAndAfterARestart(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "var")
	command(t, "demo", "--tour", "--apart", "--dir", dir).says(t, 1, "--tour không dùng cùng")
	first, secret, pages := startTour(t, dir)
	checkTourRecords(t, pages)
	checkTourPhases(t, pages[0])
	checkTourRelease(t, pages[0])
	checkTourHistories(t, pages[0])
	testkit.Equal(t, "the exit code", first.stop(t, syscall.SIGINT), 0)

	second, again, pages := startTour(t, dir)
	testkit.Equal(t, "the link's secret", again, secret)
	checkTourRecords(t, pages)
	testkit.Equal(t, "the exit code", second.stop(t, syscall.SIGINT), 0)
}

func checkTourRecords(t *testing.T, pages []*page) {
	province, laptop, centre := pages[0], pages[2], pages[3]
	var inbox struct{ Conflicts, Numbers int }
	testkit.Check(t, laptop.ask("GET", "inbox/counts", nil, &inbox))
	testkit.Equal(t, "conflicts", inbox.Conflicts, 1)
	testkit.Equal(t, "numbers that were given twice", inbox.Numbers, 0)
	testkit.Equal(t, "rows of the province's register", testkit.Must(laptop.total("tinh_ho_can_sua_nha", values{})), 3)
	testkit.Equal(t, "the province's document", testkit.Must(laptop.total("documents", values{"text": "UBND-KT"})), 1)
	inTheEnd(t, "the centre's connection and records", func() error {
		var uplink struct{ Connected bool }
		testkit.Check(t, province.ask("GET", "province/centre", nil, &uplink))
		if sent := testkit.Must(centre.total("province_records", values{})); sent == 0 || !uplink.Connected {
			return fmt.Errorf("%d records, %+v", sent, uplink)
		}
		return nil
	})
}

func checkTourPhases(t *testing.T, province *page) {
	var roadmap struct{ Communes []struct{ Phase int } }
	testkit.Check(t, province.ask("GET", "province/roadmap", nil, &roadmap))
	inPhase := map[int]int{}
	for _, c := range roadmap.Communes {
		inPhase[c.Phase]++
	}
	if len(inPhase) < 4 {
		t.Errorf("the communes by phase are %v", inPhase)
	}
}

func checkTourRelease(t *testing.T, province *page) {
	var release struct{ Communes []struct{ State string } }
	testkit.Check(t, province.ask("GET", "province/release", nil, &release))
	inState := map[string]int{}
	for _, c := range release.Communes {
		inState[c.State]++
	}
	if inState["running"] == 0 || inState["failed"] != 1 || inState["unsent"] == 0 {
		t.Errorf("the communes by the state of the release are %v", inState)
	}
}

// checkTourHistories checks that the dossiers of all communes were first saved when they were received.
func checkTourHistories(t *testing.T, province *page) {
	for _, order := range []bool{false, true} {
		var found struct {
			Items []struct {
				CreatedMS int64 `json:"created_ms"`
				Values    struct{ NgayTiepNhan time.Time }
			}
		}
		query := values{"limit": 100, "sort": values{"field": "ChuHoSo", "desc": order}}
		testkit.Check(t, province.ask("POST", "collections/dossiers/search", query, &found))
		testkit.Equal(t, "dossiers", len(found.Items), 100)
		for _, d := range found.Items {
			saved, received := time.UnixMilli(d.CreatedMS), d.Values.NgayTiepNhan
			if !received.IsZero() && saved.Sub(received).Abs() > 2*time.Minute {
				t.Fatalf("a dossier that was received at %v was first saved at %v", received, saved)
			}
		}
	}
}
