//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/server/province/restore"
	"github.com/vungxa/vungxa/node/testkit"
)

// answersWith waits until a node's answer contains a text.
func (p *place) answersWith(t *testing.T, path, text string) {
	t.Helper()
	eventually(t, text+" at "+p.name, func() error {
		var answer any
		err := p.page.ask("GET", path, nil, &answer)
		if err == nil && !strings.Contains(fmt.Sprint(answer), text) {
			err = fmt.Errorf("it has %v", answer)
		}
		return err
	})
}

// The survivor's directory is from before a question was asked and an office was admitted, and there are no backups.
func TestRecoveredMemberGetsDecisionsAndOfficesHandedBack(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, t.TempDir)
	first, asked, survivor := c.members[0], c.offices[0], c.place()
	c.add(first)
	told(t, "", "province", "member", "join", c.code(first), "--dir", survivor.dir, "--machine", survivor.name,
		"--listen", testkit.Loopback()+":18703") // Offices join at the next port, as with a real server.
	survivor.begun(t)
	c.members = append(c.members, survivor)
	c.whole()
	c.known()
	survivor.kill()
	putBack := (&workingDay{cluster: c}).snapshot(survivor)
	c.back(survivor)

	const question = "Cầu còn đi được không?"
	c.must(first.page.ask("POST", "province/asks", values{"kind": "question", "text": question, "due": "2090-01-01"}, nil))
	asked.answersWith(t, "asks", question)
	told(t, passphrase+"\n", "province", "certify", "--dir", first.dir, "--password-stdin")
	joiner := c.office(first, smallCommunes[1])
	c.offices = append(c.offices, joiner)
	c.known()
	for _, p := range []*place{asked, joiner, first, c.members[1], survivor} {
		p.kill()
	}

	putBack()
	c.must(survivor.run())
	c.recover(survivor)
	survivor.kill()
	c.must(errors.Join(survivor.run(), asked.run(), joiner.run()))
	saved := joiner.dossier(t, "Lý Văn Mẫu")
	var listed restore.HandedBack
	eventually(t, "the question and the office", func() error {
		err := survivor.page.ask("GET", "province/handed-back", nil, &listed)
		if err == nil && (len(listed.Offices) != 1 || len(listed.Decisions) != 1) {
			err = fmt.Errorf("it lists %+v", listed)
		}
		return err
	})
	list := testkit.Must(begin("province", "list", "--dir", survivor.dir, "--lang", "en"))
	t.Cleanup(list.kill)
	list.says(t, 0, " waits to be taken back\n")
	c.must(survivor.page.ask("PUT", "province/handed-back/offices/"+listed.Offices[0].ID, values{"accept": true}, nil))
	survivor.has(t, saved)
	verdict := values{"accept": true, "communes": smallCommunes[1:]}
	c.must(survivor.page.ask("PUT", "province/handed-back/decisions/"+listed.Decisions[0].ID, verdict, nil))
	joiner.answersWith(t, "asks", question)
}
