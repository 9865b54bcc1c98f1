package roadmap

import (
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// The collections that offices get.
const (
	Phases = "roadmap_phases"
	News   = "rollout_news"
)

const (
	eventsCollection = "rollout_events"
	keeper           = "roadmap"
)

// Records is the access to a province's or an office's records that this package needs.
type Records interface {
	EachPlaced(collection string, f func(engine.Placed) error) error
}

// phaseRecords declares the collection that stores a commune's phase: one record in each, with the key phaseKey.
var phaseRecords = fields.Declare[struct {
	fields.Collection
	Phase      fields.Number `field:"Buoc"`
	Since      fields.Text   `field:"TuNgay"`
	LaterPages fields.Text   `field:"TrangSau"` // rows of the menu, separated by spaces
	Lacks      fields.Text   `field:"ConThieu"` // the day since which each check has failed, as JSON
	Measured   fields.Text   `field:"SoLieu"`   // the known values of those checks, as JSON
	Trained    fields.Number `field:"TapHuan"`
	KeepsPages fields.Flag   `field:"GiuTrang"`
	Began      fields.Text   `field:"BatDau"` // starting or working, as the office says
}](Phases, keeper)

const phaseKey = "phase"

// newsRecords has one record for each rule or phase that came to a commune in a wave. The office answers in it.
var newsRecords = fields.Declare[struct {
	fields.Collection
	Rollout   fields.Text   `field:"Dot"`
	Kind      fields.Text   `field:"Loai"`
	Title     fields.Text   `field:"Ten"`
	Withdrawn fields.Flag   `field:"DaRut"`
	TookMS    fields.Number `field:"NhanLuc"`
	Trouble   fields.Text   `field:"TrucTrac"`
}](News, keeper)

// eventRecords has the history of each rollout. They are in the province's own scope, so no office gets them.
var eventRecords = fields.Declare[struct {
	fields.Collection
	Rollout fields.Text   `field:"Dot"`
	First   fields.Number `field:"So"`      // the number of the record's first event
	Events  fields.Text   `field:"Viec"`    // a line of JSON for each
	Letter  fields.Text   `field:"QuyDinh"` // a rules.Letter as JSON
	Content fields.Text   `field:"NoiDung"` // that letter's Content
}](eventsCollection, keeper)

// directiveFields are what the roadmap reads of the two collections of directives.
type directiveFields struct {
	fields.Collection
	Issued         fields.Text   `field:"NgayGiao"`
	AcknowledgedMS fields.Number `field:"NgayNhan"`
	WithdrawnOn    fields.Text   `field:"NgayRut"`
	Aims           fields.Text   `field:"MucTieu"` // a list as JSON
}

var (
	communeDirectives  = fields.Declare[directiveFields]("directives", "directives")
	provinceDirectives = fields.Declare[directiveFields]("province_directives", "directives")
)
