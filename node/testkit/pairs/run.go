package pairs

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/testkit"
)

// Office supplies the nodes of an office that has joined a province.
type Office struct {
	Scope    crdt.Scope
	Province *Machine
	// Open opens a new copy of the main machine (0), of the second one (1), or of the province (2).
	Open func(machine int) *Machine
	// Leaders are the sign-in names of two officers with all rights, and Clerks those of four ordinary ones.
	Leaders, Clerks []string
	Now             func() time.Time
	// Tick moves the clock, so that no two saves have the same time.
	Tick func()
}

const provinceCopy = 2

// tester runs trials. It reuses its machines, and gives each run records of its own.
type tester struct {
	Office
	t      testing.TB
	trace  bool
	runs   int
	routes *routeUse
	tried  map[string]bool // the actions of earlier trials, with the kinds of their questions
	worlds map[int]*world  // by their number of machines
}

type world struct {
	province *Machine // It only receives, and is opened when it is first needed.
	machines []*Machine
	subject  *subject
	runs     int
}

func (w *world) close() {
	if w.province != nil {
		w.province.Close()
	}
	for _, m := range w.machines {
		m.Close()
	}
}

// run is one history of a subject, on one machine or on two.
type run struct {
	*tester
	subject  *subject
	machines []*Machine
	word     string            // is in this run's names and natural keys, and in no other's
	records  map[string]string // the paths of the records that the view shows, by their role
	notes    map[string]string // what actions remember, such as IDs
	labels   map[string]string // what the view shows in place of a typed date or number
	original answer            // the primary record when the machines parted

	inOrder    bool // One machine plays the actions of both.
	restricted bool // An action has restricted the primary record.
	attached   bool // An action has attached a file.
}

// start brings a new instance of a subject into a state, on one machine or on two that have synced.
func (tr *tester) start(s *subject, state []string, machines int) *run {
	w := tr.worlds[machines]
	isNew := w == nil || w.subject != s && s.install != nil || w.runs >= min(s.reuse, w.subject.reuse)
	if isNew {
		if w != nil {
			w.close()
		}
		w = &world{subject: s}
		tr.worlds[machines] = w
		for i := range machines {
			m := tr.Open(i)
			m.stale, w.machines = map[string]bool{}, append(w.machines, m)
		}
	}
	w.subject = s
	w.runs++
	tr.runs++
	r := &run{
		tester: tr, subject: s, machines: w.machines, word: wordOf(tr.runs),
		records: map[string]string{}, notes: map[string]string{}, labels: map[string]string{},
	}
	u := r.user(before)
	if isNew {
		for side, m := range r.machines { // A copy has lost its digit, and would give only temporary codes.
			admin := r.user(side)
			admin.put("office/machines/"+m.Device+"/digit", object{"digit": 3 + side})
			admin.mustSucceed("give a digit")
		}
		r.sync()
		if s.install != nil {
			s.install(u)
		}
	}
	if s.begin != nil {
		s.begin(u)
	}
	for _, name := range state {
		u.act(name)
	}
	r.sync()
	if path := r.records[primary]; path != "" {
		r.original = u.get(path)
	}
	u.mustSucceed(fmt.Sprint("reach the state ", state))
	return r
}

// wordOf returns a name that is too unlike the others to be taken for a misspelling of one.
func wordOf(n int) string {
	word := []byte("Q")
	for _, b := range new(sha256.Sum256(fmt.Append(nil, n)))[:9] {
		word = append(word, 'a'+b%26)
	}
	return string(word)
}

// exchange gives each machine the other's entries, and reports whether there were any.
func (r *run) exchange() bool {
	if len(r.machines) == 1 {
		return false
	}
	if r.attached {
		pushFiles(r.t, r.machines[0], r.machines[1])
		pushFiles(r.t, r.machines[1], r.machines[0])
	}
	sent := push(r.t, r.Scope, r.machines[0], r.machines[1])
	return push(r.t, r.Scope, r.machines[1], r.machines[0]) || sent
}

// sync lets the machines work and exchange entries until nothing more happens.
func (r *run) sync() {
	const maxRounds = 10
	for range maxRounds {
		for _, m := range r.machines {
			testkit.Check(r.t, m.Work(r.restricted))
		}
		if !r.exchange() {
			return
		}
	}
	r.t.Fatalf("%s: the machines never stop writing", r.subject.name)
}

// before is the side of what happens before the machines part. The sides 0 and 1 work apart.
const before = 2

// user is an officer at a machine. After a refusal her further requests do nothing, so actions needn't check each.
type user struct {
	*run
	machine *Machine
	officer string
	side    int // Each side types other values.
	acting  bool
	refusal string
}

func (r *run) user(side int) *user {
	return &user{run: r, machine: r.machines[side%len(r.machines)], officer: r.Leaders[side%2], side: side}
}

func (u *user) call(method, path string, body any) answer {
	if u.refusal != "" {
		return answer{}
	}
	u.Tick()
	w := u.machine.request(u.machine.session(u.t, u.officer), method, path, body)
	if u.trace && method != "GET" {
		u.t.Logf("%s: %s %s %.300s: %d", u.officer, method, path, fmt.Sprint(body), w.Code)
	}
	if w.Code >= http.StatusInternalServerError || w.Code == http.StatusUnauthorized {
		u.t.Errorf("%s: %s %s: %s", u.subject.name, method, path, w.Body)
	}
	if w.Code >= http.StatusMultipleChoices {
		u.refuse(fmt.Sprintf("%s %s: %s", method, path, strings.TrimSpace(w.Body.String())))
		return answer{}
	}
	if u.acting && method != "GET" {
		u.routes.note(method, path)
	}
	return decode(u.t, w)
}

func (u *user) get(path string) answer            { return u.call("GET", path, nil) }
func (u *user) post(path string, body any) answer { return u.call("POST", path, body) }
func (u *user) put(path string, body any) answer  { return u.call("PUT", path, body) }

// peek reads what an officer may or may not be shown. Its value is nil if she isn't.
func (u *user) peek(officer, path string) answer {
	return (&user{run: u.run, machine: u.machine, officer: officer}).get(path)
}

func (u *user) refuse(reason string) {
	if u.refusal == "" {
		u.refusal = reason
		if u.trace {
			u.t.Log("refused: ", reason)
		}
	}
}

// need refuses an action that the page wouldn't offer, or would warn of.
func (u *user) need(holds bool, what string) {
	if !holds {
		u.refuse("it needs " + what)
	}
}

func (u *user) mustSucceed(what string) {
	if u.refusal != "" {
		u.t.Fatalf("%s: %s: %s", u.subject.name, what, u.refusal)
	}
}

// act takes an action, and reports whether it was accepted.
func (u *user) act(name string) bool {
	i := slices.IndexFunc(u.subject.actions, func(a action) bool { return a.name == name })
	if i < 0 {
		u.t.Fatalf("%s has no action %q", u.subject.name, name)
	}
	u.acting = u.side != before
	u.subject.actions[i].do(u)
	testkit.Check(u.t, u.machine.Work(u.restricted))
	return u.refusal == ""
}

// fromProvince has the province send something, and delivers it.
func (u *user) fromProvince(path string, body any) answer {
	admin := &user{run: u.run, machine: u.Province}
	sent := admin.post(path, body)
	admin.mustSucceed("send from the province")
	push(u.t, u.Scope, u.Province, u.machine)
	return sent
}

// says returns a text that only this side types.
func (u *user) says() string { return u.word + " " + []string{"An", "Bình", "Cúc"}[u.side] }

// day returns a date some days from today.
func (u *user) day(days int) string {
	return u.Now().In(u.machine.Pack().Zone()).AddDate(0, 0, days).Format(time.DateOnly)
}

// typed makes the view tell this side's date or number from others, which it ignores.
func (u *user) typed(value string) string {
	u.labels[value] = fmt.Sprint("typed by side ", u.side)
	return value
}
