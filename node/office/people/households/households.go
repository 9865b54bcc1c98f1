// Package households reads and writes an office's dated copy of who lives in its commune.
//
// The copy is five registers of the pack: [Household], [Resident], [Review], [Payment] and [Copy]. Their lists, forms,
// search and export come from the pack. This package gives them plain Go types, for the features that import them,
// find duplicates in them, and work out who is owed what.
//
// To read, call [EachResident] and its like, which decode every record, or [ResidentOf] with a record that a search
// found. To write, make changes with [Create] and [Update], and pass them to [Save].
//
// The registers are confidential (see the pack's key of that name). The engine refuses to write them on a machine
// that isn't protected, and the API hides them from officers without the right [schema.SeeResidents]. A route that
// reads the engine directly must first call caller.Need(ctx, schema.SeeResidents).
//
// A record keeps the code of its hamlet for good. Group by pack.Successors.Hamlets.Successor(code), so that merged
// hamlets count as one.
package households

import (
	"cmp"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The collections.
const (
	Households = "households"
	Residents  = "residents"
	Reviews    = "poverty_reviews"
	Payments   = "payments"
	Copies     = "household_copies"
)

// Keeper is the engine.Save.Keeper of a save that writes copies, or the fields that only the program keeps.
const Keeper = "households"

// The fields that searches filter by. The others are named in fields.go.
const (
	FieldHamlet    = "Thon"      // of households, residents and payments
	FieldHousehold = "Ho"        // of residents and reviews
	FieldStatus    = "TinhTrang" // of residents
	FieldDossier   = "HoSo"      // of residents
	FieldResident  = "NhanKhau"  // of payments
)

// ID names a record. The zero ID means none.
type ID = crdt.RecordID

// Household is the people who are listed under one head.
type Household struct {
	ID      ID
	Head    string // the head's name
	Number  string // in the original list, if that has one
	Hamlet  string // a code of the list schema.HamletList
	Address string
	Note    string
	Copy    ID // the copy that last added or changed the record
}

// Born is a date of birth such as "1952-01-09", a year alone such as "1952", or empty.
type Born string

// Year returns the year of birth as four digits, or "".
func (b Born) Year() string {
	year, _, _ := strings.Cut(string(b), "-")
	return year
}

// IsDay reports whether the whole date is known.
func (b Born) IsDay() bool { return strings.Contains(string(b), "-") }

// The codes of the pack's list GioiTinh.
const (
	Male   = "nam"
	Female = "nu"
)

// RelationHead is the [Resident.Relation] of a household's head.
const RelationHead = "Chủ hộ"

// Status is whether a resident lives in the commune, has left or has died.
type Status string

// The statuses.
const (
	Present  Status = "present"
	Left     Status = "left"
	Died     Status = "died"
	Unlisted Status = "unlisted" // a newer list lacks her, and doesn't say why
)

// Resident is one person in a household.
type Resident struct {
	ID        ID
	Name      string // empty once she was erased
	Born      Born
	Sex       string // Male, Female or empty
	Number    string // the identity number as it was written; compare by schema.Number
	Household ID
	Relation  string // to the head, in Vietnamese
	Hamlet    string
	Ethnicity string // a code of the list DanToc
	Phone     string
	Status    Status // a record without one is read as Present
	Since     string // the day of death or leaving, or the date of the list that lacked her
	Note      string
	Copy      ID // the copy that last added or changed the record
	Dossier   ID // the birth or death dossier that an officer accepted for her; an older list must not undo that
}

// WithWhereabouts returns the resident with the status and the home that another record of hers gives.
func (r Resident) WithWhereabouts(other Resident) Resident {
	r.Status, r.Since = other.Status, other.Since
	r.Household, r.Relation, r.Hamlet = other.Household, other.Relation, other.Hamlet
	return r
}

// Class is a household's poverty class.
type Class string

// The classes.
const (
	Poor     Class = "poor"
	NearPoor Class = "near_poor"
	NotPoor  Class = "not_poor"
)

// Review is a household's class in one year's round. Create it under [ReviewKey].
type Review struct {
	ID        ID
	Household ID
	Year      int // in which the round was held
	Class     Class
	Basis     string
	Copy      ID

	// These describe a list's row for which no household was found. It has none until an officer gives it one.
	Name   string
	Born   Born
	Number string
	Hamlet string
}

// PaymentKind is what somebody is paid every month.
type PaymentKind string

// The kinds of payment.
const (
	SocialPension   PaymentKind = "social_pension"
	SocialAllowance PaymentKind = "social_allowance"
	Pension         PaymentKind = "pension"
	Insurance       PaymentKind = "insurance" // a monthly benefit of the social insurance
	Merit           PaymentKind = "merit"
	OtherPayment    PaymentKind = "other"
)

// Payment is a row of a payment list. It describes its person as the paying service does, and belongs to a resident
// only by the identity number or by an officer's confirmation.
type Payment struct {
	ID          ID
	Name        string // empty once she was erased
	Born        Born
	Sex         string
	Number      string // the identity number, which many lists lack
	Hamlet      string
	PayeeNumber string // in the original list, if that has one
	Kind        PaymentKind
	Amount      int64  // đồng a month; 0 if the list doesn't say
	From, Until string // a day of the first and of the last month that is paid for; either may be empty
	Note        string
	Copy        ID
	Resident    ID   // whom an officer has confirmed the row to be about
	NotResident []ID // the namesakes whom an officer has confirmed it not to be about
}

// PaidFor reports whether the row is paid for a month, which is given as "2027-01".
func (p Payment) PaidFor(month string) bool {
	return p.From <= month+"-31" && (p.Until == "" || p.Until >= month)
}

// CopyKind is what an imported list holds.
type CopyKind string

// The kinds of list.
const (
	ResidentList CopyKind = "residents"
	PovertyList  CopyKind = "poverty"
	PaymentList  CopyKind = "payments"
)

// Copy describes one imported list.
type Copy struct {
	ID         ID
	Kind       CopyKind
	Source     string // who made the list
	Date       string // the day as of which the list holds
	ImportedMS int64  // when its last row was saved; 0 while the import is unfinished
	ImportedBy string

	Households, People int // in the list
	New, Changed, Gone int // compared with what was here before
}

// ShowDay writes a text that begins with a stored date as the page does, such as 09/01/2027. A year alone stays as it
// is.
func ShowDay(date string) string {
	if len(date) < len("2006-01-02") {
		return date
	}
	return date[8:10] + "/" + date[5:7] + "/" + date[:4]
}

// HamletName returns the name of the hamlet with a code, or the code if the office has no such hamlet.
func HamletName(pack *schema.Pack, code string) string {
	item, _ := pack.CodeLists[schema.HamletList].Item(code)
	return cmp.Or(item.Label.VI, code)
}
