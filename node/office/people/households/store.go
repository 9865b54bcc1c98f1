package households

import (
	"context"
	"maps"
	"reflect"
	"strconv"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Reader is the part of the engine that reads whole registers. It checks nobody's rights.
type Reader interface {
	EachRecord(collection string, f func(id crdt.RecordID, madeMS int64, values map[string]any) error) error
}

// EachHousehold calls f with every household.
func EachHousehold(from Reader, f func(Household)) error {
	return each(from, Households, func(id ID, values map[string]any) { f(HouseholdOf(id, values)) })
}

// EachResident calls f with every resident, whatever her status. It leaves out those who were erased.
func EachResident(from Reader, f func(Resident)) error {
	return each(from, Residents, func(id ID, values map[string]any) {
		if r := ResidentOf(id, values); r.Name != "" {
			f(r)
		}
	})
}

// EachReview calls f with every review. If a household has several for one year, the one that counts comes last.
func EachReview(from Reader, f func(Review)) error {
	type round struct {
		household ID
		year      int
	}
	newest := map[round]int64{}
	return from.EachRecord(Reviews, func(id ID, madeMS int64, values map[string]any) error {
		r := ReviewOf(id, values)
		if key := (round{r.Household, r.Year}); madeMS >= newest[key] || r.Household == (ID{}) {
			newest[key] = madeMS
			f(r)
		}
		return nil
	})
}

// EachCopy calls f with every imported list.
func EachCopy(from Reader, f func(Copy)) error {
	return each(from, Copies, func(id ID, values map[string]any) { f(CopyOf(id, values)) })
}

// NewestCopy returns the list of a kind with the latest date, among those that were imported to the end. Its ID is
// zero if there is none.
func NewestCopy(from Reader, kind CopyKind) (newest Copy, err error) {
	err = EachCopy(from, func(c Copy) {
		newer := c.Date > newest.Date || c.Date == newest.Date && c.ImportedMS > newest.ImportedMS
		if c.Kind == kind && c.ImportedMS != 0 && newer {
			newest = c
		}
	})
	return newest, err
}

// HasUnfinishedImport reports whether an import has begun and not ended. A list of the same kind that was imported to
// the end afterwards settles it, since the interrupted file may have been the wrong one.
func HasUnfinishedImport(from Reader) (bool, error) {
	begunMS, endedMS := map[CopyKind]int64{}, map[CopyKind]int64{}
	err := from.EachRecord(Copies, func(id ID, madeMS int64, values map[string]any) error {
		if c := CopyOf(id, values); c.ImportedMS == 0 {
			begunMS[c.Kind] = max(begunMS[c.Kind], madeMS)
		} else {
			endedMS[c.Kind] = max(endedMS[c.Kind], c.ImportedMS)
		}
		return nil
	})
	for kind, begun := range begunMS {
		if begun > endedMS[kind] {
			return true, err
		}
	}
	return false, err
}

func each(from Reader, collection string, f func(ID, map[string]any)) error {
	return from.EachRecord(collection, func(id ID, _ int64, values map[string]any) error {
		f(id, values)
		return nil
	})
}

// RowKey returns the key of the record that a row of a list creates. Given a digest of the whole list's content, two
// machines that import one list create the same records.
//
// Never make a key of a name or an identity number. A record's ID is a hash of its key and outlives an erasure, so
// anybody could test a guess against it.
func RowKey(listDigest string, row int) string { return listDigest + "/" + strconv.Itoa(row) }

// ReviewKey returns the key of a household's review in one year, so that a year has one record on all machines.
func ReviewKey(household ID, year int) string { return household.String() + "/" + strconv.Itoa(year) }

// IDOf returns the ID that [Create] gives a record with that key, in an office's scope.
func IDOf(scope crdt.Scope, collection, key string) ID {
	return crdt.RefByKey(scope, collection, key).ID()
}

// Create returns the change that creates a record, whose own ID is ignored. If a record with that key exists, its
// fields are overwritten by those that aren't empty here. Without a key, the record gets a random ID.
func Create(key string, r Record) engine.Change {
	collection, _, values := r.describe()
	maps.DeleteFunc(values, func(_ string, value any) bool { return value == nil })
	return engine.Change{Collection: collection, Key: key, Values: values}
}

// Update returns the change that turns a stored record into another of the same type. It writes only the fields that
// differ, so that it merges with other machines' edits. Its Values are empty if none does.
func Update(before, after Record) engine.Change {
	collection, id, old := before.describe()
	_, _, values := after.describe()
	maps.DeleteFunc(values, func(field string, value any) bool { return reflect.DeepEqual(value, old[field]) })
	return engine.Change{Collection: collection, Record: &id, Values: values}
}

// Saver is the engine, or the records of a route's caller.
type Saver interface {
	Save(context.Context, engine.Save) ([]crdt.RecordID, error)
}

// batchSize is how many changes one entry of the log takes, unless their texts are long.
const batchSize = 40

// Save stores changes in their order, and returns the IDs of their records. It first checks all texts, codes and
// dates by the pack, and stores nothing if one is refused.
//
// A few changes are stored together or not at all. More than 40, or than fit an entry of the log, are stored in
// batches. If a batch fails, those before it stay, and their IDs are returned with the error.
func Save(
	ctx context.Context, to Saver, pack *schema.Pack, officer string, changes ...engine.Change,
) (ids []ID, err error) {
	for _, change := range changes {
		if err := Check(pack, change); err != nil {
			return nil, err
		}
	}
	save := engine.Save{Officer: officer, Keeper: Keeper}
	if len(changes) > batchSize {
		save.Class = crdt.ClassBulk // It syncs after the officers' daily work.
	}
	for size := batchSize; len(ids) < len(changes); {
		save.Changes = changes[len(ids):min(len(ids)+size, len(changes))]
		saved, err := to.Save(ctx, save)
		if node.CodeOf(err) == node.TooLarge && size > 1 {
			size /= 2
			continue
		}
		if err != nil {
			return ids, err
		}
		ids = append(ids, saved...)
	}
	return ids, nil
}

// Check trims and normalises the texts of a change in place. It refuses a text, a code or a date that the pack doesn't
// allow, with a node.Error that names the field.
func Check(pack *schema.Pack, change engine.Change) error {
	c, known := pack.Collection(change.Collection)
	for name, value := range change.Values {
		if _, isText := value.(string); !isText || !known {
			continue
		}
		f, known := c.Field(name)
		if !known {
			continue // The engine refuses it.
		}
		parsed, fault := f.Parse(value)
		if fault != nil {
			return &node.Error{Code: node.Invalid, Fields: []node.FieldError{*fault}, Message: node.Text{
				VI: f.Label.VI + ": " + fault.Message.VI, EN: f.Label.EN + ": " + fault.Message.EN,
			}}
		}
		change.Values[name] = parsed
	}
	return nil
}
