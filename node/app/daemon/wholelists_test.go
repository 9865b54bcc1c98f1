//go:build integration

package daemon_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/testkit"
)

// longListTitle matches the titles that addLongList gives. The test counts these, and not ids as the program does.
var longListTitle = regexp.MustCompile(`Zq[a-z]{2}\b`)

// addLongList adds more than a page of copies of a register's oldest open record, or else of its latest.
func (o *agedOffice) addLongList(register string) {
	c, _ := o.office.Pack().Collection(register)
	var model sample.Record
	for _, r := range o.sample() {
		if r.Collection == register {
			if model = r; c.Copies == nil && !c.Done(r.Values) {
				break
			}
		}
	}
	var copies []sample.Record
	for i := range access.LongestPage + 1 {
		r := model
		r.Key, r.Values = "", maps.Clone(model.Values)
		r.Values[c.TitleField] = fmt.Sprintf("Zq%c%c", 'a'+i/26, 'a'+i%26)
		delete(r.Values, c.CodeField)
		delete(r.Values, c.OfficialField)
		copies = append(copies, r)
	}
	o.register("long", copies)
}

// highestLimits returns the largest value of the parameter limit for each route that has one.
func highestLimits(t *testing.T) map[string]int {
	var described struct {
		Paths map[string]map[string]struct {
			Parameters []struct {
				Name   string
				Schema struct{ Maximum float64 }
			}
		}
	}
	must(t, json.Unmarshal(testkit.Must(daemon.Spec()), &described))
	limits := map[string]int{}
	for path, methods := range described.Paths {
		for _, p := range methods["get"].Parameters {
			if p.Name == "limit" {
				limits["GET "+strings.TrimPrefix(path, "/api/v0/")] = int(p.Schema.Maximum)
			}
		}
	}
	return limits
}

// exportsDuring returns how many exports the access log gains. After any, it lets the time pass for which a repetition
// wouldn't be logged.
func (o *agedOffice) exportsDuring(read func()) int {
	count := func() (n int) {
		for _, line := range o.office.do("GET", "access?only=exports", nil)["lines"].([]any) {
			if line := line.(object); line["kind"] == "export" {
				repeats, _ := line["repeats"].(float64)
				n += 1 + int(repeats)
			}
		}
		return n
	}
	before := count()
	read()
	gained := count() - before
	if gained > 0 {
		o.nowMS.Add((11 * time.Minute).Milliseconds())
		o.office.signIn()
	}
	return gained
}

func TestEveryReadOfAWholeListIsLoggedAsAnExport(t *testing.T) {
	t.Parallel()
	o := newAgedOffice(t, 1)
	office, limits := o.office, highestLimits(t)
	for _, register := range []string{"dossiers", "tasks", "copies"} {
		o.addLongList(register)
	}
	office.settle()

	long := map[string]bool{}
	for _, r := range o.requests(office) {
		if limit := limits[r.route]; limit > 0 {
			r.path = regexp.MustCompile(`limit=\d+`).ReplaceAllString(r.path, "") + fmt.Sprint("&limit=", limit)
		}
		var titles []string
		exports := o.exportsDuring(func() {
			titles = longListTitle.FindAllString(fmt.Sprint(decodeAnswer(o.answer(office, r).Body.String())), -1)
		})
		if slices.Sort(titles); len(slices.Compact(titles)) > access.LongestPage {
			if long[r.route] = true; exports != 1 {
				t.Errorf("%s returns a whole list, and is logged as %d exports", r, exports)
			}
		}
	}
	t.Log("these return a whole list:", slices.Sorted(maps.Keys(long)))
	if !long["GET today"] || !long["GET changes"] || !long["POST collections/{c}/printed"] {
		t.Error("the test doesn't see the long lists")
	}

	secondPage := object{"limit": 200}
	secondPage["cursor"] = office.do("POST", "collections/tasks/search", secondPage)["next"]
	for name, c := range map[string]struct {
		method, path string
		body         object
		want         int
	}{
		"a short register printed":    {"POST", "collections/letters/printed", object{"whole": true}, 1},
		"a short list read for print": {"POST", "collections/letters/search", object{"whole": true}, 1},
		"a short list on the screen":  {"POST", "collections/letters/search", object{}, 0},
		"the longest page":            {"POST", "collections/tasks/search", object{"limit": 200, "tasks": true}, 0},
		"a page of a book":            {"POST", "collections/tasks/printed", object{}, 0},
		"the page Today":              {"GET", "today?limit=200", nil, 0},
		"a long list's last page":     {"POST", "collections/tasks/search", secondPage, 1},
		"a long book's last page":     {"POST", "collections/tasks/printed", object{"search": secondPage}, 1},
		"a year's last page":          {"GET", "collections/copies/books/2049?offset=200", nil, 1},
		"a figure's last page":        {"GET", "figures/dossiers.open/rows?skip=200&limit=200", nil, 1},
	} {
		if got := o.exportsDuring(func() { office.do(c.method, c.path, c.body) }); got != c.want {
			t.Errorf("%s: %d exports; want %d", name, got, c.want)
		}
	}
	refresh := func() { office.do("GET", "reminders?everyone=true", nil) }
	if got := o.exportsDuring(func() { refresh(); refresh() }); got != 1 {
		t.Errorf("a long list that the page refreshes: %d exports; want 1", got)
	}
}
