package postgres

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"
)

// This file writes the tables of figures. Time alone changes a figure, such as the number of overdue dossiers, so they
// are computed again at intervals, and don't follow the records' changes.

const figuresInterval = 15 * time.Minute

func figureTables(tables []Table) []Table {
	return slices.DeleteFunc(slices.Clone(tables), func(t Table) bool { return !t.hasFigures() })
}

// figuresDue reports whether this session hasn't written the figures within the interval, by the database's clock.
func (s *session) figuresDue(ctx context.Context) (bool, error) {
	if s.figuresAt == nil {
		return true, nil
	}
	seconds := strconv.FormatFloat(cmp.Or(s.interval, figuresInterval).Seconds(), 'f', -1, 64)
	rows, err := s.query(ctx, "SELECT 1 WHERE abs(extract(epoch FROM statement_timestamp()) - $1::numeric) >= $2::numeric",
		s.figuresAt, &seconds)
	return len(rows) > 0, err
}

// copyFigures fills the new tables of figures, if the node has any.
func (s *session) copyFigures(ctx context.Context, tables []Table) (err error) {
	if tables = figureTables(tables); len(tables) == 0 {
		return nil
	}
	for page := (Page{More: true}); page.More; {
		if page, err = s.Ask(ctx, Order{Figures: true, Since: page.Position}); err != nil {
			return err
		}
		for _, t := range tables {
			rows, _ := page.of(t)
			if err := s.copy(ctx, t, rows); err != nil {
				return err
			}
		}
	}
	rows, err := s.query(ctx, "SELECT extract(epoch FROM statement_timestamp())")
	if err == nil {
		s.figuresAt = new(string(rows[0][0]))
	}
	return err
}

// refreshFigures replaces the figures if that is due. It is one transaction, and writes only the rows that differ.
func (s *session) refreshFigures(ctx context.Context, page Page) error {
	tables := figureTables(page.Tables)
	if len(tables) == 0 {
		return nil
	}
	if due, err := s.figuresDue(ctx); !due || err != nil {
		return err
	}
	if err := s.createFresh(ctx, tables); err != nil {
		return err
	}
	if err := s.copyFigures(ctx, tables); err != nil {
		return err
	}
	for _, t := range tables {
		if err := s.exec(ctx, s.merge(t, t)...); err != nil {
			return err
		}
	}
	return s.commit(ctx, page, false)
}
