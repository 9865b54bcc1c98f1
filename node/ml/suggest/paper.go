package suggest

import (
	"context"

	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/extract"
	"github.com/vungxa/vungxa/node/ml/ocr"
)

// Paper extracts fields from a picture by OCR, or else from text. A field's score is limited by that of its characters.
func Paper(ctx context.Context, text string, picture []byte) (paper extract.Paper, page *ocr.Page, err error) {
	page = &ocr.Page{Text: text}
	if len(picture) > 0 {
		if page, err = ocr.Read(ctx, picture); err != nil {
			return paper, nil, err
		}
	}
	paper, err = extract.Read(page.Text)
	for name, f := range paper.Fields {
		f.Score = ml.Round(f.Score * page.Confidence(f.From, f.To))
		paper.Fields[name] = f
	}
	return paper, page, err
}
