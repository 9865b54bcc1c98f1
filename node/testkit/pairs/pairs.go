package pairs

import (
	"fmt"
	"hash/crc32"
	"maps"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// Options choose the trials.
type Options struct {
	Seed uint64
	// Share is the part of each subject's pairs to run, up to 1.
	Share float64
	// Triples is how many triples to run for each pair that is run.
	Triples float64
	// Sample is the seeded part of the trials so chosen that is run, up to 1. At least one runs for each subject.
	Sample float64
	// Only is a regular expression for the names of subjects, or the full name of one trial, which is then traced.
	Only string
	// Spec is the OpenAPI document, whose writing routes must all be accounted for.
	Spec []byte
}

// Run runs trials, with a subtest for each subject, and logs their counts.
func Run(t *testing.T, office Office, o Options) {
	t.Logf("seed %d", o.Seed)
	tr := &tester{Office: office, routes: newRouteUse(t, o.Spec), worlds: map[int]*world{}, tried: map[string]bool{}}
	defer func() {
		for _, w := range tr.worlds {
			w.close()
		}
	}()
	m := office.Open(0)
	work, settings := registers(m.Pack())
	// Settings come last, because subjects share their machines.
	subjects := slices.Concat(work, officeSubjects(), peopleSubjects(), settingSubjects(), settings)
	m.Close()
	only, total := strings.Split(o.Only, "/"), counts{}
	wanted := regexp.MustCompile("^(" + only[0] + ")$")
	for _, s := range subjects {
		if o.Only != "" && !wanted.MatchString(s.name) {
			continue
		}
		t.Run(s.name, func(t *testing.T) {
			if tr.t, tr.trace = t, len(only) == 4; tr.trace {
				state := strings.FieldsFunc(only[1], func(r rune) bool { return r == ',' })
				tr.tryAll([]trial{{s, state, strings.Split(only[2], ","), only[3]}}, total)
				return
			}
			all := tr.pairsOf(s)
			total["pairs that exist"] += len(all)
			tr.tryAll(o.draw(s, all), total)
		})
	}
	if t.Log("in all: ", total); len(total) == 0 {
		t.Errorf("no subject matches %q", o.Only)
	}
	if o.Only == "" {
		for _, problem := range tr.routes.problems(excuses) {
			t.Error(problem)
		}
	}
}

// draw returns a sample of these: each pair of steps in its first state, a seeded share of all a subject's pairs, and
// some triples.
func (o Options) draw(s *subject, all []trial) (sample []trial) {
	var drawn []trial
	random := rand.New(rand.NewPCG(o.Seed, uint64(crc32.ChecksumIEEE([]byte(s.name)))))
	n := int(math.Ceil(min(o.Share, 1) * float64(len(all))))
	chosen, met := random.Perm(len(all))[:n], map[[2]string]bool{}
	for i, t := range all {
		if pair := [2]string{t.first[0], t.second}; t.passing() != nil && !met[pair] || slices.Contains(chosen, i) {
			met[pair], drawn = true, append(drawn, t)
		}
	}
	for range int(o.Triples*float64(n) + random.Float64()) {
		t := all[random.IntN(len(all))]
		sides := []string{t.first[0], t.second}
		i := random.IntN(2)
		t.first, t.second = []string{sides[i], all[random.IntN(len(all))].first[0]}, sides[1-i]
		drawn = append(drawn, t)
	}
	kept := random.Perm(len(drawn))[:int(math.Ceil(min(o.Sample, 1)*float64(len(drawn))))]
	slices.Sort(kept)
	for _, i := range kept {
		sample = append(sample, drawn[i])
	}
	return sample
}

type counts map[string]int

func (c counts) String() string {
	var parts []string
	for _, name := range slices.Sorted(maps.Keys(c)) {
		parts = append(parts, fmt.Sprint(name, " ", c[name]))
	}
	return strings.Join(parts, "; ")
}

// tryAll runs one subject's trials, and reports each cause of failure once.
func (tr *tester) tryAll(trials []trial, total counts) {
	own, examples, actions := counts{}, map[string]string{}, map[string][]string{}
	for _, t := range trials {
		result, f := tr.try(t)
		if f != nil {
			cause := f.kind + ": " + f.cause
			if reason := limitOf(t, f); reason != "" {
				result, cause = limited, limited+": "+reason
			}
			if examples[cause] == "" {
				examples[cause] = fmt.Sprintf("make pairs ONLY=%s\n%s", t, f.detail)
			}
			actions[cause] = append(actions[cause], strings.Join(t.first, ",")+"/"+t.second)
		}
		name := []string{"pairs: ", "triples: "}[min(len(t.first), 2)-1] + result
		own[name]++
		total[name]++
	}
	for _, cause := range slices.Sorted(maps.Keys(examples)) {
		report := tr.t.Errorf
		if strings.HasPrefix(cause, limited) {
			report = tr.t.Logf
		}
		report("%s (%d trials) %v\n%s", cause, len(actions[cause]), slices.Compact(sorted(actions[cause])), examples[cause])
	}
	tr.t.Log(own)
}
