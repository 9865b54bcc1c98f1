package phone

import (
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
	"github.com/vungxa/vungxa/node/storage/attach"
)

const maxIDs = 200

// slip is all that a slip shows to whoever finds it.
type slip struct {
	Commune    string             `json:"commune"` // its code
	Office     string             `json:"office"`
	HamletCode string             `json:"hamlet_code"`
	Hamlet     string             `json:"hamlet"`
	Phone      string             `json:"phone"`
	Forms      []hamletforms.Form `json:"forms"`

	Questions []hamletquestions.Offer `json:"questions"`
	More      int                     `json:"more"` // open requests that there was no room for
}

func (s *server) describeSlip(w http.ResponseWriter, r *http.Request, from hamletforms.Sender) error {
	news, err := s.News(from.Scope) // It is read before the requests, so that it is never newer than they are.
	if err != nil {
		return err
	}
	questions, more, err := s.questions.Offered(from)
	if err != nil {
		return err
	}
	office, err := s.Office(from.Scope)
	if err != nil {
		return err
	}
	hamlet, err := s.Intake.HamletName(from)
	if err != nil {
		return err
	}
	body, err := json.Marshal(slip{
		downlink.CommuneOf(from.Scope), office.Name, from.Hamlet, hamlet, office.Phone, s.Intake.Offered(from),
		questions, more,
	})
	if err == nil {
		w.Header().Set("X-News", strconv.FormatInt(max(0, news.UnixMilli()), 10)) // In the body, it would spoil the ETag.
		newFile("application/json", body).serve(w, r)
	}
	return err
}

type status struct {
	ID     string   `json:"id"`
	State  string   `json:"state"`
	Reason string   `json:"reason,omitempty"`
	Held   bool     `json:"held"`
	Wanted []wanted `json:"wanted"`

	Erased  bool `json:"erased,omitempty"`
	Missed  bool `json:"missed,omitempty"`
	Foreign bool `json:"foreign,omitempty"`

	Fate string `json:"fate,omitempty"` // of an answer
}

type wanted struct {
	SHA256 string `json:"sha256"`
	Offset int    `json:"offset"`
}

type statuses struct {
	NowMS int64    `json:"now_ms"`
	Forms []status `json:"forms"`

	Erased []string `json:"erased,omitempty"` // of the requests that the phone has named
}

func (s *server) statusOf(from hamletforms.Sender, id string) (status, error) {
	if !formID.MatchString(id) {
		return status{}, hamletforms.ErrInvalid
	}
	p, err := s.Intake.Progress(from, id)
	var fate string
	if err == nil && p.State == "unknown" {
		p, fate, err = s.questions.Progress(from, id)
	}
	now := status{id, p.State, p.Reason, p.Held, []wanted{}, p.Erased, p.Missed, p.Foreign, fate}
	for _, photo := range p.Wanted {
		now.Wanted = append(now.Wanted, wanted{photo.Hash.String(), s.partial.length(partialKey{from.Key, photo.Hash})})
	}
	return now, err
}

func (s *server) putForm(w http.ResponseWriter, r *http.Request, from hamletforms.Sender) error {
	var sent struct {
		hamletforms.Submission
		hamletquestions.Reply
	}
	if err := readJSON(w, r, &sent); err != nil {
		return err
	}
	isMalformed := func(id string) bool { return !formID.MatchString(id) }
	if sent.Corrects = r.PathValue("old"); sent.Corrects != "" && isMalformed(sent.Corrects) ||
		slices.ContainsFunc(sent.Replaces, isMalformed) {
		return hamletforms.ErrInvalid
	}
	id := r.PathValue("id")
	now, err := s.statusOf(from, id)
	if err == nil && now.State == "unknown" {
		if strings.HasPrefix(sent.Form, hamletquestions.FormPrefix) {
			err = s.questions.Accept(r.Context(), from, id, sent.Submission, sent.Reply)
		} else {
			err = s.Intake.Accept(r.Context(), from, id, sent.Submission)
		}
		if err == nil {
			now, err = s.statusOf(from, id)
		}
	}
	if err == nil {
		reply(w, http.StatusOK, now)
	}
	return err
}

func (s *server) putOpening(w http.ResponseWriter, r *http.Request, from hamletforms.Sender) error {
	atMS, err := strconv.ParseInt(r.URL.Query().Get("at"), 10, 64)
	if err != nil {
		return hamletforms.ErrInvalid
	}
	if err = s.questions.NoteOpened(r.Context(), from, r.PathValue("form"), atMS); err == nil {
		reply(w, http.StatusOK, struct{}{})
	}
	return err
}

func (s *server) listStatus(w http.ResponseWriter, r *http.Request, from hamletforms.Sender) error {
	var asked struct {
		IDs      []string `json:"ids"`
		Requests []string `json:"requests"`
	}
	if err := readJSON(w, r, &asked); err != nil {
		return err
	}
	if len(asked.IDs) > maxIDs || len(asked.Requests) > maxIDs {
		return errTooLarge
	}
	all := statuses{NowMS: s.Now().UnixMilli(), Forms: []status{}}
	for _, id := range asked.IDs {
		now, err := s.statusOf(from, id)
		if err != nil {
			return err
		}
		all.Forms = append(all.Forms, now)
	}
	for _, form := range asked.Requests {
		id, malformed := crdt.ParseRecordID(strings.TrimPrefix(form, hamletquestions.FormPrefix))
		if malformed != nil {
			continue
		}
		request, err := s.Intake.Find(hamletquestions.Collection, id)
		if err != nil {
			return err
		} else if request != nil && request.Scope == from.Scope && len(request.Erased) > 0 {
			all.Erased = append(all.Erased, form)
		}
	}
	reply(w, http.StatusOK, all)
	return nil
}

func (s *server) putPiece(w http.ResponseWriter, r *http.Request, from hamletforms.Sender) error {
	id := r.PathValue("id")
	hash, isHash := attach.ParseHash(r.PathValue("hash"))
	offset, badOffset := strconv.Atoi(r.URL.Query().Get("offset"))
	if !isHash || badOffset != nil || !formID.MatchString(id) {
		return hamletforms.ErrInvalid
	}
	size, isWanted, err := s.Intake.Expect(from, id, hash)
	if err != nil {
		return err
	}
	code, reached := http.StatusOK, size
	if isWanted {
		reached, err = s.takePiece(w, r, from, partialKey{from.Key, hash}, offset, size)
	}
	if errors.Is(err, errOffset) {
		code, err = http.StatusConflict, nil
	}
	if err == nil {
		reply(w, code, map[string]int{"offset": reached})
	}
	return err
}

// takePiece returns how much of a photo is here afterwards. It keeps the beginning of a piece whose link has broken, so
// that even a link that never lasts for a whole piece gets a photo through.
func (s *server) takePiece(
	w http.ResponseWriter, r *http.Request, from hamletforms.Sender, key partialKey, offset, size int,
) (int, error) {
	piece, broken := readBody(w, r)
	if len(piece) == 0 && broken != nil {
		return 0, broken
	}
	reached, whole, err := s.partial.append(key, offset, size, piece, s.Now())
	if whole != nil {
		err = s.Intake.AddPhoto(r.Context(), from, r.PathValue("id"), whole)
	}
	return reached, errors.Join(err, broken)
}
