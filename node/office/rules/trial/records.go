package trial

import "github.com/vungxa/vungxa/node/records/fields"

// The fields of a draft that the examples depend on, by the draft's kind.
var (
	procedureRule = fields.Declare[struct {
		fields.Collection
		Code     fields.Text   `field:"Ma"`
		Replaces fields.Text   `field:"ThayCho"`
		Amount   fields.Number `field:"ThoiHan"`
		Unit     fields.Text   `field:"DonVi"`
		Cutoff   fields.Text   `field:"GioChot"`
		Fee      fields.Text   `field:"Phi"`
	}]("own_procedures", "")

	termsRule = fields.Declare[struct {
		fields.Collection
		Register fields.Text `field:"So"`
		Topic    fields.Text `field:"LinhVuc"`
	}]("terms", "")

	slipRule = fields.Declare[struct {
		fields.Collection
		Slip fields.Text `field:"Phieu"`
	}]("slip_forms", "")

	codeItemRule = fields.Declare[struct {
		fields.Collection
		CodeList fields.Text `field:"DanhSach"`
		Code     fields.Text `field:"Ma"`
	}]("code_items", "")
)
