package dispatch

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/upload"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// ProvinceDocument is an issued document that a province sends to communes.
type ProvinceDocument struct {
	Number   string         `json:"number" maxLength:"200"`
	Date     string         `json:"date" maxLength:"10" doc:"Such as 2026-11-23."`
	Issuer   string         `json:"issuer" maxLength:"1000"`
	Kind     string         `json:"kind,omitempty" maxLength:"200"`
	Subject  string         `json:"subject" maxLength:"8000"`
	Files    []DispatchFile `json:"files" minItems:"1" maxItems:"16" nullable:"false" doc:"At most 24 MiB together."`
	Communes []string       `json:"communes,omitempty" maxItems:"200" doc:"Absent: all that have joined."`
}

// DispatchFile is an attachment of a [ProvinceDocument].
type DispatchFile struct {
	Name    string `json:"name" maxLength:"1000" doc:"A long one is shortened."`
	Content []byte `json:"content"`
}

var errNoProvince = node.Errorf(node.NotFound, "Việc này làm ở máy chủ của tỉnh.", "only a province does this")

func addresseesOf(document map[string]any) []string {
	return strings.Fields(provinceDocuments.To.Get(document))
}

// Issue stores a province's document and delivers it. Its key follows from its content, so sending the same again
// reaches only the communes that lack it.
func (s *Service) Issue(ctx context.Context, caller route.Caller, d ProvinceDocument) (id crdt.RecordID, err error) {
	if s.Province == nil {
		return id, errNoProvince
	}
	content, err := s.readDocument(ctx, d)
	if err != nil {
		return id, err
	}
	s.sending.Lock()
	defer s.sending.Unlock()
	key := downlink.Digest(fmt.Appendf(nil, "%q", fields.Values(content...)))
	id = provinceDocuments.IDOf(s.Scope, key)
	earlier, err := s.held(provinceDocuments.Name(), s.Scope, id)
	if err != nil {
		return id, err
	}
	own := append(slices.Clip(content), provinceDocuments.Sent.Set(s.Now().UnixMilli()))
	var had []string
	if earlier != nil {
		own, had = nil, addresseesOf(earlier.Values)
		if provinceDocuments.Withdrawn.Get(earlier.Values) || len(earlier.Erased) > 0 {
			return id, node.Errorf(node.Conflict, "Văn bản này đã bị thu hồi hoặc xóa dữ liệu nên không gửi lại được.",
				"this document was withdrawn or erased, so it can't be sent again")
		}
	}
	to, err := s.joinedAmong(d.Communes)
	if err != nil {
		return id, err
	}
	to = slices.Compact(slices.Sorted(slices.Values(append(to, had...))))
	if err := s.saveOwn(ctx, caller, provinceDocuments.Put(key,
		append(own, provinceDocuments.To.Set(strings.Join(to, " ")))...)); err != nil {
		return id, err
	}
	var saves []engine.Save
	for _, commune := range to {
		saves = append(saves, s.entry(delivery{s.Province.Code, commune, id}, caller.Officer.Name, content))
	}
	// A restored server may have lost an entry that its commune has worked on since, and would make it new again.
	if _, err = s.Province.SaveIn(downlink.Derived(ctx), saves); errors.Is(err, downlink.ErrHeld) {
		return id, nil // Those communes are listed as unsent.
	}
	return id, err
}

func (s *Service) saveOwn(ctx context.Context, caller route.Caller, change engine.Change) error {
	out := downlink.NewOutbox(provinceDocuments, caller.Officer.Name)
	out.Add(s.Scope, change)
	return out.Send(ctx, s.Province.SaveIn)
}

// readDocument checks what was typed, and stores the files.
func (s *Service) readDocument(ctx context.Context, d ProvinceDocument) ([]fields.Value, error) {
	h := provinceDocuments.Heading
	content, err := provinceDocuments.Parse(s.Pack(),
		h.Number.Set(d.Number), h.Date.Set(d.Date), h.Issuer.Set(d.Issuer), h.Kind.Set(d.Kind), h.Subject.Set(d.Subject))
	if err != nil {
		return nil, err
	}
	var items []string
	for _, f := range d.Files {
		file, err := s.storeFile(ctx, f)
		if err != nil {
			return nil, err
		}
		items = append(items, file.Item())
	}
	return append(content, files.Set(slices.Compact(slices.Sorted(slices.Values(items))))), nil
}

func (s *Service) storeFile(ctx context.Context, f DispatchFile) (file schema.File, err error) {
	if file.Name, err = upload.CheckName(f.Name); err != nil {
		return file, err
	}
	content, err := upload.Inspect(bytes.NewReader(f.Content))
	switch {
	case err != nil:
		return file, err
	case len(f.Content) == 0:
		return file, node.Errorf(node.Invalid, "Có tệp rỗng. Hãy chọn lại tệp.", "a file is empty; choose it again")
	case content.TooManyPixels:
		return file, upload.ErrTooManyPixels
	}
	file.Type = content.Type
	file.Hash, file.Size, err = s.Province.PutFile(ctx, content)
	return file, err
}

// joinedAmong checks that some communes have joined. Without any, it returns all that have.
func (s *Service) joinedAmong(chosen []string) (codes []string, err error) {
	joined, err := s.Province.Joined()
	if err != nil {
		return nil, err
	}
	for _, code := range chosen {
		if !has(joined, code) {
			return nil, node.Errorf(node.Invalid, "Không có xã nào mang mã %.16q đã tham gia tỉnh.",
				"no office with the code %.16q has joined the province", code)
		}
	}
	for _, commune := range joined {
		if len(chosen) == 0 || slices.Contains(chosen, commune.Code) {
			codes = append(codes, commune.Code)
		}
	}
	if len(codes) == 0 {
		return nil, node.Errorf(node.Conflict, "Chưa có xã nào kết nối với tỉnh.", "no commune has joined the province")
	}
	return codes, nil
}

func (s *Service) issued(id crdt.RecordID) (*engine.Held, error) {
	if s.Province == nil {
		return nil, errNoProvince
	}
	document, err := s.held(provinceDocuments.Name(), s.Scope, id)
	if document == nil && err == nil {
		err = errNoDocument
	}
	return document, err
}

// Withdraw tells the addressees of a province's document that it is withdrawn. It marks the document last, so that an
// interrupted withdrawal stays on offer.
func (s *Service) Withdraw(ctx context.Context, caller route.Caller, id crdt.RecordID) error {
	s.sending.Lock()
	defer s.sending.Unlock()
	document, err := s.issued(id)
	if err != nil {
		return err
	}
	if err := s.tellAddressees(ctx, document, recallWithdrawn); err != nil {
		return err
	}
	return s.saveOwn(ctx, caller, provinceDocuments.Update(id, provinceDocuments.Withdrawn.Set(true)))
}

// ProvinceErasure confirms the erasure of a province's document.
type ProvinceErasure struct {
	Reason   string `json:"reason" minLength:"1" maxLength:"300" doc:"For the audit log; no personal data."`
	Password string `json:"password" maxLength:"1024" doc:"Of the administrator who is signed in."`
}

// Erase erases the subject and files of a province's document, and tells the addressees. Their copies stay.
func (s *Service) Erase(ctx context.Context, caller route.Caller, id crdt.RecordID, e ProvinceErasure) error {
	if err := caller.Confirm(ctx, e.Password); err != nil {
		return err
	}
	s.sending.Lock()
	defer s.sending.Unlock()
	document, err := s.issued(id)
	if err != nil || len(document.Erased) > 0 {
		return err
	}
	tell := func() error { return s.tellAddressees(ctx, document, recallErased) }
	return s.Province.Erase(ctx, caller.Officer, id, e.Reason, tell)
}

func (s *Service) tellAddressees(ctx context.Context, document *engine.Held, recall string) error {
	var saves []engine.Save
	for _, to := range addresseesOf(document.Values) {
		d := delivery{s.Province.Code, to, document.ID}
		if record, err := s.held(incoming.Name(), d.scope(), d.id()); err != nil {
			return err
		} else if record != nil {
			saves = append(saves, s.notice(d, record, recall, provinceDocuments.Number.Get(document.Values)))
		}
	}
	_, err := s.Province.SaveIn(ctx, saves)
	return err
}

// IssueStatus returns what has become of a province's document at each commune, with the replies.
func (s *Service) IssueStatus(ctx context.Context, caller route.Caller, id crdt.RecordID) (DispatchStatus, error) {
	status := DispatchStatus{Addressees: []DispatchAddressee{}, Choices: []DispatchOffice{}}
	document, err := s.issued(id)
	if err != nil {
		return status, err
	}
	for _, to := range addresseesOf(document.Values) {
		d, now := delivery{s.Province.Code, to, id}, progress{state: stateUnsent}
		record, err := s.held(incoming.Name(), d.scope(), d.id())
		if record != nil && err == nil {
			now, err = s.progressOf(ctx, record)
		}
		if err != nil {
			return status, err
		}
		replies, err := s.repliesTo(ctx, caller, d)
		if err != nil {
			return status, err
		}
		status.Addressees = append(status.Addressees,
			DispatchAddressee{s.office(to), now.state, now.number, now.reason, replies})
	}
	return status, nil
}

// repliesTo returns the outgoing documents that a commune has made from a delivered one, and sent to the province.
func (s *Service) repliesTo(ctx context.Context, caller route.Caller, d delivery) ([]DispatchRecord, error) {
	page, err := caller.Records.Search(ctx, engine.Query{
		Collection: outgoing.Name(), Scope: d.scope(), Limit: engine.MaxPage,
		Filters: []engine.Filter{{Field: outgoing.Answers.Name(), Op: engine.Equal, Value: d.id().String()}},
	})
	replies := []DispatchRecord{}
	for _, v := range page.Items {
		attempts, err := s.attempts(d.scope(), v.ID, d.from)
		if err != nil {
			return nil, err
		}
		if !isDue(attempts) {
			replies = append(replies, outgoingRecord(v))
		}
	}
	return replies, err
}
