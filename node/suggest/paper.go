package suggest

import (
	"context"

	"github.com/vungxa/vungxa/node/infer"
	"github.com/vungxa/vungxa/node/infer/extract"
	"github.com/vungxa/vungxa/node/infer/scan"
)

// Paper extracts fields from a picture by OCR, or else from text. A field's score is limited by that of its characters.
func Paper(ctx context.Context, text string, picture []byte) (paper extract.Paper, page *scan.Page, err error) {
	page = &scan.Page{Text: text}
	if len(picture) > 0 {
		if page, err = scan.Read(ctx, picture); err != nil {
			return paper, nil, err
		}
	}
	paper, err = extract.Read(page.Text)
	for name, f := range paper.Fields {
		f.Score = infer.Round(f.Score * page.Confidence(f.From, f.To))
		paper.Fields[name] = f
	}
	return paper, page, err
}
