package officejoin

import (
	"errors"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/sync/join"
)

// ErrNoWords is returned for a verdict on words when none are being compared.
var ErrNoWords = node.Errorf(node.Conflict,
	"Không có từ nào đang chờ so: máy kia đã ngắt. Hãy gõ lại mã trên máy đó.",
	"there are no words to compare: the other machine has gone; type the code there again")

// ErrNeedsSheet is returned when the office shares no sheet. The same code works again after [Newcomer.UseSheet].
var ErrNeedsSheet = node.Errorf(node.Conflict,
	"Để được bảo vệ, máy mới cần có tờ khôi phục của riêng nó.",
	"the new machine needs a recovery sheet of its own in order to be protected")

var errRealOffice = node.Errorf(node.Forbidden,
	"Máy tập huấn không vào được văn phòng thật. Để thêm một máy thật, hãy chạy máy đó không có --practice.",
	"a practice machine can't join a real office; to add a real machine, start it without --practice")

var errWordsDiffer = node.Errorf(node.Forbidden,
	"Bốn từ không giống nhau: có thể có máy lạ chen vào giữa. Mã này đã bị hủy. Hãy lấy mã mới và thử lại; "+
		"nếu vẫn khác, hãy thêm máy bằng USB.",
	"the four words differ: a strange machine may stand between the two. The code is void. "+
		"Get a new one and try again; if they still differ, add the machine by USB drive")

// Errors that are shown on the inviter.
var (
	errNoOfficeKey = node.Errorf(node.Unavailable,
		"Máy mới được mời từ máy đã lập văn phòng: khóa của văn phòng nằm ở đó. Hãy bấm Thêm máy trên máy ấy.",
		"machines are invited from the one that founded the office: its key is there; invite from that machine")
	errExpired = node.Errorf(node.Unavailable, "Mã đã hết hạn (10 phút) mà chưa máy nào vào. Hãy lấy mã mới.",
		"the code's 10 minutes are over, and no machine has joined; get a new one")
	errDisconnected = node.Errorf(node.Unavailable, "Máy kia đã ngắt giữa chừng. Hãy gõ lại mã trên máy đó.",
		"the other machine has gone; type the code there again")
	errMayReturn = node.Errorf(node.Unavailable,
		"Máy kia đã ngắt. Nếu nó đang hiện tờ khôi phục, hãy làm xong ở đó rồi nó sẽ tự nối lại. "+
			"Nếu không, hãy gõ lại mã trên máy đó.",
		"the other machine has hung up. If it shows its recovery sheet, finish that there, and it connects again; "+
			"otherwise type the code there again")
	errRevoked = node.Errorf(node.Forbidden,
		"Máy này đã bị cắt vì được báo mất, nên không vào lại được. "+
			"Hãy xóa thư mục dữ liệu của nó rồi thêm nó như một máy mới.",
		"this machine was revoked as lost, and can't come back; remove its directory, and add it as a new one")
	errWrongDriveCode = node.Errorf(node.Invalid,
		"Mã không khớp với tệp trên USB. Hãy xem lại 12 chữ và số trên máy mới và gõ lại.",
		"the code doesn't fit the file on the USB drive; look at the 12 letters and digits on the new machine "+
			"and type them again")
	errNoRequest = node.Errorf(node.NotFound,
		"Không thấy USB nào có tệp của máy mới. Trên máy mới, hãy cắm USB và bấm “Dùng USB” trước, "+
			"rồi mang USB đó sang đây.",
		"no USB drive has the new machine's file; on the new machine plug in a USB drive and press "+
			"“Use a USB drive” first, then bring it here")
)

// Errors that are shown on the newcomer.
var (
	errMalformedCode = node.Errorf(node.Invalid,
		"Mã gồm 8 chữ và số, không có 0, 1, I, L, O. Hãy xem lại mã trên máy kia và gõ lại.",
		"a code has 8 letters and digits, and no 0, 1, I, L or O; look at the other machine and type it again")
	errInviterNotFound = node.Errorf(node.NotFound,
		"Không tìm thấy máy kia trên mạng của văn phòng. Hãy xem hai máy có cùng mạng không, "+
			"rồi gõ cả địa chỉ ghi dưới mã trên máy kia.",
		"the other machine wasn't found on the office's network; see that both are on the same one, "+
			"and type the address that stands under the code there as well")
	errKeepsBreaking = node.Errorf(node.Unavailable,
		"Đường truyền tới máy kia cứ bị ngắt. Hãy xem dây mạng hoặc Wi-Fi rồi thử lại với cùng mã đó.",
		"the connection to the other machine keeps breaking; look at the cable or the Wi-Fi, "+
			"and try again with the same code")
	errNotDrive = node.Errorf(node.Invalid, "Đó không phải là USB. Hãy chọn USB đã cắm.",
		"that isn't a USB drive; choose one that is plugged in")
)

func errClocksDiffer(ours, theirs time.Time) error {
	const layout = "02/01/2006 15:04"
	return node.Errorf(node.Invalid,
		"Đồng hồ hai máy lệch nhau: máy này là %[1]s, máy kia là %[2]s. "+
			"Hãy chỉnh lại máy sai trong cài đặt ngày giờ của nó, rồi thử lại.",
		"the two clocks differ: it is %[1]s here and %[2]s there; set the wrong one right, and try again",
		ours.Format(layout), theirs.Format(layout))
}

func errDamagedAnswer(err error) error {
	return node.Errorf(node.Damaged,
		"Tệp trả lời trên USB hỏng hoặc bị sửa (%w). Hãy làm lại từ đầu trên máy của văn phòng.",
		"the answer on the USB drive is damaged, or was changed (%w); do it again at the office's machine", err)
}

// refusals explain the inviter's codes of refusal.
var refusals = map[uint64]error{
	join.RefusedUsed: node.Errorf(node.Conflict, "Một máy khác đã vào bằng mã này. Hãy lấy mã mới trên máy kia.",
		"another machine has joined by this code; get a new one"),
	join.RefusedBusy: node.Errorf(node.Conflict, "Máy kia đang so từ với một máy khác. Hãy chờ một lát rồi thử lại.",
		"the other machine is comparing words with yet another one; wait a moment and try again"),
	join.RefusedDifferent: errWordsDiffer,
	join.RefusedFailed: node.Errorf(node.Unavailable, "Máy kia chưa thêm được máy này; lý do hiện trên máy đó.",
		"the other machine couldn't add this one, and says why itself"),
}

// channelRefusal explains why the other end refused the channel. It returns nil for any other error.
func channelRefusal(err error) error {
	switch {
	case errors.Is(err, join.ErrUnknown), errors.Is(err, join.ErrWrong):
		return node.Errorf(node.NotFound,
			"Máy kia không mời bằng mã này: mã gõ sai, đã dùng, hoặc đã quá 10 phút. "+
				"Hãy bấm Thêm máy trên máy kia để lấy mã mới.",
			"the other machine doesn't invite by this code: it is mistyped, was used, or is older than 10 minutes; "+
				"get a new one there")
	case errors.Is(err, join.ErrVoid):
		return node.Errorf(node.RateLimited,
			"Mã này đã bị thử sai quá nhiều lần nên không dùng được nữa. Hãy lấy mã mới trên máy kia.",
			"this code was tried wrongly too often; get a new one on the other machine")
	case errors.Is(err, join.ErrBusy):
		return node.Errorf(node.Unavailable, "Máy kia đang bận. Hãy thử lại sau một phút.",
			"the other machine is busy; try again in a minute")
	case errors.Is(err, join.ErrFormat):
		return node.Errorf(node.Invalid,
			"Hai máy chạy hai phiên bản chương trình khác nhau. "+
				"Hãy cài cùng một phiên bản mới nhất trên cả hai, rồi thử lại.",
			"the two machines run different versions of the program; "+
				"install the same newest one on both, and try again")
	case errors.Is(err, join.ErrNotJoined):
		return node.Errorf(node.NotFound,
			"Ở địa chỉ đó là một chương trình khác, không phải Vùng Xa. Hãy xem lại địa chỉ ghi dưới mã.",
			"another program answers at that address; look at the one under the code again")
	}
	return nil
}

// isBrokenConnection reports whether connecting again may help after an error.
func isBrokenConnection(err error) bool {
	return node.CodeOf(err) == node.Internal && channelRefusal(err) == nil
}

// explain turns an error of the connection into advice for a person.
func explain(err error) error {
	if err == nil || node.CodeOf(err) != node.Internal {
		return err
	}
	if refusal := channelRefusal(err); refusal != nil {
		return refusal
	}
	if errors.Is(err, join.ErrUnreachable) {
		return node.Errorf(node.NotFound,
			"Không gọi được máy kia: địa chỉ gõ sai, mã đã hết hạn, máy đã tắt, hoặc tường lửa của nó chặn. "+
				"Hãy xem máy đó có còn hiện mã không, rồi thử lại.",
			"the other machine can't be called: the address is wrong, the code is over, the machine is off, or its "+
				"firewall is in the way; see whether it still shows the code, and try again")
	}
	return node.Errorf(node.Unavailable,
		"Đường truyền tới máy kia bị ngắt giữa chừng. Hãy thử lại với cùng mã đó. (%w)",
		"the connection to the other machine broke; try again with the same code (%w)", err)
}
