package scores

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/base/listrows"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
)

// The limits of a product.
const (
	maxCode     = 64
	maxName     = 300
	maxFactor   = 1000
	maxQuantity = 9999
)

// ScoreProduct is a kind of work with its weight.
type ScoreProduct struct {
	Code   string  `json:"code"`
	Name   string  `json:"name"`
	Factor float64 `json:"factor" doc:"How many standard products one of it counts as."`
}

// ScoreCatalogue is the products that apply from a day on.
type ScoreCatalogue struct {
	From     string         `json:"from" doc:"Empty if there is no catalogue."`
	Basis    string         `json:"basis"`
	Province bool           `json:"province"`
	Products []ScoreProduct `json:"products" nullable:"false"`
}

// ScoreCatalogueFile is a catalogue as its commune or province has issued it.
type ScoreCatalogueFile struct {
	From    string `json:"from" maxLength:"10" doc:"Its first day. It replaces a catalogue with the same one."`
	Basis   string `json:"basis" maxLength:"300" doc:"The number, date and issuer of the decision."`
	Content []byte `json:"content" doc:"The workbook."`
}

func (c ScoreCatalogue) product(code string) (ScoreProduct, bool) {
	if i := slices.IndexFunc(c.Products, func(p ScoreProduct) bool { return p.Code == code }); i >= 0 {
		return c.Products[i], true
	}
	return ScoreProduct{}, false
}

// lastDay is later than the first day of every catalogue.
const lastDay = "9999-12-31"

// catalogueOn returns the catalogue with the latest first day up to a day. The office's own wins a tie, as with rules.
func catalogueOn(records fields.Records, day string) (ScoreCatalogue, error) {
	found := ScoreCatalogue{Products: []ScoreProduct{}}
	var content []string
	for _, c := range []catalogues{provinceCatalogues, ownCatalogues} {
		all, err := c.List(records)
		if err != nil {
			return found, err
		}
		for _, record := range all {
			if from := c.From.Get(record.Values); from <= day && from >= found.From {
				found.From, found.Basis = from, c.Basis.Get(record.Values)
				found.Province, content = c.Name() == provinceCatalogues.Name(), c.Content.Get(record.Values)
			}
		}
	}
	if content == nil {
		return found, nil
	}
	err := unpack(content, &found.Products)
	return found, err
}

// read returns a file's catalogue, and the change that stores it.
func (c catalogues) read(p *schema.Pack, file ScoreCatalogueFile) (ScoreCatalogue, engine.Change, error) {
	values, err := c.Parse(p, c.From.Set(file.From), c.Basis.Set(file.Basis))
	parsed := fields.Values(values...)
	catalogue := ScoreCatalogue{From: c.From.Get(parsed), Basis: c.Basis.Get(parsed)}
	if err != nil || catalogue.From == "" || catalogue.Basis == "" {
		return catalogue, engine.Change{}, cmp.Or(err, invalid("Hãy ghi ngày áp dụng và quyết định ban hành danh mục.",
			"give the catalogue's first day, and the decision that issued it"))
	}
	if catalogue.Products, err = readProducts(file.Content); err != nil {
		return catalogue, engine.Change{}, err
	}
	content, err := pack(catalogue.Products)
	return catalogue, c.Put(catalogue.From, append(values, c.Content.Set(content))...), err
}

// readProducts reads every sheet of a workbook that has a catalogue's headings. One bad row refuses the whole file.
func readProducts(workbook []byte) (products []ScoreProduct, err error) {
	var details []string
	codes, names := map[string]bool{}, map[string]int{}
	err = imports.EachSheetList(sheet.Bytes(workbook), knownHeadings, func(list *imports.SheetList) error {
		at := columnsOf(list.Columns)
		if at == nil {
			return nil
		}
		return list.Rows(context.Background(), func(row listrows.Row) error {
			p, vi, en := at.product(row, codes)
			if vi != "" {
				return invalid("Trang “%[1]s”, dòng %[2]d: %[3]s. Chưa nhập gì.",
					"sheet “%[1]s”, row %[2]d: %[4]s; nothing was imported", cmp.Or(list.Name, "1"), row.Number, vi, en)
			}
			if p.Code != "" {
				products, details = append(products, p), append(details, row.At(at.detail).Text)
				codes[p.Code] = true
				names[p.Name]++
			}
			return nil
		})
	})
	if err != nil {
		return nil, err
	}
	if len(products) == 0 {
		return nil, invalid("Không thấy sản phẩm nào. Tệp cần các cột “Mã CV”, “Nhiệm vụ” và “Hệ số quy đổi”.",
			"no product was found; the file needs the columns “Mã CV”, “Nhiệm vụ” and “Hệ số quy đổi”")
	}
	for i, p := range products {
		if names[p.Name] > 1 && details[i] != p.Name { // The stages of one job differ only in their details.
			p.Name += ": " + details[i]
		}
		products[i].Name = shorten(p.Name, maxName)
	}
	return products, nil
}

// columns says where a sheet has what.
type columns struct{ code, name, detail, factor int }

// knownHeadings help to find the header below a catalogue's letterhead.
var knownHeadings = []string{
	"Mã", "Mã CV", "Mã công việc", "Mã sản phẩm", "Mã SP", "Nhiệm vụ", "Tên", "Tên sản phẩm", "Tên công việc", "Sản phẩm",
	"Công việc", "Công việc chi tiết", "Hệ số", "Hệ số quy đổi",
}

// columnsOf finds the columns by their headings, or returns nil if one is missing.
func columnsOf(all []imports.ListColumn) *columns {
	find := func(beginnings ...string) int {
		for _, beginning := range beginnings {
			begins := func(heading string) bool { return strings.HasPrefix(schema.Fold(heading)+" ", beginning+" ") }
			for i, column := range all {
				if slices.ContainsFunc(column.Headings, begins) || begins(strings.Join(column.Headings, " ")) {
					return i
				}
			}
		}
		return -1
	}
	c := columns{find("ma"), find("nhiem vu", "ten", "san pham", "cong viec"), find("cong viec chi tiet"),
		find("he so quy doi", "he so")}
	if c.code < 0 || c.name < 0 || c.factor < 0 {
		return nil
	}
	if c.detail < 0 {
		c.detail = c.name
	}
	return &c
}

// product returns a row's product, or what is wrong with it in both languages. A row with neither a code nor a factor,
// such as a subheading, has no product. Nor has a group's row without a factor, or a row merged with the one above.
func (c *columns) product(row listrows.Row, taken map[string]bool) (p ScoreProduct, vi, en string) {
	p = ScoreProduct{Code: strings.Join(strings.Fields(row.At(c.code).Text), " "), Name: row.At(c.name).Text}
	factor := row.At(c.factor).Text
	number, err := strconv.ParseFloat(strings.Replace(factor, ",", ".", 1), 64)
	switch {
	case row.Kind.IsFrame(), factor == "" && (p.Code == "" || row.IsLettered),
		row.At(c.code).Repeated && row.At(c.factor).Repeated:
		return ScoreProduct{}, "", ""
	case row.Kind == listrows.Struck || row.At(c.name).Struck == sheet.WhollyStruck ||
		row.At(c.factor).Struck != sheet.NotStruck:
		return p, "dòng này bị gạch; hãy xóa dòng hoặc bỏ gạch", "it is struck through; delete it, or remove the strike"
	case row.Hidden, len(row.Context) > 0:
		return p, "dòng này bị ẩn, hoặc nằm ở phần đã hủy; hãy xóa dòng hoặc cho hiện lại",
			"it is hidden, or stands in a part that is void; delete it, or show it again"
	case p.Code == "" || p.Name == "" || utf8.RuneCountInString(p.Code) > maxCode:
		return p, "cần có mã (tối đa 64 ký tự) và tên", "it needs a code of at most 64 characters, and a name"
	case taken[p.Code]:
		return p, "mã này đã có ở dòng khác", "another row has the same code"
	case err != nil || !(number >= 0.01 && number <= maxFactor):
		return p, "hệ số phải là một số từ 0,01 đến 1000", "the factor must be a number from 0.01 to 1000"
	}
	p.Factor, _ = strconv.ParseFloat(strconv.FormatFloat(number, 'f', 4, 64), 64) // A formula may leave 1.5999….
	return p, "", ""
}

// shorten returns a text on one line, with at most limit characters.
func shorten(text string, limit int) string {
	letters := []rune(strings.Join(strings.Fields(text), " "))
	if len(letters) > limit {
		return string(letters[:limit-1]) + "…"
	}
	return string(letters)
}
