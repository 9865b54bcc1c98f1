package asks

import "github.com/vungxa/vungxa/node/internal/feature/downlink"

// Collection is the ID of the collection that holds the province's requests.
const Collection = "province_asks"

const (
	helpCollection = "help_requests"
	keeper         = "asks"
)

// requests has one record for each office that was asked. They share their Batch.
var requests = downlink.Declare[struct {
	downlink.Collection
	Batch     downlink.Text `field:"Dot"`
	Kind      downlink.Text `field:"Loai"`
	Text      downlink.Text `field:"NoiDung"`
	Due       downlink.Text `field:"Han"`
	By        downlink.Text `field:"NguoiHoi"`
	Withdrawn downlink.Flag `field:"DaRut"`
}](Collection, keeper)

// replies has one record for each reply, so two officers or machines never conflict.
var replies = downlink.Declare[struct {
	downlink.Collection
	Batch        downlink.Text `field:"Dot"`
	Outcome      downlink.Text `field:"KetQua"`
	Text         downlink.Text `field:"NoiDung"`
	By           downlink.Text `field:"NguoiTraLoi"`
	Device       downlink.Text `field:"May"`
	Machine      downlink.Text `field:"TinhTrang"`   // a MachineState as JSON
	BackupBefore downlink.Text `field:"SaoLuuTruoc"` // when the newest backup was made, before this attempt
}]("ask_replies", keeper)

// helpRequests has one record for each request for help. The province answers in the same record.
var helpRequests = downlink.Declare[struct {
	downlink.Collection
	Text       downlink.Text   `field:"NoiDung"`
	By         downlink.Text   `field:"NguoiHoi"`
	Login      downlink.Text   `field:"TenDangNhap"`
	Page       downlink.Text   `field:"Trang"`
	Machine    downlink.Text   `field:"TinhTrang"` // a MachineState as JSON
	Answer     downlink.Text   `field:"TraLoi"`
	AnsweredBy downlink.Text   `field:"NguoiTraLoi"`
	AnsweredMS downlink.Number `field:"TraLoiLuc"`
	ReadMS     downlink.Number `field:"DaDoc"` // the AnsweredMS of the answer that the officer has read
}](helpCollection, keeper)
