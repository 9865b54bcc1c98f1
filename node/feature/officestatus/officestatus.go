// Package officestatus has the view models that describe how a province's offices are doing.
// Package monitor computes them.
package officestatus

import (
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/sync/fleet"
)

// Warnings about backups.
const (
	BackupNone = "none"
	BackupOld  = "old"
	// BackupOldAfter allows for a PC that is off during a long weekend.
	BackupOldAfter = 4 * 24 * time.Hour
)

// ProvinceOffices is the status of all of a province's offices.
type ProvinceOffices struct {
	NowMS    int64                  `json:"now_ms"`
	Offices  jsontype.List[Office]  `json:"offices"`
	Unsent   jsontype.List[int]     `json:"unsent" doc:"How many saves had not reached the province on each of the last 30 days, as the machines said; the last is today."`
	Silences jsontype.List[Silence] `json:"silences" doc:"Why offices are silent, the largest group first."`
	Notices  jsontype.List[Notice]  `json:"notices" doc:"Works and storms that were entered and aren't long over."`
	Needs    []ProvinceNeed         `json:"needs,omitempty" doc:"What needs attention at the province as a whole."`
}

// The kinds of ProvinceNeed.
const (
	NeedUnreachable = "unreachable"
	NeedRestored    = "restored"
)

// ProvinceNeed is something that needs attention and isn't one office's.
type ProvinceNeed struct {
	Kind     string                `json:"kind" enum:"unreachable,restored" doc:"unreachable: no office is connected, although these should be; restored: the server was restored, and these offices haven't been in touch since."`
	SinceMS  int64                 `json:"since_ms"`
	Communes jsontype.List[string] `json:"communes"`

	Text   node.Text `json:"text,omitzero" required:"false" doc:"What is wrong."`
	Advice node.Text `json:"advice,omitzero" required:"false" doc:"What to do."`
}

// Unheard returns the codes of the offices that haven't been in touch since the server went back in time.
func Unheard(all ProvinceOffices) []string {
	for _, need := range all.Needs {
		if need.Kind == NeedRestored {
			return need.Communes
		}
	}
	return nil
}

// Office is the status of one office.
type Office struct {
	Code      string                    `json:"code"`
	Name      string                    `json:"name"`
	State     string                    `json:"state" enum:"well,due,late,explained,silent,cut,new" doc:"due: it is expected now; late: it was, and may still be silent; explained: missed for a reason that is among the silences; silent: silent for longer than it may be, without one."`
	SinceMS   int64                     `json:"since_ms" doc:"Since when it is in this state."`
	Connected bool                      `json:"connected"`
	LastMS    *int64                    `json:"last_ms" doc:"When it was last in touch; null: never."`
	Expected  Expected                  `json:"expected"`
	Set       bool                      `json:"set" doc:"People have said when it is expected; else it follows from what the office did, or is what is usual."`
	Unsent    int                       `json:"unsent" doc:"Saves that had not reached the province, as its machines said last."`
	OldestMS  *int64                    `json:"oldest_ms" doc:"Of the oldest of them."`
	Full      int                       `json:"full" doc:"Of its fullest disk, in percent."`
	BackupMS  *int64                    `json:"backup_ms" doc:"The newest backup of any of its machines."`
	Protected int                       `json:"protected,omitempty" doc:"How many of its machines have said that they are protected."`
	Conflicts int                       `json:"conflicts"`
	Version   string                    `json:"version" doc:"The oldest that one of its machines runs; empty: unknown."`
	Machines  int                       `json:"machines"`
	Needs     jsontype.List[OfficeNeed] `json:"needs" doc:"What needs a hand, the most urgent first."`
	Site      Site                      `json:"site"`

	Well bool `json:"well" required:"false" doc:"It keeps to its schedule of contact, and has no need."`

	BackupWarning string `json:"backup_warning,omitempty" enum:"none,old" doc:"As of its latest heartbeat."`

	FilesWait bool `json:"files_wait,omitempty" doc:"A machine's data allowance is low, so files and updates wait."`

	ContactDays string `json:"contact_days,omitempty" doc:"A character for each of the last 14 days, today last. 1: in touch; 0: not; -: it hadn't joined."`

	Phone string `json:"phone,omitempty" doc:"The number to call: the one in expected, or else the one in the office's own settings."`

	Attention           []AttentionItem `json:"attention,omitempty" nullable:"false" doc:"All that needs attention, with the needs, the most urgent first."`
	AttentionIncomplete bool            `json:"attention_incomplete,omitempty" doc:"Some of its records couldn't be read just now."`
	SyncedMS            int64           `json:"synced_ms,omitempty" doc:"As of when the province has its records, and judges what is overdue."`
}

// Expected says when an office is to be in touch, and whom to call if it isn't.
type Expected struct {
	Days        int    `json:"days" minimum:"0" maximum:"127" doc:"Weekdays, Monday the lowest bit; 0: no certain ones."`
	From        int    `json:"from" minimum:"0" maximum:"23" doc:"The hour from which it is expected on these days."`
	To          int    `json:"to" minimum:"1" maximum:"24" doc:"The hour until which."`
	SilentHours int    `json:"silent_hours" minimum:"1" maximum:"2160" doc:"How long it may be silent before somebody asks."`
	Phone       string `json:"phone" maxLength:"40"`
	Note        string `json:"note" maxLength:"200" doc:"What its connection is like: market days, a motorbike on Fridays."`
	// Usual takes back what people have said.
	Usual bool `json:"usual,omitempty" doc:"When asked for: forget days, hours and silence, and go by what the office does."`
}

// Contract returns the expectation in the form from which an office's state is computed.
func (e Expected) Contract() fleet.Contract {
	return fleet.Contract{Days: uint8(e.Days), From: e.From, To: e.To, SilentHours: e.SilentHours}
}

// OfficeNeed is a problem of an office that needs attention.
type OfficeNeed struct {
	Kind    string `json:"kind" doc:"A trouble's code. Later versions add more."`
	Device  string `json:"device" doc:"Of the machine; empty: the whole office."`
	Machine string `json:"machine" doc:"Its name."`
	SinceMS int64  `json:"since_ms" doc:"0: unknown."`
	Value   int    `json:"value" doc:"How full the disk is in percent; how many minutes the clock is ahead; how old the backup is in days; how many logs are refused; how many attachments are lost; how many places are damaged; how many things an old program can't use; how many offices a version has silenced; how many on a silent office's feeder or connection were heard since; how many machines an office without a main one has left."`
	LastMS  int64  `json:"last_ms,omitempty" doc:"When a lost, missing or unheard machine was last in touch, or a locked one was last seen."`
	Version string `json:"version,omitempty" doc:"The one that is suspected, or too old."`
	Days    *int   `json:"days" doc:"In how many days a disk is full if it fills on as it did; null: unknown."`

	Text    node.Text `json:"text,omitzero" required:"false" doc:"What is wrong."`
	Advice  node.Text `json:"advice,omitzero" required:"false" doc:"What to do."`
	Rank    int       `json:"rank,omitempty" doc:"The lower, the more urgent."`
	Gravity string    `json:"gravity,omitempty" enum:"warning,failed"`
	Mender  string    `json:"mender,omitempty" enum:"officer,administrator,province" doc:"Who can end it."`
}

// LacksMachine reports whether a need means that one of the office's machines may have saves that don't arrive.
func LacksMachine(need OfficeNeed) bool {
	return slices.Contains([]string{"lost", "replace", "locked", "missing", "unheard"}, need.Kind)
}

// OfficeHistory is an office and its machines.
type OfficeHistory struct {
	NowMS    int64                        `json:"now_ms"`
	Office   Office                       `json:"office"`
	Proposed jsontype.Optional[Expected]  `json:"proposed" doc:"What follows from what the office did; null: too little is known."`
	Touched  jsontype.List[int64]         `json:"touched" doc:"The hours of the last 90 days in which it was in touch, in ms."`
	Machines jsontype.List[OfficeMachine] `json:"machines"`
}

// Propose sets the expectation that the office's past contacts suggest.
func (h *OfficeHistory) Propose(e *Expected) { h.Proposed = jsontype.Optional[Expected]{Value: e} }

// OfficeMachine is one machine of an office.
type OfficeMachine struct {
	Device    string                       `json:"device"`
	Name      string                       `json:"name"`
	Role      string                       `json:"role" enum:"box,laptop,province"`
	Connected bool                         `json:"connected"`
	Cut       bool                         `json:"cut" doc:"The province has revoked it."`
	Lost      bool                         `json:"lost" doc:"It was reported lost."`
	NotInUse  bool                         `json:"not_in_use,omitempty" doc:"Its office has marked it as a spare."`
	LastMS    *int64                       `json:"last_ms" doc:"When it was last in touch."`
	SaidMS    *int64                       `json:"said_ms" doc:"When it last said how it is; null: never, as an older program."`
	Bye       bool                         `json:"bye" doc:"It said that it stops."`
	Unsent    int                          `json:"unsent"`
	Full      int                          `json:"full"`
	FreeMiB   int                          `json:"free_mib"`
	BackupMS  *int64                       `json:"backup_ms"`
	Cuts      int                          `json:"cuts" doc:"How often it lost its power."`
	Keys      string                       `json:"keys" enum:"unknown,none,environment,key-file,password" doc:"What opens its store."`
	Protected bool                         `json:"protected,omitempty" doc:"It has said that it is a protected machine."`
	Version   string                       `json:"version"`
	Stretches jsontype.List[OfficeStretch] `json:"stretches" doc:"What is known of it, from its first word on."`
	Points    jsontype.List[OfficePoint]   `json:"points"`

	ContactDays string `json:"contact_days,omitempty" doc:"As the office's, for this machine alone."`
}

// OfficeStretch is a period in which a machine was on, off, or not heard of.
type OfficeStretch struct {
	Kind    string `json:"kind" enum:"on,on-late,off,nothing" doc:"on-late: it ran, and that became known later; nothing: nobody knows."`
	FromMS  int64  `json:"from_ms"`
	UntilMS int64  `json:"until_ms"`
}

// OfficePoint is what a machine reported in one heartbeat.
type OfficePoint struct {
	AtMS   int64 `json:"at_ms"`
	Unsent int   `json:"unsent"`
	Full   int   `json:"full"`
}

// Site is where an office lies and what it depends on.
type Site struct {
	Region int    `json:"region" minimum:"0" maximum:"3" doc:"Region I to III of disadvantaged areas, as of today; 0: none."`
	Feeder string `json:"feeder" maxLength:"60" doc:"The power line that it shares with others."`
	Line   string `json:"line" maxLength:"60" doc:"The cable or mast that it shares with others."`
}

// SitesImported counts the rows of a table of communes.
type SitesImported struct {
	Taken     int `json:"taken"`
	Elsewhere int `json:"elsewhere" doc:"Rows of other provinces, which were passed over."`
}

// Notice is an outage that the administrator knows of.
type Notice struct {
	ID       string   `json:"id,omitempty" maxLength:"16" doc:"Left out of a new one."`
	Kind     string   `json:"kind" enum:"power,line,storm,works"`
	Text     string   `json:"text" maxLength:"200"`
	FromMS   int64    `json:"from_ms" minimum:"0"`
	UntilMS  int64    `json:"until_ms" minimum:"0"`
	Communes []string `json:"communes" nullable:"false" maxItems:"256"`
}

// Silence is one reason and the offices that it explains.
type Silence struct {
	Cause    string                `json:"cause" enum:"notice,province,power,line,together,bye"`
	Name     string                `json:"name" doc:"Of the feeder or connection, or the notice's id."`
	Sure     string                `json:"sure" enum:"sure,likely,possible"`
	Over     bool                  `json:"over" doc:"The cause seems to have ended, but these offices haven't been due since."`
	FirstMS  int64                 `json:"first_ms" doc:"The earliest of their last contacts."`
	LastMS   int64                 `json:"last_ms" doc:"The latest."`
	Communes jsontype.List[string] `json:"communes"`
}
