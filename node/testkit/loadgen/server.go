package loadgen

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/vungxa/vungxa/node/storage/datadir"
)

// Server is the process of one member. It logs to a file beside its directory, which ends in .log.
type Server struct {
	Program string
	Dir     string
	SignIn  string // a link that signs the administrator in, from the last start

	cmd *exec.Cmd // nil while it doesn't run
}

// prepare makes the offices known to a new server, and starts it.
func (s *Server) prepare(ctx context.Context, certificates [][]byte) error {
	config, err := datadir.ReadConfig(s.Dir)
	if err != nil {
		return err
	}
	config.HTTP = anyLocalPort
	if err := config.Write(s.Dir); err != nil {
		return err
	}
	for i, certificate := range certificates { // They are read in the order of their names.
		name := filepath.Join(s.Dir, datadir.DirCertificates, fmt.Sprintf("office-%04d.cose", i))
		if err := os.WriteFile(name, certificate, 0o600); err != nil {
			return err
		}
	}
	return s.Start(ctx)
}

// Start runs the server until it is stopped or ctx ends. It returns when the server is ready.
func (s *Server) Start(ctx context.Context) error {
	log, err := os.OpenFile(s.Dir+".log", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	defer log.Close() // The server writes to its own copy.
	cmd := exec.CommandContext(ctx, s.Program, "run", "--json", "--dir", s.Dir)
	cmd.Stderr, cmd.Env = log, append(os.Environ(), "GOGC=", "GOMEMLIMIT=") // It keeps its own settings.
	out, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	s.cmd = cmd
	var ready struct {
		SignIn string `json:"sign_in"`
	}
	if err := json.NewDecoder(out).Decode(&ready); err != nil {
		s.Kill()
		return fmt.Errorf("the server didn't start; see %s: %w", log.Name(), err)
	}
	s.SignIn = ready.SignIn
	return nil
}

// PID returns the ID of the running process.
func (s *Server) PID() int { return s.cmd.Process.Pid }

// Stop shuts the server down cleanly, and waits for that.
func (s *Server) Stop() error {
	cmd := s.cmd
	if err := cmd.Process.Signal(os.Interrupt); err != nil {
		return err
	}
	s.cmd = nil
	return cmd.Wait()
}

// Kill ends the server at once, if it runs.
func (s *Server) Kill() {
	if s.cmd != nil {
		_ = s.cmd.Process.Kill() // It may have ended already.
		_ = s.cmd.Wait()         // It reports the kill.
		s.cmd = nil
	}
}

// ProcessorTime returns how long the threads of a running process have been on a processor, in the kernel too. Unlike
// wall time, it hardly depends on what else the machine is doing.
func ProcessorTime(pid int) (total time.Duration) {
	dir := fmt.Sprintf("/proc/%d/task", pid)
	threads, _ := os.ReadDir(dir) // A process that has ended has none.
	for _, thread := range threads {
		var running time.Duration
		stat, _ := os.ReadFile(filepath.Join(dir, thread.Name(), "schedstat")) // The thread may have ended.
		if _, err := fmt.Sscan(string(stat), &running); err == nil {
			total += running
		}
	}
	return total
}
