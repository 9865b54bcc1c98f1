//go:build integration

package daemon_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
)

// countsNoPeriod has the routes whose numbers follow the dossiers, and yet are no count for a period.
var countsNoPeriod = map[string]string{
	"POST collections/{c}/search": listsRecords, "POST collections/{c}/export": listsRecords,
	"POST collections/{c}/word": listsRecords, "POST collections/{c}/word/preview": listsRecords,
	"POST find": listsRecords, "GET figures/{id}/rows": listsRecords, "GET overview/overdue": listsRecords,
	"GET reminders": listsRecords,

	"GET portal/systems":    "It gives the reach itself.",
	"GET province/progress": "It counts how much the offices use the program.",
}

const listsRecords = "It lists stored records, and its total is that list's length."

var (
	anyNumber = regexp.MustCompile(`"\w+":-?[\d.]+`)
	markedEnd = regexp.MustCompile(`"until":"[\d-]*","says"`) // A recent list's flag would stand between the two.
)

// answers returns the body of each request that succeeds.
func (o *agedOffice) answers(n *stillNode, requests []growthRequest) map[growthRequest]string {
	o.sync()
	n.settle()
	all := map[growthRequest]string{}
	for _, r := range requests {
		method, _, _ := strings.Cut(r.route, " ")
		if answer := n.serve(n.request(method, o.fillIn(r.path), o.fillIn(r.body))); answer.Code == 200 {
			all[r] = answer.Body.String()
		}
	}
	return all
}

// A route counts dossiers if a list with new ones changes its numbers, and a save that is no dossier doesn't.
func TestEveryRouteThatCountsDossiersSaysWhenTheListsFallShort(t *testing.T) {
	o := newAgedOffice(t, 1)
	importList := func(serial int) {
		list := "Mã hồ sơ;Mã TTHC;Người nộp;Ngày tiếp nhận;Hẹn trả;Tình trạng\n"
		for _, day := range []string{"0520", "0605"} {
			list += fmt.Sprintf("H04.1-49%s-%04d;1.001193;Vi Văn Thử;%s/%s/2049 08:00;10/06/2049 08:00;Đang xử lý\n",
				day, serial, day[2:], day[:2])
		}
		request := object{"content": []byte(list), "apply": true, "sources": object{"H04.1": true}}
		if added := o.office.do("POST", "portal/import", request)["added"]; added != 2.0 {
			t.Fatalf("the list added %v dossiers, want 2", added)
		}
	}
	setReach := func(from, until time.Time) {
		systems, err := portallists.Systems(o.office.Engine())
		must(t, err)
		systems[0].FromMS, systems[0].UntilMS = from.UnixMilli(), until.UnixMilli()
		must(t, portallists.SaveSystem(t.Context(), o.office.Engine(), "Huệ", systems[0]))
	}
	numbers := func(body string) []string {
		isPosition := func(n string) bool { return strings.HasPrefix(n, `"position"`) } // It moves with any save.
		return slices.DeleteFunc(anyNumber.FindAllString(body, -1), isPosition)
	}
	longAgo := o.now().AddDate(-3, 0, 0)
	importList(1)
	for i, n := range []*stillNode{o.office, o.province} {
		n.signIn()
		requests := slices.DeleteFunc(o.requests(n), growthRequest.isJob)
		setReach(longAgo, o.now())
		whole := o.answers(n, requests)
		setReach(longAgo.AddDate(0, 0, -1), o.now())
		control := o.answers(n, requests)
		importList(2 + i)
		setReach(longAgo, longAgo)
		counting := map[string]bool{}
		for r, short := range o.answers(n, requests) {
			before := numbers(control[r])
			follows := slices.Equal(numbers(whole[r]), before) && !slices.Equal(numbers(short), before)
			// These dossiers are nobody's, so they change no officer's month.
			isOfficers := n == o.office && strings.HasPrefix(r.route, "GET scores/{period}")
			if !follows && !isOfficers || countsNoPeriod[r.route] != "" {
				continue
			}
			if counting[r.route] = true; !strings.Contains(short, `"short_sources":[{`) {
				t.Errorf("%s: %s counts dossiers, and doesn't say that the lists end early", n.kind, r)
			}
			if markedEnd.MatchString(whole[r]) {
				t.Errorf("%s: %s says that lists up to today fall short", n.kind, r)
			}
		}
		if t.Log(n.kind, slices.Sorted(maps.Keys(counting))); !counting["GET figures/{id}"] {
			t.Errorf("%s: the test doesn't notice that a figure counts dossiers", n.kind)
		}
	}
}
