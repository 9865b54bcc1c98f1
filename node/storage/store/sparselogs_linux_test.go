package store

import (
	"syscall"
	"testing"
)

func TestOnlySparseLogsReserveNoBlocks(t *testing.T) {
	for _, sparse := range []bool{false, true} {
		o := testOptions()
		o.SparseLogs = sparse
		s, err := Open(t.TempDir(), o)
		if err != nil {
			t.Fatal(err)
		}
		if err := put(s, "a"); err != nil {
			t.Fatal(err)
		}
		var log syscall.Stat_t
		if err := syscall.Stat(walName(s.gen, s.lastWAL), &log); err != nil {
			t.Fatal(err)
		}
		if reserved := log.Blocks*512 >= log.Size; reserved == sparse {
			t.Errorf("with SparseLogs %t, a log of %d bytes has %d blocks", sparse, log.Size, log.Blocks)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
}
