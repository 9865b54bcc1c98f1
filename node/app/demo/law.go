package demo

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/law"
	"github.com/vungxa/vungxa/node/office/law/statute"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// madeUp opens each text of the demo's library. The program ships no law.
var madeUp = statute.Article{Text: "Đây là văn bản giả định để dùng thử, không phải quy định của pháp luật."}

var sampleLaw = []law.LawSave{{
	LawFacts: law.LawFacts{Number: "01/2026/MẪU", Title: "Quy chế giả định về hộ tịch ở xã", InForce: "2026-03-01"},
	Articles: []statute.Article{madeUp, {
		Number: "1", Heading: "Giấy tờ khi đăng ký khai sinh",
		Text: "1. Người đi khai sinh nộp tờ khai và giấy chứng sinh.\n" +
			"2. Trẻ sinh tại nhà mà không có giấy chứng sinh thì người đi khai nộp văn bản của người làm chứng. " +
			"Nếu không có người làm chứng thì viết giấy cam đoan về việc sinh.\n" +
			"3. Công chức không yêu cầu nộp lại giấy tờ mà xã đã có.",
	}, {
		Number: "2", Heading: "Xác minh ở thôn",
		Text: "1. Khi hồ sơ không có giấy chứng sinh, công chức hỏi trưởng thôn hoặc nhân viên y tế thôn, và ghi kết quả " +
			"vào hồ sơ trong một ngày làm việc.\n2. Việc xác minh không thu phí.",
	}, {
		Number: "3", Heading: "Đăng ký lưu động",
		Text: "Phòng Tư pháp cấp huyện lập lịch đăng ký lưu động cho các thôn xa, ưu tiên trẻ sinh tại nhà.",
	}, {
		Number: "4", Heading: "Thời hạn giải quyết khiếu nại",
		Text: "Khiếu nại về hộ tịch được giải quyết trong các thời hạn sau:\n" +
			"1. Khiếu nại lần đầu: 12 ngày kể từ ngày thụ lý.\n2. Khiếu nại lần hai: 18 ngày kể từ ngày thụ lý.",
	}},
}, {
	LawFacts: law.LawFacts{
		Number: "07/2026/MẪU", Title: "Quy chế giả định sửa đổi quy chế về hộ tịch", InForce: "2026-09-01",
		Effects: []statute.Effect{{Number: "01/2026/MẪU", Articles: "3"}},
	},
	Articles: []statute.Article{madeUp, {
		Number: "1", Heading: "Sửa đổi Điều 3",
		Text: "Ủy ban nhân dân xã lập lịch đăng ký lưu động cho các thôn xa, mỗi quý ít nhất một lần.",
	}},
}}

// sendLaw gives the province's library its made-up texts. Only the demo's own commune gets copies.
func sendLaw(ctx context.Context, hub *daemon.Daemon, home datadir.Commune, opts daemon.Options) (err error) {
	commune, _ := places.Find(home.Code)
	scope := crdt.Scope("p/" + commune.Province.Code)
	env := part.Env{Unfiltered: hub.Engine(), Pack: hub.Pack, Scope: scope, Now: opts.Now}
	province := &law.Province{Communes: []places.Commune{commune}, SaveIn: hub.SaveIn}
	for _, text := range sampleLaw {
		_, failed := law.New(env, hub.Attachments(), province).Save(ctx, Nodes[0].Officer.Name, text)
		err = errors.Join(err, failed)
	}
	return err
}
