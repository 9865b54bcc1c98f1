package province

import (
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
)

// ProvinceCommunes lists a province's communes with their progress in joining, and the settings for admitting them.
type ProvinceCommunes struct {
	Name     string                         `json:"name"`
	Address  string                         `json:"address" doc:"Where offices call the province: a name or an IP address."`
	Ports    jsontype.List[string]          `json:"ports" doc:"Those that a firewall has to let in, as tcp/8740."`
	Key      string                         `json:"key" enum:"here,away" doc:"Where the province's key lies, sealed: on this machine or one of its USB drives, or elsewhere."`
	OpenMS   *int64                         `json:"open_ms" doc:"Until when the key is open; null: it is sealed, and who joins waits."`
	Communes jsontype.List[ProvinceCommune] `json:"communes"`
	Requests int                            `json:"requests" doc:"Files on the USB drives that are plugged in, by which offices ask to join."`
	Admits   bool                           `json:"admits,omitempty" doc:"There is an admission key, so only a commune that joins again waits."`

	Held *node.Text `json:"on_hold,omitempty" doc:"Why the server admits nobody by itself for now, whatever key it has."`
}

// ProvinceCommune is one commune's progress in joining the province.
type ProvinceCommune struct {
	Code     string `json:"code"`
	Name     string `json:"name"`
	State    string `json:"state" enum:"uninvited,invited,old,waits,joined,invited-anew"`
	UntilMS  *int64 `json:"until_ms" doc:"How long its invitation lasts, or lasted."`
	AskedMS  *int64 `json:"asked_ms" doc:"When its office came with the invitation."`
	JoinedMS *int64 `json:"joined_ms" doc:"When its office joined first."`
	Machine  string `json:"machine" doc:"The name of the machine that came."`
	Others   uint   `json:"others" doc:"How often somebody else came with the same code afterwards: it may have been copied."`
	LastMS   *int64 `json:"last_ms,omitempty" doc:"When its office was last in touch, by any carrier."`
	NoMain   bool   `json:"no_main,omitempty" doc:"Its main machine is revoked, and no other has taken its place."`

	Forgotten bool `json:"forgotten,omitempty" doc:"An office that this server had forgotten waits to be taken back."`
}

// InviteOrder is a request to invite communes to join the province.
type InviteOrder struct {
	Communes []string `json:"communes" maxItems:"256" nullable:"false" doc:"Codes; none: all that have neither joined nor an invitation that still holds."`
	Days     int      `json:"days" minimum:"1" maximum:"365"`
	Address  string   `json:"address,omitempty" maxLength:"255" doc:"Where offices call the province; absent: as before."`
}

// Invited lists the communes for which invitations were created.
type Invited struct {
	Communes jsontype.List[string] `json:"communes"`
}

// CertifyOrder is a request to certify the offices that are waiting to join.
type CertifyOrder struct {
	Passphrase string `json:"passphrase,omitempty" maxLength:"256" doc:"Certifies all who wait. Without an admission key, it opens the province's key for an hour. Absent: only USB drives are read."`
	Stick      string `json:"stick,omitempty" maxLength:"4096" doc:"A directory that brings requests, besides the USB drives that are plugged in."`
}

// ProvinceMachine is a machine of an office, as its province knows it.
type ProvinceMachine struct {
	Device      string                 `json:"device"`
	Name        string                 `json:"name"`
	Office      string                 `json:"office"`
	LastHeardMS *int64                 `json:"last_heard_ms"`
	Cut         jsontype.Optional[Cut] `json:"cut"`
	Commune     string                 `json:"commune,omitempty" doc:"The code of its commune."`
	Main        bool                   `json:"main,omitempty" doc:"Its office was founded on it, so it holds the office's key."`
	CertifiedMS int64                  `json:"certified_ms,omitempty" doc:"When a main machine was certified."`
}

// Cut describes a machine's revocation.
type Cut struct {
	AtMS   int64                 `json:"at_ms"`
	By     string                `json:"by"`
	Reason string                `json:"reason"`
	Heard  jsontype.List[string] `json:"heard" doc:"The office's machines that refuse it already."`
	Waits  jsontype.List[string] `json:"waits" doc:"Those that aren't known to have heard of it yet: the next connection or USB drive tells them."`
}

// RevokeOrder is a request to revoke a lost machine.
type RevokeOrder struct {
	Machine string `json:"machine" minLength:"1" maxLength:"200" doc:"Its number or name, or its name, a comma and its office's."`
	Reason  string `json:"reason" minLength:"1" maxLength:"300"`
}

// Revoked describes the machine that was revoked.
type Revoked struct {
	Machine   string `json:"machine"`
	Office    string `json:"office"`
	OfficeKey bool   `json:"office_key" doc:"It held the office's key, which certifies nothing further either: the office needs a new main machine, by a new invitation."`
}

// CutOff marks the machine as revoked. heard lists the machines that know of it, and waits those that may not yet.
func (m *ProvinceMachine) CutOff(atMS int64, by, reason string, heard, waits []string) {
	m.Cut = jsontype.Optional[Cut]{Value: &Cut{atMS, by, reason, heard, waits}}
}
