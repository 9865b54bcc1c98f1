package trouble

import "github.com/vungxa/vungxa/node"

// The codes.
const (
	Copied      Code = "copied"
	DiskFull    Code = "disk-full"
	CannotStore Code = "cannot-store"
	Damage      Code = "damage"
	Files       Code = "files"
)

// All has every trouble, the most urgent first.
var All = []Trouble{
	{Code: Copied, Bit: 1, Gravity: Failed, Mender: Administrator,
		Text: node.Text{VI: "một bản chép của máy đang chạy ở nơi khác", EN: "a copy of a machine runs elsewhere"}},
	{Code: DiskFull, Bit: 2, Gravity: Failed, Mender: Officer,
		Text: node.Text{VI: "ổ đĩa đầy, nên không lưu được gì", EN: "a disk is full, so nothing can be saved"}},
	{Code: CannotStore, Bit: 3, Gravity: Failed, Mender: Administrator, ExplainedBy: []Code{DiskFull},
		Text: node.Text{VI: "máy không lưu được gì", EN: "a machine can't store anything"}},
	{Code: Damage, Bit: 4, Gravity: Failed, Mender: Administrator,
		Text: node.Text{VI: "kho dữ liệu của một máy bị hỏng", EN: "a machine's store is damaged"}},
	{Code: Files, Bit: 5, Gravity: Failed, Mender: Administrator,
		Text: node.Text{VI: "có tệp đính kèm bị mất hoặc hỏng", EN: "attachments have vanished or are damaged"}},
}
