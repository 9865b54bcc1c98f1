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

// eventuallySays repeats a command until it prints a sentence.
func eventuallySays(t *testing.T, sentence string, args ...string) {
	t.Helper()
	eventually(t, sentence, func() error {
		p := command(t, append(args, "--lang", "en")...)
		if p.code(t); !strings.Contains(p.out.String(), sentence) {
			return fmt.Errorf("it says %s %s", tail(p.out.String(), 500), p.err.String())
		}
		return nil
	})
}

// The province is put back, and grows to three members while its notice is open. The notice is then closed before the
// forgotten office has called, so its letter admits a rival after all.
func TestMembersAdmitNobodyAfterARollbackAndRevokeARival(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 0, t.TempDir)
	first := c.members[0]
	told(t, passphrase+"\n", "province", "admission", "on", "--dir", first.dir)
	letter := first.invited(t, smallCommunes[0])
	first.kill()
	putBack := (&workingDay{cluster: c}).snapshot(first)
	c.must(first.run())
	office := founded(t, t.TempDir(), "office", smallCommunes[0])
	told(t, "", "join", letter, "--yes", "--dir", office.dir)
	dossier := office.dossier(t, "Lý Văn Mẫu")
	first.has(t, dossier)
	office.kill()
	first.kill()

	putBack()
	c.must(first.run())
	c.add(first)
	c.add(first)
	third := c.members[2]
	eventuallySays(t, "member-1 has gone back in time", "province", "list", "--dir", third.dir)
	rival := founded(t, t.TempDir(), "rival", smallCommunes[0])
	other := founded(t, t.TempDir(), "other", smallCommunes[1])
	command(t, "join", letter, "--yes", "--dir", rival.dir, "--lang", "en").says(t, 0, "still has to certify it")
	command(t, "join", third.invited(t, smallCommunes[1]), "--yes", "--dir", other.dir, "--lang", "en").
		says(t, 0, "still has to certify it")
	first.answersWith(t, "node/rollback", "Waiting to be admitted: ")

	c.must(first.page.ask("POST", "node/rollback/close", values{}, nil))
	for _, o := range []*place{rival, other} {
		eventuallySays(t, "has joined", "join", "--dir", o.dir)
	}
	third.has(t, rival.dossier(t, "Hoàng Thị Mẫu"))
	c.must(office.run())
	verdict := values{"accept": true, "revoke_rivals": true, "passphrase": passphrase}
	c.must(third.page.ask("PUT", "province/handed-back/offices/"+third.contestedOffice(t), verdict, nil))
	for _, member := range c.members {
		member.has(t, dossier)
	}
	eventually(t, "the rival's revocation", func() error {
		if p := command(t, "join", "--dir", rival.dir); p.code(t) == 0 {
			return errors.New("it still takes itself for joined")
		}
		return nil
	})
	if _, err := rival.page.get("dossiers", dossier.ID); err == nil {
		t.Error("the rival has the real office's dossier")
	}
}

func TestCentreThatWasPutBackAdmitsNoProvinceByAUsedLetter(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	centre := server(t, dir, "centre", "centre", "new", "--practice")
	told(t, passphrase+"\n", "centre", "admission", "on", "--dir", centre.dir)
	letter := centre.letterTo(t, "04")
	centre.kill()
	putBack := (&workingDay{cluster: &cluster{T: t}}).snapshot(centre)
	testkit.Check(t, centre.run())
	north := server(t, dir, "north", "province", "new", "--practice", "--province", "04")
	command(t, "join", letter, "--yes", "--dir", north.dir, "--lang", "en").says(t, 0, "has joined Trung ương")
	north.kill()
	centre.kill()
	putBack()
	testkit.Check(t, centre.run())

	rival := server(t, dir, "rival", "province", "new", "--practice", "--province", "04")
	command(t, "join", letter, "--yes", "--dir", rival.dir, "--lang", "en").says(t, 0, "still has to certify it")
	eventuallySays(t, "Call the province before you certify it.", "centre", "list", "--dir", centre.dir)
	testkit.Check(t, north.run())
	path := "province/handed-back/offices/" + centre.contestedOffice(t)
	testkit.Check(t, centre.page.ask("PUT", path, values{"accept": true, "revoke_rivals": true}, nil))
	testkit.Check(t, centre.page.ask("POST", "node/rollback/close", values{}, nil))
	command(t, "join", letter, "--yes", "--dir", rival.dir, "--lang", "en").says(t, 1, "has replaced this invitation")
}

// contestedOffice waits until a server lists one forgotten office with one rival, and returns its ID.
func (p *place) contestedOffice(t *testing.T) string {
	t.Helper()
	var listed restore.HandedBack
	eventually(t, "the forgotten office", func() error {
		err := p.page.ask("GET", "province/handed-back", nil, &listed)
		if err == nil && (len(listed.Offices) != 1 || len(listed.Offices[0].Rivals) != 1) {
			err = fmt.Errorf("it lists %+v", listed)
		}
		return err
	})
	return listed.Offices[0].ID
}
