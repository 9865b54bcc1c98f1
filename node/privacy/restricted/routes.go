package restricted

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// Marking says which machines can read restricted records.
type Marking struct {
	Offices []MarkingOffice  `json:"offices" nullable:"false" doc:"This one; at a province, those that need help."`
	Exposed int              `json:"exposed" doc:"Restricted records that this machine still holds readable."`
	Waiting []HoldingMachine `json:"waiting" nullable:"false" doc:"Not known to have erased the readable values."`

	ComplaintsQuestion
}

// MarkingNeed says whether an office has to be asked for its machine for complaints.
type MarkingNeed struct {
	Unmarked bool `json:"unmarked" doc:"It has several machines and none is marked, or the marked ones are lost."`
}

// ChoiceRequest chooses the machine for complaints before a second machine is added.
type ChoiceRequest struct {
	Choice   Choice `json:"choice" enum:"main,both,new" doc:"new is the machine that joins next."`
	Password string `json:"password" maxLength:"1024" doc:"Of the administrator who is signed in."`
}

// MarkingOffice is an office with its machines.
type MarkingOffice struct {
	Name     string           `json:"name,omitempty" doc:"Only at a province."`
	Encrypts bool             `json:"encrypts" doc:"It has marked a machine, now or earlier."`
	Machines []MarkingMachine `json:"machines" nullable:"false"`
	Province bool             `json:"province" doc:"A server of the province has been granted every key."`
	Obstacle *node.Text       `json:"obstacle,omitempty" doc:"Why the marks can't be changed from this machine."`

	restarted bool // see marks.Restarted
}

// MarkingMachine is a machine that isn't lost.
type MarkingMachine struct {
	Device  string `json:"device"`
	Name    string `json:"name"`
	Self    bool   `json:"self"`
	Marked  bool   `json:"marked"`
	AllKeys bool   `json:"all_keys" doc:"It is marked, and has been granted every key."`
}

// HoldingMachine is a machine that may still hold readable values.
type HoldingMachine struct {
	Name    string `json:"name"`
	Lost    bool   `json:"lost" doc:"It is blocked or revoked, so no order reaches it."`
	Program string `json:"program,omitempty" doc:"The version that it last reported, if it isn't this machine's."`
}

// RecordEncryption says where a restricted record can be read.
type RecordEncryption struct {
	Encrypts bool             `json:"encrypts" doc:"This office has marked a machine."`
	Marked   []MarkingMachine `json:"marked" nullable:"false"`
	Waiting  []HoldingMachine `json:"waiting" nullable:"false" doc:"Not known to have erased its readable values."`
}

// MarkRequest marks or unmarks a machine.
type MarkRequest struct {
	Marked   bool   `json:"marked"`
	Password string `json:"password" maxLength:"1024" doc:"Of the administrator who is signed in."`
}

type markInput struct {
	Device string `path:"device" maxLength:"64"`
	Body   MarkRequest
}

type recordInput struct {
	Record string `path:"record" maxLength:"64"`
}

// Routes returns the feature's routes.
func (v *Vault) Routes() []route.Route {
	return route.Group(route.TagPrivacy, route.Everywhere,
		route.New(route.Get("/restricted", schema.Manage, "marking",
			"Which machines can read restricted records."),
			func(context.Context, route.Caller, *struct{}) (Marking, error) { return v.Marking() }),
		route.New(route.Put("/restricted/machines/{device}", schema.Manage, "mark-machine",
			"Let a machine read restricted records, or stop it."),
			func(ctx context.Context, caller route.Caller, in *markInput) (Marking, error) {
				change := map[bool]func(context.Context, auth.Officer, string) error{true: v.Mark, false: v.Unmark}
				if err := caller.Confirm(ctx, in.Body.Password); err != nil {
					return Marking{}, err
				}
				if err := change[in.Body.Marked](ctx, caller.Officer, strings.ToLower(in.Device)); err != nil {
					return Marking{}, err
				}
				return v.Marking()
			}),
		route.New(route.Put("/restricted/choice", schema.Manage, "choose-complaints-machine",
			"Choose the machine for complaints, before the office's second machine is added."),
			func(ctx context.Context, caller route.Caller, in *struct{ Body ChoiceRequest }) (Marking, error) {
				if err := caller.Confirm(ctx, in.Body.Password); err != nil {
					return Marking{}, err
				}
				if err := v.Choose(ctx, caller.Officer, in.Body.Choice); err != nil {
					return Marking{}, err
				}
				return v.Marking()
			}),
		route.New(route.Get("/restricted/need", route.Anyone, "marking-need",
			"Whether the office lacks a machine for complaints."),
			func(context.Context, route.Caller, *struct{}) (MarkingNeed, error) {
				return MarkingNeed{v.lacksMachine()}, nil
			}),
		route.New(route.Get("/restricted/records/{record}", schema.Read, "record-encryption",
			"On which machines a restricted record can be read.").
			With(route.Policy{Impersonal: true}),
			func(_ context.Context, _ route.Caller, in *recordInput) (RecordEncryption, error) {
				return v.encryptionOf(in.Record)
			}),
	)
}

// Marking returns what the page of the settings shows.
func (v *Vault) Marking() (m Marking, err error) {
	m = Marking{Offices: v.describeOffices(), Waiting: []HoldingMachine{}}
	if v.isServer() {
		return m, nil
	}
	if m.Exposed, err = v.countExposed(); err != nil {
		return m, err
	}
	if m.ComplaintsQuestion, err = v.question(); err != nil {
		return m, err
	}
	m.Waiting, err = v.waiting(func(erasures.Order) bool { return true })
	return m, err
}

func (v *Vault) describeOffices() []MarkingOffice {
	v.mu.Lock()
	defer v.mu.Unlock()
	all := []MarkingOffice{}
	for _, o := range v.managed() {
		described := MarkingOffice{Encrypts: o.Marks.Version > 0, Machines: []MarkingMachine{}}
		described.restarted = o.Marks.Restarted
		if v.isServer() {
			described.Name = overview.CommuneName(downlink.CommuneOf(o.scope))
		}
		if err := v.obstacle(o); err != nil {
			described.Obstacle = new(node.Reason(err))
		}
		for _, c := range v.machines(o.scope) {
			if c.Role == identity.RoleHub {
				described.Province = described.Province || o.hasAllKeys(c.Device)
				continue
			}
			marked := o.Marks.has(c.Device.String())
			described.Machines = append(described.Machines, MarkingMachine{
				Device: c.Device.String(), Name: c.Name, Self: c.Device.String() == v.self(),
				Marked: marked, AllKeys: marked && o.hasAllKeys(c.Device),
			})
		}
		slices.SortFunc(described.Machines, func(a, b MarkingMachine) int { return cmp.Compare(a.Name, b.Name) })
		all = append(all, described)
	}
	return all
}

// waiting returns the machines that haven't confirmed some of the orders that followed encrypted copies.
func (v *Vault) waiting(concerns func(erasures.Order) bool) ([]HoldingMachine, error) {
	statuses, err := v.cfg.Erasures().Statuses()
	all, listed := []HoldingMachine{}, map[crdt.Device]bool{}
	for _, status := range statuses {
		for _, m := range status.Waiting {
			if status.Reason == sweepReason && !listed[m.Device] && concerns(status.Order) {
				all, listed[m.Device] = append(all, HoldingMachine{Name: m.Name, Lost: m.Lost, Program: m.Program}), true
			}
		}
	}
	return all, err
}

func (v *Vault) encryptionOf(record string) (out RecordEncryption, err error) {
	out = RecordEncryption{Encrypts: v.Active(), Marked: []MarkingMachine{}}
	if !v.isServer() {
		out.Marked = append(out.Marked, v.describeOffices()[0].marked()...)
	}
	out.Waiting, err = v.waiting(func(order erasures.Order) bool {
		for _, rule := range order.Rules {
			if rule.Record.String() == record {
				return true
			}
		}
		return false
	})
	return out, err
}

func (o MarkingOffice) marked() (marked []MarkingMachine) {
	for _, m := range o.Machines {
		if m.Marked {
			marked = append(marked, m)
		}
	}
	return marked
}

// Checklist returns this feature's line of the checklist for real data.
func (v *Vault) Checklist(context.Context) ([]protection.ChecklistItem, error) {
	if v.isServer() || len(v.registers()) == 0 {
		return nil, nil
	}
	office := v.describeOffices()[0]
	marked := office.marked()
	item := protection.ChecklistItem{
		ID: "restricted", Lack: trouble.Unmarked, Done: len(marked) > 0, Page: "restricted",
		Title: node.Text{VI: "Đánh dấu máy được đọc đơn tố cáo", EN: "Mark the machines that may read denunciations"},
		Detail: node.Text{
			VI: "nếu không, hồ sơ hạn chế người xem nằm trên mọi máy của cơ quan",
			EN: "until then, restricted records lie readable on every machine of the office",
		},
	}
	switch {
	case len(marked) == 0 && office.Encrypts:
		item.Lack = trouble.MarkedLost
		item.Detail = node.Text{VI: "mọi máy từng được đánh dấu đều đã mất", EN: "all marked machines are lost"}
	case len(marked) > 0:
		item.Title = node.Text{VI: "Hồ sơ hạn chế được mã hóa", EN: "Restricted records are encrypted"}
		item.Detail = node.Textf("cho %d máy được đánh dấu", "marked machines: %d", len(marked))
	}
	holders := slices.DeleteFunc(marked, func(m MarkingMachine) bool { return !m.AllKeys })
	if !item.Done || len(holders) > 1 || len(holders) == 1 && office.Province {
		return []protection.ChecklistItem{item}, nil
	}
	if len(holders) == 0 && office.restarted {
		return []protection.ChecklistItem{lostKeysItem(item, office)}, nil
	}
	item, err := v.secondKeyItem(item, holders)
	return []protection.ChecklistItem{item}, err
}

// lostKeysItem keeps the item open after the lost marked machines were replaced. Syncing doesn't bring their keys.
func lostKeysItem(item protection.ChecklistItem, office MarkingOffice) protection.ChecklistItem {
	item.Done, item.Lack = false, trouble.SoleKey
	item.Title = node.Text{VI: "Lấy lại khóa của hồ sơ hạn chế cũ", EN: "Recover the keys to older restricted records"}
	item.Detail = node.Text{
		VI: "có khóa chỉ còn trong máy đã mất và bản sao lưu của máy đó",
		EN: "some are only on the lost machine and in its backup",
	}
	if office.Province {
		item.Lack, item.Detail = trouble.MarkedLost, node.Text{
			VI: "hãy đề nghị tỉnh cấp khóa cho máy mới được đánh dấu",
			EN: "ask the province to grant them to the newly marked machine",
		}
	}
	return item
}

// secondKeyItem keeps the item open while the loss of one disk would make the restricted records unreadable.
func (v *Vault) secondKeyItem(item protection.ChecklistItem, holders []MarkingMachine) (
	protection.ChecklistItem, error,
) {
	open := item
	open.Done, open.Lack = false, trouble.SoleKey
	open.Title = node.Text{VI: "Giữ thêm một bản khóa của hồ sơ hạn chế", EN: "Keep a second key to restricted records"}
	if len(holders) == 0 {
		open.Detail = node.Text{
			VI: "chưa máy được đánh dấu nào có đủ khóa: hãy cho các máy đồng bộ",
			EN: "no marked machine has all the keys yet: let the machines sync",
		}
		return open, nil
	}
	name := holders[0].Name
	open.Detail = node.Textf("chỉ %s giữ khóa: hãy bật tự sao lưu ở máy đó, hoặc đánh dấu thêm một máy",
		"only %s holds the key: set up daily backups there, or mark a second machine", name)
	device, err := crdt.ParseDevice(holders[0].Device)
	if err != nil {
		return open, err
	}
	if backedUp, err := v.cfg.IsBackedUp(device); !backedUp || err != nil {
		return open, err
	}
	item.Detail = node.Textf("khóa nằm ở %s và trong bản sao lưu của máy đó",
		"the key is on %s and in its backup", name)
	return item, nil
}
