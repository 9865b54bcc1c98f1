// Package imports turns the rows of a file into records (see MAPPING.md). Package sheet reads the file. Columns are
// matched to fields either by a given mapping or by one that is proposed from the headings and contents; the rest of
// the import is the same in both cases.
//
// A file is read twice. The first pass writes nothing: it rejects a broken file, counts the rows and finds the order of
// day and month. The second pass converts rows while a [Sink] saves the previous batch. Each batch is a single,
// atomic save. An interrupted import can simply be run again, because rows are identified by their keys and those
// already imported stay unchanged.
//
// A row with an unreadable value is skipped, and a row with a doubtful value is imported. Both are reported by row and
// column. Memory use grows by only about 50 bytes per row, for detecting duplicate keys.
//
// For a row that was exported to a workbook, only the cells edited since the export are applied (package rowversion). A
// row that might overwrite newer work is held back or listed in the report.
//
// The cell values in a [Report] are meant only for the person who imports. Their type, [Private], hides them from logs,
// JSON and %v.
package imports

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Limits. A batch is one Save: values and 48 bytes of structure for each, within
// 40 KiB, leave an entry of 64 KiB room for the codes that are generated.
const (
	MaxBatchRows = crdt.MaxRecords
	MaxBatchSize = 40 << 10
)

// Row is one converted row of the file. Values holds Go values by field name. A field without a column is absent, and a
// field with an empty cell is nil.
type Row struct {
	Number int    // as a spreadsheet counts
	Key    string // the natural key
	Values map[string]any
	// Defaults fill what Values lack, in a new record only.
	Defaults map[string]any
	Mark     string // the hidden cell of an exported row; else empty
	// FormerKeys are other keys that earlier imports may have given the same row.
	FormerKeys []string
	// Commune is the code of the commune that the row names. It is empty unless Job.Communes has found one.
	Commune string
	// Corrects means that a person has chosen the row as the correction of a record that it resembles.
	Corrects bool
}

// State is the result of importing a row.
type State int

// The results of importing a row. In a dry run they say what would happen.
const (
	Created State = iota
	Changed
	Unchanged
	Refused // by the record that is there already: Outcome.Reason
	Held    // because it might undo newer work: Outcome.Concerns
)

// Outcome is a sink's result for one row. Flags are the record's flags after the row is, or would be, applied.
type Outcome struct {
	State  State
	Flags  []schema.Flag
	Reason node.Text // of a refusal; without values
	Fields []string  // those that a refusal is about

	Concerns []engine.Concern // how the row might undo newer work, whether it was applied or not
	Deleted  bool             // the row is as it was exported, and its record has been deleted since
}

// Sink stores batches of rows. Upsert writes all rows or none, is durable when it returns, and returns one outcome per
// row. Keys within a batch are distinct. A sink that only compares makes a dry run.
type Sink interface {
	Upsert(ctx context.Context, rows []Row) ([]Outcome, error)
}

// Opener opens the file at its beginning, several times.
type Opener = sheet.Opener

// File opens a file by its path.
func File(path string) Opener { return sheet.File(path) }

// refuse returns the error, in Vietnamese and English, for a file that can't be imported.
func refuse(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }
