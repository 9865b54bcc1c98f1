package scores

import (
	"bytes"
	"compress/flate"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const keeper = "scores"

// catalogues is a collection with one record for each catalogue, whose key is its first day.
type catalogues struct {
	fields.Collection
	From    fields.Text `field:"TuNgay"`
	Basis   fields.Text `field:"CanCu"`
	Content fields.List `field:"NoiDung"`
}

var (
	ownCatalogues      = fields.Declare[catalogues]("score_catalogues", keeper)
	provinceCatalogues = fields.Declare[catalogues]("province_catalogues", keeper)

	storedSteps = fields.Declare[struct {
		fields.Collection
		Period   fields.Number `field:"Ky"`
		Officer  fields.Text   `field:"CanBo"`
		Position fields.Number `field:"ThuTu"` // one more than that of the last step that its author had seen
		Kind     fields.Text   `field:"Buoc"`
		Grade    fields.Text   `field:"XepLoai"` // of a year's confirmation, for the province to count
		Content  fields.List   `field:"NoiDung"`
		Ends     fields.List   `field:"KetThuc"` // of a reopening; without it, it ends every submission before it
	}]("score_steps", keeper)

	storedRules = fields.Declare[struct {
		fields.Collection
		From    fields.Text   `field:"TuNgay"`
		General fields.Text   `field:"DiemChung"`
		Fault   fields.Number `field:"TruMoiLan"`
		Unmet   fields.Number `field:"MucThap"`
		Pass    fields.Number `field:"DiemDat"`
		Basis   fields.Text   `field:"CanCu"`
	}]("score_rules", "")

	storedProducts = fields.Declare[struct {
		fields.Collection
		Code  fields.Text `field:"Ma"`
		Title fields.Text `field:"Ten"`
		Ends  fields.Text `field:"NgayThoi"`
	}]("score_products", keeper)

	storedChoices = fields.Declare[struct {
		fields.Collection
		About  fields.Text `field:"Ve"` // a kind of work, or officerKey and a sign-in name
		Choice fields.Text `field:"Chon"`
		From   fields.Text `field:"TuNgay"` // of a product's catalogue, or of a change in how an officer is scored
	}]("score_choices", keeper)

	storedParts = fields.Declare[struct {
		fields.Collection
		Work    fields.Text   `field:"Viec"` // the key of its line
		Period  fields.Number `field:"Ky"`
		Officer fields.Text   `field:"CanBo"`
		Percent fields.Number `field:"PhanTram"`
	}]("score_parts", keeper)

	departments = fields.Declare[struct {
		fields.Collection
		Title   fields.Text `field:"Ten"`
		Code    fields.Text `field:"Ma"`
		Parent  fields.Text `field:"Thuoc"`
		Head    fields.Text `field:"Truong"`
		Members fields.List `field:"ThanhVien"`
	}]("departments", "")

	tasks = fields.Declare[struct {
		fields.Collection
		Product   fields.Text   `field:"MaSanPham"`
		Quantity  fields.Number `field:"SoSanPham"`
		Unplanned fields.Flag   `field:"DotXuat"`
	}]("tasks", "")
)

// The limits of a content: compressed it must fit into one entry, even when it is encrypted.
const (
	maxPackedBytes   = 44_000
	maxUnpackedBytes = 8 << 20
)

var errTooLarge = node.Errorf(node.Invalid, "Nội dung quá dài, không lưu được: tối đa khoảng 1.000 sản phẩm trong "+
	"một danh mục, hoặc 4.000 việc trong một phiếu.",
	"it is too long to store: a catalogue holds about 1,000 products, and a sheet about 4,000 pieces of work")

// pack returns a value as compressed JSON in Base64, cut into the items of a list field.
func pack(value any) (pieces []string, err error) {
	var packed bytes.Buffer
	w, _ := flate.NewWriter(&packed, flate.BestCompression) // It fails only for an unknown level.
	if err := json.NewEncoder(w).Encode(value); err != nil {
		return nil, fmt.Errorf("encode scores: %w", err)
	}
	if err := w.Close(); err != nil {
		return nil, fmt.Errorf("compress scores: %w", err)
	}
	if packed.Len() > maxPackedBytes {
		return nil, errTooLarge
	}
	for piece := range slices.Chunk(base64.StdEncoding.AppendEncode(nil, packed.Bytes()), schema.MaxText) {
		pieces = append(pieces, string(piece))
	}
	return pieces, nil
}

func unpack(pieces []string, value any) error {
	packed := base64.NewDecoder(base64.StdEncoding, strings.NewReader(strings.Join(pieces, "")))
	if err := json.NewDecoder(io.LimitReader(flate.NewReader(packed), maxUnpackedBytes)).Decode(value); err != nil {
		return node.Errorf(node.Damaged, "Không đọc được dữ liệu chấm điểm: %w", "the scores can't be read: %w", err)
	}
	return nil
}

// searchAll returns all records that a query finds. It fails if one is damaged, because a score would be wrong.
func searchAll(ctx context.Context, records *engine.Engine, q engine.Query) (all []*engine.View, err error) {
	q.Limit = engine.MaxPage
	for {
		page, err := records.Search(ctx, q)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(page.Items, func(v *engine.View) bool { return v.Damaged }) {
			return nil, node.Errorf(node.Damaged, "Một hồ sơ trên máy này bị hỏng. Hãy xem điểm trên máy khác.",
				"a record on this machine is damaged; look at the scores on another machine")
		}
		if all, q.Cursor = append(all, page.Items...), page.Next; page.Next == "" {
			return all, nil
		}
	}
}

func between(field string, from, to any) []engine.Filter {
	return []engine.Filter{{Field: field, Op: engine.From, Value: from}, {Field: field, Op: engine.To, Value: to}}
}

func invalid(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }
