// Package slips renders the slips that a citizen is handed, such as a receipt with its due date, a list of missing
// papers, or an apology. Each form is a template that is filled with plain text, and the day of receipt determines
// which version applies. The result is one self-contained A5 HTML document, which a browser prints or saves as PDF.
//
// The titles and lines follow public descriptions of TT 13/2026/TT-BTP. For its predecessor, TT 03/2025/TT-VPCP, which
// applies to dossiers received before 10 October 2026, the same titles are known and no different lines. The official
// annexes weren't read, so no slip claims an official form number ("Mẫu số"). A revised form is added as
// forms/NAME-SINCE.html, and applies to dossiers received from that day on. A form that may have been used must never
// change, because records store a slip's values ([Keep]) rather than the rendered document.
//
// # An office's own forms
//
// An office can replace any of these forms with a record in its settings, in the collection slip_forms. The record
// gives the kind of slip, the first day of receipt that it applies to, and an html/template text. That text appears
// below the heading, date, title and number, which are fixed. This is a complete receipt:
//
//	{{line "Hồ sơ của" .V.name}}
//	{{line "Về việc" .V.procedure}}
//	{{with .L.papers}}<ol>{{range .}}<li>{{.}}</li>{{end}}</ol>{{end}}
//	<p class="big">Trả kết quả: <b>{{.V.due}}</b></p>
//	<footer><div class="qr">{{.QR}}</div><div>{{.V.officer}}</div></footer>
//
// The function line writes a label with its value, or with a dotted line to write on if the value is empty. A template
// can use these values:
//
//	.V       name, number, address, phone, email, procedure, procedure_code, term, received, due,
//	         first_due, fee, reason, stopped; officer (who prints), contact, where
//	.L       papers (handed in), missing
//	.Office  name, above, place, address, phone, signer, position
//	.Code .QR .Title .Day .Month .Year
package slips

import (
	"bytes"
	"embed"
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"strings"
	"time"

	qr "github.com/piglig/go-qr"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
)

// Form is a kind of slip, such as a receipt or an apology.
type Form struct {
	ID    string    // its file: "receipt"
	Title node.Text // as printed; the English is for the screen
}

// Forms are the slips of an office, in the order of their official numbers, 01 to 06.
var Forms = []Form{
	{"receipt", node.Text{VI: "Giấy tiếp nhận hồ sơ và hẹn trả kết quả", EN: "Receipt with the date of the result"}},
	{"missing", node.Text{VI: "Phiếu yêu cầu bổ sung, hoàn thiện hồ sơ", EN: "Request for missing papers"}},
	{"refusal", node.Text{VI: "Phiếu từ chối tiếp nhận giải quyết hồ sơ", EN: "Refusal"}},
	{"apology", node.Text{VI: "Văn bản xin lỗi và đề nghị gia hạn thời gian giải quyết", EN: "Apology and new date"}},
	{"stop-request", node.Text{VI: "Văn bản yêu cầu dừng giải quyết hồ sơ", EN: "Request to stop"}},
	{"stopped", node.Text{VI: "Thông báo dừng giải quyết hồ sơ", EN: "Notice that work has stopped"}},
}

// Slip holds the values with which a form is filled in. They are always treated as plain text.
type Slip struct {
	Form     string    `json:"form"`
	Received time.Time `json:"received"`       // selects the version of the form
	Printed  time.Time `json:"printed"`        // place and date
	Code     string    `json:"code,omitempty"` // also encoded in the QR code
	// letterhead: name, above (parent body), place, address, phone, signer, position
	Office map[string]string   `json:"office"`
	Values map[string]string   `json:"values"` // by the names that the form asks for
	Lists  map[string][]string `json:"lists,omitempty"`
	Own    string              `json:"own,omitempty"` // the office's own form, or ""
	// the built-in template it was printed with; "" before printing
	File string `json:"file,omitempty"`

	// LookupAddress is where a citizen can look the dossier up by LookupCode, or "". The QR code then holds that link
	// instead of Code.
	LookupAddress string `json:"lookup_address,omitempty"`
	LookupCode    string `json:"lookup_code,omitempty"`
}

// maxSlip limits a rendered slip, and maxForm an office's own template, in bytes.
const (
	maxSlip = 256 << 10
	maxForm = 32 << 10
)

// files holds the HTML templates of the built-in slips.
//
//go:embed forms
var files embed.FS

// Render returns a slip as an HTML document.
func Render(s Slip) ([]byte, error) {
	title, err := TitleOf(s.Form)
	if err != nil {
		return nil, err
	}
	body, err := formOf(s)
	if err != nil {
		return nil, err
	}
	lookup, content := slipcode.Code(s.LookupCode), s.Code
	if s.LookupAddress != "" {
		content = lookup.Link(s.LookupAddress)
	}
	code, err := Picture(content)
	if err != nil {
		return nil, err
	}
	t, err := template.New("slip").Option("missingkey=zero").Funcs(template.FuncMap{"line": line, "whole": whole}).ParseFS(files, "forms/page.html")
	if err == nil {
		err = addForm(t, body, s.LookupAddress != "")
	}
	if err != nil {
		return nil, unreadable(err)
	}
	out := &capped{left: maxSlip}
	err = t.ExecuteTemplate(out, "page.html", sheet{
		Title: title.VI, Code: s.Code, QR: code, Office: s.Office, V: s.Values, L: s.Lists,
		Day: s.Printed.Day(), Month: int(s.Printed.Month()), Year: s.Printed.Year(),
		LookupAt: strings.TrimPrefix(s.LookupAddress, "https://"), LookupCode: lookup.String(),
	})
	if err != nil {
		return nil, unreadable(err)
	}
	return out.Bytes(), nil
}

// addForm parses the body of a slip, below the fixed heading, into t. withLookup adds the line for looking up the
// dossier, which takes its room from the signatures so that the slip gets no longer.
func addForm(t *template.Template, body string, withLookup bool) error {
	if !withLookup {
		_, err := t.New("form").Parse(body)
		return err
	}
	frame, err := files.ReadFile("forms/lookup.html")
	if err == nil {
		_, err = t.New("form").Parse(string(frame))
	}
	if err == nil {
		_, err = t.New("body").Parse(body)
	}
	return err
}

// sheet is the data that a form's template can use. A missing value is an empty text.
type sheet struct {
	Title, Code      string
	QR               template.HTML
	Office, V        map[string]string
	L                map[string][]string
	Day, Month, Year int

	LookupAt, LookupCode string
}

func unreadable(err error) error {
	return node.Errorf(node.Invalid, "Mẫu phiếu này có chỗ sai nên không in được: %w", "this form has a fault and can't be printed: %w", err)
}

// TitleOf returns the title of the form with an ID.
func TitleOf(id string) (node.Text, error) {
	for _, f := range Forms {
		if f.ID == id {
			return f.Title, nil
		}
	}
	return node.Text{}, node.Errorf(node.NotFound, "Không có mẫu phiếu này.", "there is no such form")
}

// since lists the first days of the versions in forms/, newest first. "" means always.
var since = []string{""}

// Texts returns the built-in templates for dossiers received at a time, by form ID.
func Texts(received time.Time) (texts map[string]string, err error) {
	texts = map[string]string{}
	for _, f := range Forms {
		if texts[f.ID], err = formOf(Slip{Form: f.ID, Received: received}); err != nil {
			return nil, err
		}
	}
	return texts, nil
}

// formOf returns the office's own template, or else the built-in one.
func formOf(s Slip) (string, error) {
	if s.Own != "" {
		if len(s.Own) > maxForm {
			return "", node.Errorf(node.TooLarge, "Mẫu phiếu dài quá %d KiB.", "a form has at most %d KiB", maxForm>>10)
		}
		return s.Own, nil
	}
	file, err := fileOf(s)
	if err != nil {
		return "", err
	}
	b, err := files.ReadFile("forms/" + file + ".html")
	if errors.Is(err, fs.ErrNotExist) {
		return "", node.Errorf(node.Unavailable, "Phiếu này đã in ở máy có phiên bản mới hơn. Hãy cập nhật chương trình ở máy này.",
			"this slip was printed by a newer version of the program; update this machine")
	}
	return string(b), err
}

// fileOf returns a slip's built-in template file: the one it was printed with, or else the newest on the day of
// receipt.
func fileOf(s Slip) (string, error) {
	if s.File != "" {
		return s.File, nil
	}
	for _, from := range since {
		name := strings.TrimSuffix(s.Form+"-"+from, "-")
		if _, err := fs.Stat(files, "forms/"+name+".html"); err == nil && s.Received.Format(time.DateOnly) >= from {
			return name, nil
		}
	}
	return "", node.Errorf(node.NotFound, "Không có mẫu phiếu này cho ngày tiếp nhận đó.", "there is no such form for that day of receipt")
}

var committee = lazyregexp.New(`(?i)(ủy|uỷ) ban nhân dân`)

// whole puts non-breaking spaces between the words that a letterhead never splits.
func whole(office string) string {
	return committee.ReplaceAllStringFunc(office, func(s string) string { return strings.ReplaceAll(s, " ", "\u00a0") })
}

// line renders a labelled value, or a dotted line to write on if the value is empty.
func line(label, value string) template.HTML {
	if strings.TrimSpace(value) == "" {
		return template.HTML(`<p class="line">` + template.HTMLEscapeString(label) + `: <i></i></p>`)
	}
	return template.HTML(`<p class="line">` + template.HTMLEscapeString(label) + `: <b>` + template.HTMLEscapeString(value) + `</b></p>`)
}

// Picture returns a QR code of text as SVG. It is empty for empty text.
func Picture(text string) (template.HTML, error) {
	if text == "" {
		return "", nil
	}
	code, err := qr.EncodeText(text, qr.Medium)
	if err != nil {
		return "", fmt.Errorf("draw the QR code: %w", err)
	}
	svg, err := code.ToSVGBytes(qr.NewQrCodeImgConfig(4, 2, qr.WithOptimalSVG()))
	return template.HTML(svg), err
}

// capped is a buffer that stops a template from writing too much.
type capped struct {
	bytes.Buffer
	left int
}

func (c *capped) Write(b []byte) (int, error) {
	if c.left -= len(b); c.left < 0 {
		return 0, errors.New("more than a slip can hold")
	}
	return c.Buffer.Write(b)
}
