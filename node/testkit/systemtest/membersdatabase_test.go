//go:build linux && integration && ondemand

package systemtest

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
)

// database starts a PostgreSQL that listens on a socket in its own directory. It gives the file with the
// connection string of a role for exports, and a way to ask.
func (c *cluster) database() (dsnFile string, ask func(sql string) (string, error)) {
	found, err := filepath.Glob("/usr/lib/postgresql/*/bin")
	if c.must(err); len(found) == 0 {
		c.Skip("SKIPPED the export of several members: there is no PostgreSQL (make postgres installs it)")
	}
	dir, err := os.MkdirTemp("", "vungxa-postgres-")
	c.must(err)
	c.Cleanup(func() { c.must(os.RemoveAll(dir)) })
	as := &syscall.SysProcAttr{}
	if os.Getuid() == 0 { // as which it refuses to run
		const nobody = 65534
		as.Credential = &syscall.Credential{Uid: nobody, Gid: nobody}
		c.must(os.Chown(dir, nobody, nobody))
	}
	run := func(program string, args ...string) (string, error) {
		cmd := exec.Command(filepath.Join(found[0], program), args...)
		cmd.Dir, cmd.SysProcAttr = dir, as
		out, err := cmd.CombinedOutput()
		if err != nil {
			err = fmt.Errorf("%s: %w: %s", program, err, out)
		}
		return strings.TrimSpace(string(out)), err
	}
	must := func(_ string, err error) { c.Helper(); c.must(err) }
	ask = func(sql string) (string, error) {
		return run("psql", "-h", dir, "-U", "admin", "-Atc", sql, "postgres")
	}
	must(run("initdb", "-D", "data", "-U", "admin", "-E", "UTF8", "--no-locale", "--no-sync", "--auth=trust"))
	must(run("pg_ctl", "start", "-w", "-D", "data", "-l", "log", "-o", "-h '' -k "+dir))
	c.Cleanup(func() { must(run("pg_ctl", "stop", "-w", "-m", "immediate", "-D", "data")) })
	must(ask("CREATE ROLE vungxa LOGIN; CREATE SCHEMA vungxa; GRANT USAGE, CREATE ON SCHEMA vungxa TO vungxa"))
	dsnFile = filepath.Join(c.TempDir(), "dsn")
	c.must(os.WriteFile(dsnFile, []byte("postgres://vungxa@/postgres?host="+dir), 0o600))
	return dsnFile, ask
}

// TestMembersDatabase runs an export beside each member. One writes, and when its member dies another goes
// on. Without a majority none says that the database is in step.
func TestMembersDatabase(t *testing.T) {
	c := three(t)
	dsn, ask := c.database()
	exports := map[*place]*process{}
	for _, p := range c.members {
		exports[p] = spawn(t, "export", "postgres", "--dir", p.dir, "--dsn-file", dsn, "--follow", "--lang", "en")
	}
	inStep := func() {
		t.Helper()
		c.served("for the database")
		want := strings.Join(slices.Sorted(slices.Values(c.acked)), "\n")
		eventually(t, "the rows", func() error {
			got, err := ask(`SELECT id FROM vungxa.petitions ORDER BY id COLLATE "C"`)
			if err == nil && got != want {
				err = fmt.Errorf("%q; want %q", got, want)
			}
			return err
		})
	}
	inStep()
	var writer *place
	eventually(t, "an export that writes", func() error {
		for p, export := range exports {
			if strings.Contains(export.out.String(), "is in step") {
				writer = p
				return nil
			}
		}
		return errors.New("none says so")
	})
	writer.kill()
	inStep()

	last := c.but(writer)[0]
	c.but(writer)[1].kill()
	eventually(t, "a member that speaks for nobody", func() error {
		if all, err := last.members(); err != nil || all.Members[0].State != "waits" {
			return fmt.Errorf("%+v: %w", all, err)
		}
		return nil
	})
	for _, export := range exports {
		export.kill()
	}
	command(t, "export", "postgres", "--dir", last.dir, "--dsn-file", dsn, "--lang", "en").says(t, 1, "may be out of date")
}
