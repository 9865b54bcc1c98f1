package roster

import "github.com/vungxa/vungxa/node/base/jsontype"

// Coverage says which machines' saves are in the figures.
type Coverage struct {
	Complete bool                         `json:"complete" doc:"Every device that may write is connected; no rollback is open."`
	Devices  jsontype.List[CoveredDevice] `json:"devices" doc:"The machines that may write."`
}

// CoveredDevice is a machine with what this node holds of it.
type CoveredDevice struct {
	Device        string `json:"device" doc:"The machine's id."`
	Name          string `json:"name" doc:"The machine's name."`
	Role          string `json:"role" doc:"box, laptop or province."`
	LastHeardMS   *int64 `json:"last_heard_ms" doc:"When it was last in touch, in Unix milliseconds, or null."`
	NewestEntryMS *int64 `json:"newest_entry_ms" doc:"As its clock claimed."`
	Entries       uint64 `json:"entries" doc:"Held here of it."`
	Self          bool   `json:"self" doc:"It is the machine that answers."`
	Connected     bool   `json:"connected,omitempty" doc:"It is connected now."`
	Cut           bool   `json:"cut,omitempty" doc:"The province has revoked it: no machine accepts what it saves."`
	Lost          *Lost  `json:"lost,omitempty" doc:"When and why it was revoked; absent: it wasn't."`
	Digit         int    `json:"digit,omitempty" doc:"With which the numbers begin that it gives to dossiers; absent: its codes are temporary. Only at /office/machines."`
}

// Lost is when and why a machine was revoked or blocked.
type Lost struct {
	AtMS    int64  `json:"at_ms" doc:"When it was revoked or blocked, in Unix milliseconds."`
	Reason  string `json:"reason" doc:"Empty where it isn't known: the province alone keeps it."`
	Blocked bool   `json:"blocked,omitempty" doc:"Its office has blocked it, and no province has revoked it yet."`
}
