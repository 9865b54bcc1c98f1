package requests

import "github.com/vungxa/vungxa/node/records/fields"

// Collection is the ID of the collection that holds the province's requests.
const Collection = "province_asks"

const (
	helpCollection = "help_requests"
	keeper         = "asks"
)

// requests is the collection of the province's requests, one record for each office asked. They share their Batch.
var requests = fields.Declare[struct {
	fields.Collection
	Batch     fields.Text `field:"Dot"`
	Kind      fields.Text `field:"Loai"`
	Text      fields.Text `field:"NoiDung"`
	Due       fields.Text `field:"Han"`
	By        fields.Text `field:"NguoiHoi"`
	Withdrawn fields.Flag `field:"DaRut"`
}](Collection, keeper)

// replies is the collection of offices' replies. Each is a record, so two officers or machines never conflict.
var replies = fields.Declare[struct {
	fields.Collection
	Batch        fields.Text `field:"Dot"`
	Outcome      fields.Text `field:"KetQua"`
	Text         fields.Text `field:"NoiDung"`
	By           fields.Text `field:"NguoiTraLoi"`
	Device       fields.Text `field:"May"`
	Machine      fields.Text `field:"TinhTrang"`   // a MachineState or a CheckReport, as JSON
	BackupBefore fields.Text `field:"SaoLuuTruoc"` // when the newest backup was made, before this attempt
}]("ask_replies", keeper)

// helpRequests has one record for each request for help. The province answers in the same record.
var helpRequests = fields.Declare[struct {
	fields.Collection
	Text       fields.Text   `field:"NoiDung"`
	By         fields.Text   `field:"NguoiHoi"`
	Login      fields.Text   `field:"TenDangNhap"`
	Page       fields.Text   `field:"Trang"`
	Machine    fields.Text   `field:"TinhTrang"` // a MachineState as JSON
	Answer     fields.Text   `field:"TraLoi"`
	AnsweredBy fields.Text   `field:"NguoiTraLoi"`
	AnsweredMS fields.Number `field:"TraLoiLuc"`
	ReadMS     fields.Number `field:"DaDoc"` // the AnsweredMS of the answer that the officer has read
}](helpCollection, keeper)
