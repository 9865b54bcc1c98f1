//go:build linux && integration

package systemtest

import (
	"flag"
	"fmt"
	"net/http/httptest"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/dossiers/submit/testauthority"
)

var submissions = flag.Int("submissions", 0, "kill the province around each request of a submission, and so many times at random")

// killer ends the province's process at a request of the authority's.
type killer struct {
	sync.Mutex
	fault testauthority.Fault // of the next handover
	steps int                 // until the kill: each request has one before and one after its work
	kill  func()
}

func (k *killer) arm(fault testauthority.Fault, steps int, kill func()) {
	k.Lock()
	defer k.Unlock()
	k.fault, k.steps, k.kill = fault, steps, kill
}

func (k *killer) step(string, bool) {
	k.Lock()
	defer k.Unlock()
	if k.steps--; k.steps == 0 {
		k.kill()
	}
}

func (k *killer) next(string) (f testauthority.Fault) {
	k.Lock()
	defer k.Unlock()
	f, k.fault = k.fault, testauthority.None
	return f
}

// TestSubmissionsUnderKill9 kills the province with a dossier on its way. The authority then has
// it once, and the officer has its number.
func TestSubmissionsUnderKill9(t *testing.T) {
	t.Parallel()
	rng, k := chance(t), &killer{}
	portal := &testauthority.Authority{Now: time.Now, Late: time.Second, Fault: k.next, Step: k.step}
	server := httptest.NewServer(portal)
	defer server.Close()
	province, box := joinedPair(t)
	c := &commune{t: t}
	c.must(province.page.ask("PUT", "province/submissions", submit.Settings{
		Adapter: "dvcqg-2020/1", SignIn: server.URL + testauthority.SignInPath, Address: server.URL + testauthority.ServicePath,
		User: testauthority.User, Password: testauthority.Password, Unit: testauthority.Unit, WaitS: 3,
	}, nil))

	type round struct {
		fault testauthority.Fault
		step  int // 1 and 2: signing in; 3 and 4: asking; 5 and 6: handing over; 7 and 8: asking; 0: at random
	}
	rounds := []round{{testauthority.None, 6}}
	if *submissions > 0 {
		rounds = []round{{testauthority.LoseRequest, 5}, {testauthority.Delay, 6}}
		for step := range 8 {
			rounds = append(rounds, round{testauthority.None, step + 1})
		}
	}
	for range *submissions {
		rounds = append(rounds, round{[]testauthority.Fault{testauthority.None, testauthority.LoseRequest, testauthority.LoseAnswer, testauthority.Delay, testauthority.Repeat}[rng.IntN(5)], 0})
	}
	for i, r := range rounds {
		running, asked := province.process, make(chan struct{})
		if r.step > 0 {
			k.arm(r.fault, r.step, running.kill)
		} else {
			k.arm(r.fault, 1, func() { close(asked) })
		}
		d, err := box.page.create("dossiers", values{"MaTTHC": "1.001193", "ChuHoSo": "Nông Văn Mẫu", "NgayHenTra": "2100-01-04T03:00:00Z"})
		c.must(err)
		eventually(t, "submissions at the office", func() error { return box.page.ask("POST", "submissions", values{"dossiers": []string{d.ID}}, nil) })
		if r.step == 0 {
			<-asked
			pause(rng, 40*time.Millisecond)
			running.kill()
		}
		running.code(t)
		c.must(province.run())
		var got struct {
			Submission struct{ State, Code, Number string }
		}
		eventually(t, fmt.Sprint("the number after ", r), func() error {
			if err := box.page.ask("GET", "collections/dossiers/records/"+d.ID, nil, &got); err != nil || got.Submission.State != "confirmed" {
				return fmt.Errorf("%+v: %w", got, err)
			}
			return nil
		})
		if filed := portal.Filed(); len(filed) != i+1 || filed[i].Code != got.Submission.Code || filed[i].Number != got.Submission.Number {
			t.Fatalf("%v: the office has %+v, and the authority %d of %d: %+v", r, got, len(filed), i+1, filed[len(filed)-1])
		}
	}
	var today struct{ Total int }
	if c.must(box.page.ask("GET", "today?heap=official", nil, &today)); today.Total != 0 {
		t.Errorf("%d still wait for the portal", today.Total)
	}
	t.Logf("%d kills, %d dossiers filed", len(rounds), len(portal.Filed()))
}

// joinedPair is a province and an office in it, both running.
func joinedPair(t *testing.T) (province, box *place) {
	dir := t.TempDir()
	province = &place{name: "province", dir: filepath.Join(dir, "province")}
	told(t, "mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--practice", "--dir", province.dir, "--province",
		"04", "--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", ownAddress())
	province.begun(t)
	box = founded(t, dir, "box", "01290")
	told(t, "", "join", province.invited(t, "01290"), "--yes", "--dir", box.dir)
	told(t, passphrase+"\n", "province", "certify", "--dir", province.dir, "--password-stdin")
	box.joined(t)
	return province, box
}
