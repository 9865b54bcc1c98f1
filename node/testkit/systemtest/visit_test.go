//go:build linux && integration

package systemtest

import (
	"regexp"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// seeFromElsewhere signs in at the province on the laptop, which has a line to the box alone.
func seeFromElsewhere(t *testing.T, o opened, pages []*page, totals map[string]int) {
	t.Helper()
	province, laptop := o.Nodes[0], o.Nodes[2]
	var visited struct{ Name, URL string }
	testkit.Check(t, pages[2].ask("POST", "visits", values{"to": "may chu tinh"}, &visited))
	signedIn := command(t, "signin", "--dir", province.Dir)
	code := regexp.MustCompile("#code=[0-9A-Z-]+").FindString(signedIn.out.String())
	p, err := signIn(visited.URL + code)
	testkit.Check(t, err)
	defer p.close()
	if n, err := p.total("dossiers", values{}); err != nil || n != totals["dossiers"] {
		t.Errorf("the province's page, seen on the laptop, has %d dossiers: %v; want %d", n, err, totals["dossiers"])
	}
	if err := p.ask("POST", "visits", values{"to": laptop.Name}, nil); err == nil {
		t.Error("a page that is seen from another machine opens a third one's there")
	}
	command(t, "open", "nobody", "--dir", laptop.Dir).says(t, 1, "nobody")
}
