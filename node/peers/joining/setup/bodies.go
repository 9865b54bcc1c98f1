package setup

import (
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
)

// EnterOrder is a request to join this machine to an existing office.
type EnterOrder struct {
	Code    string `json:"code" maxLength:"64" doc:"As the office's machine shows it."`
	Address string `json:"address,omitempty" maxLength:"255" doc:"Of that machine; left out: it is looked for on the local network."`
	Machine string `json:"machine" maxLength:"64" doc:"What people call this machine; never a person's name."`

	Sheet *protection.RecoverySheet `json:"sheet,omitempty" doc:"Send it once needs_sheet asks for it."`
}

// EnterByStick names the USB drive that carries a request to join an office, or the office's answer.
type EnterByStick struct {
	Path    string `json:"path" minLength:"1" maxLength:"4096"`
	Machine string `json:"machine" maxLength:"64" doc:"What people call this machine; never a person's name."`

	Sheet *protection.RecoverySheet `json:"sheet,omitempty" doc:"Send it once needs_sheet asks for it."`
}

// Entering is this machine's progress in joining an office.
type Entering struct {
	State   string                            `json:"state" enum:"none,looking,words,waiting,stick,joined,failed" doc:"words: compare them with those on the office's machine. waiting: for the person there. stick: the request is on a USB drive; take that to the office's machine, type the code there, and bring it back. joined: the node opens, ask /setup."`
	Office  string                            `json:"office" doc:"The commune's name, once the office's machine has answered."`
	Words   jsontype.List[string]             `json:"words"`
	Code    string                            `json:"code" doc:"To be typed on the office's machine, where a USB drive goes there."`
	Problem jsontype.Optional[jsontype.Label] `json:"problem" doc:"Why it failed, and what to do."`

	NeedsSheet bool `json:"needs_sheet,omitempty" doc:"Send the request again, with a recovery sheet."`
}

// Founding is a request to create a new office on this machine.
type Founding struct {
	Commune string          `json:"commune" maxLength:"16" doc:"Its code in the national list, or with /party or /front."`
	Machine string          `json:"machine,omitempty" maxLength:"64" doc:"What people call this machine; never a person's name. Left out: a name for the first one."`
	Officer FoundingOfficer `json:"officer" doc:"The first officer, who has every role."`

	Sheet  *protection.RecoverySheet `json:"sheet,omitempty" doc:"Only a practice office goes without."`
	Shared bool                      `json:"shared,omitempty" doc:"The sheet serves all machines, which also share passwords."`

	Letter  string `json:"letter,omitempty" maxLength:"400" doc:"The province's invitation, by which it then joins."`
	Backups string `json:"backups,omitempty" maxLength:"4096" doc:"A place for daily backups. It needs a sheet."`

	Post string `json:"post,omitempty" maxLength:"200" doc:"The officer's. Unless it is a leader's, she isn't one."`
}

// FoundingOfficer is the person who founds an office.
type FoundingOfficer struct {
	Name     string `json:"name" minLength:"1" maxLength:"64"`
	Password string `json:"password" minLength:"1"`
}

// ProvinceFounding is a request to create a province's server on this machine.
type ProvinceFounding struct {
	Province   string          `json:"province" maxLength:"16" doc:"Its national code, or that with /party or /front."`
	Officer    FoundingOfficer `json:"officer" doc:"The first administrator."`
	Passphrase string          `json:"passphrase,omitempty" maxLength:"256" doc:"Seals the province's key. Without it, the server gets the secrets of /setup/safe-document and an admission key."`

	Sheet *protection.RecoverySheet `json:"sheet,omitempty" doc:"Only a practice server goes without."`

	Backups string `json:"backups,omitempty" maxLength:"4096" doc:"A place for daily backups. It needs a sheet."`
}

// SafeDocument is the one document that a server's keeper prints for the safe.
type SafeDocument struct {
	HTML string `json:"html" doc:"A whole document of A4, with the recovery code, the province's key and its passphrase."`
	Code string `json:"code" doc:"The recovery code on it."`
}
