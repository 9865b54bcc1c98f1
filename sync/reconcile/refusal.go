package reconcile

import (
	"fmt"
	"strings"
)

// Code is the reason for refusing a session or an item. Codes are part of the protocol.
type Code uint

// The reasons for refusing a session or an item.
const (
	Format      Code = 1  // a version of the protocol that is too old
	Malformed   Code = 2  // not the canonical encoding of a message
	TooLarge    Code = 3  // a frame over MaxFrame
	Unknown     Code = 4  // a message type that this format doesn't have
	Order       Code = 5  // a message that has no place in this state
	Certificate Code = 6  // missing, or not by the pinned authority
	PeerKey     Code = 7  // the certificate of another connection key
	Scope       Code = 8  // outside the scopes of a certificate, or of the session
	Seal        Code = 9  // not the signature of the log's device
	Chain       Code = 10 // entries that don't follow each other, or leave a gap
	Fork        Code = 11 // another history of a log than the one that is held
	Receipt     Code = 12 // not the signature of the receipt's signer
	Unheld      Code = 13 // a receipt that names what its reader doesn't hold
	Limit       Code = 14 // more logs, signers or certificates than are kept
	Unwelcome   Code = 15 // not the device that is expected here
	Cut         Code = 16 // the operator has closed the connection
	Unavailable Code = 17 // the refuser itself can't store or read now
	Ended       Code = 18 // an entry past its device's revocation
	Budget      Code = 19 // the session has used up its allowance
	Missing     Code = 20 // an attachment that the refuser doesn't hold
	Unproven    Code = 21 // a checkpoint that most of the hub's group haven't signed
	Compacted   Code = 22 // the sender has compacted these entries; get them from the hub
	Revoked     Code = 23 // the refused device is revoked
	TooLong     Code = 24 // a long segment, which the receiver doesn't take yet
	Unreadable  Code = 25 // entries or a seal that the sender can't read
	Outdated    Code = 26 // a long segment, which the refused side's release can't send
)

// WhereDiskFull is the place of an [Unavailable] refusal whose cause is the refuser's full disk.
const WhereDiskFull = "disk full"

// Text is a message for people, in Vietnamese and English.
type Text struct {
	VI, EN string
}

var texts = map[Code]Text{
	Format:      {"Máy kia dùng phiên bản giao thức đã cũ; hãy cập nhật máy kia.", "The other machine speaks an old version of the protocol; update the other machine."},
	Malformed:   {"Dữ liệu nhận được không đúng khuôn dạng.", "What was received is not a message of the protocol."},
	TooLarge:    {"Thông điệp nhận được quá lớn.", "The message received is too large."},
	Unknown:     {"Loại thông điệp nhận được không có trong giao thức.", "The protocol has no message of the type received."},
	Order:       {"Thông điệp nhận được không đúng lúc.", "The message received has no place at this point."},
	Certificate: {"Chứng thư thiết bị không có, hoặc không do cơ quan mà máy này tin cậy cấp.", "The device's certificate is missing, or is not from the authority that this machine trusts."},
	PeerKey:     {"Chứng thư thiết bị thuộc về một khóa kết nối khác.", "The device's certificate belongs to another connection key."},
	Scope:       {"Thiết bị không được phép trong phạm vi dữ liệu này.", "The device is not certified for this scope of data."},
	Seal:        {"Dấu niêm phong không phải của thiết bị ghi nhật ký.", "The seal is not that of the device whose log it is."},
	Chain:       {"Đoạn nhật ký không nối được với phần máy này đang giữ.", "The piece of a log does not fit what this machine holds."},
	Fork:        {"Máy này giữ một lịch sử khác của nhật ký; hai bên sẽ thống nhất khi gặp máy của tỉnh.", "This machine holds another history of the log; the two will agree once they have met the province."},
	Receipt:     {"Biên nhận không mang chữ ký của thiết bị đã ký.", "The receipt does not carry its signer's signature."},
	Unheld:      {"Biên nhận nêu dữ liệu mà máy này không giữ.", "The receipt names data that this machine does not hold."},
	Limit:       {"Nhiều nhật ký, thiết bị hoặc chứng thư hơn mức cho phép.", "There are more logs, devices or certificates than allowed."},
	Unwelcome:   {"Thiết bị này không phải là thiết bị được chờ ở đây.", "This device is not the one expected here."},
	Cut:         {"Người vận hành đã ngắt đường nối này.", "The operator has cut this line."},
	Ended:       {"Thiết bị ghi mục này đã bị thu hồi trước đó; mục này không được nhận.", "The device that wrote this entry was revoked before it; the entry is not taken."},
	Budget:      {"Đã dùng hết hạn mức dữ liệu hoặc thời gian của lần kết nối này; phần còn lại sẽ gửi ở lần sau.", "This contact has used up the data or time that it is allowed; the rest is sent at the next one."},
	Missing:     {"Máy này không giữ tệp đính kèm được hỏi.", "This machine does not hold the attachment asked for."},
	Unproven:    {"Điểm kiểm tra không mang chữ ký của đa số máy chủ trong cụm hiện nay nên không được tin.", "The checkpoint isn't signed by most machines of the hub's present group, so it is not believed."},
	Compacted:   {"Máy này đã dọn phần cũ của nhật ký mà mọi nơi còn liên lạc đều đã nhận; máy kia cần lấy phần đó từ tỉnh.", "This machine has compacted the older part of the log, which all that are in touch had acknowledged; the other one has to get it from the province."},
	Revoked:     {"Thiết bị bị từ chối đã bị thu hồi, nên không được gửi hay nhận dữ liệu nữa.", "The device that was refused is revoked: nothing is sent to it or taken from it any more."},
	TooLong: {
		"Sau khi xóa dữ liệu cá nhân, một số lần lưu trở nên quá lớn đối với bản cũ. Hãy đề nghị cập nhật máy kia " +
			"(ở tỉnh: mọi máy chủ).",
		"After personal data were erased, some saves are too large for older releases. Ask for the other machine " +
			"to be updated (at a province, all its servers).",
	},
	Unreadable: {
		"Một phần lịch sử trên máy này bị hỏng nên chưa gửi được. Hãy kiểm tra và sửa kho dữ liệu.",
		"A part of the history is damaged on this machine, so it can't be sent. Verify and repair the store.",
	},
	Outdated: {
		"Sau khi xóa dữ liệu cá nhân, một số lần lưu trở nên quá lớn đối với bản này. Chúng sẽ tự đi sau khi máy " +
			"này được cập nhật; không cần lưu lại.",
		"After personal data were erased, some saves are too large for this release. They go by themselves once " +
			"this machine is updated; nothing has to be saved again.",
	},
	Unavailable: {"Máy chưa đọc hoặc lưu được dữ liệu lúc này; sẽ tự thử lại.", "The machine can't read or store data just now; it will try again by itself."},
}

// Refusal is the error with which one side refuses a session or an item.
type Refusal struct {
	Code   Code
	Reason Text
	Where  string // the place: a message, a log and seq, a device; no personal data
	Remote bool   // the other side refused, and wrote Where
}

// Refuse returns a refusal by this side. where is a format string, whose result is truncated to MaxWhere bytes.
func Refuse(code Code, where string, args ...any) *Refusal {
	where = fmt.Sprintf(where, args...)
	where = strings.ToValidUTF8(where[:min(len(where), MaxWhere)], "")
	return &Refusal{Code: code, Reason: texts[code], Where: where}
}

func (r *Refusal) Error() string {
	by := "refused"
	if r.Remote {
		by = "refused by the other side"
	}
	return fmt.Sprintf("%s: %s (code %d, at %s)", by, r.Reason.EN, r.Code, r.Where)
}

// Frame encodes the refusal as a frame, for a connection on which no session runs.
func (r *Refusal) Frame() ([]byte, error) {
	return encode(refuse{Kind: kindRefuse, Code: uint(r.Code), VI: r.Reason.VI, EN: r.Reason.EN, Where: r.Where})
}

// refusal returns why the other side refused an item.
func (m *refused) refusal() *Refusal {
	return (&refuse{Code: m.Code, VI: m.VI, EN: m.EN, Where: m.Where}).refusal()
}

// refusal converts the peer's refuse message to a Refusal error. For a known code it uses this program's own text.
func (m *refuse) refusal() *Refusal {
	reason, known := texts[Code(m.Code)]
	if !known {
		reason = Text{VI: m.VI, EN: m.EN}
	}
	return &Refusal{Code: Code(m.Code), Reason: reason, Where: m.Where, Remote: true}
}
