package sheet

import (
	"bufio"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/oldfont"
)

// xmlBookStart matches the beginning of Excel's XML of 2003, which many web systems export under the name .xls.
var xmlBookStart = lazyregexp.New(`^\s*(?s:(?:<\?.*?\?>|<!--.*?-->)\s*)*<(?:\w+:)?Workbook[\s>]`)

// xmlBook is a workbook in that format. One pass finds its styles and sheets, and each sheet is then streamed.
type xmlBook struct {
	catalog
	open    Opener
	charset charset
	styleAt map[string]int // by the style's ID
}

func openXMLBook(open Opener, set charset) (*Book, error) {
	w := &xmlBook{open: open, charset: set, styleAt: map[string]int{"Default": 0}}
	w.styles = []style{{}}
	book := &Book{Encoding: set.name}
	err := w.readFrom(0, func(d *xmlTokens) error {
		err := w.index(d, book)
		w.content = allowanceFor(d.InputOffset())
		return err
	})
	if err != nil {
		return nil, broken(err)
	}
	return book, nil
}

// xmlTokens reads tokens, of which none and no row can fill the memory.
type xmlTokens struct {
	*xml.Decoder
	limit *budget
}

// nextStart skips to the next start of an element, or returns false at the end of parent.
func (d *xmlTokens) nextStart(parent string) (xml.StartElement, bool, error) {
	for {
		token, err := d.RawToken()
		if err != nil || ends(token, parent) {
			return xml.StartElement{}, false, err
		}
		if start, ok := token.(xml.StartElement); ok {
			return start, true, nil
		}
	}
}

func (d *xmlTokens) renewLimit() { d.limit.left = 2 * MaxRowBytes } // markup included

// readFrom calls read with the tokens from an offset, which counts the text's bytes as UTF-8.
func (w *xmlBook) readFrom(offset int64, read func(*xmlTokens) error) error {
	return w.open.read(func(r io.Reader) (err error) {
		if w.charset.name != plainUTF8.name {
			r = w.charset.decode(r)
		}
		if seeker, ok := r.(io.Seeker); ok {
			_, err = seeker.Seek(offset, io.SeekStart)
		} else {
			_, err = io.CopyN(io.Discard, r, offset)
		}
		if err != nil {
			return fmt.Errorf("read the file: %w", err)
		}
		d := &xmlTokens{limit: &budget{r: r, err: errLongRow}}
		d.Decoder = newDecoder(bufio.NewReader(d.limit))
		d.Strict, d.Entity = false, xml.HTMLEntity // Web systems write a bare & and &nbsp;.
		d.renewLimit()
		return xmlFault(read(d))
	})
}

var errXMLCutOff = refuse("tệp bị cắt ngang; hãy xuất hoặc chép lại tệp",
	"the file is cut off; export or copy it again")

// xmlFault words an error of the XML reader, which may quote the file.
func xmlFault(err error) error {
	syntax, isSyntax := errors.AsType[*xml.SyntaxError](err)
	switch {
	case errors.Is(err, io.EOF), isSyntax && strings.Contains(syntax.Msg, "EOF"):
		return errXMLCutOff
	case isSyntax:
		return refuse("tệp XML bị lỗi ở dòng văn bản %d; hãy xuất lại, hoặc mở bằng Excel rồi lưu thành .xlsx",
			"the XML is faulty in line %d of its text; export it again, or open it in Excel and save it as .xlsx",
			syntax.Line)
	}
	return err
}

// index reads the whole file once, so a fault anywhere in it is found before any row is used.
func (w *xmlBook) index(d *xmlTokens, book *Book) error {
	for {
		d.renewLimit()
		e, ok, err := d.nextStart("Workbook")
		if !ok {
			return err
		}
		switch e.Name.Local {
		case "Style":
			err = w.readStyle(d, e)
		case "Worksheet":
			err = w.indexSheet(d, e, book)
		}
		if err != nil {
			return err
		}
	}
}

func (w *xmlBook) indexSheet(d *xmlTokens, start xml.StartElement, book *Book) error {
	if len(book.Sheets)+len(book.Hidden) == maxSheets {
		return errTooManySheets
	}
	name, offset, hidden, isEmpty := fmt.Sprintf("%.255s", attribute(start, "Name")), d.InputOffset(), false, true
	for {
		d.renewLimit()
		e, ok, err := d.nextStart("Worksheet")
		if err != nil {
			return err
		}
		if !ok {
			break
		}
		isEmpty = isEmpty && e.Name.Local != "Row"
		if e.Name.Local == "Visible" {
			token, err := d.RawToken()
			if err != nil {
				return err
			}
			text, _ := token.(xml.CharData)
			hidden = strings.Contains(string(text), "Hidden")
		}
	}
	sheet := &Sheet{Name: name, scan: (&xmlSheet{book: w, offset: offset}).scan, memo: &w.memo}
	if isEmpty { // It may have no end tag at which to stop.
		sheet.scan = func(func(Row) error) error { return nil }
	}
	if hidden {
		book.Hidden = append(book.Hidden, name)
	} else {
		book.Sheets = append(book.Sheets, sheet)
	}
	return nil
}

// namedFormats are the number formats that this format calls by a name. The empty ones say nothing about a number.
var namedFormats = map[string]string{
	"General Date": "d/m/y h:m", "Long Date": "d/m/y", "Medium Date": "d/m/y", "Short Date": "d/m/y",
	"Long Time": "h:m", "Medium Time": "h:m", "Short Time": "h:m", "Percent": "0%", "Fixed": "0.00",
	"General Number": "", "Standard": "", "Currency": "", "Euro Currency": "", "Yes/No": "",
}

// readStyle adds a style. It has each of its parent's parts that it doesn't replace.
func (w *xmlBook) readStyle(d *xmlTokens, start xml.StartElement) error {
	if len(w.styles) > maxStyles {
		return errTooManyStyles
	}
	s := w.styles[w.styleAt[shortened(attribute(start, "Parent"))]]
	isRedOrGrey := func(e xml.StartElement) bool {
		return colour{RGB: strings.TrimPrefix(attribute(e, "Color"), "#")}.isRedOrGrey()
	}
	for {
		e, ok, err := d.nextStart("Style")
		if err != nil {
			return err
		}
		if !ok {
			break
		}
		switch e.Name.Local {
		case "Font":
			s.font, s.tinted = oldfont.OfFont(shortened(attribute(e, "FontName"))), s.tinted || isRedOrGrey(e)
			s.struck = isOn(cmp.Or(attribute(e, "StrikeThrough"), "0"))
		case "Interior":
			s.tinted = s.tinted || isRedOrGrey(e)
		case "NumberFormat":
			format, other := shortened(attribute(e, "Format")), s
			if code, isNamed := namedFormats[format]; isNamed {
				format = code
			}
			s = styleOf(format)
			s.font, s.struck, s.tinted = other.font, other.struck, other.tinted
		}
	}
	if id := strings.Clone(shortened(attribute(start, "ID"))); id == "Default" {
		w.styles[0] = s
	} else {
		w.styleAt[id], w.styles = len(w.styles), append(w.styles, s)
	}
	return nil
}
