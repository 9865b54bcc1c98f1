// Package loadgen puts a province under load, for benchmarks.
//
// A [Province] is one or more real server processes. Its offices all live in the calling process: each has its own
// keys and its own TCP connection, and runs the real sync protocol, but keeps its log in memory instead of a store. So
// the servers do all the work that real offices would cause, and 168 offices cost one process.
//
//	p, err := loadgen.Found(ctx, loadgen.Config{Program: "bin/vungxa", Dir: dir, Offices: 168, Now: time.Now})
//	defer p.Close()
//	err = p.Fill(ctx, 100_000)
//
// Processor time is read from /proc, so the package measures only on Linux.
package loadgen

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

const (
	largestProvince = "79" // Ho Chi Minh City, with 168 communes
	passphrase      = "một câu dài của tỉnh"
	anyLocalPort    = "127.0.0.1:0"
)

// Config describes a province to found.
type Config struct {
	Program string // the path of vungxa
	Dir     string // gets a data directory for each member
	Members int    // 1 if zero
	Offices int    // one for each of the first so many communes, at most 168
	Centre  bool   // found the centre instead, whose offices are the provinces' uplinks
	Now     func() time.Time
}

// Province is a running province and its offices.
type Province struct {
	Members  []*Server
	Offices  []*Office
	Dossiers *Dossiers // what the offices save
	cfg      Config
}

// Found founds the largest province, certifies its offices, and starts its servers. No office is connected yet.
func Found(ctx context.Context, cfg Config) (_ *Province, err error) {
	p := &Province{cfg: cfg}
	defer func() {
		if err != nil {
			p.Close()
		}
	}()
	if p.Dossiers, err = NewDossiers(cfg.Now()); err != nil {
		return nil, err
	}
	first := p.newServer()
	found := []string{"province", "new", "--practice", "--province", largestProvince}
	if cfg.Centre {
		found = []string{"centre", "new", "--practice"}
	}
	found = append(found, "--dir", first.Dir, "--admin", "Lò Thị Mẫu", "--password-stdin", "--listen", anyLocalPort)
	_, err = p.command(ctx, "mật khẩu quản trị\n"+passphrase+"\n", found...)
	if err != nil {
		return nil, err
	}
	certificates, err := p.certifyOffices(first.Dir)
	if err != nil {
		return nil, err
	}
	if err := first.prepare(ctx, certificates); err != nil {
		return nil, err
	}
	for len(p.Members) < cmp.Or(cfg.Members, 1) {
		if err := p.addMember(ctx, certificates); err != nil {
			return nil, err
		}
	}
	return p, nil
}

func (p *Province) newServer() *Server {
	s := &Server{Program: p.cfg.Program, Dir: filepath.Join(p.cfg.Dir, fmt.Sprint("member-", len(p.Members)+1))}
	p.Members = append(p.Members, s)
	return s
}

// certifyOffices creates the offices, and returns their certificates.
func (p *Province) certifyOffices(dir string) (certificates [][]byte, err error) {
	self, err := datadir.ReadPublic(dir)
	if err != nil {
		return nil, err
	}
	var key ed25519.PrivateKey
	if key, err = invitations.OpenKey([]string{dir}, self.Authority, passphrase, rand.Reader); err != nil {
		return nil, err
	}
	_, communes, _ := places.Members(largestProvince)
	if p.cfg.Centre {
		communes = places.Provinces()
	}
	if p.cfg.Offices > len(communes) {
		return nil, fmt.Errorf("%d offices were asked for; the province has %d communes", p.cfg.Offices, len(communes))
	}
	for i, commune := range communes[:p.cfg.Offices] {
		office, err := newOffice(key, commune.Code, p.Dossiers, p.cfg.Now)
		if err != nil {
			return nil, err
		}
		office.number = i
		p.Offices = append(p.Offices, office)
		certificates = append(certificates, office.authority, office.log.Certificate)
	}
	return certificates, nil
}

// addMember adds a server as an administrator would, and waits until all members serve.
func (p *Province) addMember(ctx context.Context, certificates [][]byte) error {
	out, err := p.command(ctx, passphrase+"\n", "province", "member", "add", "--json", "--password-stdin",
		"--dir", p.Members[0].Dir)
	if err != nil {
		return err
	}
	var invitation struct{ Code string }
	if err := json.Unmarshal(out, &invitation); err != nil {
		return fmt.Errorf("read a member's invitation: %w", err)
	}
	s := p.newServer()
	_, err = p.command(ctx, "", "province", "member", "join", invitation.Code, "--dir", s.Dir,
		"--machine", filepath.Base(s.Dir), "--listen", anyLocalPort)
	if err != nil {
		return err
	}
	if err := s.prepare(ctx, certificates); err != nil {
		return err
	}
	for _, member := range p.Members {
		if err := p.awaitWhole(ctx, member); err != nil {
			return err
		}
	}
	return nil
}

func (p *Province) awaitWhole(ctx context.Context, s *Server) error {
	for {
		var status struct{ State string }
		out, err := p.command(ctx, "", "province", "member", "status", "--json", "--dir", s.Dir)
		if json.Unmarshal(out, &status) == nil && status.State == "whole" {
			return nil
		}
		select {
		case <-ctx.Done():
			return errors.Join(fmt.Errorf("the members are %q: %w", status.State, ctx.Err()), err)
		case <-time.After(2 * time.Second):
		}
	}
}

// command runs the program to its end, and returns what it printed.
func (p *Province) command(ctx context.Context, input string, args ...string) ([]byte, error) {
	var complaint strings.Builder
	cmd := exec.CommandContext(ctx, p.cfg.Program, args...)
	cmd.Stdin, cmd.Stderr = strings.NewReader(input), &complaint
	out, err := cmd.Output()
	if err != nil {
		return out, fmt.Errorf("vungxa %s: %w: %s", strings.Join(args[:2], " "), err, complaint.String())
	}
	return out, nil
}

// Connect connects the first n offices, spread evenly over the members.
func (p *Province) Connect(ctx context.Context, n int) error {
	for i, office := range p.Offices[:n] {
		if err := office.Connect(ctx, p.Members[i%len(p.Members)]); err != nil {
			return err
		}
	}
	return nil
}

// Fill has the offices save so many further dossiers between them, and returns when the province has signed for all.
// A few offices at a time deliver their share as a backlog, and then disconnect.
func (p *Province) Fill(ctx context.Context, records int) error {
	const atOnce = 4
	offices, ctx := errgroup.WithContext(ctx)
	offices.SetLimit(atOnce)
	for i, office := range p.Offices {
		offices.Go(func() error {
			defer office.Disconnect()
			if err := office.Save((records + i) / len(p.Offices)); err != nil {
				return err
			}
			if err := office.Connect(ctx, p.Members[i%len(p.Members)]); err != nil {
				return err
			}
			return office.AwaitReceipt(ctx)
		})
	}
	return offices.Wait()
}

// ProcessorTime returns what the running members have used together.
func (p *Province) ProcessorTime() (total time.Duration) {
	for _, s := range p.Members {
		total += ProcessorTime(s.PID())
	}
	return total
}

// Close disconnects the offices and kills the servers. The directories stay.
func (p *Province) Close() {
	for _, office := range p.Offices {
		office.Disconnect()
	}
	for _, s := range p.Members {
		s.Kill()
	}
}
