package trial

import "github.com/vungxa/vungxa/node/internal/feature/downlink"

// The fields of a draft that the examples depend on, by the draft's kind.
var (
	procedureRule = downlink.Declare[struct {
		downlink.Collection
		Code   downlink.Text   `field:"Ma"`
		Amount downlink.Number `field:"ThoiHan"`
		Unit   downlink.Text   `field:"DonVi"`
		Cutoff downlink.Text   `field:"GioChot"`
	}]("own_procedures", "")

	termsRule = downlink.Declare[struct {
		downlink.Collection
		Register downlink.Text `field:"So"`
		Topic    downlink.Text `field:"LinhVuc"`
	}]("terms", "")

	slipRule = downlink.Declare[struct {
		downlink.Collection
		Slip downlink.Text `field:"Phieu"`
	}]("slip_forms", "")

	codeItemRule = downlink.Declare[struct {
		downlink.Collection
		CodeList downlink.Text `field:"DanhSach"`
		Code     downlink.Text `field:"Ma"`
	}]("code_items", "")
)
