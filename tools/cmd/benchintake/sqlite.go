package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit/loadgen"
)

// sqliteCost returns the processor time that the sqlite3 program takes for one of so many dossiers. Its table has the
// store's indexes and searchable words, and it syncs every transaction.
func sqliteCost(ctx context.Context, dir string, d *loadgen.Dossiers, rows, perTransaction int) (time.Duration, error) {
	dir, err := os.MkdirTemp(dir, "sqlite-")
	if err != nil {
		return 0, err
	}
	run := func(script string) (time.Duration, error) {
		cmd := exec.CommandContext(ctx, "sqlite3", "-bail", filepath.Join(dir, "db"))
		cmd.Stdin = strings.NewReader("pragma journal_mode = wal; pragma synchronous = full;\n" + script)
		if out, err := cmd.CombinedOutput(); err != nil {
			return 0, fmt.Errorf("sqlite3: %w: %s", err, out)
		}
		return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), nil
	}
	if _, err := run(d.SQLiteSchema()); err != nil {
		return 0, err
	}
	var script strings.Builder
	script.WriteString("begin;\n")
	for n := 1; n <= rows; n++ {
		script.WriteString(insert(d.Collection, n, d.Values(0, n)))
		if n%perTransaction == 0 {
			script.WriteString("commit; begin;\n")
		}
	}
	used, err := run(script.String() + "commit;\n")
	return used / time.Duration(rows), err
}

func insert(c *schema.Collection, n int, values map[string]any) string {
	row := []string{literal(n)}
	for _, f := range c.Fields {
		row = append(row, literal(values[f.Name]))
	}
	return fmt.Sprintf("insert into dossiers values (%s);\ninsert into words (rowid, word) values (%d, %s);\n",
		strings.Join(row, ","), n, literal(strings.Join(c.Tokens(values), " ")))
}

func literal(value any) string {
	switch value.(type) {
	case nil:
		return "null"
	case int, int64, bool:
		return fmt.Sprint(value)
	}
	return "'" + strings.ReplaceAll(fmt.Sprint(value), "'", "''") + "'"
}
