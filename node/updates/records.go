package updates

import "github.com/vungxa/vungxa/node/internal/feature/downlink"

// The IDs of the collections of offers and of the machines' reports.
const (
	Offers  = "program_offers"
	Reports = "program_reports"
)

const keeper = "updates"

// offerRecords has one record for each office and version.
var offerRecords = downlink.Declare[struct {
	downlink.Collection
	Version   downlink.Text   `field:"PhienBan"`
	Manifest  downlink.Text   `field:"BanKe"`
	Grant     downlink.Text   `field:"UyQuyen"`
	Round     downlink.Number `field:"Luot"`
	AtOnce    downlink.Flag   `field:"Ngay"`
	Withdrawn downlink.Flag   `field:"DaRut"`
	By        downlink.Text   `field:"NguoiGui"`
}](Offers, keeper)

// reportRecords has one record for each machine and version, so that machines never conflict.
var reportRecords = downlink.Declare[struct {
	downlink.Collection
	Version   downlink.Text   `field:"PhienBan"`
	Device    downlink.Text   `field:"May"`
	Name      downlink.Text   `field:"TenMay"`
	System    downlink.Text   `field:"HeThong"`
	MemoryMiB downlink.Number `field:"BoNho"`
	Round     downlink.Number `field:"Luot"`
	State     downlink.Text   `field:"TrangThai"`
	Reason    downlink.Text   `field:"LyDo"`
	Detail    downlink.Text   `field:"ChiTiet"`
	AtMS      downlink.Number `field:"Luc"`
	Part      downlink.Text   `field:"Phan"`
	Bytes     downlink.Number `field:"SoByte"`
}](Reports, keeper)
