package main

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"time"

	"github.com/vungxa/vungxa/node/app/bench"
)

type benchCmd struct {
	Save  benchSave  `cmd:"" help:"A durable save, beside the disk's own fsync." vi:"Một lần lưu bền, bên cạnh fsync của đĩa."`
	KPI   benchKPI   `cmd:"" name:"kpi" help:"One change of one record at 10^3, 10^5 and 10^6 records." vi:"Một thay đổi của một hồ sơ, khi có 10^3, 10^5 và 10^6 hồ sơ."`
	AI    benchAI    `cmd:"" name:"ai" help:"Suggestions: accuracy on what training never saw, memory, time on one core." vi:"Gợi ý: độ đúng trên dữ liệu chưa từng học, bộ nhớ, thời gian trên một lõi."`
	Law   benchLaw   `cmd:"" help:"The search of the law library, on your own articles and questions: accuracy, time and memory." vi:"Tra cứu quy định, trên các điều và câu hỏi của bạn: độ đúng, thời gian và bộ nhớ."`
	Start benchStart `cmd:"" help:"From the start of the program to the first page of a list." vi:"Từ lúc khởi động đến trang đầu của danh sách."`
	Store benchStore `cmd:"" help:"A whole node with a million records: memory, disk, rates." vi:"Cả một nút với một triệu hồ sơ: bộ nhớ, đĩa, tốc độ."`
	Sync  benchSync  `cmd:"" help:"Measure the bytes, round trips and time of a sync over several kinds of connection. Needs root." vi:"Chi phí đồng bộ qua các loại đường truyền: byte, số lượt, thời gian. Cần quyền root."`
}

// benchOutput is how every benchmark tells its figures.
type benchOutput struct {
	JSON bool `help:"One JSON object a line." vi:"Mỗi dòng một đối tượng JSON."`
}

func (o benchOutput) report(c *console) bench.Report {
	if o.JSON {
		return bench.JSON(c.out)
	}
	return bench.Text(c.out)
}

type benchSave struct {
	benchOutput
	Dir string `default:"." type:"existingdir" help:"On the disk to measure; a temporary directory is made in it." vi:"Trên đĩa cần đo; một thư mục tạm được tạo trong đó."`
	N   int    `default:"2000" help:"Saves." vi:"Số lần lưu."`
}

// Run measures saves.
func (b benchSave) Run(ctx context.Context, c *console) error {
	return bench.Save(ctx, b.Dir, b.N, time.Now, b.report(c))
}

type benchKPI struct {
	benchOutput
	Overview int `placeholder:"RECORDS" help:"Instead, time the overview in a store of so many dossiers, and of 168 communes." vi:"Thay vào đó, đo trang tổng quan với kho có từng này hồ sơ, và với 168 xã."`
}

// Run measures changes of the KPIs.
func (b benchKPI) Run(ctx context.Context, c *console) error {
	if b.Overview > 0 {
		return bench.Overview(ctx, "", b.Overview, time.Now, b.report(c))
	}
	return bench.KPI(time.Now, b.report(c))
}

type benchLaw struct {
	benchOutput
	Articles  string `required:"" type:"existingfile" placeholder:"FILE" help:"A .jsonl or .jsonl.gz file. Each line has id (NUMBER#ARTICLE), head and text." vi:"Tệp .jsonl hoặc .jsonl.gz. Mỗi dòng có id (SỐ#ĐIỀU), head và text."`
	Questions string `required:"" type:"existingfile" placeholder:"FILE" help:"A .jsonl or .jsonl.gz file. Each line has q, and in articles the ids of its answers." vi:"Tệp .jsonl hoặc .jsonl.gz. Mỗi dòng có q, và articles là id của các điều trả lời."`
}

// Run measures the search. Its JSON is one object, with each figure under its name.
func (b benchLaw) Run(c *console) error {
	if !b.JSON {
		return bench.Law(b.Articles, b.Questions, time.Now, b.report(c))
	}
	figures := map[string]float64{}
	keep := func(f bench.Figure) { figures[f.Name] = math.Round(100*f.Value) / 100 }
	if err := bench.Law(b.Articles, b.Questions, time.Now, keep); err != nil {
		return err
	}
	return json.NewEncoder(c.out).Encode(figures)
}

type benchStart struct {
	benchOutput
	Dir     string `default:"." type:"existingdir" help:"A temporary directory is made in it." vi:"Một thư mục tạm được tạo trong đó."`
	Records int    `default:"100000" help:"Dossiers in the store." vi:"Số hồ sơ trong kho."`
}

// Run measures the start.
func (b benchStart) Run(ctx context.Context, c *console) error {
	return bench.Start(ctx, b.Dir, b.Records, time.Now, b.report(c))
}

type benchStore struct {
	benchOutput
	Dir     string `default:"." type:"existingdir" help:"A temporary directory is made in it." vi:"Một thư mục tạm được tạo trong đó."`
	Records int    `default:"1000000" help:"Dossiers of some 500 bytes." vi:"Số hồ sơ, mỗi hồ sơ khoảng 500 byte."`
}

// Run measures a whole node.
func (b benchStore) Run(ctx context.Context, c *console) error {
	return bench.Store(ctx, b.Dir, b.Records, time.Now, b.report(c))
}

type benchSync struct {
	benchOutput
	Dir     string   `default:"." type:"existingdir" help:"A temporary directory is made in it." vi:"Một thư mục tạm được tạo trong đó."`
	Records int      `default:"10000" help:"Records of the first exchange." vi:"Số hồ sơ của lần đồng bộ đầu."`
	Over    []string `placeholder:"NAME,..." help:"Only these carriers: bundle, libp2p, thin." vi:"Chỉ các cách truyền này: bundle, libp2p, thin."`
	Lines   []string `placeholder:"NAME,..." help:"Only these connections: ruler, lan, 64kbit_300ms_5pct, 64kbit_1500ms_10pct, umts_drive." vi:"Chỉ các đường truyền này: ruler, lan, 64kbit_300ms_5pct, 64kbit_1500ms_10pct, umts_drive."`
	Up      string   `type:"existingfile" help:"For umts_drive, a mobile uplink recorded in a moving vehicle: in milliseconds (mahimahi), or in seconds and Mbit/s." vi:"Vết đo đường lên của chuyến xe: mili giây (mahimahi), hoặc giây và Mbit/s."`
	Down    string   `type:"existingfile" help:"The same for the downlink." vi:"Như vậy, đường xuống."`
	Seed    uint64   `default:"1" help:"Random seed of losses and records." vi:"Mầm ngẫu nhiên của mất gói và hồ sơ."`
}

// Run measures syncing.
func (b benchSync) Run(ctx context.Context, c *console) error {
	return bench.Sync(ctx, bench.SyncOptions{
		Dir: b.Dir, Records: b.Records, Carriers: b.Over, Lines: b.Lines, Up: b.Up, Down: b.Down, Seed: b.Seed, Now: time.Now,
		Skipped: func(what, why string) { fmt.Fprintf(os.Stderr, "SKIPPED %s: %s\n", what, why) },
	}, b.report(c))
}
