package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// recordsAYear is what the largest province is expected to make.
const recordsAYear = 4_000_000

// growth has what grows with the store, as it was measured at each size.
type growth struct{ records, diskGB, files, startSeconds, backupSeconds, purgeSeconds []float64 }

// sizing returns the manual's table for sizing a server. It continues the straight line through the last two sizes.
func (g growth) sizing() *table {
	last := len(g.records) - 1
	t := &table{rows: [][]string{{
		"What grows with the records", fmt.Sprintf("%s records, measured", grouped(int(g.records[last]))),
		"One year, extrapolated", "Ten years, extrapolated",
	}}}
	seconds := func(n float64) string { return short(time.Duration(n * float64(time.Second))) }
	for _, row := range []struct {
		name   string
		values []float64
		format func(float64) string
	}{
		{"Disk for the store", g.diskGB, func(n float64) string { return fmt.Sprintf("%.1f GB", n) }},
		{"Open files", g.files, func(n float64) string { return grouped(int(n)) }},
		{"A start, without the checkpoints (see below)", g.startSeconds, seconds},
		{"The daily backup, which rests as long again and stops no saves", g.backupSeconds, seconds},
		{"The purge in a night after erasures, which stops no saves", g.purgeSeconds, seconds},
	} {
		slope := max(0, row.values[last]-row.values[last-1]) / (g.records[last] - g.records[last-1])
		cells := []string{row.name}
		for _, records := range []float64{g.records[last], recordsAYear, 10 * recordsAYear} {
			cells = append(cells, row.format(row.values[last]+slope*(records-g.records[last])))
		}
		t.rows = append(t.rows, cells)
	}
	return t
}

// grouped writes a number with commas between the thousands.
func grouped(n int) string {
	if n < 1000 {
		return fmt.Sprint(n)
	}
	return fmt.Sprintf("%s,%03d", grouped(n/1000), n%1000)
}

// replaceIn puts the table into a file of the manual, in place of the one whose heading begins with the same cell.
func (t *table) replaceIn(dir, name string) error {
	path := filepath.Join(dir, name)
	text, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	lines := strings.SplitAfter(string(text), "\n")
	first := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "| "+t.rows[0][0]+" |") })
	if first < 0 {
		return fmt.Errorf("%s has no table that begins with %q", path, t.rows[0][0])
	}
	end := first
	for end < len(lines) && strings.HasPrefix(lines[end], "|") {
		end++
	}
	return os.WriteFile(path, []byte(strings.Join(slices.Replace(lines, first, end, t.String()), "")), 0o644)
}
