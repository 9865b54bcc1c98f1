package handouts

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/people/households/listing"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// NewHandout says who is to get what.
type NewHandout struct {
	Key   string `json:"key" minLength:"8" maxLength:"64" doc:"Random. Requests with one key make one hand-out."`
	Title string `json:"title" maxLength:"200"`

	From   string           `json:"from" enum:"households,residents,damages"`
	Search route.SearchBody `json:"search,omitzero" doc:"Of households or residents: the list."`
	Report string           `json:"report,omitempty" maxLength:"64" doc:"Of damages: the disaster's report."`
	Only   []string         `json:"only,omitempty" maxItems:"20000" doc:"Only these rows of the list."`
	Stored string           `json:"stored,omitempty" enum:"paid,unpaid,ignored" doc:"What the amounts in damages are."`

	Money     string `json:"money,omitempty" maxLength:"32" doc:"In đồng, as typed."`
	MoneyEach bool   `json:"money_each,omitempty" doc:"For each member of a household."`
	Goods     string `json:"goods,omitempty" maxLength:"60"`
	Unit      string `json:"unit,omitempty" maxLength:"20"`
	Quantity  string `json:"quantity,omitempty" maxLength:"32" doc:"As typed, such as 22,5."`
	GoodsEach bool   `json:"goods_each,omitempty" doc:"For each member of a household."`

	gaps HandoutGaps
}

// HandoutGaps says whom a list may have lacked when a hand-out was made of it.
type HandoutGaps struct {
	Unlisted int `json:"unlisted" doc:"The hamlets that no list of residents covered."`
	Unplaced int `json:"unplaced" doc:"The poverty lists' rows without a household."`
	Unknown  int `json:"unknown" doc:"The rows of which it wasn't known whether they belong in the list."`
}

// gapsFormat is what an entry of the kind kept is about, if it belongs to no row.
const gapsFormat = "gaps %d %d %d"

func (e *entry) gaps() (g HandoutGaps, ok bool) {
	_, notGaps := fmt.Sscanf(strings.Join(e.about, " "), gapsFormat, &g.Unlisted, &g.Unplaced, &g.Unknown)
	return g, notGaps == nil
}

// search returns the IDs of all records in the list that a hand-out is made from, and notes its gaps in the request.
func (s *Service) search(ctx context.Context, caller route.Caller, in *NewHandout) (found []string, err error) {
	if in.From == damages.Collection {
		return in.Only, nil
	}
	q, err := caller.Query(ctx, in.From, in.Search)
	if err != nil {
		return nil, err
	}
	q.Cursor, q.Limit = "", engine.MaxPage
	tally, err := listing.Searcher{Index: s.Unfiltered, Pack: s.Pack, Roll: s.Roll}.Tally(q)
	if in.gaps = (HandoutGaps{tally.Unlisted, tally.Unplaced, tally.Unknown}); len(in.Only) > 0 {
		return in.Only, err
	}
	for err == nil {
		var page engine.Page
		page, err = caller.Records.Search(ctx, q)
		for _, record := range page.Items {
			found = append(found, record.ID.String())
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			break
		}
	}
	return found, err
}

// Make freezes a list. Of a disaster it takes all households if none is given. The hand-out's own record is saved last
// and in the same log, so no machine shows a part of it.
func (s *Service) Make(ctx context.Context, officer string, in NewHandout, list []string) (HandoutSaved, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var made HandoutSaved
	err := s.Unfiltered.EachRecord(Collection, func(id crdt.RecordID, _ int64, values map[string]any) error {
		if values["YeuCau"] == in.Key {
			made.ID = id.String()
		}
		return nil
	})
	if err != nil || made.ID != "" {
		return made, err
	}
	values, err := s.parse(Collection, map[string]any{
		"Ten": in.Title, "Ngay": s.today(), "TheoNguoi": in.From == households.Residents, "YeuCau": in.Key,
		"Tien": in.Money, "TienTheoKhau": in.MoneyEach, "Hang": in.Goods, "DonVi": in.Unit, "Luong": in.Quantity,
		"LuongTheoKhau": in.GoodsEach,
	})
	if err != nil {
		return made, err
	}
	b := &book{values: values}
	entries, err := s.listings(ctx, b, in, list)
	if err == nil {
		err = b.checkNew(entries)
	}
	if err != nil {
		return made, err
	}
	if g := in.gaps; g != (HandoutGaps{}) {
		about := fmt.Sprintf(gapsFormat, g.Unlisted, g.Unplaced, g.Unknown)
		entries = append(entries, &entry{kind: kept, about: strings.Fields(about)})
	}
	key := in.Key // With the rows in it, a second try continues the first only if the list is still the same.
	for _, e := range entries {
		key = digest(key, e.row, e.kind, e.share, e.counted, e.about)
	}
	made.ID = households.IDOf(s.Scope, Collection, key).String()
	var changes []engine.Change
	for _, e := range entries {
		e.officer, e.day = officer, s.today()
		changes = append(changes, engine.Change{
			Collection: Entries, Key: digest(key, e.row, e.kind), Values: e.values(made.ID),
		})
	}
	changes = append(changes, engine.Change{Collection: Collection, Key: key, Values: values})
	return made, s.save(ctx, officer, crdt.ClassBulk, changes)
}

func (b *book) checkNew(entries []*entry) error {
	var total amount
	for _, e := range entries {
		if err := e.check(); err != nil {
			return err
		}
		total = total.plus(e.amount)
	}
	switch {
	case b.values["Ten"] == nil:
		return invalid("Hãy đặt tên cho đợt cấp phát.", "give the hand-out a title")
	case len(entries) == 0:
		return invalid("Danh sách này không có ai.", "this list has nobody")
	case total == amount{}:
		return invalid("Hãy ghi số tiền hoặc số lượng hiện vật.", "enter money, or a quantity of goods")
	}
	return b.checkGoods(total)
}

func (b *book) checkGoods(a amount) error {
	if a.goods > 0 && (b.values["Hang"] == nil || b.values["DonVi"] == nil) {
		return invalid("Hiện vật cần có tên và đơn vị tính.", "goods need a name and a unit")
	}
	return nil
}

func (b *book) flag(field string) bool { return fields.Flag(field).Get(b.values) }

// due returns what the hand-out gives to a row with so many people.
func (b *book) due(people int64) amount {
	a := amountIn(b.values)
	if b.flag("TienTheoKhau") {
		a.money *= people
	}
	if b.flag("LuongTheoKhau") {
		a.goods *= schema.Fixed(people)
	}
	return a
}

// membersFor returns for how many people an amount is, or 0 if it isn't given for each or doesn't divide evenly.
func (b *book) membersFor(a amount) int64 {
	each := amountIn(b.values)
	switch {
	case b.flag("LuongTheoKhau") && each.goods > 0 && a.goods%each.goods == 0:
		return int64(a.goods / each.goods)
	case b.flag("TienTheoKhau") && each.money > 0 && a.money%each.money == 0:
		return a.money / each.money
	}
	return 0
}

func idOf(text string) households.ID {
	id, notAnID := crdt.ParseRecordID(text)
	if notAnID != nil {
		return households.ID{}
	}
	return id
}

// listing returns the first entry of a household's or a person's row, or nil if the roll has no such record.
func (b *book) listing(roll *households.Roll, id string) *entry {
	e := &entry{kind: listed}
	if p := roll.People[idOf(id)]; p != nil && b.flag("TheoNguoi") {
		e.row, e.resident, e.hamlet, e.people = p.ID.String(), p.ID.String(), p.Hamlet, 1
	} else if home := roll.Homes[idOf(id)]; home != nil && !b.flag("TheoNguoi") {
		e.row, e.household, e.hamlet, e.people = home.ID.String(), home.ID.String(), home.Hamlet, int64(len(home.Members))
		if home.Headed != nil {
			e.resident = home.Headed.ID.String()
		}
	} else {
		return nil
	}
	e.amount = b.due(e.people)
	return e
}

func (s *Service) listings(ctx context.Context, b *book, in NewHandout, list []string) ([]*entry, error) {
	roll, err := s.Roll()
	if err != nil {
		return nil, err
	}
	if in.From == damages.Collection {
		return s.affected(ctx, b, roll, in, list)
	}
	rows := map[string]*entry{} // Merged records make one row, and an erased resident makes none.
	for _, id := range list {
		if e := b.listing(roll, id); e != nil {
			rows[e.row] = e
		}
	}
	return slices.SortedFunc(maps.Values(rows), func(a, b *entry) int { return cmp.Compare(a.row, b.row) }), nil
}

// affected returns the entries for the households that a disaster has hit. It leaves out those whose stored
// amounts other hand-outs have taken, unless those amounts are ignored.
func (s *Service) affected(
	ctx context.Context, b *book, roll *households.Roll, in NewHandout, only []string,
) (all []*entry, err error) {
	list, _, err := s.Affected(ctx, in.Report)
	if err != nil {
		return nil, err
	}
	taken, codes := map[string]bool{}, map[string]string{} // The list has one name for a hamlet's spellings.
	for _, item := range s.Pack().CodeLists[schema.HamletList].Items {
		code := s.Pack().Successors.Hamlets.Successor(item.Code)
		codes[households.HamletName(s.Pack(), code)] = code
	}
	var hasNew, hasOld bool // of the stored amounts
	for _, home := range list.Households {
		v, first := home.Values, home.Entries[0].ID.String()
		if len(only) > 0 && !slices.Contains(only, first) {
			continue
		}
		e := b.listing(roll, text(v, households.FieldHousehold))
		if e == nil {
			e = &entry{kind: listed, row: first}
		} else if taken[e.row] { // Two households were merged since. Each keeps its amounts, and both get a warning.
			e.row = first
		}
		taken[e.row], e.damage, e.hamlet = true, first, cmp.Or(codes[home.Hamlet], home.Hamlet, e.hamlet)
		e.people = cmp.Or(fields.Number("SoKhau").Get(v), e.people)
		e.amount = b.due(e.people)
		stored := amount{fields.Number("HoTro").Get(v), schema.Fixed(fields.Number("Gao").Get(v)) * schema.FixedOne}
		isTaken := stored != amount{} && in.Stored != "ignored"
		if isTaken {
			if stored, e.counted, err = s.untaken(home, stored); err != nil {
				return nil, err
			}
			if stored == (amount{}) {
				hasOld = true
				continue
			}
			hasNew = true
		}
		isOpen := func(field string) bool {
			return field == "Dot" || field == "SoKhau" && (in.MoneyEach || in.GoodsEach) ||
				isTaken && (field == "HoTro" || field == "Gao")
		}
		switch {
		case isTaken && in.Stored == "":
			return nil, invalid("Hãy cho biết số tiền và gạo đã ghi trong sổ đã được phát hay chưa.",
				"say whether the money and rice in the register were paid")
		case slices.ContainsFunc(home.Differing, isOpen) ||
			slices.ContainsFunc(home.Entries, func(e damages.Entry) bool { return e.Deleted }):
			return nil, invalid("Có hộ được ghi khác nhau. Hãy chốt các hộ đó trước.",
				"some households' entries differ; settle those first")
		case isTaken && stored.goods > 0 && b.values["DonVi"] != "kg":
			return nil, invalid("Sổ ghi gạo theo kg, nên đơn vị tính phải là kg.",
				"the register has rice in kg, so the unit must be kg")
		case isTaken:
			e.amount = stored
		}
		if all = append(all, e); isTaken && in.Stored == paid {
			all = append(all, &entry{kind: paid, row: e.row, step: 1, share: e.share})
		}
	}
	if hasOld && !hasNew {
		return nil, invalid("Số tiền và gạo ghi trong sổ đã được đưa vào một đợt cấp phát khác. Hãy mở đợt đó.",
			"another hand-out has taken the money and rice in the register; open that one")
	}
	return all, nil
}
