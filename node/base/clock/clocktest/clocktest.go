// Package clocktest simulates a machine's clocks for tests.
//
// A test lets time pass, sets the system's clock or restarts the node, and the real rules of package clock apply.
package clocktest

import (
	"errors"
	"os"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
)

// Machine has a system clock that can be set, and a node's real clock on top of it.
type Machine struct {
	*clock.Clock // Reboot replaces it

	t     testing.TB
	dir   string
	boots int

	mu     sync.Mutex // guards what follows
	system time.Time
	uptime time.Duration
}

// New starts a node for the first time, with the system's clock at now.
func New(t testing.TB, now time.Time) *Machine {
	m := &Machine{t: t, dir: t.TempDir(), system: now}
	m.open()
	return m
}

func (m *Machine) open() {
	var err error
	m.Clock, err = clock.Open(clock.Config{System: m.System, Uptime: m.Uptime, Boot: strconv.Itoa(m.boots), Dir: m.dir})
	if err != nil {
		m.t.Fatal(err)
	}
}

// System returns the system's time.
func (m *Machine) System() time.Time {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.system
}

// Uptime returns how long the machine has run.
func (m *Machine) Uptime() time.Duration {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.uptime
}

// Pass lets time pass.
func (m *Machine) Pass(d time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.system, m.uptime = m.system.Add(d), m.uptime+d
}

// SetSystem sets the system's clock while the node runs, and lets the node notice.
func (m *Machine) SetSystem(now time.Time) {
	m.mu.Lock()
	m.system = now
	m.mu.Unlock()
	m.Now()
}

// Restart stops the node, and starts it again with the system's clock at now.
func (m *Machine) Restart(now time.Time) {
	if err := m.Save(); err != nil {
		m.t.Fatal(err)
	}
	m.mu.Lock()
	m.system = now
	m.mu.Unlock()
	m.open()
}

// Reboot is like Restart, but also restarts the operating system.
func (m *Machine) Reboot(now time.Time) {
	m.boots++
	m.Restart(now)
}

// Image copies the clock's file, and returns a function that reboots from that copy with the system's clock at now.
func (m *Machine) Image() (putBack func(now time.Time)) {
	dir := m.t.TempDir()
	if err := errors.Join(m.Save(), os.CopyFS(dir, os.DirFS(m.dir))); err != nil {
		m.t.Fatal(err)
	}
	return func(now time.Time) {
		m.dir = dir
		m.Reboot(now)
	}
}
