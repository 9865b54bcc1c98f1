package postgres

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
)

// Target is a schema in a database.
type Target struct {
	config *pgconn.Config
	schema string
}

var schemaForm = lazyregexp.New(`^[a-z_][a-z0-9_]{0,62}$`)

// ReadTarget reads a connection string from a file. Its errors never quote the string, which contains a password.
func ReadTarget(file, schema string) (*Target, error) {
	if !schemaForm.MatchString(schema) {
		return nil, node.Errorf(node.Invalid, "Tên schema gồm chữ thường không dấu, chữ số và gạch dưới.", "a schema's name has lower case letters, digits and underscores")
	}
	dsn, err := readPrivate(file)
	if err != nil {
		return nil, err
	}
	config, err := pgconn.ParseConfig(dsn)
	if err != nil || dsn == "" {
		return nil, node.Errorf(node.Invalid, "Không đọc được chuỗi kết nối trong %s, hoặc tệp chứng thư mà nó nêu. Hãy viết như: %s",
			"the connection string in %s, or a certificate that it names, can't be read; write it like this: %s", file,
			"postgres://USER:PASSWORD@HOST/DATABASE?sslmode=verify-full&sslrootcert=CA.pem")
	}
	ways := append([]*pgconn.FallbackConfig{{Host: config.Host, TLSConfig: config.TLSConfig}}, config.Fallbacks...)
	if slices.ContainsFunc(ways, unverified) {
		return nil, node.Errorf(node.Invalid, "Dữ liệu chỉ đi qua TLS có kiểm chứng thư và tên máy chủ. Hãy thêm sslmode=verify-full vào %s, hoặc dùng Unix socket.",
			"data go only over TLS with the server's certificate and name verified; add sslmode=verify-full to %s, or use a Unix socket", file)
	}
	config.ConnectTimeout = cmp.Or(config.ConnectTimeout, 20*time.Second)
	config.RuntimeParams["client_encoding"], config.RuntimeParams["application_name"] = "UTF8", "vungxa"
	return &Target{config, schema}, nil
}

func readPrivate(file string) (string, error) {
	info, err := os.Stat(file)
	if err != nil {
		return "", err
	}
	if runtime.GOOS != "windows" && info.Mode().Perm()&0o007 != 0 {
		return "", node.Errorf(node.Invalid, "Ai trên máy này cũng mở được %[1]s. Hãy chạy: chmod 600 %[1]s", "everybody on this machine can open %[1]s; run: chmod 600 %[1]s", file)
	}
	b, err := os.ReadFile(file)
	return strings.TrimSpace(string(b)), err
}

func unverified(way *pgconn.FallbackConfig) bool {
	network, _ := pgconn.NetworkAddress(way.Host, way.Port)
	return network != "unix" && (way.TLSConfig == nil || way.TLSConfig.InsecureSkipVerify)
}

// String names the target, without its password.
func (t *Target) String() string {
	return fmt.Sprintf("%s:%d/%s, %s", t.config.Host, t.config.Port, t.config.Database, t.schema)
}

// database is a connection to a target.
type database struct {
	*Target
	conn *pgconn.PgConn
}

func (t *Target) connect(ctx context.Context) (*database, error) {
	conn, err := pgconn.ConnectConfig(ctx, t.config)
	if err != nil {
		return nil, t.unreached(err)
	}
	return &database{t, conn}, nil
}

// unreached converts a connection error. The code is node.Unavailable if retrying may help.
func (t *Target) unreached(err error) error {
	if bad, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		return node.Errorf(node.Forbidden, "Chứng thư của %s không được tin: %w. Hãy xem lại tên máy chủ và sslrootcert.",
			"the certificate of %s isn't trusted: %w; check the host's name and sslrootcert", t, bad.Err)
	}
	return t.failed(err)
}

// failed converts a database error. It omits the server's details about values, which may quote them.
func (t *Target) failed(err error) error {
	said, ok := errors.AsType[*pgconn.PgError](err)
	if !ok {
		return node.Errorf(node.Unavailable, "Không liên lạc được với cơ sở dữ liệu %s: %w", "the database %s can't be reached: %w", t, err)
	}
	code, words, class := node.Invalid, said.Message+" (SQLSTATE "+said.Code+")", said.Code[:min(2, len(said.Code))]
	var hint node.Text
	switch {
	case class == "22":
		words = "SQLSTATE " + said.Code
		fallthrough
	case said.Code == "42P01", said.Code == "42703", said.Code == "42804":
		hint = node.Text{VI: " Nếu có người đã sửa các bảng, hãy chạy với --rebuild.", EN: "; if somebody has changed the tables, run with --rebuild"}
	case said.Code == "2BP01":
		hint = node.Text{
			VI: " Hãy xóa các view dựa trên nó, rồi tạo lại sau; chính sách nào dùng cột đó thì sửa bằng ALTER POLICY.",
			EN: "; drop the views that rest on it, and create them again afterwards; alter a policy that uses the column",
		}
	case said.Code == "42501", said.Code == "3F000":
		hint = node.Text{VI: " Tài khoản cần quyền USAGE và CREATE trên một schema có sẵn.", EN: "; the role needs USAGE and CREATE on a schema that exists"}
	case slices.Contains([]string{"08", "25", "40", "53", "55", "57"}, class): // connection, standby, deadlock, room, locks, shutdown
		code = node.Unavailable
	}
	return node.Errorf(code, "Cơ sở dữ liệu %s từ chối: %s."+hint.VI, "the database %s refuses: %s"+hint.EN, t, words)
}

// keepalivesSQL has the server end the session, and so free its lock, 50 seconds after the export's machine
// has fallen silent; by default that takes two hours. tcp_user_timeout covers an answer that is never
// acknowledged, during which no probes are sent. What the connection string sets stays, and a setting that
// the server doesn't have is left out. Behind a pool, which answers the probes, only the last setting helps.
const keepalivesSQL = `SELECT set_config(name, wanted, true) FROM pg_catalog.pg_settings JOIN (VALUES
	('tcp_keepalives_idle', '20'), ('tcp_keepalives_interval', '10'), ('tcp_keepalives_count', '3'),
	('tcp_user_timeout', '50000'), ('idle_in_transaction_session_timeout', '10min'))
	AS w (name, wanted) USING (name) WHERE source <> 'client'`

// enter refuses a role with more privileges than the export needs, and begins the first transaction.
func (db *database) enter(ctx context.Context) error {
	rows, err := db.query(ctx, "SELECT 1 FROM pg_catalog.pg_roles WHERE rolname = session_user AND (rolsuper OR rolcreaterole)")
	if err != nil {
		return err
	}
	if len(rows) > 0 {
		return node.Errorf(node.Forbidden, "Tài khoản %s quản trị cả máy chủ. Hãy dùng tài khoản chỉ có quyền USAGE và CREATE trên schema %s.",
			"the role %s administers the whole server; use one that has only USAGE and CREATE on the schema %s", db.config.User, db.schema)
	}
	return db.begin(ctx, "")
}

// commitAndBegin ends one transaction and begins the next in one message, so that the lock is hardly ever free.
func (db *database) commitAndBegin(ctx context.Context) error { return db.begin(ctx, "COMMIT;") }

// begin begins a transaction after the statements in before, and refuses a second concurrent export.
//
// The lock and the settings belong to the transaction, because a connection pool passes a session on to others. An
// export therefore waits for changes inside a transaction. That has no snapshot yet, so it doesn't hold up VACUUM.
func (db *database) begin(ctx context.Context, before string) error {
	key := 0x7678<<32 | int64(crc32.ChecksumIEEE([]byte(db.schema)))
	results, err := db.conn.Exec(ctx, before+strings.Join([]string{
		"BEGIN ISOLATION LEVEL READ COMMITTED",
		fmt.Sprintf("SELECT 1 WHERE pg_try_advisory_xact_lock(%d)", key),
		keepalivesSQL,
		"SET LOCAL lock_timeout = '30s'", // While a swap waits for a long query, all other queries wait for the swap.
	}, ";")).ReadAll()
	if err != nil {
		return db.failed(err)
	}
	if locked := results[len(results)-3]; len(locked.Rows) == 0 {
		return busyError{node.Errorf(node.Unavailable,
			"Một lệnh xuất khác đang ghi vào %s. Mỗi lúc chỉ một lệnh được ghi, kể cả --rebuild.",
			"another export is writing to %s; only one writes at a time, --rebuild included", db)}
	}
	return nil
}

type busyError struct{ error }

func (e busyError) Unwrap() error { return e.error }

// IsBusy reports whether an export has failed only because another one is writing to its target.
func IsBusy(err error) bool { return errors.As(err, new(busyError)) }

func (db *database) query(ctx context.Context, sql string, values ...*string) ([][][]byte, error) {
	params := make([][]byte, len(values))
	for i, v := range values {
		if v != nil {
			params[i] = append([]byte{}, *v...)
		}
	}
	result := db.conn.ExecParams(ctx, sql, params, nil, nil, nil).Read()
	if result.Err != nil {
		return nil, db.failed(result.Err)
	}
	return result.Rows, nil
}

func (db *database) exec(ctx context.Context, statements ...string) error {
	for _, sql := range statements {
		if _, err := db.query(ctx, sql); err != nil {
			return err
		}
	}
	return nil
}

func quoted(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }

// table returns a table's quoted, schema-qualified name.
func (db *database) table(name string) string { return quoted(db.schema) + "." + quoted(name) }
