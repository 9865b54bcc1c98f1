package usbdrive

import (
	"cmp"
	"errors"
	"io/fs"
	"slices"
	"strings"
	"syscall"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/sync/bundle"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// OwnDisk warns that a path isn't on a USB drive but on the node's own disk. What is written there goes nowhere,
// although it counts as on its way.
var OwnDisk = node.Text{
	VI: "Chú ý: đường dẫn này nằm cùng ổ đĩa với dữ liệu (hoặc USB chưa được gắn vào đó). " +
		"Những gì ghi ở đó vẫn còn trên " +
		"máy này: hãy chọn đúng USB, hoặc tự chép các tệp đi.",
	EN: "Note: this path is on the node's own disk (or the USB drive is not mounted there). What is written there is " +
		"still on this machine: choose the USB drive, or copy the files from there yourself.",
}

// Explain turns a drive's error into one that tells the user what to do. The system's error stays in the chain, for
// the log. An error that has a message already, or that is unknown, is returned as it is.
func Explain(err error) error {
	if node.CodeOf(err) != node.Internal {
		return err
	}
	for _, e := range explanations {
		if e.matches(err) {
			return &node.Error{Code: e.code, Message: e.text, Err: err}
		}
	}
	return err
}

func isOneOf(targets ...error) func(error) bool {
	return func(err error) bool {
		return slices.ContainsFunc(targets, func(target error) bool { return osfile.IsError(err, target) })
	}
}

func isOutOfScope(err error) bool {
	var refusal *reconcile.Refusal
	return errors.Is(err, identity.ErrScope) || errors.As(err, &refusal) && refusal.Code == reconcile.Scope
}

// explanations are tried in order.
var explanations = []struct {
	matches func(error) bool
	code    node.Code
	text    node.Text
}{
	{isOneOf(drivefs.ErrStalled), node.Unavailable, node.Text{
		VI: "USB không trả lời. Hãy rút ra cắm lại rồi làm lại, hoặc dùng USB khác.",
		EN: "The USB drive doesn't answer. Plug it in again and retry, or use another one.",
	}},
	{isOneOf(bundle.ErrFull), node.TooLarge, node.Text{
		VI: "USB hết chỗ, chưa ghi được gì. Hãy xóa bớt tệp khác trên đó, hoặc dùng USB lớn hơn.",
		EN: "The USB drive is full, and nothing was written. Remove other files from it, or use a larger one.",
	}},
	{isOneOf(bundle.ErrReadOnly), node.Forbidden, node.Text{
		VI: "Không ghi được lên USB: nó bị khóa ghi, hoặc thuộc người dùng khác. Hãy gạt chốt khóa ghi trên USB, " +
			"hoặc dùng USB khác, rồi làm lại. Những gì USB mang tới thì vẫn nhận được.",
		EN: "The USB drive can't be written to: it is write-protected, or belongs to another user. " +
			"Move its switch or use another USB drive, and try again. What it brings can still be received.",
	}},
	{isOneOf(bundle.ErrNoKey), node.Invalid, node.Text{
		VI: "Chứng thư của máy này hoặc máy kia được cấp trước khi có cách mang bằng USB. Hãy đề nghị tỉnh cấp lại " +
			"chứng thư.",
		EN: "The certificate of this device or of the other is too old for USB drives. Have it issued again.",
	}},
	{isOutOfScope, node.Forbidden, node.Text{
		VI: "Máy kia không có quyền đọc dữ liệu của máy này.",
		EN: "The other device isn't allowed to read anything that this one holds.",
	}},
	{isOneOf(bundle.ErrNotDirectory), node.Invalid, node.Text{
		VI: "Đường dẫn đó là một tệp, không phải thư mục. Hãy viết đường dẫn tới thư mục gốc của USB, chẳng hạn " +
			"/media/ten/USB hay E:\\.",
		EN: "That path is a file, not a directory. Write the path of the USB drive's root, such as " +
			"/media/name/USB or E:\\.",
	}},
	{isOneOf(fs.ErrNotExist, syscall.ENOTDIR), node.NotFound, node.Text{
		VI: "Không thấy USB ở đường dẫn đó. Hãy cắm lại và chọn lại.",
		EN: "There is no USB drive at that path. Plug it in again and choose again.",
	}},
	{isOneOf(fs.ErrPermission), node.Forbidden, node.Text{
		VI: "Không đọc được USB: nó thuộc người dùng khác của máy tính này. Hãy rút ra và cắm lại với tài khoản đang " +
			"dùng, hoặc dùng USB khác.",
		EN: "The USB drive can't be read: it belongs to another user of this computer. Pull it out and " +
			"plug it in again as the user who is signed in, or use another.",
	}},
	{isOneOf(syscall.EIO), node.Damaged, node.Text{
		VI: "USB báo lỗi khi đọc hoặc ghi; có lẽ đã bị rút ra hoặc hỏng. Hãy cắm lại hoặc dùng USB khác.",
		EN: "The USB drive gives errors; perhaps it was pulled out, or is broken. Plug it in again or use another.",
	}},
}

// describeExport returns the view model of what was written for some recipients.
func (s *Service) describeExport(to []crdt.Device, e bundle.Exported, err error) StickWritten {
	var ids []string
	for _, device := range to {
		ids = append(ids, device.String())
	}
	written := StickWritten{
		Device: strings.Join(ids, ","), Name: strings.Join(s.names(to), ", "),
		Files: e.Files, Bytes: e.Bytes, Entries: e.Entries, Attachments: e.Whole, More: e.More,
	}
	for _, why := range e.Withheld {
		written.Withheld = append(written.Withheld, jsontype.Label(node.Text(why)))
	}
	if err != nil {
		written.Problem, written.ReadOnly = jsontype.Reason(Explain(err)), errors.Is(err, bundle.ErrReadOnly)
	}
	return written
}

// describeFiles returns the view models of the files on a drive.
func (s *Service) describeFiles(files []bundle.File) []StickFile {
	views := make([]StickFile, len(files))
	for i, f := range files {
		view := StickFile{
			Name: f.Name, Size: f.Size, ModifiedMS: f.Modified.UnixMilli(),
			State: string(f.State), Says: jsontype.Label(s.stateText(f.State)),
			To: s.names(f.To), Readers: f.Readers, Last: f.Last, Entries: f.Entries,
		}
		if f.By != (crdt.Device{}) {
			view.By, view.Part = cmp.Or(s.cfg.DeviceName(f.By), f.By.String()), f.Part+1
		}
		if f.Refusal != nil {
			view.Refused = append(view.Refused, jsontype.Label(node.Text(f.Refusal.Reason)))
		}
		for _, refused := range f.Took.Answer.Refused {
			if reason := jsontype.Label(node.Text(refused.Refusal.Reason)); !slices.Contains(view.Refused, reason) {
				view.Refused = append(view.Refused, reason)
			}
		}
		views[i] = view
	}
	return views
}

// stateText explains a file's state. An office encrypts its files only for the members that it has heard of, so a
// server that isn't the only one also says how to introduce itself.
func (s *Service) stateText(state bundle.State) node.Text {
	text, self := stateTexts[state], s.cfg.Self
	isOther := func(c identity.Claims) bool { return c.Role == identity.RoleHub && c.Device != self.Claims.Device }
	if state == bundle.Foreign && self.Claims.Role == identity.RoleHub &&
		slices.ContainsFunc(self.Directory.All(), isOther) {
		text.VI += " Nếu nơi gửi chưa biết máy chủ này, hãy ghi USB cho nơi đó tại đây trước. Nơi đó nhận xong rồi " +
			"ghi lại USB thì máy chủ này đọc được."
		text.EN += " If its office doesn't know this server yet, write a drive for that office here first. Once the " +
			"office has received it and written the drive again, this server can read it."
	}
	return text
}

// stateTexts explain each state of a file, and what to do about it.
var stateTexts = map[bundle.State]node.Text{
	bundle.Ready: {
		VI: "Gửi cho máy này; bấm nút để nhận, nếu chưa nhận.",
		EN: "For this device; press the button to receive it, unless you already have.",
	},
	bundle.Taken: {VI: "Đã nhận.", EN: "Received."},
	bundle.Waiting: {
		VI: "Thiếu phần trước nó; đã giữ lại ở máy này, chờ phần kia tới.",
		EN: "An earlier part is missing; this one is kept here until that arrives.",
	},
	bundle.NoRoom: {
		VI: "Thiếu phần trước nó, và máy này đã giữ nhiều phần đang chờ; hãy mang lại tệp này sau.",
		EN: "An earlier part is missing, and too many parts are waiting here already; bring this file again later.",
	},
	bundle.Refused: {VI: "Không nhận được.", EN: "Not accepted."},
	bundle.Ours:    {VI: "Do máy này ghi, chưa có biên nhận.", EN: "Written by this device; on its way."},
	bundle.Arrived: {
		VI: "Do máy này ghi; không cần mang đi nữa, nên đã xóa khỏi USB.",
		EN: "Written by this device; it no longer has to be carried, so it was removed from the USB drive.",
	},
	bundle.Foreign: {
		VI: "Gửi cho máy khác, hoặc bị hỏng; máy này không đọc được và để nguyên.",
		EN: "For another device, or damaged; this one can't read it and leaves it as it is.",
	},
	bundle.Partial: {
		VI: "Ghi dở: USB bị rút khi đang ghi. Bỏ qua; nơi gửi sẽ ghi lại.",
		EN: "Half written, because the USB drive was pulled out. Skipped; its sender will write it again.",
	},
	bundle.Short: {
		VI: "Thiếu phần cuối của tệp. Bỏ qua; nơi gửi sẽ ghi lại.",
		EN: "The end of the file is missing. Skipped; its sender will write it again.",
	},
	bundle.Altered: {
		VI: "Bị hỏng hoặc bị sửa trên đường đi; không nhận gì từ tệp này. Nơi gửi sẽ ghi lại.",
		EN: "Damaged or altered on the way, so nothing in it was accepted. Its sender will write it again.",
	},
	bundle.Unknown: {
		VI: "Không phải tệp của chương trình này, hoặc của phiên bản mới hơn. Bỏ qua.",
		EN: "Not a file from this program, or from a newer version. Skipped.",
	},
	bundle.Irregular: {
		VI: "Không phải tệp thường (liên kết hay thư mục). Bỏ qua.",
		EN: "Not a regular file (a link or a directory). Skipped.",
	},
	bundle.Stranger: {
		VI: "Máy ghi tệp này chưa có chứng thư được máy này tin cậy; không nhận.",
		EN: "This device trusts no certificate of the device that wrote it; not accepted.",
	},
	bundle.Unread: {VI: "USB báo lỗi khi đọc tệp này.", EN: "The USB drive gives an error when this file is read."},
	bundle.Stuck: {
		VI: "Phần này đang chờ ở máy này, không phải trên USB, và ổ đĩa của máy báo lỗi khi đọc. Vẫn giữ, lần sau " +
			"đọc lại. Nếu vẫn vậy, ổ đĩa có lẽ đang hỏng: hãy nhờ nơi gửi ghi lại, rồi xóa tệp này khỏi thư mục " +
			"waiting của nút.",
		EN: "This part is waiting on this device, not on the USB drive, and the device's disk gives an error when " +
			"reading it. It is kept and tried again next time. If this continues, the disk may be failing: have its " +
			"sender write it again, and delete this file from the directory waiting inside the node's.",
	},
}
