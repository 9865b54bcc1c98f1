package officejoin

import "github.com/vungxa/vungxa/node/base/jsontype"

// Invitation is the state of an invitation for a new machine to join the office.
type Invitation struct {
	State     string                            `json:"state" enum:"none,opening,waiting,words,joined,failed" doc:"opening: this machine is opening its port for others; ask again. words: compare them with those on the new machine."`
	Code      string                            `json:"code" doc:"To be typed on the new machine."`
	Addresses jsontype.List[string]             `json:"addresses" doc:"Of this machine, the likeliest first, where the new one doesn't find it by itself."`
	UntilMS   int64                             `json:"until_ms" doc:"Until when the code is good."`
	Machine   string                            `json:"machine" doc:"What people call the new machine, once it has called."`
	Words     jsontype.List[string]             `json:"words"`
	Agreed    bool                              `json:"agreed" doc:"The person here has said that the words are the same."`
	Device    string                            `json:"device" doc:"The new machine, once it has joined."`
	Problem   jsontype.Optional[jsontype.Label] `json:"problem" doc:"Why it failed, or why the last try did; and what to do."`

	Shared bool       `json:"shared,omitempty" doc:"The machine that has joined takes the office's passwords and slips."`
	Slip   *FirstSlip `json:"slip,omitempty" doc:"For an administrator who has no shared password yet."`
}

// FirstSlip lets an administrator sign in at a machine that has just been added.
type FirstSlip struct {
	Officer string `json:"officer" doc:"Her name."`
	Code    string `json:"code"`
}

// StickInvite is a request to admit a new machine by USB drive.
type StickInvite struct {
	Code string `json:"code" maxLength:"64" doc:"As the new machine shows it."`
	Path string `json:"path,omitempty" maxLength:"4096" doc:"Of the USB drive; absent: all that are plugged in are searched."`
}

// Arriving is the progress of a machine's first sync with the office that it has joined.
type Arriving struct {
	Have uint64 `json:"have" doc:"Entries that are here."`
	Of   uint64 `json:"of" doc:"Entries that the office had when this machine joined it."`
}
