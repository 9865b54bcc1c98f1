//go:build linux && integration && ondemand

package bench

import (
	"bufio"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/app/demo"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/linetest"
)

// ourPair is two nodes of this program. The box has both of the province's addresses, and chooses as it would anywhere.
type ourPair struct {
	*meeting
	records []*edited
	edits   int
}

func startOurs(ctx context.Context, m *meeting) (pair, error) {
	p := &ourPair{meeting: m}
	if err := demo.Provision(m.dir, rand.Reader); err != nil {
		return p, err
	}
	defer m.line.Cut(false) // The box has stopped calling by then.
	return p, m.begin(ctx)
}

func (p *ourPair) load(ctx context.Context) (err error) {
	p.records, err = p.saveSome(ctx)
	return err
}

func (p *ourPair) edit(ctx context.Context, count int) error {
	for range count {
		if err := p.records[p.edits%savesRecords].change(ctx, p.box.page); err != nil {
			return err
		}
		p.edits++
	}
	return nil
}

func (p *ourPair) connect(ctx context.Context) error {
	if err := p.setCut(ctx, false); err != nil {
		return err
	}
	return p.together(ctx)
}

func (p *ourPair) stayConnected(context.Context) error  { return nil }
func (p *ourPair) arrived(ctx context.Context) error    { return p.together(ctx) }
func (p *ourPair) disconnect(ctx context.Context) error { return p.setCut(ctx, true) }

// check has nothing to add to the province's signed receipt, for which connect has waited.
func (p *ourPair) check(context.Context) error { return nil }

// writeWork writes the records and edits of ourPair for so many rounds to a file, and returns its name.
func writeWork(t *testing.T, rounds int) string {
	var records, edits []map[string]any
	for i := range savesRecords {
		records = append(records, fullDossier(i))
	}
	for i := range rounds * (1 + savesOffline) {
		edits = append(edits, map[string]any{"record": i % savesRecords, "values": newAddress(i/savesRecords + 1)})
	}
	name := filepath.Join(t.TempDir(), "work.json")
	work := testkit.Must(json.Marshal(map[string]any{"records": records, "edits": edits}))
	testkit.Check(t, os.WriteFile(name, work, 0o600))
	return name
}

// theirPair is two processes of tools/benchpeers/sync/end.mjs.
type theirPair struct {
	ends  []*script // the province, and the box
	edits int
}

func theirStart(peer, work string) func(context.Context, *meeting) (pair, error) {
	return func(ctx context.Context, m *meeting) (pair, error) {
		p := &theirPair{}
		for i, at := range []*linetest.End{m.line.B, m.line.A} {
			role := []string{"province", "box"}[i]
			dir := filepath.Join(m.dir, role)
			useBBR := func() error { return os.WriteFile("/proc/sys/net/ipv4/tcp_congestion_control", []byte("bbr"), 0) }
			if err := errors.Join(os.Mkdir(dir, 0o700), at.Do(useBBR)); err != nil { // as our own TCP does
				return p, err
			}
			end, err := startScript(append(at.Wrap(),
				"node", "../../../tools/benchpeers/sync/end.mjs", peer, role, m.line.B.Address, syncPort, dir, work))
			if err != nil {
				return p, err
			}
			p.ends = append(p.ends, end)
			if _, err := end.ask(ctx, "ready"); err != nil {
				return p, err
			}
		}
		return p, nil
	}
}

func (p *theirPair) tellBox(ctx context.Context, commands ...string) error {
	for _, command := range commands {
		if _, err := p.ends[1].ask(ctx, command); err != nil {
			return err
		}
	}
	return nil
}

func (p *theirPair) load(ctx context.Context) error          { return p.tellBox(ctx, "load") }
func (p *theirPair) connect(ctx context.Context) error       { return p.tellBox(ctx, "meet") }
func (p *theirPair) stayConnected(ctx context.Context) error { return p.tellBox(ctx, "stand") }
func (p *theirPair) arrived(ctx context.Context) error       { return p.tellBox(ctx, "arrived") }
func (p *theirPair) disconnect(ctx context.Context) error    { return p.tellBox(ctx, "part") }

func (p *theirPair) edit(ctx context.Context, count int) error {
	p.edits += count
	return p.tellBox(ctx, fmt.Sprint("edit ", p.edits-count, " ", count))
}

func (p *theirPair) check(ctx context.Context) error {
	want, err := p.ends[0].ask(ctx, fmt.Sprint("wanted ", p.edits))
	if err != nil {
		return err
	}
	got, err := p.ends[0].ask(ctx, "digest")
	if err == nil && got != want {
		return fmt.Errorf("the province holds %v; want %v", got, want)
	}
	return err
}

func (p *theirPair) stop() (err error) {
	for _, end := range p.ends {
		err = errors.Join(err, end.cmd.Process.Kill())
		_ = end.cmd.Wait() // It says that it was killed.
	}
	return err
}

// script is a process that answers each command on its standard input with a line of JSON.
type script struct {
	cmd     *exec.Cmd
	in      io.Writer
	answers *bufio.Reader
}

func startScript(command []string) (s *script, err error) {
	s = &script{cmd: exec.Command(command[0], command[1:]...)}
	s.cmd.Stderr = os.Stderr
	if s.in, err = s.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	out, err := s.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	s.answers = bufio.NewReader(out)
	return s, s.cmd.Start()
}

// ask returns when the command is done. If ctx ends first, so does the process.
func (s *script) ask(ctx context.Context, command string) (answer any, err error) {
	defer context.AfterFunc(ctx, func() { _ = s.cmd.Process.Kill() })() // The read below then fails.
	if _, err := fmt.Fprintln(s.in, command); err != nil {
		return nil, err
	}
	var said struct {
		Answer any    `json:"answer"`
		Error  string `json:"error"`
	}
	line, err := s.answers.ReadBytes('\n')
	if err == nil {
		err = json.Unmarshal(line, &said)
	}
	if err == nil && said.Error != "" {
		err = errors.New(said.Error)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", command, errors.Join(ctx.Err(), err))
	}
	return said.Answer, nil
}
