// Package recoverysheet lets one recovery sheet serve all machines of an office.
//
// The sheet is the main machine's own. That machine signs a public key that is derived from it, and every other
// protected machine gives the key a slot and publishes the slot's request. With the sheet, the main machine answers one
// request, and the answer unlocks that one machine once. node/peers/joining/DESIGN.md has the reasons and formats.
//
// The key file is changed first, in one step, and [Service.Follow] brings the records in line with it. So a crash
// leaves nothing that the next start doesn't finish.
package recoverysheet

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

const (
	collection = "office_sheet"
	itemKind   = "office-sheet" // of the local item with the statements that this machine has verified
	itemName   = "all"
	program    = "vungxa" // the author of the records
)

// records has one record for each statement, and one with each machine's request and the key that it is for.
var records = fields.Declare[struct {
	fields.Collection
	Statement fields.Text `field:"BanKy"`
	Key       fields.Text `field:"Khoa"`
	Request   fields.Text `field:"YeuCau"`
}](collection, "officesheet")

// Config is what a Service needs.
type Config struct {
	part.Env
	Dir        string
	Self       *datadir.Self
	LoadedPack *schema.Pack // without the added code items, which Pack reads from the records
	// Ring is the key file as the node has opened it, and ByCode says that a code from the main machine did that.
	Ring   *keyring.Ring
	ByCode bool
	// ChangeKeys opens the key file again, while nothing else in this process changes it.
	ChangeKeys func(func(*keyring.Ring) error) error
	// IsMarked reports whether a machine of this office may read restricted records.
	IsMarked func(crdt.Device) bool
	Notify   func(context.Context, notices.Notice) error
}

// Service keeps a machine in step with its office's sheet.
type Service struct {
	cfg    Config
	shares atomic.Bool

	mu      sync.Mutex      // held during a pass; guards the rest
	known   []statement     // verified, and never forgotten
	stored  int             // how many of them the local item has
	unspent bool            // the code that has unlocked this machine still opens it
	saved   map[string]bool // the statements and requests that were saved since the start
}

// Open reads what this machine knows of the office's sheet. It writes nothing.
func Open(cfg Config) (*Service, error) {
	s := &Service{cfg: cfg, unspent: cfg.ByCode, saved: map[string]bool{}}
	item, err := cfg.Unfiltered.Local(itemKind, itemName)
	if err != nil && node.CodeOf(err) != node.Damaged { // Follow reads a damaged item's statements from the records.
		return nil, fmt.Errorf("read the keys of the office's sheets: %w", err)
	}
	for ; len(item) >= statementSize; item = item[statementSize:] {
		s.known = append(s.known, statement(item))
	}
	s.stored = len(s.known)
	_, hasSlot := cfg.Ring.OfficeKey()
	s.shares.Store(hasSlot || len(s.known) > 0)
	return s, nil
}

// Shares reports whether the office shares its access, which it does for good once it has had an office sheet.
func (s *Service) Shares() bool { return s.shares.Load() }

// IsMain reports whether this is an office's main machine.
func (s *Service) IsMain() bool {
	return s.cfg.Self.Claims.Role == identity.RoleBox
}

// inOffice is false for a server, which holds its offices' records, and for a province's node at the centre.
func (s *Service) inOffice() bool {
	_, ok := s.cfg.LoadedPack.Collection(collection)
	return ok && s.cfg.Self.Claims.Role != identity.RoleHub
}

// Current returns the key of the office's sheet and the day on which it was printed. There is none before the office
// shares its access, and after its main machine was revoked.
func (s *Service) Current() (key keyring.OfficeKey, day string, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	newest, ok := s.newest()
	if !ok {
		return key, "", false
	}
	return newest.key(), newest.day(), true
}

func (s *Service) isLost(device crdt.Device) bool {
	return s.cfg.Self.Directory.IsCut(device) || s.cfg.Self.Directory.IsBlocked(device)
}

// newest returns the statement with the highest serial whose signer isn't lost. The caller holds s.mu.
func (s *Service) newest() (newest statement, ok bool) {
	for _, st := range s.known {
		later := st.serial() > newest.serial() || st.serial() == newest.serial() && bytes.Compare(st[:], newest[:]) > 0
		if later && !s.isLost(st.signer()) {
			newest, ok = st, true
		}
	}
	return newest, ok
}

// dayOf returns when the sheet with a key was printed, or "" if it was never the office's. The caller holds s.mu.
func (s *Service) dayOf(key string) string {
	for _, st := range s.known {
		if keyText(st.key()) == key {
			return st.day()
		}
	}
	return ""
}

func keyText(key keyring.OfficeKey) string { return hex.EncodeToString(key[:]) }

func subjectOf(device crdt.Device) keyring.Subject { return keyring.Subject(device[:]) }

// Follow learns the statements in the records. The main machine then publishes its sheet's key, and any other protected
// machine makes its slot for the newest key and publishes its request.
func (s *Service) Follow(ctx context.Context) error { return s.follow(ctx, "") }

// follow is like Follow. confirmed is the key that a person has accepted on this machine's own page, or "".
func (s *Service) follow(ctx context.Context, confirmed string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	recorded, err := s.learn()
	if err != nil || !s.Shares() {
		return err
	}
	var own keyring.OfficeKey
	var hasSlot bool
	if s.cfg.Self.Config.Protected {
		err = s.cfg.ChangeKeys(func(ring *keyring.Ring) (err error) {
			if !s.IsMain() {
				err = s.renewSlot(ctx, ring, confirmed)
			}
			own, hasSlot = ring.OfficeKey()
			return err
		})
	}
	if err != nil {
		return err
	}
	if s.IsMain() && hasSlot && s.dayOf(keyText(own)) == "" {
		newest, _ := s.newest()
		now := s.cfg.Now()
		s.known = append(s.known, newStatement(s.cfg.Self, own, max(newest.serial()+1, uint64(now.UnixMilli())), now))
	}
	switch err := s.store(); {
	case err != nil:
		return err
	case s.IsMain():
		return s.publishStatements(ctx, recorded)
	case hasSlot:
		return s.publishRequest(ctx, own, recorded)
	}
	return nil
}

// learn adds the valid statements in the records to the known ones, and returns the records' values by ID. Any machine
// can write a record, so one that isn't valid is skipped.
func (s *Service) learn() (map[crdt.RecordID]map[string]any, error) {
	recorded := map[crdt.RecordID]map[string]any{}
	if !s.inOffice() {
		return recorded, nil
	}
	err := s.cfg.Unfiltered.EachPlaced(collection, func(p engine.Placed) error {
		recorded[p.ID] = p.Values
		raw, _ := base64.StdEncoding.DecodeString(records.Statement.Get(p.Values))
		if len(raw) != statementSize {
			return nil
		}
		if st := statement(raw); !slices.Contains(s.known, st) && st.isValid(s.cfg.Self) {
			s.known = append(s.known, st)
			s.shares.Store(true)
		}
		return nil
	})
	return recorded, err
}

// store writes the local item if it is behind.
func (s *Service) store() error {
	if s.stored == len(s.known) {
		return nil
	}
	var item []byte
	for _, st := range s.known {
		item = append(item, st[:]...)
	}
	err := s.cfg.Unfiltered.StoreLocal(itemKind, itemName, item)
	if err == nil {
		s.stored = len(s.known)
	}
	return err
}

// renewSlot makes this machine's slot again if its code was used, or if there is a newer sheet that it may take.
func (s *Service) renewSlot(ctx context.Context, ring *keyring.Ring, confirmed string) error {
	self := s.cfg.Self.Claims
	key, hasSlot := ring.OfficeKey()
	newest, ok := s.newest()
	switch {
	case s.isBehind(ring) && !s.cfg.IsMarked(self.Device), ok && confirmed == keyText(newest.key()):
		key = newest.key()
	case !hasSlot || !s.unspent:
		return nil
	}
	if s.unspent {
		if err := s.announceUse(ctx); err != nil {
			return err
		}
	}
	day := cmp.Or(s.dayOf(keyText(key)), SlotDay(ring.Protection()))
	err := ring.Swap(key.For(subjectOf(self.Device)), day, isSlot)
	s.unspent = s.unspent && err != nil
	return err
}

// isBehind reports whether there is a newer sheet than the one that a PC's key file takes. A key that it doesn't know
// came with the answer to joining. Its record may be on the way, or may never come, so the days decide then. The caller
// holds s.mu.
func (s *Service) isBehind(ring *keyring.Ring) bool {
	key, _ := ring.OfficeKey()
	newest, ok := s.newest()
	return ok && key != newest.key() &&
		(key == keyring.OfficeKey{} || s.dayOf(keyText(key)) != "" || SlotDay(ring.Protection()) < newest.day())
}

func isSlot(slot keyring.Slot) bool { return slot.Is(keyring.OfficeSheet) }

// SlotDay returns when the office sheet that a key file has a slot for was printed, or "" if it has no such slot.
func SlotDay(slots keyring.Protection) string {
	if i := slices.IndexFunc(slots.Slots, isSlot); i >= 0 {
		return slots.Slots[i].Label
	}
	return ""
}

func (s *Service) announceUse(ctx context.Context) error {
	self := s.cfg.Self.Claims
	event := audit.Act{Kind: audit.Recover, About: self.Name, Why: "mã của máy chính", Device: self.Device.String()}
	if err := s.cfg.Audit(ctx, event); err != nil || !s.cfg.IsMarked(self.Device) {
		return err
	}
	return s.cfg.Notify(ctx, notices.Notice{Leaders: true, Text: node.Textf(
		"%s đã được mở khóa bằng mã lấy từ tờ khôi phục của văn phòng. Máy này đọc được hồ sơ hạn chế.",
		"%s was unlocked with a code from the office's recovery sheet. It reads restricted records.", self.Name)})
}

// publishStatements saves the statements that the records lack, because they are new or were removed.
func (s *Service) publishStatements(ctx context.Context, recorded map[crdt.RecordID]map[string]any) error {
	present := map[string]bool{}
	for _, values := range recorded {
		present[records.Statement.Get(values)] = true
	}
	for _, st := range s.known {
		if text := base64.StdEncoding.EncodeToString(st[:]); !present[text] {
			if err := s.saveOnce(ctx, text, records.Create(records.Statement.Set(text))); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Service) publishRequest(
	ctx context.Context, key keyring.OfficeKey, recorded map[crdt.RecordID]map[string]any,
) error {
	request, err := keyring.OfficeRequest(s.cfg.Dir)
	device := s.cfg.Self.Claims.Device
	if err != nil || records.Request.Get(recorded[s.recordOf(device)]) == request {
		return err
	}
	return s.saveOnce(ctx, request,
		records.Put(device.String(), records.Key.Set(keyText(key)), records.Request.Set(request)))
}

// recordOf returns the ID of the record that has a machine's request.
func (s *Service) recordOf(device crdt.Device) crdt.RecordID {
	return records.IDOf(s.cfg.Self.Config.Scopes[0], device.String())
}

// saveOnce saves a text at most once after each start, so that a machine which keeps removing it can't fill the logs.
func (s *Service) saveOnce(ctx context.Context, text string, change engine.Change) error {
	if s.saved[text] {
		return nil
	}
	err := records.Save(ctx, s.cfg.Unfiltered, program, change)
	s.saved[text] = err == nil
	return err
}
