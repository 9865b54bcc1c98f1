//go:build linux && integration

package main

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"syscall"
	"testing"
)

const (
	programVariable = "BOXINIT_TEST_PROGRAM"
	goodPassword    = "mot mat khau dai de thu"
	menuPrompt      = "Turn the box off"
)

// TestMenuWithTheRealProgram goes through the menu as a person does. It needs no qemu: in namespaces of its own, with
// no network, a drive is a file system below /media, and a restart is a new box on the same directory.
func TestMenuWithTheRealProgram(t *testing.T) {
	if os.Getenv(programVariable) == "" {
		runInNamespaces(t)
		return
	}
	t.Run("a new office works only once it is protected", protectsThroughRestarts)
	t.Run("it goes without a backup only after not now", postponesTheBackup)
	t.Run("a box is protected as it joins", joinsProtected)
}

func protectsThroughRestarts(t *testing.T) {
	b := newLiveBox(t)
	b.beginFounding("1234567890")
	b.expect("too easy to guess")
	equal(t, "a guessable password has founded an office", hasOffice(), false)
	b.beginFounding(goodPassword)
	b.expect("for the key, and choose 4")

	b.restart()
	b.expect("works only once it is protected")
	b.answer(`4  Protect the box, so that it can work\s+8  Set the clock`, "1")
	b.expect(menuPrompt)
	equal(t, "the node runs", b.node.up.Load() != nil, false)
	key := b.plug("USB1")
	b.lines <- "4"
	b.answer("Write the key to it", "yes")
	b.answer("The administrator's password", goodPassword)
	b.typeSheetBack()
	for _, evasion := range []string{"", "no", "1"} { // The key drive isn't offered.
		b.answer(`not the key drive\.\nType its number`, evasion)
	}
	b.expect("Type its number")
	backups := b.plug("USB2")
	b.lines <- ""
	b.answer(`1  USB2\nType its number`, "1")
	b.expect("Backed up to USB2")
	b.answer(`(?s)Which machine will read complaints.*Type a number:`, "1")
	b.answer(`code: +\S{4}-\S{4}`, "x")
	b.expect("The box is protected")
	equal(t, "sets of backups", len(glob(backups+"/*/*/set.key")), 1)

	b.restart()
	b.expect("The office is running")
	b.lines <- "2"
	b.answer("An administrator's password", "khong phai mat khau")
	b.expect("vungxa: ")

	b.stopNode()
	check(t, os.Rename(filepath.Join(key, keyName()), filepath.Join(key, "away")))
	dump := exec.Command(program, "dump", "--dir", officeDir)
	equal(t, "the disk opens without its key", dump.Run() == nil, false)
	b.restart()
	b.expect("The box is locked")
	check(t, os.Rename(filepath.Join(key, "away"), filepath.Join(key, keyName())))
	b.expect("The office is running")
}

func postponesTheBackup(t *testing.T) {
	b := newLiveBox(t)
	b.plug("USB1")
	b.beginFounding(goodPassword)
	b.answer("Write the key to it", "yes")
	b.typeSheetBack()
	b.answer("Type its number", "not now")
	b.expect("The box has no backup")
	b.answer(`(?s)Which machine will read complaints.*Type a number:`, "x")
	b.expect("The box is protected")
}

// The office is an unprotected one of an earlier release, whose machines used to join unprotected.
func joinsProtected(t *testing.T) {
	b, pc, office := newLiveBox(t), newTranscript(t), filepath.Join(t.TempDir(), "pc")
	_, founded := pc.launch(goodPassword+"\n", "new", "--practice", "--commune=01290", "--officer=Nong Thi Hoa",
		"--password-stdin", "--dir", office)
	check(t, founded())
	var config map[string]any
	check(t, json.Unmarshal([]byte(sysfs(office, "node.json")), &config))
	delete(config, "practice")
	earlier, err := json.Marshal(config)
	check(t, err)
	b.write(filepath.Join(office, "node.json"), string(earlier))
	pc.launch("", "run", "--network=127.0.0.2", "--dir", office)
	pc.expect("http://")
	typeAtPC, _ := pc.launch("", "invite", "--dir", office)

	b.answer(menuPrompt, "2")
	b.answer("Type its code", pc.expect(`code: +(\S{4}-\S{4})`))
	b.answer("address", "127.0.0.2")
	sheet := b.expect(sheetShown)
	b.answer("Type the code back", sheet)
	pc.expect(regexp.QuoteMeta(b.expect(`\S+  ·  .*`))) // The call before the sheet may have shown other words there.
	b.lines <- "yes"
	typeAtPC("yes\n")
	b.answer("clear the code", "")
	equal(t, "the box is protected", isProtected(), true)
	b.plug("USB1")
	b.answer("The recovery sheet's code", sheet)
	b.answer("Give the box a new key", "yes")
	b.answer("Write the key to it", "yes")
	b.expect("The box has a key")

	b.restart()
	b.expect("The office is running")
}

func runInNamespaces(t *testing.T) {
	flags := []string{"--map-root-user", "--net", "--mount", "--pid", "--kill-child", "--mount-proc"}
	const prepare = `ip link set lo up && mount -t tmpfs none /media`
	if out, err := exec.Command("unshare", append(flags, "sh", "-c", prepare)...).CombinedOutput(); err != nil {
		t.Skipf("SKIPPED: it needs ip and user namespaces: %v: %s", err, out)
	}
	path := filepath.Join(t.TempDir(), "vungxa")
	build := exec.Command("go", "build", "-ldflags=-s -w", "-o", path, "github.com/vungxa/vungxa/node/cmd/vungxa")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
	cmd := exec.CommandContext(t.Context(), "unshare",
		append(flags, "sh", "-c", prepare+` && "$@"`, "sh", os.Args[0], "-test.v", "-test.run=^"+t.Name()+"$")...)
	cmd.Env = append(os.Environ(), programVariable+"="+path, "TMPDIR="+t.TempDir())
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	cmd.Stdout, cmd.Stderr = t.Output(), t.Output()
	check(t, cmd.Run())
}
