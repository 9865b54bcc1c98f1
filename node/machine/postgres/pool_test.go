//go:build linux && ondemand

package postgres

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// startPool starts PgBouncer in transaction mode, and returns the connection string for it.
func (s *server) startPool() string {
	config := fmt.Sprintf(`[databases]
postgres = host=%[1]s port=%[2]d user=vungxa
[pgbouncer]
unix_socket_dir = %[1]s
listen_port = 6432
auth_type = any
pool_mode = transaction
server_round_robin = 1
`, s.dir, s.port)
	testkit.Check(s.t, os.WriteFile(filepath.Join(s.dir, "pool.ini"), []byte(config), 0o644))
	pool := exec.CommandContext(s.t.Context(), "pgbouncer", "pool.ini")
	pool.Dir, pool.SysProcAttr = s.dir, &syscall.SysProcAttr{Credential: s.as}
	testkit.Check(s.t, pool.Start())
	s.t.Cleanup(func() { _ = pool.Wait() }) // It was killed.
	eventually(s.t, "the pool listens", 10*time.Millisecond, func() bool {
		conn, err := net.Dial("unix", filepath.Join(s.dir, ".s.PGSQL.6432"))
		return err == nil && conn.Close() == nil
	})
	return fmt.Sprintf("host=%s port=6432 user=vungxa dbname=postgres", s.dir)
}

func TestBehindAPoolTheLockLastsAsLongAsTheExport(t *testing.T) {
	s, o := startServer(t), newOffice(t, "Subject")
	pool := s.startPool()
	whileIdle := func(Done) {
		if _, err := o.try(pool); err == nil || !strings.Contains(err.Error(), "another export") {
			t.Fatalf("a second export: %v", err)
		}
		s.has(`SELECT backend_xmin IS NULL AND backend_xid IS NULL
			FROM pg_stat_activity JOIN pg_locks USING (pid) WHERE locktype = 'advisory'`, "t")
	}
	for range 3 {
		o.save(engine.Change{Values: values{"Subject": "A"}})
		_, err := o.try(pool, func(e *Export) { e.InStep = whileIdle })
		testkit.Check(t, err)
		s.idle()
	}
	s.has("SELECT count(*) FROM cases", "3")
	o.export(s, Done{})
}
