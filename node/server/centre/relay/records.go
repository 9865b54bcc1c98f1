package relay

import (
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/fields"
)

const keeper = "relay"

// decisions has the province's latest decision on each message.
var decisions = fields.Declare[struct {
	fields.Collection
	Message  fields.Text `field:"Ma"`
	Edition  fields.Text `field:"Ban"`
	Declined fields.Flag `field:"KhongChuyen"`
	By       fields.Text `field:"NguoiQuyet"`
}]("relay_decisions", keeper)

// statuses has what a province tells the centre about each message.
var statuses = fields.Declare[struct {
	fields.Collection
	Message fields.Text `field:"Ma"`
	Status  fields.Text `field:"NoiDung"` // a Status as JSON, so that two members' values never mix
}]("relay_statuses", keeper)

// readyKey names the status by which a province says that its program takes messages. A receipt doesn't show that,
// because an older program also signs for what it ignores.
const readyKey = "ready"

// fromCentre marks a commune's copy in each of the next three collections. Their other fields are copied unread.
const fromCentre = fields.Flag("TrungUong")

var directiveRecords = fields.Declare[struct {
	fields.Collection
	Key         fields.Text   `field:"Ma"`
	Text        fields.Text   `field:"NoiDung"`
	Owner       fields.Text   `field:"ChuTri"`
	DueMS       fields.Number `field:"Han"`
	Aims        fields.Text   `field:"MucTieu"`
	Comparisons fields.Text   `field:"SoSanh"`
	WithdrawnOn fields.Text   `field:"NgayRut"`
}](directives.OfProvince, "directives")

var requestRecords = fields.Declare[struct {
	fields.Collection
	Key        fields.Text   `field:"Ma"`
	Title      fields.Text   `field:"Ten"`
	Template   fields.Text   `field:"Mau"`
	From       fields.Text   `field:"Tu"`
	To         fields.Text   `field:"Den"`
	DueMS      fields.Number `field:"Han"`
	Disaster   fields.Flag   `field:"ThienTai"`
	RemindedMS fields.Number `field:"Nhac"`
	Closed     fields.Flag   `field:"Dong"`
	Off        fields.List   `field:"KhongCong"`
}]("report_requests", reports.Keeper)

var ruleRecords = fields.Declare[struct {
	fields.Collection
	From    fields.Text `field:"TuNgay"`
	Until   fields.Text `field:"DenNgay"` // a day before From means that the rule was withdrawn
	Content fields.Text `field:"NoiDung"`
}](rules.Collection, rules.Keeper)

var templates = downlink.DeclareFiles("report_forms", reports.Keeper)
