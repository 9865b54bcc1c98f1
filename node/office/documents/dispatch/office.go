package dispatch

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
)

// DispatchAddressee is what has become of a document at one addressee.
type DispatchAddressee struct {
	DispatchOffice
	State   string           `json:"state" enum:"queued,unjoined,arrived,registered,returned,refused,unsent"`
	Number  string           `json:"number,omitempty" doc:"In the addressee's incoming register."`
	Reason  string           `json:"reason,omitempty" doc:"Why it was returned."`
	Replies []DispatchRecord `json:"replies" nullable:"false"`
}

// DispatchRecord names a document on this node.
type DispatchRecord struct {
	Collection string `json:"collection"`
	ID         string `json:"id"`
	Number     string `json:"number"`
	Subject    string `json:"subject"`
}

func incomingRecord(v *engine.View) DispatchRecord {
	return DispatchRecord{v.Collection, v.ID.String(), incoming.Number.Get(v.Values), incoming.Subject.Get(v.Values)}
}

func outgoingRecord(v *engine.View) DispatchRecord {
	return DispatchRecord{v.Collection, v.ID.String(), outgoing.Number.Get(v.Values), outgoing.Subject.Get(v.Values)}
}

// DispatchStatus says where a document was sent, and where else it can be.
type DispatchStatus struct {
	Addressees []DispatchAddressee `json:"addressees" nullable:"false"`
	Choices    []DispatchOffice    `json:"choices" nullable:"false" doc:"Empty if it can't be sent from here."`
	Answers    string              `json:"answers,omitempty" doc:"The code of the office whose document it answers."`
}

// Status returns the dispatches of an outgoing document. A province can ask that about its communes' documents.
func (s *Service) Status(ctx context.Context, caller route.Caller, id crdt.RecordID) (DispatchStatus, error) {
	status := DispatchStatus{Addressees: []DispatchAddressee{}, Choices: []DispatchOffice{}}
	v, err := caller.Records.Get(ctx, outgoing.Name(), id)
	if err != nil {
		return status, err
	}
	var possible []string
	if possible, status.Answers, err = s.possibleAddressees(v); err != nil {
		return status, err
	}
	replies, err := caller.Records.Search(ctx, engine.Query{
		Collection: incoming.Name(), Scope: v.Scope, Limit: engine.MaxPage,
		Filters: []engine.Filter{{Field: incoming.Answers.Name(), Op: engine.Equal, Value: id.String()}},
	})
	if err != nil {
		return status, err
	}
	maySend := s.checkSendable(v) == nil
	for _, to := range possible {
		attempts, err := s.attempts(v.Scope, id, to)
		if err != nil {
			return status, err
		}
		if maySend && isDue(attempts) {
			status.Choices = append(status.Choices, s.office(to))
		}
		if len(attempts) > 0 {
			status.Addressees = append(status.Addressees, s.addressee(v, to, attempts[len(attempts)-1], replies.Items))
		}
	}
	return status, nil
}

func (s *Service) addressee(v *engine.View, to string, d *engine.Held, replies []*engine.View) DispatchAddressee {
	a := DispatchAddressee{
		DispatchOffice: s.office(to), State: cmp.Or(dispatches.State.Get(d.Values), stateQueued),
		Number: dispatches.Number.Get(d.Values), Replies: []DispatchRecord{},
	}
	if a.State == stateReturned {
		a.Reason = reasonIn(v.Values, d.ID)
	}
	for _, reply := range replies {
		if incoming.Sender.Get(reply.Values) == to {
			a.Replies = append(a.Replies, incomingRecord(reply))
		}
	}
	return a
}

// possibleAddressees returns the province's other communes, and the office whose document this one answers. The
// province has no incoming register, so it is an addressee only of a reply.
func (s *Service) possibleAddressees(v *engine.View) (codes []string, answers string, err error) {
	province, others := neighbours(downlink.CommuneOf(v.Scope))
	if answers, _, err = s.answered(v.Scope, v.Values); answers != "" && answers == province {
		codes = append(codes, province)
	}
	for _, commune := range others {
		codes = append(codes, commune.Code)
	}
	return codes, answers, err
}

// isDue reports whether an addressee lacks a document: it was never sent there, or has come back.
func isDue(attempts []*engine.Held) bool {
	if len(attempts) == 0 {
		return true
	}
	state := dispatches.State.Get(attempts[len(attempts)-1].Values)
	return state == stateReturned || state == stateRefused
}

func (s *Service) checkSendable(v *engine.View) error {
	switch recalled := s.recallsOf(v.Values, v.Erased); {
	case s.Province != nil || !s.InProvince():
		return node.Errorf(node.Conflict, "Chỉ xã đã tham gia tỉnh mới gửi được văn bản đi cho nơi khác.",
			"only a commune that has joined its province can send its outgoing documents")
	case slices.Contains(recalled, recallRestricted):
		return node.Errorf(node.Forbidden, "Văn bản hạn chế người xem không gửi qua phần mềm được.",
			"a restricted document can't be sent through the program")
	case len(recalled) > 0 || v.Edited || outgoing.Status.Get(v.Values) != statusIssued:
		return node.Errorf(node.Conflict, "Chỉ gửi được văn bản đã ban hành, chưa thu hồi và chưa bị xóa dữ liệu.",
			"only an issued document can be sent, and not once it is withdrawn or erased")
	case len(v.Conflicts) > 0:
		return node.Errorf(node.Conflict, "Hai máy đã sửa văn bản này khác nhau. Hãy chọn giá trị đúng trước khi gửi.",
			"two machines have changed this document differently; choose the right values before sending it")
	}
	return nil
}

// DispatchRequest sends an outgoing document.
type DispatchRequest struct {
	To    []string `json:"to" minItems:"1" maxItems:"200" nullable:"false" doc:"Codes of communes, or the province's."`
	Files []string `json:"files" maxItems:"64" nullable:"false" doc:"The hashes of at least one of its files."`
}

// Send sends an outgoing document. It passes over the addressees that have it or will get it, so it can be repeated.
func (s *Service) Send(ctx context.Context, caller route.Caller, id crdt.RecordID, request DispatchRequest) error {
	s.sending.Lock()
	defer s.sending.Unlock()
	v, err := caller.Records.Get(ctx, outgoing.Name(), id)
	if err == nil {
		err = s.checkSendable(v)
	}
	if err != nil {
		return err
	}
	if _, complete := chosenFiles(v.Values, request.Files); !complete {
		return node.Errorf(node.Invalid, "Hãy đính kèm bản đã ký vào văn bản, rồi chọn ít nhất một tệp không mã hóa.",
			"attach the signed copy to the document, and choose at least one of its files that isn't encrypted")
	}
	possible, _, err := s.possibleAddressees(v)
	if err != nil {
		return err
	}
	var changes []engine.Change
	for _, to := range slices.Compact(slices.Sorted(slices.Values(request.To))) {
		if !slices.Contains(possible, to) {
			return node.Errorf(node.Invalid,
				"Không gửi được cho mã %.16q. Chỉ gửi được cho xã khác trong tỉnh, hoặc cho tỉnh khi trả lời tỉnh.",
				"it can't be sent to %.16q; choose another commune of the province, or the province for a reply to it", to)
		}
		attempts, err := s.attempts(v.Scope, id, to)
		if err != nil {
			return err
		}
		if isDue(attempts) {
			changes = append(changes, dispatches.Put(dispatchKey(id, to, len(attempts)),
				dispatches.Document.Set(id.String()), dispatches.To.Set(to), dispatches.Hashes.Set(request.Files)))
		}
	}
	for _, change := range changes { // Together they might not fit into one entry.
		if err := dispatches.Save(ctx, s.Unfiltered, caller.Officer.Name, change); err != nil {
			return err
		}
	}
	return nil
}
