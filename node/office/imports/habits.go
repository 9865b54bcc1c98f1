package imports

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/dates"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file interprets the conventions of lists that are kept by hand, such as ditto marks and coloured rows.

var (
	// These two match folded text.
	ditto = lazyregexp.New(`^[-–—(_. ]*(?:["“”„〃»]|''|’’|′′|,,|//|n[./]?t|` +
		`(?:nhu|giong|giong nhu|cung) (?:dong )?tren|nhu tr|ditto|same as above)[-–—)_. ]*$`)
	voidWord = lazyregexp.New(`^\(?(?:(?:da )?(?:huy|xoa)(?: bo| so)?|bo(?: so)?|` +
		`(?:(?:nhap|ghi|vao so) )?(?:trung|nham)|(?:nhap|ghi) sai|khong (?:tinh|su dung|dung))` +
		`(?:$|[).,:;]| \(| -| do | vi | voi | dong )`)

	numberLabel  = lazyregexp.New(`(?i)^số:? *(\d)`)
	spacedSlash  = lazyregexp.New(` */ *`)
	monthAndYear = lazyregexp.New(`^(\pL{3}\d{0,2})-(\d\d)$`) // what Excel writes into CSV for a typed 1/2026
	itemBreak    = lazyregexp.New(`\s*[;,]\s*`)
	fullName     = lazyregexp.New(`^\p{Lu}\pL+ (?:Văn|Thị) \p{Lu}\pL+$`)
	paperName    = lazyregexp.New(`^(?:Giấy|Hợp đồng|Sơ yếu|Tờ khai|Căn cước|Học bạ|Di chúc|Văn bản)(?: \p{Ll}|$)`)
	mobileNumber = lazyregexp.New(`^0[35789]\d{8}$`)
	nothing      = lazyregexp.New(`(?i)^(?:[-–—x0.]*|không(?: có| rõ)?|chưa có|ko|k|n/a)$`)
	lookAlikes   = strings.NewReplacer("Ð", "Đ", "ð", "đ", "Ɖ", "Đ", "ɖ", "đ")
)

var (
	asAbove = cause{Noted, "as-above", "ô ghi “như trên”; đã lấy giá trị của dòng trên",
		"the value above was taken"}
	nothingAbove = cause{LeftOut, "nothing-above", "ô ghi “như trên” nhưng dòng trên không có giá trị; hãy điền vào",
		"the cell says “as above”, but there is no value above it; fill it in"}
	blankBelow = cause{Doubtful, "blank-below",
		"ô để trống nên không có ngày; nếu cùng ngày với dòng trên, hãy điền vào",
		"the cell is empty, so the record has no date; if it is the same as above, fill it in"}
	struckRow = cause{LeftOut, "struck-row", "dòng bị gạch ngang nên coi là đã hủy; nếu vẫn cần nhập, hãy bỏ nét gạch",
		"the row is struck through, and so counts as void; remove the line if it is to be imported"}
	struckCell = cause{Doubtful, "struck-cell", "chữ trong ô bị gạch ngang nhưng vẫn được nhập; hãy xem lại",
		"text in the cell is struck through, but was taken; check it"}
	tintedRow = cause{Doubtful, "tinted-row", "cả dòng được tô đỏ hoặc xám; nếu đó là dòng đã hủy, hãy xóa khỏi tệp",
		"the whole row is red or grey; if that means void, delete it from the file"}
	calledVoid = cause{Doubtful, "called-void", "ghi chú cho thấy dòng này có thể đã hủy; nếu vậy, hãy xóa khỏi tệp",
		"this remark suggests that the row is void; if so, delete it from the file"}
	absentByContext = cause{Doubtful, "called-absent",
		"tên trang tính, tiêu đề hoặc đề mục cho thấy dòng này đã hủy, đã mất hoặc đã chuyển đi; hãy xem lại",
		"the sheet's name, its title or a section says that this entry is void, has died or has left; check it"}
	otherTable = cause{LeftOut, "other-table", "dòng này thuộc một bảng khác cột hoặc khác đơn vị; hãy nhập riêng",
		"the row belongs to a table with other columns or units; import that table on its own"}
	misplaced = cause{Doubtful, "misplaced", "giá trị này không giống loại của cột; có thể thuộc cột bên cạnh",
		"the value doesn't look like its column's; it may belong to the next one"}
	strayCell = cause{Doubtful, "stray-cell",
		"ô nằm ở cột không có tiêu đề nên không được nhập; có thể dòng bị lệch cột",
		"the cell has no heading and was not imported; the row may have shifted"}
	loneCell = cause{Doubtful, "lone-cell",
		"dòng không có số thứ tự và chỉ có ô này; có thể là đề mục, hoặc viết tiếp dòng trên",
		"the row has no serial and only this cell; it may be a subheading, or continue the row above"}
	monthOnly = cause{Doubtful, "month-only", "ô chỉ hiện tháng và năm; đã lấy ngày 1",
		"the cell shows only a month and a year; its first day was taken"}
	unknownStatus = cause{Doubtful, "unknown-word",
		"máy chưa biết chữ này nên ghi nguyên văn và coi là chưa xong; hãy chọn nghĩa của nó (trên trang, hoặc --word)",
		"this word is unknown, so it is kept as it is and counts as open; say what it means (on the page, or with " +
			"--word)"}
)

// readByHand returns a row with its ditto marks resolved, and notes what its formatting and its remarks say. It has to
// be given all rows of data in their order. A row of an export says exactly what its record has.
func (v *converter) readByHand(classified listrows.Row, j *judged) sheet.Row {
	row := classified.Row
	if v.basic || j.Mark != "" {
		return row
	}
	above := v.above
	row.Cells = slices.Clone(row.Cells)
	continues := !slices.ContainsFunc(row.Cells, func(c sheet.Cell) bool { return c.Text != "" && !c.Repeated })
	for i := range row.Cells {
		c, into := &row.Cells[i], v.cellAt(i)
		if c.Repeated = c.Repeated && !continues; v.key != nil && slices.Contains(v.key.from, i) {
			continue // a mapping's key is taken as it is written
		}
		if hasEth(c.Text) {
			c.Text = lookAlikes.Replace(c.Text)
		}
		if !v.isDitto(into, c.Text) {
			continue
		}
		mark, finding := c.Text, nothingAbove.found()
		if was := above.At(i); was.Text != "" {
			c.Text, c.Kind, c.Shown, finding = was.Text, was.Kind, was.Shown, asAbove.found()
			finding.Became.text = shownText(was)
		}
		if into != nil {
			j.note(finding, into.name, mark)
		}
	}
	v.above = row
	if classified.Kind == listrows.Struck {
		j.note(struckRow.found(), "", strings.Join(row.Filled(), " | "))
		return row
	}
	if classified.Kind == listrows.Shifted && v.table.fits(row) {
		j.note(otherTable.found(), "", "")
		return row
	}
	// A register may well be about deaths or pensions, so a heading that only mentions one says nothing here.
	if absence := classified.Context.Absence(listrows.AnyCause &^ listrows.Retired); absence.IsPlain {
		j.note(absentByContext.found(), "", absence.Text)
	}
	v.noteFormatting(row, j)
	if v.Mapping == nil {
		v.noteLayout(row, above, j)
	}
	return row
}

func (v *converter) isDitto(into *cell, text string) bool {
	if len(text) > 24 || hasDigit(text) || v.missing[text] || !ditto.MatchString(fold.Text(text)) {
		return false
	}
	if into == nil {
		return true
	}
	_, isCode := into.meaning(text)
	return !isCode
}

// cellAt returns the cell reader that takes its value from a column, or nil.
func (v *converter) cellAt(column int) *cell {
	if i := slices.IndexFunc(v.cells, func(c *cell) bool { return slices.Contains(c.from, column) }); i >= 0 {
		return v.cells[i]
	}
	return nil
}

func shownText(c sheet.Cell) string {
	if t, ok := asDate(c); ok {
		return showDate(t)
	}
	return c.Text
}

// share counts a row's own filled cells (all), and those of them for which is returns true (some).
func share(row sheet.Row, is func(sheet.Cell) bool) (some, all int) {
	for _, c := range row.Cells {
		if c.Text != "" && !c.Repeated {
			if all++; is(c) {
				some++
			}
		}
	}
	return some, all
}

// isTinted reports whether a whole row is highlighted in colour. One cell, such as the serial number, may be plain.
func isTinted(row sheet.Row) bool {
	some, all := share(row, func(c sheet.Cell) bool { return c.Tinted })
	return some > 1 && some >= all-1
}

func (v *converter) noteFormatting(row sheet.Row, j *judged) {
	if isTinted(row) && v.tintIsRare {
		j.note(tintedRow.found(), "", "")
	}
	for i, c := range row.Cells {
		if c.Struck == sheet.NotStruck || c.Text == "" {
			continue
		}
		if into := v.cellAt(i); into != nil {
			j.note(struckCell.found(), into.name, shownText(c))
		} else if v.key != nil && slices.Contains(v.key.from, i) {
			j.note(struckCell.found(), v.key.name, c.Text)
		}
	}
}

// noteLayout points out the cells whose place, or whose absence, may mean more than the import takes from them.
func (v *converter) noteLayout(row, above sheet.Row, j *judged) {
	t := v.table
	for i, c := range row.Cells {
		headless := t.header.Number > 0 && (i >= len(v.proposed) ||
			t.header.At(i).Text == "" && v.proposed[i].Field == "" && 2*len(v.proposed[i].Samples) <= len(t.sample))
		switch {
		case c.Text == "":
		case headless, t.isMergedWithLeft(i) && v.proposed[i].Field == "" && v.proposed[i-1].Field != "":
			j.note(strayCell.found(), sheet.Letter(i), shownText(c))
		case i < len(v.proposed) && v.proposed[i].remarks && voidWord.MatchString(fold.Text(c.Text)):
			j.note(calledVoid.found(), t.headings[i], c.Text)
		}
	}
	if texts := row.Filled(); len(texts) == 1 && v.serialOf(above) != "" && v.serialOf(row) == "" {
		j.note(loneCell.found(), "", texts[0])
		return
	}
	if kpi := v.Collection.KPI; kpi != nil {
		if c := v.cellOf(kpi.Received); c != nil && v.gather(c, row).Text != "" {
			v.hadDate = true
		} else if c != nil && v.hadDate {
			j.note(blankBelow.found(), c.name, "")
		}
	}
}

// serialOf returns a row's place in the list as the list itself counts, or "".
func (v *converter) serialOf(row sheet.Row) string {
	if i := slices.IndexFunc(v.proposed, func(p Proposal) bool { return p.serial }); i >= 0 {
		return row.At(i).Text
	}
	return ""
}

// understand rewrites a cell into a form that its field can parse, going by its words, its format and its column. It
// also returns the finding to report, if any.
func (v *converter) understand(c *cell, from sheet.Cell, row sheet.Row) (sheet.Cell, *cause) {
	_, taught := c.codes.find(from.Text)
	switch f := c.field; {
	case from.Kind == sheet.Failed, taught && c.dates == nil:
	case taught && v.Mapping == nil:
		return sheet.Cell{Text: c.translate(from.Text)}, nil
	case v.isDeadline(f):
		return v.deadline(c, from, row)
	case c.dates != nil && from.Kind == sheet.Date && from.Shown != "":
		return from, &monthOnly
	case f.Type.IsNumber():
		return c.number(withPlainWidth(from))
	case v.Mapping != nil || c.dates != nil:
	case slices.Contains(v.numbers, f) && f.Generated == schema.GeneratedYearly:
		return v.yearlyNumber(from)
	case f.Type == schema.List && f.List != "":
		// A cell with an item on each line, or without any known item, may have commas within its items.
		known := func(item string) bool { _, found := c.list.find(item); return found }
		if !known(from.Text) && !strings.Contains(from.Text, c.split) &&
			slices.ContainsFunc(itemBreak.Split(from.Text, -1), known) {
			from.Text = itemBreak.ReplaceAllString(from.Text, c.split)
		}
	case from.Kind == sheet.Number:
		from.Text = cmp.Or(from.Shown, from.Text)
	}
	return from, nil
}

var numberWasDate = cause{Doubtful, "became-date", "Excel đã đổi số này thành ngày; máy đã đổi lại, hãy so với sổ",
	"Excel made a date of this number; it was changed back, so compare it with the register"}

// yearlyNumber normalises a register's number such as "Số 12 / 2026" or "NV 12-1/2026". If Excel has turned a typed
// 1/2026 into a date, it undoes that and returns a warning.
func (v *converter) yearlyNumber(from sheet.Cell) (sheet.Cell, *cause) {
	if from.Kind == sheet.Date && from.Shown != "" {
		return sheet.Cell{Text: from.Shown}, &numberWasDate
	}
	if m := monthAndYear.FindStringSubmatch(strings.ToLower(from.Text)); m != nil && dates.MonthNamed(m[1]) > 0 {
		return sheet.Cell{Text: strconv.Itoa(dates.MonthNamed(m[1])) + "/20" + m[2]}, &numberWasDate
	}
	text := numberLabel.ReplaceAllString(cmp.Or(from.Shown, from.Text), "$1")
	from.Text = v.Collection.WithoutCodePrefix(spacedSlash.ReplaceAllString(text, "/"))
	return from, nil
}

// doubt returns a warning about a suspicious text that its field has accepted, or nil.
func (v *converter) doubt(c *cell, text string) *RowError {
	if c.field.Name == v.Collection.StatusField && v.Mapping == nil {
		if _, known := c.meaning(text); !known {
			return unknownStatus.found()
		}
	}
	if c.dates == nil && v.isMisplaced(c.field, text) && !nothing.MatchString(text) {
		return misplaced.found()
	}
	return nil
}

// isMisplaced reports whether a text is plainly of another kind than its field's.
func (v *converter) isMisplaced(f *schema.Field, text string) bool {
	isDay := strings.Contains(text, "/")
	if isDay {
		_, isDay = readDate(text)
	}
	isNumber := phoneNumber.MatchString(text) || identityNumber.MatchString(text)
	switch {
	case f.Name == v.person.Phone:
		return len(nonDigits.ReplaceAllString(text, "")) < 7 || isDay ||
			identityNumber.MatchString(ungrouped.Replace(text))
	case f.Name == v.person.Number:
		return !hasDigit(text) || isDay || mobileNumber.MatchString(ungrouped.Replace(text)) ||
			address.MatchString(text)
	case f.Name == v.person.Email:
		return !strings.Contains(text, "@")
	case f.Name == v.person.Address:
		return isDay || isNumber || fullName.MatchString(text) || emailAddress.MatchString(text)
	case f.Person:
		return !strings.ContainsFunc(text, unicode.IsLetter) || paperName.MatchString(text) ||
			address.MatchString(text) && !strings.HasPrefix(text, "Tổ ")
	case v.Mapping != nil || slices.Contains(v.numbers, f):
		return false
	case v.Collection.Clock != nil && f.Name == v.Collection.Clock.Procedure:
		return isDay || isNumber || fullName.MatchString(text)
	case f.Type == schema.Code || f.Name == v.Collection.TitleField:
		return isDay || isNumber && !identifierLabel.MatchString(f.Label.VI)
	}
	return false
}

// identifierLabel matches the label of a field such as a tax code, whose values may look like telephone numbers.
var identifierLabel = lazyregexp.New(`(?i)^(?:mã|số|mst|cccd|cmnd)(?:\PL|$)`)

var nonDigits = lazyregexp.New(`\D+`)
