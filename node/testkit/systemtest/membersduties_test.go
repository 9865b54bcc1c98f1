//go:build linux && integration && ondemand

package systemtest

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/dossiers/submit/testauthority"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// What else a province does, on three members.

// three is a province that has grown, and an office.
func three(t *testing.T) *cluster {
	c := newCluster(t, 1, t.TempDir)
	c.grow()
	return c
}

// TestMembersSubmit kills the leader around each request of a submission. The next one goes on: the
// authority has each dossier once, and the officer its number.
func TestMembersSubmit(t *testing.T) {
	c, k := three(t), &killer{}
	handed := map[string]int{} // guarded by k
	portal := &testauthority.Authority{Now: time.Now, Late: time.Second, Step: k.step, Fault: func(code string) testauthority.Fault {
		k.Lock()
		handed[code]++
		k.Unlock()
		return k.next(code)
	}}
	server := httptest.NewServer(portal)
	defer server.Close()
	set := submit.Settings{
		Adapter: "dvcqg-2020/1", SignIn: server.URL + testauthority.SignInPath, Address: server.URL + testauthority.ServicePath,
		User: testauthority.User, Password: "not the one", Unit: testauthority.Unit, WaitS: 600,
	}
	box, follower := c.offices[0].page, c.but(c.leader())[0]
	submitted := func() string {
		d, err := box.create("dossiers", values{"MaTTHC": "1.001193", "ChuHoSo": "Nông Văn Mẫu", "NgayHenTra": "2100-01-04T03:00:00Z"})
		c.must(err)
		eventually(t, "submissions at the office", func() error { return box.ask("POST", "submissions", values{"dossiers": []string{d.ID}}, nil) })
		return d.ID
	}
	filed := 0
	confirmed := func(id string, handovers int) {
		t.Helper()
		var got struct {
			Submission struct{ State, Code, Number string }
		}
		eventually(t, "the number", func() error {
			if err := box.ask("GET", "collections/dossiers/records/"+id, nil, &got); err != nil || got.Submission.State != "confirmed" {
				return fmt.Errorf("%+v: %w", got, err)
			}
			return nil
		})
		all := portal.Filed()
		k.Lock()
		defer k.Unlock()
		if filed++; len(all) != filed || all[filed-1].Number != got.Submission.Number || handed[got.Submission.Code] != handovers {
			t.Fatalf("the office has %+v after %d handovers, and the authority %d of %d", got, handed[got.Submission.Code], len(all), filed)
		}
	}

	// A member that doesn't lead shows the leader's trouble, and a password mended there counts at once.
	c.must(follower.page.ask("PUT", "province/submissions", set, nil))
	first := submitted()
	for _, p := range c.members {
		eventually(t, "the trouble at "+p.name, func() error {
			var shown struct {
				Province struct{ Trouble struct{ EN string } }
			}
			if err := p.page.ask("GET", "submissions", nil, &shown); err != nil || shown.Province.Trouble.EN == "" {
				return errors.Join(err, errors.New("it shows none"))
			}
			return nil
		})
	}
	set.Password, set.WaitS = testauthority.Password, 6
	c.must(follower.page.ask("PUT", "province/submissions", set, nil))
	confirmed(first, 1)

	for step := range 9 {
		leader, fault, handovers := c.leader(), testauthority.None, 1
		if step == 0 {
			step, fault, handovers = 6, testauthority.LoseRequest, 2
		}
		k.arm(fault, step, leader.process.kill)
		id := submitted()
		leader.process.code(t)
		confirmed(id, handovers)
		c.back(leader)
	}
	t.Logf("9 leaders killed, %d dossiers filed, each once", filed)
}

// TestMembersRelease adds a release at one member, which is then lost with all its files. Another
// sends it in waves, and the office gets it; any member steers those. One that was added when there was a single member is everywhere too.
func TestMembersRelease(t *testing.T) {
	c, key := newCluster(t, 1, t.TempDir), filepath.Join(t.TempDir(), "key")
	made, err := beginWith(passphrase+"\n", "update", "key", "--key", key, "--password-stdin")
	c.must(err)
	made.says(t, 0, "")
	release := func(version string) (folder string) {
		file, content := filepath.Join(t.TempDir(), "program"), make([]byte, 2<<20)
		_, err := rand.Read(content)
		copy(content, fmt.Sprintf("#!/bin/sh\n[ $0 = %s ] && echo vungxa %s\nexit\n", file, version)) // only for who signs: no office changes to it
		c.must(errors.Join(err, os.WriteFile(file, content, 0o700)))
		folder = filepath.Join(t.TempDir(), version)
		told(t, passphrase+"\n", "update", "sign", "--key", key, "--password-stdin", "--version", version, "--out", folder, runtime.GOOS+"/"+runtime.GOARCH+"="+file)
		return folder
	}
	early, late := release("8.0.0"), release("9.0.0")
	told(t, passphrase+"\n", "update", "trust", strings.TrimSpace(made.out.String()), "--password-stdin", "--dir", c.members[0].dir)
	told(t, "", "update", "add", early, "--dir", c.members[0].dir)
	c.grow()
	lost := c.members[2]
	told(t, "", "update", "add", late, "--dir", lost.dir)
	c.wipe(lost)
	c.must(os.RemoveAll(filepath.Join(lost.dir, updates.Dir)))
	c.leader()
	c.must(c.members[1].page.ask("POST", "province/roadmap", values{"do": "release", "version": "9.0.0"}, nil))
	c.shelved(c.offices[0], late)
	c.back(lost)
	for _, p := range c.members {
		c.shelved(p, early)
		c.shelved(p, late)
		var a updates.Response
		c.must(json.Unmarshal([]byte(command(t, "update", "status", "--json", "--dir", p.dir).out.String()), &a))
		if len(a.Releases) != 2 || len(a.Outcomes) != 1 {
			t.Errorf("%s has %+v", p.name, a)
		}
	}
	for i, turn := range [][2]string{{"going", "pause"}, {"paused", "resume"}, {"going", "back"}, {"back", ""}} {
		p := c.members[i%len(c.members)]
		var road struct{ Rollouts []struct{ ID, State string } }
		eventually(t, "the waves at "+p.name, func() error {
			if err := p.page.ask("GET", "province/roadmap", nil, &road); err != nil || len(road.Rollouts) != 1 || road.Rollouts[0].State != turn[0] {
				return fmt.Errorf("%+v; want one that is %s: %w", road, turn[0], err)
			}
			return nil
		})
		if turn[1] != "" {
			c.must(p.page.ask("POST", "province/roadmap", values{"do": turn[1], "rollout": road.Rollouts[0].ID}, nil))
		}
	}
	told(t, "", "update", "offer", "8.0.0", "--all", "--dir", lost.dir) // it has the trusted key again
	c.must(c.members[0].page.ask("POST", "province/roadmap", values{"do": "release", "version": "9.0.0"}, nil))
	told(t, "", "update", "withdraw", "9.0.0", "--all", "--dir", c.members[1].dir)
	c.must(c.members[2].page.ask("POST", "province/roadmap", values{"do": "withdraw", "version": "8.0.0"}, nil))
	for _, version := range []string{"8.0.0", "9.0.0"} {
		var page roadmap.ReleaseProgress
		c.must(c.members[2].page.ask("GET", "province/release?version="+version, nil, &page))
		if page.InWaves != "" || len(page.Communes) != 1 || page.Communes[0].Offered {
			t.Errorf("after both were withdrawn, the page of %s has %+v", version, page)
		}
	}
}

// shelved waits until a node has the parts in a release's folder.
func (c *cluster) shelved(p *place, folder string) {
	c.Helper()
	parts, err := filepath.Glob(filepath.Join(folder, strings.Repeat("?", 64)))
	if err != nil || len(parts) == 0 {
		c.Fatal("no parts", err)
	}
	for _, part := range parts {
		eventually(c.T, filepath.Base(folder)+" at "+p.name, func() error {
			_, err := os.Stat(filepath.Join(p.dir, updates.Dir, filepath.Base(part)))
			return err
		})
	}
}

type changesPage struct {
	Anew     bool
	Changes  []struct{ ID string }
	Position string
}

// changes asks as another program does.
func (p *place) changes(secret, since string) (got changesPage, status int, err error) {
	r, err := http.NewRequest("GET", p.page.url+"api/v0/changes?since="+since, nil)
	if err != nil {
		return got, 0, err
	}
	r.Header.Set("Authorization", "Bearer "+secret)
	answer, err := p.page.http.Do(r)
	if err != nil {
		return got, 0, err
	}
	defer answer.Body.Close()
	if answer.StatusCode == http.StatusOK {
		err = json.NewDecoder(answer.Body).Decode(&got)
	}
	return got, answer.StatusCode, err
}

// TestMembersPrograms has a program follow changes with one token from member to member. Revoked at any,
// it is good at none, and one that is left alone answers no program. No act of an administrator's is
// lost with the member at which it was done.
func TestMembersPrograms(t *testing.T) {
	c := three(t)
	c.hold(c.members...)
	answers := func(p *place, secret, since string, want int) (got changesPage) {
		t.Helper()
		eventually(t, fmt.Sprint(want, " at ", p.name), func() (err error) {
			status := 0
			if got, status, err = p.changes(secret, since); err == nil && status != want {
				err = fmt.Errorf("it answers %d", status)
			}
			return err
		})
		return got
	}
	made := command(t, "token", "new", "ke-toan", "--rights", "read", "--collections", "petitions", "--dir", c.members[0].dir)
	made.says(t, 0, "vxt_")
	secret := strings.TrimSpace(made.out.String())
	command(t, "token", "new", "ke-toan", "--rights", "figures", "--dir", c.members[1].dir, "--lang", "en").says(t, 1, "has a token already")
	since := ""
	for _, p := range c.members {
		got := answers(p, secret, since, http.StatusOK)
		if since = got.Position; !got.Anew || len(got.Changes) != len(c.acked) {
			t.Errorf("%s, asked with another's position: %+v; want all %d anew", p.name, got, len(c.acked))
		}
	}

	away, at := c.members[0], c.members[1]
	away.kill()
	c.leader()
	told(t, "", "token", "revoke", "ke-toan", "--dir", at.dir)
	answers(c.members[2], secret, "", http.StatusUnauthorized)
	at.kill()
	c.members[2].kill()
	c.must(away.run())
	if _, status, err := away.changes(secret, ""); status != http.StatusServiceUnavailable {
		t.Errorf("a member that has missed the revocation answers %d, %v", status, err)
	}
	c.must(errors.Join(at.run(), c.members[2].run()))
	eventually(t, "the revocation at the member that has missed it", func() error {
		_, status, err := away.changes(secret, "")
		if status == http.StatusOK {
			t.Fatal("it takes the token while it catches up")
		} else if err == nil && status != http.StatusUnauthorized {
			err = fmt.Errorf("it answers %d", status)
		}
		return err
	})

	c.whole()
	told(t, "", "token", "new", "tong-dai", "--rights", "figures", "--dir", at.dir)
	c.wipe(at)
	eventually(t, "the act of a member that is lost", func() error {
		var log json.RawMessage
		if err := away.page.ask("GET", "office/acts", nil, &log); err != nil || !strings.Contains(string(log), "tong-dai") {
			return errors.Join(err, errors.New("it isn't there"))
		}
		return nil
	})

	// An act that can't reach the others waits until it is clear that there is no majority.
	c.back(at)
	away.kill()
	c.members[2].kill()
	told(t, "", "signin", "--dir", at.dir)
	if _, status, err := at.changes(secret, ""); status != http.StatusServiceUnavailable {
		t.Errorf("an act was done that lay on one member, which still served: %d, %v", status, err)
	}
}

// TestMembersAttachment keeps two members from storing attachments. The office isn't told that the province
// has one while it lies on the third alone; once it is told, that member and the office may be lost.
func TestMembersAttachment(t *testing.T) {
	c := three(t)
	at, office := c.serving(), c.offices[0].page
	inTheWay := func(p *place) string { return filepath.Join(p.dir, datadir.DirAttachments) }
	for _, p := range c.but(at) {
		c.must(errors.Join(os.RemoveAll(inTheWay(p)), os.WriteFile(inTheWay(p), nil, 0o600)))
	}
	shown := c.attached()
	there := func() error {
		var found struct {
			Items []struct{ ID string }
		}
		var r struct {
			Files []struct {
				There bool `json:"at_province"`
			}
		}
		c.must(office.ask("POST", "collections/petitions/search", values{"limit": 200}, &found))
		for _, item := range found.Items {
			if c.must(office.ask("GET", "collections/petitions/records/"+item.ID, nil, &r)); len(r.Files) > 0 && r.Files[0].There {
				return nil
			}
		}
		return errors.New("the office isn't told")
	}
	shown(at)
	for range 3 {
		c.served("behind the attachment")
	}
	if there() == nil {
		t.Fatal("the office is told that the province has an attachment that one member has")
	}
	for _, p := range c.but(at) {
		c.must(os.Remove(inTheWay(p)))
	}
	next := c.but(at)[0]
	next.kill() // else it leaves its disk in peace for some minutes
	c.must(next.run())
	eventually(t, "the word that it is there", there)
	c.offices[0].kill()
	c.wipe(at)
	shown(next)
	c.must(at.run())
	shown(at)
}

// TestMembersRefuseOlder gives the older program a member's directory. Each command says why it does nothing,
// and changes no file.
func TestMembersRefuseOlder(t *testing.T) {
	if *olderProgram == "" {
		t.Fatal("-older-member is missing; run make members")
	}
	useShippedProgram(t)
	c := three(t)
	p, key, backups := c.members[1], filepath.Join(t.TempDir(), "recovery.key"), t.TempDir()
	told(t, "", "backup", "--dir", p.dir, "--to", backups, "--new-recovery", key)
	p.kill()
	before := c.files(p)
	for _, args := range [][]string{
		{"run", "--dir", p.dir}, {"verify", "--dir", p.dir}, {"dump", "--dir", p.dir}, {"repair", "--dir", p.dir},
		{"repair", "--dir", p.dir, "--from", backups, "--identity", key}, {"backup", "--dir", p.dir, "--to", backups}, {"province", "list", "--dir", p.dir},
		{"restore", "--dir", filepath.Join(t.TempDir(), "new"), "--from", backups, "--identity", key},
	} {
		old, err := start(exec.Command(*olderProgram, append(args, "--lang", "en")...), "")
		c.must(err)
		t.Cleanup(old.kill)
		old.says(t, 1, "node.json")
		if after := c.files(p); !maps.Equal(before, after) {
			t.Fatalf("%s has changed files: %v", args[0], slices.Sorted(maps.Keys(after)))
		}
	}
	c.back(p)
	c.served("after the older program")
	c.hold(p)
}

// TestMembersUpdate updates members one after the other from a program that shares no tokens, while an office
// saves. The last one stops at the first token, and goes on there after its update.
func TestMembersUpdate(t *testing.T) {
	c, earlier := three(t), withoutTokens(t)
	c.work()
	becomes := func(p *place, program string) {
		t.Helper()
		p.kill()
		p.program = program
		c.back(p)
		c.served("after a change of programs")
	}
	for _, p := range c.members {
		becomes(p, earlier)
	}
	last := c.members[2]
	becomes(c.members[0], "")
	becomes(c.members[1], "")
	for c.leader() == last { // which would refuse the token
		becomes(last, earlier)
	}
	made := command(t, "token", "new", "ke-toan", "--rights", "read", "--collections", "petitions", "--dir", c.members[0].dir)
	made.says(t, 0, "vxt_")
	last.process.says(t, 1, "Hãy cập nhật chương trình")
	c.served("without the member that has stopped")
	again, err := last.begin("run", "--dir", last.dir, "--lang", "en")
	c.must(err)
	t.Cleanup(again.kill)
	again.says(t, 1, "Update the program and start it again")
	becomes(last, "")
	c.hold(c.members...)
	if _, status, err := last.changes(strings.TrimSpace(made.out.String()), ""); status != http.StatusOK {
		t.Errorf("the token at the member that was updated last: %d, %v", status, err)
	}
	c.sound(c.members...)
}

// withoutTokens builds this program as it would be if members didn't know that kind of item yet.
func withoutTokens(t *testing.T) string {
	const kinds = "../../server/members/items.go"
	source := testkit.Must(os.ReadFile(kinds))
	before, after, found := strings.Cut(string(source), "c.kinds = kinds")
	if !found {
		t.Fatalf("%s no longer lists the known kinds where this test removes one", kinds)
	}
	const without = `c.kinds = slices.DeleteFunc(kinds, func(kind string) bool { return kind == "token" })`
	return testkit.Must(buildQuick("dev", map[string]string{kinds: before + without + after}))
}

// files are the hashes of all in a node's directory.
func (c *cluster) files(p *place) map[string][32]byte {
	all := map[string][32]byte{}
	c.must(filepath.WalkDir(p.dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		b, err := os.ReadFile(path)
		all[path] = sha256.Sum256(b)
		return err
	}))
	return all
}
