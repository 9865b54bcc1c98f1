package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/sync/fleet"
)

// Offices is where a province sees how its offices are. Its hub alone has it.
type Offices interface {
	// Offices are all that have joined.
	Offices() (ProvinceOffices, error)
	// Office is one of them with its history.
	Office(commune string) (OfficeHistory, error)
	// Expect says, by whom, when an office is expected.
	Expect(by, commune string, e Expected) error
}

// ProvinceOffices is how a province's offices are.
type ProvinceOffices struct {
	NowMS    int64         `json:"now_ms"`
	Offices  list[Office]  `json:"offices"`
	Unsent   list[int]     `json:"unsent" doc:"How many saves had not reached the province on each of the last 30 days, as the machines said; the last is today."`
	Silences list[Silence] `json:"silences" doc:"Why offices are silent, the largest group first."`
	Notices  list[Notice]  `json:"notices" doc:"Works and storms that were entered and aren't long over."`
}

// Office is how an office is.
type Office struct {
	Code      string           `json:"code"`
	Name      string           `json:"name"`
	State     string           `json:"state" enum:"well,due,late,explained,silent,cut,new" doc:"due: it is expected now; late: it was, and may still be silent; explained: missed for a reason that is among the silences; silent: silent for longer than it may be, without one."`
	SinceMS   int64            `json:"since_ms" doc:"Since when it is in this state."`
	Connected bool             `json:"connected"`
	LastMS    *int64           `json:"last_ms" doc:"When it was last in touch; null: never."`
	Expected  Expected         `json:"expected"`
	Set       bool             `json:"set" doc:"People have said when it is expected; else it follows from what the office did, or is what is usual."`
	Unsent    int              `json:"unsent" doc:"Saves that had not reached the province, as its machines said last."`
	OldestMS  *int64           `json:"oldest_ms" doc:"Of the oldest of them."`
	Full      int              `json:"full" doc:"Of its fullest disk, in percent."`
	BackupMS  *int64           `json:"backup_ms" doc:"The newest backup of any of its machines."`
	Conflicts int              `json:"conflicts"`
	Version   string           `json:"version" doc:"The oldest that one of its machines runs; empty: unknown."`
	Machines  int              `json:"machines"`
	Needs     list[OfficeNeed] `json:"needs" doc:"What needs a hand, the most urgent first."`
	Site      Site             `json:"site"`
}

// Expected says when an office is to be in touch, and whom to call if it isn't.
type Expected struct {
	Days        int    `json:"days" minimum:"0" maximum:"127" doc:"Weekdays, Monday the lowest bit; 0: no certain ones."`
	From        int    `json:"from" minimum:"0" maximum:"23" doc:"The hour from which it is expected on these days."`
	To          int    `json:"to" minimum:"1" maximum:"24" doc:"The hour until which."`
	SilentHours int    `json:"silent_hours" minimum:"1" maximum:"2160" doc:"How long it may be silent before somebody asks."`
	Phone       string `json:"phone" maxLength:"40"`
	Note        string `json:"note" maxLength:"200" doc:"How its line is: market days, a motorbike on Fridays."`
	// Usual takes back what people have said.
	Usual bool `json:"usual,omitempty" doc:"When asked for: forget days, hours and silence, and go by what the office does."`
}

// Contract is what it means for an office's state.
func (e Expected) Contract() fleet.Contract {
	return fleet.Contract{Days: uint8(e.Days), From: e.From, To: e.To, SilentHours: e.SilentHours}
}

// OfficeNeed is something of an office that needs a hand.
type OfficeNeed struct {
	Kind    string `json:"kind" enum:"lost,version,silent,missing,disk,refused,clock,power,backup" doc:"lost: reported lost and not cut off; version: silent since an update, like others; missing: the box is silent and other machines aren't."`
	Device  string `json:"device" doc:"Of the machine; empty: the whole office."`
	Machine string `json:"machine" doc:"Its name."`
	SinceMS int64  `json:"since_ms"`
	Value   int    `json:"value" doc:"How full the disk is in percent; how many minutes the clock is ahead; how old the backup is in days; how many logs are refused; how many offices a version has silenced; how many on a silent office's feeder or line were heard since."`
	LastMS  int64  `json:"last_ms,omitempty" doc:"When a lost or missing machine was last in touch."`
	Version string `json:"version,omitempty" doc:"The one that is suspected."`
	Days    *int   `json:"days" doc:"In how many days a disk is full if it fills on as it did; null: unknown."`
}

// OfficeHistory is an office and its machines.
type OfficeHistory struct {
	NowMS    int64               `json:"now_ms"`
	Office   Office              `json:"office"`
	Proposed optional[Expected]  `json:"proposed" doc:"What follows from what the office did; null: too little is known."`
	Touched  list[int64]         `json:"touched" doc:"The hours of the last 90 days in which it was in touch, in ms."`
	Machines list[OfficeMachine] `json:"machines"`
}

// Propose says what follows from what the office did.
func (h *OfficeHistory) Propose(e *Expected) { h.Proposed = optional[Expected]{e} }

// OfficeMachine is one machine of an office.
type OfficeMachine struct {
	Device    string              `json:"device"`
	Name      string              `json:"name"`
	Role      string              `json:"role" enum:"box,laptop,province"`
	Connected bool                `json:"connected"`
	Cut       bool                `json:"cut" doc:"The province has cut it off."`
	Lost      bool                `json:"lost" doc:"It was reported lost."`
	LastMS    *int64              `json:"last_ms" doc:"When it was last in touch."`
	SaidMS    *int64              `json:"said_ms" doc:"When it last said how it is; null: never, as an older program."`
	Bye       bool                `json:"bye" doc:"It said that it stops."`
	Unsent    int                 `json:"unsent"`
	Full      int                 `json:"full"`
	FreeMiB   int                 `json:"free_mib"`
	BackupMS  *int64              `json:"backup_ms"`
	Cuts      int                 `json:"cuts" doc:"How often it lost its power."`
	Keys      string              `json:"keys" enum:"unknown,none,environment,key-file,password" doc:"What opens its store."`
	Version   string              `json:"version"`
	Stretches list[OfficeStretch] `json:"stretches" doc:"What is known of it, from its first word on."`
	Points    list[OfficePoint]   `json:"points"`
}

// OfficeStretch is a while in which the same is known of a machine.
type OfficeStretch struct {
	Kind    string `json:"kind" enum:"on,on-late,off,nothing" doc:"on-late: it ran, and that became known later; nothing: nobody knows."`
	FromMS  int64  `json:"from_ms"`
	UntilMS int64  `json:"until_ms"`
}

// OfficePoint is what a machine said at a time.
type OfficePoint struct {
	AtMS   int64 `json:"at_ms"`
	Unsent int   `json:"unsent"`
	Full   int   `json:"full"`
}

type officesOutput struct{ Body ProvinceOffices }

type officeHistoryOutput struct{ Body OfficeHistory }

type officeHistoryInput struct {
	Commune string `path:"commune" maxLength:"8"`
}

type expectInput struct {
	Commune string `path:"commune" maxLength:"8"`
	Body    Expected
}

func (s *server) registerOffices(api huma.API) {
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/province/offices", "province-offices", "How the province's offices are: who is late, who is silent and why, what needs a hand."),
		func(context.Context, *struct{}) (*officesOutput, error) {
			if s.Offices == nil {
				return nil, errNoProvince
			}
			all, err := s.Offices.Offices()
			return &officesOutput{all}, err
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodGet, "/province/offices/{commune}", "province-office", "One office: its machines and the last 90 days."),
		func(_ context.Context, in *officeHistoryInput) (*officeHistoryOutput, error) {
			if s.Offices == nil {
				return nil, errNoProvince
			}
			one, err := s.Offices.Office(in.Commune)
			return &officeHistoryOutput{one}, err
		})
	add(s, api, s.signedIn(schema.Manage, http.MethodPut, "/province/offices/{commune}", "expect-office", "Say when an office is expected, how long it may be silent, and whom to call."),
		func(ctx context.Context, in *expectInput) (*struct{}, error) {
			if s.Offices == nil {
				return nil, errNoProvince
			}
			return nil, s.Offices.Expect(sessionOf(ctx).Officer.Name, in.Commune, in.Body)
		})
}
