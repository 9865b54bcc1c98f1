package reports

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/reports/form"
	"github.com/vungxa/vungxa/node/reports/stock"
)

// pieceBytes of a template fit into one entry as base64.
const pieceBytes = 42_000

func digest(content []byte) string { return fmt.Sprintf("%.10x", sha256.Sum256(content)) }

// pieces are the records of a template. They are named by its content, so it travels only once.
func pieces(content []byte) (all []engine.Change) {
	for piece := range slices.Chunk(content, pieceBytes) {
		key := fmt.Sprintf("%s/%d", digest(content), len(all))
		encoded := chunks(base64.StdEncoding.EncodeToString(piece))
		all = append(all, forms.Put(key, forms.Key.Set(key), forms.Piece.Set(encoded)))
	}
	return all
}

var errTemplateComing = node.Errorf(node.Unavailable, "Biểu mẫu chưa về đủ; phần còn lại tới ở lần kết nối sau.", "the template hasn't arrived whole; the rest comes with the next contact")

func (d *Desk) content(ctx context.Context, r *report) (content []byte, err error) {
	if r.isPeriodic() {
		return r.draw()
	}
	if r.template == stock.DisasterName {
		return stock.Disaster()
	}
	for i := 0; digest(content) != r.template; i++ {
		v, err := d.Engine.Get(ctx, formsCollection, forms.IDOf(r.own().scope, fmt.Sprintf("%s/%d", r.template, i)))
		if node.CodeOf(err) == node.NotFound || len(content) > form.MaxBytes {
			return nil, errTemplateComing
		}
		if err != nil {
			return nil, err
		}
		piece := joined(forms.Piece.Get(v.Values))
		if content, err = base64.StdEncoding.AppendDecode(content, []byte(piece)); err != nil {
			return nil, fmt.Errorf("read a report's template: %w", err)
		}
	}
	return content, nil
}

func (d *Desk) form(ctx context.Context, r *report) (*form.Form, error) {
	return cached(&d.kept, "form", r.template+r.marks, func() (*form.Form, error) {
		content, err := d.content(ctx, r)
		if err != nil {
			return nil, err
		}
		marks, err := form.Decode(r.marks)
		if err != nil {
			return nil, err
		}
		return form.Read(content, marks)
	})
}

// sent is the values of an answer; none for the zero answer.
func (d *Desk) sent(ctx context.Context, a answer) (form.Values, error) {
	if a.number == 0 {
		return form.Values{}, nil
	}
	v, err := d.Engine.Get(ctx, answersCollection, a.id)
	if err != nil {
		return nil, err
	}
	return form.Decode(joined(answers.Cells.Get(v.Values)))
}
