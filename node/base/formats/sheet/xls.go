package sheet

import (
	"bytes"
	"io"
	"slices"
	"strings"

	"github.com/richardlehane/mscfb"
	"golang.org/x/text/encoding/charmap"

	"github.com/vungxa/vungxa/node/base/formats/oldfont"
	"github.com/vungxa/vungxa/node/base/formats/upload"
)

var (
	errPassword = refuse(
		"tệp có mật khẩu; hãy mở ra, bỏ mật khẩu (trong Excel, cả ở Review, Protect Workbook) rồi lưu lại",
		"the file has a password; open it, remove the password (in Excel also under Review, Protect Workbook) "+
			"and save it again")
	errTooOld = refuse(
		"không đọc được kiểu .xls quá cũ này; hãy mở bằng Excel, bấm F12 (Save As) và chọn “Excel Workbook (*.xlsx)”",
		"this kind of .xls file is too old to be read; open it in Excel, press F12 (Save As) and choose "+
			"“Excel Workbook (*.xlsx)”")
	errOtherDocument = refuse("đây không phải bảng tính hay tệp Word; hãy chép danh sách sang Excel",
		"this isn't a workbook or a Word file; copy the list into Excel")
)

// The supported versions of the .xls format.
const (
	excel95 = 0x0500 // BIFF5, with texts in a code page
	excel97 = 0x0600 // BIFF8, up to Excel 2003
)

// codePages are those of Excel 95 that are read. The old Vietnamese fonts pose as Western letters.
var codePages = map[int]*charmap.Charmap{
	367: charmap.Windows1252, 1252: charmap.Windows1252, 1258: charmap.Windows1258, 10000: charmap.Macintosh,
}

// oldWorkbook is what the sheets of an .xls file share.
type oldWorkbook struct {
	catalog
	version  int
	codePage *charmap.Charmap
	table    styleTable
	palette  []string // the colours from index 8 on, if they aren't the usual ones
	entries  []sheetEntry
}

// sheetEntry is an entry in an .xls file's list of sheets.
type sheetEntry struct {
	name   string
	offset int  // in the stream
	table  bool // it is a worksheet, and no chart or macro
	hidden bool
}

func openOldWorkbook(open Opener) (*Book, error) {
	content, err := readWhole(open)
	if err != nil {
		return nil, err
	}
	stream, err := workbookStream(content)
	if err != nil {
		return nil, broken(err)
	}
	w := &oldWorkbook{catalog: catalog{content: allowanceFor(int64(len(stream)))}, codePage: charmap.Windows1252}
	if err := w.readGlobals(stream); err != nil {
		return nil, err
	}
	sheets, err := w.sheets(stream)
	if err != nil {
		return nil, err
	}
	book := &Book{Sheets: sheets}
	for _, e := range w.entries {
		if e.table && e.hidden {
			book.Hidden = append(book.Hidden, e.name)
		}
	}
	return book, nil
}

// readWhole reads an .xls file into memory. It measures the file first, so that it allocates no more than its size.
func readWhole(open Opener) (content []byte, err error) {
	var size int64
	err = open.read(func(r io.Reader) (err error) {
		size, err = io.Copy(io.Discard, io.LimitReader(r, maxOldBytes+1))
		return err
	})
	if err != nil {
		return nil, err
	}
	if size > maxOldBytes {
		return nil, errOldTooLarge
	}
	content = make([]byte, size)
	return content, open.read(func(r io.Reader) error {
		_, err := io.ReadFull(r, content)
		return err
	})
}

// workbookStream returns the records of a compound file, the container of all old Office documents.
func workbookStream(content []byte) ([]byte, error) {
	container, err := upload.ReadDirectory(bytes.NewReader(content), maxOldDirectory, mscfb.New)
	if err != nil {
		return nil, err
	}
	streams := map[string]*mscfb.File{}
	for _, f := range container.File {
		if len(f.Path) == 0 { // the others belong to embedded documents
			streams[strings.ToLower(f.Name)] = f
		}
	}
	for _, name := range []string{"workbook", "book"} {
		if f := streams[name]; f != nil && f.Size > int64(len(content)) {
			return nil, errBroken
		} else if f != nil {
			return readStream(f)
		}
	}
	if streams["encryptedpackage"] != nil {
		return nil, errPassword
	}
	if streams["worddocument"] != nil {
		return nil, errOldWord
	}
	return nil, errOtherDocument
}

// readStream reads a whole stream of a compound file. It reads in pieces, because the library's time grows with the
// square of one read's length.
func readStream(f *mscfb.File) ([]byte, error) {
	stream := make([]byte, f.Size)
	for piece := range slices.Chunk(stream, sampleBytes) {
		if _, err := io.ReadFull(f, piece); err != nil {
			return nil, err
		}
	}
	return stream, nil
}

// readGlobals reads the records that come before the first sheet.
func (w *oldWorkbook) readGlobals(stream []byte) error {
	r := recordAt(stream)
	if w.version = r.uint16(); r.short {
		return errBroken
	}
	if r.kind != recordBOF || w.version != excel95 && w.version != excel97 {
		return errTooOld
	}
	for r.kind != recordEOF {
		r = recordAt(r.rest)
		if err := w.readGlobal(&r); err != nil {
			return err
		}
		if r.short {
			return errBroken
		}
		if max(len(w.table.Cells), len(w.table.Fonts), len(w.table.Formats)) > maxStyles {
			return errTooManyStyles
		}
	}
	w.applyPalette()
	w.styles = w.table.styles()
	return nil
}

func (w *oldWorkbook) readGlobal(r *record) error {
	switch r.kind {
	case recordFilePass:
		return errPassword
	case recordCodePage:
		if w.codePage = codePages[r.uint16()]; w.codePage == nil && w.version == excel95 {
			return errTooOld
		}
	case recordDate1904:
		w.from1904 = r.uint16() == 1
	case recordFont:
		w.readFont(r)
	case recordFormat:
		w.readFormat(r)
	case recordXF:
		w.readCellFormat(r)
	case recordPalette:
		w.readPalette(r)
	case recordBoundSheet:
		return w.readSheetEntry(r)
	case recordSST:
		return w.readSharedStrings(r)
	}
	return nil
}

// text reads a text of length characters from r. In Excel 95, font decides how its bytes are decoded.
func (w *oldWorkbook) text(r *record, length int, font oldfont.Font) []run {
	if w.version == excel97 {
		return w.runsOf(r.unicodeText(length))
	}
	page := w.codePage
	if font != oldfont.Unicode {
		page = charmap.Windows1252
	}
	var letters []rune
	for len(letters) < length && !r.short {
		letters = append(letters, page.DecodeByte(byte(r.uint8())))
	}
	return []run{{text: string(letters)}}
}

// shortText reads a name, whose length takes one byte.
func (w *oldWorkbook) shortText(r *record) string {
	return joined(w.text(r, r.uint8(), oldfont.Unicode))
}

// runsOf splits a text where its font changes.
func (w *oldWorkbook) runsOf(units []uint16, changes []fontChange) (runs []run) {
	next, from := run{}, 0
	for _, c := range changes {
		if c.from < from || c.from >= len(units) || c.font >= len(w.table.Fonts) {
			continue
		}
		if next.text = fromUTF16(units[from:c.from]); next.text != "" {
			runs = append(runs, next)
		}
		font := w.table.Fonts[c.font]
		next, from = run{font: oldfont.OfFont(font.Name.Value), named: true, styled: true, struck: font.isStruck()}, c.from
	}
	next.text = fromUTF16(units[from:])
	return append(runs, next)
}

func (w *oldWorkbook) readSharedStrings(r *record) error {
	r.skip(4)                                // how many cells use them
	for left := r.size(); r.more(); left-- { // some programs state too low a count
		runs := w.text(r, r.uint16(), oldfont.Unicode)
		if r.short {
			r.short = left > 0 // or else it was only padding
			return nil
		}
		if err := w.shared.add(runs); err != nil {
			return err
		}
	}
	return nil
}

func (w *oldWorkbook) readSheetEntry(r *record) error {
	const hiddenBits, worksheet = 3, 0
	offset, state, kind := r.size(), r.uint8(), r.uint8()
	w.entries = append(w.entries, sheetEntry{w.shortText(r), offset, kind == worksheet, state&hiddenBits != 0})
	if len(w.entries) > maxSheets {
		return errTooManySheets
	}
	return nil
}

// sheets lists the worksheets that a person sees. Each ends where the next begins, so no record is read for two.
func (w *oldWorkbook) sheets(stream []byte) (sheets []*Sheet, err error) {
	for i, e := range w.entries {
		if !e.table || e.hidden {
			continue
		}
		end := len(stream)
		for j, other := range w.entries {
			if other.offset == e.offset && i != j {
				return nil, errSharedSheet
			} else if other.offset > e.offset {
				end = min(end, other.offset)
			}
		}
		if e.offset > end {
			return nil, errBroken
		}
		s := &oldWorksheet{grid: newGrid(&w.catalog), book: w, stream: stream[e.offset:end]}
		sheets = append(sheets, &Sheet{Name: e.name, scan: s.scan, memo: &w.memo})
	}
	return sheets, nil
}
