package directives

import "github.com/vungxa/vungxa/node/records/fields"

// The collections of directives.
const (
	OfCommune  = "directives"
	OfProvince = "province_directives"
)

const keeper = "directives"

// commonFields are the fields that both collections have.
type commonFields struct {
	Text           fields.Text   `field:"NoiDung"`
	Owner          fields.Text   `field:"ChuTri"`
	Issued         fields.Text   `field:"NgayGiao"`
	DeadlineMS     fields.Number `field:"Han"`
	IssuedBy       fields.Text   `field:"NguoiGiao"`
	Aims           fields.Text   `field:"MucTieu"` // []keptAim as JSON
	AcknowledgedMS fields.Number `field:"NgayNhan"`
	AcknowledgedBy fields.Text   `field:"NguoiNhan"`
	WithdrawnOn    fields.Text   `field:"NgayRut"`
}

// ofCommune has one record for each directive of a commune's own leaders.
var ofCommune = fields.Declare[struct {
	fields.Collection
	commonFields
	Dimension fields.Text `field:"Theo"`
	Units     fields.List `field:"DonVi"`
}](OfCommune, keeper)

// ofProvince has one record for each commune that a province's directive went to. They share their Batch.
var ofProvince = fields.Declare[struct {
	fields.Collection
	commonFields
	Batch       fields.Text   `field:"Ma"`
	Comparisons fields.Text   `field:"SoSanh"` // a Comparison for each figure, as JSON
	FromCentre  fields.Flag   `field:"TrungUong"`
	RemindedMS  fields.Number `field:"Nhac"`
}](OfProvince, keeper)

// common reads and writes the common fields in either collection.
var common = ofCommune.commonFields

const tasksCollection = "tasks"

// tasks are an office's ordinary records. These fields give a directive to its owner.
var tasks = fields.Declare[struct {
	fields.Collection
	Directive fields.Text `field:"TuChiDao"`
	Assignee  fields.Text `field:"NguoiLam"`
}](tasksCollection, "")
