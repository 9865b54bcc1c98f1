package lists

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// file is a list as it was read, before its cells mean anything.
type file struct {
	tables  []*table // those that are imported
	sheets  []ListSheet
	columns []*ListFileColumn // of all sheets; those with the same heading count as one
	days    imports.Days
	rows    int
	digest  string // of the texts, so that saving the file again doesn't change it
	account *listrows.File
}

// table is the list in one sheet.
type table struct {
	sheet string
	above []string // the letterhead and the title
	roles []Role   // of the cells that its rows keep
	rows  []rawRow

	hidden        int     // how many of its rows are
	moneyUnit     float64 // of its amounts, in đồng
	amountColumns []int

	watched []int // the positions of the columns that are searched for a death, whatever their role
	others  []int // of those in which a word for death is only pointed out
	alive   []int // of those that ask whether she is alive
}

// rawRow has the cells of the columns that have a role.
type rawRow struct {
	number   int // as a spreadsheet counts
	position int // in the whole file
	kind     listrows.Kind
	hidden   bool
	isChosen bool
	struck   bool // its name is, whatever the other cells are
	context  listrows.Context
	cells    []sheet.Cell
	label    []string // all its texts, if it has so few that it may be a heading

	strayDeath, mention string
	strayNotes          []string // the cells without a role that mention a move or a stopped payment
}

const (
	maxSamples     = 3
	maxUsedColumns = 40
	maxLabelCells  = 4
)

var errTooLarge = node.Errorf(node.TooLarge,
	"Tệp quá lớn: tối đa %d MB và %d dòng. Hãy nhập vài thôn một lần.",
	"the file is too large: at most %d MB and %d rows; import a few hamlets at a time", MaxBytes>>20, MaxRows)

func readFile(ctx context.Context, content []byte, choices ListChoices) (*file, error) {
	if len(content) > MaxBytes {
		return nil, errTooLarge
	}
	f, sum := &file{days: imports.Days{Order: imports.Order(choices.Dates)}}, sha256.New()
	var err error
	job := imports.Job{File: sheet.Bytes(content), Choices: imports.Choices{Sheets: choices.Sheets}}
	f.account, err = job.ReadSheets(knownHeadings, func(list *imports.SheetList) error {
		t, used, shown := f.addTable(list, choices)
		if t == nil {
			list.LeftOut = listrows.IsUnticked
			return nil
		}
		if len(used) == 0 {
			list.LeftOut = listrows.HasNoList
		}
		return list.Rows(ctx, func(row listrows.Row) error {
			if f.rows++; f.rows > MaxRows {
				return errTooLarge
			}
			fmt.Fprintf(sum, "%q\n", row.Filled())
			if row.Kind == listrows.Data && len(row.Filled()) > 2 {
				addSamples(shown, row.Row)
			}
			if len(used) > 0 {
				t.rows = append(t.rows, f.keep(t, row, used))
			}
			return nil
		})
	})
	f.digest = fmt.Sprintf("%.16x", sum.Sum(nil))
	return f, err
}

// addTable gives a sheet's columns their roles. It returns the positions of those that are used, and all as they are
// shown. The table is nil if the officer has left the sheet out.
func (f *file) addTable(list *imports.SheetList, choices ListChoices) (t *table, used []int, shown []*ListFileColumn) {
	if slices.Contains(choices.SkipSheets, list.Name) {
		f.sheets = append(f.sheets, ListSheet{Name: list.Name})
		return nil, nil, nil
	}
	t = &table{sheet: list.Name}
	for _, text := range list.Above {
		t.above = append(t.above, tidy(text))
	}
	for i := range list.Columns {
		list.Columns[i].Joined = list.Columns[i].Joined || list.HasGivenNames(i)
	}
	for i, role := range proposeRoles(list.Columns) {
		heading := cmp.Or(tidy(strings.Join(list.Columns[i].Headings, " · ")), list.Columns[i].Letter)
		if slices.ContainsFunc(shown, func(c *ListFileColumn) bool { return c.Heading == heading }) {
			heading += " (" + list.Columns[i].Letter + ")"
		}
		chosen, isChosen := choices.Columns[heading]
		if isChosen {
			role = chosen
		} else if mayTellOfDeath(list.Columns[i], role) {
			t.watched = append(t.watched, i)
		}
		if (!isChosen || role != "") && !slices.Contains(rolesWithoutMentions, role) {
			t.others = append(t.others, i)
		}
		if role == roleStatus && asksIfAlive(list.Columns[i]) {
			t.alive = append(t.alive, i)
		}
		if role == roleAmount {
			t.moneyUnit, t.amountColumns = list.MoneyUnit(i), append(t.amountColumns, i)
		}
		shown = append(shown, f.column(heading, role))
		if role != "" && len(used) < maxUsedColumns {
			used, t.roles = append(used, i), append(t.roles, role)
		}
	}
	f.sheets = append(f.sheets, ListSheet{Name: list.Name, Used: hasName(t.roles)})
	if !hasName(t.roles) {
		return t, nil, shown
	}
	f.tables = append(f.tables, t)
	return t, used, shown
}

func (f *file) column(heading string, role Role) *ListFileColumn {
	if i := slices.IndexFunc(f.columns, func(c *ListFileColumn) bool { return c.Heading == heading }); i >= 0 {
		return f.columns[i]
	}
	f.columns = append(f.columns, &ListFileColumn{Heading: heading, Role: role})
	return f.columns[len(f.columns)-1]
}

func addSamples(columns []*ListFileColumn, row sheet.Row) {
	for i, c := range columns {
		if cell := row.At(i); cell.Text != "" && len(c.Samples) < maxSamples {
			if cell.Kind == sheet.Date {
				cell.Text = households.ShowDay(cell.Text)
			}
			c.Samples = append(c.Samples, short(cell.Text))
		}
	}
}

// rolesWithoutMentions hold names, in which Mất is no remark, or repeat the head's status in each member's row.
var rolesWithoutMentions = []Role{roleName, roleGivenName, roleHead, roleHeadStatus}

var birthRoles = []Role{roleBorn, roleMale, roleFemale, roleHeadBorn}

func (f *file) keep(t *table, row listrows.Row, used []int) rawRow {
	raw := rawRow{number: row.Number, position: f.rows, kind: row.Kind, hidden: row.Hidden, isChosen: row.IsChosen}
	raw.cells = make([]sheet.Cell, len(used))
	raw.context = row.Context
	for i, column := range used {
		c := row.At(column)
		raw.cells[i] = sheet.Cell{Text: tidy(c.Text), Kind: c.Kind, Repeated: c.Repeated}
		raw.struck = raw.struck || t.roles[i] == roleName && c.Struck == sheet.WhollyStruck && !row.IsChosen
		if slices.Contains(t.alive, column) && answerNo.MatchString(names.Folded(c.Text)) {
			raw.cells[i].Text = "Đã chết"
		}
		if row.Kind == listrows.Data && slices.Contains(birthRoles, t.roles[i]) {
			f.days.Observe(raw.cells[i])
		}
	}
	raw.strayDeath, raw.mention = strayDeath(row.Row, t.watched), mentionOfDeath(row.Row, t.others)
	for _, i := range t.watched {
		if text := row.At(i).Text; !slices.Contains(used, i) && listrows.Mentioned(text)&leaving != 0 {
			raw.strayNotes = append(raw.strayNotes, tidy(text))
		}
	}
	if raw.hidden {
		t.hidden++
	}
	if texts := row.Filled(); len(texts) <= maxLabelCells {
		raw.label = texts
	}
	return raw
}

func (t *table) has(role Role) bool { return slices.Contains(t.roles, role) }

// cell returns a row's value in a role. Of several columns with that role it takes the one that says most: a date
// before a year, and a new identity number before an old one.
func (t *table) cell(row rawRow, role Role) (found sheet.Cell) {
	for i, r := range t.roles {
		if r == role && len(row.cells[i].Text) > len(found.Text) {
			found = row.cells[i]
		}
	}
	return found
}

func (t *table) text(row rawRow, role Role) string { return t.cell(row, role).Text }

// texts returns a row's values in all columns with a role, except the empty ones.
func (t *table) texts(row rawRow, role Role) (texts []string) {
	for i, r := range t.roles {
		if r == role && !isEmpty(row.cells[i].Text) {
			texts = append(texts, row.cells[i].Text)
		}
	}
	return texts
}

// These match folded text.
var (
	paymentsTitle  = lazyregexp.New(`\b(chi tra|tro cap|luong huu|bao tro|huu tri)\b`)
	povertyTitle   = lazyregexp.New(`\b(ho|can) ngheo\b`)
	residentsTitle = lazyregexp.New(`\b(nhan khau|ho gia dinh|ho dan|ho khau|dan cu)\b`)
	yearInTitle    = lazyregexp.New(`\bnam (20\d\d)\b`)
)

func (f *file) title() string {
	if len(f.tables) == 0 {
		return ""
	}
	lines := slices.DeleteFunc(slices.Clone(f.tables[0].above), isDateline.MatchString)
	return names.Folded(strings.Join(lines, " ") + " " + f.tables[0].sheet)
}

// isDateline finds the place and the day of signing, whose year need not be the list's.
var isDateline = lazyregexp.New(`(?i)^[^,]{0,40}, ngày`)

// likelyKind returns the kind of list that the title or the columns suggest, or "" if they suggest none.
func (f *file) likelyKind() households.CopyKind {
	switch title := f.title(); {
	case len(f.tables) == 0:
		return ""
	case paymentsTitle.MatchString(title):
		return households.PaymentList
	case povertyTitle.MatchString(title):
		return households.PovertyList
	case residentsTitle.MatchString(title), f.tables[0].has(roleRelation):
		return households.ResidentList
	case f.tables[0].has(roleAmount), f.tables[0].has(roleKind), f.tables[0].has(roleFrom):
		return households.PaymentList
	case f.tables[0].has(roleClass), f.tables[0].has(rolePoor):
		return households.PovertyList
	}
	return ""
}

// year returns the year that the title names, or 0.
func (f *file) year() int {
	m := yearInTitle.FindStringSubmatch(f.title())
	if m == nil {
		return 0
	}
	year, _ := strconv.Atoi(m[1]) // It has four digits.
	return year
}
