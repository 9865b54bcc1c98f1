//go:build linux && integration

package systemtest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

const directivesPath = "directives?limit=20"

// busyProvince has sent a directive, a rule, a question and a request for a report to three offices. The first is
// online, the second has been offline since before, and the third was revoked after it had signed for them.
type busyProvince struct {
	*cluster
	offline       *place
	offlineCode   string
	revokedCode   string
	wentOfflineMS int64
	ask, report   string
}

func newBusyProvince(t *testing.T) *busyProvince {
	c := newCluster(t, 2, t.TempDir)
	first := c.members[0]
	_, communes, _ := places.Members(smallProvince)
	revokedCode := communes[len(communes)-1].Code
	lost := c.office(first, revokedCode)
	c.served("before an office goes offline")
	p := &busyProvince{cluster: c, offline: c.offices[1], offlineCode: smallCommunes[1], revokedCode: revokedCode}
	p.offline.kill()
	c.offices = c.offices[:1]
	eventually(t, "the end of the offline office's session", func() error {
		if o, err := p.offlineOffice(first); err != nil || o.Connected {
			return errors.Join(err, errors.New("it is connected"))
		}
		return nil
	})
	p.wentOfflineMS = time.Now().UnixMilli()
	p.send(first)
	eventually(t, "what was sent", func() error { return p.truthful(first) })
	device, err := datadir.ReadDevice(lost.dir)
	c.must(err)
	lost.kill()
	command(t, "revoke", device.String(), "--reason", "mất", "--dir", first.dir).says(t, 0, "")
	shipped, err := os.ReadFile("../../../deploy/roadmap/roadmap.yaml")
	c.must(err)
	own := bytes.Replace(shipped, []byte("Installed and connected"), []byte("Our own first phase"), 1)
	c.must(os.WriteFile(filepath.Join(first.dir, "roadmap.yaml"), own, 0o600))
	return p
}

func (p *busyProvince) send(at *place) {
	due := time.Now().AddDate(0, 1, 0).Format(time.DateOnly)
	var made struct{ ID string }
	p.must(at.page.ask("POST", "directives", values{
		"text": "Giảm hồ sơ quá hạn", "owner": "Văn phòng", "deadline": due, "units": []string{},
		"aims": []values{{"figure": "dossiers.on_time", "target": 95}},
	}, nil))
	p.must(at.page.ask("POST", "province/asks", values{"kind": "question", "text": "Có điện chưa?", "due": due}, &made))
	p.ask = made.ID
	p.must(at.page.ask("POST", "reports/disaster", values{"began": time.Now().Add(-time.Hour)}, &made))
	p.report = made.ID
	p.must(at.page.ask("POST", "province/rules", values{
		"kind": "copy_fees", "from": "2026-01-01", "basis": "QĐ 12",
		"values": values{"TrangDau": 2000, "TrangSau": 1000},
	}, nil))
}

type officeContact struct {
	Connected bool
	LastMS    int64 `json:"last_ms"`
}

func (p *busyProvince) offlineOffice(at *place) (officeContact, error) {
	var got struct{ Office officeContact }
	err := at.page.ask("GET", "province/offices/"+p.offlineCode, nil, &got)
	return got.Office, err
}

// truthful checks what a member says about the offline office. Members could agree and all be wrong.
func (p *busyProvince) truthful(at *place) error {
	var directives struct {
		Directives []struct {
			Copies []struct {
				Commune string
				Arrived bool
			}
		}
	}
	var rules struct {
		Rules []struct{ Applied, Arrived []string }
	}
	office, err := p.offlineOffice(at)
	err = errors.Join(err, at.page.ask("GET", directivesPath, nil, &directives),
		at.page.ask("GET", "rules", nil, &rules))
	if err != nil || len(directives.Directives) != 1 || len(rules.Rules) != 1 {
		return errors.Join(err, fmt.Errorf("directives %+v, rules %+v", directives, rules))
	}
	for _, c := range directives.Directives[0].Copies {
		if c.Commune == p.offlineCode && c.Arrived || c.Commune == smallCommunes[0] && !c.Arrived {
			err = errors.Join(err, fmt.Errorf("the directive's copy: %+v", c))
		}
	}
	if r := rules.Rules[0]; len(r.Applied) != 2 || len(r.Arrived) > 0 {
		err = errors.Join(err, fmt.Errorf("the rule: %d follow it, %d have it", len(r.Applied), len(r.Arrived)))
	}
	if office.LastMS == 0 || office.LastMS > p.wentOfflineMS {
		err = errors.Join(err, fmt.Errorf("last contact %d, but it left before %d", office.LastMS, p.wentOfflineMS))
	}
	return err
}

// pages are the answers behind the province's pages. Those about the member itself are left out.
func (p *busyProvince) pages() []string {
	return []string{
		directivesPath, "rules", "province/asks", "province/asks/" + p.ask, "reports", "reports/" + p.report,
		"province/roadmap", "province/offices",
		"province/offices/" + smallCommunes[0], "province/offices/" + p.offlineCode,
		"province/machines", "province/joined", "province/alarms", "kpis", "overview/sets/operations",
		"overview/communes?figures=petitions.received", "overview/overdue", "figures/petitions.received", "submissions",
	}
}

// agree waits until all members give the same answers, and true ones.
func (p *busyProvince) agree(when string) {
	p.Helper()
	checks := p.comparisons()
	for _, m := range p.members {
		checks[m.name] = func() error { return p.truthful(m) }
	}
	p.await(when, checks)
}

func (p *busyProvince) comparisons() map[string]func() error {
	checks := map[string]func() error{}
	for _, path := range p.pages() {
		checks[path] = func() error { return p.same(path) }
	}
	checks["update status"] = func() error {
		first := p.updateStatus(p.members[0])
		for _, m := range p.members[1:] {
			if other := p.updateStatus(m); other != first {
				return fmt.Errorf("%s has %s, %s has %s", p.members[0].name, first, m.name, other)
			}
		}
		return nil
	}
	return checks
}

func (p *busyProvince) updateStatus(at *place) string {
	status := command(p.T, "update", "status", "--json", "--dir", at.dir)
	status.says(p.T, 0, "")
	return status.out.String()
}

// offerRelease begins a rollout of a program that no office can run, and offers that to all offices.
func (p *busyProvince) offerRelease(at *place) {
	dir := p.TempDir()
	key, file, folder := filepath.Join(dir, "key"), filepath.Join(dir, "program"), filepath.Join(dir, "release")
	made, err := beginWith(passphrase+"\n", "update", "key", "--key", key, "--password-stdin")
	p.must(err)
	made.says(p.T, 0, "")
	p.must(os.WriteFile(file, fmt.Appendf(nil, "#!/bin/sh\n[ $0 = %s ] && echo vungxa 9.0.0\n", file), 0o700))
	told(p.T, passphrase+"\n", "update", "sign", "--key", key, "--password-stdin", "--version", "9.0.0", "--out", folder,
		runtime.GOOS+"/"+runtime.GOARCH+"="+file)
	told(p.T, passphrase+"\n", "update", "trust", strings.TrimSpace(made.out.String()),
		"--password-stdin", "--dir", at.dir)
	told(p.T, "", "update", "add", folder, "--dir", at.dir)
	p.must(at.page.ask("POST", "province/roadmap", values{"do": "release", "version": "9.0.0"}, nil))
	told(p.T, "", "update", "offer", "9.0.0", "--all", "--dir", at.dir)
}

// replaceRevoked gives the revoked machine's office another one, which hears of the revocation and goes offline.
func (p *busyProvince) replaceRevoked(at *place) {
	next := p.office(at, p.revokedCode)
	eventually(p.T, "the revocation at the office's next machine", func() error {
		var machines []struct{ Cut struct{ Heard []string } }
		err := at.page.ask("GET", "province/machines", nil, &machines)
		for _, m := range machines {
			if len(m.Cut.Heard) > 0 {
				return nil
			}
		}
		return errors.Join(err, errors.New("it isn't known to have heard"))
	})
	next.kill()
}

// await waits until each check has passed once, and fails with all that haven't.
func (p *busyProvince) await(when string, checks map[string]func() error) {
	p.Helper()
	eventually(p.T, "the members' pages "+when, func() (all error) {
		for name, check := range checks {
			if err := check(); err != nil {
				all = errors.Join(all, fmt.Errorf("%s: %w", name, err))
			} else {
				delete(checks, name)
			}
		}
		return all
	})
}

func (p *busyProvince) same(path string) error {
	askedMS := time.Now().Truncate(time.Minute).UnixMilli()
	var first []string
	for _, m := range p.members {
		var answer any
		if err := m.page.ask("GET", path, nil, &answer); err != nil {
			return err
		}
		b, err := json.MarshalIndent(withoutClock(answer, max(askedMS, p.wentOfflineMS)), "", " ")
		if err != nil {
			return err
		}
		lines := strings.Split(string(b), "\n")
		if first == nil {
			first = lines
		}
		for i := range min(len(lines), len(first)) {
			if around := max(0, i-8); lines[i] != first[i] {
				return fmt.Errorf("%s has %s, %s has %s", p.members[0].name, first[around:i+1], m.name, lines[i])
			}
		}
	}
	return nil
}

// withoutClock blanks the times that lie after a moment: they depend on when the request came.
func withoutClock(v any, afterMS int64) any {
	switch v := v.(type) {
	case map[string]any:
		delete(v, "position") // in the answering member's own store
		for key, inner := range v {
			if ms, is := inner.(float64); is && strings.HasSuffix(key, "_ms") && int64(ms) > afterMS {
				v[key] = "just now"
			} else {
				withoutClock(inner, afterMS)
			}
		}
	case []any:
		for _, inner := range v {
			withoutClock(inner, afterMS)
		}
	}
	return v
}

// TestMembersAgree compares the pages of a member that is filled from a snapshot while an office is offline
// with the first one's.
func TestMembersAgree(t *testing.T) {
	t.Parallel()
	p := newBusyProvince(t)
	p.add(p.members[0])
	p.agree("after a member was added")
}
