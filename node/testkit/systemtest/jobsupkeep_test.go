//go:build linux && integration && ondemand

package systemtest

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/testkit"
)

// This file has the jobs of those who look after a machine, a province or the centre.

// copied returns a copy of the office's directory, for a job that needs a stopped machine. Copying isn't timed.
func (o *jobsOffice) copied() string {
	dir := filepath.Join(o.t.TempDir(), "office")
	o.stop()
	toolOutput(o.t, "", "cp", "-a", o.dir, dir)
	o.start()
	o.startTiming()
	return dir
}

// repair zeroes a sector of the store's largest table, and takes what is lost from the backups.
func (o *jobsOffice) repair(backups string) {
	dir := o.copied()
	tables := testkit.Must(filepath.Glob(filepath.Join(dir, "store", "*", "*.sst")))
	damageSector(o.t, slices.MaxFunc(tables, func(a, b string) int {
		return cmp.Compare(testkit.Must(os.Stat(a)).Size(), testkit.Must(os.Stat(b)).Size())
	}), func(sector []byte) { clear(sector) })
	o.command("The old store is in", "repair", "--dir", dir, "--from", backups, "--password-stdin")
}

// joinCentre ends when the centre has the province's figures of a year.
func (o *jobsOffice) joinCentre(year int) {
	*o.centre = *server(o.whole, o.folder, "centre", "centre", "new", "--practice")
	o.others = append(o.others, o.centre.process)
	letter := o.centre.letterTo(o.t, "04")
	o.startTiming()
	o.command("has joined", "join", letter, "--yes", "--dir", o.server.dir)
	o.awaitAnswerAt(o.centre, fmt.Sprintf("GET overview/communes?figures=dossiers.received&period=%d", year), aNumber, 1)
}

// nationalReport follows a request from the centre to the office, and the total back.
func (o *jobsOffice) nationalReport(workbook, period string) {
	o.ask(o.centre, fmt.Sprintf(`POST reports {"title": "Báo cáo", "workbook": %s, %s, "due": %s, "communes": ["04"]}`,
		workbook, period, asJSON(o.now.AddDate(0, 0, 10))), `"id":"(?P<national>[\w-]+)"`)
	passOnReport(o.t, o.server, o.noted["national"])
	o.awaitAnswer("GET reports", o.noted["national"], 1)
	o.requests("PATCH reports/<national> {}", `"version":"(?P<version>[^"]+)"`,
		`POST reports/<national>/send {"version": "<version>"}`, anything)()
	o.timeOnceQuiet()
	testkit.Check(o.t, approveTotal(o.server, o.noted["national"], previewTotal(o.t, o.server, o.noted["national"], 1)))
	o.awaitAnswerAt(o.centre, "GET reports/<national>", `"answered":1`, 1)
	o.ask(o.centre, "GET reports/<national>/workbook", aWorkbook)
}

const nextRelease = "90.0.0"

// makeRelease signs the same source under a higher number, with the difference from the running program. Compiling it
// and signing the running one aren't timed.
func (o *jobsOffice) makeRelease() {
	key, running := filepath.Join(o.folder, "release-key"), testkit.Must(program())
	public := toolOutput(o.t, passphrase, running, "update", "key", "--key", key, "--password-stdin")
	o.noted["key"] = strings.TrimSpace(public)
	sign := func(version, file string, more ...string) {
		o.commandAs(passphrase, anything, append([]string{
			"update", "sign", "--key", key, "--password-stdin", "--version", version,
			"--out", filepath.Join(o.folder, version), runtime.GOOS + "/" + runtime.GOARCH + "=" + file,
		}, more...)...)
	}
	version, next := strings.Fields(toolOutput(o.t, "", running, "version"))[1], filepath.Join(o.folder, "next")
	toolOutput(o.t, "", "tools/scripts/program.sh", next, nextRelease)
	sign(version, running)
	o.startTiming()
	sign(nextRelease, next, "--from", filepath.Join(o.folder, version))
}

// takeUpdate ends when the new program has passed its trial. The office is then stopped, because the time of the
// process that it has started counts only once that has ended.
func (o *jobsOffice) takeUpdate() {
	at := "--dir=" + o.server.dir
	o.commandAs(passphrase, anything, "update", "trust", o.noted["key"], "--password-stdin", at)
	o.command(nextRelease, "update", "add", filepath.Join(o.folder, nextRelease), at)
	o.command(anything, "update", "offer", nextRelease, "--all", "--now", at)
	inTheEnd(o.t, "the end of the trial", func() error {
		state, err := updates.OpenShelf(o.dir, time.Now).State()
		if state.Running == nil || state.Running.Version != nextRelease {
			return errors.Join(err, fmt.Errorf("the state is %+v", state))
		}
		return err
	})
	o.stop()
}
