package sheet

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"path"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/upload"
)

var errBroken = refuse("không mở được bảng tính này: tệp hỏng hoặc bị cắt ngang khi chép; hãy lưu hoặc chép lại",
	"the Excel workbook can't be opened: it is damaged or was cut off; save or copy it again")

// workbook is an .xlsx file, or a .docx file whose tables are read as sheets.
type workbook struct {
	hidden []string // the names of hidden sheets
	catalog
	parts       *upload.Zip
	folder      string // of the main part, from which relative names count
	description description
}

func openWorkbook(open Opener) (*Book, error) {
	file, err := open()
	if err != nil {
		return nil, err
	}
	w := &workbook{description: description{listed: map[string]int{}}}
	book := &Book{file: file}
	if err = w.unzip(file); err == nil {
		book.Sheets, err = w.sheets()
		book.Hidden = w.hidden
	}
	if err != nil {
		return nil, errors.Join(broken(err), file.Close())
	}
	return book, nil
}

// broken replaces an error of the zip or XML reader, which may quote the file, with a message for the user.
func broken(err error) error {
	if err == nil || errors.Is(err, errEnough) || node.CodeOf(err) == node.Invalid {
		return err
	}
	return errBroken
}

func (w *workbook) unzip(file io.Reader) error {
	at, ok := file.(interface {
		io.ReaderAt
		io.Seeker
	})
	if !ok {
		content, err := io.ReadAll(io.LimitReader(file, MaxUpload))
		if err != nil {
			return err
		}
		at = bytes.NewReader(content)
	}
	size, err := at.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	w.content = allowanceFor(size)
	w.parts, err = upload.OpenZip(at, size, upload.ZipLimits{MaxUnpacked: maxUnzipped, TooLarge: ErrTooLarge})
	return err
}

// find returns a part by its name, absolute or within the workbook's folder, or nil.
func (w *workbook) find(name string) *zip.File {
	if !path.IsAbs(name) {
		name = path.Join(w.folder, name)
	}
	return w.parts.Part(name)
}

// part opens a part as UTF-8. The standard allows UTF-16 too.
func (w *workbook) part(name string) Opener {
	return func() (io.ReadCloser, error) {
		f := w.find(name)
		if f == nil {
			return nil, errBroken
		}
		r, err := f.Open()
		if err != nil {
			return nil, err
		}
		return struct {
			io.Reader
			io.Closer
		}{transform.NewReader(r, unicode.BOMOverride(transform.Nop)), r}, nil
	}
}

// newDecoder reads a part that has been converted to UTF-8, whatever its declaration says.
func newDecoder(r io.Reader) *xml.Decoder {
	d := xml.NewDecoder(r)
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil }
	return d
}

// relations are the parts that a package or a part refers to.
type relations struct {
	All []struct {
		ID     string `xml:"Id,attr"`
		Type   string `xml:"Type,attr"`
		Target string `xml:"Target,attr"`
	} `xml:"Relationship"`
}

// mainPart returns the name of the part that lists the sheets. Most programs call it xl/workbook.xml.
func (w *workbook) mainPart() string {
	var ofPackage relations
	if w.unmarshal("/_rels/.rels", &ofPackage) == nil {
		for _, r := range ofPackage.All {
			if name := upload.PartKey(r.Target); path.Base(r.Type) == "officeDocument" && w.parts.Part(name) != nil {
				return name
			}
		}
	}
	return "/xl/workbook.xml"
}

var errNoWorkbook = refuse(
	"không đọc được kiểu tệp này (có thể là .ods, .odt, .xlsb hoặc tệp nén); hãy mở ra rồi lưu bảng tính thành .xlsx, "+
		"văn bản thành .docx",
	"this isn't an .xlsx workbook or a Word file (perhaps .ods, .odt, .xlsb or a zip archive); open it, and save a "+
		"workbook as .xlsx or a text as .docx")

func (w *workbook) unmarshal(name string, v any) error {
	return w.part(name).read(func(r io.Reader) error { return w.description.decode(r, v) })
}

// sheets lists the worksheets that a person sees.
func (w *workbook) sheets() ([]*Sheet, error) {
	main := w.mainPart()
	if w.folder = path.Dir(main); w.find(main) == nil || path.Ext(main) == ".bin" {
		return nil, errNoWorkbook
	} else if w.folder == "/word" {
		return w.wordSheets(main)
	}
	var index struct {
		XMLName    xml.Name
		Properties struct {
			From1904 bool `xml:"date1904,attr"`
		} `xml:"workbookPr"`
		Sheets []struct {
			Name  string `xml:"name,attr"`
			State string `xml:"state,attr"`
			ID    string `xml:"id,attr"`
		} `xml:"sheets>sheet"`
	}
	if err := w.unmarshal(main, &index); err != nil {
		return nil, err
	}
	if index.XMLName.Local != "workbook" {
		return nil, errNoWorkbook
	}
	w.from1904 = index.Properties.From1904
	worksheets, err := w.related(main)
	if err != nil {
		return nil, err
	}
	var sheets []*Sheet
	taken := map[*zip.File]bool{}
	for _, s := range index.Sheets {
		name, ok := worksheets[s.ID]
		if !ok {
			continue
		}
		if s.State != "" && s.State != "visible" {
			w.hidden = append(w.hidden, fmt.Sprintf("%.255s", s.Name))
			continue
		}
		part := w.find(name)
		if part != nil && taken[part] {
			return nil, errSharedSheet
		}
		taken[part] = true
		rows := &worksheet{grid: newGrid(&w.catalog), open: w.part(name)}
		sheets = append(sheets, &Sheet{Name: fmt.Sprintf("%.255s", s.Name), scan: rows.scan, memo: &w.memo})
	}
	return sheets, nil
}

// related loads the styles and shared strings that the main part refers to, and returns the names of the worksheets'
// parts by their relationship IDs.
func (w *workbook) related(main string) (map[string]string, error) {
	var relations relations
	err := w.unmarshal("_rels/"+path.Base(main)+".rels", &relations)
	worksheets, others := map[string]string{}, map[string]string{}
	for _, r := range relations.All {
		if kind := path.Base(r.Type); kind == "worksheet" {
			worksheets[r.ID] = r.Target
		} else {
			others[kind] = r.Target
		}
	}
	if name, ok := others["styles"]; ok && err == nil {
		var table styleTable
		err = w.unmarshal(name, &table)
		w.styles = table.styles()
	}
	if name, ok := others["sharedStrings"]; ok && err == nil && w.find(name) != nil {
		err = w.part(name).read(w.readSharedStrings)
	}
	return worksheets, err
}

// eachElement calls read at the start of each element of a name, up to the end of their parent.
// No single one can fill the memory.
func eachElement(r io.Reader, parent, name string, read func(*xml.Decoder, xml.StartElement) error) error {
	limit := &budget{r: r, err: errLongRow}
	d := newDecoder(limit)
	for {
		limit.left = 2 * MaxRowBytes // markup included
		token, err := d.RawToken()
		if start, ok := token.(xml.StartElement); ok && start.Name.Local == name {
			err = read(d, start)
		}
		if err != nil || ends(token, parent) {
			return err
		}
	}
}

func ends(token xml.Token, name string) bool {
	end, ok := token.(xml.EndElement)
	return ok && end.Name.Local == name
}

func attribute(e xml.StartElement, name string) string {
	for _, a := range e.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}
