package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"text/tabwriter"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/packs"
)

type kpiCmd struct {
	List     kpiList     `cmd:"" help:"List the figures and their sets." vi:"Liệt kê các chỉ số và các bộ chỉ số."`
	Eval     kpiEval     `cmd:"" help:"Print figures for a period." vi:"In các chỉ số của một kỳ."`
	Explain  kpiExplain  `cmd:"" help:"Say why a figure is what it is: its definition, its parts, its records." vi:"Vì sao ra số này: định nghĩa, các thành phần, các hồ sơ."`
	Validate kpiValidate `cmd:"" help:"Check definitions of figures, and name each mistake by file and line." vi:"Kiểm các định nghĩa chỉ số; chỉ ra lỗi theo tệp và dòng."`
}

type kpiCommon struct {
	Packs []string `type:"existingdir" help:"Directories of further registers and figures (YAML). A running node uses its own." vi:"Các thư mục chứa sổ và chỉ số bổ sung (YAML). Nút đang chạy dùng thư mục của nó."`
	JSON  bool     `help:"One JSON object a line." vi:"Mỗi dòng một đối tượng JSON."`
}

func jsonLines[T any](c *console, all []T) error {
	for _, one := range all {
		if err := json.NewEncoder(c.out).Encode(one); err != nil {
			return err
		}
	}
	return nil
}

func (c *console) columns(rows [][]string) error {
	w := tabwriter.NewWriter(c.out, 0, 0, 2, ' ', 0)
	for _, row := range rows {
		fmt.Fprintln(w, strings.Join(row, "\t"))
	}
	return w.Flush()
}

type kpiList struct{ kpiCommon }

// Run lists the figures.
func (k kpiList) Run(c *console) error {
	pack, err := packs.Commune(options(c, k.Packs).Packs...)
	if err != nil {
		return err
	}
	var all []overview.About
	var rows [][]string
	for _, f := range pack.Figures {
		all, rows = append(all, overview.AboutOf(f)), append(rows, []string{f.ID, f.Unit, c.text(f.Label)})
	}
	if k.JSON {
		return jsonLines(c, all)
	}
	for _, set := range pack.FigureSets {
		rows = append(rows, []string{set.ID, "set", c.text(set.Label)})
	}
	return c.columns(rows)
}

type kpiValidate struct {
	Paths []string `arg:"" type:"path" help:"YAML files, or directories of them." vi:"Các tệp YAML, hoặc thư mục chứa chúng."`
}

// oneFile is a directory that lists only one of its files.
type oneFile struct {
	fs.FS
	info fs.FileInfo
}

func (o oneFile) ReadDir(string) ([]fs.DirEntry, error) {
	return []fs.DirEntry{fs.FileInfoToDirEntry(o.info)}, nil
}

// Run loads the files as a node would, on top of the shipped pack.
func (k kpiValidate) Run(c *console) error {
	var overlays []fs.FS
	for _, path := range k.Paths {
		switch info, err := os.Stat(path); {
		case err != nil:
			return err
		case info.IsDir():
			overlays = append(overlays, os.DirFS(path))
		case filepath.Ext(path) != ".yaml":
			return node.Errorf(node.Invalid, "Nút chỉ đọc các tệp có đuôi .yaml; hãy đổi tên %s.", "a node reads only files that end in .yaml; rename %s", path)
		default:
			overlays = append(overlays, oneFile{os.DirFS(filepath.Dir(path)), info})
		}
	}
	with, err := packs.Commune(overlays...)
	if err != nil {
		return node.Errorf(node.Invalid, "Định nghĩa có lỗi: %v", "%v", err)
	}
	shipped, err := packs.Commune()
	if err != nil {
		return err
	}
	for _, register := range with.Collections {
		for _, f := range register.UnclassifiedTexts() {
			c.say("Cảnh báo: lệnh xóa dữ liệu cá nhân không xóa ô %s của sổ %s. Nếu ô này có thể ghi thông tin của "+
				"người dân, hãy thêm nó vào personal; nếu không, hãy thêm vào not_personal.",
				"Warning: an erasure leaves the text %s of %s. List it under personal if it can hold a citizen's "+
					"data, and otherwise under not_personal.", f.Name, register.ID)
		}
	}
	c.say("Không có lỗi. Số chỉ số thêm: %d.", "No mistakes. Figures added: %d.", len(with.Figures)-len(shipped.Figures))
	return nil
}

type kpiQuestion struct {
	Dir     string `required:"" type:"path" help:"The directory of the node; it may be running or not." vi:"Thư mục của nút; nút có thể đang chạy hoặc không."`
	Period  string `help:"2026-11-05, 2026-W45, 2026-11, 2026-Q4, 2026-H2, 2026, or FIRST..LAST; this month if left out." vi:"2026-11-05, 2026-W45, 2026-11, 2026-Q4, 2026-H2, 2026, hoặc ĐẦU..CUỐI; bỏ trống là tháng này."`
	Commune string `placeholder:"CODE" help:"At a province: only this commune." vi:"Ở tỉnh: chỉ xã này."`
	By      string `help:"Split by sector, hamlet, department, kind or officer." vi:"Chia theo sector (lĩnh vực), hamlet (thôn), department (bộ phận), kind (loại) hoặc officer (cán bộ)."`
	Key     string `name:"only" placeholder:"KEY" help:"Only records with this value of --by." vi:"Chỉ các hồ sơ có giá trị này của --by."`
	kpiCommon
	unlock
}

// answer prints figures; in words, it ends with what more says of each.
func (k kpiQuestion) answer(ctx context.Context, c *console, order overview.Order, more func(overview.Answer)) error {
	order.Question = overview.Question{Period: k.Period, Commune: k.Commune, By: k.By, Key: k.Key}
	at := atNode{ctx: ctx, console: c, dir: k.Dir, unlock: k.unlock, open: func(dir string, opts daemon.Options) (*daemon.Daemon, error) {
		opts.Packs = options(c, k.Packs).Packs
		return daemon.OpenFigures(dir, opts)
	}}
	answers, err := ask(at, "kpi", order, func(d *daemon.Daemon) ([]overview.Answer, error) { return d.Figures(ctx, order, nil) }, nil)
	if err != nil || len(answers) == 0 {
		return err
	}
	if k.JSON {
		return jsonLines(c, answers)
	}
	c.frame(answers[0].Frame)
	if err := c.columns(c.figureRows(answers)); err != nil {
		return err
	}
	sources := map[string]bool{}
	for _, a := range answers {
		if a.Confidence == "S" && !sources[a.Source] {
			sources[a.Source] = true
			c.say("Nguồn thứ cấp: %s", "From a secondary source: %s", a.Source)
		}
		more(a)
	}
	return nil
}

func (c *console) frame(f overview.Frame) {
	c.say("%s..%s, tính đến %s; kỳ trước là %s..%s.", "%s..%s, as of %s; the period before is %s..%s.", f.Period.From, f.Period.To, c.when(f.Reach.AsOfMS), f.Before.From, f.Before.To)
	if cover := f.Reach.Cover; cover != nil && cover.Provinces > 0 {
		c.say("Số liệu của %d tỉnh, gồm %d trên %d xã, trong đó %d xã chưa gửi đủ; cũ nhất tính tới %s.", "Provinces: %d, covering %d of %d communes, of which %d are behind; the oldest figures are as of %s.",
			cover.Provinces, cover.Heard, cover.Communes, cover.Behind, c.when(cover.AsOfMS))
	}
	if cover := f.Reach.Cover; cover != nil && cover.Differs {
		c.say("Có tỉnh định nghĩa chỉ số khác với trung ương.", "A province defines figures otherwise than the centre.")
	}
	if day := f.Reach.RecordsBegin; day != "" {
		c.say("Chưa có số liệu của thời gian trước %s.", "Nothing is known of the time before %s.", day)
	}
	for _, s := range f.Reach.ShortSources {
		c.say("%[1]s", "%[2]s", s.Says.VI, s.Says.EN)
	}
	for _, m := range f.Reach.Missing {
		heard, unsent := "?", "?"
		if m.HeardMS != nil {
			heard = c.when(*m.HeardMS)
		}
		if m.Unsent != nil {
			unsent = strconv.Itoa(*m.Unsent)
		}
		c.say("Thiếu %s (%s): tin cuối %s; lượt lưu đã báo mà chưa tới: %s.", "Missing %s (%s): last heard %s; declared saves that aren't here: %s.", m.Name, m.Office, heard, unsent)
	}
	if f.Reach.Unread > 0 {
		c.say("Hồ sơ hỏng, không được tính: %d.", "Damaged records, in no figure: %d.", f.Reach.Unread)
	}
}

func (c *console) figureRows(answers []overview.Answer) [][]string {
	rows := [][]string{strings.Split(c.text(node.Text{VI: "chỉ số,giá trị,kỳ trước,mục tiêu,", EN: "figure,value,before,target,"}), ",")}
	for _, a := range answers {
		card := a.Card
		rows = append(rows, []string{card.ID, c.amount(card.Now, card.Unit), c.amount(card.Before, card.Unit), decimal(card.Target), c.text(card.Label)})
		for _, s := range a.Split {
			rows = append(rows, []string{"  " + s.Key, c.amount(s.Now, card.Unit), "", "", c.text(s.Label)})
		}
	}
	return rows
}

func decimal(n *float64) string {
	if n == nil {
		return ""
	}
	return strconv.FormatFloat(math.Round(*n*100)/100, 'f', -1, 64)
}

// exact writes a sum with all the places that a decimal field has.
func exact(n float64) string { return strconv.FormatFloat(math.Round(n*1e4)/1e4, 'f', -1, 64) }

func (c *console) amount(a overview.Amount, unit string) string {
	value := decimal(a.Value) + map[string]string{"percent": "%"}[unit]
	if unit == "decimal" && a.Value != nil {
		value = exact(*a.Value)
	}
	switch {
	case a.State == "not_applicable":
		return c.text(node.Text{VI: "không áp dụng", EN: "doesn't apply"})
	case a.Value == nil:
		return c.text(node.Text{VI: "chưa biết", EN: "unknown"})
	case a.Low == nil:
		return value + " (?..?)"
	case *a.Low != *a.High:
		return fmt.Sprintf("%s (%s..%s)", value, decimal(a.Low), decimal(a.High))
	}
	return value
}

type kpiEval struct {
	Figures []string `arg:"" optional:"" default:"operations" help:"Ids of figures or sets." vi:"Mã các chỉ số hoặc bộ chỉ số."`
	kpiQuestion
}

// Run prints figures.
func (k kpiEval) Run(ctx context.Context, c *console) error {
	return k.answer(ctx, c, overview.Order{IDs: k.Figures}, func(overview.Answer) {})
}

type kpiExplain struct {
	Figure  string `arg:"" help:"The figure's id." vi:"Mã của chỉ số."`
	Records int    `default:"10" help:"How many records to list of each part, the oldest first." vi:"Mỗi thành phần liệt kê bao nhiêu hồ sơ, cũ nhất trước."`
	kpiQuestion
}

// Run prints a figure, and each of its parts with its definition and records.
func (k kpiExplain) Run(ctx context.Context, c *console) error {
	return k.answer(ctx, c, overview.Order{IDs: []string{k.Figure}, Records: k.Records}, func(a overview.Answer) {
		if a.Note.VI != "" {
			fmt.Fprintln(c.out, c.text(a.Note))
		}
		for _, part := range a.Parts {
			c.say("\n%s = %s · %s · %s, gói bản %d", "\n%s = %s · %s · %s, pack version %d", part.ID, c.amount(part.Now, part.Unit), c.text(part.Label), part.File, a.Pack)
			fmt.Fprintln(c.out, "  "+strings.Join(part.Definition, "\n  "))
			c.countedRecords(part, a.Records)
		}
	})
}

func (c *console) countedRecords(part overview.Part, records []overview.Record) {
	var listed float64
	for _, r := range records {
		if r.Figure == part.ID {
			amount := cmp.Or(r.Decimal, float64(r.Amount))
			listed += amount
			fmt.Fprintf(c.out, "    %s  %s  %s  %s\n", strings.Replace("+"+exact(amount), "+-", "-", 1), r.ID, r.Date, r.Code)
		}
	}
	if listed != 0 && part.Now.Value != nil && exact(listed) != exact(*part.Now.Value) {
		c.say("    %s nữa từ các hồ sơ khác (--records)", "    %s more from other records (--records)",
			exact(*part.Now.Value-listed))
	}
}
