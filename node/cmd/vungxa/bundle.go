package main

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/bundle"
)

type bundleCmd struct {
	Export  bundleExportCmd  `cmd:"" help:"Write what other devices lack onto a USB drive, encrypted to them." vi:"Ghi lên USB những gì máy khác còn thiếu, mã hóa cho riêng các máy đó."`
	Import  bundleImportCmd  `cmd:"" help:"Receive what a USB drive brings for this node, and write the receipt to it." vi:"Nhận những gì USB mang tới cho nút này, và để biên nhận lại trên đó."`
	Inspect bundleInspectCmd `cmd:"" help:"Say what is on a USB drive; nothing is changed." vi:"Cho biết USB đang mang gì; không thay đổi gì."`
}

// carrying are the flags that all of them have.
type carrying struct {
	Dir  string `required:"" type:"path" help:"The node's directory; the node may be running or not." vi:"Thư mục của nút; nút có thể đang chạy hoặc không."`
	JSON bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
	unlock
}

type bundleExportCmd struct {
	To       string   `required:"" type:"existingdir" help:"The USB drive: an existing directory." vi:"USB: một thư mục đã có."`
	For      []string `placeholder:"DEVICE" help:"Names or ids of the devices that will read it; by default those that the page for USB drives has marked." vi:"Tên hoặc mã các máy nhận; không có thì các máy mà trang Mang bằng USB đánh dấu sẵn."`
	Together bool     `help:"Write one bundle for all of them, with what all of them may read." vi:"Một tệp chung cho tất cả, gồm những gì máy nào cũng được đọc."`
	GoOn     bool     `help:"Only what didn't fit on the last USB drive." vi:"Chỉ ghi phần mà USB trước không còn chỗ."`
	Part     int      `placeholder:"BYTES" help:"Largest size of a file, in bytes." vi:"Mỗi tệp tối đa chừng này byte."`
	carrying
}

// Run writes onto a stick.
func (b bundleExportCmd) Run(ctx context.Context, c *console) error {
	if datadir.SameDisk(b.Dir, b.To) {
		c.warn("%s", "%s", c.text(usbdrive.OwnDisk))
	}
	o := usbdrive.Request{Path: b.To, To: b.For, Together: b.Together, After: b.GoOn, Part: b.Part}
	return b.swapped(ctx, c, "bundle-export", o, func(ctx context.Context, d *daemon.Daemon) (usbdrive.StickSwapped, error) {
		return d.ExportStick(ctx, o)
	})
}

type bundleImportCmd struct {
	From     string `required:"" type:"existingdir" help:"The USB drive." vi:"USB."`
	NoAnswer bool   `help:"Write nothing to the USB drive: it is write-protected, or goes elsewhere." vi:"Không ghi gì lên USB: USB bị khóa ghi, hoặc còn đi nơi khác."`
	carrying
}

// Run takes a stick in.
func (b bundleImportCmd) Run(ctx context.Context, c *console) error {
	o := usbdrive.Request{Path: b.From, Answer: !b.NoAnswer}
	err := b.swapped(ctx, c, "bundle-import", o, func(ctx context.Context, d *daemon.Daemon) (usbdrive.StickSwapped, error) {
		return d.ImportStick(ctx, o)
	})
	server := serverIn(b.Dir)
	if server == "" && errors.Is(err, errNothingOnDrive) && len(provincejoin.AnswersOn(b.From)) > 0 {
		return node.Errorf(node.NotFound,
			"USB có câu trả lời cho một yêu cầu tham gia, mà lệnh này không nhận. "+
				"Nếu văn phòng này đang chờ nó, hãy chạy: vungxa join --stick %s --dir %s",
			"the USB drive has an answer to a request to join, which this command doesn't take; "+
				"if this office is waiting for it, run: vungxa join --stick %s --dir %s",
			osfile.Quote(b.From), osfile.Quote(b.Dir))
	}
	if server == "" || len(provincejoin.RequestsOn(b.From)) == 0 {
		return err
	}
	c.level = level.Of(server)
	advice := level.Errorf(node.NotFound,
		"USB có yêu cầu tham gia, mà lệnh này không nhận. Hãy chạy: vungxa {province} certify --dir %s --stick %s",
		"the USB drive has a request to join, which this command doesn't take; run: "+
			"vungxa {province} certify --dir %s --stick %s", osfile.Quote(b.Dir), osfile.Quote(b.From))
	if errors.Is(err, errNothingOnDrive) {
		return advice
	}
	c.warn("vungxa: %s", "vungxa: %s", explain(c, c.level.Select(advice)))
	return err
}

type bundleInspectCmd struct {
	From string `required:"" type:"existingdir" help:"The USB drive." vi:"USB."`
	carrying
}

// Run says what a stick holds.
func (b bundleInspectCmd) Run(ctx context.Context, c *console) error {
	at := atNode{ctx: ctx, console: c, dir: b.Dir, unlock: b.unlock, open: daemon.OpenSticks}
	found, err := ask(at, "bundle-inspect", usbdrive.Request{Path: b.From}, func(d *daemon.Daemon) (usbdrive.StickContents, error) { return d.InspectStick(ctx, b.From) }, nil)
	if err != nil {
		return err
	}
	if b.JSON {
		return json.NewEncoder(c.out).Encode(found)
	}
	requests, answers := provincejoin.RequestsOn(b.From), provincejoin.AnswersOn(b.From)
	for _, name := range requests {
		c.say("%s: yêu cầu tham gia.", "%s: a request to join.", name)
	}
	for _, name := range answers {
		c.say("%s: câu trả lời cho một yêu cầu tham gia.", "%s: an answer to a request to join.", name)
	}
	if len(found.Files)+len(requests)+len(answers) == 0 {
		c.say("USB không mang gì của chương trình này. Còn trống %s.", "The USB drive has no files from this program. %s are free.", c.bytes(uint64(found.Free)))
	}
	c.stickFiles(found.Files)
	return nil
}

// swapped has a stick worked on and says what came of it.
func (b carrying) swapped(ctx context.Context, c *console, job string, o usbdrive.Request, rest func(context.Context, *daemon.Daemon) (usbdrive.StickSwapped, error)) error {
	at := atNode{ctx: ctx, console: c, dir: b.Dir, unlock: b.unlock, open: daemon.OpenSticks}
	done, err := ask(at, job, o, func(d *daemon.Daemon) (usbdrive.StickSwapped, error) { return rest(ctx, d) }, nil)
	if err != nil {
		return err
	}
	imported := job == "bundle-import"
	outcome := notWritten(done, imported)
	if imported {
		if taken := notTaken(done.Files); taken != nil {
			if outcome != nil && !errors.Is(outcome, errRowsLeft) { // That one is explained with what was written.
				c.warn("%s", "%s", explain(c, outcome))
			}
			outcome = taken
		}
	}
	if b.JSON {
		return errors.Join(json.NewEncoder(c.out).Encode(done), outcome)
	}
	if imported {
		c.stickFiles(done.Files)
		c.say("Đã nhận %d lần lưu mới và %d biên nhận.", "Received: new saves %d, receipts %d.", done.Entries, done.Receipts)
		isTaken := func(f usbdrive.StickFile) bool { return f.State == string(bundle.Taken) }
		if done.Entries == 0 && slices.ContainsFunc(done.Files, isTaken) {
			c.say("Số này không tính các tệp đính kèm nhận từ USB.", "Attachments that were received aren't counted here.")
		}
	}
	if !imported && len(done.Written) == 0 {
		c.warn("Chưa ghi gì lên USB, vì không có máy nhận. Hãy kết nối trước (vungxa join), hoặc nêu máy bằng --for.",
			"Nothing was written, because there is no recipient. Join first (vungxa join), or name one with --for.")
	}
	for _, w := range done.Written {
		c.stickWritten(w, imported)
	}
	return outcome
}

func (c *console) stickFiles(files []usbdrive.StickFile) {
	for _, f := range files {
		says := c.text(f.Says.Text())
		if f.State == string(bundle.Ready) { // there is no button here
			says = c.text(node.Text{VI: "Gửi cho máy này; nhận bằng lệnh vungxa bundle import.", EN: "For this device; receive it with vungxa bundle import."})
		}
		c.say("%s  %s  %s", "%s  %s  %s", f.Name, c.bytes(uint64(f.Size)), says)
		if f.By != "" {
			c.say("    từ %s, phần %d, %d lần lưu", "    from %s, part %d, saves: %d", f.By, f.Part, f.Entries)
		}
		for _, name := range f.To {
			c.say("    gửi %s", "    for %s", name)
		}
		for _, why := range f.Refused {
			c.say("    không nhận: %s", "    not accepted: %s", c.text(why.Text()))
		}
	}
}

func (c *console) stickWritten(w usbdrive.StickWritten, imported bool) {
	_, bad := w.Problem.Get()
	switch {
	case bad && imported && w.ReadOnly:
		c.say("Gửi %s: chưa để lại được biên nhận vì USB bị khóa ghi; nó đi ở lần ghi USB sau, hoặc khi có đường truyền. Muốn ghi ngay thì gạt chốt khóa ghi rồi chạy lại lệnh này.",
			"For %s: no receipt was written, because the USB drive is write-protected; it goes with the next USB drive, or over a connection. To write it now, move the USB drive's switch and run this again.", w.Name)
	case len(w.Files) == 0 && (bad || w.More || len(w.Withheld) > 0):
	case len(w.Files) == 0:
		c.say("Gửi %s: không có gì mới.", "For %s: nothing new.", w.Name)
	case w.Entries == 0 && w.Attachments == 0:
		c.say("Gửi %s: biên nhận, không có lần lưu nào mới.", "For %s: receipts only, no new saves.", w.Name)
	default:
		c.say("Gửi %s: %d lần lưu trong %d gói dữ liệu, %s. Chỉ tính là đang trên đường đi, cho tới khi biên nhận về.",
			"For %s: saves %d, bundles %d, %s. They count as on their way until the receipt comes back.", w.Name, w.Entries, len(w.Files), c.bytes(uint64(w.Bytes)))
	}
	if w.Attachments > 0 {
		c.say("    cùng %d tệp đính kèm", "    attachments: %d", w.Attachments)
	}
	for _, why := range w.Withheld {
		c.say("Gửi %s: %s", "For %s: %s", w.Name, c.text(node.Text(why)))
	}
	if w.More && !bad {
		c.say("Chưa đủ chỗ cho tất cả. Cắm USB khác rồi chạy lại với --go-on.", "Not everything fitted. Plug in another USB drive and run this again with --go-on.")
	}
}

// notWritten is why nothing, or not everything, was written for one of the readers. What is imported is taken
// in whether its receipt can be left on the stick or not.
func notWritten(done usbdrive.StickSwapped, imported bool) error {
	var vi, en []string
	for _, w := range done.Written {
		if why, bad := w.Problem.Get(); bad && !(imported && w.ReadOnly) {
			vi, en = append(vi, "Gửi "+w.Name+": "+why.VI), append(en, "for "+w.Name+": "+why.EN)
		}
	}
	if len(vi) == 0 && slices.ContainsFunc(done.Written, func(w usbdrive.StickWritten) bool { return len(w.Withheld) > 0 }) {
		return errRowsLeft
	}
	if len(vi) == 0 {
		return nil
	}
	return &node.Error{Code: node.Unavailable, Message: node.Text{VI: strings.Join(vi, "\n"), EN: strings.Join(en, "\n")}}
}

// What an import ends with, by the states of the files: what is damaged, and what was
// left out though it is in order.
var (
	stickDamage = []bundle.State{bundle.Short, bundle.Altered, bundle.Partial, bundle.Unread, bundle.Stuck}
	stickLeft   = []bundle.State{bundle.Refused, bundle.Stranger, bundle.NoRoom, bundle.Unknown, bundle.Irregular}
	stickTaken  = []bundle.State{bundle.Taken, bundle.Waiting, bundle.Arrived}
)

// notTaken is why an import isn't all that the stick was brought for.
func notTaken(files []usbdrive.StickFile) error {
	any := func(states []bundle.State) bool {
		return slices.ContainsFunc(files, func(f usbdrive.StickFile) bool { return slices.Contains(states, bundle.State(f.State)) })
	}
	refused := slices.ContainsFunc(files, func(f usbdrive.StickFile) bool { return len(f.Refused) > 0 })
	switch {
	case any(stickDamage):
		return errDamage
	case refused || any(stickLeft):
		return errRowsLeft
	case any(stickTaken):
		return nil
	}
	return errNothingOnDrive
}

var errNothingOnDrive = node.Errorf(node.NotFound,
	"USB không mang gì cho máy này.", "the USB drive has nothing for this device")
