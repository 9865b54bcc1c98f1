package postgres

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
)

// Export copies a node's records to a database, for one run of the command.
type Export struct {
	Target  *Target
	Ask     func(context.Context, Order) (Page, error)
	Rebuild bool // load all again, into new tables where that is safe; it is cleared when that is done
	Follow  bool // go on until the context ends
	// InStep is called when the database has first caught up, and after each later load.
	InStep func(Done)

	interval time.Duration // between two computations of the figures; 0 is figuresInterval
}

// Done counts the rows that were committed since the last call of InStep.
type Done struct {
	Loaded   int    `json:"loaded"`  // rows that came by COPY
	Written  int    `json:"written"` // rows upserted
	Removed  int    `json:"removed"` // records that are gone
	Position string `json:"position"`
}

// state is the export's bookmark in the table _vungxa: the source node, the position reached and the tables written.
type state struct {
	source, position string
	tables           []Table
}

const stateTable = "_vungxa"

// session is an export over one connection. Any error ends it, and the server rolls back.
type session struct {
	*Export
	*database
	held state // the bookmark that the database holds
	done Done
	told bool // InStep has been called since the last load

	figuresAt *string // when the figures were last written, in seconds by the database's clock
}

// Run connects and brings the database up to date. After node.Unavailable it may be run again.
func (e *Export) Run(ctx context.Context) error {
	db, err := e.Target.connect(ctx)
	if err != nil {
		return err
	}
	defer db.conn.Close(ctx)
	s := &session{Export: e, database: db}
	if err = db.enter(ctx); err == nil {
		err = s.readState(ctx)
	}
	for err == nil && (e.Follow || !s.told) {
		err = s.step(ctx)
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return err
}

func (s *session) step(ctx context.Context) error {
	since := s.held.position
	if s.Rebuild {
		since = ""
	}
	page, err := s.ask(ctx, since, s.told)
	if err == nil && !page.Anew && !sameTables(page.Tables, s.held.tables) {
		page, err = s.ask(ctx, "", false)
	}
	if err != nil {
		return err
	}
	if page.Anew {
		s.told = false
		return s.load(ctx, page)
	}
	if err := s.apply(ctx, page); err != nil {
		return err
	}
	if !page.More {
		if err := s.refreshFigures(ctx, page); err != nil {
			return err
		}
	}
	if !page.More && !s.told {
		s.done.Position = page.Position
		s.InStep(s.done)
		s.told = true
	}
	if s.told {
		s.done = Done{}
	}
	return nil
}

func (s *session) ask(ctx context.Context, since string, wait bool) (Page, error) {
	page, err := s.Ask(ctx, Order{Since: since, Wait: wait, Database: s.database.String()})
	if err == nil && !s.Rebuild && s.held.source != "" && s.held.source != page.Source {
		err = node.Errorf(node.Conflict, "%s đang giữ dữ liệu của %s, không phải của %s. Hãy chọn --schema khác, hoặc thay chúng bằng --rebuild.",
			"%s holds the data of %s, not of %s; choose another --schema, or replace them with --rebuild", s.database, s.held.source, page.Source)
	}
	return page, err
}

func (s *session) readState(ctx context.Context) error {
	table := s.table(stateTable)
	err := s.exec(ctx,
		"CREATE TABLE IF NOT EXISTS "+table+" (one boolean PRIMARY KEY CHECK (one), source text NOT NULL, position text NOT NULL, tables text NOT NULL, in_step timestamptz)",
		"INSERT INTO "+table+" VALUES (true, '', '', '[]', NULL) ON CONFLICT DO NOTHING")
	if err != nil {
		return err
	}
	rows, err := s.query(ctx, "SELECT source, position, tables FROM "+table)
	if err != nil {
		return err
	}
	if len(rows) != 1 || json.Unmarshal(rows[0][2], &s.held.tables) != nil {
		return node.Errorf(node.Damaged, "Bảng %s đã bị sửa. Hãy xuất vào một schema trống.", "the table %s was changed; export into an empty schema", table)
	}
	s.held.source, s.held.position = string(rows[0][0]), string(rows[0][1])
	if err := s.requireAllRows(ctx, s.held.tables); err != nil {
		return err
	}
	return s.commitAndBegin(ctx)
}

// commit stores the position of the transaction's last page, and commits. inStep records that the database has caught
// up. It also detects a second export that has written between two transactions.
func (s *session) commit(ctx context.Context, page Page, inStep bool) error {
	tables, err := json.Marshal(page.Tables)
	if err != nil {
		return err
	}
	rows, err := s.query(ctx, "UPDATE "+s.table(stateTable)+" SET source = $1, position = $2, tables = $3, in_step = CASE WHEN $4 THEN statement_timestamp() ELSE in_step END WHERE position = $5 RETURNING 1",
		&page.Source, &page.Position, new(string(tables)), new(fmt.Sprint(inStep)), &s.held.position)
	if err != nil {
		return err
	}
	if len(rows) == 0 {
		return node.Errorf(node.Unavailable, "Một lệnh xuất khác đã ghi vào %s.", "another export has written to %s", s.database)
	}
	s.held = state{page.Source, page.Position, page.Tables}
	return s.commitAndBegin(ctx)
}

// apply writes a page of changes.
func (s *session) apply(ctx context.Context, page Page) error {
	for _, t := range page.Tables {
		rows, gone := page.of(t)
		if err := s.remove(ctx, t, gone); err != nil {
			return err
		}
		if err := s.upsert(ctx, t, rows); err != nil {
			return err
		}
		s.done.Written, s.done.Removed = s.done.Written+len(rows), s.done.Removed+len(gone)
	}
	return s.commit(ctx, page, !page.More)
}

// of returns the page's rows for a table, and the IDs of its deleted rows.
func (p Page) of(t Table) (rows []Row, gone []string) {
	for _, r := range p.Rows {
		if r.Table == t.Name && r.gone() {
			gone = append(gone, *r.Values[0])
		} else if r.Table == t.Name {
			rows = append(rows, r)
		}
	}
	return rows, gone
}

func (s *session) remove(ctx context.Context, t Table, ids []string) error {
	if len(ids) == 0 {
		return nil
	}
	_, err := s.query(ctx, "DELETE FROM "+s.table(t.Name)+" WHERE id = ANY ($1::text[])", literal("", ids))
	return err
}

// maxParams is how many values a statement gets; the protocol allows 65,535.
const maxParams = 8192

func (s *session) upsert(ctx context.Context, t Table, rows []Row) error {
	for some := range slices.Chunk(rows, max(maxParams/len(t.Columns), 1)) {
		var tuples []string
		var values []*string
		for _, r := range some {
			tuples = append(tuples, "("+t.each(func(i int, c Column) string { return fmt.Sprintf("$%d::%s", len(values)+i+1, c.Type) })+")")
			values = append(values, r.Values...)
		}
		if _, err := s.query(ctx, s.insert(t, "VALUES "+strings.Join(tuples, ", ")), values...); err != nil {
			return err
		}
	}
	return nil
}

// insert returns the statement that upserts into t the rows of the SQL clause from. Unchanged rows aren't written.
func (db *database) insert(t Table, from string) string {
	set := Table{Columns: t.Columns[1:]}.each(func(_ int, c Column) string { return quoted(c.Name) + " = excluded." + quoted(c.Name) })
	return fmt.Sprintf("INSERT INTO %s AS _t (%s) %s ON CONFLICT (id) DO UPDATE SET %s WHERE (%s) IS DISTINCT FROM (%s)",
		db.table(t.Name), t.names(""), from, set, t.names("_t."), t.names("excluded."))
}

func (t Table) each(f func(int, Column) string) string {
	parts := make([]string, len(t.Columns))
	for i, c := range t.Columns {
		parts[i] = f(i, c)
	}
	return strings.Join(parts, ", ")
}

func (t Table) names(before string) string {
	return t.each(func(_ int, c Column) string { return before + quoted(c.Name) })
}
