package dispatch

import (
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

var dispatches = fields.Declare[struct {
	fields.Collection
	Document fields.Text `field:"VanBan"`
	To       fields.Text `field:"NoiNhan"`
	Hashes   fields.List `field:"Tep"`
	State    fields.Text `field:"TrangThai"` // empty while it is queued
	Number   fields.Text `field:"SoDen"`
}]("dispatches", schema.KeeperDispatch)

// Heading has the fields that an incoming document shares with a province's.
type Heading struct {
	Number  fields.Text `field:"SoVanBan"`
	Date    fields.Text `field:"NgayVanBan"`
	Issuer  fields.Text `field:"CoQuan"`
	Kind    fields.Text `field:"Loai"`
	Subject fields.Text `field:"TrichYeu"`
}

var incoming = fields.Declare[struct {
	fields.Collection
	Heading
	Code        fields.Text   `field:"So"`
	Consecutive fields.Text   `field:"SoDen"`
	Received    fields.Number `field:"NgayDen"`
	Status      fields.Text   `field:"TrangThai"`
	Reason      fields.Text   `field:"LyDo"`
	Holder      fields.Text   `field:"NguoiLam"`
	Clerk       fields.Text   `field:"NguoiVaoSo"`
	Sender      fields.Text   `field:"NoiGui"`
	Source      fields.Text   `field:"LanGui"` // the ID of a dispatch, or of a province's document
	Answers     fields.Text   `field:"TraLoiCho"`
	Entered     fields.Number `field:"VaoSoLuc"`
}]("documents", "")

var outgoing = fields.Declare[struct {
	fields.Collection
	Number  fields.Text `field:"SoDi"`
	Date    fields.Text `field:"NgayBanHanh"`
	Kind    fields.Text `field:"Loai"`
	Subject fields.Text `field:"TrichYeu"`
	Status  fields.Text `field:"TrangThai"`
	Answers fields.Text `field:"TuVanBan"`
	Returns fields.List `field:"BiTraLai"`
}]("outgoing", "")

var provinceDocuments = fields.Declare[struct {
	fields.Collection
	Heading
	Sent      fields.Number `field:"GuiLuc"`
	Withdrawn fields.Flag   `field:"DaThuHoi"`
	To        fields.Text   `field:"NoiNhan"`
}]("province_documents", schema.KeeperDispatch)

// files is the field of attachments in all three kinds of document.
const files fields.List = "TepDinhKem"

// The statuses of the two registers that matter here.
const (
	statusNew       = "new"
	statusReturned  = "returned"
	statusIssued    = "issued"
	statusWithdrawn = "withdrawn"
)

// What has become of a document at one addressee.
const (
	stateQueued     = "queued"
	stateUnjoined   = "unjoined" // the addressee has no office in the province yet
	stateArrived    = "arrived"
	stateRegistered = "registered"
	stateReturned   = "returned"
	stateRefused    = "refused" // by the province
	stateUnsent     = "unsent"  // a province's sending was interrupted or held
)

// Why addressees are told about a document that they have.
const (
	recallErased     = "erased"
	recallRestricted = "restricted"
	recallWithdrawn  = "withdrawn"
)

var recalls = []string{recallErased, recallRestricted, recallWithdrawn}

// dispatchKey names a dispatch. attempt counts the earlier ones of the document to this addressee.
func dispatchKey(document crdt.RecordID, to string, attempt int) string {
	return fmt.Sprintf("%s/%s/%d", document, to, attempt)
}

// attempts returns the dispatches of a document to one addressee, the oldest first.
func (s *Service) attempts(scope crdt.Scope, document crdt.RecordID, to string) (all []*engine.Held, err error) {
	for {
		d, err := s.held(dispatches.Name(), scope, dispatches.IDOf(scope, dispatchKey(document, to, len(all))))
		if d == nil || err != nil {
			return all, err
		}
		all = append(all, d)
	}
}
