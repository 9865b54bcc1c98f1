package monitor

import (
	"cmp"
	"fmt"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/text/dates"
	"github.com/vungxa/vungxa/node/feature/officestatus"
)

// headings maps the accepted column headings of a table of communes to their columns.
var headings = map[string]string{
	"ma xa": "code", "ma": "code", "code": "code",
	"xa": "name", "ten xa": "name", "commune": "name",
	"khu vuc": "region", "region": "region",
	"tu ngay": "from", "from": "from",
	"den ngay": "until", "until": "until",
	"duong dien": "feeder", "feeder": "feeder",
	"duong truyen": "line", "connection": "line", "line": "line",
}

var regions = map[string]int{"i": 1, "ii": 2, "iii": 3, "1": 1, "2": 2, "3": 3, "0": 0, "khong": 0, "none": 0}

// Limits of a table.
const (
	mostRows    = 20_000
	mostPeriods = 20
	longestName = 60
)

var errNoTable = node.Errorf(node.Invalid,
	"Bảng cần có cột “Mã xã” hoặc “Xã”, và ít nhất một cột “Khu vực”, “Đường điện”, “Đường truyền”.",
	"the table needs a column “Code” or “Commune”, and at least one of “Region”, “Feeder”, “Connection”")

// table holds the state while ImportSites reads a spreadsheet of the communes' regions, power feeders and lines.
type table struct {
	officestatus.SitesImported
	columns map[string]int    // nil until the headings are found
	codes   map[string]string // by code and plain name; empty where two communes share a name
	now     time.Time
	country map[string]bool
	names   spellings
	sites   map[string]site
}

// ImportSites imports the communes' regions, power feeders and network lines from a spreadsheet: all rows or none. An
// empty cell changes nothing. Nor does today's region without dates, so the table that the page offers can come back
// without erasing the periods.
func (w *Watch) ImportSites(file []byte) (officestatus.SitesImported, error) {
	book, err := sheet.Open(sheet.Bytes(file), sheet.Hint{})
	if err != nil {
		return officestatus.SitesImported{}, err
	}
	defer book.Close()
	t := table{country: map[string]bool{}}
	for c := range places.All() {
		t.country[c.Code] = true
	}
	err = w.edit(func(f Facts, n *notes) error {
		t.now, t.codes, t.names, t.sites = f.Now, codesOf(f.Communes), n.spellings(""), n.Sites
		for _, s := range book.Sheets {
			if err := t.read(s); err != nil || t.columns != nil {
				return err
			}
		}
		return errNoTable
	})
	return t.SitesImported, err
}

func codesOf(all []Commune) map[string]string {
	codes := map[string]string{}
	for _, c := range all {
		_, short, _ := strings.Cut(plain(c.Name), " ")
		keys := []string{c.Code, plain(c.Name), short}
		if place, _, cut := strings.Cut(c.Code, "/"); cut { // A table names the commune, and not the organisation.
			listed, _ := places.Find(place)
			_, short, _ = strings.Cut(plain(listed.Name), " ")
			keys = []string{c.Code, plain(c.Name), place, plain(listed.Name), short}
		}
		for _, key := range keys {
			if _, taken := codes[key]; taken {
				codes[key] = ""
			} else {
				codes[key] = c.Code
			}
		}
	}
	return codes
}

func (t *table) read(s *sheet.Sheet) error {
	for row, err := range s.Rows() {
		switch {
		case err != nil:
			return err
		case row.Number > mostRows:
			return node.Errorf(node.Invalid, "Bảng có hơn %d dòng.", "the table has more than %d rows", mostRows)
		case t.columns == nil:
			t.columns = columnsOf(row)
		default:
			if vi, en := t.take(row); vi != "" {
				return &node.Error{Code: node.Invalid, Message: node.Text{
					VI: fmt.Sprintf("Dòng %d: %s. Chưa nhập dòng nào.", row.Number, vi), EN: fmt.Sprintf("row %d: %s; nothing was imported", row.Number, en),
				}}
			}
		}
	}
	return nil
}

// columnsOf returns the columns of a row of headings, counted from 1, or nil for any other row.
func columnsOf(row sheet.Row) map[string]int {
	at := map[string]int{}
	for i, c := range row.Cells {
		at[headings[plain(c.Text)]] = i + 1
	}
	if at["code"]+at["name"] == 0 || at["region"]+at["feeder"]+at["line"] == 0 {
		return nil
	}
	return at
}

// take applies a spreadsheet row to its commune's site. It returns what is wrong in both languages, or empty texts.
func (t *table) take(row sheet.Row) (vi, en string) {
	cell := func(column string) string {
		if t.columns[column] == 0 {
			return ""
		}
		return row.At(t.columns[column] - 1).Text
	}
	key := plain(cell("name"))
	if cell("code") != "" {
		key = fmt.Sprintf("%05s", cell("code")) // Excel drops leading zeros
	}
	code := t.codes[key]
	s := t.sites[code]
	region, known := regions[strings.TrimSpace(strings.TrimPrefix(strings.TrimPrefix(plain(cell("region")), "khu vuc"), "kv"))]
	from, goodFrom := dayOf(cell("from"))
	until, goodUntil := dayOf(cell("until"))
	switch {
	case code == "" && t.country[key]:
		t.Elsewhere++
		return "", ""
	case code == "":
		return "không rõ là xã nào của tỉnh; hãy ghi đúng mã xã", "this isn't clearly one commune of the province; give its code"
	case !known && cell("region") != "":
		return "khu vực phải là I, II, III hoặc “không”", "the region must be I, II, III or “none”"
	case !goodFrom || !goodUntil || until != "" && until < from:
		return "ngày cần có dạng 31/12/2026, ngày đầu trước ngày cuối", "write days as 31/12/2026, the first before the last"
	case max(utf8.RuneCountInString(cell("feeder")), utf8.RuneCountInString(cell("line"))) > longestName:
		return "tên đường điện hoặc đường truyền quá dài", "the name of the feeder or connection is too long"
	case known && (from+until != "" || region != s.on(t.now).Region):
		s.add(period{region, from, until})
	}
	if len(s.Regions) > mostPeriods {
		return "xã này có quá nhiều giai đoạn", "this commune has too many periods"
	}
	s.Feeder, s.Line = cmp.Or(t.names.of(cell("feeder")), s.Feeder), cmp.Or(t.names.of(cell("line")), s.Line)
	t.sites[code] = s
	t.Taken++
	return "", ""
}

func dayOf(text string) (day string, ok bool) {
	if t, ok := dates.Read(text); ok {
		return t.Format(time.DateOnly), true
	}
	return "", text == ""
}
