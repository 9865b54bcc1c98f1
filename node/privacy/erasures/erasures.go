// Package erasures has values erased on every machine that holds them.
//
// An order is a record that names other records and some of their fields. Like every save it is signed by its machine,
// and travels by any carrier, with or without a province. Each node then takes three steps:
//
//  1. It stores what figures and reports need of the values, and erases those from its records, logs and indexes, at
//     once. The engine keeps the order as a rule, and strips the entries that arrive later.
//  2. It purges what lies beside them: attachments, older versions in the store's files, and Raft's log and snapshot.
//     That rewrites the store, so orders that follow each other closely share one purge. A large province purges
//     once a night.
//  3. It saves a receipt, which tells the office that this machine has obeyed.
//
// An older program passes orders on without understanding them. It saves no receipt, so it stays listed as waiting,
// and obeys once it is updated.
//
// This package doesn't decide who may order what. Package privacy does that for people's orders.
package erasures

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The collections of orders and of receipts.
const (
	Collection       = "erasures"
	OfficeReceipts   = "erasure_receipts"
	provinceReceipts = "province_erasure_receipts"
)

// BookReason is the only field of a leader's decision about a book that an order may name.
const BookReason = "LyDo"

const (
	fieldTargets = "HoSo"
	fieldMade    = "LucTao"
	fieldReason  = "LyDo"
	fieldBy      = "NguoiRa"
	fieldMachine = "May"
	fieldOrders  = "Lenh"

	// targetsPerOrder leaves room in one entry for the order and for a change to each of its records.
	targetsPerOrder = 25
	// An order may name these collections, although the program keeps them.
	hamletForms       = "hamlet_forms"
	provinceDocuments = "province_documents"
	sentReports       = "report_answers"
	centreCopies      = "province_records"
	centreText        = "NoiDung"
)

// Config is what a Service works with.
type Config struct {
	part.Env
	LoadedPack *schema.Pack // without the added code items, which Pack reads from the records
	Device     crdt.Device
	// Machines returns the machines that hold a scope, including this one.
	Machines func(crdt.Scope) []Machine
	// Scrub, unless nil, removes erased values from files that the engine doesn't know, such as Raft's.
	Scrub func(context.Context) error
	// SaveIn, unless nil, saves a province's receipts in its communes' scopes.
	SaveIn func(context.Context, []engine.Save) ([][]crdt.RecordID, error)
	// Silent is set on a server that can't write to those who give it orders, and so saves no receipts.
	Silent bool
	// Nightly, unless nil, reports whether purges wait for the night.
	Nightly func() bool
	// Purge, unless nil, takes the place of [engine.Engine.Obey], for which saves would wait.
	Purge func(context.Context) error
}

// Service gives orders, obeys them, and knows who else has.
type Service struct {
	cfg     Config
	applied loop.Signal // wakes the purge

	mu       sync.Mutex                   // guards erased
	erased   map[crdt.RecordID]crdt.Scope // the orders whose values are gone from records and logs
	purgeMu  sync.Mutex                   // held during Purge; guards the fields below
	reported int                          // how many of those orders are known to have a receipt
	restEnds time.Time                    // no purge begins before this
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg, applied: loop.NewSignal(), erased: map[crdt.RecordID]crdt.Scope{}}
}

// Target names the values of one record that are to be erased.
type Target struct {
	Collection string
	Record     crdt.RecordID
	// Fields are field names. Naming a field of files erases the files too, unless another record has the same file.
	Fields []string
	// Through is a version of the record ([engine.View.Version]). Only what was written readable up to that version is
	// erased, and the fields can be written again. If it is empty, later edits are erased too and the fields stay empty.
	Through string
	// Note, unless empty, are values that are saved in the record together with the order.
	Note map[string]any
}

// Request asks for an erasure.
type Request struct {
	Officer string // the author of the save
	By      string // her name, for people
	Reason  string // no personal data
	Targets []Target
}

// Order orders the targets erased on every machine, and erases them from this one's records before it returns. Many
// targets take several orders. The caller has checked that the request is allowed.
func (s *Service) Order(ctx context.Context, r Request) (orders []crdt.RecordID, err error) {
	var permanent []engine.RecordRef
	for _, t := range r.Targets {
		if t.Through == "" {
			permanent = append(permanent, engine.RecordRef{Collection: t.Collection, ID: t.Record})
		}
	}
	if err := s.keepCounts(ctx, permanent); err != nil {
		return nil, err
	}
	if orders, err = s.save(ctx, r); err != nil {
		return orders, err
	}
	return orders, s.Apply(ctx)
}

func (s *Service) save(ctx context.Context, r Request) (orders []crdt.RecordID, err error) {
	var saves []engine.Save
	// An older program refuses a whole order that names a reason in a book or an answer, so those get their own.
	var records, reasons, answers []Target
	for _, t := range r.Targets {
		if t.Collection == closedbooks.Collection {
			reasons = append(reasons, t)
		} else if slices.Contains(reports.AnswerCollections(), t.Collection) {
			isSame := func(other Target) bool { return other.Record == t.Record }
			answers = append(slices.DeleteFunc(answers, isSame), t)
		} else {
			records = append(records, t)
		}
	}
	for _, group := range [][]Target{reasons, answers, records} { // Her name, by which those are found, goes last.
		for targets := range slices.Chunk(group, targetsPerOrder) {
			save, err := s.compose(r, targets)
			if err != nil {
				return nil, err
			}
			saves = append(saves, save)
		}
	}
	for _, save := range saves {
		ids, err := s.cfg.Unfiltered.Save(context.WithoutCancel(ctx), save)
		if err != nil {
			return orders, err
		}
		orders = append(orders, ids[0])
	}
	return orders, nil
}

// OrderAll is like Order for the same fields of some records, which are erased for good.
func (s *Service) OrderAll(
	ctx context.Context, by auth.Officer, reason, collection string, ids []crdt.RecordID, fields []string,
) error {
	r := Request{Officer: by.ID, By: by.Name, Reason: reason}
	for _, id := range ids {
		r.Targets = append(r.Targets, Target{Collection: collection, Record: id, Fields: fields})
	}
	_, err := s.Order(ctx, r)
	return err
}

// Ordered returns the records of which an order erases something for good, unless it has a certain reason.
func (s *Service) Ordered(exceptFor string) (map[crdt.RecordID]bool, error) {
	orders, err := s.Orders()
	orders = slices.DeleteFunc(orders, func(order Order) bool { return order.Reason == exceptFor })
	ordered := map[crdt.RecordID]bool{}
	for _, order := range orders {
		for _, rule := range order.Rules {
			ordered[rule.Record] = ordered[rule.Record] || rule.Permanent()
		}
	}
	return ordered, err
}

// OrderAtProvince is like Order for a few records in a province's own scope. The order is committed on all members.
func (s *Service) OrderAtProvince(ctx context.Context, scope crdt.Scope, r Request) error {
	save, err := s.compose(r, r.Targets)
	if err != nil {
		return err
	}
	save.Scope = scope
	if _, err := s.cfg.SaveIn(ctx, []engine.Save{save}); err != nil {
		return err
	}
	return s.Apply(ctx)
}

// EraseCopies orders the texts erased that a province has sent to the centre, with all their earlier versions.
func (s *Service) EraseCopies(ctx context.Context, copies []crdt.RecordID) error {
	return s.OrderAll(ctx, auth.Officer{ID: program}, "", centreCopies, copies, []string{centreText})
}

func (s *Service) compose(r Request, targets []Target) (engine.Save, error) {
	var items, made []string
	var notes []engine.Change
	for _, t := range targets {
		item, err := s.encode(t)
		if err != nil {
			return engine.Save{}, err
		}
		items = append(items, item)
		madeMS, err := s.cfg.Unfiltered.RuleMadeMS(t.Collection, t.Record)
		if err != nil {
			return engine.Save{}, err
		}
		if madeMS != 0 {
			made = append(made, fmt.Sprint(t.Record, " ", madeMS))
		}
		if len(t.Note) > 0 {
			notes = append(notes, engine.Change{Collection: t.Collection, Record: &t.Record, Values: t.Note})
		}
	}
	values := map[string]any{fieldTargets: items}
	if len(made) > 0 {
		values[fieldMade] = slices.Compact(slices.Sorted(slices.Values(made)))
	}
	for name, text := range map[string]string{fieldReason: r.Reason, fieldBy: r.By} {
		if text != "" {
			values[name] = text
		}
	}
	return engine.Save{
		Officer: r.Officer, Class: crdt.ClassRecords, Keeper: schema.KeeperErasures,
		Changes: append([]engine.Change{{Collection: Collection, Values: values}}, notes...),
	}, nil
}

// encode writes a target as "COLLECTION RECORD FIELD,FIELD,… [VERSION]". Fields are given by their ids, so that a node
// whose pack lacks them can obey too.
func (s *Service) encode(t Target) (string, error) {
	c, known := s.cfg.LoadedPack.Collection(t.Collection)
	if !known || !mayErase(c) || len(t.Fields) == 0 {
		return "", node.Errorf(node.Invalid, "Không ra lệnh xóa được với %q.", "%q can't be erased", t.Collection)
	}
	var ids []string
	for _, name := range t.Fields {
		f, ok := c.Field(name)
		if !ok {
			return "", node.Errorf(node.Invalid, "Mẫu không có trường %q.", "the pack has no field %q", name)
		}
		ids = append(ids, strconv.FormatUint(uint64(f.ID), 10))
	}
	item := strings.TrimSpace(strings.Join([]string{c.ID, t.Record.String(), strings.Join(ids, ","), t.Through}, " "))
	_, err := s.decode(item)
	return item, err
}

// mayErase keeps orders away from the audit log, the settings and the books that are kept for ever. Restricted
// records that the program keeps aren't exempt, since their readable values must go once they are encrypted.
func mayErase(c *schema.Collection) bool {
	return c.ID == centreCopies || c.ID == provinceDocuments || c.ID == closedbooks.Collection || c.ID == hamletForms ||
		slices.Contains(reports.OwnCollections(), c.ID) || c.ID == sentReports ||
		(c.Erasable() || c.Secret != nil) && c.Privacy.Keep != schema.KeepForever
}

// decode reads what encode writes. The rule still lacks its number and its scope.
func (s *Service) decode(item string) (rule erasure.Rule, err error) {
	words := strings.Fields(item)
	if len(words) != 3 && len(words) != 4 {
		return rule, fmt.Errorf("a target has %d words", len(words))
	}
	rule.Collection = words[0]
	if c, known := s.cfg.LoadedPack.Collection(rule.Collection); known && !mayErase(c) {
		return rule, fmt.Errorf("%s can't be erased", c.ID)
	}
	if rule.Record, err = crdt.ParseRecordID(words[1]); err != nil {
		return rule, err
	}
	for word := range strings.SplitSeq(words[2], ",") {
		id, err := strconv.ParseUint(word, 10, 32)
		if err != nil {
			return rule, err
		}
		rule.Fields = append(rule.Fields, uint32(id))
	}
	if c, known := s.cfg.LoadedPack.Collection(rule.Collection); known && c.ID == closedbooks.Collection {
		if reason, ok := c.Field(BookReason); !ok || !slices.Equal(rule.Fields, []uint32{reason.ID}) {
			return rule, fmt.Errorf("only the reasons in %s can be erased", c.ID)
		}
	}
	if c, known := s.cfg.LoadedPack.Collection(rule.Collection); known && c.ID == sentReports {
		cells, ok := c.Field(reports.AnswerCells)
		if !ok || len(words) != 4 || !slices.Equal(rule.Fields, []uint32{cells.ID}) {
			return rule, fmt.Errorf("only earlier cells in %s can be erased", c.ID)
		}
	}
	if len(words) == 4 {
		if rule.Through, err = engine.ParseVersion(words[3]); err == nil && rule.Permanent() {
			err = fmt.Errorf("the version %q names no write", words[3])
		}
	}
	return rule, err
}

// laterKeepers keep personal fields that earlier releases don't know: the reasons for corrections and returns, the
// fingerprint of what was signed, the text of a file, and the answers about a list's rows.
var laterKeepers = []string{
	schema.KeeperCorrections, schema.KeeperDispatch, schema.KeeperSignature, schema.KeeperReading, portallists.Keeper,
}

// withLaterFields adds the personal fields of the province and of laterKeepers to a rule that erases a person for good.
// The order's machine may not have had them yet, or they may have become personal since.
func (s *Service) withLaterFields(rule erasure.Rule) erasure.Rule {
	c, known := s.cfg.LoadedPack.Collection(rule.Collection)
	if !known || !rule.Permanent() {
		return rule
	}
	for _, f := range c.PersonalFields() {
		later := f.ID >= schema.FirstProvinceField || slices.Contains(laterKeepers, f.KeptBy)
		if later && !slices.Contains(rule.Fields, f.ID) {
			rule.Fields = append(rule.Fields, f.ID)
		}
	}
	return rule
}

// Order is an order to erase.
type Order struct {
	ID     crdt.RecordID
	Scope  crdt.Scope
	AtMS   int64
	By     string
	Reason string
	Rules  []erasure.Rule
}

// Number returns the short name by which people refer to an order.
func Number(order crdt.RecordID) string { return strings.ToUpper(order.String()[:8]) }

// Orders returns the orders that this node holds, the newest first. It leaves out those that a revocation hides, and
// those with a target that this program can't read or may not erase: such an order is never obeyed in part.
func (s *Service) Orders() (orders []Order, err error) {
	err = s.cfg.Unfiltered.EachPlaced(Collection, func(record engine.Placed) error {
		order := Order{ID: record.ID, Scope: record.Scope, AtMS: record.MadeMS}
		order.By = fields.Text(fieldBy).Get(record.Values)
		order.Reason = fields.Text(fieldReason).Get(record.Values)
		items := fields.List(fieldTargets).Get(record.Values)
		for _, item := range items {
			if rule, err := s.decode(item); err == nil {
				rule.Number, rule.Scope = Number(order.ID), order.Scope
				rule.MadeMS = madeMS(fields.List(fieldMade).Get(record.Values), rule.Record)
				order.Rules = append(order.Rules, s.withLaterFields(rule))
			}
		}
		if len(order.Rules) == len(items) {
			orders = append(orders, order)
		}
		return nil
	})
	slices.SortFunc(orders, func(a, b Order) int {
		return cmp.Or(cmp.Compare(b.AtMS, a.AtMS), slices.Compare(a.ID[:], b.ID[:]))
	})
	return orders, err
}
