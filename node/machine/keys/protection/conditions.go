package protection

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// The kinds of machine that start without a person.
const (
	Box    = "box"
	Server = "server"
)

// Candidate is a machine that is about to be protected.
type Candidate struct {
	Config *datadir.Config
	// Unattended is Box, Server, or empty for a PC.
	Unattended string
	// HasKey reports that it will have a key with which it unlocks itself.
	HasKey   bool
	Officers []auth.Officer
	// Slip reports whether a slip will let an officer work, and whether she has one or a shared password. It is nil on
	// a server.
	Slip func(auth.Officer) (works, has bool)
}

// ProtectionConditions are what a machine lacks before it can be protected without stopping anybody's work.
type ProtectionConditions struct {
	Officers []OfficerWithoutAccess `json:"officers" nullable:"false" doc:"They couldn't sign in afterwards."`
	KeyOf    string                 `json:"key_of,omitempty" enum:"box,server" doc:"It needs a key to start with."`
}

// OfficerWithoutAccess has neither a password nor a slip that will work.
type OfficerWithoutAccess struct {
	ID     string `json:"id"`
	Name   string `json:"name"`
	BySlip bool   `json:"by_slip" doc:"A slip will do. Otherwise she has to set a password on this machine."`
}

// HasConditions reports whether a node must meet conditions, as an unprotected one from an earlier release must. Nobody
// has worked on a new one yet, and nobody depends on a practice node.
func HasConditions(config *datadir.Config) bool {
	return !config.Protected && !config.IsPractice() && !config.AwaitsProtection
}

// Conditions returns what the machine lacks.
func (c Candidate) Conditions() ProtectionConditions {
	open := ProtectionConditions{Officers: []OfficerWithoutAccess{}}
	if !HasConditions(c.Config) {
		return open
	}
	if !c.HasKey {
		open.KeyOf = c.Unattended
	}
	for _, o := range c.Officers {
		var works, has bool
		if c.Slip != nil {
			works, has = c.Slip(o)
		}
		if len(o.Roles) > 0 && !o.PasswordSet && !(works && has) {
			open.Officers = append(open.Officers, OfficerWithoutAccess{ID: o.ID, Name: o.Name, BySlip: works})
		}
	}
	return open
}

// Err returns nil if nothing is lacking, and otherwise names all that is, with what to do about it.
func (c ProtectionConditions) Err() error {
	var steps []node.Text
	if names := c.names(true); names != "" {
		steps = append(steps, node.Textf(
			"Chưa có mật khẩu hay phiếu đăng nhập: %s. Hãy in phiếu trên trang của máy chính.",
			"These have neither a password nor a sign-in slip: %s. Print their slips on the main machine's page.",
			names))
	}
	if names := c.names(false); names != "" {
		steps = append(steps, node.Textf(
			"Cần đăng nhập và đặt mật khẩu ở máy này: %s. Hãy cấp mã đăng nhập ở Cài đặt › Cán bộ.",
			"These have to sign in and set a password on this machine: %s. Give them sign-in codes under "+
				"Settings › Officers.", names))
	}
	if step, needed := keySteps[c.KeyOf]; needed {
		steps = append(steps, step)
	}
	if len(steps) == 0 {
		return nil
	}
	var all node.Text
	for _, step := range steps {
		all.VI, all.EN = all.VI+" "+step.VI, all.EN+" "+step.EN
	}
	return node.Errorf(node.Conflict, "Chưa bật bảo vệ được.%s", "protection can't begin yet.%s", all)
}

func (c ProtectionConditions) names(bySlip bool) string {
	var names []string
	for _, o := range c.Officers {
		if o.BySlip == bySlip {
			names = append(names, o.Name)
		}
	}
	return strings.Join(names, ", ")
}

var keySteps = map[string]node.Text{
	Box: {
		VI: "Hộp cần khóa để tự khởi động: hãy dừng chương trình và chạy vungxa protect với --tpm hoặc --key-drive.",
		EN: "The box needs a key to start with: stop the program, and run vungxa protect with --tpm or --key-drive.",
	},
	Server: {
		VI: "Máy chủ cần khóa để tự khởi động: hãy dừng dịch vụ và chạy vungxa protect.",
		EN: "The server needs a key to start with: stop the service, and run vungxa protect.",
	},
}

// StartsWithKey reports whether one of the secrets is a key that has a slot. A conversion keeps that slot.
func StartsWithKey(ring *keyring.Ring, secrets []keyring.Secret) bool {
	return slices.ContainsFunc(secrets, func(s keyring.Secret) bool {
		if s.Kind != keyring.Environment && s.Kind != keyring.KeyFile {
			return false
		}
		slot, err := ring.SlotOf(s)
		return err == nil && slot != 0
	})
}
