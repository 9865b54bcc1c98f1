package scores

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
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
	if _, kept := p.Collection(c.Name()); !kept {
		return ScoreCatalogue{}, engine.Change{}, invalid("Cơ quan này không chấm điểm cán bộ trên chương trình.",
			"this organisation keeps no scores of officers")
	}
	values, err := c.Parse(p, c.From.Set(file.From), c.Basis.Set(file.Basis))
	parsed := fields.Values(values...)
	catalogue := ScoreCatalogue{From: c.From.Get(parsed), Basis: c.Basis.Get(parsed)}
	if err != nil || catalogue.From == "" || catalogue.Basis == "" {
		return catalogue, engine.Change{}, cmp.Or(err, invalid("Hãy ghi ngày áp dụng và quyết định ban hành danh mục.",
			"give the catalogue's first day, and the decision that issued it"))
	}
	if catalogue.Products, _, err = readProducts(file.Content); err != nil {
		return catalogue, engine.Change{}, err
	}
	content, err := pack(catalogue.Products)
	return catalogue, c.Put(catalogue.From, append(values, c.Content.Set(content))...), err
}

// shorten returns a text on one line, with at most limit characters.
func shorten(text string, limit int) string {
	letters := []rune(strings.Join(strings.Fields(text), " "))
	if len(letters) > limit {
		return string(letters[:limit-1]) + "…"
	}
	return string(letters)
}
