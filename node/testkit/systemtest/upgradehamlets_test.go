//go:build linux && integration && ondemand

package systemtest

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
	"github.com/vungxa/vungxa/node/testkit"
)

const askedHamlet, askedTitle = "Nà Pồng", "Gia súc chết rét"

// upgradeHamlets has a laptop ask a hamlet while the last release runs the province, then some of its members, the
// office's box and the phone's page.
func upgradeHamlets(t *testing.T) {
	t.Parallel()
	u, phone := foundUpgrade(t), startPhone(t)
	first, second := u.members[0].servePhones(), u.members[1].servePhones()
	u.members[0].do("PUT", "province/public", values{"address": "tracuu.example.org"}, nil)
	u.members[0].do("PUT", "province/public/phones", values{"on": true}, nil)
	u.box.create("hamlets", values{"Ten": askedHamlet})
	waitForAnswer(u, "hamlet-slips", u.box.is, func(all hamletforms.HamletSlips) bool { return all.PhonesOn })
	var slip struct{ Address string }
	u.box.do("POST", "hamlet-slips", values{"hamlet": askedHamlet, "forms": []string{"danger"}}, &slip)
	_, key, _ := strings.Cut(slip.Address, "#")
	phone.do(values{"load": first, "scan": key})
	phone.reaches("the first visit", first, nil)

	u.install(thisRelease, "laptop")
	var request struct{ ID string }
	eventually(t, "the request", func() error {
		return u.laptop.ask("POST", "hamlet-questions", values{
			"title": askedTitle, "due_ms": time.Now().Add(time.Hour).UnixMilli(), "hamlets": []string{askedHamlet},
			"questions": []values{{"label": "Trâu chết", "kind": "number", "unit": "con"}},
		}, &request)
	})
	row := func(m *upgradeMachine, holds func(hamletquestions.HamletRow) bool) {
		t.Helper()
		waitForAnswer(u, "hamlet-questions/"+request.ID, m.is, func(grid hamletquestions.HamletGrid) bool {
			return holds(grid.Rows[0])
		})
	}
	eventually(t, "the old province's receipt", u.laptop.settled)
	row(u.laptop, func(r hamletquestions.HamletRow) bool { return r.Obstacle == "unconfirmed" })
	phone.reaches("the old province", first, nil)

	u.install(thisRelease, "member")
	asked := []string{askedTitle}
	phone.do(values{"form": "danger", "name": "NguyHiem", "value": "flood"})
	phone.reaches("the old page's form at a new member", first, asked, "office")
	phone.do(values{"load": first, "form": "question:" + request.ID, "name": "1", "value": "7"})
	phone.reaches("an answer at an old member", second, asked, "office", "phone")
	phone.reaches("that answer through the old box", first, asked, "office", "office")
	row(u.laptop, func(r hamletquestions.HamletRow) bool { return r.Cells[0].Value == "7" && r.OpenedMS > 0 })

	phone.do(values{"form": "question:" + request.ID, "name": "1", "value": "8"})
	phone.reaches("a correction at an old member", second, asked, "office", "office", "phone")
	phone.do(values{"load": second})
	phone.reaches("that correction from the old page", first, asked, "office", "office", "office")
	isCorrected := func(r hamletquestions.HamletRow) bool { return r.Cells[0].Value == "8" && len(r.Replaced) == 1 }
	row(u.laptop, isCorrected)
	waitForAnswer(u, "hamlet-forms", u.box.is, func(n hamletforms.HamletFormCounts) bool { return n.Waiting == 1 })

	u.install(thisRelease, "province+box")
	row(u.box, isCorrected)
	u.box.do("POST", "hamlet-questions/"+request.ID, values{"action": "close"}, nil)
	phone.do(values{"load": second})
	phone.reaches("the closing", second, nil, "office", "office", "office")
}

// servePhones opens a member's public port, and returns the phones' address there.
func (m *upgradeMachine) servePhones() string {
	port := m.host + ":18742"
	m.command(m.secret(), "province", "web", "--public", port, "--password-stdin")
	return "http://" + port + "/thon/"
}

// scriptedPhone drives testdata/phone.mjs.
type scriptedPhone struct {
	t        *testing.T
	commands *json.Encoder
	answers  *json.Decoder
}

type phoneState struct {
	Hamlet, Trouble  string
	Requests, States []string
}

func startPhone(t *testing.T) scriptedPhone {
	cmd := exec.Command("node", "testdata/phone.mjs", t.TempDir())
	cmd.Stderr = os.Stderr
	in, out := testkit.Must(cmd.StdinPipe()), testkit.Must(cmd.StdoutPipe())
	testkit.Check(t, cmd.Start())
	t.Cleanup(func() {
		testkit.Check(t, in.Close())
		testkit.Check(t, cmd.Wait())
	})
	return scriptedPhone{t, json.NewEncoder(in), json.NewDecoder(out)}
}

func (p scriptedPhone) do(command values) (state phoneState) {
	p.t.Helper()
	testkit.Check(p.t, p.commands.Encode(command))
	testkit.Check(p.t, p.answers.Decode(&state))
	return state
}

// reaches sends to a member until the phone has some open requests, and its forms and answers have some states.
func (p scriptedPhone) reaches(what, site string, requests []string, states ...string) {
	p.t.Helper()
	eventually(p.t, what, func() error {
		got := p.do(values{"send": site})
		if got.Hamlet != askedHamlet || got.Trouble != "" || !slices.Equal(got.Requests, requests) ||
			!slices.Equal(got.States, states) {
			return fmt.Errorf("the phone has %+v", got)
		}
		return nil
	})
}
