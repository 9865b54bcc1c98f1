package postgres

import (
	"context"

	"github.com/vungxa/vungxa/node"
)

// A database's administrator may limit what readers see of a table. Those limits belong to the table and
// are dropped with it, so a table that has any is never dropped: its rows are replaced instead.

// existing describes a table that may already be in the database: its columns, and whether access to it is restricted.
type existing struct {
	found      bool
	restricted bool // a new table in its place could show somebody more than this one does
	columns    []Column
}

// restrictedSQL looks for row security, rights to single columns, security labels, triggers and rules, which
// may mask values, and a reader who would get a new table by default privileges but doesn't have this one.
const restrictedSQL = `SELECT c.relrowsecurity OR c.relforcerowsecurity
	OR EXISTS (SELECT 1 FROM pg_catalog.pg_policy WHERE polrelid = c.oid)
	OR EXISTS (SELECT 1 FROM pg_catalog.pg_attribute WHERE attrelid = c.oid AND attacl IS NOT NULL)
	OR EXISTS (SELECT 1 FROM pg_catalog.pg_seclabel WHERE objoid = c.oid AND classoid = c.tableoid)
	OR EXISTS (SELECT 1 FROM pg_catalog.pg_trigger WHERE tgrelid = c.oid AND NOT tgisinternal)
	OR EXISTS (SELECT 1 FROM pg_catalog.pg_rewrite WHERE ev_class = c.oid)
	OR EXISTS (
		SELECT a.grantee, a.privilege_type FROM pg_catalog.pg_default_acl d, aclexplode(d.defaclacl) a
		WHERE pg_get_userbyid(d.defaclrole) = current_user AND d.defaclobjtype = 'r'
			AND d.defaclnamespace IN (0, c.relnamespace) AND a.grantee <> d.defaclrole
		EXCEPT SELECT grantee, privilege_type FROM aclexplode(c.relacl))
	FROM pg_catalog.pg_class c WHERE c.oid = to_regclass($1)`

const columnsSQL = `SELECT attname, replace(format_type(atttypid, atttypmod), 'timestamp with time zone', 'timestamptz')
	FROM pg_catalog.pg_attribute WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped ORDER BY attnum`

// inspect describes a table, and keeps others from adding a policy to it until the transaction ends.
// The lock lets readers in.
func (db *database) inspect(ctx context.Context, name string) (e existing, err error) {
	table := db.table(name)
	rows, err := db.query(ctx, "SELECT 1 WHERE to_regclass($1) IS NOT NULL", &table)
	if err != nil || len(rows) == 0 {
		return e, err
	}
	if err := db.exec(ctx, "LOCK TABLE "+table+" IN SHARE ROW EXCLUSIVE MODE"); err != nil {
		return e, err
	}
	if rows, err = db.query(ctx, restrictedSQL, &table); err != nil {
		return e, err
	}
	e.found, e.restricted = true, string(rows[0][0]) == "t"
	rows, err = db.query(ctx, columnsSQL, &table)
	for _, row := range rows {
		e.columns = append(e.columns, Column{string(row[0]), string(row[1])})
	}
	return e, err
}

// readers returns the roles that may read a whole table, quoted for GRANT.
func (db *database) readers(ctx context.Context, name string) (roles []string, err error) {
	rows, err := db.query(ctx, `SELECT DISTINCT CASE a.grantee WHEN 0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END
		FROM pg_catalog.pg_class c, aclexplode(c.relacl) a
		WHERE c.oid = to_regclass($1) AND a.privilege_type = 'SELECT'`,
		new(db.table(name)))
	for _, row := range rows {
		roles = append(roles, string(row[0]))
	}
	return roles, err
}

// usesRowSecurity reports whether any table of the schema has row security.
func (db *database) usesRowSecurity(ctx context.Context) (bool, error) {
	rows, err := db.query(ctx, "SELECT 1 FROM pg_catalog.pg_tables WHERE schemaname = $1 AND rowsecurity", &db.schema)
	return len(rows) > 0, err
}

// hiddenRowsSQL finds a table whose policies bind the export's own role, unless they allow it every row.
const hiddenRowsSQL = `WITH own AS (
		SELECT polpermissive AS permissive, polcmd, pg_get_expr(polqual, polrelid) = 'true' AS everything
		FROM pg_catalog.pg_policy WHERE polrelid = to_regclass($1) AND polqual IS NOT NULL
			AND EXISTS (SELECT 1 FROM unnest(polroles) r WHERE CASE r WHEN 0 THEN true ELSE pg_has_role(r, 'USAGE') END))
	SELECT 1 WHERE row_security_active(to_regclass($1)::oid) AND (
		EXISTS (SELECT 1 FROM own WHERE NOT permissive AND NOT everything)
		OR EXISTS (SELECT 1 FROM unnest('{r,w,d}'::"char"[]) command
			WHERE NOT EXISTS (SELECT 1 FROM own WHERE permissive AND everything AND polcmd IN ('*', command))))`

// requireAllRows refuses tables in which policies hide rows from the export itself. DELETE would silently
// skip those rows, and readers would go on seeing records that were deleted or restricted.
func (db *database) requireAllRows(ctx context.Context, tables []Table) error {
	for _, t := range tables {
		table := db.table(t.Name)
		rows, err := db.query(ctx, hiddenRowsSQL, &table)
		if err != nil {
			return err
		}
		if len(rows) > 0 {
			return node.Errorf(node.Forbidden,
				"Chính sách bảo mật dòng của %[1]s che bớt dòng với chính tài khoản %[2]s, nên không xóa được "+
					"các bản ghi đã bỏ. Hãy cho tài khoản này mọi dòng: "+
					"CREATE POLICY export ON %[1]s TO %[2]s USING (true)",
				"row security on %[1]s hides rows from the role %[2]s itself, so it couldn't remove records that "+
					"are gone; allow it every row: CREATE POLICY export ON %[1]s TO %[2]s USING (true)",
				table, quoted(db.config.User))
		}
	}
	return nil
}
