// Package rescue takes the unsent work out of a machine that can't sync any more, because it is revoked or blocked.
//
// The work is every record with a save that no other machine has confirmed. It goes into one ZIP archive, with a
// workbook for each register and the records' attachments. An officer looks through the workbooks and imports them on
// another machine. So the work comes back under her name, and nothing counts only because the lost machine wrote it.
package rescue

import (
	"archive/zip"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/formats/upload"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// Request says how the archive is written.
type Request struct {
	English    bool `json:"english"`
	Restricted bool `json:"restricted"` // includes restricted records, such as denunciations
	// All takes every record, for an office that leaves, or that has lost its key and has no province.
	All bool `json:"all,omitempty"`
}

// Result counts what the archive holds, and what it lacks.
type Result struct {
	Records     int `json:"records"`
	Attachments int `json:"attachments"`
	Restricted  int `json:"restricted"` // records that were left out because the request didn't ask for them
	Damaged     int `json:"damaged"`    // records and attachments that can't be read
	Missing     int `json:"missing"`    // attachments that aren't on this machine
	Locked      int `json:"locked"`     // records and attachments that this machine can't decrypt
	Refunded    int `json:"refunded"`   // records whose money an import doesn't reproduce
	Lost        int `json:"lost"`       // attachments whose loss was accepted here; not in Missing or Damaged

	Server bool `json:"server"` // The archive is a server's, and not an office's.
}

// Source is the node whose work is rescued.
type Source struct {
	Pack        *schema.Pack
	Engine      *engine.Engine
	Attachments *attach.Store
	At          time.Time // dates the archive's files
	// Main is set on an office's main machine. Its saves count as being at the office from the start, so there only the
	// province confirms them.
	Main bool
	// CommuneOf names a record's commune on a server, and is nil in an office.
	CommuneOf func(*engine.View) string
	// Decrypt, unless nil, opens an encrypted attachment.
	Decrypt func(schema.File) (schema.File, io.ReadCloser, error)
}

// unconfirmed returns the delivery status of a save that no other machine is known to have.
func (s Source) unconfirmed() engine.Tick {
	if s.Main {
		return engine.Office
	}
	return engine.Here
}

// Send writes the archive as the pieces of a job.
func (s Source) Send(ctx context.Context, r Request, send func(any) error) (Result, error) {
	if err := s.Engine.AwaitIndex(ctx); err != nil {
		return Result{}, err
	}
	pieces := exports.Pieces(send)
	w := &writer{Source: s, request: r, archive: zip.NewWriter(pieces), result: Result{Server: s.CommuneOf != nil}}
	for _, c := range s.Pack.Collections {
		if c.KeptBy != "" {
			continue // Nobody can import what the program keeps.
		}
		w.listed, w.omitted, w.rows = nil, nil, map[crdt.RecordID]int64{}
		if err := w.addRegister(ctx, c); err != nil {
			return w.result, err
		}
		if err := w.addRefunds(ctx, c); err != nil {
			return w.result, err
		}
	}
	return w.result, errors.Join(w.archive.Close(), pieces.Flush())
}

type writer struct {
	Source
	request Request
	archive *zip.Writer
	result  Result
	listed  []listedRecord          // the records of the workbook that is being written
	rows    map[crdt.RecordID]int64 // their rows in it
	omitted [][]any                 // the rows of its OmittedFile
}

func (w *writer) create(name string) (io.Writer, error) {
	return w.archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: w.At.In(w.Pack.Zone())})
}

// listedRecord is all that is kept of a workbook's row, since a register may not fit in memory.
type listedRecord struct {
	id               crdt.RecordID
	locked, hasFiles bool
}

// Search implements exports.Records, and remembers the records for their attachments.
func (w *writer) Search(ctx context.Context, q engine.Query) (engine.Page, error) {
	page, err := w.Engine.Search(ctx, q)
	c, _ := w.Pack.Collection(q.Collection) // The list is of one of the pack's registers.
	files, keepsFiles := c.Kept(schema.KeeperFiles)
	for _, v := range page.Items {
		if !v.Damaged && (w.request.Restricted || !c.IsSecret(v.Values)) {
			w.listed = append(w.listed, listedRecord{v.ID, v.Locked, keepsFiles && v.Values[files.Name] != nil})
		}
	}
	return page, err
}

func (w *writer) addRegister(ctx context.Context, c *schema.Collection) error {
	unconfirmed := w.unconfirmed()
	query := engine.Query{Collection: c.ID, Tick: &unconfirmed, Limit: 1}
	if w.request.All {
		query.Tick = nil
	}
	if page, err := w.Engine.Search(ctx, query); err != nil || page.Total == 0 {
		return err
	}
	file, err := w.create(c.ID + ".xlsx")
	if err != nil {
		return err
	}
	list := exports.List{
		Pack: w.Pack, Collection: c, Query: query, Format: sheet.XLSX, Archived: true, Readable: w.Engine,
		English: w.request.English, SkipSecret: !w.request.Restricted,
		Baseline: func(record *engine.View) (map[string]any, error) { return w.confirmed(ctx, c, record) },
	}
	if c.Place == "" {
		list.CommuneOf = w.CommuneOf
	}
	written, err := list.Write(ctx, w, file, func(int, int) error { return nil })
	if err != nil {
		return err
	}
	w.result.Records += written.Rows
	w.result.Restricted += written.Secret
	w.result.Damaged += written.Damaged
	row := int64(1) // The headings are in the first row.
	for _, record := range w.listed {
		row++
		w.rows[record.id] = row
		if record.locked {
			w.result.Locked++
		}
		if err := w.addAttachments(ctx, c, record, row); err != nil {
			return err
		}
	}
	return w.addList(c, OmittedFile, w.omitted, sheet.Column{Heading: w.say("Tệp", "File"), Width: 40})
}

// confirmed returns a record's values as they were before its unsent saves. An import then applies just those saves,
// and holds a row back if someone has changed the same fields in the meantime.
func (w *writer) confirmed(ctx context.Context, c *schema.Collection, record *engine.View) (map[string]any, error) {
	if w.request.All {
		return map[string]any{c.CodeField: record.Values[c.CodeField]}, nil // The new office has none of it.
	}
	values, unsent := maps.Clone(record.Values), map[string]bool{}
	for cursor := ""; ; {
		history, err := w.Engine.History(ctx, c.ID, record.ID, cursor, engine.MaxPage)
		if err != nil {
			return nil, err
		}
		for _, save := range history.Saves { // newest first
			for _, wrote := range save.Wrote {
				field, known := c.Field(wrote.Field)
				switch {
				case !known || field.Name == c.CodeField: // The number names the record.
				case save.Tick <= w.unconfirmed() && wrote.Stands:
					unsent[field.Name] = true
					delete(values, field.Name)
				case save.Tick > w.unconfirmed() && unsent[field.Name] && field.Kind != schema.KindSet:
					values[field.Name] = wrote.Value
					delete(unsent, field.Name)
				}
			}
		}
		if cursor = history.Next; cursor == "" {
			return values, nil
		}
	}
}

// addAttachments puts a record's files into a folder that is named after its row in the workbook. The row has
// that number in a cell too, so that the sheet can be sorted.
func (w *writer) addAttachments(ctx context.Context, c *schema.Collection, listed listedRecord, row int64) error {
	field, has := c.Kept(schema.KeeperFiles)
	if !has || !listed.hasFiles {
		return nil
	}
	record, err := w.Engine.Get(ctx, c.ID, listed.id)
	if err != nil {
		return err
	}
	for i, item := range fields.List(field.Name).Get(record.Values) {
		file, err := schema.ParseFile(item)
		if err != nil {
			w.result.Damaged++
			continue
		}
		file, content, err := w.open(file)
		if err != nil {
			if err := w.countOmitted(record.Scope, file.Hash, err); err != nil {
				return err
			}
			w.omitted = append(w.omitted, []any{row, fields.Text(c.CodeField).Get(record.Values), file.Name})
			continue
		}
		name := upload.ArchiveName(file.Name)
		if err := w.addFile(content, fmt.Sprintf("%s/%d/%d-%s", c.ID, row, i+1, name)); err != nil {
			return err
		}
	}
	return nil
}

// countOmitted counts an attachment by the reason why it can't be opened. It returns a cause that it doesn't expect.
func (w *writer) countOmitted(scope crdt.Scope, h attach.Hash, cause error) error {
	if errors.Is(cause, engine.ErrLocked) {
		w.result.Locked++
		return nil
	}
	code := node.CodeOf(cause)
	if code != node.NotFound && code != node.Damaged {
		return cause
	}
	loss, err := w.Engine.AttachmentIndex().LossOf(scope, h)
	switch {
	case err != nil && node.CodeOf(err) != node.Damaged: // A damaged index mustn't cost the rest of the archive.
		return err
	case loss != nil && loss.Accepted:
		w.result.Lost++
	case code == node.NotFound:
		w.result.Missing++
	default:
		w.result.Damaged++
	}
	return nil
}

func (w *writer) open(file schema.File) (schema.File, io.ReadCloser, error) {
	if file.Type == schema.EncryptedType && w.Decrypt != nil {
		return w.Decrypt(file)
	}
	content, err := w.Attachments.Open(file.Hash)
	return file, content, err
}

func (w *writer) addFile(content io.ReadCloser, name string) error {
	file, err := w.create(name)
	if err == nil {
		_, err = io.Copy(file, content)
		w.result.Attachments++
	}
	return errors.Join(err, content.Close())
}
