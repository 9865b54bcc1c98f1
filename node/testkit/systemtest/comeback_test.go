//go:build linux && integration && ondemand

package systemtest

import (
	"errors"
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/testkit"
)

var comeback = flag.Int("comeback", 0, "how many offices come back at once")

const (
	comebackSaves   = 300
	comebackMemory  = 768 << 20
	largestProvince = "79"
)

// Whole offices, a process each, have worked without their province and come back within a minute.
// The province is killed after its last receipt, and must still have every dossier.
func TestComeback(t *testing.T) {
	if *comeback == 0 {
		t.Fatal("-comeback is missing; run make comeback")
	}
	useShippedProgram(t)
	province := &place{name: "province", dir: filepath.Join(t.TempDir(), "province")}
	told(t, "mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--practice", "--dir", province.dir,
		"--province", largestProvince, "--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", "127.0.0.1:0")
	province.begun(t)
	offices := joinedOffices(t, province)
	province.kill()
	saved := make([]string, len(offices)*comebackSaves)
	eachOffice(t, offices, func(t *testing.T, i int, office *place) {
		office.begun(t)
		for n := range comebackSaves {
			saved[i*comebackSaves+n] = office.dossier(t, fmt.Sprintf("Nông Văn Mẫu %d", n)).ID
		}
		office.process.stop(t, syscall.SIGTERM)
	})
	province.begun(t)
	began := time.Now()
	most := comeBack(t, province, offices)
	province.kill()
	ended := province.process.ProcessState
	t.Logf("%d offices, %d saves: all signed for after %v; the province took %v of processor and %d MiB at most",
		len(offices), len(saved), time.Since(began).Round(time.Second), (ended.UserTime() + ended.SystemTime()).Round(time.Second), most>>20)
	if most > comebackMemory {
		t.Errorf("the province may take %d MiB", comebackMemory>>20)
	}
	province.begun(t)
	for _, id := range saved {
		if _, err := province.page.get("dossiers", id); err != nil {
			t.Fatalf("a dossier that was signed for: %v", err)
		}
	}
	if total, err := province.page.total("dossiers", values{}); err != nil || total != len(offices)*comebackSaves {
		t.Errorf("the province lists %d dossiers: %v", total, err)
	}
}

func joinedOffices(t *testing.T, province *place) (all []*place) {
	t.Helper()
	dir := t.TempDir()
	_, communes, _ := places.FindProvince(largestProvince)
	for _, c := range communes[:min(*comeback, len(communes))] {
		all = append(all, &place{name: c.Code, dir: filepath.Join(dir, c.Code)})
	}
	eachOffice(t, all, func(t *testing.T, _ int, office *place) {
		told(t, "một mật khẩu\n", "new", "--practice", "--dir", office.dir,
			"--commune", office.name, "--officer", "Nông Thị Hoa", "--password-stdin")
	})
	for some := range slices.Chunk(all, 24) { // the key closes by itself after a while
		testkit.Check(t, province.page.ask("POST", "province/certify", values{"passphrase": passphrase}, nil))
		eachOffice(t, some, func(t *testing.T, _ int, office *place) {
			told(t, "", "join", province.invited(t, office.name), "--yes", "--dir", office.dir)
		})
	}
	return all
}

// eachOffice prepares a few offices at a time.
func eachOffice(t *testing.T, all []*place, f func(*testing.T, int, *place)) {
	t.Helper()
	var few errgroup.Group
	few.SetLimit(4)
	for i, office := range all {
		few.Go(func() error {
			if t.Failed() || !t.Run(office.name, func(t *testing.T) { f(t, i, office) }) {
				return errors.New("an office couldn't be prepared")
			}
			return nil
		})
	}
	testkit.Check(t, few.Wait())
}

// comeBack returns the most memory of its own that the province had until all had their receipts.
func comeBack(t *testing.T, province *place, offices []*place) (most int64) {
	t.Helper()
	done := make(chan error)
	go func() {
		var all errgroup.Group
		next := time.NewTicker(time.Minute / 168)
		defer next.Stop()
		for _, office := range offices {
			all.Go(office.deliver)
			<-next.C
		}
		done <- all.Wait()
	}()
	for look := time.Tick(100 * time.Millisecond); ; {
		select {
		case <-look:
			most = max(most, province.process.anonymous())
		case err := <-done:
			testkit.Check(t, err)
			return most
		}
	}
}

// deliver runs an office until the province has signed for all of its saves.
func (p *place) deliver() error {
	defer p.kill()
	if err := p.run(); err != nil {
		return err
	}
	look := time.Tick(3 * time.Second)
	for range 600 {
		<-look
		if s, err := p.page.status(); err != nil || s.Unsent.Count == 0 {
			return err
		}
	}
	return errors.New(p.name + " still has unsent saves after half an hour")
}
