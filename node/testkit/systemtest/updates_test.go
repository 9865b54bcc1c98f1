//go:build linux && integration && ondemand

package systemtest

import (
	"cmp"
	"crypto/rand"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/linetest"
	"github.com/vungxa/vungxa/sync/linetest/line"
)

var (
	older = flag.String("older", "", "the program that the machines have at first")
	newer = flag.String("newer", "", "a program with a higher version number")
	kept  = flag.String("releases", "", "a folder in which their key and releases stay for the next run")
)

// rollout is a commune in its province, whose machines have the older build installed.
type rollout struct {
	*commune
	key, public string
	releases    string
	from, to    string       // the versions of the older and the newer program
	looks       *time.Ticker // each look at a node is a process
}

// do runs a command that must succeed.
func (r *rollout) do(p *place, input string, args ...string) string {
	r.t.Helper()
	out, err := r.try(p, input, args...)
	r.must(err)
	return out
}

// try runs a command of the installed program at a place, or of the newer one where releases are made.
func (r *rollout) try(p *place, input string, args ...string) (string, error) {
	words := append([]string{*older, "--lang", "en"}, args...)
	if p == nil {
		words[0] = *newer
	} else {
		words = append(words, "--dir", p.dir)
	}
	if p != nil && p.end != nil {
		words = append(p.end.Wrap(), words...)
	}
	cmd, said := exec.Command(words[0], words[1:]...), &strings.Builder{}
	cmd.Stdin, cmd.Stderr = strings.NewReader(input), said
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%v: %w: %s", args, err, said)
	}
	return string(out), nil
}

// sign makes a release of a program, unless an earlier run has left it.
func (r *rollout) sign(version, file string, more ...string) error {
	folder := filepath.Join(r.releases, version)
	if !isAbsent(filepath.Join(folder, "release.json")) {
		return nil
	}
	out, err := r.try(nil, passphrase, append([]string{
		"update", "sign", "--key", r.key, "--password-stdin", "--version", version, "--out", folder,
		runtime.GOOS + "/" + runtime.GOARCH + "=" + file,
	}, more...)...)
	r.t.Log(out)
	return err
}

// in makes the nodes for a test.
func (r rollout) in(t *testing.T) *rollout {
	r.commune, r.looks = communeIn(t, t.TempDir()), time.NewTicker(time.Second)
	t.Cleanup(r.looks.Stop)
	opts := daemon.Options{Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}
	r.must(demo.Empty(t.Context(), r.dir, demo.Order{Communes: 1}, opts))
	r.must(demo.Address(r.dir, "127.0.0.1:0"))
	for _, p := range r.places() {
		p.program = *older
	}
	return &r
}

// open has the office work day and night, or never, and gives the province a release.
func (r *rollout) open(always bool) {
	hours := values{"TuNgay": "2020-01-01", "Thu": []string{"1", "2", "3", "4", "5", "6", "7"}, "SangTu": "00:00", "SangDen": "23:59"}
	_, err := r.box.page.create("office_hours", hours)
	r.must(err)
	for _, ahead := range []time.Duration{7, 8} { // in Vietnam, now and in an hour
		_, err := r.box.page.create("office_days", values{"Ngay": time.Now().UTC().Add(ahead * time.Hour).Format(time.DateOnly), "LamViec": always, "Ten": "Ngày thử"})
		r.must(err)
	}
	r.do(r.province, demo.Passphrase, "update", "trust", r.public, "--password-stdin")
	r.do(r.province, "", "update", "add", filepath.Join(r.releases, r.to))
	inTheEnd(r.t, "the office's records at the province", r.unsent)
}

func (r *rollout) status(p *place) (a updates.Response, err error) {
	<-r.looks.C
	out, err := r.try(p, "", "update", "status", "--json")
	if err == nil {
		err = json.Unmarshal([]byte(out), &a)
	}
	return a, err
}

// hears waits until the province has these words of the office's machines, in the order of their names.
func (r *rollout) hears(version, want string) {
	r.t.Helper()
	inTheEnd(r.t, "the province's word of "+version, func() error {
		var got []string
		a, err := r.status(r.province)
		for _, o := range a.Outcomes {
			for _, m := range o.Machines {
				if o.Version == version {
					got = append(got, strings.Trim(string(m.State)+"/"+string(m.Reason), "/"))
				}
			}
		}
		if err == nil && strings.Join(got, " ") != want {
			err = fmt.Errorf("it has %v; want %s", got, want)
		}
		return err
	})
}

// runs waits until a place has a version that isn't on trial, and signs in there.
func (r *rollout) runs(p *place, version string) {
	r.t.Helper()
	inTheEnd(r.t, version+" at "+p.name, func() error {
		a, err := r.status(p)
		if state, _ := updates.OpenShelf(p.dir, restOptions().Now).State(); err == nil && (a.Office.Running != version || state.Trial) {
			err = fmt.Errorf("it runs %s, and has fetched %d bytes: %+v", a.Office.Running, a.Office.Fetched, *a.Office)
		}
		return errors.Join(err, p.process.running())
	})
	var link struct {
		SignIn string `json:"sign_in"`
	}
	err := json.Unmarshal([]byte(r.do(p, "", "signin", "--json")), &link)
	r.must(err)
	p.page, err = signInBy(p.loopback(), link.SignIn)
	r.must(err)
}

func TestUpdates(t *testing.T) {
	if *older == "" || *newer == "" {
		t.Fatal("-older or -newer is missing; run make updates")
	}
	useShippedProgram(t)
	r := rollout{commune: &commune{t: t}, releases: cmp.Or(*kept, t.TempDir())}
	r.from, r.to = versionOfProgram(*older), versionOfProgram(*newer)
	r.key = filepath.Join(r.releases, "key")
	r.public = strings.TrimSpace(r.do(nil, passphrase, "update", "key", "--key", r.key, "--password-stdin"))
	if r.sign("0.9.9", *older) == nil || !isAbsent(filepath.Join(r.releases, "0.9.9")) {
		t.Error("a program was signed as a version that it isn't")
	}
	r.must(r.sign(r.from, *older))
	r.must(r.sign(r.to, *newer, "--from", filepath.Join(r.releases, r.from)))
	t.Run("size", func(t *testing.T) { r.in(t).weighDelta() })
	t.Run("line", func(t *testing.T) { r.in(t).byLine() })
	t.Run("waves", func(t *testing.T) { r.in(t).byWaves() })
	t.Run("stick", func(t *testing.T) { r.in(t).byStick() })
	t.Run("stuck", func(t *testing.T) { r.in(t).whileStuck() })
	// Each slow line has its own network, and waits nearly all the time.
	for name, thin := range map[string]bool{"40kbit": false, "40kbit-thin-killed": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r.in(t).bySlowLine(thin)
		})
	}
}

// weighDelta reports the size of the delta that the province would send, beside that of bsdiff's.
func (r *rollout) weighDelta() {
	r.run(r.province, r.box)
	r.open(false)
	a, err := r.status(r.province)
	r.must(err)
	ours := float64(a.Releases[0].DeltaBytes) / 1e6
	if ours == 0 {
		r.t.Fatal("the release has no delta")
	}
	patch := filepath.Join(r.t.TempDir(), "patch")
	toolOutput(r.t, "", "bsdiff", *older, *newer, patch)
	r.t.Logf("the delta has %.2f MB against bsdiff's %.2f MB, a ratio of %.2f; the program has %.1f MB",
		ours, megabytes(patch), ours/megabytes(patch), megabytes(*newer))
}

// byLine goes up, is sent a broken release, and goes back, and loses nothing on the way.
func (r *rollout) byLine() {
	t := r.t
	r.run()
	r.open(true)
	inTheEnd(t, "the office's hours at the laptop", func() error { return r.alike("office_days") })
	r.do(r.province, "", "update", "offer", r.to, "--all")
	r.hears(r.to, "waiting/hours waiting/hours")
	began := time.Now()
	r.must(r.box.page.ask("POST", "/office/update", nil, nil))
	r.runs(r.box, r.to)
	t.Logf("from the button to the new program's proof: %v", time.Since(began))
	r.hears(r.to, "running waiting/hours")
	r.do(r.laptop, "", "update", "now")
	r.runs(r.laptop, r.to)
	saved := r.laptop.dossier(t, "Nông Văn Mẫu")
	r.province.has(t, saved)
	r.stop(r.box)
	r.run(r.box)
	r.runs(r.box, r.to)

	broken := filepath.Join(t.TempDir(), "broken")
	r.must(os.WriteFile(broken, []byte("#!/bin/sh\n[ $1 = version ] && echo vungxa 99.0.0 || kill -SEGV $$\n"), 0o700))
	r.must(r.sign("99.0.0", broken))
	r.do(r.province, "", "update", "add", filepath.Join(r.releases, "99.0.0"))
	r.do(r.province, "", "update", "offer", "99.0.0", "--all", "--now")
	r.hears("99.0.0", "failed/start failed/start")
	r.runs(r.box, r.to)

	r.do(r.province, "", "update", "withdraw", r.to, "--all")
	r.hears(r.to, "back back")
	for _, p := range []*place{r.box, r.laptop} {
		r.runs(p, r.from)
		p.has(t, saved)
	}
	t.Log("\n" + r.do(r.province, "", "update", "status"))
	r.stop()
}

// byWaves is sent and taken back on the province's roadmap, outside office hours.
func (r *rollout) byWaves() {
	r.run()
	r.open(false)
	inTheEnd(r.t, "the days off at the laptop", func() error { return r.alike("office_days") })
	var page roadmap.Roadmap
	inTheEnd(r.t, "a rollout", func() error {
		return r.province.page.ask("POST", "/province/roadmap", roadmap.RoadmapOrder{Do: roadmap.Release, Version: r.to}, nil)
	})
	for _, want := range []struct{ version, state string }{{r.to, waves.Took}, {r.from, waves.Returned}} {
		r.runs(r.box, want.version)
		r.runs(r.laptop, want.version)
		inTheEnd(r.t, "the office on the roadmap", func() error {
			<-r.looks.C
			err := r.province.page.ask("GET", "/province/roadmap", nil, &page)
			if err == nil && page.Rollouts[0].Recipients[0].State != want.state {
				err = fmt.Errorf("it is %+v", page.Rollouts[0].Recipients)
			}
			return err
		})
		if want.state == waves.Took {
			r.must(r.province.page.ask("POST", "/province/roadmap", roadmap.RoadmapOrder{Do: "back", Rollout: page.Rollouts[0].ID}, nil))
		}
	}
}

// byStick needs one journey to the office, where nobody asks for the update, and one back.
func (r *rollout) byStick() {
	stick := r.t.TempDir()
	r.run()
	r.open(false)
	inTheEnd(r.t, "the days off at the laptop", func() error { return r.alike("office_days") })
	r.must(r.box.page.cut("province", true))
	r.do(r.province, "", "update", "offer", r.to, "--all")
	box, err := datadir.ReadDevice(r.box.dir)
	r.must(err)
	r.do(r.province, "", "bundle", "export", "--to", stick, "--for", box.String())
	r.do(r.box, "", "bundle", "import", "--from", stick)
	r.runs(r.box, r.to)
	r.runs(r.laptop, r.to)
	eventually(r.t, "the outcome at the province", func() error {
		r.do(r.box, "", "bundle", "export", "--to", stick)
		r.do(r.province, "", "bundle", "import", "--from", stick)
		a, err := r.status(r.province)
		if err == nil && a.Outcomes[0].State != updates.Running {
			err = fmt.Errorf("it is %+v", a.Outcomes)
		}
		return err
	})
}

// whileStuck updates an office whose sessions all end at history that has grown through erasures. Only the province has
// the newer program, and nobody touches the office.
func (r *rollout) whileStuck() {
	t := r.t
	r.run()
	r.open(false)
	inTheEnd(t, "the days off at the laptop", func() error { return r.alike("office_days") })
	r.stop()
	r.box.importFinished(t, "BOX")
	r.laptop.importFinished(t, "PC")
	r.run(r.box, r.laptop)
	r.box.hasDossiers(t, 2*grownDossiers)
	r.laptop.hasDossiers(t, 2*grownDossiers)
	r.must(r.box.page.ask("PUT", "session/password", values{"password": hoasPassword}, nil))
	r.box.eraseSpread(t, "BOX")
	r.box.eraseSpread(t, "PC")
	r.box.dossier(t, "Lý Văn Mẫu")
	r.run(r.province)
	for range 2 { // In the second round, its sessions end before they have read anything.
		r.stop(r.box)
		r.run(r.box)
		eventually(t, "the end of the box's session", func() error {
			line, err := r.box.page.line("province")
			if err == nil && !strings.Contains(line.WhyNot, "chưa đọc hoặc lưu được") {
				err = fmt.Errorf("its connection is %+v", line)
			}
			return err
		})
	}

	r.stop(r.province)
	r.province.program = *newer
	r.run(r.province)
	r.province.succeeds(t, "update", "offer", r.to, "--all")
	r.runs(r.box, r.to)
	r.runs(r.laptop, r.to)
	r.province.hasDossiers(t, 2*grownDossiers+1)
	r.settled()
}

// bySlowLine takes the time at 40 kbit/s with 300 ms and 2 % loss. On the thin link the box is
// killed half way, and doesn't fetch again what it has.
func (r *rollout) bySlowLine(thin bool) {
	t := r.t
	e, err := linetest.New(time.Now)
	if errors.Is(err, linetest.ErrMissing) {
		t.Skipf("SKIPPED: %v", err)
	}
	r.must(err)
	t.Cleanup(func() { r.must(e.Close()) })
	r.box.end, r.province.end = e.A, e.B
	at := net.JoinHostPort(e.B.Address, "8703")
	r.reconfigure(r.province, func(c *datadir.Config) { c.Sync, c.Thin, c.MDNSOff = at, at, true })
	r.reconfigure(r.box, func(c *datadir.Config) {
		for i, p := range c.Peers {
			if p.Address != "" && thin {
				c.Peers[i].Address, c.Peers[i].Thin = "", at
			} else if p.Address != "" {
				c.Peers[i].Address, c.Peers[i].Thin = at, ""
			}
		}
	})
	r.run(r.province, r.box)
	r.open(false)
	slow := line.Shape{BitsPerSecond: 40e3, Delay: 150 * time.Millisecond, Jitter: 20 * time.Millisecond, Loss: 0.02, QueueBytes: 32 << 10}
	e.Shape(line.Both{Up: slow, Down: slow}, *seed)
	a, err := r.status(r.province)
	r.must(err)
	size, began := a.Releases[0].DeltaBytes, time.Now()
	_, before := e.Counts()
	if size > 1_000_000 {
		r.looks.Reset(10 * time.Second) // it takes minutes
	}
	r.do(r.province, "", "update", "offer", r.to, "--all")
	// A delta that the line carries within a few seconds can't be caught half way. The kill would hit the new program's
	// trial instead, and an interrupted trial is repeated only much later.
	const slowEnough = 20_000
	if thin && size < slowEnough {
		t.Logf("the box isn't killed, since the delta has only %d bytes; give OLDER to try that", size)
	} else if thin {
		inTheEnd(t, "half of the delta", func() error {
			a, err := r.status(r.box)
			if err == nil && a.Office.Fetched < size/2 && a.Office.Running == r.from {
				err = fmt.Errorf("it has %d bytes", a.Office.Fetched)
			}
			return err
		})
		r.box.kill()
		r.run(r.box)
	}
	r.runs(r.box, r.to)
	r.hears(r.to, "running")
	_, after := e.Counts()
	sent := int64(after.Sub(before).Bytes)
	t.Logf("a delta of %d bytes: %v from the offer until the province has heard, %d bytes down the line", size, time.Since(began).Round(time.Second), sent)
	if sent > size*13/10+50_000 {
		t.Error("want the delta sent once")
	}
}
