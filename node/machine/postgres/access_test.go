//go:build linux && ondemand

package postgres

import (
	"context"
	"net"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// exported starts a server with the cases A and B, of which the analyst may read whatever is granted.
func exported(t *testing.T, before string) (*server, *office) {
	s, o := startServer(t), newOffice(t, "Subject, Order, At, Papers")
	s.sql("GRANT USAGE ON SCHEMA vungxa TO analyst;" + before)
	for _, subject := range []string{"A", "B"} {
		o.save(engine.Change{Values: values{"Subject": subject}})
	}
	o.export(s, Done{Loaded: 2})
	return s, o
}

const (
	readsByDefault = "ALTER DEFAULT PRIVILEGES FOR ROLE vungxa IN SCHEMA vungxa GRANT SELECT ON TABLES TO analyst;"
	onlyA          = `GRANT SELECT ON cases TO analyst; ALTER TABLE cases ENABLE ROW LEVEL SECURITY;
		CREATE POLICY only_a ON cases FOR SELECT TO analyst USING (subject = 'A');`
	asAnalyst   = "SET ROLE analyst;"
	allSubjects = "SELECT string_agg(subject, ' ' ORDER BY subject) FROM "
)

// renamed exports the register under another name, as a pack would that marks another one.
func renamed(name string) func(*Export) {
	return func(e *Export) {
		ask := e.Ask
		e.Ask = func(ctx context.Context, o Order) (Page, error) {
			page, err := ask(ctx, o)
			page.Tables[0].Name = name
			for i := range page.Rows {
				page.Rows[i].Table = name
			}
			return page, err
		}
	}
}

func TestRebuildKeepsRowSecurity(t *testing.T) {
	s, o := exported(t, "")
	s.sql(onlyA + `ALTER TABLE cases ADD COLUMN hidden boolean, DROP COLUMN at, ALTER COLUMN "order" TYPE text;
		UPDATE cases SET subject = 'by hand', hidden = true WHERE subject = 'B';
		INSERT INTO cases (id, subject) VALUES ('stray', 'A')`)
	o.export(s, Done{Loaded: 2}, rebuild)
	s.has(asAnalyst+allSubjects+"cases", "A")
	s.has(allSubjects+"cases", "A B")
	s.has(`SELECT subject, pg_typeof("order"), pg_typeof(at) FROM cases WHERE hidden`, "B|bigint|timestamp with time zone")

	t.Log("a pack that drops the policy's column is refused")
	s.sql(`ALTER POLICY only_a ON cases USING (subject = 'A' AND papers IS NULL)`)
	o.open("Subject")
	o.refused(s, s.dsn(), "alter a policy")
	o.refused(s, s.dsn(), "alter a policy", rebuild)
	s.has(asAnalyst+allSubjects+"cases", "A")
}

func TestRebuildGrantsNothingNew(t *testing.T) {
	s, o := exported(t, `CREATE ROLE "PUBLIC"`)
	const reads = `SELECT has_column_privilege('analyst', 'cases', 'id', 'SELECT'),
		has_column_privilege('analyst', 'cases', 'subject', 'SELECT')`
	for _, step := range []struct{ name, sql, want string }{
		{"a role that is named like everybody", `GRANT SELECT ON cases TO "PUBLIC"`, "f|f"},
		{"default privileges that the table doesn't have", readsByDefault, "f|f"},
		{"a right to one column", "GRANT SELECT (id) ON cases TO analyst", "t|f"},
	} {
		t.Log(step.name)
		s.sql(step.sql)
		o.export(s, Done{Loaded: 2}, rebuild)
		s.has(reads, step.want)
	}
}

func TestPackChangesShowALimitedReaderNothingMore(t *testing.T) {
	s, o := exported(t, readsByDefault)
	s.sql(onlyA)
	o.export(s, Done{Loaded: 2}, renamed("others"))
	s.has(allSubjects+"others", "A B")
	s.has(asAnalyst+allSubjects+"others", "")
	s.has("SELECT count(*) FROM cases", "0")

	s.sql("INSERT INTO cases (id) VALUES ('theirs')")
	o.refused(s, s.dsn(), "wasn't made by an export")
	s.sql("DELETE FROM cases")
	o.export(s, Done{Loaded: 2})
	s.has(asAnalyst+allSubjects+"cases", "A")
}

func TestExportRefusesPoliciesThatHideRowsFromIt(t *testing.T) {
	s, o := exported(t, "")
	s.sql(onlyA + "ALTER TABLE cases FORCE ROW LEVEL SECURITY")
	o.refused(s, s.dsn(), "hides rows")
	o.refused(s, s.dsn(), "hides rows", rebuild)
	s.sql("CREATE POLICY export ON cases TO vungxa USING (true)")
	o.export(s, Done{Loaded: 2}, rebuild)
	s.has(asAnalyst+allSubjects+"cases", "A")
	s.sql("CREATE POLICY narrow ON cases AS RESTRICTIVE USING (subject = 'A')")
	o.refused(s, s.dsn(), "hides rows")
}

// silence makes the test's own socket drop all that arrives, as a machine without power does.
func silence(t *testing.T, conn net.Conn) {
	raw, err := conn.(*net.TCPConn).SyscallConn()
	testkit.Check(t, err)
	dropAll := &unix.SockFprog{Len: 1, Filter: &unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K}}
	testkit.Check(t, raw.Control(func(fd uintptr) {
		err = unix.SetsockoptSockFprog(int(fd), unix.SOL_SOCKET, unix.SO_ATTACH_FILTER, dropAll)
	}))
	testkit.Check(t, err)
}

func TestDeadExportLosesItsLock(t *testing.T) {
	t.Parallel()
	s, o := exported(t, "")
	s.idle()
	target, err := ReadTarget(dsnFile(t, s.dsn()), "vungxa")
	testkit.Check(t, err)
	var socket net.Conn
	target.config.DialFunc = func(ctx context.Context, network, address string) (_ net.Conn, err error) {
		socket, err = (&net.Dialer{KeepAlive: -1}).DialContext(ctx, network, address)
		return socket, err
	}
	dead, err := target.connect(t.Context())
	testkit.Check(t, err)
	defer socket.Close()
	testkit.Check(t, dead.enter(t.Context()))
	silence(t, socket)
	died := time.Now()
	if _, err := o.try(s.dsn()); err == nil || !strings.Contains(err.Error(), "another export") {
		t.Fatalf("an export beside the dead one: %v", err)
	}
	eventually(t, "the dead export's lock is free", time.Second, func() bool {
		return s.sql("SELECT 1 FROM pg_locks WHERE locktype = 'advisory'") == ""
	})
	t.Logf("the lock was free after %v", time.Since(died).Round(time.Second))
	o.export(s, Done{})
}

func TestConnectionStringOverridesKeepalives(t *testing.T) {
	s := startServer(t)
	target, err := ReadTarget(dsnFile(t, s.dsn()+"&tcp_keepalives_idle=300"), "vungxa")
	testkit.Check(t, err)
	db, err := target.connect(t.Context())
	testkit.Check(t, err)
	defer db.conn.Close(t.Context())
	testkit.Check(t, db.enter(t.Context()))
	got := s.over(db.conn, "SELECT current_setting('tcp_keepalives_idle'), current_setting('tcp_keepalives_count')")
	if got != "300|3" {
		t.Errorf("idle time and count are %s; want 300|3", got)
	}
}
