package directives

import "github.com/vungxa/vungxa/node/internal/feature/downlink"

// The collections of directives.
const (
	OfCommune  = "directives"
	OfProvince = "province_directives"
)

const keeper = "directives"

// commonFields are the fields that both collections have.
type commonFields struct {
	Text           downlink.Text   `field:"NoiDung"`
	Owner          downlink.Text   `field:"ChuTri"`
	Issued         downlink.Text   `field:"NgayGiao"`
	DeadlineMS     downlink.Number `field:"Han"`
	IssuedBy       downlink.Text   `field:"NguoiGiao"`
	Aims           downlink.Text   `field:"MucTieu"` // []keptAim as JSON
	AcknowledgedMS downlink.Number `field:"NgayNhan"`
	AcknowledgedBy downlink.Text   `field:"NguoiNhan"`
	WithdrawnOn    downlink.Text   `field:"NgayRut"`
}

// ofCommune has one record for each directive of a commune's own leaders.
var ofCommune = downlink.Declare[struct {
	downlink.Collection
	commonFields
	Dimension downlink.Text `field:"Theo"`
	Units     downlink.List `field:"DonVi"`
}](OfCommune, keeper)

// ofProvince has one record for each commune that a province's directive went to. They share their Batch.
var ofProvince = downlink.Declare[struct {
	downlink.Collection
	commonFields
	Batch       downlink.Text `field:"Ma"`
	Comparisons downlink.Text `field:"SoSanh"` // a Comparison for each figure, as JSON
}](OfProvince, keeper)

// fields reads and writes the common fields in either collection.
var fields = ofCommune.commonFields

const tasksCollection = "tasks"

// tasks are an office's ordinary records. These fields give a directive to its owner.
var tasks = downlink.Declare[struct {
	downlink.Collection
	Directive downlink.Text `field:"TuChiDao"`
	Assignee  downlink.Text `field:"NguoiLam"`
}](tasksCollection, "")
