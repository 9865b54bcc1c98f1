package postgres

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
)

// fresh returns the temporary name under which a table is filled. No collection's name begins with _.
func fresh(t Table) string { return "_new_" + t.Name }

// load copies all records into new tables, which then replace the old ones or are merged into them. It is one
// transaction: readers see the old rows until its end, and a crash leaves nothing.
func (s *session) load(ctx context.Context, page Page) error {
	if err := s.createFresh(ctx, page.Tables); err != nil {
		return err
	}
	last, err := s.copyAll(ctx, page)
	if err != nil {
		return err
	}
	if err := s.copyFigures(ctx, page.Tables); err != nil {
		return err
	}
	if err := s.settle(ctx, page.Tables); err != nil {
		return err
	}
	if err := s.commit(ctx, last, false); err != nil {
		return err
	}
	s.Rebuild = false
	return nil
}

func (s *session) createFresh(ctx context.Context, tables []Table) error {
	var statements []string
	for _, t := range tables {
		columns := t.each(func(_ int, c Column) string { return quoted(c.Name) + " " + c.Type })
		statements = append(statements, fmt.Sprintf("CREATE TABLE %s (%s, PRIMARY KEY (id))", s.table(fresh(t)), columns))
	}
	return s.exec(ctx, statements...)
}

func (s *session) copyAll(ctx context.Context, page Page) (last Page, err error) {
	for tables := page.Tables; ; {
		for _, t := range tables {
			rows, _ := page.of(t)
			if err := s.copy(ctx, t, rows); err != nil {
				return page, err
			}
		}
		if s.done.Loaded += len(page.Rows); !page.More {
			return page, nil
		}
		if page, err = s.ask(ctx, page.Position, false); err != nil {
			return page, err
		}
		if page.Anew || !sameTables(page.Tables, tables) {
			return page, node.Errorf(node.Unavailable, "Kho hoặc gói biểu mẫu của nút đã bị thay trong lúc nạp. Hãy chạy lại.", "the node's store or pack was replaced during the load; run it again")
		}
	}
}

func sameTables(a, b []Table) bool {
	return slices.EqualFunc(a, b, func(a, b Table) bool { return a.Name == b.Name && slices.Equal(a.Columns, b.Columns) })
}

var inCopy = strings.NewReplacer(`\`, `\\`, "\t", `\t`, "\n", `\n`, "\r", `\r`)

func (s *session) copy(ctx context.Context, t Table, rows []Row) error {
	if len(rows) == 0 {
		return nil
	}
	var lines bytes.Buffer
	for _, r := range rows {
		for _, v := range r.Values {
			if v == nil {
				lines.WriteString(`\N`)
			} else {
				lines.WriteString(inCopy.Replace(*v))
			}
			lines.WriteByte('\t')
		}
		lines.Bytes()[lines.Len()-1] = '\n'
	}
	if _, err := s.conn.CopyFrom(ctx, &lines, fmt.Sprintf("COPY %s (%s) FROM STDIN", s.table(fresh(t)), t.names(""))); err != nil {
		return s.failed(err)
	}
	return nil
}

// settle replaces or updates the exported tables from the freshly loaded ones. It drops only tables an export has made.
func (s *session) settle(ctx context.Context, tables []Table) error {
	if err := s.requireAllRows(ctx, tables); err != nil {
		return err
	}
	for _, t := range tables {
		if err := s.settleTable(ctx, t); err != nil {
			return err
		}
	}
	for _, old := range s.held.tables {
		if _, marked := named(tables, old.Name); !marked {
			if err := s.retire(ctx, old); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *session) settleTable(ctx context.Context, t Table) error {
	old, held := named(s.held.tables, t.Name)
	if held && !s.Rebuild {
		return s.exec(ctx, s.merge(old, t)...)
	}
	e, err := s.inspect(ctx, t.Name)
	switch {
	case err != nil:
		return err
	case !held && e.restricted:
		return s.revive(ctx, e, t)
	case !held || !e.found:
		return s.create(ctx, t)
	case !e.restricted:
		return s.swap(ctx, t)
	}
	// Columns that others have added stay, since a policy may rest on their values.
	own := slices.DeleteFunc(e.columns, func(c Column) bool { return !old.has(c.Name) && !t.has(c.Name) })
	return s.exec(ctx, s.merge(Table{t.Name, own}, t)...)
}

func (t Table) has(column string) bool {
	return slices.ContainsFunc(t.Columns, func(c Column) bool { return c.Name == column })
}

// create gives a new table its name. Where other tables have row security it gets that too, without a
// policy: default privileges would otherwise show all its rows to a reader who is limited elsewhere.
func (db *database) create(ctx context.Context, t Table) error {
	secured, err := db.usesRowSecurity(ctx)
	if err != nil {
		return err
	}
	statements := []string{db.rename(t)}
	if secured {
		statements = append(statements, "ALTER TABLE "+db.table(t.Name)+" ENABLE ROW LEVEL SECURITY")
	}
	return db.exec(ctx, statements...)
}

// retire removes a table that the pack no longer marks. A restricted one is only emptied, so that its
// limits still hold if a later pack marks it again.
func (db *database) retire(ctx context.Context, t Table) error {
	e, err := db.inspect(ctx, t.Name)
	switch {
	case err != nil || !e.found:
		return err
	case e.restricted:
		return db.exec(ctx, "TRUNCATE "+db.table(t.Name))
	}
	return db.exec(ctx, "DROP TABLE "+db.table(t.Name))
}

// revive fills the existing table e, which retire has emptied, from t's new rows. It refuses one with rows as not ours.
func (db *database) revive(ctx context.Context, e existing, t Table) error {
	rows, err := db.query(ctx, "SELECT 1 FROM "+db.table(t.Name)+" LIMIT 1")
	if err != nil {
		return err
	}
	if len(rows) > 0 {
		return node.Errorf(node.Conflict, "Bảng %s không do lệnh xuất tạo ra. Hãy đổi tên nó, hoặc chọn --schema khác.",
			"the table %s wasn't made by an export; rename it, or choose another --schema", db.table(t.Name))
	}
	return db.exec(ctx, db.merge(Table{t.Name, e.columns}, t)...)
}

func named(tables []Table, name string) (Table, bool) {
	i := slices.IndexFunc(tables, func(t Table) bool { return t.Name == name })
	if i < 0 {
		return Table{}, false
	}
	return tables[i], true
}

func (db *database) rename(t Table) string {
	return "ALTER TABLE " + db.table(fresh(t)) + " RENAME TO " + quoted(t.Name)
}

// swap replaces a table that isn't restricted. Roles that could read the old one can read the new one.
func (db *database) swap(ctx context.Context, t Table) error {
	readers, err := db.readers(ctx, t.Name)
	if err != nil {
		return err
	}
	statements := []string{"DROP TABLE " + db.table(t.Name), db.rename(t)}
	for _, role := range readers {
		statements = append(statements, "GRANT SELECT ON "+db.table(t.Name)+" TO "+role)
	}
	return db.exec(ctx, statements...)
}

// merge returns the statements that update a table in place from the new one, so that what others have built on it
// stays: views, indexes, privileges, policies and its distribution over machines.
func (db *database) merge(old, t Table) (statements []string) {
	table, from := db.table(t.Name), db.table(fresh(t))
	for _, c := range old.Columns {
		if !slices.Contains(t.Columns, c) {
			statements = append(statements, "ALTER TABLE "+table+" DROP COLUMN IF EXISTS "+quoted(c.Name))
		}
	}
	for _, c := range t.Columns {
		if !slices.Contains(old.Columns, c) {
			statements = append(statements, "ALTER TABLE "+table+" ADD COLUMN "+quoted(c.Name)+" "+c.Type)
		}
	}
	return append(statements,
		"DELETE FROM "+table+" AS _t WHERE NOT EXISTS (SELECT 1 FROM "+from+" AS _n WHERE _n.id = _t.id)",
		db.insert(t, "SELECT "+t.names("")+" FROM "+from),
		"DROP TABLE "+from)
}
