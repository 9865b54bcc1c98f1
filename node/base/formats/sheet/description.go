package sheet

import (
	"encoding/xml"
	"io"
)

// description reads the parts that describe an .xlsx file, which are decoded whole, and holds them to their limits.
type description struct {
	bytes, elements int            // so far, in all parts
	listed          map[string]int // how many elements each list has
}

// listLimits are the elements that are kept in lists, by name.
var listLimits = map[string]struct {
	most int
	err  error
}{
	"xf": {maxStyles, errTooManyStyles}, "font": {maxStyles, errTooManyStyles}, "fill": {maxStyles, errTooManyStyles},
	"numFmt": {maxStyles, errTooManyStyles}, "sheet": {maxSheets, errTooManySheets},
	"Relationship": {maxStyles, errLongDescription},
}

func (d *description) decode(r io.Reader, v any) error {
	all := &budget{r, maxDescription - d.bytes, errLongDescription}
	tokens := &limitedTokens{description: d, token: &budget{r: all, err: errLongRow}}
	tokens.raw = newDecoder(tokens.token)
	err := xml.NewTokenDecoder(tokens).Decode(v)
	d.bytes = maxDescription - all.left
	return err
}

type limitedTokens struct {
	*description
	raw   *xml.Decoder
	token *budget
	depth int
}

func (t *limitedTokens) Token() (xml.Token, error) {
	t.token.left = MaxRowBytes
	token, err := t.raw.RawToken()
	switch e := token.(type) {
	case xml.EndElement:
		t.depth--
	case xml.StartElement:
		t.depth, t.elements = t.depth+1, t.elements+1
		if t.depth > maxDepth || t.elements > maxElements {
			return nil, errLongDescription
		}
		if limit, ok := listLimits[e.Name.Local]; ok {
			if t.listed[e.Name.Local]++; t.listed[e.Name.Local] > limit.most {
				return nil, limit.err
			}
		}
	}
	return token, err
}
