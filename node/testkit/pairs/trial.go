package pairs

import (
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
)

// subject is something that two officers can work on.
type subject struct {
	name    string
	reuse   int         // how many runs may share their machines
	install func(*user) // prepares new machines
	begin   func(*user) // makes a new instance
	actions []action
	// states are the states to try besides the first and those that steps reach, as the actions that lead to them.
	states [][]string
	// passing are the facts that its steps replace in turn.
	passing []string
	// show adds to the view what the run's records don't say.
	show func(*user, view)
	// asks returns the questions that the feature asks on its own page.
	asks func(*user) []question
	// unsafe says how a merge breaks the safe reading, or returns "".
	unsafe func(*user, merge) string
}

type action struct {
	name string
	do   func(*user)
	kind actionKind
}

// actionKind says in which states an action is paired. Of a pair's two kinds, the later one in this list decides.
type actionKind int

const (
	step     actionKind = iota // in every state of the workflow; the states that it leads to are explored
	ordinary                   // in an open and a finished state of the workflow, and in each state that its subject lists
	minor                      // in the first state that allows both actions
	optional                   // like minor, but some registers never allow it
	setup                      // in none; it only leads to a state
)

func does(name string, do func(*user)) action { return action{name, do, ordinary} }

// trial is what each of two machines does, from one state. The second machine takes one action.
type trial struct {
	subject *subject
	state   []string
	first   []string
	second  string
}

func (t trial) String() string {
	return fmt.Sprintf("%s/%s/%s/%s", t.subject.name, strings.Join(t.state, ","), strings.Join(t.first, ","), t.second)
}

// passing returns the subject's passing facts if the trial has only steps.
func (t trial) passing() []string {
	for _, a := range t.subject.actions {
		if a.kind != step && (a.name == t.second || slices.Contains(t.first, a.name)) {
			return nil
		}
	}
	return t.subject.passing
}

// pairsOf explores a subject on one machine, and returns the pairs of the actions that are possible in each state.
func (tr *tester) pairsOf(s *subject) (all []trial) {
	seen, paired, refusals := map[string]bool{}, map[[3]string]bool{}, map[string][]string{}
	states := append([][]string{nil}, s.states...)
	for n := 0; n < len(states); n++ {
		state, r := states[n], tr.start(s, states[n], 1)
		workflow, phase := r.workflowState()
		if seen[workflow] = true; n > 0 && n <= len(s.states) {
			phase = fmt.Sprint(state)
		}
		var possible []action
		for _, a := range s.actions {
			if a.kind == setup {
				continue
			}
			if u := r.user(0); !u.act(a.name) {
				refusals[a.name] = append(refusals[a.name], u.refusal)
				continue
			}
			if possible = append(possible, a); a.kind == step && a.name != takeBack {
				if next, _ := r.workflowState(); !seen[next] {
					seen[next], states = true, append(states, append(slices.Clone(state), a.name))
				}
			}
			r = tr.start(s, state, 1)
		}
		for i, a := range possible {
			for _, b := range possible[i:] {
				key := [3]string{a.name, b.name, map[actionKind]string{step: workflow, ordinary: phase}[max(a.kind, b.kind)]}
				if a.name == takeBack || b.name == takeBack { // It is another action after each step.
					key[2] += state[len(state)-1]
				}
				if !paired[key] {
					paired[key], all = true, append(all, trial{s, state, []string{a.name}, b.name})
				}
			}
		}
		r.abandon()
	}
	for _, a := range s.actions {
		if a.kind != optional && len(refusals[a.name]) == len(states) {
			tr.t.Errorf("no state allows %s: %.900s", a.name, fmt.Sprint(slices.Compact(sorted(refusals[a.name]))))
		}
	}
	return all
}

// workflowState returns the primary record's status with the steps that it offers, and whether it is finished.
func (r *run) workflowState() (state, phase string) {
	if r.records[primary] == "" {
		return "", ""
	}
	u := r.user(0)
	record := u.get(r.records[primary])
	u.mustSucceed("read the record")
	c, _ := u.machine.Pack().Collection(record.text("collection"))
	status := object{c.StatusField: record.at("values").value.(object)[c.StatusField]}
	return fmt.Sprint(status, sorted(record.each("moves", "id"))), fmt.Sprint(c.Closed(status), c.IsFrozen(status))
}

// play takes a trial's actions, the second machine's after so many of the first's, and returns the first refusal.
func (r *run) play(t trial, position int) (refusal string) {
	for i, name := range slices.Insert(slices.Clone(t.first), position, t.second) {
		u := r.user(0)
		if i == position {
			u = r.user(1)
		}
		if !u.act(name) && refusal == "" {
			refusal = name + ": " + u.refusal
		}
	}
	return refusal
}

// orders runs a trial's actions on one machine, in every order that keeps each officer's own.
func (tr *tester) orders(t trial) (all []outcome) {
	for position := range len(t.first) + 1 {
		r := tr.start(t.subject, t.state, 1)
		r.inOrder = true
		o := outcome{refusal: r.play(t, position), view: r.look(0), outside: r.lookFromOutside()}
		if kinds := r.abandon(); len(kinds) > 0 && o.refusal == "" {
			o.refusal = fmt.Sprint("one machine asks about ", kinds)
		}
		all = append(all, o)
	}
	return all
}

// The results of a trial.
const (
	merged     = "merged"
	asked      = "asked"
	impossible = "impossible" // A machine refuses its own part, so there is nothing to merge.
	limited    = "known limit"
	failed     = "failed"
)

// try runs a trial apart, once for each choice and once more for different choices. The earlier machine alternates.
// Where the same actions have had the same questions in another state, it runs only one of those rounds.
func (tr *tester) try(t trial) (result string, f *fault) {
	var orders []outcome
	result = merged
	first := int(crc32.ChecksumIEEE([]byte(t.String())) % 2)
	for n, choices := 0, 0; n < max(2, choices+1); n++ {
		round := n
		if n < 2 {
			round = (first + n) % 2
		}
		r := tr.start(t.subject, t.state, 2)
		m := merge{start: r.look(0), passing: t.passing(), contradicts: t.contradicts()}
		m.isRepeat = slices.Contains(t.first, t.second)
		if r.play(t, (round+1)%2*len(t.first)) != "" {
			r.sync()
			r.abandon()
			return impossible, nil
		}
		if orders == nil {
			orders = tr.orders(t)
		}
		open, f := r.meet(m, orders)
		key := fmt.Sprint(t.subject.name, t.first, t.second)
		for _, q := range open {
			key += q.kind
			result, choices = asked, max(choices, len(q.choices))
		}
		if f == nil && len(open) > 0 && round == max(choices, 1) {
			f = r.settleApart(open[0])
		} else if f == nil {
			f = r.settle(open, round)
		}
		if f != nil {
			r.sync()
			r.abandon()
			return failed, f
		}
		if n == 0 && tr.tried[key] {
			break
		}
		tr.tried[key] = true
	}
	return result, nil
}

// meet syncs machines that have worked apart, judges the result, and returns their questions.
func (r *run) meet(m merge, orders []outcome) (open []question, f *fault) {
	m.sides = [2]view{r.look(0), r.look(1)}
	r.exchange()
	for side := range r.machines { // A restriction must hold before any sweep has run.
		if role := r.user(side).leak(); role != "" {
			return nil, &fault{unsafe, "the accused officer reads a record", role}
		}
	}
	if m.view, open, f = r.agreed(); f != nil {
		return nil, f
	}
	m.outside = r.lookFromOutside()
	for _, q := range open {
		m.questions = append(m.questions, q.kind)
	}
	if r.trace {
		r.t.Logf("one machine: %v\napart: %v\nmerged: %v\nquestions: %v", orders, m.sides, m.view, m.questions)
	}
	if len(open) > 0 && r.subject.unsafe != nil {
		if how := r.subject.unsafe(r.user(0), m); how != "" {
			return nil, &fault{unsafe, how, m.view.describe(m.start)}
		}
	}
	return open, judge(m, orders)
}
