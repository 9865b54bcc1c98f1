package staff

import (
	"context"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/records/schema"
)

// An office can add its officers from a list, and a province can propose the lists of all its communes.
//
// A file is read into rows (read.go), each with the roles that its post suggests (roles.go). The administrator sees
// them beside the officers that the office has, changes what she wants, and accepts them (office.go). Each is then
// added by package officers, like one who is typed in. A province's rows travel as records in each commune's scope
// (province.go), and reach the same preview. They never become accounts by themselves.

const (
	maxRows = 50_000 // of a province's file
	maxPost = 200    // characters, as in the pack
	// sampleRows decide whether a column with a vague heading names communes.
	sampleRows = 100
)

// entry is one row of a file.
type entry struct {
	sheet      string
	row        int
	name, post string
	roles      []string
	birth      string         // tells namesakes with the same post apart
	notes      string         // those in brackets beside the name, which do so too
	commune    communes.Match // the zero Match if the list has no such column
	hasCommune bool
	fault      node.Text // why the row can't be used
	doubt      node.Text // why the person may not work here any more; then no role is proposed
}

// These patterns match the folded words of a heading.
var (
	nameHeading = lazyregexp.New(`^(?:ho (?:va )?ten|ho|ho (?:va )?(?:ten |chu )?(?:dem|lot)|ten|ten dem|` +
		`(?:ten )?can bo|(?:full )?name)(?: (?:can bo|cong chuc|vien chuc|cbcc|cbccvc|cb|cc|khai sinh|day du))*$`)
	postHeading       = lazyregexp.New(`^(?:(?:cap bac |ngach |cap bac va )?(?:chuc vu|chuc danh)|vi tri|post$|position$)`)
	otherPostHeading  = lazyregexp.New(`\b(?:cu|truoc|dang|doan the|quy hoach|du kien|he so|phu cap)\b`)
	notNowHeading     = lazyregexp.New(`\b(?:cu|truoc|quy hoach|du kien|dang|doan the)\b`)
	departmentHeading = lazyregexp.New(`^(?:phong|bo phan|don vi|co quan)\b`)
	roleHeading       = lazyregexp.New(`^(?:vai tro|quyen|phan quyen|roles?)\b`)
	birthHeading      = lazyregexp.New(`\b(?:ngay|nam) sinh\b|\b(?:cccd|can cuoc|dinh danh)\b`)
)

// knownHeadings help to find the header below a list's letterhead.
var knownHeadings = []string{"Họ", "Họ đệm", "Họ và tên đệm", "Tên", "Chức vụ", "Chức danh", "Vai trò", "Xã", "Mã xã"}

var errNoNames = node.Errorf(node.Invalid,
	"Không thấy cột họ tên. Danh sách cần một dòng tiêu đề có “Họ và tên”, và nên có “Chức vụ”.",
	"no column of names was found; the list needs a header with “Họ và tên”, and should have “Chức vụ”")

// layout has the indexes of a sheet's columns.
type layout struct {
	name, post, department, role, birth, commune []int

	gone      map[int]string // the headings of the columns that mark who has left, such as "Ngày nghỉ việc"
	otherPost string         // the heading of the posts, if they aren't those that people hold in the office now
	sheet     string
}

// furtherSheet is why only the first list is read unasked: another may be last year's, or another body's.
var furtherSheet = node.Text{
	VI: "máy chỉ tự đọc danh sách đầu tiên; hãy chọn trang này nếu đây cũng là cán bộ đang làm việc",
	EN: "only the first list is read unasked; tick this sheet if it has serving officers too",
}

// read returns the rows of the first sheet that has a column of names, and of those that a person has taken. index may
// be nil.
func read(
	ctx context.Context, file []byte, chosen listrows.Choices, pack *schema.Pack, index *communes.Index,
) (all []entry, sheets *listrows.File, err error) {
	found, job := false, imports.Job{File: sheet.Bytes(file), Choices: imports.Choices{Sheets: chosen}}
	sheets, err = job.ReadSheets(knownHeadings, func(list *imports.SheetList) error {
		l, headings := layoutOf(list.Columns)
		if l.name == nil && chosen.Of(list.Name).IsTaken() { // She has seen names, under whatever heading.
			isNamed := func(c imports.ListColumn) bool { return !c.Serial && len(c.Headings) > 0 }
			if i := slices.IndexFunc(list.Columns, isNamed); i >= 0 {
				l.name = []int{i}
			}
		}
		if l.name == nil {
			return nil
		}
		if found && !chosen.Of(list.Name).IsTaken() {
			list.LeftOut = furtherSheet
			return nil
		}
		found = true
		var rows []listrows.Row
		var sample []sheet.Row
		err := list.Rows(ctx, func(row listrows.Row) error {
			if len(sample) < sampleRows {
				sample = append(sample, row.Row)
			}
			if rows = append(rows, row); len(all)+len(rows) > maxRows {
				return node.Errorf(node.TooLarge, "Danh sách có hơn %d dòng.", "the list has over %d rows", maxRows)
			}
			return nil
		})
		if index != nil {
			l.commune = index.Columns(headings, sample)
		}
		l.sheet, l.gone = list.Name, columnsOfTheGone(headings, rows)
		for _, row := range rows {
			if !row.Kind.IsFrame() || !row.IsChosen && join(row.Row, l.name, " ") != "" {
				all = append(all, l.entryOf(row, pack, index))
			}
		}
		return err
	})
	if err == nil && !found && chosen == nil {
		err = errNoNames
	}
	markRepeats(all)
	return all, sheets, err
}

// layoutOf finds the columns by their headings, and returns those too.
func layoutOf(columns []imports.ListColumn) (l layout, headings []string) {
	var otherPosts []int
	for i, column := range columns {
		heading := ""
		if len(column.Headings) > 0 {
			heading = column.Headings[len(column.Headings)-1]
		}
		headings = append(headings, heading)
		plain, _, _ := strings.Cut(heading, "(")
		words, path := names.Folded(plain), names.Folded(strings.Join(column.Headings, " "))
		followsName := slices.Contains(l.name, i-1)
		switch {
		case nameHeading.MatchString(words) && (l.name == nil || followsName),
			followsName && (column.Joined || heading == "" && len(l.name) == 1):
			l.name = append(l.name, i)
		case postHeading.MatchString(path) && otherPostHeading.MatchString(path):
			otherPosts = append(otherPosts, i)
		case postHeading.MatchString(path), postHeading.MatchString(words):
			l.post = append(l.post, i)
		case roleHeading.MatchString(words):
			l.role = append(l.role, i)
		case departmentHeading.MatchString(words):
			l.department = append(l.department, i)
		case birthHeading.MatchString(path):
			l.birth = append(l.birth, i)
		}
	}
	if l.post == nil {
		l.post = otherPosts
		for _, i := range otherPosts {
			if notNowHeading.MatchString(strings.Replace(names.Folded(headings[i]), "dang dam nhiem", "", 1)) {
				l.otherPost = headings[i]
			}
		}
	}
	return l, headings
}

// join returns the different texts of a row in some columns, on one line.
func join(row sheet.Row, columns []int, separator string) string {
	var texts []string
	for _, i := range columns {
		text := norm.NFC.String(strings.Join(strings.Fields(row.At(i).Text), " "))
		if text != "" && (separator == " " || !slices.Contains(texts, text)) {
			texts = append(texts, text)
		}
	}
	return strings.Join(texts, separator)
}

func (l layout) entryOf(classified listrows.Row, pack *schema.Pack, index *communes.Index) entry {
	row := classified.Row
	e := entry{sheet: l.sheet, row: row.Number, post: join(row, l.post, ", ")}
	e.name, e.notes = tidyName(join(row, l.name, " "))
	e.birth, e.hasCommune = join(row, l.birth, " "), l.commune != nil
	if e.hasCommune {
		e.commune = index.InRow(row, l.commune)
	}
	if e.doubt = l.doubtAbout(classified, e.notes); e.doubt == (node.Text{}) && !classified.Kind.IsFrame() {
		e.roles = proposeRoles(pack, join(row, l.role, ", "), e.post, join(row, l.department, ", "),
			append([]string{l.sheet}, classified.Under...))
	}
	e.fault = faultOf(e, classified.Kind)
	return e
}

func faultOf(e entry, kind listrows.Kind) node.Text {
	isOdd := func(r rune) bool { return unicode.IsDigit(r) || strings.ContainsRune("#@:/", r) }
	switch {
	case kind.IsFrame():
		return node.Text{VI: "có vẻ là dòng tiêu đề, tổng hoặc chữ ký", EN: "it seems a heading, total or signature"}
	case kind == listrows.Struck:
		return node.Text{VI: "dòng đã bị gạch", EN: "the row is struck through"}
	case kind == listrows.Shifted:
		return node.Text{VI: "các ô không khớp với dòng tiêu đề", EN: "its cells don't match the header"}
	case e.name == "":
		return node.Text{VI: "thiếu họ tên", EN: "the name is missing"}
	case imports.HasLostLetters(e.name):
		return node.Text{VI: "họ tên bị mất chữ; hãy lưu lại thành .xlsx", EN: "letters were lost; save it as .xlsx"}
	case strings.ContainsFunc(e.name, isOdd) || !strings.ContainsFunc(e.name, unicode.IsLetter):
		return node.Text{VI: "ô họ tên có chữ số hoặc ký hiệu", EN: "the name has digits or signs"}
	case utf8.RuneCountInString(e.post) > maxPost:
		return node.Textf("chức vụ dài quá %d ký tự", "the post has over %d characters", maxPost)
	}
	if err := auth.CheckOfficer("a", e.name); err != nil {
		return node.Reason(err)
	}
	return node.Text{}
}

// markRepeats refuses each row that says the same as an earlier one.
func markRepeats(all []entry) {
	first := map[string]int{}
	for i, e := range all {
		key := strings.ToLower(strings.Join([]string{e.name, e.post, e.birth, e.notes, e.commune.Code}, "\n"))
		switch row, seen := first[key]; {
		case e.fault.VI != "" || e.doubt.VI != "" || e.hasCommune && e.commune.Code == "":
		case seen:
			all[i].fault = node.Textf("trùng với dòng %d", "it repeats row %d", row)
		default:
			first[key] = e.row
		}
	}
}
