package templates

import (
	"context"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

// office is a node with the feature, and an officer who is signed in there.
type office struct {
	*testkit.Node
	*Service
	t       *testing.T
	caller  route.Caller
	audited []string
}

func newOffice(t *testing.T) *office {
	world := testkit.NewWorld(t)
	return serve(t, world, world.Box("01279"), downlink.ScopeOf("01279"))
}

func serve(t *testing.T, world *testkit.World, n *testkit.Node, scope crdt.Scope) *office {
	o := &office{Node: n, t: t}
	o.Service = &Service{
		Env: part.Env{
			Unfiltered: n.Engine, Scope: scope, Now: world.Now,
			Pack: func() *schema.Pack { return testkit.Pack(t) },
			Audit: func(_ context.Context, act audit.Act) error {
				o.audited = append(o.audited, act.By+": "+act.About)
				return nil
			},
		},
		Office: func() (map[string]string, error) {
			return map[string]string{
				"name": "ỦY BAN NHÂN DÂN XÃ BẢO LÂM", "place": "Bảo Lâm", "signer": "Hoàng Văn Thắng",
				"position": "Chủ tịch",
			}, nil
		},
	}
	o.caller = route.Caller{
		Officer: auth.Officer{Name: "Lý Văn Sơn"}, Records: visibletest.All(n), Query: queryOf,
		Need: func(context.Context, schema.Right) error { return nil },
	}
	return o
}

func queryOf(_ context.Context, collection string, search route.SearchBody) (engine.Query, error) {
	query := engine.Query{Collection: collection}
	if search.Sort != nil {
		query.SortField = search.Sort.Field
	}
	for _, f := range search.Filters {
		query.Filters = append(query.Filters, engine.Filter{Field: f.Field, Op: engine.Op(f.Op), Value: f.Value})
	}
	return query, nil
}

func (o *office) file(order fileOrder) WordFile {
	o.t.Helper()
	file, err := o.make(o.t.Context(), o.caller, order)
	testkit.Check(o.t, err)
	return file
}

func ofRecord(register string, id crdt.RecordID, template string) fileOrder {
	return fileOrder{WordRequest: WordRequest{Template: template}, register: register, record: id.String()}
}

func ofValues(register string, typed values) fileOrder {
	return fileOrder{WordRequest: WordRequest{Values: typed}, register: register}
}

func ofList(register, template string, search route.SearchBody) fileOrder {
	return fileOrder{WordRequest: WordRequest{Template: template, Search: &search}, register: register}
}

func (o *office) text(order fileOrder) string {
	o.t.Helper()
	return docxtest.Text(o.t, o.file(order).Content)
}

// upload saves a template with a paragraph for each line, and returns its id.
func (o *office) upload(register string, lines ...string) string {
	o.t.Helper()
	upload := WordUpload{Name: "Mẫu " + lines[0][:4], Register: register, Content: docxtest.File(o.t, lines...)}
	saved, err := o.Service.Save(o.t.Context(), o.caller, upload)
	testkit.Check(o.t, err)
	return saved.ID
}

// contains fails unless a text has some pieces, in their order.
func contains(t *testing.T, text string, pieces ...string) {
	t.Helper()
	rest := text
	for _, piece := range pieces {
		var found bool
		if _, rest, found = strings.Cut(rest, piece); !found {
			t.Fatalf("%q is missing or out of order in:\n%s", piece, text)
		}
	}
}

func (o *office) petition() crdt.RecordID {
	return o.Create("petitions", values{
		"MaPhanAnh": "12-1/2026", "NguoiGui": "Nông Thị Hoa", "NgayTiepNhan": testkit.Start.UnixMilli(),
		"NoiDung": "Đường vào thôn Nà Mẫu sạt lở, học sinh không đi học được.", "DiaDiem": "Km 3, thôn Nà Mẫu",
		"TraLoi": "Xã đã đặt biển cảnh báo, cử người trực và mở lối đi bộ tạm.\n" +
			"Đoạn sạt lở sẽ được dọn sau khi Sở Xây dựng kiểm tra mái dốc.",
	})
}

func (o *office) meeting() crdt.RecordID {
	id := o.Create("meetings", values{
		"Ten": "Cuộc họp giao ban tháng 11", "Ngay": "2026-11-02", "DiaDiem": "Hội trường xã",
		"ChuTri": "Hoàng Văn Thắng", "ThuKy": "Lý Văn Sơn", "PhoiHop": []string{"Bàn Thị Mai", "Vi Văn Lợi"},
		"BienBan": "Phòng Kinh tế báo cáo tình hình sạt lở.\nCác thôn nêu khó khăn về nước sinh hoạt.",
	})
	for number, text := range map[int64]string{2: "Rà soát hộ thiếu nước.", 1: "Dọn đường vào thôn Nà Mẫu."} {
		o.Create("conclusions", values{"CuocHop": id.String(), "ThuTu": number, "NoiDung": text})
	}
	return id
}

func (o *office) dossier() crdt.RecordID {
	return o.Create("dossiers", values{
		"MaHoSo": "BL-261123-1007", "MaTTHC": "1.001193", "TenTTHC": "Đăng ký khai sinh", "ChuHoSo": "Nông Thị Hoa",
		"NamSinh": int64(1998), "DiaChi": "Thôn Nà Mẫu", "TenTre": "Nông Văn An", "NgaySinhTre": "2026-02-05",
		"NoiDungKhai": []string{"Nơi sinh: Trạm y tế xã", "Ghi chú thêm: sinh đôi"},
	})
}

// draft returns the values of an outgoing document that has everything but its number and date.
func draft(kind, subject string, more values) values {
	all := values{
		"Loai": kind, "TrichYeu": subject, "NguoiKy": "Hoàng Văn Thắng", "ChucVu": "Chủ tịch", "QuyenHan": "TM.",
		"ThayCho": "Ủy ban nhân dân", "KinhGui": []string{"Sở Xây dựng tỉnh Cao Bằng"},
		"NoiNhan": []string{"Thường trực Đảng ủy xã", "Trưởng thôn Nà Mẫu"},
		"NoiDung": "Khối lượng đất đá lớn, vượt quá khả năng tự khắc phục của xã. Để sớm thông đường, Ủy ban nhân " +
			"dân xã đề nghị:\n\n1. Hỗ trợ máy xúc và phương tiện vận chuyển đất đá.\n2. Cử cán bộ kiểm tra mái dốc.",
	}
	for name, value := range more {
		all[name] = value
	}
	return all
}
