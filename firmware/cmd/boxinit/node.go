//go:build linux

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/internal/boxclock"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// keeper is the state of the supervised node process.
type keeper struct {
	mu   sync.Mutex // guards stop
	stop func()     // nil while none is wanted

	up      atomic.Pointer[chan struct{}] // closed once the node has answered
	locked  atomic.Pointer[string]        // the page of a node that waits for its key; else nil
	settled atomic.Pointer[chan struct{}] // closed once the node is locked or up
}

func hasOffice() bool {
	_, err := os.Stat(filepath.Join(officeDir, "node.json"))
	return err == nil
}

// command returns one of the node's commands, to be run as the node's user.
func (b *box) command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, append(args, "--dir", officeDir, "--lang", b.text("vi", "en"))...)
	cmd.Env = []string{update.SlotVariable + "=" + runningImage, boxclock.SocketVariable + "=" + clockSocket}
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: nodeUser}
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	cmd.WaitDelay = 2 * time.Minute
	return cmd
}

// keyed adds the key file to the arguments of a command that opens the store, if a USB drive supplied one.
func keyed(args ...string) []string {
	if _, err := os.Stat(keyInMemory); err == nil {
		return append(args, "--key-file", keyInMemory)
	}
	return args
}

func protection() keyring.Class {
	p, _ := keyring.Read(officeDir) // the class is unknown then, and the node says why
	return p.Class
}

// keyName returns the name of this store's key file in the root of a USB drive.
func keyName() string {
	p, _ := keyring.Read(officeDir) // as in protection
	return fmt.Sprintf("VX%X.KEY", p.StoreID[:3])
}

// takeKey copies this store's key to memory, and reports whether a USB drive had it. It skips the files that hold no
// key, and returns their names.
func takeKey() (taken bool, damaged []string) {
	for _, file := range glob(mediaDir + "/*/" + keyName()) {
		text := sysfs(file)
		if _, err := keyring.KeySecret(keyring.KeyFile, text); err == nil {
			return keepInMemory(keyInMemory, text) == nil, damaged
		}
		damaged = append(damaged, strings.TrimPrefix(file, mediaDir+"/"))
	}
	return false, damaged
}

// keepInMemory writes a secret to a file in RAM that only the node's user can read.
func keepInMemory(file, secret string) error {
	return errors.Join(os.RemoveAll(file), os.WriteFile(file, []byte(secret+"\n"), 0o600), chown(file, officer, officer))
}

// waitForKey waits for the key drive of a box that isn't protected. A protected node does that by itself. The wait
// isn't the fault of a system on trial.
func (b *box) waitForKey(ctx context.Context) {
	if isProtected() {
		return
	}
	for told := false; protection() == keyring.ClassKeyFile && sysfs(keyInMemory) == "" && ctx.Err() == nil; told = true {
		changed := b.devices.next()
		taken, damaged := takeKey()
		if taken {
			return
		}
		for _, file := range damaged {
			b.say("Tệp khóa %s bị hỏng. Hãy cắm một bản sao của nó.",
				"The key file %s is damaged. Plug in a copy.", file)
		}
		b.watchdog.rest()
		if !told {
			b.say("Hãy cắm USB giữ khóa của hộp này.", "Plug in the USB drive with this box's key.")
		}
		select {
		case <-changed:
		case <-ctx.Done():
		}
	}
}

// startNode keeps the office's node running, if there is an office that may run.
func (b *box) startNode() {
	b.node.mu.Lock()
	defer b.node.mu.Unlock()
	if b.node.stop != nil || !hasOffice() || readMarks().AwaitsProtection {
		return
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended, up := make(chan struct{}), make(chan struct{})
	settled := make(chan struct{})
	b.node.up.Store(&up)
	b.node.settled.Store(&settled)
	settle := sync.OnceFunc(func() { close(settled) })
	b.node.stop = func() { cancel(); <-ended }
	go func() {
		defer close(ended)
		b.keep(ctx, settle, sync.OnceFunc(func() { close(up); settle() }))
	}()
}

func (b *box) stopNode() {
	b.node.mu.Lock()
	defer b.node.mu.Unlock()
	if b.node.stop != nil {
		b.node.stop()
		b.node.stop = nil
	}
}

// keep restarts the node whenever it exits, with backoff. It calls locked when the node waits for its key, and up once
// its page answers.
func (b *box) keep(ctx context.Context, locked, up func()) {
	crashed := ""
	for pause := 5 * time.Second; ; pause = min(2*pause, 5*time.Minute) {
		b.waitForKey(ctx)
		began := time.Now()
		err := b.runNode(ctx, crashed, locked, up)
		b.watchdog.rest()
		if ctx.Err() != nil {
			return
		}
		if b.obey(true) {
			b.restart()
		}
		crashed = ""
		switch exit := (*exec.ExitError)(nil); {
		case !errors.As(err, &exit) || exit.ExitCode() == update.ExitMendable:
		case exit.ExitCode() == update.ExitAgain && !b.onTrial():
			continue // the slots are as they were, which the node sees and tells the province
		default:
			crashed = exit.Error()
		}
		b.say("Chương trình đã dừng: %v", "The program has stopped: %v", err)
		if b.onTrial() {
			b.noteFault(update.Start, crashed)
		}
		b.failTrial()
		if time.Since(began) > time.Hour {
			pause = 5 * time.Second
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return
		}
	}
}

// runNode runs the node until it exits. crashed tells it how the previous run crashed, if it did; locked and up are as
// in keep. A version that isn't on trial may take any time to open its store.
func (b *box) runNode(ctx context.Context, crashed string, locked, up func()) error {
	if b.onTrial() {
		b.watchdog.expect(b.patience)
	}
	hasTPM()
	cmd := b.command(ctx, keyed("run", "--json")...)
	cmd.Env = append(cmd.Env, update.CrashedVariable+"="+crashed, update.FailedVariable+"="+sysfs(faultFile))
	said := &lastWords{}
	cmd.Stderr = said
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return err
	}
	alive, ended := context.WithCancel(ctx)
	var watching sync.WaitGroup
	if url := b.awaitOpen(out, locked); url != "" {
		watching.Go(func() { b.watchPage(alive, url, up) })
	}
	err = cmd.Wait()
	ended()
	watching.Wait()
	if err != nil {
		err = fmt.Errorf("%w\n%s", err, bytes.TrimSpace(said.kept))
	}
	return err
}

// awaitOpen reads the node's output until its store is open, and returns its page's URL, or "" if the node ends first.
// It calls locked if the node waits for its key, which isn't the fault of a system on trial.
func (b *box) awaitOpen(out io.Reader, locked func()) string {
	defer b.node.locked.Store(nil)
	for lines := json.NewDecoder(out); ; {
		var said struct { // It also has a sign-in link, which is not for the screen.
			URL    string
			Locked bool
		}
		if lines.Decode(&said) != nil || !said.Locked {
			return said.URL
		}
		b.watchdog.rest()
		b.node.locked.Store(&said.URL)
		b.sayLocked()
		locked()
	}
}

// watchPage polls the node's web page and feeds the watchdog whenever it answers. It calls up at the first answer.
func (b *box) watchPage(ctx context.Context, url string, up func()) {
	first := sync.OnceFunc(func() {
		b.fail(os.RemoveAll(faultFile))
		takeKey() // The drive may be taken away now, and the node may have to start again.
		b.say("Văn phòng đang chạy, bản %s.", "The office is running, version %s.", version)
		up()
	})
	b.watchdog.expect(b.patience)
	for {
		if answers(ctx, url, b.patience/4) {
			b.watchdog.expect(b.patience)
			first()
		}
		pause := b.patience / 10
		if b.onTrial() {
			if pause = 3 * time.Second; b.obey(true) {
				go b.down(syscall.LINUX_REBOOT_CMD_RESTART)
			}
		}
		select {
		case <-time.After(pause):
		case <-ctx.Done():
			return
		}
	}
}

func answers(ctx context.Context, url string, within time.Duration) bool {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return false
	}
	answer, err := http.DefaultClient.Do(request)
	return err == nil && answer.Body.Close() == nil && answer.StatusCode == http.StatusOK
}

// lastWords keeps the end of a program's output, as much as fits on the screen.
type lastWords struct{ kept []byte }

// Write appends p to the kept output, and discards all but the last 1000 bytes.
func (l *lastWords) Write(p []byte) (int, error) {
	l.kept = append(l.kept, p...)
	l.kept = l.kept[max(0, len(l.kept)-1000):]
	return len(p), nil
}
