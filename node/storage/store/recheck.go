package store

import (
	"bytes"
	"context"
	"slices"
)

// recheckTables compares the file of every table with its digest. Reading the keys isn't enough, because Badger
// answers from its caches, and damage behind them would first show when the store fails to open.
func (s *Store) recheckTables(ctx context.Context, progress func(keys uint64)) error {
	if !s.opts.keeps(RuleTables) {
		return nil
	}
	s.write.Lock()
	dir, marks := s.gen, slices.Clone(s.tables.Tables)
	s.write.Unlock()
	buffer := make([]byte, pieceOfFile)
	for _, mark := range marks {
		if err := ctx.Err(); err != nil {
			return err
		}
		if sound, readErr := s.files.checkTable(dir, mark, buffer); !sound || readErr != nil {
			switch live, err := s.isLive(mark); {
			case err != nil:
				return err
			case live && readErr != nil:
				return readErr // It may pass, as a lack of file handles does, and so it must not end the writing.
			case live:
				s.distrustTable(mark)
			}
		}
		if progress != nil {
			progress(0)
		}
	}
	return nil
}

// isLive reports whether a table is still part of the store. A compaction takes a table out of the MANIFEST before it
// empties the file, so a changed file that is live afterwards is damaged.
func (s *Store) isLive(mark tableMark) (bool, error) {
	s.write.Lock()
	defer s.write.Unlock()
	m, _, err := readManifest(s.gen, 0)
	_, listed := m.live[mark.ID]
	return listed && bytes.Equal(s.tables.byID()[mark.ID].Sum, mark.Sum), err
}
