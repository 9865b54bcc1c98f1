package definitions

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Book keeps a province's drafts and versions, and sends them to its communes.
type Book struct {
	part.Env
	// Describe returns a collection in the form of GET /schema, so that the page can show a draft's form.
	Describe func(*schema.Pack, *schema.Collection) any

	Packs  Packs
	SaveIn downlink.SaveIn
	// CatchUp waits until this member has applied what the cluster has committed.
	CatchUp func(context.Context) error
	// Communes lists all communes of the province, also those that haven't joined.
	Communes func() ([]downlink.Commune, error)
	// MachineName returns the name in a machine's certificate.
	MachineName func(crdt.Device) string
	// Program is the version of this program.
	Program string
	// Waves begins a rollout. It is nil if the province runs no roadmap.
	Waves func(ctx context.Context, by, subject, title string, communes []string) error

	mu sync.Mutex // held from reading a register until its change is written

	cache struct {
		sync.Mutex
		memo.Cache[uint64, []version]
	}
}

// register is all that the province keeps of one register.
type register struct {
	draft  Definition // the same as sent if nothing has changed since
	sent   Definition // the latest version, or the zero Definition
	latest version
}

// revision names the content of the draft, so that nobody overwrites or sends what she hasn't seen.
func (r register) revision() string {
	if r.draft.ID == "" {
		return ""
	}
	return fmt.Sprintf("%.8x", sha256.Sum256(canonical(r.draft)))
}

func (r register) changed() bool { return !bytes.Equal(canonical(r.draft), canonical(r.sent)) }

var (
	errNoRegister = node.Errorf(node.NotFound, "Không có sổ này.", "there is no such register")
	errStale      = node.Errorf(node.Conflict, "Có người vừa sửa sổ này. Hãy mở lại sổ để xem bản mới.",
		"somebody has just changed this register; open it again to see the change")
	errTooMany = node.Errorf(node.TooLarge, "Một tỉnh có tối đa %d sổ.", "a province has at most %d registers",
		MaxRegisters)
)

// versions is [allVersions], read again only after a change, because there is a copy for every commune.
func (b *Book) versions() ([]version, error) {
	b.cache.Lock()
	defer b.cache.Unlock()
	return b.cache.Get(revisionOf(b.Unfiltered), func() ([]version, error) { return allVersions(b.Unfiltered) })
}

// registers returns all registers by their IDs.
func (b *Book) registers() (map[string]register, error) {
	versions, err := b.versions()
	all := map[string]register{}
	for _, v := range versions {
		r, seen := all[v.Register]
		if seen && v.Number != draftNumber {
			continue
		}
		d, err := v.decode()
		if err != nil {
			return nil, node.Errorf(node.Unavailable, "Máy chủ này không đọc được sổ “%s”. Hãy cập nhật chương trình: %w",
				"this server can't read the register “%s”; update its program: %w", v.Label, err)
		}
		if v.Number != draftNumber {
			r.sent, r.latest = d, v
		}
		r.draft = d.numberedLike(r.sent).complete(r.sent)
		all[v.Register] = r
	}
	return all, err
}

// change calls f with the current state of all registers, while no other change runs on this member.
func (b *Book) change(ctx context.Context, f func(all map[string]register) error) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	if err := b.CatchUp(ctx); err != nil {
		return err
	}
	all, err := b.registers()
	if err != nil {
		return err
	}
	return f(all)
}

// store writes drafts and versions in one save.
func (b *Book) store(ctx context.Context, by string, versions ...version) error {
	var changes []engine.Change
	for _, v := range versions {
		changes = append(changes, versionRecords.put(v))
	}
	out := downlink.NewOutbox(versionRecords, by)
	out.Class = crdt.ClassBulk // The server's other logs in its own scope aren't composed for Raft.
	out.Add(b.Scope, changes...)
	return out.Send(ctx, b.SaveIn)
}

var ownID = lazyregexp.New(`^` + schema.ProvincePrefix + `[a-z0-9_]{1,32}$`)

// prepare gives a new register its ID, and completes the definition.
func (b *Book) prepare(d Definition, all map[string]register) (Definition, error) {
	builtIn, err := b.Packs()
	if err != nil {
		return d, err
	}
	base, isBuiltIn := builtIn.Collection(d.ID)
	switch {
	case d.ID == "":
		var taken []string
		for id := range all {
			taken = append(taken, id)
		}
		d.ID = freeName(schema.ProvincePrefix, d.Label, idSize, taken)
	case isBuiltIn && d.extends() && extendable(base):
		d.Label = base.Label.VI
	case !ownID.MatchString(d.ID):
		return d, errNoRegister
	}
	return d.complete(all[d.ID].sent), nil
}

// Check completes a definition, and returns its problems. If there are none, it also returns the pack that has it.
func (b *Book) Check(d Definition) (Definition, []Problem, *schema.Pack, error) {
	all, err := b.registers()
	if err == nil {
		d, err = b.prepare(d, all)
	}
	if err != nil {
		return d, nil, nil, err
	}
	problems, pack, err := b.check(d, all)
	return d, problems, pack, err
}

func (b *Book) check(d Definition, all map[string]register) ([]Problem, *schema.Pack, error) {
	builtIn, err := b.Packs()
	if err != nil {
		return nil, nil, err
	}
	c := &checker{problems: check(d, all[d.ID].sent, builtIn)}
	figures := len(builtIn.Figures)
	for id, other := range all {
		if id != d.ID && other.sent.ID != "" {
			figures += len(other.sent.figures())
			c.want(!sameLabel(other.sent.Label, d.Label), "Đã có sổ tên là “%s”.", "There is a register called “%s”.", d.Label)
		}
	}
	if len(c.problems) > 0 {
		return c.problems, nil, nil
	}
	c.want(figures+len(d.figures()) <= schema.MaxFigures,
		"Tất cả các sổ có tối đa %d con số. Hãy bớt phép đếm của sổ này hoặc sổ khác.",
		"All registers together have at most %d figures. Remove counts here or elsewhere.", schema.MaxFigures)
	if _, err := encode(d, 1); err != nil {
		c.note(node.Reason(err))
	}
	pack, err := b.Packs(Files(string(Overlay(d, builtIn))))
	c.want(err == nil, "Chương trình không dùng được sổ này: %v", "The program can't use this register: %v", err)
	if len(c.problems) > 0 {
		return c.problems, nil, nil
	}
	return nil, pack, nil
}

// SaveDraft stores a definition that may still have problems, and returns its ID. revision is that of the draft that
// it was made from, and is empty for a new one.
func (b *Book) SaveDraft(ctx context.Context, by string, d Definition, revision string) (id string, err error) {
	err = b.change(ctx, func(all map[string]register) error {
		d, err := b.prepare(d, all)
		if err != nil {
			return err
		}
		id = d.ID
		r, exists := all[id]
		switch {
		case bytes.Equal(canonical(d), canonical(r.draft)): // A repeated request.
			return nil
		case revision != r.revision():
			return errStale
		case !exists && len(all) >= MaxRegisters:
			return errTooMany
		case d.Label == "":
			return node.Errorf(node.Invalid, "Hãy đặt tên cho sổ.", "give the register a name")
		}
		v, err := encode(d, draftNumber)
		if err != nil {
			return err
		}
		return b.store(ctx, by, v)
	})
	return id, err
}

// DiscardDraft goes back to the latest version. A register that was never sent disappears.
func (b *Book) DiscardDraft(ctx context.Context, by, id string) error {
	return b.change(ctx, func(all map[string]register) error {
		if _, ok := all[id]; !ok {
			return errNoRegister
		}
		return b.store(ctx, by, noDraft(id))
	})
}

// Sending says what to send, and to whom.
type Sending struct {
	Revision string   `json:"revision" doc:"Of the draft that the person has seen."`
	Communes []string `json:"communes,omitempty" nullable:"false" maxItems:"256" doc:"None: the whole province."`
	Waves    bool     `json:"waves,omitempty" doc:"Send it in the roadmap's waves, to communes that have joined."`
}

// Send makes the draft the next version if it has changed, and sends the latest version. Sending again completes an
// interrupted attempt, or reaches further communes.
func (b *Book) Send(ctx context.Context, by, id string, s Sending) error {
	var latest version
	to, err := b.recipients(s.Communes)
	if err != nil {
		return err
	}
	if s.Waves && b.Waves == nil {
		return node.Errorf(node.Invalid, "Máy chủ này không chạy lộ trình.", "this server runs no roadmap")
	}
	err = b.change(ctx, func(all map[string]register) (err error) {
		r, ok := all[id]
		switch {
		case !ok:
			return errNoRegister
		case s.Revision != r.revision():
			return errStale
		case !r.changed():
			latest = r.latest
			return nil
		}
		problems, _, err := b.check(r.draft, all)
		if err != nil || len(problems) > 0 {
			return cmp.Or(err, refusal(r.draft, problems))
		}
		latest, err = b.publish(ctx, by, r.draft, r, noDraft(id))
		return err
	})
	if err != nil {
		return err
	}
	if s.Waves {
		return b.Waves(ctx, by, fmt.Sprint(id, "/", latest.Number), latest.Label, s.Communes)
	}
	return b.post(ctx, by, latest, to)
}

// refusal names each problem with the label of what it is about.
func refusal(d Definition, problems []Problem) error {
	refused := node.Errorf(node.Invalid, "Sổ còn chỗ cần sửa.", "the register has to be corrected")
	for _, p := range problems {
		f, _ := d.field(p.Field)
		count, _ := find(d.Counts, func(c Count) bool { return c.ID == p.Count })
		about := cmp.Or(f.Label, count.Label, d.Label)
		refused.Fields = append(refused.Fields, node.FieldError{Field: about, Message: p.Message})
	}
	return refused
}

// publish stores a definition as the register's next version, in one save with some others.
func (b *Book) publish(ctx context.Context, by string, d Definition, r register, with ...version) (version, error) {
	v, err := encode(d, r.latest.Number+1)
	if err != nil {
		return v, err
	}
	if err := b.store(ctx, by, append(with, v)...); err != nil {
		return v, err
	}
	return v, b.Audit(ctx, audit.Act{Kind: audit.Register, By: by, About: fmt.Sprintf("%s (%d)", v.Label, v.Number)})
}

// recipients checks the codes of some communes. Without any, it returns those of the whole province.
func (b *Book) recipients(chosen []string) (codes []string, err error) {
	communes, err := b.Communes()
	if err != nil {
		return nil, err
	}
	for _, c := range communes {
		codes = append(codes, c.Code)
	}
	if code, unknown := find(chosen, func(code string) bool { return !slices.Contains(codes, code) }); unknown {
		return nil, node.Errorf(node.Invalid, "Tỉnh không có xã nào mang mã %.8q.", "the province has no commune %.8q", code)
	}
	if len(chosen) > 0 {
		codes = slices.Compact(slices.Sorted(slices.Values(chosen)))
	}
	return codes, nil
}

// post writes a version for some communes. Writing it again changes nothing.
func (b *Book) post(ctx context.Context, by string, v version, communes []string) error {
	out := downlink.NewOutbox(copyRecords, by)
	for _, code := range communes {
		out.Add(downlink.ScopeOf(code), copyRecords.put(v))
	}
	return out.Send(ctx, b.SaveIn)
}

// Retire makes a version that takes no new records, or takes them again, and sends it to every commune that has the
// register. A draft stays a draft.
func (b *Book) Retire(ctx context.Context, by, id string, retired bool) error {
	return b.change(ctx, func(all map[string]register) (err error) {
		r := all[id]
		if r.sent.ID == "" {
			return errNoRegister
		}
		if r.sent.extends() {
			return node.Errorf(node.Invalid, "Sổ có sẵn không ngừng dùng được. Hãy cho từng ô đã thêm ngừng dùng.",
				"a built-in register can't be retired; retire the fields that were added")
		}
		if d := r.sent; d.Retired != retired {
			d.Retired = retired
			if r.latest, err = b.publish(ctx, by, d, r); err != nil {
				return err
			}
		}
		copies, err := copyRecords.list(b.Unfiltered)
		if err != nil {
			return err
		}
		var holders []string
		for _, v := range copies {
			if v.Register == id {
				holders = append(holders, downlink.CommuneOf(v.record.Scope))
			}
		}
		return b.post(ctx, by, r.latest, slices.Compact(slices.Sorted(slices.Values(holders))))
	})
}

// Post sends the version that a rollout carries to the communes of a wave. It implements roadmap.Registers.
func (b *Book) Post(ctx context.Context, by, subject string, communes []string) error {
	versions, err := b.versions()
	v, ok := find(versions, func(v version) bool { return fmt.Sprint(v.Register, "/", v.Number) == subject })
	if err != nil || !ok {
		return cmp.Or(err, error(errNoRegister))
	}
	return b.post(ctx, by, v, communes)
}
