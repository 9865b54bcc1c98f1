package sheet

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"path"
	"strings"

	"github.com/vungxa/vungxa/node"
)

var errBroken = refuse("không mở được bảng tính này: tệp hỏng hoặc bị cắt ngang khi chép; hãy lưu hoặc chép lại",
	"the Excel workbook can't be opened: it is damaged or was cut off; save or copy it again")

// workbook is what the sheets of an .xlsx file share.
type workbook struct {
	parts    map[string]*zip.File // by name in lower case
	from1904 bool                 // days count from 1904, as on old Macs
	styles   []style
	shared   sharedStrings
}

func openWorkbook(open Opener) (*Book, error) {
	file, err := open()
	if err != nil {
		return nil, err
	}
	w, book := &workbook{parts: map[string]*zip.File{}}, &Book{file: file}
	if err = w.unzip(file); err == nil {
		book.Sheets, err = w.sheets()
	}
	if err != nil {
		return nil, errors.Join(broken(err), file.Close())
	}
	return book, nil
}

// broken words an error of the zip or XML readers for a person; theirs may quote the file.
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
	z, err := zip.NewReader(at, size)
	if err != nil {
		return err
	}
	var unzipped uint64 // archive/zip holds each part to the size that it declares
	for _, f := range z.File {
		if unzipped += min(f.UncompressedSize64, maxUnzipped+1); unzipped > maxUnzipped {
			return ErrTooLarge
		}
		w.parts[strings.ToLower(strings.ReplaceAll(f.Name, `\`, "/"))] = f
	}
	return nil
}

// part finds a part by its name, absolute or within the workbook's folder.
func (w *workbook) part(name string) Opener {
	if !path.IsAbs(name) {
		name = path.Join("/xl", name)
	}
	if f := w.parts[strings.ToLower(name[1:])]; f != nil {
		return f.Open
	}
	return func() (io.ReadCloser, error) { return nil, errBroken }
}

func (w *workbook) unmarshal(name string, v any) error {
	return w.part(name).read(func(r io.Reader) error { return xml.NewDecoder(&budget{r, maxPart}).Decode(v) })
}

// sheets lists the worksheets that a person sees.
func (w *workbook) sheets() ([]*Sheet, error) {
	if w.parts["xl/workbook.xml"] == nil {
		return nil, refuse("đây không phải bảng tính .xlsx (có thể là .ods, .xlsb, Word hoặc tệp nén); hãy mở ra và lưu danh sách thành .xlsx",
			"this isn't an .xlsx workbook (perhaps .ods, .xlsb, Word or a zip archive); open it and save the list as .xlsx")
	}
	var index struct {
		Properties struct {
			From1904 bool `xml:"date1904,attr"`
		} `xml:"workbookPr"`
		Sheets []struct {
			Name  string `xml:"name,attr"`
			State string `xml:"state,attr"`
			ID    string `xml:"id,attr"`
		} `xml:"sheets>sheet"`
	}
	if err := w.unmarshal("workbook.xml", &index); err != nil {
		return nil, err
	}
	if len(index.Sheets) > maxSheets {
		return nil, refuse("bảng tính có hơn %d trang; hãy chép danh sách sang một tệp riêng", "the workbook has more than %d sheets; copy the list into a file of its own", maxSheets)
	}
	w.from1904 = index.Properties.From1904
	worksheets, err := w.related()
	var sheets []*Sheet
	for _, s := range index.Sheets {
		if name, ok := worksheets[s.ID]; ok && (s.State == "" || s.State == "visible") {
			sheets = append(sheets, &Sheet{Name: s.Name, scan: (&worksheet{workbook: w, open: w.part(name)}).scan})
		}
	}
	return sheets, err
}

// related reads styles and shared strings, and returns the worksheets' parts by their ids.
func (w *workbook) related() (map[string]string, error) {
	var relations struct {
		All []struct {
			ID     string `xml:"Id,attr"`
			Type   string `xml:"Type,attr"`
			Target string `xml:"Target,attr"`
		} `xml:"Relationship"`
	}
	err := w.unmarshal("_rels/workbook.xml.rels", &relations)
	worksheets, others := map[string]string{}, map[string]string{}
	for _, r := range relations.All {
		if kind := path.Base(r.Type); kind == "worksheet" {
			worksheets[r.ID] = r.Target
		} else {
			others[kind] = r.Target
		}
	}
	if name, ok := others["styles"]; ok && err == nil {
		err = w.readStyles(name)
	}
	if name, ok := others["sharedStrings"]; ok && err == nil {
		err = w.part(name).read(w.shared.read)
	}
	return worksheets, err
}

// budget is a reader that fails when more is read than was granted.
type budget struct {
	r    io.Reader
	left int
}

func (b *budget) Read(p []byte) (int, error) {
	if b.left <= 0 {
		return 0, ErrTooLarge
	}
	n, err := b.r.Read(p)
	b.left -= n
	return n, err
}

// eachElement calls read at the start of each element of a name, up to the end of their parent.
// No single one can fill the memory.
func eachElement(r io.Reader, parent, name string, read func(*xml.Decoder, xml.StartElement) error) error {
	limit := &budget{r: r}
	d := xml.NewDecoder(limit)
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
