//go:build linux && integration

package main

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

const (
	sheetShown = `RECOVERY SHEET\s+(\d[\d -]+\d)\n`
	// patience is how long a test waits for the next thing on a screen.
	patience = 2 * time.Minute
)

// transcript is what has been written to a screen, and how far a test has read it.
type transcript struct {
	t      *testing.T
	screen *os.File // for writing
	reader *os.File
	unread []byte
}

func newTranscript(t *testing.T) *transcript {
	reader, screen, err := os.Pipe()
	check(t, err)
	t.Cleanup(func() {
		check(t, screen.Close())
		check(t, reader.Close())
	})
	return &transcript{t: t, screen: screen, reader: reader}
}

// expect reads on until a pattern matches, and returns its last group.
func (s *transcript) expect(pattern string) string {
	s.t.Helper()
	check(s.t, s.reader.SetReadDeadline(time.Now().Add(patience)))
	for wanted, more := regexp.MustCompile(pattern), make([]byte, 4096); ; {
		if at := wanted.FindSubmatchIndex(s.unread); at != nil {
			found := string(s.unread[at[len(at)-2]:at[len(at)-1]])
			s.unread = s.unread[at[1]:]
			return found
		}
		n, err := s.reader.Read(more)
		if s.unread = append(s.unread, more[:n]...); err != nil {
			s.t.Fatalf("waiting for %q: %v; the screen has:\n%s", pattern, err, s.unread)
		}
	}
}

// launch starts the program on another machine, with this screen. It gets input, and then what is typed in.
func (s *transcript) launch(input string, args ...string) (typeIn func(string), wait func() error) {
	cmd := exec.CommandContext(s.t.Context(), program, append(args, "--lang=en")...)
	cmd.Stdout, cmd.Stderr = struct{ io.Writer }{s.screen}, struct{ io.Writer }{s.screen}
	in, err := cmd.StdinPipe()
	check(s.t, err)
	check(s.t, cmd.Start())
	typeIn = func(text string) {
		_, err := io.WriteString(in, text)
		check(s.t, err)
	}
	typeIn(input)
	wait = sync.OnceValue(cmd.Wait)
	s.t.Cleanup(func() { _ = wait() }) // It has been killed by then.
	return typeIn, wait
}

// liveBox is a box without a TPM that runs its menu and the real program.
type liveBox struct {
	*testBox
	*transcript
}

func newLiveBox(t *testing.T) *liveBox {
	b := &liveBox{testBox: newBox(t)}
	program, mediaDir = os.Getenv(programVariable), "/media"
	chown = func(path string, _, _ int) error {
		if path == tpmDevice {
			return os.ErrNotExist
		}
		return nil
	}
	t.Cleanup(func() { b.stopNode() })
	b.restart()
	return b
}

// restart forgets all that isn't on a disk, and then does what a box does at its start. The former menu stays at its
// question for ever.
func (b *liveBox) restart() {
	t := b.testBox.t
	b.stopNode()
	check(t, os.RemoveAll(keyInMemory))
	b.transcript = newTranscript(t)
	s := &screen{terminals: []*os.File{b.transcript.screen}, lines: make(chan string)}
	s.english.Store(true)
	b.box = &box{screen: s, watchdog: &watchdog{}, patience: 10 * time.Second}
	b.startNode()
	go b.box.menu()
}

// plug mounts an empty drive, and returns its path.
func (b *liveBox) plug(name string) string {
	t, drive := b.testBox.t, filepath.Join(mediaDir, name)
	check(t, os.Mkdir(drive, 0o700))
	check(t, unix.Mount(name, drive, "tmpfs", 0, ""))
	t.Cleanup(func() {
		check(t, unix.Unmount(drive, unix.MNT_DETACH))
		check(t, os.Remove(drive))
	})
	return drive
}

func (b *liveBox) answer(question, typed string) {
	b.testBox.t.Helper()
	b.expect(question)
	b.lines <- typed
}

func (b *liveBox) beginFounding(password string) {
	b.answer(menuPrompt, "1")
	b.answer("Which body", "1")
	b.answer("The commune and its province", "bao lam, cao bang")
	b.answer("The administrator's name", "Nong Thi Hoa")
	b.answer("Their password", password)
	b.answer("The password again", password)
}

func (b *liveBox) typeSheetBack() {
	sheet := b.expect(sheetShown)
	b.answer("Type the code back", sheet)
	b.expect("The box has a key")
	b.answer("clear the code", "")
}
