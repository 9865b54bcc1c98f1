package main

import (
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"os/user"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

type importCmd struct {
	Dir        string            `default:"./var/box" type:"path" help:"The node's directory; the node may be running or not." vi:"Thư mục của nút; nút có thể đang chạy hoặc không."`
	Collection string            `required:"" help:"The register that takes the rows, such as petitions." vi:"Sổ nhận các dòng, ví dụ petitions."`
	Map        string            `type:"path" xor:"column,set,accents,word" help:"A mapping, a YAML file. Without one, columns are recognised by name and content." vi:"Bảng ánh xạ, một tệp YAML (xem node/office/imports/MAPPING.md). Không có thì tự nhận cột theo tên và nội dung."`
	Column     map[string]string `xor:"column" mapsep:"none" placeholder:"COLUMN=FIELD" help:"The field of a column (its heading or letter); no field leaves it out. May be repeated." vi:"Trường của một cột (tên hoặc chữ cái của cột); không ghi trường thì bỏ cột. Có thể lặp lại."`
	Set        map[string]string `xor:"set" mapsep:"none" placeholder:"FIELD=VALUE" help:"A value for all rows that have none. May be repeated." vi:"Giá trị cho mọi dòng còn thiếu. Có thể lặp lại."`
	Word       map[string]string `xor:"word" mapsep:"none" placeholder:"WORD=MEANING" help:"What an unknown word means, such as a status; no meaning leaves the cell empty. It is remembered. May be repeated." vi:"Nghĩa của một chữ máy chưa biết, ví dụ một trạng thái; không ghi nghĩa thì để trống ô. Máy sẽ nhớ. Có thể lặp lại."`
	Accents    []string          `xor:"accents" sep:"none" placeholder:"FIELD" help:"Add accents to this field's text where it has none; see them first with --dry-run. May be repeated." vi:"Thêm dấu cho chữ không dấu của trường này; xem trước bằng --dry-run. Có thể lặp lại."`
	Sheet      string            `placeholder:"NAME" help:"The workbook's sheet; by default the one that fits best." vi:"Trang tính cần đọc; không có thì trang hợp nhất."`
	HeaderRow  int               `placeholder:"N" help:"The row with the headings, if it isn't found." vi:"Dòng tiêu đề, nếu máy không tự tìm ra."`
	Dates      string            `placeholder:"dmy|mdy" help:"Whether day or month comes first; by default the file's dates decide." vi:"Ngày hay tháng viết trước; không có thì xét theo các ngày trong tệp."`
	Report     string            `type:"path" placeholder:"FILE" help:"Write every finding to a new .xlsx or .csv file. It has values, and is not encrypted." vi:"Ghi mọi lỗi và lưu ý ra một tệp .xlsx hoặc .csv mới. Tệp có dữ liệu và không được mã hóa."`
	DryRun     bool              `help:"Say what would happen, and change nothing." vi:"Chỉ nói sẽ làm gì, không ghi gì."`
	Overwrite  bool              `help:"Also apply rows of an export whose records have changed in the same cells since." vi:"Vẫn ghi cả những dòng của tệp đã xuất mà hồ sơ cũng đã được sửa ở cùng ô."`
	Packs      []string          `type:"existingdir" help:"Directories of further registers (YAML), beside the program's own." vi:"Các thư mục chứa sổ bổ sung (YAML)."`
	unlock
	File string `arg:"" type:"path" help:"The file: .xlsx, .xls, .docx, CSV or Unicode text." vi:"Tệp .xlsx, .xls, .docx, CSV hoặc Unicode Text."`
}

// Run takes a file in and prints what became of its rows.
func (r importCmd) Run(ctx context.Context, c *console) (err error) {
	count := c.rowCounter()
	job := imports.Job{
		File: imports.File(r.File), Progress: func(p imports.Progress) { count(p.Done, p.Total) },
		Choices: imports.Choices{Sheet: r.Sheet, Header: r.HeaderRow, Dates: imports.Order(r.Dates), Columns: r.Column, Values: r.Set, Accents: r.Accents},
	}
	job.Choices.Words = map[string]map[string]string{imports.AnyField: r.Word}
	if job.Mapping, err = r.mapping(); err != nil {
		return err
	}
	target, err := r.target(ctx, c, &job)
	if err != nil {
		return err
	}
	var report *imports.Report
	if job.Remembered, err = target.words(nil); err == nil {
		report, err = r.run(ctx, c, job, target.sink)
	}
	if err == nil && !r.DryRun && len(report.Learned) > 0 {
		_, err = target.words(report.Learned)
	}
	if report != nil {
		if r.DryRun {
			c.say("Thử thôi, chưa ghi gì:", "A dry run; nothing was written:")
		}
		err = errors.Join(err, report.Print(c.out, c.english))
	}
	if err = errors.Join(err, target.close()); err == nil && report.Rejected+report.Held > 0 {
		err = errRowsLeft
	}
	return err
}

func (r importCmd) run(ctx context.Context, c *console, job imports.Job, sink imports.Sink) (report *imports.Report, err error) {
	if job.Mapping == nil {
		if preview, err := job.Look(); err == nil { // else Run says why
			showColumns(c, job, preview)
		}
	}
	if r.Report == "" {
		return job.Run(ctx, sink)
	}
	err = newTable(r.Report, func(w io.Writer, format sheet.Format) error {
		file, err := imports.NewReportFile(w, format, c.english)
		if err != nil {
			return err
		}
		job.Found = file.Add
		report, err = job.Run(ctx, sink)
		return errors.Join(err, file.Close())
	})
	return report, err
}

func showColumns(c *console, job imports.Job, p *imports.Preview) {
	c.say("Các cột (đổi bằng --column CỘT=TRƯỜNG):", "Columns (change one with --column COLUMN=FIELD):")
	for _, column := range p.Columns {
		field := cmp.Or(column.Field, c.text(node.Text{VI: "không nhập", EN: "not imported"}))
		if column.By == imports.ByContent {
			field += c.text(node.Text{VI: " (đoán theo nội dung)", EN: " (guessed from its content)"})
		}
		c.say("  %s %q → %s", "  %s %q → %s", column.Letter, column.Heading, field)
		for _, word := range column.Unknown {
			if _, said := job.Choices.Words[imports.AnyField][word]; !said {
				c.say("    chưa biết chữ %.60q: hãy thêm --word CHỮ=NGHĨA",
					"    %.60q is unknown: add --word WORD=MEANING", word)
			}
		}
	}
	for _, field := range p.Lacking {
		if job.Choices.Values[field] == "" {
			c.say("  Hồ sơ mới cần %[1]s mà không cột nào có: hãy dùng --column, hoặc --set %[1]s=GIÁ_TRỊ", "  New records need %[1]s, which no column has: use --column, or --set %[1]s=VALUE", field)
		}
	}
}

func (r importCmd) stopped() node.Text {
	return node.Text{
		VI: "Đã dừng giữa chừng: các dòng đã báo là ghi thì vẫn còn. Hãy chạy lại cùng lệnh này: dòng đã vào rồi không ghi thêm lần nữa.",
		EN: "stopped: rows already imported stay. Run the same command again: they won't be imported twice.",
	}
}

// errRowsLeft is an import that did what it could: the report has said which rows
// were left out, and a script learns it from the exit code.
var errRowsLeft = errors.New("some rows were left out")

func (r importCmd) mapping() (*imports.Mapping, error) {
	if r.Map == "" {
		return nil, nil
	}
	b, err := os.ReadFile(r.Map)
	if err != nil {
		return nil, node.Errorf(node.NotFound, "Không đọc được bảng ánh xạ (--map) %w. Trong deploy/examples có bảng mẫu; cách viết ở node/office/imports/MAPPING.md.",
			"the mapping (--map) can't be read: %w; deploy/examples has examples, and node/office/imports/MAPPING.md says how to write one", err)
	}
	m, err := imports.ReadMapping(r.Map, b)
	if err == nil && m.Collection != r.Collection {
		err = node.Errorf(node.Invalid, "Bảng ánh xạ dành cho %q, còn --collection là %q.",
			"the mapping is for %q and --collection says %q", m.Collection, r.Collection)
	}
	return m, err
}

// importTarget is the office that takes an import.
type importTarget struct {
	sink  imports.Sink
	words func(learned []imports.Word) ([]imports.Word, error) // remembers some, and returns all
	close func() error
}

// target is the directory itself, or else the node that runs on it. It tells the job about the office.
func (r importCmd) target(ctx context.Context, c *console, job *imports.Job) (*importTarget, error) {
	opts, err := r.options(c, r.Dir, r.Packs)
	if err != nil {
		return nil, err
	}
	office, err := daemon.OpenOffice(r.Dir, opts)
	if err == nil {
		if err = c.admitAtRest(ctx, office, "import"); err == nil {
			err = r.aim(job, office.Pack())
		}
		if err != nil {
			return nil, errors.Join(err, office.Close())
		}
		maintenance.FavourSpeed()
		job.Stored = func(_ context.Context, c string, f func(crdt.RecordID, map[string]any) error) error {
			return office.Engine().EachRecord(c, func(id crdt.RecordID, _ int64, values map[string]any) error {
				return f(id, values)
			})
		}
		sink := imports.EngineSink{
			Engine: office.Engine(), Officer: importer(), Collection: r.Collection, Dry: r.DryRun,
			Overwrite: r.Overwrite, Complete: office.Desk().AddDeadlines,
		}
		words := func(learned []imports.Word) ([]imports.Word, error) {
			return office.ImportWords(ctx, daemon.ImportWordsRequest{Officer: importer(), Words: learned}, nil)
		}
		return &importTarget{sink, words, office.Close}, nil
	}
	control, cerr := daemon.ReadControl(r.Dir)
	if node.CodeOf(err) != node.Unavailable || cerr != nil || control == nil {
		return nil, errors.Join(err, cerr)
	}
	door, err := c.door(ctx, control, "import")
	if err != nil {
		return nil, err
	}
	return r.runningTarget(ctx, opts, job, door)
}

func (r importCmd) runningTarget(ctx context.Context, opts daemon.Options, job *imports.Job,
	door client.Door) (*importTarget, error) {
	var registers []string
	err := door.Do(ctx, daemon.RegistersJob, struct{}{}, nil, &registers)
	if err != nil && node.CodeOf(err) != node.NotFound { // An older node has none.
		return nil, err
	}
	opts.Packs = append(slices.Clip(opts.Packs), definitions.Files(registers...))
	pack, err := daemon.PackIn(r.Dir, opts)
	if err == nil {
		err = r.aim(job, pack)
	}
	if err != nil {
		return nil, err
	}
	job.CodeLists = nil
	if err := door.Do(ctx, "code-lists", struct{}{}, nil, &job.CodeLists); err != nil && node.CodeOf(err) != node.NotFound { // as of an older node
		return nil, err
	}
	running, err := client.New(client.Config{
		Page: door.Page, Secret: door.Secret, Grant: door.Grant, Collection: job.Collection,
		Dry: r.DryRun, Overwrite: r.Overwrite, English: door.English,
	})
	words := func(learned []imports.Word) (all []imports.Word, err error) {
		err = door.Do(ctx, "import-words", daemon.ImportWordsRequest{Officer: importer(), Words: learned}, nil, &all)
		if node.CodeOf(err) == node.NotFound { // an older node remembers none
			return nil, nil
		}
		return all, err
	}
	return &importTarget{running, words, func() error { running.Close(); return nil }}, err
}

func (r importCmd) aim(job *imports.Job, pack *schema.Pack) error {
	collection, ok := pack.Collection(r.Collection)
	if !ok {
		return node.Errorf(node.NotFound, "Không có sổ %q.", "there is no register %q", r.Collection)
	}
	job.Collection, job.CodeLists, job.Now = collection, pack.CodeLists, time.Now().In(pack.Zone())
	config, err := datadir.ReadConfig(r.Dir)
	if err == nil && config.Commune != nil {
		job.Communes = communes.AtOffice(config.Commune.Code, pack.Successors)
		job.Scope, job.NamesSimilar = config.Scopes[0], true
	}
	return err
}

// importer names who imports, as entries will.
func importer() string {
	u, err := user.Current()
	if err != nil {
		return "import"
	}
	return "import:" + u.Username
}
