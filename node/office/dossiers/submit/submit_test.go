package submit_test

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/dossiers/submit/dvcqg"
	"github.com/vungxa/vungxa/node/office/dossiers/submit/testauthority"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

const (
	scope = crdt.Scope("c/01290")
	wait  = 10 * time.Minute
)

var (
	monday   = time.Date(2026, 11, 23, 2, 30, 0, 0, time.UTC)
	adapters = submit.Adapters{dvcqg.Adapter()}
)

// world is an office and its province on real engines, and the test authority, under one clock.
type world struct {
	t           *testing.T
	box, hub    *engine.Bare
	office      submit.Office
	sender      *submit.Sender
	authority   *testauthority.Authority
	set         submit.Settings
	passed      atomic.Int64
	blind       atomic.Bool
	index       uint64
	beforeSave  func()
	mu          sync.Mutex // guards the rest
	faults      []testauthority.Fault
	steps, dies int // the sender's process ends at that step
	die         func()
}

func (w *world) must(err error) {
	w.t.Helper()
	testkit.Check(w.t, err)
}

func (w *world) now() time.Time { return monday.Add(time.Duration(w.passed.Load())) }

func newWorld(t *testing.T) *world {
	w := &world{t: t}
	w.box, w.hub = w.open(identity.RoleBox), w.open(identity.RoleHub)
	w.office = submit.Office{Records: w.box, Save: w.box.Save, Adapters: adapters}
	w.authority = &testauthority.Authority{Now: w.now, Late: wait / 2, Fault: w.fault, Blind: w.blind.Load, Step: func(string, bool) { w.step() }}
	var serving sync.Mutex // a dead sender's request is over before the next sender's begins
	server := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, in *http.Request) {
		serving.Lock()
		defer serving.Unlock()
		w.authority.ServeHTTP(out, in)
	}))
	t.Cleanup(server.Close)
	w.set = submit.Settings{
		Adapter: adapters[0].ID, SignIn: server.URL + testauthority.SignInPath,
		Address: server.URL + testauthority.ServicePath,
		User:    testauthority.User, Password: testauthority.Password, Unit: testauthority.Unit, WaitS: int(wait.Seconds()),
	}
	w.sender = w.newSender()
	return w
}

func (w *world) open(role identity.Role) *engine.Bare {
	key := testkit.Must(identity.NewKey(rand.Reader))
	return testkit.Engine(w.t, key, engine.Config{Role: role, Scopes: []crdt.Scope{scope}, Now: w.now})
}

func (w *world) newSender() *submit.Sender {
	return submit.NewSender(submit.Config{
		Engine: w.hub, SaveIn: w.saveIn, Scopes: []crdt.Scope{scope}, Adapters: adapters, Now: w.now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler),
		Share: func(_ context.Context, kind, name string, b []byte) error { return w.hub.StoreLocal(kind, name, b) },
	})
}

func (w *world) saveIn(ctx context.Context, saves []engine.Save) ([][]crdt.RecordID, error) {
	if f := w.beforeSave; f != nil {
		w.beforeSave = nil
		f()
	}
	w.step()
	for _, s := range saves {
		segment, _, err := w.hub.Compose(ctx, s)
		if err != nil || segment == nil {
			return nil, err
		}
		w.index++
		w.must(w.hub.ApplySegments(w.index, []*wire.Segment{segment}))
	}
	w.step()
	return nil, ctx.Err()
}

// step counts the moments before and after each commit and each request.
func (w *world) step() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.steps++; w.steps == w.dies {
		w.die()
	}
}

func (w *world) fault(string) (f testauthority.Fault) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.faults) > 0 {
		f, w.faults = w.faults[0], w.faults[1:]
	}
	return f
}

func (w *world) play(dies int, faults ...testauthority.Fault) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.steps, w.dies, w.faults = 0, dies, faults
}

// meet gives each what the other has written.
func (w *world) meet() {
	for _, way := range [][2]*engine.Bare{{w.box, w.hub}, {w.hub, w.box}} {
		theirs, err := way[0].Heads(scope)
		w.must(err)
		ours, err := way[1].Heads(scope)
		w.must(err)
		for log, head := range theirs {
			for at := ours[log].Seq; at < head.Seq; {
				s, err := way[0].Segment(log, at, head.Seq)
				w.must(err)
				w.must(way[1].Ingest(w.t.Context(), []*wire.Segment{s}))
				at = s.Last()
			}
		}
	}
}

func (w *world) switchOn() *world {
	w.must(w.sender.Configure(w.t.Context(), "tinh", w.set))
	w.meet()
	return w
}

// pass lets time go by and the sender work. One that dies is replaced by a new one.
func (w *world) pass(after time.Duration) {
	w.meet()
	w.passed.Add(int64(after))
	ctx, die := context.WithCancel(w.t.Context())
	defer die()
	w.mu.Lock()
	w.die = die
	w.mu.Unlock()
	if _, err := w.sender.Pass(ctx); ctx.Err() != nil {
		w.sender = w.newSender()
	} else {
		w.must(err)
	}
	w.meet()
}

func (w *world) save(id *crdt.RecordID, values map[string]any) crdt.RecordID {
	ids, err := w.box.Save(w.t.Context(), engine.Save{Officer: "lan", Class: crdt.ClassRecords, Changes: []engine.Change{{Collection: submit.Collection, Record: id, Values: values}}})
	w.must(err)
	return ids[0]
}

func (w *world) dossier(but map[string]any) crdt.RecordID {
	values := map[string]any{
		"MaHoSo": "BL-261123-1001", "MaTTHC": "1.001193", "ChuHoSo": "Nông Văn Mẫu", "TrangThaiHoSo": "2", "LoaiDoiTuong": "0", "DiaChi": "Xóm Mẫu",
		"NgayTiepNhan": monday.Add(-72 * time.Hour).UnixMilli(), "NgayHenTra": monday.Add(24 * time.Hour).UnixMilli(),
	}
	maps.Copy(values, but)
	return w.save(nil, values)
}

func (w *world) prepare(id crdt.RecordID, absent bool) error {
	return w.office.Prepare(w.t.Context(), "lan", []crdt.RecordID{id}, absent)
}

func (w *world) prepared() crdt.RecordID {
	id := w.dossier(nil)
	w.must(w.prepare(id, false))
	return id
}

func (w *world) view(id crdt.RecordID) *engine.View {
	v, err := w.box.Get(w.t.Context(), submit.Collection, id)
	w.must(err)
	return v
}

func (w *world) standing(id crdt.RecordID) *submit.Standing {
	s, err := w.office.Standing(w.t.Context(), w.view(id))
	w.must(err)
	return s
}

func (w *world) filed(id crdt.RecordID) (all []testauthority.Filed) {
	code := submit.Code(&engine.View{ID: id, Scope: scope})
	for _, f := range w.authority.Filed() {
		if f.Code == code {
			all = append(all, f)
		}
	}
	return all
}

// want compares what the officer sees, and how often the authority has the dossier.
func (w *world) want(when string, id crdt.RecordID, state submit.State, filed int) {
	w.t.Helper()
	s, has := w.standing(id), w.filed(id)
	if s == nil || s.State != state || len(has) != filed {
		w.t.Fatalf("%s: %+v, filed %d times; want %s and %d", when, s, len(has), state, filed)
	}
	if state == submit.Confirmed && s.Number != has[0].Number && !w.blind.Load() {
		w.t.Fatalf("%s: the number is %q, want %q", when, s.Number, has[0].Number)
	}
}

func TestWhatTheOfficerSeesOfEachFault(t *testing.T) {
	t.Parallel()
	w := newWorld(t).switchOn()
	lost := testauthority.LoseRequest
	for _, c := range []struct {
		faults []testauthority.Fault
		blind  bool
		states string // at once, within the wait, and after each further wait
		filed  int
	}{
		{nil, false, "confirmed confirmed", 1},
		{[]testauthority.Fault{testauthority.LoseAnswer}, false, "confirmed", 1},
		{[]testauthority.Fault{lost}, false, "unknown unknown confirmed", 1},
		{[]testauthority.Fault{testauthority.Delay}, false, "unknown unknown confirmed", 1},
		{[]testauthority.Fault{testauthority.Repeat}, false, "confirmed", 1},
		{[]testauthority.Fault{testauthority.Refuse}, false, "refused refused refused", 0},
		{[]testauthority.Fault{lost, lost, lost, lost, lost}, false, "unknown unknown unknown unknown unknown unknown undecided undecided", 0},
		{nil, true, "confirmed", 1},
		{[]testauthority.Fault{testauthority.LoseAnswer}, true, "unknown unknown undecided undecided", 1},
		{[]testauthority.Fault{lost}, true, "unknown unknown undecided undecided", 0},
	} {
		w.blind.Store(c.blind)
		w.play(0, c.faults...)
		id, name := w.prepared(), fmt.Sprint(c.faults, " blind: ", c.blind)
		w.want(name, id, submit.Prepared, 0)
		var got []string
		for i := range strings.Fields(c.states) {
			w.pass(map[bool]time.Duration{true: 2 * time.Minute, false: wait + time.Second}[i == 1])
			got = append(got, string(w.standing(id).State))
		}
		if strings.Join(got, " ") != c.states {
			t.Errorf("%s: %v, want %s", name, got, c.states)
		}
		w.want(name, id, submit.State(got[len(got)-1]), c.filed)
	}
}

func TestOnceWhereverTheSenderStops(t *testing.T) {
	t.Parallel()
	w := newWorld(t).switchOn()
	const handover = 7 // the first step that a fault bears on
	for fault, first := range map[testauthority.Fault]int{testauthority.None: 1, testauthority.LoseRequest: handover, testauthority.Delay: handover} {
		for dies, reached := first, true; reached; dies++ {
			w.play(dies, fault)
			id := w.prepared()
			for i := 0; i < 20 && w.standing(id).State != submit.Confirmed; i++ {
				w.pass(wait / 3)
			}
			w.want(fmt.Sprintf("%s, stopped at step %d", fault, dies), id, submit.Confirmed, 1)
			w.mu.Lock()
			reached = w.steps >= dies
			w.mu.Unlock()
		}
	}
}

func TestTwoServersThatBothBelieveTheyLead(t *testing.T) {
	t.Parallel()
	w := newWorld(t).switchOn()
	w.play(0, testauthority.Delay)
	id := w.prepared()
	w.beforeSave = func() { // between this one's question and its claim
		_, err := w.newSender().Pass(t.Context())
		w.must(err)
	}
	w.pass(0)
	w.pass(wait + time.Second)
	w.want("at last", id, submit.Confirmed, 1)
}

func TestAPersonDecides(t *testing.T) {
	t.Parallel()
	w := newWorld(t).switchOn()
	w.blind.Store(true)
	w.play(0, testauthority.LoseRequest, testauthority.LoseAnswer, testauthority.LoseAnswer, testauthority.LoseRequest)
	var ids []crdt.RecordID
	for range 4 {
		ids = append(ids, w.prepared())
		w.pass(2 * time.Minute)
	}
	absent, there, found, left := ids[0], ids[1], ids[2], ids[3]
	w.pass(wait + time.Second)
	if err := w.prepare(absent, false); node.CodeOf(err) != node.Conflict {
		t.Errorf("sent again without a look: %v", err)
	}
	w.must(errors.Join(w.prepare(absent, true), w.prepare(absent, true)))
	w.save(&there, map[string]any{"MaTrenCong": "Z98.98-261123-0001"})
	w.pass(0)
	w.want("it wasn't there", absent, submit.Confirmed, 1)
	if s := w.standing(there); s != nil || len(w.filed(there)) != 1 {
		t.Errorf("it was there: %+v", s)
	}
	w.blind.Store(false)
	w.pass(2 * wait)
	w.want("asking works again", found, submit.Confirmed, 1)
	w.want("what a person was given isn't sent without her", left, submit.Undecided, 0)
	w.pass(8 * 24 * time.Hour)
	if again, err := w.sender.Pass(t.Context()); again != 0 || err != nil {
		t.Errorf("after a week it is looked at again in %v, %v", again, err)
	}
}

func TestARefusalIsMendedAndSentAgain(t *testing.T) {
	t.Parallel()
	w := newWorld(t).switchOn()
	w.play(0, testauthority.Refuse)
	id := w.prepared()
	w.pass(0)
	if s := w.standing(id); !strings.Contains(s.Reason, "không thuộc thẩm quyền") || !s.Sendable() {
		t.Errorf("%+v", s)
	}
	w.must(w.prepare(id, false))
	w.pass(0)
	w.want("again", id, submit.Confirmed, 1)
	if err := w.prepare(id, true); node.CodeOf(err) != node.Conflict {
		t.Errorf("a confirmed one is prepared: %v", err)
	}
}

func TestNoInventedDateLeaves(t *testing.T) {
	t.Parallel()
	w := newWorld(t).switchOn()
	for _, but := range []map[string]any{{"NgayTiepNhan": nil}, {"NgayHenTra": nil}, {"TrangThaiHoSo": "9"}, {"NgayHenTra": int64(1)}, {"MaTTHC": "KHAC"}} {
		if id := w.dossier(but); node.CodeOf(w.prepare(id, false)) != node.Conflict || len(w.standing(id).Lacks) == 0 {
			t.Errorf("%v is taken for ready", but)
		}
	}
	id := w.prepared()
	w.save(&id, map[string]any{"NgayHenTra": nil})
	w.pass(0)
	w.want("emptied on its way", id, submit.Held, 0)
	w.save(&id, map[string]any{"NgayHenTra": monday.UnixMilli()})
	w.must(w.prepare(id, false))
	w.pass(time.Hour)
	w.want("mended", id, submit.Confirmed, 1)
	want := map[string]string{
		"MaHoSo": w.standing(id).Code, "SoBienNhan": "BL-261123-1001", "DonViXuLy": "Xã Bảo Lâm", "MaTTHC": "1.001193", "ChuHoSo": "Nông Văn Mẫu",
		"LoaiDoiTuong": "1", "TrangThaiHoSo": "2", "NgayTiepNhan": "20261120093000", "NgayHenTra": "20261123093000",
	}
	got := w.filed(id)[0].Fields
	if maps.DeleteFunc(got, func(_, v string) bool { return v == "" }); !maps.Equal(got, want) {
		t.Errorf("it left as %v, want %v", got, want)
	}
}

func TestOffUntilConfigured(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	if id := w.dossier(nil); w.standing(id) != nil || node.CodeOf(w.prepare(id, false)) != node.Conflict {
		t.Error("submissions are on by themselves")
	}
	w.switchOn()
	for name, change := range map[string]func(*submit.Settings){ // Configure makes no request
		"another version":              func(s *submit.Settings) { s.Adapter = "dvcqg-2020/2" },
		"no address":                   func(s *submit.Settings) { s.Address = "" },
		"in the clear":                 func(s *submit.Settings) { s.Address = "http://cong.invalid/" },
		"a short wait":                 func(s *submit.Settings) { s.WaitS = 1 },
		"the password at another path": func(s *submit.Settings) { s.SignIn, s.Password = s.SignIn+"2", "" },
	} {
		set := w.set
		change(&set)
		if err := w.sender.Configure(t.Context(), "tinh", set); node.CodeOf(err) != node.Invalid {
			t.Errorf("%s: %v", name, err)
		}
	}
	id, typed := w.prepared(), w.prepared()
	w.save(&typed, map[string]any{"MaTrenCong": "Z99.99-261123-0007"})
	w.must(w.sender.Configure(t.Context(), "tinh", submit.Settings{}))
	w.pass(0)
	w.want("switched off", id, submit.Prepared, 0)
	w.set.Password = "sai"
	w.switchOn().pass(0)
	w.want("a wrong password", id, submit.Prepared, 0)
	if o, err := w.sender.Overview(t.Context()); err != nil || o.Waiting != 1 || o.Settings.Password != "" || !strings.HasPrefix(o.Contact.Trouble.VI, "Không đăng nhập được: Cổng từ chối") {
		t.Errorf("%+v, %v", o, err)
	}
	w.set.Password = testauthority.Password
	w.switchOn().pass(0)
	w.want("on again", id, submit.Confirmed, 1)
	if len(w.filed(typed)) > 0 {
		t.Error("one that was typed in by hand is sent too")
	}
}
