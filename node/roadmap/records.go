package roadmap

import (
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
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

// phaseRecords has one record in each commune, with the key phaseKey.
var phaseRecords = downlink.Declare[struct {
	downlink.Collection
	Phase      downlink.Number `field:"Buoc"`
	Since      downlink.Text   `field:"TuNgay"`
	LaterPages downlink.Text   `field:"TrangSau"` // rows of the menu, separated by spaces
	Lacks      downlink.Text   `field:"ConThieu"` // the day since which each check has failed, as JSON
	Trained    downlink.Number `field:"TapHuan"`
	KeepsPages downlink.Flag   `field:"GiuTrang"`
	Began      downlink.Text   `field:"BatDau"` // starting or working, as the office says
}](Phases, keeper)

const phaseKey = "phase"

// newsRecords has one record for each rule or phase that came to a commune in a wave. The office answers in it.
var newsRecords = downlink.Declare[struct {
	downlink.Collection
	Rollout   downlink.Text   `field:"Dot"`
	Kind      downlink.Text   `field:"Loai"`
	Title     downlink.Text   `field:"Ten"`
	Withdrawn downlink.Flag   `field:"DaRut"`
	TookMS    downlink.Number `field:"NhanLuc"`
	Trouble   downlink.Text   `field:"TrucTrac"`
}](News, keeper)

// eventRecords has the history of each rollout. They are in the province's own scope, so no office gets them.
var eventRecords = downlink.Declare[struct {
	downlink.Collection
	Rollout downlink.Text   `field:"Dot"`
	First   downlink.Number `field:"So"`      // the number of the record's first event
	Events  downlink.Text   `field:"Viec"`    // a line of JSON for each
	Letter  downlink.Text   `field:"QuyDinh"` // a rules.Letter as JSON
	Content downlink.Text   `field:"NoiDung"` // that letter's Content
}](eventsCollection, keeper)

// directiveFields are what the roadmap reads of the two collections of directives.
type directiveFields struct {
	downlink.Collection
	Issued         downlink.Text   `field:"NgayGiao"`
	AcknowledgedMS downlink.Number `field:"NgayNhan"`
	WithdrawnOn    downlink.Text   `field:"NgayRut"`
}

var (
	communeDirectives  = downlink.Declare[directiveFields]("directives", "directives")
	provinceDirectives = downlink.Declare[directiveFields]("province_directives", "directives")
)
