package restricted

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/sync/identity"
)

// This file has an office choose its machine for complaints before its records reach a second machine.

// Choice says which machines are marked when an office adds its second one.
type Choice string

// The choices.
const (
	MainMachine  Choice = "main"
	BothMachines Choice = "both"
	NewMachine   Choice = "new"
)

// ChoiceJob is the job by which a command reads the [ComplaintsQuestion] or, with a [Choice], answers it.
const ChoiceJob = "invite-complaints"

// ComplaintsQuestion is what an administrator is asked before she adds a machine.
type ComplaintsQuestion struct {
	MustChoose bool       `json:"must_choose,omitempty" doc:"The machine for complaints has to be chosen first."`
	MainNeeded *node.Text `json:"main_needed,omitempty" doc:"Why the new machine can't be the only marked one."`
}

// nextMark is an administrator's decision to mark the machine that joins next.
type nextMark struct {
	Officer string `json:"officer"`
	Name    string `json:"name"`
	Version uint64 `json:"version"` // of the marks when she decided; any later change of them ends the decision
}

func (o *office) awaitsNewcomer() bool { return o.Next != nil && o.Next.Version == o.Marks.Version }

// hasComplaints reports whether this is a machine of a commune's real office.
func (v *Vault) hasComplaints() bool {
	return !v.isServer() && !v.cfg.Self.Config.IsPractice() && len(v.registers()) > 0
}

func isServer(c identity.Claims) bool { return c.Role == identity.RoleHub }

func (v *Vault) isAlone(o *office) bool {
	return len(slices.DeleteFunc(v.machines(o.scope), isServer)) <= 1
}

// isFirst reports whether this is a protected main machine that has yet to add another one.
func (v *Vault) isFirst(o *office) bool {
	self := v.cfg.Self
	return v.hasComplaints() && self.Config.Protected && self.Keys.Office != nil && (v.isAlone(o) || o.awaitsNewcomer())
}

// lacksMachine reports whether the office should be asked for a machine for complaints, apart from adding one.
func (v *Vault) lacksMachine() bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	o := v.own()
	return v.hasComplaints() && v.allLost(o) && (o.Marks.Version > 0 || !v.isAlone(o))
}

// question stays open until the chosen newcomer has joined, so that an old answer doesn't mark another machine.
func (v *Vault) question() (q ComplaintsQuestion, err error) {
	exposed, err := v.countExposed()
	if err != nil {
		return q, err
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if err := v.refresh(); err != nil {
		return q, err
	}
	o := v.own()
	switch q.MustChoose = v.isFirst(o) && (v.allLost(o) || o.awaitsNewcomer()); {
	case !q.MustChoose:
	case v.reads(o):
		q.MainNeeded = &node.Text{VI: "Máy chính đã được đánh dấu rồi.", EN: "The main machine is marked already."}
	case exposed > 0:
		q.MainNeeded = &node.Text{
			VI: "Máy chính đã có hồ sơ hạn chế, nên nó cần khóa để mã hóa chúng.",
			EN: "The main machine already has restricted records, so it needs the key to encrypt them.",
		}
	case !slices.ContainsFunc(v.readers(o), isServer):
		q.MainNeeded = &node.Text{
			VI: "Văn phòng chưa kết nối với tỉnh, nên máy mới hỏng là mất khóa.",
			EN: "The office hasn't joined its province, so the key would be lost with the new machine.",
		}
	}
	return q, nil
}

// Choose marks this machine, has [Vault.Admit] mark the next one that joins, or both. The caller has checked that an
// administrator has confirmed it.
func (v *Vault) Choose(ctx context.Context, by auth.Officer, choice Choice) error {
	q, err := v.question()
	isMarked := v.IsMarked(v.cfg.Self.Claims.Device)
	switch {
	case err != nil:
		return err
	case !slices.Contains([]Choice{MainMachine, BothMachines, NewMachine}, choice):
		return node.Errorf(node.Invalid, "Hãy chọn main, both hoặc new.", "choose main, both or new")
	case !q.MustChoose && choice == MainMachine && isMarked:
		return nil
	case !q.MustChoose:
		return node.Errorf(node.Conflict,
			"Văn phòng này đánh dấu máy trong Cài đặt › Máy được đọc hồ sơ hạn chế, sau khi đã thêm máy.",
			"this office marks a machine after adding it, under Settings › Machines for restricted records")
	case choice == NewMachine && q.MainNeeded != nil:
		return &node.Error{Code: node.Conflict, Message: *q.MainNeeded}
	case choice != NewMachine && !isMarked:
		if err := v.Mark(ctx, by, v.self()); err != nil {
			return err
		}
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	o := v.own()
	if o.Next = nil; choice != MainMachine {
		o.Next = &nextMark{Officer: by.ID, Name: by.Name, Version: o.Marks.Version}
	}
	return v.store(o) // The node opens again before its first invitation.
}

// serveChoice asks nothing more of the operator, who has given her password to the command.
func (v *Vault) serveChoice(ctx context.Context, choice Choice) (ComplaintsQuestion, error) {
	if choice == "" {
		return v.question()
	}
	by := cmdguard.OperatorOf(ctx)
	return ComplaintsQuestion{}, v.Choose(ctx, auth.Officer{ID: cmp.Or(by.ID, by.Name), Name: by.Name}, choice)
}

// ErrUnchosen refuses an office's second machine until it has chosen its machine for complaints.
var ErrUnchosen = node.Errorf(node.Conflict,
	"Trước khi thêm máy thứ hai, hãy chọn máy được đọc đơn tố cáo: bấm lại Thêm máy, "+
		"hoặc chạy vungxa invite với --complaints main, both hay new.",
	"before you add a second machine, choose the one for complaints: press Add a machine again, "+
		"or run vungxa invite with --complaints main, both or new")

// CheckNewcomer returns an error if a second machine would get restricted records readable. It first encrypts those
// that were saved before this machine was marked. An office that has several machines is never refused.
func (v *Vault) CheckNewcomer(ctx context.Context) error {
	q, err := v.question()
	v.mu.Lock()
	isFirst, isMarked, awaits := v.isFirst(v.own()), v.reads(v.own()), v.own().awaitsNewcomer()
	v.mu.Unlock()
	switch {
	case err != nil || !isFirst:
		return err
	case !isMarked && awaits && q.MainNeeded == nil:
		return nil
	case !isMarked:
		return ErrUnchosen
	}
	if err := v.Sweep(ctx); err != nil {
		return err
	}
	exposed, err := v.countExposed()
	if err == nil && exposed > 0 {
		err = node.Errorf(node.Conflict,
			"Chưa thêm máy được: %d hồ sơ hạn chế chưa mã hóa xong vì có tệp bị thiếu, hỏng hoặc quá lớn. "+
				"Hãy nhờ lãnh đạo lấy lại tệp đó hoặc gỡ nó khỏi hồ sơ, rồi thử lại.",
			"no machine can be added yet: a missing, damaged or huge file keeps restricted records readable (%d); "+
				"have a leader get that file back or take it off its record, and try again", exposed)
	}
	return err
}

// Admit marks a machine that has just been certified, if it was chosen. Call it before the machine gets any record.
func (v *Vault) Admit(ctx context.Context, device crdt.Device) error {
	v.mu.Lock()
	next, awaits := v.own().Next, v.own().awaitsNewcomer()
	v.mu.Unlock()
	if !awaits {
		return nil
	}
	return v.Mark(ctx, auth.Officer{ID: next.Officer, Name: next.Name}, device.String())
}

// countExposed returns how many restricted records this machine holds readable.
func (v *Vault) countExposed() (n int, err error) {
	for _, c := range v.registers() {
		exposed, err := v.cfg.Unfiltered.ExposedIn(c)
		if err != nil {
			return 0, err
		}
		n += len(exposed)
	}
	return n, nil
}
