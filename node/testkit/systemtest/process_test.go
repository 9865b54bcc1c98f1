//go:build linux && integration

package systemtest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

// output is what a process says. Anyone may read it meanwhile.
type output struct {
	mu sync.Mutex // guards b
	b  bytes.Buffer
}

func (o *output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.b.Write(p)
}

func (o *output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.b.String()
}

// process is a run of the program.
type process struct {
	*exec.Cmd
	out, err output
	ended    chan struct{} // closed when it has been waited for
	peak     atomic.Int64  // the most that it had in memory so far, in bytes
}

// spawn starts the program. What still runs at the end of the test is killed.
func spawn(t *testing.T, args ...string) *process {
	t.Helper()
	p, err := begin(args...)
	testkit.Check(t, err)
	t.Cleanup(p.kill)
	return p
}

func begin(args ...string) (*process, error) { return beginWith("", args...) }

// beginWith gives the process something to read.
func beginWith(input string, args ...string) (*process, error) {
	path, err := program()
	if err != nil {
		return nil, err
	}
	return start(exec.Command(path, args...), input)
}

// start starts a process that is watched.
func start(cmd *exec.Cmd, input string) (*process, error) {
	p := &process{Cmd: cmd, ended: make(chan struct{})}
	p.Stdin, p.Stdout, p.Stderr = strings.NewReader(input), &p.out, &p.err
	p.Env = append(os.Environ(), "LANG=C.UTF-8")
	// What a killed test leaves behind would hold ports and directories.
	p.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := p.Start(); err != nil {
		return nil, err
	}
	go func() {
		_ = p.Wait() // ProcessState says how it ended
		close(p.ended)
	}()
	if cmd.Path != testkit.Must(os.Executable()) { // The test binary's memory says nothing about the program's.
		go p.watch()
	}
	return p, nil
}

// watch samples the memory of its own that the process holds. The kernel's peak figures would include pages of the
// program's file, whose number depends on the page cache.
func (p *process) watch() {
	now := time.NewTicker(20 * time.Millisecond)
	defer now.Stop()
	for {
		select {
		case <-p.ended:
			return
		case <-now.C:
		}
		p.peak.Store(max(p.peak.Load(), p.anonymous()))
	}
}

// running is nil while the process runs.
func (p *process) running() error {
	select {
	case <-p.ended:
		return fmt.Errorf("%s ended with %v: %s", strings.Join(p.Args[1:], " "), p.ProcessState, p.err.String())
	default:
		return nil
	}
}

// tell reads the one JSON object that the process prints when it is ready.
func (p *process) tell(into any) error {
	var ended error
	err := within(patience, func() error {
		line, _, whole := strings.Cut(p.out.String(), "\n")
		if whole {
			return json.Unmarshal([]byte(line), into)
		}
		if ended = p.running(); ended != nil {
			return nil
		}
		return errors.New("it says nothing")
	})
	return errors.Join(err, ended)
}

// kill is kill -9, and returns when the process is gone.
func (p *process) kill() {
	_ = p.Process.Kill() // it may have ended: that is as good
	<-p.ended
}

// stop sends a signal and gives the exit code.
func (p *process) stop(t *testing.T, signal os.Signal) int {
	t.Helper()
	if err := p.Process.Signal(signal); err != nil && !errors.Is(err, os.ErrProcessDone) {
		t.Fatal(err)
	}
	return p.code(t)
}

// code waits for the end and gives the exit code.
func (p *process) code(t *testing.T) int {
	t.Helper()
	eventually(t, "the end of "+strings.Join(p.Args[1:], " "), func() error {
		if p.running() == nil {
			return errors.New("it runs")
		}
		return nil
	})
	return p.ProcessState.ExitCode()
}

// command runs the program to its end.
func command(t *testing.T, args ...string) *process {
	t.Helper()
	p := spawn(t, args...)
	p.code(t)
	return p
}

// says fails unless the process ended with a code and its words hold a sentence.
func (p *process) says(t *testing.T, code int, sentence string) {
	t.Helper()
	got := p.code(t)
	if said := p.out.String() + p.err.String(); got != code || !strings.Contains(said, sentence) {
		t.Errorf("%s: exit code %d, %q; want %d and %q", strings.Join(p.Args[1:], " "), got, said, code, sentence)
	}
}
