package suggestapi

import (
	"context"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/extract"
	"github.com/vungxa/vungxa/node/ml/suggest"
)

type paperInput struct {
	Body struct {
		Text    string `json:"text,omitempty" maxLength:"20000"`
		Picture []byte `json:"picture,omitempty" doc:"Instead of a text: a JPEG or PNG file of at most 12 MB and 13 megapixels."`
	}
}

type paperField struct {
	Field     string   `json:"field" enum:"procedure,name,number,born,address,phone"`
	Value     string   `json:"value" doc:"A procedure by its code, a day as 1990-02-14."`
	Name      string   `json:"name,omitempty" doc:"Of the procedure."`
	Suggested Sureness `json:"suggested"`
	Before    string   `json:"before" doc:"The end of what stands before it in its line."`
	Read      string   `json:"read" doc:"The characters that it was read from."`
	Cutout    []byte   `json:"cutout,omitempty" doc:"That part of the picture, as PNG."`
}

func (h Handlers) readPaper(ctx context.Context, _ route.Caller, in *paperInput) (jsontype.List[paperField], error) {
	if err := ml.Extract.Require(h.Records); err != nil {
		return nil, err
	}
	paper, page, err := suggest.Paper(ctx, in.Body.Text, in.Body.Picture)
	if err != nil {
		return nil, err
	}
	var out jsontype.List[paperField]
	for _, name := range extract.Fields {
		f, found := paper.Fields[name]
		if !found {
			continue
		}
		before := string(paper.Text[max(0, f.From-28):f.From])
		field := paperField{Field: name, Value: f.Value, Suggested: *SurenessOf(&f.Suggestion), Before: before[strings.LastIndex(before, "\n")+1:], Read: string(paper.Text[f.From:f.To])}
		if field.Cutout, err = page.Cutout(f.From, f.To); err != nil {
			return nil, err
		}
		if name == extract.Procedure {
			today := h.Now().In(h.Pack().Zone()).Format(time.DateOnly)
			field.Value = h.Pack().Successors.Procedures.CurrentOn(today, f.Value) // The reader knows no rules.
			p, err := h.Desk().Procedure(field.Value)
			if err != nil {
				return nil, err
			}
			if p == nil { // the office doesn't receive it any more
				continue
			}
			field.Name = p.Name
		}
		out = append(out, field)
	}
	return out, nil
}
