// Package drafts keeps what officers have typed into forms and not yet saved.
//
// A draft belongs to one officer and stays in this machine's store. Each open form writes under a key of its own, so
// two windows never overwrite each other. A form that continues an earlier draft names it, and the earlier one goes
// only if nobody has typed into it since.
//
// A form of a register that can have restricted records is encrypted to the key of the officer's password, whatever it
// says so far: she may tick "restricted" last. A session without that key keeps such a form like any other, but only
// while the office's restricted records aren't encrypted either.
//
// The engine stores the drafts, lets them expire after 30 days, and applies erasures to them.
package drafts

import (
	"context"
	"crypto/ecdh"
	"encoding/json"
	"fmt"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
)

const (
	maxBytes = 64 << 10
	// maxDrafts is below the number at which the engine would remove an officer's oldest draft without telling her.
	maxDrafts = 40
	// maxDropped is how many removals are remembered. The requests that they overtake arrive within seconds.
	maxDropped = 256
)

var (
	errTooLarge = node.Errorf(node.TooLarge, "Bản nháp dài quá %d KB. Hãy lưu biểu mẫu trước khi rời đi.",
		"a draft has at most %d KB; save the form before you leave it", maxBytes>>10)
	errTooMany = node.Errorf(node.TooLarge, "Bạn đã có %d bản nháp. Hãy làm xong hoặc bỏ bớt ở trang Hôm nay.",
		"you already have %d drafts; finish or discard some on the page Today", maxDrafts)
	errNeedsPassword = node.Errorf(node.Invalid,
		"Sổ này có hồ sơ hạn chế người xem, nên chỉ giữ bản nháp khi bạn đăng nhập bằng mật khẩu.",
		"this register can have restricted records, so it keeps drafts only if you sign in with your password")
)

// Service keeps the drafts of one machine.
type Service struct {
	part.Env
	// Encrypts reports whether the office encrypts its restricted records.
	Encrypts func() bool

	mu      sync.Mutex // guards dropped, and makes a page that was just reloaded wait for what it sent last
	dropped []removal  // the oldest first
}

// removal keeps a late request from bringing back the draft of a form that was saved.
type removal struct {
	officer string
	DraftRevision
}

// DraftContent is what the page keeps of one form.
type DraftContent struct {
	Revision int            `json:"revision" minimum:"0" doc:"Grows with each change. An older one is ignored."`
	Title    string         `json:"title" maxLength:"300" doc:"How a list names the draft."`
	Address  string         `json:"address" maxLength:"500" doc:"The page on which the form is."`
	Parked   bool           `json:"parked,omitempty" doc:"It opens only when the officer chooses it."`
	Form     map[string]any `json:"form" doc:"As the page wants it back."`
}

// KeptDraft is a draft in an officer's list.
type KeptDraft struct {
	DraftContent
	Key    string `json:"key"`
	AtMS   int64  `json:"at_ms" doc:"When it was kept."`
	Locked bool   `json:"locked,omitempty" doc:"It is encrypted to a password that wasn't typed in this session."`
}

// KeptDrafts lists an officer's drafts, the newest first.
type KeptDrafts struct {
	Drafts []KeptDraft `json:"drafts" nullable:"false"`
}

// DraftRevision names a draft as a form has read it.
type DraftRevision struct {
	Key      string `json:"key" maxLength:"200"`
	Revision int    `json:"revision"`
}

// DraftRequest asks to keep a draft.
type DraftRequest struct {
	DraftContent
	Key      string         `json:"key" minLength:"1" maxLength:"200" doc:"The page's own name of one open form."`
	Register string         `json:"register,omitempty" doc:"The register that the form writes to."`
	Replaces *DraftRevision `json:"replaces,omitempty" doc:"The draft that this one continues. It goes if unchanged."`
}

// stored tells a draft of this package from a bare form, which earlier releases have stored.
type stored struct {
	Content *DraftContent `json:"vungxa_draft"`
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	list := route.Get("/drafts", route.Anyone, "drafts", "The officer's unsaved forms on this machine.")
	keep := route.Post("/drafts", route.Anyone, "keep-form",
		"Keep an unsaved form for the officer, on this machine alone: up to 40, of 64 KB each, for 30 days.")
	drop := route.Post("/drafts/drop", route.Anyone, "drop-form",
		"Forget a form that was saved or given up, unless another window has changed it since that revision.")
	return route.Group(route.TagWork, route.Everywhere,
		route.Raw(drop, func(_ context.Context, caller route.Caller, in *struct{ Body DraftRevision }) (*struct{}, error) {
			return nil, s.Drop(caller.Officer.ID, caller.Keys(), in.Body)
		}),
		route.New(list, func(_ context.Context, caller route.Caller, _ *struct{}) (KeptDrafts, error) {
			drafts, err := s.List(caller.Officer.ID, caller.Keys())
			return KeptDrafts{drafts}, err
		}),
		route.Raw(keep, func(_ context.Context, caller route.Caller, in *struct{ Body DraftRequest }) (*struct{}, error) {
			return nil, s.Keep(caller.Officer.ID, caller.Keys(), in.Body)
		}),
	)
}

// List returns an officer's drafts, the newest first. The keys are those of her session.
func (s *Service) List(officer string, keys []*ecdh.PrivateKey) ([]KeptDraft, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.list(officer, keys)
}

func (s *Service) list(officer string, keys []*ecdh.PrivateKey) ([]KeptDraft, error) {
	all, err := s.Unfiltered.Drafts(officer, keys)
	if err != nil {
		return nil, fmt.Errorf("read the drafts: %w", err)
	}
	drafts := make([]KeptDraft, len(all))
	for i, d := range all {
		drafts[i] = KeptDraft{DraftContent: contentOf(d.Form), Key: d.Key, AtMS: d.AtMS, Locked: d.Form == nil}
	}
	return drafts, nil
}

// contentOf returns an empty form for a draft that can't be read, so that it doesn't hide the others.
func contentOf(data []byte) DraftContent {
	var s stored
	if json.Unmarshal(data, &s) == nil && s.Content != nil {
		return *s.Content
	}
	var bare map[string]any
	if json.Unmarshal(data, &bare) != nil || bare == nil {
		bare = map[string]any{}
	}
	return DraftContent{Form: bare}
}

// Keep stores a draft durably, or says why it doesn't. A refusal leaves her drafts as they were.
func (s *Service) Keep(officer string, keys []*ecdh.PrivateKey, r DraftRequest) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	drafts, err := s.list(officer, keys)
	if err != nil {
		return err
	}
	isOwn := func(d KeptDraft) bool { return d.Key == r.Key }
	isReplaced := func(d KeptDraft) bool {
		return r.Replaces != nil && *r.Replaces == DraftRevision{d.Key, d.Revision} && !d.Locked && !isOwn(d)
	}
	isDropped := func(d removal) bool { return d.officer == officer && d.Key == r.Key && d.Revision >= r.Revision }
	own, replaces := slices.IndexFunc(drafts, isOwn), slices.ContainsFunc(drafts, isReplaced)
	switch {
	case own >= 0 && drafts[own].Revision > r.Revision, slices.ContainsFunc(s.dropped, isDropped):
		return nil // A later request has overtaken this one.
	case own < 0 && !replaces && len(drafts) >= maxDrafts:
		return errTooMany
	}
	if err := s.put(officer, keys, r); err != nil || !replaces {
		return err
	}
	return s.Unfiltered.PutDraft(officer, r.Replaces.Key, nil)
}

// Drop removes a draft, unless it has a later revision by now.
func (s *Service) Drop(officer string, keys []*ecdh.PrivateKey, r DraftRevision) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	drafts, err := s.list(officer, keys)
	isLater := func(d KeptDraft) bool { return d.Key == r.Key && d.Revision > r.Revision }
	if err != nil || slices.ContainsFunc(drafts, isLater) {
		return err
	}
	s.dropped = append(s.dropped[max(0, len(s.dropped)-maxDropped+1):], removal{officer, r})
	return s.Unfiltered.PutDraft(officer, r.Key, nil)
}

func (s *Service) put(officer string, keys []*ecdh.PrivateKey, r DraftRequest) error {
	data, err := json.Marshal(stored{&r.DraftContent})
	if err != nil {
		return err
	}
	c, known := s.Pack().Collection(r.Register)
	private := known && c.Secret != nil
	switch {
	case len(data) > maxBytes:
		return errTooLarge
	case private && len(keys) > 0:
		return s.Unfiltered.PutPrivateDraft(officer, r.Key, data, keys[0].PublicKey())
	case private && s.Encrypts():
		return errNeedsPassword
	}
	return s.Unfiltered.PutDraft(officer, r.Key, data)
}
