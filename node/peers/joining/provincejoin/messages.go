package provincejoin

import (
	"errors"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/sync/join"
)

// Why a machine can't join.
var (
	errCentre = node.Errorf(node.Conflict, "Đây là máy chủ trung ương; nó không vào nơi nào khác.",
		"this is the centre's server; it joins nobody")
	errProvinceServer = node.Errorf(node.Conflict, "Đây là máy chủ của tỉnh; chỉ văn phòng xã mới kết nối với tỉnh.",
		"this is a province's server; only offices of communes join a province")
	errNoCentre = node.Errorf(node.Conflict,
		"Máy chủ của Đảng và của Mặt trận không kết nối với trung ương hay máy chủ nào khác.",
		"a server of the Party or the Front joins neither the centre nor any other server")
	errNoOfficeKey = node.Errorf(node.Forbidden,
		"Khóa của văn phòng không ở máy này. Hãy gõ mã trên máy chính của văn phòng. Nếu máy đó đã mất, "+
			"hãy xin tỉnh một thư mời mới, lập văn phòng trên một máy mới (vungxa new), rồi gõ mã ở đó: "+
			"hồ sơ tự về từ tỉnh.",
		"the office's key isn't on this machine; type the code on the office's main machine. If that is lost, "+
			"ask the province for a new invitation, found the office on a new machine (vungxa new) and type the "+
			"code there: the records come back from the province")
)

// What is wrong with the text that was typed.
var (
	errNoCode    = node.Errorf(node.Conflict, "Hãy gõ mã trên thư mời trước.", "type the code of the invitation first")
	errNoAddress = node.Errorf(node.Invalid, "Hãy gõ cả phần địa chỉ đứng trước dấu gạch chéo, như trên thư mời.",
		"type the address before the slash too, as it stands on the letter")
	errMalformedCode = node.Errorf(node.Invalid,
		"Mã sau dấu gạch chéo có %d chữ và không có 0, 1, I, L, O. Hãy so lại với thư mời.",
		"the code after the slash has %d letters and no 0, 1, I, L or O; compare it with the letter", join.Long)
	errNotProvince = level.Errorf(node.Invalid,
		"Ở địa chỉ đó không phải máy chủ Vùng Xa của {tỉnh}. Hãy so lại phần địa chỉ với thư mời.",
		"what answers at that address isn't {a province}'s server; compare the address with the invitation")
)

// channelRefusal explains why the channel was refused before the province read the request. It returns nil for any
// other error, such as a broken connection.
func channelRefusal(err error) error {
	switch {
	case errors.Is(err, join.ErrUnknown):
		return level.Errorf(node.NotFound,
			"Máy chủ ở địa chỉ đó không biết mã này. Hãy so lại từng chữ với thư mời. Nếu đúng, thư là của {tỉnh} "+
				"khác: hãy xin {tỉnh} mình thư mời mới.",
			"the server at that address doesn't know this code; compare each letter with the invitation. If they are "+
				"right, it is another {province}'s: ask your own for a new one")
	case errors.Is(err, join.ErrWrong):
		return node.Errorf(node.Forbidden, "Mã gõ sai. Hãy so lại từng chữ với thư mời.",
			"the code is mistyped; compare each letter with the invitation")
	case errors.Is(err, join.ErrVoid):
		return level.Errorf(node.RateLimited,
			"Mã này đã bị gõ sai quá nhiều lần nên không dùng được nữa. Hãy xin {tỉnh} thư mời mới.",
			"this code was mistyped too often and can't be used any more; ask the {province} for a new invitation")
	case errors.Is(err, join.ErrFormat):
		return level.Errorf(node.Conflict, "Chương trình ở đây và ở {tỉnh} khác phiên bản. Hãy cập nhật máy cũ hơn.",
			"the programs here and at the {province} have different versions; update the older one")
	case errors.Is(err, join.ErrNotJoined):
		return errNotProvince
	}
	return nil
}

func errForeignProvince(answered, commune, own string) error {
	return level.Errorf(node.Forbidden,
		"Mã này dẫn tới %s, còn %s thuộc %s. {Văn phòng} không vào, và không có gì được gửi đi. Hãy gọi điện hỏi "+
			"{tỉnh} mình về thư mời này.",
		"this code leads to %s, but %s belongs to %s; the {office} hasn't joined, and nothing was sent. Telephone "+
			"your {province} about this invitation", answered, commune, own)
}

func errAlreadyJoined(joined, answered string) error {
	return level.Errorf(node.Conflict, "{Văn phòng} này đã tham gia %s rồi. Mã này là của %s.",
		"this {office} has joined %s already; this code is from %s", joined, answered)
}

func errNoOffer(province string) error {
	return node.Errorf(node.Conflict, "Không có câu trả lời nào của %s đang chờ ở đây. Hãy tải lại trang.",
		"no answer of %s waits here; load the page again", province)
}

var textAwaitingDrive = node.Text{
	VI: "Yêu cầu đang ở trên USB. Khi USB từ tỉnh về, hãy cắm vào đây và bấm nút.",
	EN: "The request is on the USB drive. When it is back from the province, plug it in here and press the button.",
}

func textAwaitingKey(l level.Level) node.Text {
	return l.Textf(
		"{Tỉnh} đã nhận được yêu cầu, và còn phải chứng nhận. {Văn phòng} cứ làm việc như thường; "+
			"máy này tự hỏi lại. Sau đó hãy xem lại ở đây (hoặc vungxa join): có thể còn phải đồng ý.",
		"The {province} has the request and still has to certify it. The {office} goes on as always; this machine "+
			"asks again by itself. Look here again afterwards (or run vungxa join): you may still have to agree.")
}

func textUnreachable(l level.Level, address string, cause error) node.Text {
	var otherWay node.Text
	if l == level.Province { // The centre is joined only over the network.
		otherWay = node.Text{VI: "; hoặc dùng USB", EN: "; or use a USB drive"}
	}
	text := l.Textf("Chưa gọi được máy chủ của {tỉnh} ở %s. Máy này tự gọi lại%s.",
		"The {province}'s server at %s can't be reached yet. This machine calls again by itself%s.", address, otherWay)
	if why, known := connections.Explain(cause); known {
		text = node.Text{VI: text.VI + " " + why.VI, EN: text.EN + " " + why.EN}
	}
	return text
}

// textConfirm asks whether the office with a code is to join.
func textConfirm(office, province string) node.Text {
	if packs.Organisation(office) != "" {
		return node.Textf("Kết nối với %s? Quản trị viên của máy chủ đó đọc được mọi sổ của văn phòng này, kể cả ý "+
			"kiến của nhân dân. Không nhập bí mật nhà nước.",
			"Join %s? That server's administrator can read all of this office's records, including citizens' "+
				"opinions. Enter no state secrets.", province)
	}
	return node.Textf("Kết nối với %s? Hồ sơ của văn phòng này sẽ được gửi tới đó.",
		"Join %s? This office's records will go to it.", province)
}

func textClocksDiffer(l level.Level, ours, theirs time.Time) node.Text {
	return l.Textf(
		"Máy này đang ghi ngày %s, còn máy chủ của {tỉnh} ghi ngày %s. Hãy chỉnh lại ngày giờ của máy sai.",
		"This machine says that it is %s, and the {province}'s server %s. Set the clock of the one that is wrong.",
		ours.Format("02/01/2006"), theirs.Format("02/01/2006"))
}
