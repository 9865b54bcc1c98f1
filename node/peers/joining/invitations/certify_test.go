package invitations

import (
	"bytes"
	"crypto/ed25519"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/peers/joining/admission"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

const baoLam = "01290"

func newAdmittingWorld(t *testing.T) *world {
	w := newWorld(t, "04")
	item := testkit.Must(admission.NewItem(w.key, w.Province.Name, []crdt.Scope{"p/04", "c/" + baoLam}, w.Rand))
	w.AdmissionKey = func() (ed25519.PrivateKey, []byte, error) { return admission.ReadItem(item) }
	return w
}

// authoritiesIn fails unless an office accepts the answer, and returns how many authorities' certificates it has.
func authoritiesIn(t *testing.T, a *Answer, office commune) int {
	t.Helper()
	if _, err := a.Signed(identity.Public(office.key)); a.Waiting() || err != nil {
		t.Fatalf("waits: %v, %v; want the office admitted", a.Waiting(), err)
	}
	return len(slices.DeleteFunc(slices.Clone(a.Certificates), func(c []byte) bool { return !identity.IsAuthority(c) }))
}

func TestOpenUntilIsADateWhateverTheUptime(t *testing.T) {
	w := newWorld(t, "04")
	uptime := 2 * time.Hour
	w.Clock = testkit.Must(clock.Open(clock.Config{System: w.Now, Uptime: func() time.Duration { return uptime }}))
	testkit.Must(w.Open(w.key))
	want := w.now.Add(keyOpen)
	w.now, uptime = w.now.Add(time.Minute), uptime+time.Minute
	if got := w.OpenUntil(); !got.Equal(want) {
		t.Errorf("the key is open until %v; want %v", got, want)
	}
}

func TestAdmissionKeyAdmitsFirstOfficeButNotSecond(t *testing.T) {
	w := newAdmittingWorld(t)
	var byAdmissionKey []bool
	w.Admitting = func(_, _ string, by bool) error { byAdmissionKey = append(byAdmissionKey, by); return nil }
	first, firstCode := newCommune(t, baoLam), w.invite(t, baoLam)[0].Code
	if n := authoritiesIn(t, testkit.Must(first.ask(t, w, firstCode)), first); n != 2 {
		t.Errorf("%d authorities in the first answer; want the admission key and the office's", n)
	}

	testkit.Must(w.Open(w.key)) // Not even the hour after the passphrase admits a second office.
	w.now = w.now.Add(time.Minute)
	second, code := newCommune(t, baoLam), w.invite(t, baoLam)[0].Code
	if !testkit.Must(second.ask(t, w, code)).Waiting() || !w.OpenUntil().IsZero() {
		t.Fatal("a second office is admitted without a person, or the province's key stays open")
	}
	if n := testkit.Must(w.Open(w.key)); n != 1 {
		t.Errorf("%d certified; want 1", n)
	}
	if n := authoritiesIn(t, testkit.Must(second.ask(t, w, code)), second); n != 1 {
		t.Errorf("%d authorities in the second answer; want only the office's", n)
	}
	if !slices.Equal(byAdmissionKey, []bool{true, false}) {
		t.Errorf("recorded %v; want one admission by each key", byAdmissionKey)
	}
}

func TestSignAgainPutsAdmittedOfficeUnderProvincesKey(t *testing.T) {
	w := newAdmittingWorld(t)
	office, code := newCommune(t, baoLam), w.invite(t, baoLam)[0].Code
	testkit.Must(office.ask(t, w, code))
	testkit.Check(t, w.SignAgain(w.key))
	answer := testkit.Must(office.ask(t, w, code))
	own := answer.Certificates[len(answer.Certificates)-1]
	way := testkit.Must(w.dir.Way(office.certs[1]))
	if authoritiesIn(t, answer, office) != 1 || len(way) != 1 || !bytes.Equal(way[0], own) {
		t.Errorf("the way to the office's machine has %d certificates; want the one by the province's key", len(way))
	}
}

func TestUnrecordedAdmissionDoesNotHappen(t *testing.T) {
	w := newAdmittingWorld(t)
	full := errors.New("the audit log is full")
	w.Admitting = func(string, string, bool) error { return full }
	office := newCommune(t, baoLam)
	_, err := office.ask(t, w, w.invite(t, baoLam)[0].Code)
	if _, known := w.dir.ByDevice(office.machine); known || !errors.Is(err, full) {
		t.Errorf("the machine is trusted: %v, and the error is %v", known, err)
	}
}

func TestHeldOfficeWaitsAndItsLetterWorksAfterwards(t *testing.T) {
	for name, w := range map[string]*world{"admission key": newAdmittingWorld(t), "open key": newWorld(t, "04")} {
		held := true
		w.Holds = func(string, bool) (bool, error) { return held, nil }
		testkit.Must(w.Open(w.key))
		office, code := newCommune(t, baoLam), w.invite(t, baoLam)[0].Code
		answer, certified := testkit.Must(office.ask(t, w, code)), testkit.Must(w.Open(w.key))
		if _, known := w.dir.ByDevice(office.machine); known || !answer.Waiting() || certified != 0 {
			t.Errorf("%s: trusted: %v, waits: %v, certified: %d", name, known, answer.Waiting(), certified)
		}
		held = false
		authoritiesIn(t, testkit.Must(office.ask(t, w, code)), office)
	}
}
