package scores

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/text/names"
	typed "github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/imports"
)

// ScoreWorkbook is a catalogue's file before it is imported.
type ScoreWorkbook struct {
	Content []byte `json:"content"`
}

// ScoreWorkbookPreview is what an import would take from a workbook.
type ScoreWorkbookPreview struct {
	Products jsontype.List[ScoreProduct] `json:"products"`
	Warnings jsontype.List[node.Text]    `json:"warnings" doc:"Totals that differ, and rows that may matter."`
	Notes    jsontype.List[node.Text]    `json:"notes" doc:"The sheets and rows that are no products, and the totals."`
}

func previewWorkbook(
	_ context.Context, _ route.Caller, in *struct{ Body ScoreWorkbook },
) (ScoreWorkbookPreview, error) {
	products, summary, err := readProducts(in.Body.Content)
	return ScoreWorkbookPreview{products, summary.Warnings, summary.Notes()}, err
}

// readProducts reads every sheet of a workbook that has a catalogue's headings. One bad row refuses the whole file.
func readProducts(workbook []byte) (products []ScoreProduct, summary listrows.Summary, err error) {
	var details []string
	codes, namesakes := map[string]bool{}, map[string]int{}
	summary, err = imports.ReadSheets(sheet.Bytes(workbook), knownHeadings, func(list *imports.SheetList) error {
		at, unclear := columnsOf(list.Columns)
		if at == nil && unclear == nil {
			return nil
		}
		var rows []listrows.Row
		err := list.Rows(context.Background(), func(row listrows.Row) error {
			if !row.Kind.IsFrame() {
				rows = append(rows, row)
			}
			return nil
		})
		if err := cmp.Or(err, unclear); err != nil {
			return err
		}
		for i, row := range rows {
			if at.isNoProduct(row, rows[i+1:]) {
				list.PassOver(row.Number)
				continue
			}
			p, vi, en := at.product(row, codes)
			if vi != "" {
				return invalid("Trang “%[1]s”, dòng %[2]d: %[3]s. Chưa nhập gì.",
					"sheet “%[1]s”, row %[2]d: %[4]s; nothing was imported", cmp.Or(list.Name, "1"), row.Number, vi, en)
			}
			products, details = append(products, p), append(details, row.At(at.detail).Text)
			codes[p.Code] = true
			namesakes[p.Name]++
		}
		return nil
	})
	if err != nil {
		return nil, summary, err
	}
	if len(products) == 0 {
		return nil, summary, invalid("Không thấy sản phẩm nào. Tệp cần các cột “Mã CV”, “Nhiệm vụ” và “Hệ số quy đổi”.",
			"no product was found; the file needs the columns “Mã CV”, “Nhiệm vụ” and “Hệ số quy đổi”")
	}
	for i, p := range products {
		if namesakes[p.Name] > 1 && details[i] != p.Name { // The stages of one job differ only in their details.
			p.Name += ": " + details[i]
		}
		products[i].Name = shorten(p.Name, maxName)
	}
	return products, summary, nil
}

// columns says where a sheet has what.
type columns struct{ code, name, detail, factor int }

// knownHeadings help to find the header below a catalogue's letterhead.
var knownHeadings = []string{
	"Mã", "Mã CV", "Mã công việc", "Mã sản phẩm", "Mã SP", "Nhiệm vụ", "Tên", "Tên sản phẩm", "Tên công việc",
	"Sản phẩm", "Công việc", "Công việc chi tiết", "Hệ số", "Hệ số quy đổi",
}

// ofGroup matches the folded heading of a column about a product's group, and not about the product.
var ofGroup = lazyregexp.New(`^(?:ma|ten) (?:nhom|linh vuc|phong|don vi|vi tri|vtvl)\b`)

// columnsOf finds the columns by their headings, or returns nil if one is missing.
func columnsOf(all []imports.ListColumn) (*columns, error) {
	// find returns the columns that match the first pattern that any does.
	find := func(patterns ...string) (found []int) {
		for _, pattern := range patterns {
			wanted := lazyregexp.New(`^(?:` + pattern + `)\b`)
			matches := func(heading string) bool {
				heading, _, _ = strings.Cut(heading, "(")
				return wanted.MatchString(names.Folded(heading)) && !ofGroup.MatchString(names.Folded(heading))
			}
			for i, column := range all {
				if slices.ContainsFunc(column.Headings, matches) || matches(strings.Join(column.Headings, " ")) {
					found = append(found, i)
				}
			}
			if found != nil {
				break
			}
		}
		return found
	}
	code, name := find("ma"), find("nhiem vu", "ten", "san pham", "cong viec")
	factor := find("(?:he so|hs) (?:.* )?(?:quy doi|qd)", "he so$", "he so")
	switch {
	case code == nil || name == nil || factor == nil:
		return nil, nil
	case len(factor) > 1 && !all[factor[1]].Joined:
		return nil, invalid("Không rõ hệ số quy đổi ở cột %s hay cột %s. Hãy chỉ đặt tên “Hệ số quy đổi” cho một cột.",
			"the factor may be in column %s or %s; give only one of them the heading “Hệ số quy đổi”",
			all[factor[0]].Letter, all[factor[1]].Letter)
	}
	return &columns{code[0], name[0], append(find("cong viec chi tiet"), name...)[0], factor[0]}, nil
}

// isNoProduct reports whether a row heads a group or continues the row above. A group's row has no factor, and either
// no code, or a letter for its serial, or a code with which the next row's begins.
func (c *columns) isNoProduct(row listrows.Row, below []listrows.Row) bool {
	code, factor := row.At(c.code), row.At(c.factor)
	headsNext := func(separator string) bool {
		return len(below) > 0 && strings.HasPrefix(below[0].At(c.code).Text, code.Text+separator)
	}
	return code.Repeated && factor.Repeated || factor.Text == "" &&
		(code.Text == "" || row.IsLettered || slices.ContainsFunc([]string{".", "-", "0"}, headsNext))
}

// product returns a row's product, or what is wrong with it in both languages.
func (c *columns) product(row listrows.Row, taken map[string]bool) (p ScoreProduct, vi, en string) {
	p = ScoreProduct{Code: strings.Join(strings.Fields(row.At(c.code).Text), " "), Name: row.At(c.name).Text}
	factor := row.At(c.factor)
	// No factor has thousands, so either separator is the decimal mark.
	number, unit, err := typed.InCell(strings.ReplaceAll(factor.Text, ",", "."), factor.Kind == sheet.Number,
		typed.English)
	switch {
	case row.Kind == listrows.Struck || row.At(c.name).Struck == sheet.WhollyStruck ||
		row.At(c.factor).Struck != sheet.NotStruck:
		return p, "dòng này bị gạch; hãy xóa dòng hoặc bỏ gạch", "it is struck through; delete it, or remove the strike"
	case row.Kind == listrows.Shifted:
		return p, "các ô không khớp với dòng tiêu đề đầu tiên", "its cells don't match the first header"
	case row.Hidden, row.Context.Absence(listrows.Void).IsPlain:
		return p, "dòng này bị ẩn, hoặc nằm ở phần đã hủy; hãy xóa dòng hoặc cho hiện lại",
			"it is hidden, or stands in a part that is void; delete it, or show it again"
	case p.Code == "" || p.Name == "" || utf8.RuneCountInString(p.Code) > maxCode:
		return p, "cần có mã (tối đa 64 ký tự) và tên", "it needs a code of at most 64 characters, and a name"
	case taken[p.Code]:
		return p, "mã này đã có ở dòng khác", "another row has the same code"
	case err != nil || unit != "" || !(number >= 0.01 && number <= maxFactor):
		return p, "hệ số phải là một số từ 0,01 đến 1000", "the factor must be a number from 0.01 to 1000"
	}
	p.Factor, _ = strconv.ParseFloat(strconv.FormatFloat(number, 'f', 4, 64), 64) // A formula may leave 1.5999….
	return p, "", ""
}
