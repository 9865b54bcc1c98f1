package payload

import "github.com/vungxa/vungxa/node/internal/base/jsontype"

// Invitation is the state of an invitation for a new machine to join the office.
type Invitation struct {
	State     string                   `json:"state" enum:"none,opening,waiting,words,joined,failed" doc:"opening: this machine is opening its port for others; ask again. words: compare them with those on the new machine."`
	Code      string                   `json:"code" doc:"To be typed on the new machine."`
	Addresses jsontype.List[string]    `json:"addresses" doc:"Of this machine, the likeliest first, where the new one doesn't find it by itself."`
	UntilMS   int64                    `json:"until_ms" doc:"Until when the code is good."`
	Machine   string                   `json:"machine" doc:"What people call the new machine, once it has called."`
	Words     jsontype.List[string]    `json:"words"`
	Agreed    bool                     `json:"agreed" doc:"The person here has said that the words are the same."`
	Device    string                   `json:"device" doc:"The new machine, once it has joined."`
	Problem   jsontype.Optional[Label] `json:"problem" doc:"Why it failed, or why the last try did; and what to do."`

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

// EnterOrder is a request to join this machine to an existing office.
type EnterOrder struct {
	Code    string `json:"code" maxLength:"64" doc:"As the office's machine shows it."`
	Address string `json:"address,omitempty" maxLength:"255" doc:"Of that machine; left out: it is looked for on the local network."`
	Machine string `json:"machine" maxLength:"64" doc:"What people call this machine; never a person's name."`

	Sheet *RecoverySheet `json:"sheet,omitempty" doc:"Needed to join a protected office, and otherwise not used."`
}

// EnterByStick names the USB drive that carries a request to join an office, or the office's answer.
type EnterByStick struct {
	Path    string `json:"path" minLength:"1" maxLength:"4096"`
	Machine string `json:"machine" maxLength:"64" doc:"What people call this machine; never a person's name."`

	Sheet *RecoverySheet `json:"sheet,omitempty" doc:"Needed to join a protected office, and otherwise not used."`
}

// Entering is this machine's progress in joining an office.
type Entering struct {
	State   string                   `json:"state" enum:"none,looking,words,waiting,stick,joined,failed" doc:"words: compare them with those on the office's machine. waiting: for the person there. stick: the request is on a USB drive; take that to the office's machine, type the code there, and bring it back. joined: the node opens, ask /setup."`
	Office  string                   `json:"office" doc:"The commune's name, once the office's machine has answered."`
	Words   jsontype.List[string]    `json:"words"`
	Code    string                   `json:"code" doc:"To be typed on the office's machine, where a USB drive goes there."`
	Problem jsontype.Optional[Label] `json:"problem" doc:"Why it failed, and what to do."`

	NeedsSheet bool `json:"needs_sheet,omitempty" doc:"The office is protected: send the request again with a sheet."`
}

// Arriving is the progress of a machine's first sync with the office that it has joined.
type Arriving struct {
	Have uint64 `json:"have" doc:"Entries that are here."`
	Of   uint64 `json:"of" doc:"Entries that the office had when this machine joined it."`
}
