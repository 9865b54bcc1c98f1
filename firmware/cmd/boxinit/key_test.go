//go:build linux

package main

import (
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/node/storage/keyring"
)

// keyOnDrive makes an office that only a key from a USB drive opens, and returns that key.
func (b *testBox) keyOnDrive() string {
	key, err := keyring.NewKeyText(rand.Reader)
	check(b.t, err)
	secret, err := keyring.KeySecret(keyring.KeyFile, key)
	check(b.t, err)
	_, err = keyring.Create(officeDir, secret, "USB", rand.Reader)
	check(b.t, err)
	b.write(filepath.Join(officeDir, "node.json"), "{}")
	return strings.TrimSpace(key)
}

// plugIn adds a USB drive with one file, and lets the box react. It works only under synctest.
func (b *testBox) plugIn(drive, name, content string) {
	b.write(filepath.Join(mediaDir, drive, name), content)
	b.devices.mu.Lock()
	close(b.devices.changed)
	b.devices.changed = make(chan struct{})
	b.devices.mu.Unlock()
	synctest.Wait()
}

// startWaiting has the box wait for its key, and returns a function that reports whether it still does.
func (b *testBox) startWaiting(ctx context.Context) (waits func() bool) {
	ctx, done := context.WithCancel(ctx)
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		b.waitForKey(ctx)
	}()
	b.t.Cleanup(done)
	return func() bool {
		synctest.Wait()
		select {
		case <-ended:
			return false
		default:
			return true
		}
	}
}

func TestABoxWaitsForItsOwnKeyWithoutAlarmingTheWatchdog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBox(t)
		key := b.keyOnDrive()
		b.watchdog.expect(time.Minute)
		waits := b.startWaiting(t.Context())
		equal(t, "it waits without a drive", waits(), true)
		equal(t, "the watchdog's deadline", b.watchdog.due.Load(), 0)
		equal(t, "the command", keyed("run"), "[run]")
		b.plugIn("USB1", "VXOTHER.KEY", key)
		equal(t, "it waits with another box's drive", waits(), true)
		equal(t, "the screen", b.shown(), "Plug in the USB drive with this box's key.")

		b.plugIn("USB2", keyName(), key+"\r\n")
		equal(t, "it waits with its own drive", waits(), false)
		equal(t, "the command", keyed("run"), []string{"run", "--key-file", keyInMemory})
		check(t, os.RemoveAll(mediaDir))
		equal(t, "it waits again when the node restarts", b.startWaiting(t.Context())(), false)
		equal(t, "the key in memory", sysfs(keyInMemory), key)
	})
}

func TestABoxThatWaitsForItsKeyCanBeStopped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBox(t)
		b.keyOnDrive()
		ctx, stop := context.WithCancel(t.Context())
		waits := b.startWaiting(ctx)
		equal(t, "it waits", waits(), true)
		stop()
		equal(t, "it waits after the stop", waits(), false)
	})
}

func TestDamageToTheConfigurationDoesNotOpenTheMenu(t *testing.T) {
	b := newBox(t)
	equal(t, "a box without an office is protected", isProtected(), false)
	page := "the page of the locked node"
	b.node.locked.Store(&page)
	for config, opens := range map[string]bool{`{}`: true, `{"protected":true}`: false, `{"prot`: false, ``: false} {
		b.write(filepath.Join(officeDir, "node.json"), config)
		ran := false
		b.asAdministrator(func(*box) { ran = true })
		equal(t, "the choice runs with "+config, ran, opens)
	}
	contains(t, "the screen", b.shown(), "The box is locked")
}

func TestNobodyIsAdmittedWhileThePasswordCannotBeChecked(t *testing.T) {
	b := newBox(t) // It has no program that could check one.
	b.write(filepath.Join(officeDir, "node.json"), `{"protected":true}`)
	equal(t, "admitted", b.admits("a password"), false)
	equal(t, "the input of guarded commands", b.admission(), "")
}

func TestAWrongSecretIsRefusedWithTheNodesReason(t *testing.T) {
	b, code := newBox(t), strings.Repeat("12345 ", 8)
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil || r.URL.Path != "/api/v0/unlock" || string(body) != `{"code":"`+code+`"}` {
			w.WriteHeader(http.StatusUnauthorized)
			fmt.Fprintf(w, `{"detail":%q}`, "refused: "+string(body))
		}
	}))
	defer node.Close()
	equal(t, "a code opens", b.sendSecret(node.URL+"/", code), true)
	equal(t, "a wrong password opens", b.sendSecret(node.URL+"/", "hoa2026"), false)
	equal(t, "the screen", b.shown(), `refused: {"password":"hoa2026"}`)
}

func TestALockedNodeThatEndsIsNoLongerShownAsLocked(t *testing.T) {
	const locked = `{"url":"unlock","locked":true}`
	for output, page := range map[string]string{
		locked: "", locked + `{"url":"op`: "", locked + `{"url":"open"}`: "open",
	} {
		b, whileLocked := newBox(t), ""
		b.watchdog.expect(time.Minute)
		got := b.awaitOpen(strings.NewReader(output), func() { whileLocked = *b.node.locked.Load() })
		equal(t, "the page", got, page)
		equal(t, "the page while it is locked", whileLocked, "unlock")
		equal(t, "it is still locked", b.node.locked.Load() != nil, false)
		equal(t, "the watchdog's deadline", b.watchdog.due.Load(), 0)
	}
}

func TestADamagedKeyIsNamedAndDoesNotHideAGoodOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBox(t)
		key := b.keyOnDrive()
		b.plugIn("USB1", keyName(), key[:30])
		waits := b.startWaiting(t.Context())
		equal(t, "it waits with a damaged key", waits(), true)
		contains(t, "the screen", b.shown(), "USB1/"+keyName()+" is damaged")
		b.plugIn("USB2", keyName(), key)
		equal(t, "it waits with a good copy", waits(), false)

		check(t, os.RemoveAll(filepath.Join(mediaDir, "USB2")))
		takeKey()
		equal(t, "the key in memory", sysfs(keyInMemory), key)
	})
}
