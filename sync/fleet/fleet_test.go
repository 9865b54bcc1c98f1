package fleet

import (
	"crypto/ed25519"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
)

var (
	device = crdt.Device{1, 2, 3}
	other  = crdt.Device{4}
	key    = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	hanoi  = time.FixedZone("+07", 7*3600)
)

func sign(m []byte) []byte { return ed25519.Sign(key, m) }

func at(day, hour int) time.Time { return time.Date(2026, 11, day, hour, 0, 0, 0, hanoi) } // 2026-11-02 is a Monday

func run(t *testing.T, from uint64, beats ...Beat) *Run {
	t.Helper()
	r, err := Sign(device, from, 0, beats, sign)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// A machine in trouble that says everything at once stays below the budget, also when a
// neighbour brings it.
func TestAHeartbeatStaysWithinItsBudget(t *testing.T) {
	b := Beat{
		AtMin: 29_800_000, UpMin: 40_000, Starts: 900, Cuts: 300, OffMin: 20_000, Bye: 1, Unsent: 5000, OldestMin: 60_000, Full: 97, FreeMiB: 60_000,
		BackupDay: 200, Keys: KeysPassword, Conflicts: 100, Refused: 4, Saves: 200_000, Version: "v1.12.3",
	}
	r := run(t, 2000, b)
	own, err := r.Word(device)
	if err != nil {
		t.Fatal(err)
	}
	if frame := 5; len(r.Bytes)+frame > 160 {
		t.Errorf("a beat takes %d bytes, %d by its own machine", len(r.Bytes)+frame, len(own)+frame)
	}
	t.Logf("the first 16 fields: %d bytes, %d by its own machine", len(r.Bytes)+5, len(own)+5)
	quiet, err := run(t, 2000, Beat{AtMin: 29_800_000, UpMin: 400, Starts: 9, Full: 40, FreeMiB: 60_000, BackupDay: 3, Keys: KeysFile, Saves: 2000, Version: "v1.12.3"}).Word(device)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("a quiet machine: %d bytes", len(quiet)+5)

	b.Single, b.LostFiles, b.TimeHeld, b.MainLocked, b.Damaged, b.DailyBackup = 1, 1000, 1, 1, 1000, 1
	b.Generation, b.FilesWait, b.Codes, b.Readiness, b.OpenItems = Generation, 1, 1<<63, Unready, 1<<16-1
	for i, field := range b.fields() {
		if reflect.ValueOf(field).Elem().IsZero() {
			t.Errorf("field %d is missing from the measurement", i)
		}
	}
	size := len(run(t, 2000, b).Bytes) + 5
	if t.Logf("everything: %d bytes", size); size > 200 {
		t.Error("that is over the budget of 200")
	}
}

func TestARunComesBackAsItWasSigned(t *testing.T) {
	var beats []Beat
	for n := range uint64(300) {
		beats = append(beats, Beat{AtMin: 29_800_000 + 60*n, UpMin: 60 * n, Starts: 2, Unsent: n % 3, Full: 50, FreeMiB: 9000 - n, Version: "v1.2.3"})
	}
	r := run(t, 7, beats...)
	word, err := r.Word(device)
	if err != nil || len(word) > MaxWord {
		t.Fatalf("%d bytes, %v", len(word), err)
	}
	read, err := Read(word, device, other)
	got, ok := read.(*Run)
	if err != nil || !ok || !got.Verify(key.Public().(ed25519.PublicKey)) {
		t.Fatalf("read %v, %v", read, err)
	}
	if got.From != 7 || !slices.Equal(got.Beats, beats[:len(got.Beats)]) || len(got.Beats) < 40 {
		t.Errorf("%d beats from %d came back", len(got.Beats), got.From)
	}
	if got, _ := Read(word, other, device); got.(*Run).Verify(key.Public().(ed25519.PublicKey)) {
		t.Error("another machine said it as its own")
	}
	t.Logf("%d beats in %d bytes", len(got.Beats), len(word))
	word[len(word)/2] ^= 1
	if read, err := Read(word, device, other); err == nil && read.(*Run).Verify(key.Public().(ed25519.PublicKey)) {
		t.Error("a changed run was believed")
	}
}

// A gap is seen, asked for, and filled; what is gone isn't asked for again.
func TestGapsAreFilledInOrder(t *testing.T) {
	m, _ := Machine{}.Take(run(t, 1, Beat{AtMin: 10}), at(2, 8), true)
	m, _ = m.Take(run(t, 9, Beat{AtMin: 90}), at(2, 9), true)
	if first, last := m.Held.Gap(); first != 2 || last != 8 {
		t.Fatalf("the gap is %d to %d", first, last)
	}
	m, news := m.Take(run(t, 4, Beat{AtMin: 40}, Beat{AtMin: 50}), at(2, 9), true)
	if len(news) != 2 || m.Last.Number != 9 {
		t.Errorf("%d are new, the newest is %d", len(news), m.Last.Number)
	}
	m = m.Gone(Gone{First: 2, Last: 3})
	if first, last := m.Held.Gap(); first != 6 || last != 8 {
		t.Errorf("then the gap is %d to %d", first, last)
	}
}

// Was off, measured late and no data are three different things.
func TestATimelineTellsSilencesApart(t *testing.T) {
	h := func(n, at, up, starts, off, got uint64) Heard {
		return Heard{Beat: Beat{AtMin: at, UpMin: up, Starts: starts, OffMin: off}, Number: n, GotMin: got}
	}
	got := Timeline([]Heard{h(1, 1000, 1000, 1, 0, 1000), h(2, 1600, 100, 2, 300, 1600), h(3, 2000, 500, 2, 0, 9000), h(6, 5000, 3500, 2, 0, 5000)}, 5100, 6000)
	want := []Stretch{{On, 0, 1200}, {Off, 1200, 1500}, {On, 1500, 1600}, {OnLate, 1600, 2000}, {Nothing, 2000, 3500}, {On, 3500, 5100}, {Nothing, 5100, 6000}}
	if !slices.Equal(got, want) {
		t.Errorf("got  %v\nwant %v", got, want)
	}
}

// An office that always comes on Fridays is late on a Friday evening, not before.
func TestAnOfficeIsJudgedByItsHabits(t *testing.T) {
	var fridays, market, daily, always Hours
	for day := 1; day <= 42; day++ {
		now := at(day, 9)
		for h := range 24 {
			always.Mark(at(day, h))
		}
		if now.Weekday() == time.Friday {
			fridays.Mark(now)
		}
		if day%5 == 0 {
			market.Mark(now)
		}
		if w := now.Weekday(); w != time.Saturday && w != time.Sunday {
			for h := 7; h < 17; h++ {
				daily.Mark(at(day, h))
			}
		}
	}
	for _, c := range []struct {
		name  string
		hours Hours
		last  int // of November
		on    map[int]State
	}{
		{"fridays", fridays, 27, map[int]State{30: Well, 33: Well, 35: Late, 37: Silent}},
		{"market", market, 30, map[int]State{33: Well, 35: Well, 37: Silent}},
		{"always", always, 40, map[int]State{40: Well, 41: Silent}},
		{"daily", daily, 27, map[int]State{28: Well, 30: Late, 32: Silent}},
	} {
		got, ok := Propose(c.hours, Hours{}, at(42, 20))
		if !ok || !got.Good() {
			t.Errorf("%s: no contract: %+v", c.name, got)
			continue
		}
		for day, want := range c.on {
			s := got.Judge(Known{Joined: at(1, 0), Last: at(c.last, 9), Set: true}, at(day, 20))
			if s.State != want {
				t.Errorf("%s, %+v: on day %d it is %s since %s; want %s", c.name, got, day, s.State, s.Since, want)
			}
		}
	}
}

// A line that is there for a minute of every five changes nothing.
func TestStatesDontFlicker(t *testing.T) {
	changes, before := 0, State("")
	last := at(2, 8)
	for now := at(2, 8); now.Before(at(6, 8)); now = now.Add(time.Minute) {
		if now.Minute()%5 == 0 {
			last = now
		}
		s := Usual.Judge(Known{Joined: at(1, 0).AddDate(-1, 0, 0), Last: last, Set: true}, now)
		if s.State != before {
			before, changes = s.State, changes+1
		}
	}
	if changes != 1 {
		t.Errorf("%d changes of state in four days; want one, to well", changes)
	}
}

func TestATroubleLastsUntilItIsOver(t *testing.T) {
	states, troubled := []bool{}, Troubles(nil)
	for _, full := range []uint64{80, 89, 91, 89, 90, 86, 85, 89} {
		troubled = troubled.Then(Heard{Beat: Beat{Full: full}})
		_, there := troubled[TroubleDisk]
		states = append(states, there)
	}
	if want := []bool{false, false, true, true, true, true, false, false}; !slices.Equal(states, want) {
		t.Errorf("got %v, want %v", states, want)
	}
}
