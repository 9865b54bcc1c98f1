package updates

import "github.com/vungxa/vungxa/node/records/fields"

// The IDs of the collections of offers and of the machines' reports.
const (
	Offers  = "program_offers"
	Reports = "program_reports"
)

const keeper = "updates"

// offerRecords has one record for each office and version.
var offerRecords = fields.Declare[struct {
	fields.Collection
	Version   fields.Text   `field:"PhienBan"`
	Manifest  fields.Text   `field:"BanKe"`
	Grant     fields.Text   `field:"UyQuyen"`
	Round     fields.Number `field:"Luot"`
	AtOnce    fields.Flag   `field:"Ngay"`
	Withdrawn fields.Flag   `field:"DaRut"`
	By        fields.Text   `field:"NguoiGui"`
}](Offers, keeper)

// reportRecords has one record for each machine and version, so that machines never conflict.
var reportRecords = fields.Declare[struct {
	fields.Collection
	Version   fields.Text   `field:"PhienBan"`
	Device    fields.Text   `field:"May"`
	Name      fields.Text   `field:"TenMay"`
	System    fields.Text   `field:"HeThong"`
	MemoryMiB fields.Number `field:"BoNho"`
	Round     fields.Number `field:"Luot"`
	State     fields.Text   `field:"TrangThai"`
	Reason    fields.Text   `field:"LyDo"`
	Detail    fields.Text   `field:"ChiTiet"`
	AtMS      fields.Number `field:"Luc"`
	Part      fields.Text   `field:"Phan"`
	Bytes     fields.Number `field:"SoByte"`
}](Reports, keeper)
