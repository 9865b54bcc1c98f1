package main

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	_ "modernc.org/sqlite" // the driver "sqlite"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// office is a node's engine on a new store, with the collector's aims that the daemon
// sets.
type office struct {
	store  *store.Store
	engine *engine.Engine
	rows   int
}

func openOffice(dir string, _ *schema.Collection) (peer, error) {
	debug.SetMemoryLimit(208 << 20)
	debug.SetGCPercent(50)
	pack, err := packs.Commune()
	if err != nil {
		return nil, err
	}
	_, key, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	s, err := store.Open(dir, store.Options{
		Log: slog.New(slog.DiscardHandler), Keys: keyring.Keys{StoreID: [16]byte{1}, Data: [keyring.KeySize]byte{2}}, Ballast: -1,
	})
	if err != nil {
		return nil, err
	}
	e, err := engine.Open(engine.Config{
		Store: s, Pack: pack, Device: crdt.Device{3}, Role: identity.RoleBox, Scopes: []crdt.Scope{"c/03646"},
		Sign:   func(message []byte) []byte { return ed25519.Sign(key, message) },
		RoleOf: func(crdt.Device) (identity.Role, bool) { return "", false },
		Now:    time.Now, Rand: rand.Reader,
	})
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return &office{store: s, engine: e}, nil
}

func (o *office) Import(rows []map[string]any) error {
	in := make([]engine.Row, len(rows))
	for i, values := range rows {
		in[i] = engine.Row{Key: fmt.Sprintf("bench-%07d", o.rows+i), Values: values}
	}
	o.rows += len(rows)
	outcomes, err := o.engine.Upsert(context.Background(), "import", "dossiers", in, false)
	for _, outcome := range outcomes {
		err = errors.Join(err, outcome.Err)
	}
	return err
}

func (o *office) Close() error { return errors.Join(o.engine.Close(), o.store.Close()) }

// sqlite is SQLite in Go, write-ahead log, every transaction synced.
type sqlite struct {
	db     *sql.DB
	c      *schema.Collection
	insert string
	rows   int
}

func openSQLite(dir string, c *schema.Collection) (peer, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	db, err := sql.Open("sqlite", dir+"/sqlite?_pragma=journal_mode(WAL)&_pragma=synchronous(FULL)")
	if err != nil {
		return nil, err
	}
	db.SetMaxOpenConns(1)
	columns := []string{"n integer primary key", "source text not null unique"}
	var more []string
	for _, f := range c.Fields {
		columns = append(columns, fmt.Sprintf("%q", f.Name))
		if f.Sortable || f.Filter {
			more = append(more, fmt.Sprintf("create index %q on dossiers (%q)", "by "+f.Name, f.Name))
		}
	}
	statements := slices.Concat([]string{"create table dossiers (" + strings.Join(columns, ", ") + ")"}, more,
		[]string{"create virtual table words using fts5 (word, content='', detail=none)"})
	for _, s := range statements {
		if _, err := db.Exec(s); err != nil {
			return nil, errors.Join(fmt.Errorf("%s: %w", s, err), db.Close())
		}
	}
	return &sqlite{db: db, c: c, insert: "insert into dossiers values (?, ?" + strings.Repeat(", ?", len(c.Fields)) + ")"}, nil
}

func (s *sqlite) Import(rows []map[string]any) error {
	tx, err := s.db.Begin()
	if err != nil {
		return err
	}
	for _, values := range rows {
		s.rows++
		if err := s.add(tx, values); err != nil {
			return errors.Join(err, tx.Rollback())
		}
	}
	return tx.Commit()
}

func (s *sqlite) add(tx *sql.Tx, values map[string]any) error {
	args := []any{s.rows, fmt.Sprintf("bench-%07d", s.rows)}
	for _, f := range s.c.Fields {
		v := values[f.Name]
		if items, ok := v.([]string); ok {
			v = strings.Join(items, "\n")
		}
		args = append(args, v)
	}
	if _, err := tx.Exec(s.insert, args...); err != nil {
		return err
	}
	_, err := tx.Exec("insert into words (rowid, word) values (?, ?)", s.rows, strings.Join(s.c.Tokens(values), " "))
	return err
}

func (s *sqlite) Close() error { return s.db.Close() }
