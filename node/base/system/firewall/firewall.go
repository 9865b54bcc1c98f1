// Package firewall lets an office's other machines through Windows Firewall.
//
// When a program first listens on the network, Windows asks whether to allow it. Only an administrator
// can say yes, and the answer holds for the program's path, which an update changes. So the node
// reads the rules, which any user may, and offers one elevated step instead: `vungxa firewall` adds
// rules by port, for the local subnet only, and deletes those that block the node's programs.
//
// On other systems there is never anything to do.
package firewall

import (
	"errors"
	"os"
	"path/filepath"
	"sync"
)

// The states that Status returns.
const (
	Clear    = "clear"    // no step is needed, as far as the rules tell
	Closed   = "closed"   // no rule opens the ports for good
	Blocked  = "blocked"  // a rule blocks one of the node's programs
	Asking   = "asking"   // Windows is asking for an administrator
	Declined = "declined" // nobody agreed
	Failed   = "failed"   // the step ran, and is still needed
)

var errDeclined = errors.New("no administrator agreed")

// system is the operating system's side.
type system interface {
	// rules returns the firewall's rules, and whether it is switched on.
	rules() (all []rule, on bool)
	// netsh changes the rules, which needs an administrator's rights.
	netsh(args []string) error
	// elevate asks for those rights and runs a program with them, to its end.
	elevate(program string, args ...string) error
}

// Firewall is the firewall as one node sees it.
type Firewall struct {
	needs
	system system

	mu      sync.Mutex // guards attempt
	attempt string     // Asking, or what to report of the last attempt while the step is still needed
}

// New returns the firewall of the node in dir, which syncs at an address.
func New(dir, address string) *Firewall {
	program, _ := os.Executable() // without it, elevating fails and says so
	if abs, err := filepath.Abs(dir); err == nil {
		dir = abs // an elevated program starts in another directory
	}
	return &Firewall{needs: needs{portsFor(address), program, dir}, system: host{}}
}

// Ports returns the ports that must be open, as "tcp/8790".
func (f *Firewall) Ports() (ports []string) {
	for _, p := range f.ports {
		ports = append(ports, p.String())
	}
	return ports
}

// Status returns one of the states above.
func (f *Firewall) Status() string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.status()
}

func (f *Firewall) status() string {
	if f.attempt == Asking {
		return Asking
	}
	rules, on := f.system.rules()
	switch {
	case !on || len(f.ports) == 0 || len(f.commands(rules)) == 0:
		f.attempt = ""
		return Clear
	case f.attempt != "":
		return f.attempt
	case len(f.blockedPrograms(rules)) > 0:
		return Blocked
	}
	return Closed
}

// Ask has Windows ask for an administrator and then run `vungxa firewall`, unless nothing is needed or
// it is asking already. It returns at once; Status tells the outcome.
func (f *Firewall) Ask() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if status := f.status(); status == Clear || status == Asking {
		return
	}
	f.attempt = Asking
	go func() {
		outcome := Failed // unless the rules say otherwise
		if err := f.system.elevate(f.program, "firewall", "--dir", f.dir); errors.Is(err, errDeclined) {
			outcome = Declined
		}
		f.mu.Lock()
		defer f.mu.Unlock()
		f.attempt = outcome
	}()
}

// Open changes the rules as far as needed. The process must have an administrator's rights.
func (f *Firewall) Open() error {
	rules, _ := f.system.rules()
	for _, args := range f.commands(rules) {
		if err := f.system.netsh(args); err != nil {
			return err
		}
	}
	return nil
}
