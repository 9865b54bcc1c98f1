//go:build linux && ondemand

package postgres

import (
	"flag"
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/vungxa/vungxa/node/testkit"
)

var serverBin = flag.String("postgres", "", "the directory of initdb and pg_ctl")

// server is a PostgreSQL of the test's own, set up as README.md says.
type server struct {
	t    *testing.T
	dir  string
	port int
	as   *syscall.Credential // PostgreSQL refuses to run as root
}

func startServer(t *testing.T) *server {
	if *serverBin == "" {
		t.Fatal("needs PostgreSQL: make postgres")
	}
	dir, err := os.MkdirTemp("", "vungxa-postgres-")
	testkit.Check(t, err)
	t.Cleanup(func() { testkit.Check(t, os.RemoveAll(dir)) })
	s := &server{t: t, dir: dir}
	if os.Getuid() == 0 {
		nobody, err := user.Lookup("nobody")
		testkit.Check(t, err)
		uid, _ := strconv.Atoi(nobody.Uid)
		gid, _ := strconv.Atoi(nobody.Gid)
		s.as = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
		testkit.Check(t, os.Chown(dir, uid, gid))
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	testkit.Check(t, err)
	s.port = l.Addr().(*net.TCPAddr).Port
	testkit.Check(t, l.Close())
	s.run(*serverBin+"/initdb", "-D", "data", "-U", "admin", "-E", "UTF8", "--no-locale", "--no-sync", "--auth-local=trust", "--auth-host=scram-sha-256")
	for _, name := range []string{"data/server", "other"} {
		s.run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=test",
			"-addext", "subjectAltName=IP:127.0.0.1", "-keyout", name+".key", "-out", name+".crt")
	}
	s.start()
	t.Cleanup(s.crash)
	s.sql(`CREATE ROLE vungxa LOGIN PASSWORD 'of-the-test'; CREATE ROLE analyst; CREATE SCHEMA vungxa; GRANT USAGE, CREATE ON SCHEMA vungxa TO vungxa`)
	return s
}

func (s *server) run(program string, args ...string) {
	s.t.Helper()
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.SysProcAttr = s.dir, &syscall.SysProcAttr{Credential: s.as}
	if out, err := cmd.CombinedOutput(); err != nil {
		s.t.Fatalf("%s: %v\n%s", program, err, out)
	}
}

func (s *server) start() {
	s.run(*serverBin+"/pg_ctl", "start", "-w", "-t", "300", "-D", "data", "-l", "log", "-o", fmt.Sprintf("-h 127.0.0.1 -p %d -k %s -c ssl=on", s.port, s.dir))
}

func (s *server) crash() { s.run(*serverBin+"/pg_ctl", "stop", "-w", "-m", "immediate", "-D", "data") }

func (s *server) dsn() string {
	return fmt.Sprintf("postgres://vungxa:of-the-test@127.0.0.1:%d/postgres?sslmode=verify-full&sslrootcert=%s", s.port, filepath.Join(s.dir, "data/server.crt"))
}

func (s *server) adminDSN() string {
	return fmt.Sprintf("host=%s port=%d user=admin dbname=postgres search_path=vungxa timezone=Asia/Ho_Chi_Minh", s.dir, s.port)
}

func (s *server) connect() *pgconn.PgConn {
	s.t.Helper()
	conn, err := pgconn.Connect(s.t.Context(), s.adminDSN())
	testkit.Check(s.t, err)
	return conn
}

// sql gives the rows of the last statement as psql -At prints them.
func (s *server) sql(statements string) string {
	s.t.Helper()
	conn := s.connect()
	defer conn.Close(s.t.Context())
	return s.over(conn, statements)
}

func (s *server) over(conn *pgconn.PgConn, statements string) string {
	s.t.Helper()
	results, err := conn.Exec(s.t.Context(), statements).ReadAll()
	testkit.Check(s.t, err)
	var lines []string
	for _, row := range results[len(results)-1].Rows {
		var cells []string
		for _, cell := range row {
			cells = append(cells, string(cell))
		}
		lines = append(lines, strings.Join(cells, "|"))
	}
	return strings.Join(lines, "\n")
}

func (s *server) has(query, want string) {
	s.t.Helper()
	if got := s.sql(query); got != want {
		s.t.Errorf("%s\ngives %q\n want %q", query, got, want)
	}
}
